"""Record each try at a question or at a part of a task, up to the first right one, for the Overview.

A learner has a misconception from a first try or a review that shows it. A right answer corrects it if it is
a review of, or a first try at, a question that offers the same misconception. A second try corrects nothing,
because the learner has just read why the first was wrong.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils import timezone

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Choice, Quiz
from courses.limits import TRIES_KEPT, TRY_CHARACTERS_MAX, TRY_SECONDS_MAX
from courses.models import LessonProgress, Prediction, Try
from k8sarch.sandbox.checks.evidence import DONE, MISSED
from k8sarch.sandbox.checks.exercises import Assessment

CARDS = "cards"


def quiz_key(quiz: Quiz) -> str:
    return f"quiz/{quiz.name}"


def part_key(index: int) -> str:
    return f"part/{index}"


def prediction_key(kind: str) -> str:
    return f"predict/{kind}"


def list_offered(lesson: Lesson) -> dict[str, set[str]]:
    """The misconceptions behind the wrong answers in a lesson, by the key of the question."""
    offered = {
        quiz_key(quiz): {choice.misconception for choice in quiz.choices} for quiz in lesson.all_quizzes
    }
    if lesson.predict:
        question = lesson.predict.question
        tags = {choice.misconception for choice in question.choices}
        tags |= {tag for _answer, tag in (*question.misconceptions, *question.wrong)}
        offered[prediction_key(question.kind)] = tags
    return {key: tags - {""} for key, tags in offered.items()}


def _save_evidence(row: Try) -> None:
    """Save a first try or a review. It shows a misconception, or corrects those that its question offers."""
    row.is_held = bool(row.misconception) and not row.is_right
    row.save()
    lesson = catalogue.current().numbered(row.subject)
    if row.is_right and lesson and (tags := list_offered(lesson).get(row.question)):
        Try.objects.filter(learner_id=row.learner_id, is_held=True, misconception__in=tags).update(
            is_held=False
        )


def add(owner: str, subject: str, question: str, given: Choice, *, since: datetime | None) -> None:
    """Record a try. Its time counts from `since` or from the learner's last try in `subject`, whichever is
    later. Without `since`, the time is unknown.
    """
    earlier = list(Try.objects.filter(learner_id=owner, subject=subject, is_review=False))
    outcomes = [row.is_right for row in earlier if row.question == question]
    if any(outcomes) or (len(outcomes) >= TRIES_KEPT and not given.is_right):
        return
    now = timezone.now()
    begun_at = max([since, *(row.created_at for row in earlier)]) if since else None
    row = build(owner, subject, question, given, begun_at, now)
    if outcomes:
        row.save()
    else:
        _save_evidence(row)


def build(
    owner: str, subject: str, question: str, given: Choice, begun: datetime | None, made: datetime
) -> Try:
    """Return an unsaved try."""
    seconds = round((made - begun).total_seconds()) if begun else -1
    return Try(
        learner_id=owner,
        subject=subject,
        question=question,
        is_right=given.is_right,
        answer="" if given.is_right else given.text[:TRY_CHARACTERS_MAX],
        misconception=given.misconception,
        seconds=seconds if 0 <= seconds <= TRY_SECONDS_MAX else None,
        created_at=made,
    )


def add_prediction(prediction: Prediction, kind: str, given: Choice) -> None:
    """Record one answer of a prediction, once the cluster has decided it."""
    owner, lesson = prediction.learner_id, prediction.lesson
    opened_at = _load_opened_at(owner, lesson)
    _save_evidence(build(owner, lesson, prediction_key(kind), given, opened_at, prediction.created_at))


def add_review(owner: str, lesson: Lesson, quiz: Quiz, given: Choice, now: datetime) -> None:
    """Record an answer in a review. Only the latest TRIES_KEPT to a question are kept."""
    question = quiz_key(quiz)
    if lesson.predict and quiz.kind == lesson.predict.kind:
        question = prediction_key(lesson.predict.question.kind)
    row = build(owner, lesson.number, question, given, None, now)
    row.is_review = True
    _save_evidence(row)
    reviews = Try.objects.filter(learner_id=owner, subject=lesson.number, question=question, is_review=True)
    reviews.filter(
        pk__in=list(reviews.order_by("-created_at").values_list("pk", flat=True)[TRIES_KEPT:])
    ).delete()


def add_check(owner: str, subject: str, result: Assessment, *, since: datetime | None = None) -> None:
    """Record the check of an exercise. The wrong answer is the first requirement that was not met."""
    since = since or _load_opened_at(owner, subject)
    if since and (result.results or result.is_passed):  # otherwise nothing was checked
        unmet = next((say for say, is_met in result.results if not is_met), result.message)
        add(owner, subject, part_key(0), Choice(unmet, result.is_passed), since=since)


def decided_outcomes(parts: Sequence[Mapping[str, Any]]) -> tuple[bool, ...]:
    """For each part of a verdict that is done or has failed: whether it is done."""
    return tuple(part["state"] == DONE for part in parts if part["state"] in (DONE, MISSED) or part["wrong"])


@transaction.atomic
def add_parts(owner: str, lesson: Lesson, parts: Sequence[Mapping[str, Any]]) -> None:
    """Record the parts of a verdict that are done or have failed. Only the first new one has a time."""
    opened_at = _load_opened_at(owner, lesson.number)
    if opened_at is None:  # the learner was deleted or merged
        return
    prediction = Prediction.objects.filter(learner_id=owner, lesson=lesson.number).first()
    since: datetime | None = prediction.created_at if prediction else opened_at
    right = Try.objects.filter(learner_id=owner, subject=lesson.number, is_right=True)
    saved = set(right.values_list("question", flat=True))
    for index, is_done in enumerate(decided_outcomes(parts)):
        if part_key(index) not in saved:
            add(owner, lesson.number, part_key(index), Choice(parts[index]["message"], is_done), since=since)
            since = None


def _load_opened_at(owner: str, lesson: str) -> datetime | None:
    rows = LessonProgress.objects.filter(learner_id=owner, lesson=lesson)
    return rows.values_list("opened_at", flat=True).first()
