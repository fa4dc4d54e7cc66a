"""The recorder begins a session when a page opens, and ends it after a time without activity."""

import asyncio

import pytest
from asgiref.sync import sync_to_async

from courses.classroom import classes
from courses.classroom.recorder import AttendedClass, Recorder, recorder
from courses.classroom.recording import sessions
from courses.classroom.recording.frames import current_frame, pack
from courses.models import ClassSession
from tests.courses.sockets import open_socket
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


async def test_open_console_begins_and_shows_session(room, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)

    async with asyncio.timeout(TIMEOUT):
        while "has been recorded since" not in await socket.receive_from(TIMEOUT):
            pass

    assert await ClassSession.objects.filter(classroom=room, ended_at=None).acount() == 1
    assert recorder.classes[room.pk].has_console
    await socket.disconnect()
    assert not recorder.classes[room.pk].sockets


async def test_learner_page_attends_but_not_as_console(room, join):
    client = await sync_to_async(join)(room, "Amara")
    socket = await open_socket("/ws/class/", client)

    await socket.receive_from(TIMEOUT)

    assert list(recorder.classes[room.pk].sockets.values()) == [False]
    await socket.disconnect()
    assert not recorder.classes[room.pk].sockets


async def test_foreign_instructor_does_not_attend(other_room, signed_in):
    socket = await open_socket(f"/ws/classes/{other_room.pk}/", signed_in)

    await socket.receive_output(TIMEOUT)

    assert other_room.pk not in recorder.classes
    await socket.disconnect()


async def test_idle_session_ends_at_last_frame(room):
    await sync_to_async(classes.join)(owner="a" * 32, code=room.join_code, nickname="Amara")
    session = await sync_to_async(sessions.begin)(classroom=room)
    frame = await sync_to_async(current_frame)(room)
    await sync_to_async(sessions.save_frame)(session=session, at=session.started_at, shown=pack(frame))
    recording = Recorder()
    recording.classes[room.pk] = left = AttendedClass(changed_at=float("-inf"))

    await recording.record(room.pk, left)

    await session.arefresh_from_db()
    assert session.ended_at == session.started_at
    assert recording.classes == {}


async def test_open_pages_still_attend_after_idle_end(room):
    recording = Recorder()
    recording.loop = asyncio.get_running_loop()
    recording.classes[room.pk] = open_still = AttendedClass(changed_at=float("-inf"), sockets={"page": False})

    await recording.record(room.pk, open_still)
    recording.attend(room.pk, "another", is_console=True)

    assert set(recording.classes[room.pk].sockets) == {"page", "another"}
    assert open_still.task is not None
    open_still.task.cancel()
