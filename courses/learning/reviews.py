"""Reviews repeat the questions of finished lessons before the learner forgets the answers.

FSRS, the scheduler that Anki uses, chooses the dates. The first date depends on the learner's answers in the
lesson, and each later one on the last review. Nothing is stored about a question before its first review.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from fsrs import Card, Rating, Scheduler, State

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Choice, Predict, Quiz
from courses.learning import tries
from courses.limits import REVIEWS_PER_DAY
from courses.models import LessonProgress, Prediction, QuizAnswer, Review

SCHEDULER = Scheduler(learning_steps=(), relearning_steps=(), enable_fuzzing=False)
"""Schedules reviews in whole days, without random variation."""

REVIEW_LIMIT_PERIOD = timedelta(hours=20)
"""The period for which REVIEWS_PER_DAY applies. It is shorter than a day, so that learners can review a
little earlier than the day before.
"""


@dataclass(frozen=True, slots=True)
class ReviewQuestion:
    """A question of a finished lesson, and what FSRS knows about the learner's memory of it."""

    lesson: Lesson
    quiz: Quiz
    card: Card


def due_questions(owner: str, now: datetime) -> list[ReviewQuestion]:
    """The questions to review now, the longest due first, and at most REVIEWS_PER_DAY a day."""
    due = sorted(
        (question for question in _load_questions(owner) if question.card.due <= now),
        key=lambda question: question.card.due,
    )
    answered = (
        Review.objects.filter(learner_id=owner, reviewed_at__gt=now - REVIEW_LIMIT_PERIOD).count()
        if due
        else 0
    )
    return due[: max(0, REVIEWS_PER_DAY - answered)]


def find_question(owner: str, lesson: str, name: str) -> ReviewQuestion | None:
    """The question with that name, if the learner has finished its lesson."""
    return next(
        (
            question
            for question in _load_questions(owner)
            if (question.lesson.number, question.quiz.name) == (lesson, name)
        ),
        None,
    )


@transaction.atomic
def record_answer(*, owner: str, asked: ReviewQuestion, chosen: Choice, now: datetime) -> None:
    """Schedule the next review of the question. If it is not due, nothing changes."""
    current = find_question(owner, asked.lesson.number, asked.quiz.name)
    if current is None or current.card.due > now:
        return
    tries.add_review(owner, asked.lesson, asked.quiz, chosen, now)
    card = _review_card(current.card, now, is_right=chosen.is_right)
    assert card.stability is not None and card.difficulty is not None, "a reviewed card has both"
    Review.objects.update_or_create(
        learner_id=owner,
        lesson=asked.lesson.number,
        question=asked.quiz.name,
        defaults={
            "stability": card.stability,
            "difficulty": card.difficulty,
            "reviewed_at": now,
            "due_at": card.due,
        },
    )


def questions_in(lesson: Lesson) -> tuple[Quiz, ...]:
    """The prediction of a lesson, if it can be asked again, and its quizzes."""
    predicted = _as_quiz(lesson.predict) if lesson.predict and lesson.predict.is_reviewable else None
    return (predicted, *lesson.general_quizzes) if predicted else lesson.general_quizzes


def _as_quiz(predict: Predict) -> Quiz | None:
    """The first question of a prediction as a quiz of the kind "predict". For a number, the choices
    are the true value and common wrong ones.

    Returns None for a question about a shape: its answer depends on the learner's own cluster.
    """
    question = predict.question
    choices = question.choices
    if question.kind == "number":
        choices = tuple(
            Choice(f"{number} {question.unit}".strip(), not tag, tag, question.find_reply(number, tag))
            for number, tag in sorted([(question.nominal, ""), *question.misconceptions])
        )
    name = f"{predict.kind}/{predict.name}"  # no quiz has a slash in its name
    return Quiz(name, question.ask, choices, predict.because, predict.kind) if choices else None


def _load_questions(owner: str) -> Iterator[ReviewQuestion]:
    """All questions of the lessons that the learner has finished."""
    progress = LessonProgress.objects.filter(learner_id=owner)
    finished = {row.lesson: row.finished_at for row in progress if row.finished_at is not None}
    if not finished:
        return
    reviews = {(row.lesson, row.question): row for row in Review.objects.filter(learner_id=owner)}
    missed = set(QuizAnswer.objects.filter(learner_id=owner, tries__gt=1).values_list("lesson", "quiz"))
    wrong = Prediction.objects.filter(learner_id=owner).exclude(misconception="")
    misjudged = set(wrong.values_list("lesson", flat=True))
    for lesson in catalogue.current().lessons:
        if lesson.number not in finished:
            continue
        for quiz in questions_in(lesson):
            key = (lesson.number, quiz.name)
            row = reviews.get(key)
            if row is not None:
                card = Card(0, State.Review, None, row.stability, row.difficulty, row.due_at, row.reviewed_at)
            else:
                knew = key not in missed and not (quiz.kind == "predict" and lesson.number in misjudged)
                finished_at = finished[lesson.number]
                card = _review_card(Card(0, due=finished_at), finished_at, is_right=knew)
            yield ReviewQuestion(lesson, quiz, card)


def _review_card(card: Card, now: datetime, *, is_right: bool) -> Card:
    return SCHEDULER.review_card(card, Rating.Good if is_right else Rating.Again, now)[0]
