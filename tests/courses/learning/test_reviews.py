"""The questions of finished lessons come back when their answers are about to be forgotten."""

from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from django.test import Client
from django.utils import timezone

from courses.accounts import merging, retention
from courses.catalogue.questions import Choice
from courses.learning import progress, reviews
from courses.limits import REVIEWS_PER_DAY
from courses.models import Learner, LessonProgress, QuizAnswer, Review

OWNER = "a" * 32
DAY = timedelta(days=1)

pytestmark = pytest.mark.django_db


def finish(lesson, owner: str = OWNER, tries: int = 1) -> datetime:
    """Finish a lesson, and return when."""
    row = progress.open_lesson(owner=owner, lesson=lesson)
    for quiz in lesson.quizzes:
        QuizAnswer.objects.create(
            learner_id=owner,
            lesson=lesson.number,
            quiz=quiz.name,
            is_right=True,
            tries=tries,
            answered_at=row.progressed_at,
        )
    LessonProgress.objects.filter(pk=row.pk).update(finished_at=row.progressed_at)
    return row.progressed_at


def names(owner: str, now: datetime) -> list[str]:
    return [asked.quiz.name for asked in reviews.due_questions(owner, now)]


def answer(now: datetime, is_right: bool) -> timedelta:
    """Answer the first question that is due. Returns the time until it comes back."""
    asked = reviews.due_questions(OWNER, now)[0]
    reviews.record_answer(owner=OWNER, asked=asked, chosen=Choice("", is_right), now=now)
    return Review.objects.get(question=asked.quiz.name).due_at - now


def test_the_prediction_and_the_quizzes_come_back_days_after_the_lesson(choice_lesson):
    progress.open_lesson(owner=OWNER, lesson=choice_lesson)
    assert names(OWNER, timezone.now() + 30 * DAY) == []  # not finished

    finished = finish(choice_lesson)

    assert names(OWNER, finished + DAY) == []
    assert names(OWNER, finished + 2 * DAY) == ["predict/who", "why-odd"]


def test_questions_answered_wrongly_are_due_first(choice_lesson):
    finished = finish(choice_lesson, tries=2)

    assert names(OWNER, finished + DAY) == ["why-odd"]


def test_number_question_offers_true_value_and_misconceptions(number_lesson):
    [quiz] = reviews.questions_in(number_lesson)

    assert [(choice.text, choice.misconception) for choice in quiz.choices] == [
        ("0 s", "failover-is-instant"),
        ("50 s", "only-the-grace"),
        ("350 s", ""),
    ]


def test_a_prediction_that_needs_the_cluster_does_not_come_back(choice_lesson):
    needs_it = replace(choice_lesson.predict, is_reviewable=False)
    parts = (needs_it if part is choice_lesson.predict else part for part in choice_lesson.parts)

    questions = reviews.questions_in(replace(choice_lesson, parts=tuple(parts)))

    assert [quiz.name for quiz in questions] == ["why-odd"]


def test_intervals_grow_with_right_answers_and_shrink_with_wrong_ones(number_lesson):
    now, waits = finish(number_lesson) + 2 * DAY, []
    for is_right in (True, True, True, False):
        waits.append(answer(now, is_right))
        now += waits[-1]

    assert DAY < waits[0] < waits[1] < waits[2]
    assert waits[3] < waits[1]


def test_an_answer_counts_once(number_lesson):
    now = finish(number_lesson) + 2 * DAY
    [asked] = reviews.due_questions(OWNER, now)

    reviews.record_answer(owner=OWNER, asked=asked, chosen=Choice("", False), now=now)
    first = Review.objects.get().due_at
    reviews.record_answer(owner=OWNER, asked=asked, chosen=Choice("", True), now=now)

    assert Review.objects.get().due_at == first


def test_a_day_has_only_a_few_questions(choice_lesson):
    now = finish(choice_lesson) + 9 * DAY
    today = {"stability": 9, "difficulty": 5, "reviewed_at": now, "due_at": now + 9 * DAY}
    for number in range(REVIEWS_PER_DAY - 1):
        Review.objects.create(learner_id=OWNER, lesson="9.9", question=f"q{number}", **today)

    assert len(names(OWNER, now)) == 1
    answer(now, True)
    assert (len(names(OWNER, now)), len(names(OWNER, now + DAY))) == (0, 1)


def test_review_page_corrects_misconception_and_continues(choice_lesson):
    client = Client()
    client.post("/lessons/first/one-choice/hint/")
    owner = Learner.objects.get().pk
    finish(choice_lesson, owner)
    LessonProgress.objects.update(finished_at=timezone.now() - 3 * DAY)

    assert "<b>2 questions</b>" in client.get("/lessons/").content.decode()
    assert "Review 2 questions" in client.get("/").content.decode()
    page = client.get("/review/").content.decode()
    assert "What happens to the pods?" in page and "The kubelet reports." in page
    asked = choice_lesson.predict.question
    wrong = next(index for index, choice in enumerate(asked.choices) if not choice.is_right)
    given = {"lesson": choice_lesson.number, "question": "predict/who", "choice": wrong}
    result = client.post("/review/", given).content.decode()

    assert "Not quite." in result and "A bound pod stays bound." in result
    assert 'href="/lessons/first/one-choice/"' in result and "Next question" in result
    assert "Why three members" in client.get("/review/").content.decode()
    assert client.post("/review/", {"lesson": "0.1", "question": "other"}).status_code == 302


def test_reviews_count_as_activity_and_survive_merge(choice_lesson, number_lesson):
    now = finish(choice_lesson) + 2 * DAY
    answer(now, True)
    other = "b" * 32
    progress.open_lesson(owner=other, lesson=number_lesson)

    assert retention.inactive_learners(now + DAY).filter(pk=OWNER).count() == 0
    [latest] = Learner.objects.filter(pk=OWNER).annotate(latest=retention.latest_activity())
    assert latest.latest == now

    merging.merge(source=OWNER, target=other)
    assert Review.objects.get().learner_id == other
