"""The parts of the console that belong to no other feature."""

from typing import Any

from django.utils.translation import gettext as _

from courses import catalogue
from courses.classroom import plans
from courses.classroom.console import notes, selected_learner
from courses.classroom.memo import followed
from courses.classroom.parts import ConsolePart, ConsoleState, Selection
from courses.classroom.wall.tiles import rows_of
from courses.learning import reports
from courses.limits import NOTES_SHOWN
from courses.models import HOLD_STEPS, Classroom, LessonProgress, Pace

RECENT_ACTIONS = 8


class LessonPart(ConsolePart):
    """Chooses the lesson of the class."""

    name = "head_lesson"
    live_templates = ("head_lesson",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        current = catalogue.current()
        return {"lessons": current.course.lessons, "lesson": current.numbered(state.classroom.lesson)}


class PacePart(ConsolePart):
    """Sets the pace of the class, holds it before a step, and pauses its clusters."""

    name = "head_pace"
    live_templates = ("head_pace",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        return {
            "paces": [
                (Pace.LOCKED, _("Brings everybody to the class's lesson. You control all clocks.")),
                (Pace.FREE, _("Everybody chooses a lesson and controls their own clock.")),
                (
                    Pace.GATHERED,
                    _("Brings everybody to the class's lesson. Learners control their own clocks."),
                ),
            ],
            "hold_steps": HOLD_STEPS,
        }


class PlanPart(ConsolePart):
    """The plan of the class with its current step, or the plans to choose from."""

    name = "plan"
    live_templates = ("plan",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        course, index = catalogue.current().course, state.classroom.plan_step
        plan = plans.find(state.classroom, state.classroom.plan)
        step = plan.steps[index] if plan and index is not None and index < len(plan.steps) else None
        return {
            "plans": course.plans,
            "plan": plan,
            "step": step,
            "week": plans.current_week(state.classroom),
        }


class LearnerPart(ConsolePart):
    """The selected learner's progress and latest actions, the newest first."""

    name = "side_learner"
    live_templates = ("side_learner",)
    depends_on = Selection.LEARNER

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        if state.chosen is None:
            return {}
        learner_id = state.chosen.learner_id
        progress = LessonProgress.objects.filter(learner_id=learner_id).order_by("-progressed_at").first()
        return {
            "stands": selected_learner.describe_progress(progress, state.classroom.lesson),
            "lately": selected_learner.recent_actions(learner_id, RECENT_ACTIONS),
        }


class MisconceptionsPart(ConsolePart):
    """Counts of misconceptions, without names."""

    name = "side_misconceptions"
    live_templates = ("side_misconceptions",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        return {"misconceptions": misconceptions_in(state.classroom)}


@followed
def misconceptions_in(classroom: Classroom) -> tuple[tuple[str, int], ...]:
    return reports.aggregates(rows_of(classroom)).misconceptions


class NotesPart(ConsolePart):
    """The latest notes about the selected learner, or else about the whole class."""

    name = "side_notes"
    live_templates = ("notes_list",)
    depends_on = Selection.LEARNER

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        rows = notes.notes_of(state.classroom)
        if state.chosen is not None:
            rows = rows.filter(membership=state.chosen)
        return {"notes": list(rows[:NOTES_SHOWN])}
