"""An incident is judged once it is solved: the server compares clusters, and the learner keeps the result."""

from dataclasses import replace

import pytest
from asgiref.sync import sync_to_async
from django.test import AsyncClient

from courses import catalogue
from courses.catalogue.lesson import CAUSE_QUIZ
from courses.gradebook import evidence
from courses.gradebook.records import load_records
from courses.learning import incidents, progress
from courses.models import QuizAnswer, TaskPass
from k8sarch.sandbox.api import Position
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.storage import store
from tests.support.sandboxes import wait_for_jobs

pytestmark = pytest.mark.django_db(transaction=True)
OWNER = "a" * 32


@pytest.fixture
def names_are_gone(settings):
    """Lesson 8.1, of the real course."""
    settings.LESSON_CONTENT = catalogue.CONTENT
    return catalogue.current().numbered("8.1")


def solve(owner, lesson, lines) -> None:
    """The learner has solved the incident with these commands."""
    commands = [line for line in lines if line != "solved"]
    sandbox = Trial(catalogue.current().clusters[lesson.cluster], None, commands, lesson.files).sandbox
    tape = replace(sandbox.tape.with_line(sandbox.now, "solved"), end=sandbox.now)
    record = store.create_from_tape(owner=owner, name=lesson.title, tape=tape, position=tape.end)
    position = Position(1, "A", tape.end)
    progress.pass_task(
        owner=owner, lesson=lesson, task=lesson.task.name, sandbox=str(record.id), position=position
    )


def name_cause(owner, lesson, *, is_right: bool) -> None:
    quiz = lesson.quiz(CAUSE_QUIZ)
    choice = next(index for index, each in enumerate(quiz.choices) if each.is_right == is_right)
    progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=choice)


def gradebook_of(owner, lesson, kind: str = "incident") -> str:
    """What the gradebook says about this incident, or about another part of the lesson."""
    parts = evidence.parts_of(owner, lesson, load_records([owner]))
    return next(part.message for part in parts if part.kind == kind)


@pytest.mark.slow
async def test_the_page_shows_marks_and_both_timelines_once_the_clusters_are_compared(names_are_gone):
    client = AsyncClient()
    page = f"/lessons/{names_are_gone.module_slug}/{names_are_gone.slug}/"
    await client.get(page)
    owner = await sync_to_async(lambda: client.session["owner"])()
    repaired_at_once = ("run 20s", *names_are_gone.task.answer[-3:])
    await sync_to_async(solve)(owner, names_are_gone, repaired_at_once)

    assert (await client.get(f"{page}post-mortem/")).status_code == 404
    waiting = (await client.get(f"{page}incident/")).content.decode()
    await wait_for_jobs()
    judged = (await client.get(f"{page}incident/")).content.decode()

    assert "hx-trigger" in waiting and "hx-trigger" not in judged
    assert "You had not done this yet: Read the rules for the traffic of web." in judged
    assert "You have not named the cause." in judged
    assert judged.count("kubectl apply -f -") == 2  # by the learner, and by the lesson's answer
    assert "incident: 2 of 4" in (await client.get("/lessons/")).content.decode()
    await sync_to_async(name_cause)(owner, names_are_gone, is_right=True)
    assert "What to remember" in (await client.get(f"{page}post-mortem/")).content.decode()
    row = await TaskPass.objects.aget()
    assert [mark["is_earned"] for mark in row.judged["marks"]] == [False, True, True]
    assert "Harm, earned: Your changes cost no request" in await sync_to_async(gradebook_of)(
        owner, names_are_gone
    )


def test_causes_are_listed_after_the_repair_and_the_post_mortem_after_the_answer(names_are_gone, client):
    lesson = names_are_gone

    def shown() -> tuple[bool, bool]:
        page = client.get(lesson.url).content.decode()
        return lesson.variant.cause in page, "the security team applied" in page

    client.post(f"{lesson.url}answer/{CAUSE_QUIZ}/", {"choice": 0})
    assert shown() == (False, False) and not QuizAnswer.objects.exists()
    owner = client.session["owner"]
    progress.pass_task(owner=owner, lesson=lesson, task=lesson.task.name)
    name_cause(owner, lesson, is_right=False)
    assert shown() == (True, False)
    name_cause(owner, lesson, is_right=True)
    assert shown() == (True, True)
    assert not incidents.cause_mark(QuizAnswer.objects.get()).is_earned
