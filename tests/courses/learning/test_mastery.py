"""Mastery: the task again with another seed. It needs a first pass, and only the check decides it."""

import asyncio
from types import SimpleNamespace

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses import catalogue
from courses.errors import Refused
from courses.learning import mastery, progress
from courses.limits import MASTERY_ATTEMPTS_MAX
from courses.models import LessonProgress, Mark, Mastery, TaskPass
from k8sarch.sandbox.api import Position
from k8sarch.sandbox.models import SandboxRecord
from tests.courses.sockets import close_code, open_socket, receive_kind
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)

OWNER = "a" * 32
AGAIN = "/lessons/first/one-choice/again/"


@pytest.fixture
def passed_once(choice_lesson):
    progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it")
    return choice_lesson


def test_mastery_needs_first_pass(choice_lesson):
    progress.open_lesson(owner=OWNER, lesson=choice_lesson)

    with pytest.raises(Refused):
        mastery.begin(owner=OWNER, lesson=choice_lesson)

    assert not Mastery.objects.exists()
    assert not SandboxRecord.objects.exists()


def test_lesson_without_task_has_no_mastery(number_lesson):
    with pytest.raises(Refused):
        mastery.begin(owner=OWNER, lesson=number_lesson)


def test_each_beginning_has_another_seed_and_a_cluster_of_its_own(passed_once):
    first = mastery.begin(owner=OWNER, lesson=passed_once)
    second = mastery.begin(owner=OWNER, lesson=passed_once)

    own = catalogue.current().clusters[passed_once.cluster]["seed"]
    assert len({first.seed, second.seed, int(own)}) == 3
    assert (first.attempts, second.attempts) == (1, 2)
    record = SandboxRecord.objects.get(kind=SandboxRecord.AGAIN)
    assert (record.id, record.spec["seed"], record.owner) == (second.sandbox, second.seed, OWNER)


def test_mastery_attempts_are_limited(passed_once):
    mastery.begin(owner=OWNER, lesson=passed_once)
    Mastery.objects.update(attempts=MASTERY_ATTEMPTS_MAX - 1)
    mastery.begin(owner=OWNER, lesson=passed_once)

    with pytest.raises(Refused):
        mastery.begin(owner=OWNER, lesson=passed_once)


def test_only_the_cluster_begun_last_counts_and_only_once(passed_once):
    first = mastery.begin(owner=OWNER, lesson=passed_once)
    second = mastery.begin(owner=OWNER, lesson=passed_once)

    mastery.record_pass(owner=OWNER, lesson=passed_once, sandbox=first.sandbox, position=Position(1, "A", 1))
    assert Mastery.objects.get().passed_at is None
    mastery.record_pass(owner=OWNER, lesson=passed_once, sandbox=second.sandbox, position=Position(1, "A", 2))
    mastery.record_pass(owner=OWNER, lesson=passed_once, sandbox=second.sandbox, position=Position(1, "B", 3))

    assert (Mastery.objects.get().branch, Mastery.objects.get().at) == ("A", 2)


def test_passed_mastery_is_not_restarted(passed_once):
    begun = mastery.begin(owner=OWNER, lesson=passed_once)
    mastery.record_pass(owner=OWNER, lesson=passed_once, sandbox=begun.sandbox, position=Position(1, "A", 1))

    assert mastery.begin(owner=OWNER, lesson=passed_once).sandbox == begun.sandbox
    assert Mastery.objects.get().passed_at is not None


def test_mastery_page_explains_missing_first_pass():
    client = Client()
    client.get("/lessons/first/one-choice/")

    page = client.post(f"{AGAIN}begin/", follow=True).content.decode()

    assert "Pass the experiment of the lesson first" in page
    assert not Mastery.objects.exists()


async def learner_who_began(lesson) -> Client:
    client = Client()
    await sync_to_async(client.get)("/lessons/first/one-choice/")
    owner = await sync_to_async(lambda: client.session["owner"])()
    await sync_to_async(progress.pass_task)(owner=owner, lesson=lesson, task="cut-it")
    await sync_to_async(client.post)(f"{AGAIN}begin/")
    return client


async def test_check_passes_mastery_without_changing_lesson_steps(choice_lesson):
    client = await learner_who_began(choice_lesson)
    before = await sync_to_async(lambda: (LessonProgress.objects.get().step, Mark.objects.count()))()
    socket = await open_socket(f"/ws{AGAIN}", client)
    await socket.send_json_to({"do": "hello", "since": None})
    projection = await receive_kind(socket, "projection")

    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    async with asyncio.timeout(TIMEOUT):
        while (row := await sync_to_async(Mastery.objects.get)()).passed_at is None:
            await socket.receive_json_from(TIMEOUT)

    assert str(row.sandbox) == projection["sandbox"]
    assert (row.attempt, row.branch, row.at is not None and row.at > 0) == (1, "A", True)
    assert before == await sync_to_async(lambda: (LessonProgress.objects.get().step, Mark.objects.count()))()
    assert await sync_to_async(TaskPass.objects.count)() == 1
    page = (await sync_to_async(client.get)(f"{AGAIN}strip/")).content.decode()
    assert "You passed in a different cluster, too." in page
    await socket.disconnect()


async def test_there_are_no_predictions_and_no_hints(choice_lesson):
    client = await learner_who_began(choice_lesson)
    socket = await open_socket(f"/ws{AGAIN}", client)
    await socket.send_json_to({"do": "hello", "since": None})
    await receive_kind(socket, "projection")

    await socket.send_json_to({"do": "predict", "choice": "The pods move."})

    assert "cannot" in (await receive_kind(socket, "error"))["message"]
    assert "Look at the timers" not in (await sync_to_async(client.get)(AGAIN)).content.decode()
    await socket.disconnect()


async def test_mastery_socket_is_refused_before_beginning(choice_lesson):
    client = Client()
    await sync_to_async(client.get)("/lessons/first/one-choice/")

    assert await close_code(await open_socket(f"/ws{AGAIN}", client)) == 4404


async def test_pass_records_cluster_and_active_time(choice_lesson, monkeypatch):
    clock = iter(range(1_000, 2_000_000, 7))  # each reading is seven seconds later
    monkeypatch.setattr("courses.learning.consumers.time", SimpleNamespace(monotonic=lambda: next(clock)))
    client = Client()
    await sync_to_async(client.get)("/lessons/first/one-choice/")
    socket = await open_socket("/ws/lessons/first/one-choice/", client)
    await socket.send_json_to({"do": "hello", "since": None})
    sandbox = (await receive_kind(socket, "projection"))["sandbox"]

    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    async with asyncio.timeout(TIMEOUT):
        while not await sync_to_async(TaskPass.objects.exists)():
            await socket.receive_json_from(TIMEOUT)
    row = await TaskPass.objects.aget()
    await socket.disconnect()

    assert (row.sandbox, row.attempt, row.branch, row.at > 0) == (sandbox, 1, "A", True)
    assert (await LessonProgress.objects.aget()).active_seconds == 14  # from hello to the act, and to the end
