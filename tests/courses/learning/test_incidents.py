"""An incident is judged once it is solved: the server compares clusters, and the learner keeps the result."""

import pytest
from asgiref.sync import sync_to_async
from django.test import AsyncClient

from courses import catalogue
from courses.gradebook import evidence
from courses.gradebook.grades import Column
from courses.gradebook.records import records_of
from courses.learning import progress
from courses.learning.consumers import LessonConsumer
from courses.models import LessonProgress, Prediction, TaskPass
from k8sarch.cluster import spec_from
from k8sarch.sandbox.api import Position, get_or_create_for_lesson
from k8sarch.sandbox.engine.host import host
from k8sarch.sandbox.engine.replays import plays
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.web.trial import answer_tape

pytestmark = pytest.mark.django_db(transaction=True)
OWNER = "a" * 32


@pytest.fixture
def names_are_gone(settings):
    """Lesson 8.1, of the real course."""
    settings.LESSON_CONTENT = catalogue.CONTENT
    return catalogue.current().numbered("8.1")


def solve(owner, lesson, lines) -> None:
    """The learner has solved the incident with these commands."""
    tape = answer_tape(spec_from(dict(catalogue.current().clusters[lesson.cluster])), lines, lesson.files)
    record = store.create_played(owner=owner, name=lesson.title, tape=tape, position=tape.end)
    position = Position(1, "A", tape.end)
    progress.pass_task(
        owner=owner, lesson=lesson, task=lesson.task.name, sandbox=str(record.id), position=position
    )


def gradebook_of(owner, lesson, kind: str = "incident") -> str:
    """What the gradebook says about this incident, or about another part of the lesson."""
    parts = evidence.parts_of(owner, Column(lesson, None), records_of([owner]))
    return next(part.message for part in parts if part.kind == kind)


@pytest.mark.slow
async def test_the_page_shows_marks_and_both_timelines_once_the_clusters_are_compared(names_are_gone):
    client = AsyncClient()
    page = f"/lessons/{names_are_gone.module_slug}/{names_are_gone.slug}/"
    await client.get(page)
    owner = await sync_to_async(lambda: client.session["owner"])()
    repaired_at_once = ("run 20s", "kubectl apply -f allow-dns.yaml", "run 30s")
    await sync_to_async(solve)(owner, names_are_gone, repaired_at_once)

    assert (await client.get(f"{page}post-mortem/")).status_code == 404
    waiting = (await client.get(f"{page}incident/")).content.decode()
    [play] = [each for each in plays.known.values() if each.owner == owner]
    while not play.ended:
        await plays.wait(play)
    judged = (await client.get(f"{page}incident/")).content.decode()

    assert "hx-trigger" in waiting and "hx-trigger" not in judged
    assert "You had not done this yet: Try a name lookup from another pod." in judged
    assert "You did not name the cause before the incident was over." in judged
    assert judged.count("Applied NetworkPolicy web-to-dns") == 2  # by the learner, and by the lesson's answer
    assert "incident: 2 of 4" in (await client.get("/lessons/")).content.decode()
    assert "What to remember" in (await client.get(f"{page}post-mortem/")).content.decode()
    row = await TaskPass.objects.aget()
    assert [mark["is_earned"] for mark in row.judged["marks"]] == [False, True, True]
    assert "Harm, earned: Your changes cost no request" in await sync_to_async(gradebook_of)(
        owner, names_are_gone
    )


def test_the_cause_can_be_named_until_the_incident_is_over(names_are_gone):
    right = next(choice.text for choice in names_are_gone.predict.questions[0].choices if choice.is_right)
    for owner in ("b" * 32, "c" * 32):
        progress.record_act(owner=owner, lesson=names_are_gone)
    progress.commit_prediction(owner="b" * 32, lesson=names_are_gone, choice=right)
    progress.pass_task(owner="c" * 32, lesson=names_are_gone, task=names_are_gone.task.name)

    with pytest.raises(progress.PredictionClosed):
        progress.commit_prediction(owner="c" * 32, lesson=names_are_gone, choice=right)
    assert not LessonProgress.objects.get(learner="b" * 32).closed
    assert "the incident was over before" in gradebook_of("c" * 32, names_are_gone, "predicted")


async def test_a_cause_that_is_named_after_the_repair_is_scored_when_the_incident_is_over(names_are_gone):
    right = next(choice.text for choice in names_are_gone.predict.questions[0].choices if choice.is_right)
    spec = dict(catalogue.current().clusters[names_are_gone.cluster])
    consumer = LessonConsumer()
    consumer.owner, consumer.lesson = OWNER, names_are_gone
    consumer.sandbox_id = (
        await sync_to_async(get_or_create_for_lesson)(OWNER, names_are_gone.number, "8.1", spec)
    ).id
    await host.open(consumer.sandbox_id)
    shown = {"choice": {"value": True, "begun": 0, "at": 1, "message": "names were found again"}}
    repaired = {"passed": False, "parts": [], "measured": shown, "explained": False}

    await consumer.on_verdict(repaired)
    await sync_to_async(progress.commit_prediction)(owner=OWNER, lesson=names_are_gone, choice=right)
    await consumer.on_verdict({**repaired, "passed": True})

    assert (await Prediction.objects.aget()).is_right
