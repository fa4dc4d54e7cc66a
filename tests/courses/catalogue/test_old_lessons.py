"""A lesson in the older format still works. `old_lesson.md` is 6.1 of commit 924f6d8c."""

import shutil
from pathlib import Path

import pytest
from django.test import Client

from courses import catalogue
from courses.learning import progress, reports
from courses.models import Learner, Step

pytestmark = pytest.mark.django_db


@pytest.fixture
def lesson(own_content):
    module = own_content / "short-course/06-old"
    module.mkdir()
    shutil.copy(Path(__file__).with_name("old_lesson.md"), module / "01-old.md")
    shutil.copy(catalogue.CONTENT / "misconceptions.yaml", own_content)
    shutil.copy(catalogue.CONTENT / "clusters/three-control-planes.yaml", own_content / "clusters")
    with (module.parent / "course.yaml").open("a") as file:
        file.write("  - {folder: 06-old, title: Old}\n")
    return catalogue.current().numbered("6.1")


def test_both_predictions_and_both_quizzes_are_asked(lesson):
    client = Client()
    assert all(f'name="{kind}"' in client.get(lesson.url).text for kind in ("number", "choice"))
    client.post(f"{lesson.url}predict/", {"number": 50, "choice": lesson.predict.question("choice").right})
    owner = Learner.objects.get().id
    progress.pass_task(owner=owner, lesson=lesson, task=lesson.task.name)

    for quiz in lesson.quizzes:
        assert reports.strip_of(owner, lesson).step == Step.EXPLAIN
        right = [choice.is_right for choice in quiz.choices].index(True)
        client.post(f"{lesson.url}answer/{quiz.name}/", {"choice": right}, follow=True)

    strip = reports.strip_of(owner, lesson)
    assert (strip.step, len(strip.scores), len(strip.quizzes)) == (Step.DONE, 2, 2)


def test_the_correction_stands_in_for_a_reply_after_the_last_try(lesson):
    owner, quiz = "a" * 32, lesson.quizzes[0]
    wrong = [choice.misconception for choice in quiz.choices].index("pods-move")
    replies = []
    for _try in range(2):
        progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=wrong)
        replies.append(reports.strip_of(owner, lesson).quizzes[0].reply)

    assert replies == ["", catalogue.current().corrections["pods-move"]]
