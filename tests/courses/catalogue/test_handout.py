"""A handout has the answers of a lesson, so learners get it when they have finished the lesson."""

import shutil

import pytest
from django.test import Client
from django.utils import timezone

from courses import catalogue
from courses.models import LessonProgress, Step
from tests.courses.conftest import CONTENT

pytestmark = pytest.mark.django_db
INSTRUCTION = "Cut the power of"
LESSON, MODULE = "/lessons/first/one-choice/handout/", "/handouts/first/"


@pytest.mark.parametrize("url", [LESSON, MODULE])
def test_a_learner_gets_the_handout_after_the_lesson(url, room, join, choice_lesson):
    learner = join(room, "Amara")
    before = learner.get(url).content.decode()
    LessonProgress.objects.create(
        learner_id=learner.session["owner"],
        lesson=choice_lesson.number,
        step=Step.DONE,
        progressed_at=timezone.now(),
    )
    after = learner.get(url).content.decode()

    assert "when you have finished the lesson" in before and INSTRUCTION not in before
    assert INSTRUCTION in after


def test_instructor_always_gets_handout(signed_in, choice_lesson):
    assert INSTRUCTION in signed_in.get(LESSON).content.decode()


def test_handout_shows_saved_chain(settings, tmp_path, signed_in):
    settings.LESSON_CONTENT = shutil.copytree(CONTENT, tmp_path / "content")
    path = settings.LESSON_CONTENT / "short-course/chains.yaml"
    catalogue.chains.write(path, {"0.1": (("0:00", "You typed: a: <b>."), ("5:50", "It was dark."))})

    text = signed_in.get(LESSON).content.decode()

    assert '<span class="clock">0:00</span> You typed: a: &lt;b&gt;.' in text
    assert '<span class="clock">5:50</span> It was dark.' in text


def test_handout_of_unknown_lesson_is_not_found():
    assert Client().get("/handouts/nowhere/").status_code == 404
    assert Client().get("/lessons/first/nothing/handout/").status_code == 404
