"""The sockets of walls and lessons: who may open them, and what they send and save."""

import asyncio
import threading
from uuid import UUID

import pytest
from asgiref.sync import sync_to_async
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from courses.classroom import classes
from courses.learning import progress
from courses.models import LessonProgress, Prediction, Step, TaskPass
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord
from tests.courses.sockets import close_code, open_lesson, open_socket, receive_kind
from tests.support.communicators import WebsocketCommunicator
from tests.support.refusals import allow_rows, refuse_rows
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


async def open_lesson_page() -> tuple[Client, WebsocketCommunicator, dict]:
    """A browser with the page of a lesson, its socket, and the projection that it was shown."""
    client = Client()
    await sync_to_async(client.get)("/lessons/first/one-choice/")
    socket = await open_socket("/ws/lessons/first/one-choice/", client)
    await socket.send_json_to({"do": "hello", "since": None})
    return client, socket, await receive_kind(socket, "projection")


async def test_projector_socket_sends_no_names(room, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/projector/", signed_in)
    await socket.receive_from(TIMEOUT)

    await sync_to_async(classes.join)(owner="a" * 32, code=room.join_code, nickname="Amara")

    assert "Amara" not in await socket.receive_from(TIMEOUT)
    await socket.disconnect()


@pytest.mark.parametrize("page", ["", "projector/"])
async def test_only_instructors_get_wall(page, room, other_room, signed_in):
    anonymous = await open_socket(f"/ws/classes/{room.pk}/{page}", Client())
    instructor = await open_socket(f"/ws/classes/{other_room.pk}/{page}", signed_in)

    assert await close_code(anonymous) == 4404
    assert await close_code(instructor) == 4404


async def test_wall_closes_when_instructor_is_removed(room, instructor, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    await socket.receive_from(TIMEOUT)

    await sync_to_async(room.instructors.remove)(instructor)

    assert await close_code(socket) == 4404


async def test_requests_do_not_wait_for_database_writes(choice_lesson):
    _client, socket, _projection = await open_lesson_page()
    written = threading.Event()
    writing = asyncio.create_task(sync_to_async(written.wait)())  # in the thread of all rows

    try:
        await socket.send_json_to({"do": "why", "of": "machines/worker-1"})
        answer = await receive_kind(socket, "because")
    finally:
        written.set()
        await writing

    assert answer["of"] == "machines/worker-1"
    await socket.disconnect()


async def test_reconnect_does_not_rewrite_saved_results(choice_lesson):
    """After a failover, a whole class connects at once."""
    client, socket, _projection = await open_lesson_page()
    await socket.send_json_to({"do": "predict", "choice": "The pods move."})
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    while not (await receive_kind(socket, "frame")).get("verdict", {}).get("passed"):
        pass
    await socket.disconnect()
    queries = CaptureQueriesContext(connection)  # of the thread that coroutines share

    await sync_to_async(queries.__enter__)()
    again, projection = await open_lesson(client, choice_lesson)
    statements = await sync_to_async(lambda: [each["sql"] for each in queries])()
    await sync_to_async(queries.__exit__)(None, None, None)
    await again.disconnect()

    assert projection["verdict"]["passed"]
    assert [sql for sql in statements if not sql.lstrip("(").startswith("SELECT")] == []
    assert len(statements) <= 8


def test_an_act_counts_as_saved_only_when_the_prediction_is_settled(choice_lesson):
    learner = {"owner": "a" * 32, "lesson": choice_lesson}
    assert progress.saved_results(**learner) is None

    progress.record_act(**learner, by_learner=False)  # a fault for the class leaves the prediction open
    assert not progress.saved_results(**learner).has_acted

    progress.record_act(**learner)
    assert progress.saved_results(**learner).has_acted


async def test_verdict_is_sent_once_saved_and_blocks_nothing_else(choice_lesson):
    _client, socket, projection = await open_lesson_page()
    begun, written = asyncio.Event(), asyncio.Event()

    async def slow_disk(verdict):
        if verdict["passed"]:
            begun.set()
            await written.wait()

    host.verdicts.listen(UUID(projection["sandbox"]), slow_disk, slow_disk)
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    await begun.wait()
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-2"})
    before = []
    while not any(row[:2] == ["machines", "worker-2"] for frame in before for row in frame["rows"]):
        before.append(await receive_kind(socket, "frame"))
    written.set()
    while "verdict" not in (after := await receive_kind(socket, "frame")):
        pass

    assert not any(frame.get("verdict", {}).get("passed") for frame in before)
    assert after["verdict"]["passed"]
    await socket.disconnect()


async def test_pass_is_saved_again_after_database_error(choice_lesson):
    _client, socket, projection = await open_lesson_page()
    sandbox = host.worker.sandboxes[UUID(projection["sandbox"])]
    await sync_to_async(refuse_rows)("courses_taskpass")
    try:
        await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
        async with asyncio.timeout(TIMEOUT):
            while sandbox.id not in host.verdicts.waiting or not sandbox.task.last["passed"]:
                await asyncio.sleep(0)
            while sandbox.id in host.verdicts.waiting:
                await asyncio.sleep(0)
    finally:
        await sync_to_async(allow_rows)("courses_taskpass")

    while not (await receive_kind(socket, "frame")).get("verdict", {}).get("passed"):
        pass

    assert await TaskPass.objects.aexists()
    await socket.disconnect()


async def test_lesson_socket_opens_own_sandbox_and_records_actions(choice_lesson):
    _client, socket, projection = await open_lesson_page()

    await socket.send_json_to({"do": "predict", "choice": "The pods move."})
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    while True:
        frame = await receive_kind(socket, "frame")
        if "verdict" in frame:
            break
    await socket.send_json_to({"do": "predict", "choice": "None of these."})
    refusal = await receive_kind(socket, "error")
    prediction = await Prediction.objects.aget()

    record = await SandboxRecord.objects.aget()
    reached = await LessonProgress.objects.aget()
    passed = await TaskPass.objects.aget()
    assert projection["rights"] == "drive"
    assert (record.lesson, str(record.id)) == ("0.1", projection["sandbox"])
    assert projection["verdict"]["parts"][0]["message"] == "worker-1 still has power."
    assert frame["verdict"]["passed"]
    assert (passed.task, passed.sandbox) == ("cut-it", str(record.id))
    assert (reached.step, reached.acted) == (Step.EXPLAIN, True)
    assert "Nothing was changed" in refusal["message"]
    assert (prediction.is_right, prediction.misconception) == (False, "pods-move")
    assert prediction.measured["choice"]["message"] == "worker-1 lost its power"
    await socket.disconnect()


async def test_a_prediction_after_the_act_is_refused_on_the_socket_and_by_the_form(choice_lesson):
    client, socket, _projection = await open_lesson_page()

    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    await receive_kind(socket, "frame")
    await socket.send_json_to({"do": "predict", "choice": "New pods replace them."})
    refusal = await receive_kind(socket, "error")
    page = await sync_to_async(client.post)(
        "/lessons/first/one-choice/predict/", {"choice": "New pods replace them."}, follow=True
    )

    assert "too late for a prediction" in refusal["message"]
    assert "It is too late to predict" in page.content.decode()
    assert not await Prediction.objects.aexists()
    await socket.disconnect()


@pytest.mark.parametrize("of", [None, "", "x" * 500, "part: metrics", "<b>", ["part:metrics"], {"a": 1}])
async def test_invalid_viewed_target_is_refused(choice_lesson, of):
    _client, socket, _projection = await open_lesson_page()

    await socket.send_json_to({"do": "looked", "of": of})

    assert "Nothing was changed" in (await receive_kind(socket, "error"))["message"]
    await socket.disconnect()


async def test_a_lessons_socket_without_a_browsers_session_is_closed(choice_lesson):
    socket = await open_socket("/ws/lessons/first/one-choice/", Client())

    assert await close_code(socket) == 4404


async def test_an_instructor_watches_a_learners_sandbox_and_cannot_drive_it(room, signed_in, join):
    learner = await sync_to_async(join)(room, "Amara")
    own = await open_socket("/ws/lessons/first/one-choice/", learner)
    await own.send_json_to({"do": "hello", "since": None})
    sandbox = (await receive_kind(own, "projection"))["sandbox"]

    watcher = await open_socket(f"/ws/sandboxes/{sandbox}/", signed_in)
    await watcher.send_json_to({"do": "hello", "since": None})
    seen = await receive_kind(watcher, "projection")
    await watcher.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    refusal = await receive_kind(watcher, "error")

    assert seen["rights"] == "watch"
    assert "watching" in refusal["message"]
    await watcher.disconnect()
    await own.disconnect()


async def test_other_learners_and_instructors_cannot_watch(room, other_instructor, join):
    learner = await sync_to_async(join)(room, "Amara")
    own = await open_socket("/ws/lessons/first/one-choice/", learner)
    await own.send_json_to({"do": "hello", "since": None})
    sandbox = (await receive_kind(own, "projection"))["sandbox"]
    stranger = await sync_to_async(join)(room, "Birk")
    otto = Client()
    await sync_to_async(otto.force_login)(
        other_instructor, backend="django.contrib.auth.backends.ModelBackend"
    )

    for client in (stranger, otto, Client()):
        assert await close_code(await open_socket(f"/ws/sandboxes/{sandbox}/", client)) == 4404
    await own.disconnect()


async def test_console_updates_have_no_indentation(room, signed_in, join):
    await sync_to_async(join)(room, "Amara")
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)

    html = await socket.receive_from(TIMEOUT)
    await socket.disconnect()

    assert "<b>1</b> present" in html and "\n" not in html
