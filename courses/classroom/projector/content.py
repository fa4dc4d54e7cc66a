"""What the projector shows: a question, the slides of a lecture, or what the instructor has chosen for a
class that works alone.

Nothing here names a learner or contains a learner's id. Each mode has a template in
`templates/courses/projector/`, which also gets `classroom`, `join_shown`, `qr` and `mode`.
"""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from courses import catalogue
from courses.classroom import presence
from courses.classroom.help import offers
from courses.classroom.lectures import lectures, slides
from courses.classroom.memo import followed, polled
from courses.classroom.predictions import tallies
from courses.classroom.wall.tiles import wall_of
from courses.models import Classroom, Lecture, Offer, OfferKind, Projector

JOIN, SLIDE, PREDICTIONS, QUESTION = "join", "slide", "predictions", "question"


@dataclass(frozen=True, slots=True, eq=False)  # rows with the same key may differ
class Content:
    """The mode of a projector, its question, and the running lecture."""

    mode: str
    question: Offer | None = None
    lecture: Lecture | None = None


@polled
def is_joinable(classroom: Classroom) -> bool:
    """Polled, because a join code can expire."""
    return classroom.is_joinable


@followed
def current_content(classroom: Classroom) -> Content:
    """What the projector of this class shows now."""
    lecture = lectures.find_running(classroom.pk)
    lesson = catalogue.current().numbered(classroom.lesson)
    if question := offers.find_latest_to_all(classroom, OfferKind.QUESTION):
        return Content(QUESTION, question, lecture)
    if lecture is not None:
        return Content(JOIN if lecture.view["slide"] == slides.JOIN else SLIDE, lecture=lecture)
    shows_predictions = classroom.projector in (Projector.VOTES, Projector.RESULTS)
    return Content(PREDICTIONS if shows_predictions and lesson and lesson.predict else JOIN)


def context_of(classroom: Classroom, shown: Content) -> dict[str, Any]:
    """The context of a mode's template, except `join_shown` and `qr`."""
    if shown.question is not None:
        context = _describe_question(classroom, shown.question)
    elif shown.mode == PREDICTIONS:
        context = _describe_predictions(classroom)
    elif shown.mode == SLIDE and shown.lecture is not None:
        answers = lectures.count_open_answers(shown.lecture)
        context = {"answered": "" if answers is None else _describe_answered(classroom, answers)}
    else:
        context = _describe_room(classroom)
    return {"classroom": classroom, "mode": shown.mode, "lecture": shown.lecture, **context}


def _describe_answered(classroom: Classroom, count: int) -> str:
    total = max(count, len(presence.present_learners(classroom)))
    return _("%(count)d of %(total)d have answered") % {"count": count, "total": total}


@followed
def _describe_room(classroom: Classroom) -> dict[str, Any]:
    """Figures about the learners and their clusters."""
    wall = wall_of(classroom)
    figures = [(str(len(presence.present_learners(classroom))), _("present"))]
    if wall.answered is not None:
        figures.append((f"{wall.answered} %", _("requests answered, median of the clusters")))
    lesson = wall.numbers.lesson or catalogue.current().numbered(classroom.lesson)
    return {"numbers": wall.numbers, "figures": figures, "lesson": lesson}


def _describe_predictions(classroom: Classroom) -> dict[str, Any]:
    lesson = catalogue.current().numbered(classroom.lesson)
    assert lesson is not None, "this mode needs a lesson"
    measured: tallies.Measured | None = None if classroom.projector == Projector.RESULTS else {}
    counted = tallies.tally_prediction(lesson, presence.select_present(classroom), measured=measured)
    return {"tallies": counted, "answered": _describe_answered(classroom, counted[0].distribution.whole)}


def _describe_question(classroom: Classroom, question: Offer) -> dict[str, Any]:
    chart = offers.distribution(question)
    answered = _describe_answered(classroom, chart.whole) if chart.bars else ""
    return {"offer": question, "distribution": chart, "answered": answered}
