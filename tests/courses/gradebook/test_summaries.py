"""Scores from stored summaries equal those from the evidence, whatever has changed since."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from courses import catalogue
from courses.accounts import merging
from courses.classroom import classes
from courses.gradebook import summaries
from courses.gradebook.scores import scores_of
from courses.learning import progress
from courses.models import ExerciseAttempt, LessonProgress, TaskPass, WorkChange
from courses.term.assignments import assign

pytestmark = pytest.mark.django_db
AMARA, BIRK = "a" * 32, "b" * 32


@pytest.fixture
def lesson(room, own_content):
    """Amara has passed its task, Birk has predicted, and their summaries are stored."""
    lesson = catalogue.current().lessons[0]
    assign(classroom=room, by=None, lesson=lesson.number, late_penalty=10)
    room.assignments.create(exercise="node-not-ready")
    for owner, nickname in ((AMARA, "Amara"), (BIRK, "Birk"), ("c" * 32, "Chloé")):
        classes.join(owner=owner, code=room.join_code, nickname=nickname)
    progress.pass_task(owner=AMARA, lesson=lesson, task="cut-it")
    progress.commit_prediction(owner=BIRK, lesson=lesson, choice="The pods move.")
    summaries.refresh_all(is_paced=False)
    return lesson


def load_points(room, *, is_alone: bool = False) -> list:
    """Amara's points. Those of a single learner come from the evidence."""
    amara = room.memberships.get(learner=AMARA)
    return [score.points for score in scores_of(room, [amara] if is_alone else None).of_learner(amara)]


def test_stored_summaries_replace_the_evidence(room, lesson):
    with CaptureQueriesContext(connection) as queries:
        points = load_points(room)

    assert not any("courses_taskpass" in query["sql"] for query in queries)
    assert points == load_points(room, is_alone=True) and not WorkChange.objects.exists()


CHANGES = {
    "save": lambda room, lesson: progress.answer_quiz(
        owner=AMARA,
        lesson=lesson,
        quiz=lesson.quizzes[0],
        choice=[choice.is_right for choice in lesson.quizzes[0].choices].index(True),
    ),
    "update": lambda room, lesson: LessonProgress.objects.update(prediction_excused=True),
    "bulk create": lambda room, lesson: ExerciseAttempt.objects.bulk_create(
        [ExerciseAttempt(learner_id=AMARA, exercise="node-not-ready", variant=0, solved_at=timezone.now())]
    ),
    "delete rows": lambda room, lesson: TaskPass.objects.all().delete(),
    "delete a row": lambda room, lesson: TaskPass.objects.get().delete(),
    "merge": lambda room, lesson: merging.merge(source=BIRK, target=AMARA),
    "deadline": lambda room, lesson: room.assignments.update(due_at=timezone.now() - timedelta(hours=1)),
}


@pytest.mark.parametrize("change", CHANGES)
def test_change_counts_at_once_and_after_a_refresh(room, lesson, change):
    before = load_points(room)

    CHANGES[change](room, lesson)

    expected = load_points(room, is_alone=True)
    assert load_points(room) == expected != before
    summaries.refresh_all(is_paced=False)
    assert load_points(room) == expected


def test_edit_of_a_lesson_outdates_summaries(room, lesson, own_content):
    LessonProgress.objects.update(scored_steps=None)  # so the present steps count
    summaries.refresh_all(is_paced=False)
    before = load_points(room)
    [path] = own_content.glob("*/00-first/*.md")

    path.write_text(path.read_text().replace("```quiz why-odd\n", "```quiz why-odd\nreview: yes\n"))
    catalogue.reload(own_content)

    assert load_points(room) == load_points(room, is_alone=True) != before


def test_slow_refresh_does_not_overwrite_a_newer_one(room, lesson):
    older = summaries.load_summaries([AMARA])
    CHANGES["save"](room, lesson)
    summaries.refresh_all(is_paced=False)

    summaries.store(older)

    assert load_points(room) == load_points(room, is_alone=True)
