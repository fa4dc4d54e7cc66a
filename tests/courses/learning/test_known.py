"""Passing the test of a module lets a learner skip it, but earns no marks."""

import pytest
from django.test import Client

from courses.accounts import merging
from courses.learning import known
from courses.models import KnownModule, Learner, LessonProgress, Mark
from tests.support.markup import compact

pytestmark = pytest.mark.django_db


def answers_to(lesson, is_right: bool) -> dict[str, int]:
    """The form with the first right or wrong choice of every quiz."""
    return {
        f"{lesson.number}-{quiz.name}-choice": next(
            index for index, choice in enumerate(quiz.choices) if choice.is_right == is_right
        )
        for quiz in lesson.quizzes
    }


def test_right_answers_skip_module_without_marks(choice_lesson):
    client = Client()
    assert 'href="/skip/first/"' in client.get("/lessons/").content.decode()

    page = client.post("/skip/first/", answers_to(choice_lesson, True), follow=True).content.decode()

    assert "All answers are right." in page and "<b>known</b>" in page
    assert 'href="/skip/first/"' not in page
    assert 'class="button primary" href="/lessons/second/a-number/"' in compact(client.get("/").text)
    assert not Mark.objects.exists() and not LessonProgress.objects.exists()


def test_a_wrong_answer_leads_to_its_lesson(choice_lesson):
    client = Client()

    page = client.post("/skip/first/", answers_to(choice_lesson, False)).content.decode()

    assert 'href="/lessons/first/one-choice/"' in page
    assert not KnownModule.objects.exists()


def test_a_wrong_answer_gets_its_reply(choice_lesson):
    texts = [choice.text for choice in choice_lesson.quizzes[0].choices]
    form = {"0.1-why-odd-choice": texts.index("Four survive two losses.")}

    assert "Two of four are no majority." in Client().post("/skip/first/", form).text


def test_a_missing_answer_is_asked_for():
    page = Client().post("/skip/first/", {}).content.decode()

    assert "Choose one answer first." in page
    assert not KnownModule.objects.exists()


def test_known_modules_survive_merge(short_course, choice_lesson):
    module = short_course.modules[0]
    for owner in ("a" * 32, "b" * 32):
        known.grade_test(owner=owner, module=module, answers=[])

    merging.merge(source="a" * 32, target="b" * 32)

    assert known.known_lessons("b" * 32) == {choice_lesson.number}
    assert Learner.objects.get().known_modules.count() == 1
