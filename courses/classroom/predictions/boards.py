"""The prediction board: first the question, then how the class voted, then the measured result.

Only this module writes `Board`. Its contexts for projector, console and learners contain no names.
"""

from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from statistics import median
from time import monotonic
from typing import Any

from django.db import transaction
from django.utils import timezone
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from courses import catalogue, notices
from courses.catalogue import shapes
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Question
from courses.classroom.predictions.distribution import Bar, Distribution, bar_chart, histogram
from courses.classroom.recording import sessions
from courses.classroom.recording.events import BOARD
from courses.errors import Refused
from courses.formats import tenths
from courses.learning import progress, reports
from courses.limits import BOARDS_MAX
from courses.models import Board, Classroom, Membership, Prediction


@dataclass(frozen=True, slots=True)
class QuestionResult:
    """One question with the answers of a class.

    `measured` counts the members whose own cluster has a result, and `near` those of them who predicted it.
    `truth` is the result in words, or "".
    """

    question: Question
    distribution: Distribution
    measured: int
    near: int
    truth: str


@dataclass(frozen=True, slots=True)
class BoardView:
    """What a board shows.

    `committed` of `members` made a prediction. `row` is None before the board is on the projector.
    `misconceptions` are (tag, count), the most frequent first; empty before the reveal. `results` counts
    the members whose cluster has answered every question.
    """

    lesson: Lesson
    row: Board | None
    asked: tuple[QuestionResult, ...]
    committed: int
    members: int
    misconceptions: tuple[tuple[str, int], ...]
    results: int

    @property
    def is_revealed(self) -> bool:
        return self.row is not None and self.row.revealed_at is not None

    @property
    def shows_votes(self) -> bool:
        """Whether the projector may show the votes."""
        return self.is_revealed or (self.row is not None and self.row.votes_shown_at is not None)


# Changes


@transaction.atomic
def show(*, classroom: Classroom, lesson: Lesson) -> Board:
    """Show a lesson's questions on the projector, replacing a board of another lesson. Raises Refused."""
    if lesson.predict is None:
        raise Refused(_("This lesson does not ask for a prediction. Nothing was changed."))
    open_boards = Board.objects.filter(classroom=classroom, closed_at=None)
    board = open_boards.filter(lesson=lesson.number).first()
    others = open_boards if board is None else open_boards.exclude(pk=board.pk)
    others.update(closed_at=timezone.now())
    if board is not None:  # make it the latest one again
        Board.objects.filter(pk=board.pk).update(shown_at=timezone.now())
    else:
        sessions.record(classroom_id=classroom.pk, kind=BOARD, message=lesson.number)
        board = Board.objects.create(classroom=classroom, lesson=lesson.number)
        surplus = Board.objects.filter(classroom=classroom).order_by("-pk")[BOARDS_MAX:]
        Board.objects.filter(pk__in=[old_board.pk for old_board in surplus]).delete()
    _notify(classroom)
    return board


@transaction.atomic
def show_votes(*, classroom: Classroom, lesson: Lesson) -> Board:
    """Show the votes on the projector, but not the result. Raises Refused."""
    return _set_time(show(classroom=classroom, lesson=lesson), "votes_shown_at")


@transaction.atomic
def reveal(*, classroom: Classroom, lesson: Lesson) -> Board:
    """Show the measured result to everybody. Raises Refused while there is none."""
    board = board_view(classroom, lesson, None)
    if board is not None and not board.results:
        raise Refused(_("No cluster has a result yet. Nothing was revealed."))
    return _set_time(show(classroom=classroom, lesson=lesson), "revealed_at")


def _set_time(board: Board, field: str) -> Board:
    """Set `field` to now, unless it has a time already."""
    if getattr(board, field) is None:
        setattr(board, field, timezone.now())
        board.save(update_fields=[field])
    return board


@transaction.atomic
def close(*, classroom: Classroom) -> None:
    """Remove the board from the projector and the learners' pages."""
    if Board.objects.filter(classroom=classroom, closed_at=None).update(closed_at=timezone.now()):
        _notify(classroom)


def _notify(classroom: Classroom) -> None:
    transaction.on_commit(lambda: notices.refresh_class(classroom.pk))


# Queries


def open_board(classroom_id: int) -> Board | None:
    """The board on the projector, or None."""
    return Board.objects.filter(classroom_id=classroom_id, closed_at=None).order_by("-pk").first()


def lesson_of(classroom: Classroom) -> Lesson | None:
    """The lesson whose predictions matter now: the class's lesson, or else the one with the latest
    prediction.
    """
    if classroom.lesson:
        return catalogue.current().numbered(classroom.lesson)
    latest = (
        Prediction.objects.filter(learner__memberships__classroom=classroom)
        .order_by("-pk")
        .values_list("lesson", flat=True)
        .first()
    )
    return catalogue.current().numbered(latest) if latest else None


def board_view(classroom: Classroom, lesson: Lesson, row: Board | None) -> BoardView | None:
    """The predictions of the class in `lesson`; None if it has no questions."""
    if lesson.predict is None:
        return None
    rows = Prediction.objects.filter(learner__memberships__classroom=classroom, lesson=lesson.number)
    predictions = list(rows.only("choice", "number", "shape", "measured"))
    is_revealed = row is not None and row.revealed_at is not None
    question_results = tuple(
        _question_result(question, predictions, is_revealed=is_revealed)
        for question in lesson.predict.questions
    )
    misconceptions = Counter(
        tag
        for prediction in (predictions if is_revealed else ())
        for tag in progress.misconceptions_of(
            lesson.predict,
            {"choice": prediction.choice, "number": prediction.number, "shape": prediction.shape},
            prediction.measured,
        )
    )
    measurable = {question.kind for question in lesson.predict.questions if question.measure}
    return BoardView(
        lesson=lesson,
        row=row,
        asked=question_results,
        committed=len(predictions),
        members=classroom.attendees.count(),
        misconceptions=tuple(sorted(misconceptions.items(), key=lambda pair: (-pair[1], pair[0]))),
        results=sum(measurable <= prediction.measured.keys() for prediction in predictions),
    )


