"""The page of an exercise: checks, hints and variants."""

import asyncio

import pytest
from asgiref.sync import sync_to_async

from courses import catalogue
from courses.accounts import merging
from courses.learning import progress
from courses.models import Learner
from courses.practice import attempts
from k8sarch.explain.script import parse_step
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import EXERCISES_KEPT
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.protocol.requests import RequestError

pytestmark = pytest.mark.django_db(transaction=True)
SLUG = "node-not-ready"
PAGE = f"/practice/tasks/{SLUG}/"


@pytest.fixture
def attempt(settings, client):
    """The attempt of `client`, with variant 0."""
    settings.LESSON_CONTENT = catalogue.CONTENT
    client.get(PAGE)
    return Learner.objects.create(id=client.session["owner"]).exercise_attempts.create(
        exercise=SLUG, variant=0
    )


def post(client, action: str) -> str:
    return client.post(f"{PAGE}{action}/", headers={"HX-Request": "true"}).content.decode()


async def repaired(attempt):
    sandbox = await host.open(await sync_to_async(attempts.open_sandbox)(attempt))
    for line in attempts.variant_of(attempt).solution:
        await host.execute(sandbox.id, parse_step(line, awaits=True).parse_command())
    return sandbox


async def test_check_changes_nothing_and_tells_the_cause_only_after_the_repair(attempt, client):
    cause = attempts.variant_of(attempt).cause
    sandbox = await host.open(await sync_to_async(attempts.open_sandbox)(attempt))
    digest = sandbox.cluster.digest

    early = await sync_to_async(post)(client, "check")
    assert "Not yet." in early and cause not in early and "systemctl" not in early
    assert sandbox.cluster.digest == digest and sandbox.hides

    await repaired(attempt)
    assert cause in await sync_to_async(post)(client, "check") and not sandbox.hides
    await sync_to_async(post)(client, "another")
    assert not await SandboxRecord.objects.aexists()
    assert await sync_to_async(attempts.load_solved_slugs)(attempt.learner_id) == {SLUG}
    await attempt.arefresh_from_db()
    assert attempts.variant_of(attempt).cause != cause and not attempt.is_passed


async def test_solution_comes_after_the_hints_and_then_the_variant_does_not_count(attempt, client):
    for number, _hint in enumerate(attempts.variant_of(attempt).hints, 1):
        page = await sync_to_async(post)(client, "hint")
        assert page.count('class="hint"') == number and "One solution" not in page
    assert "One solution" in await sync_to_async(post)(client, "hint")

    await repaired(attempt)
    await sync_to_async(post)(client, "check")

    await attempt.arefresh_from_db()
    assert attempt.is_passed and attempt.solved_at is None
    assert attempt.solution_seen_at < attempt.passed_at


async def test_going_back_to_before_the_setup_solves_nothing(attempt):
    sandbox = await host.open(await sync_to_async(attempts.open_sandbox)(attempt))
    host.worker.seek(sandbox, 5_000_000)
    while sandbox.timeline.seek is not None:
        host.worker.continue_seek(sandbox, float("inf"))
    await attempts.assess(attempt)
    assert "before the task began" in attempt.result["message"]

    await host.execute(sandbox.id, parse_step("kubectl cordon worker-1", awaits=True).parse_command())
    host.worker.run_until(sandbox, sandbox.tape.spec.arrival)
    await attempts.assess(attempt)
    assert "before the task began" in attempt.result["message"]


async def test_a_person_gets_one_check_at_a_time(attempt):
    sandbox, criteria = await repaired(attempt), attempts.variant_of(attempt).criteria
    checks = (sandboxes.assess(sandbox.id, criteria, attempt.learner_id) for _ in range(2))

    first, second = await asyncio.gather(*checks, return_exceptions=True)

    assert first.is_passed and isinstance(second, RequestError)


def test_variants_of_an_incident_open_after_its_lesson(attempt, client):
    lesson = catalogue.current().numbered("8.1")
    assert client.get(f"/practice/tasks/{lesson.cluster}/").status_code == 404

    progress.pass_task(owner=attempt.learner_id, lesson=lesson, task=lesson.task.name)

    assert "Checkout fails" in client.get(f"/practice/tasks/{lesson.cluster}/").content.decode()


def test_attempt_keeps_its_cluster_when_learners_are_merged(attempt):
    sandbox, other = attempts.open_sandbox(attempt), Learner.objects.create(id="b" * 32)

    merging.merge(source=attempt.learner_id, target=other.pk)

    assert attempts.find_sandbox(attempts.find(other.pk, SLUG)) == sandbox


def test_only_the_latest_clusters_are_kept():
    for number in range(EXERCISES_KEPT + 1):
        sandboxes.get_or_create_for_exercise("a", str(number), "Task", {})

    assert SandboxRecord.objects.count() == EXERCISES_KEPT and sandboxes.find_for_exercise("a", "0") is None
