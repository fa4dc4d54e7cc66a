"""The part of the console for rehearsals. `CoursesConfig.ready()` imports this module to register it."""

from typing import Any

from courses.classroom.console import registry
from courses.classroom.parts import ConsolePart, ConsoleState
from courses.limits import REHEARSAL_LEARNERS_MAX
from courses.rehearsal import rehearsals


class RehearsalPart(ConsolePart):
    """Starts a rehearsal, and shows how many simulated learners have joined."""

    name = "side_rehearsal"
    live_templates = ("rehearsal_state",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        running = rehearsals.running(state.classroom.pk)
        return {
            "rehearsal": {
                "running": running is not None,
                "inside": running.inside if running else 0,
                "count": running.count if running else 0,
                "known": state.classroom.memberships.filter(is_rehearsal=True).count(),
                "refusal": running.refusals[-1] if running and running.refusals else "",
            },
            "rehearsal_most": REHEARSAL_LEARNERS_MAX,
        }


registry.register(RehearsalPart())