def _question_result(
    question: Question, predictions: Iterable[Prediction], *, is_revealed: bool
) -> QuestionResult:
    """The answers of the class to one question. The result is left out before the reveal."""
    answers = [getattr(prediction, question.kind) for prediction in predictions]
    answers = [answer for answer in answers if answer not in ("", None)]
    results = [
        prediction.measured[question.kind]
        for prediction in predictions
        if question.kind in prediction.measured
    ]
    values = [result["value"] for result in results] if is_revealed else []
    near = sum(bool(result["is_right"]) for result in results) if is_revealed else 0
    builders: dict[str, Callable[[Question, Any, Any], tuple[Distribution, str]]] = {
        "number": _chart_numbers,
        "shape": _chart_shapes,
        "choice": _chart_choices,
    }
    build = builders[question.kind]
    distribution, truth = build(question, answers, values)
    return QuestionResult(question, distribution, len(values), near, truth)


def _chart_numbers(question: Question, answers: list[int], values: list[float]) -> tuple[Distribution, str]:
    true_value = median(values) if values else None
    chart = histogram(
        answers,
        smallest=question.smallest,
        largest=question.largest,
        true=true_value,
        within_percent=question.within_percent,
    )
    return chart, "" if true_value is None else f"{tenths(true_value)} {question.unit}".strip()


def _chart_choices(question: Question, answers: list[str], values: list[bool]) -> tuple[Distribution, str]:
    """Bars in the lesson's order. The right answer is marked if most clusters confirm it."""
    is_confirmed = bool(values) and sum(values) * 2 > len(values)
    counts = Counter(answers)
    bars = [
        Bar(choice.text, counts[choice.text], is_true=choice.is_right and is_confirmed)
        for choice in question.choices
    ]
    truth = next((choice.text for choice in question.choices if choice.is_right), "") if is_confirmed else ""
    return bar_chart(bars), truth


def _chart_shapes(question: Question, answers: list[str], values: list[str]) -> tuple[Distribution, str]:
    """Bars of the predicted and the measured shapes. Clusters of a class may differ."""
    picked, measured = Counter(answers), Counter(values)
    bars = [
        Bar(
            shapes.name_of(shape),
            picked[shape],
            is_true=bool(measured[shape]),
            was=measured[shape] if values else None,
        )
        for shape in sorted({*picked, *measured}, key=lambda shape: (-picked[shape], -measured[shape], shape))
    ]
    truth = ", ".join(shapes.name_of(shape) for shape, _count in measured.most_common(2))
    return bar_chart(bars), truth


def cached_board_view(classroom: Classroom, row: Board) -> BoardView | None:
    """The board for a learner's page. Cached for a second and for each language, because all pages ask at
    once after a reveal.
    """
    return _cached_board_view(
        classroom.pk, row.pk, row.shown_at, row.revealed_at, int(monotonic()), get_language()
    )


@lru_cache(maxsize=64)
def _cached_board_view(
    class_id: int, row_id: int, shown: datetime, revealed: datetime | None, second: int, language: str | None
) -> BoardView | None:
    row = Board.objects.filter(pk=row_id, classroom=class_id).select_related("classroom").first()
    lesson = catalogue.current().numbered(row.lesson) if row else None
    return board_view(row.classroom, lesson, row) if row and lesson else None


def own_answers(membership: Membership, lesson: Lesson) -> list[reports.Score]:
    """What the member predicted in the lesson; empty before predicting."""
    prediction = Prediction.objects.filter(learner_id=membership.learner_id, lesson=lesson.number).first()
    return list(reports.scores_of(lesson, prediction))


# Template contexts


def projector_context(classroom: Classroom, row: Board) -> dict[str, Any]:
    """For `projector/_board.html`: the board with its figures; None if its lesson was deleted."""
    lesson = catalogue.current().numbered(row.lesson)
    board = board_view(classroom, lesson, row) if lesson else None
    return {"board": board, "figures": figures(board) if board else []}


def figures(board: BoardView) -> list[tuple[str, str]]:
    """(figure, description) pairs under a board. They reveal no votes and no result before those are
    shown.
    """
    committed = (
        _("%(count)d of %(all)d") % {"count": board.committed, "all": board.members},
        _("have submitted a prediction"),
    )
    result = board.asked[0]
    if not board.shows_votes:
        return [committed]
    if not board.is_revealed:
        return [committed, *describe_spread(result)]
    near = _("%(count)d of %(all)d") % {"count": result.near, "all": result.measured}
    pairs = [committed, (str(result.measured), _("clusters have a result"))]
    if result.measured:
        within = _("within %(per_cent)d %% of their own cluster") % {
            "per_cent": result.question.within_percent
        }
        is_number = result.question.kind == "number"
        pairs.append((near, within if is_number else _("match their own cluster")))
        if is_number:
            pairs.append((result.truth, _("measured, median of the clusters")))
    return pairs


def describe_spread(result: QuestionResult) -> list[tuple[str, str]]:
    """How far apart the answers are. This can be shown before the result."""
    chart, unit = result.distribution, result.question.unit
    if not chart.whole:
        return []
    if result.question.kind != "number":
        return [(str(sum(bar.count > 0 for bar in chart.bars)), _("different answers"))]
    return [
        (f"{chart.middle:g} {unit}".strip(), _("the median of the predictions")),
        (f"{chart.least} – {chart.largest} {unit}".strip(), _("from the smallest to the largest")),
    ]
