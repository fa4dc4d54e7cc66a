"""Lessons were shortened, renamed and merged. Scores and links from before stay valid.

The rows are those that commit 924f6d8c wrote, and the points those that it computed from them. There, lessons
6.1 and 0.2 each had a prediction, a task, cards and two quizzes.
"""

from decimal import Decimal

import pytest
from django.utils import timezone

from courses import catalogue
from courses.gradebook.scores import scores_of
from courses.learning import progress, reports, reviews
from courses.models import ChainAttempt, LessonProgress, Mark, Prediction, QuizAnswer, Step, TaskPass
from courses.term import schedule
from courses.term.assignments import assign

pytestmark = pytest.mark.django_db
OLD_LESSONS = {
    "6.1": ("cut-the-power", "do-pods-move", "why-wait"),
    "0.2": ("follow-hello", "who-writes-etcd", "who-starts-it"),
}
CARDS = [{"message": "You cut the power.", "needs": [], "moment": {"at": 0, "after": 0}, "place": 0}]


@pytest.fixture
def browser(settings, room, join):
    settings.LESSON_CONTENT = catalogue.CONTENT
    return join(room, "Amara")


@pytest.fixture
def amara(room, browser):
    return room.memberships.get()


def save_old_work(member, number: str, *, is_finished: bool) -> None:
    """A wrong prediction, the task, and a quiz at the second try. In a finished lesson, also the cards and
    the other quiz at the first."""
    task, first_quiz, second_quiz = OLD_LESSONS[number]
    keys, now = {"learner": member.learner, "lesson": number}, timezone.now()
    result = {
        "value": 362,
        "begun": 0,
        "at": 1,
        "message": "it was so",
        "is_right": False,
        "misconception": "",
    }
    answer = {"choice": "A text that is gone.", "is_right": True, "answered_at": now}
    member.classroom.assignments.create(lesson=number)
    Prediction.objects.create(
        **keys,
        choice=answer["choice"],
        number=50,
        is_right=False,
        is_graded=True,
        measured={"choice": result, "number": result},
    )
    TaskPass.objects.create(**keys, task=task)
    QuizAnswer.objects.create(**keys, **answer, quiz=first_quiz, tries=2)
    ChainAttempt.objects.create(**keys, cards=CARDS)
    row = LessonProgress(**keys, acted=True, step=Step.EXPLAIN, progressed_at=now)
    if is_finished:
        QuizAnswer.objects.create(**keys, **answer, quiz=second_quiz)
        ChainAttempt.objects.filter(**keys).update(order=[0], tries=1, is_right=True, finished_at=now)
        row.step, row.finished_at = Step.DONE, timezone.now()
    row.save()
    for kind in ("predicted", "checked", "explained")[: 2 + is_finished]:
        Mark.objects.create(**keys, kind=kind)


def finish(member, number: str) -> None:
    """Do what is left of the present lesson, without a mistake."""
    lesson = catalogue.current().numbered(number)
    work = {"owner": member.learner_id, "lesson": lesson}
    progress.commit_prediction(**work, number=1)
    progress.pass_task(**work, task=lesson.task.name)
    for attempt in ChainAttempt.objects.filter(lesson=number) if lesson.explain else ():
        progress.check_cards(**work, question=attempt.pk, order=[0])
    for block in lesson.blocks:
        progress.save_block(**work, block=block, tries=1)
    for quiz in lesson.quizzes:
        progress.answer_quiz(**work, quiz=quiz, choice=[each.is_right for each in quiz.choices].index(True))


def score_of(member):
    [score] = scores_of(member.classroom).of_learner(member)
    return score


@pytest.mark.parametrize("number", OLD_LESSONS)
@pytest.mark.parametrize(("is_finished", "points"), [(True, "7.67"), (False, "4.13")])
def test_old_work_keeps_its_points_and_its_pages(amara, browser, signed_in, number, is_finished, points):
    save_old_work(amara, number, is_finished=is_finished)

    assert score_of(amara).points == Decimal(points)
    for url in ("/grades/", "/lessons/", catalogue.current().find_successor(number).url):
        assert browser.get(url).status_code == 200
    for url in (f"gradebook/?learner={amara.pk}&column={number}", "term/", ""):
        assert signed_in.get(f"/teach/classes/{amara.classroom_id}/{url}").status_code == 200


def test_a_finished_lesson_stays_finished(amara):
    save_old_work(amara, "6.1", is_finished=True)

    strip = reports.strip_of(amara.learner_id, catalogue.current().numbered("6.1"))

    assert strip.step == Step.DONE and all(state.is_right for state in strip.quizzes)


@pytest.mark.parametrize(("old", "new"), [("6.1", "6.1"), ("0.2", "0.1")])
def test_a_half_done_lesson_can_be_finished(amara, browser, old, new):
    save_old_work(amara, old, is_finished=False)

    finish(amara, new)
    browser.get(catalogue.current().numbered(new).url)

    assert score_of(amara).finished_at and score_of(amara).participation == 1
    assert schedule.to_do_of(amara.learner_id).items == []


def test_a_finished_score_outlasts_work_in_the_merged_lesson(amara):
    save_old_work(amara, "0.2", is_finished=True)

    finish(amara, "0.1")

    assert score_of(amara).points == Decimal("7.67")


def test_a_question_that_moves_to_the_reviews_keeps_its_points(room, join, own_content, settings):
    [path] = own_content.glob("*/00-first/*.md")
    browser, before = join(room, "Amara"), catalogue.current().lessons[0]
    amara = room.memberships.get()
    work = {"owner": amara.learner_id, "lesson": before}
    assign(classroom=room, by=None, lesson=before.number)
    progress.commit_prediction(**work, choice="The pods move.")
    progress.pass_task(**work, task="cut-it")
    points = score_of(amara).points

    path.write_text(path.read_text().replace("```quiz why-odd\n", "```quiz why-odd\nreview: yes\n"))
    after = catalogue.reload(own_content).lessons[0]

    assert score_of(amara).points == points
    assert "Why three members" not in browser.get(after.url).text
    assert score_of(amara).finished_at and score_of(amara).points == 10
    assert "why-odd" in [quiz.name for quiz in reviews.questions_in(after)]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("a-worker-dies/the-long-wait/", "a-worker-dies/node-failure-and-eviction/"),
        ("a-worker-dies/the-long-wait/handout/?a=1", "a-worker-dies/node-failure-and-eviction/handout/?a=1"),
    ],
)
def test_old_addresses_redirect_permanently(browser, old, new):
    response = browser.get(f"/lessons/{old}")

    assert (response.status_code, response.url) == (301, f"/lessons/{new}")
