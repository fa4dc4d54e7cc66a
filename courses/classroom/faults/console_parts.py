"""The parts of the console for class faults."""

from typing import Any

from courses.classroom import presence
from courses.classroom.faults import class_events, class_faults
from courses.classroom.faults.forms import fault_buttons
from courses.classroom.faults.recoveries import load_recovery
from courses.classroom.memo import followed
from courses.classroom.parts import ConsolePart, ConsoleState, Selection
from courses.classroom.predictions import boards
from courses.formats import SECOND
from courses.limits import CLUSTER_SPREAD_SECONDS
from courses.models import Classroom, Pace
from k8sarch.sandbox import api as sandboxes


class NextEventPart(ConsolePart):
    """The button "Next event", if the class has one."""

    name = "head_event"
    live_templates = ("head_event",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        is_locked = state.classroom.pace == Pace.LOCKED and bool(state.classroom.lesson)
        class_fault = None if is_locked else class_events.current_fault(state.classroom)
        return {"has_next_event": is_locked or (class_fault and not load_recovery(class_fault).is_over)}


class ClassFaultPart(ConsolePart):
    """The faults of the class's lesson, and the latest fault with its recovery curves."""

    name = "side_class_fault"
    live_templates = ("side_class_fault_ready", "side_class_fault_state", "side_class_fault_acts")
    depends_on = Selection.LESSON

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        lesson = boards.lesson_of(state.classroom)
        context: dict[str, Any] = {"lesson": lesson}
        if lesson is not None:
            context["ready"] = fault_buttons(lesson)
            context |= measure_spread(state.classroom, lesson.number)
        class_fault = class_faults.latest(state.classroom)
        if class_fault is None:
            return {**context, "class_fault": None}
        recovery = load_recovery(class_fault)
        present = presence.present_learners(state.classroom)
        absent_count = sum(row.membership.learner_id not in present for row in recovery.affected)
        return {**context, **recovery.console_context(), "left": absent_count}


@followed
def measure_spread(classroom: Classroom, lesson: str) -> dict[str, int]:
    """The times of the clusters furthest `behind` and `ahead`, in whole minutes; {} if they are close. It is
    read again whenever their positions are saved."""
    behind, ahead = sandboxes.measure_lesson_spread(list(presence.present_learners(classroom)), lesson)
    if ahead - behind < CLUSTER_SPREAD_SECONDS * SECOND:
        return {}
    return {"behind": behind // (60 * SECOND), "ahead": ahead // (60 * SECOND)}
