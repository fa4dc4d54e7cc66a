"""The part of the console for rehearsals. `CoursesConfig.ready()` imports this module to register it."""

from typing import Any

from courses.classroom.console import registry
from courses.classroom.memo import polled
from courses.classroom.parts import ConsolePart, ConsoleState
from courses.limits import REHEARSAL_LEARNERS_MAX
from courses.rehearsal import rehearsals


class RehearsalPart(ConsolePart):
    """Starts a rehearsal, and shows how many simulated learners have joined."""

    name = "side_rehearsal"
    live_templates = ("rehearsal_state",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        known = state.classroom.memberships.filter(is_rehearsal=True).count()
        return {
            "rehearsal": {**progress_of(state.classroom.pk), "known": known},
            "rehearsal_most": REHEARSAL_LEARNERS_MAX,
        }


@polled
def progress_of(class_id: int) -> dict[str, Any]:
    running = rehearsals.running(class_id)
    return {
        "running": running is not None,
        "inside": running.inside if running else 0,
        "count": running.count if running else 0,
        "refusal": running.refusals[-1] if running and running.refusals else "",
    }


registry.register(RehearsalPart())
