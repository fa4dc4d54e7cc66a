"""What the projector shows: how to join, the prediction board, a cluster after a fault or the curves
of all, a question, or the cluster in the spotlight.

Nothing here names a learner or contains a learner's id. The projector shows whatever was put there last. Each
mode has a template in `templates/courses/projector/` and a function in MODES, `(classroom, row) -> dict`.
Every template also has `classroom`, `join_shown`, `qr` and `mode`.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.utils.translation import gettext as _

from courses import catalogue
from courses.classroom.faults.recoveries import load_recovery
from courses.classroom.help import offers
from courses.classroom.memo import followed, polled
from courses.classroom.predictions import boards
from courses.classroom.wall.tiles import wall_of
from courses.models import Board, ClassFault, Classroom, FaultOutcome, Offer, Spotlight
from k8sarch.sandbox import api as sandboxes

JOIN, BOARD, QUESTION, SPOTLIGHT = "join", "board", "question", "spotlight"
CLUSTER, CURVES = "cluster", "curves"  # the two views of a class fault
Row = Board | ClassFault | FaultOutcome | Spotlight | Offer | None

is_presentable = polled(sandboxes.is_presentable)


@dataclass(frozen=True, slots=True, eq=False)  # rows with the same key may differ
class Content:
    """The mode of a projector and its row; None for JOIN."""

    mode: str
    row: Row = None


@followed
def current_content(classroom: Classroom) -> Content:
    """What the projector of this class shows now."""
    board = Board.objects.filter(classroom=classroom, closed_at=None).order_by("shown_at").last()
    class_faults = ClassFault.objects.filter(classroom=classroom, closed_at=None)
    class_fault = class_faults.exclude(outcomes__state=FaultOutcome.UNDONE).order_by("shown_at").last()
    spotlight = (
        Spotlight.objects.filter(membership__classroom=classroom, agreed_at__isnull=False, ended_at=None)
        .select_related("membership")
        .order_by("agreed_at")
        .last()
    )
    candidates: list[tuple[datetime, Content]] = []
    if board is not None:
        candidates.append((board.shown_at, Content(BOARD, board)))
    if class_fault is not None:
        candidates.append((class_fault.shown_at, Content(CURVES, class_fault)))
    if spotlight is not None and spotlight.agreed_at is not None:
        candidates.append((spotlight.agreed_at, Content(SPOTLIGHT, spotlight)))
    question = offers.question_to_all(classroom)
    if question is not None:
        candidates.append((question.revealed_at or question.created_at, Content(QUESTION, question)))
    if classroom.joining_shown_at is not None:
        candidates.append((classroom.joining_shown_at, Content(JOIN)))
    latest = max(candidates, key=lambda each: each[0])[1] if candidates else Content(JOIN)
    if isinstance(latest.row, ClassFault) and not latest.row.shows_curves:
        outcome = representative(latest.row)
        return latest if outcome is None else Content(CLUSTER, outcome)
    return latest


def representative(class_fault: ClassFault) -> FaultOutcome | None:
    """The cluster that the projector shows for the whole class; None if no cluster can stand for it."""
    candidates = load_recovery(class_fault).candidates
    return next((row for row in candidates if is_presentable(row.sandbox)), None)


def context_of(classroom: Classroom, shown: Content) -> dict[str, Any]:
    """The context of a mode's template, except `join_shown`, `qr` and `oob`."""
    base = {"classroom": classroom, "mode": shown.mode}
    if shown.mode == JOIN:
        return {**base, **join_context(classroom)}
    return {**base, **MODES[shown.mode](classroom, shown.row)}


@followed
def join_context(classroom: Classroom) -> dict[str, Any]:
    """Figures about the learners and their clusters."""
    wall = wall_of(classroom)
    numbers = wall.numbers
    lesson = numbers.lesson or catalogue.current().numbered(classroom.lesson)
    figures = [(str(numbers.learners), _("in the class")), (str(wall.watched), _("clusters open now"))]
    if wall.answered is not None:
        figures.append((f"{wall.answered} %", _("requests answered, median of the clusters")))
    if lesson:
        finished = _("%(finished)d of %(all)d") % {"finished": numbers.finished, "all": numbers.learners}
        figures.append((finished, _("are done with this lesson")))
    return {"numbers": numbers, "figures": figures, "lesson": lesson}


def board_context(classroom: Classroom, row: Row) -> dict[str, Any]:
    assert isinstance(row, Board), "the mode is about a board"
    return boards.projector_context(classroom, row)


def curves_context(classroom: Classroom, row: Row) -> dict[str, Any]:
    """How each cluster recovers after a class fault."""
    assert isinstance(row, ClassFault), "the mode is about a class fault"
    return load_recovery(row).projector_context()


def cluster_context(classroom: Classroom, row: Row) -> dict[str, Any]:
    """One cluster at the event of the class."""
    assert isinstance(row, FaultOutcome), "the mode is about a cluster with a class fault"
    class_fault = ClassFault.objects.get(pk=row.fault_id)
    return {
        **curves_context(classroom, class_fault),
        "stage_id": f"fault-{row.pk}",
        "stage_socket": f"/ws/classes/{classroom.pk}/fault/",
    }


def spotlight_context(classroom: Classroom, row: Row) -> dict[str, Any]:
    """One learner's cluster. The name is shown only if the learner agreed to that."""
    assert isinstance(row, Spotlight), "the mode is about a spotlight"
    title = (
        _("The cluster of %(nickname)s") % {"nickname": row.membership.nickname}
        if row.is_named
        else _("One cluster of this class")
    )
    return {
        "title": title,
        "asked": _("Live and read-only."),
        "stage_id": f"spotlight-{row.pk}",
        "stage_socket": f"/ws/classes/{classroom.pk}/spotlight/",
    }


def question_context(classroom: Classroom, row: Row) -> dict[str, Any]:
    """The answers to a question. The right one is marked once it is revealed."""
    assert isinstance(row, Offer), "the mode is about a question"
    return offers.projector_context(classroom, row)


MODES: dict[str, Callable[[Classroom, Row], dict[str, Any]]] = {
    BOARD: board_context,
    CLUSTER: cluster_context,
    CURVES: curves_context,
    SPOTLIGHT: spotlight_context,
    QUESTION: question_context,
}
