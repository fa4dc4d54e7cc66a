"""Record the wall of every class that has open pages, even if no instructor watches.

There is one asyncio task for each class, in the process that runs the sandboxes. Sockets call `attend` and
`leave`. Everything else comes from the `LiveClass`, so a restart loses only a few seconds.
"""

import asyncio
import logging
import time
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta

from asgiref.sync import sync_to_async
from django.db import DatabaseError
from django.utils import timezone

from courses.classroom import pace, presence
from courses.classroom.live_class import LiveClass, live_class
from courses.classroom.memo import followed
from courses.classroom.recording import sessions
from courses.classroom.recording.frames import MemberState, current_frame, pack, without_cluster_times
from courses.limits import (
    SESSION_FRAME_SECONDS,
    SESSION_IDLE_SECONDS,
    SESSION_REFRESH_SECONDS,
    SESSION_SECONDS_MAX,
)
from courses.models import Classroom
from k8sarch.site.background import spawn

log = logging.getLogger(__name__)
running_session = followed(sessions.running)


@dataclass(slots=True)
class AttendedClass:
    """A class with open pages. `sockets` maps each to whether it is a console."""

    sockets: dict[object, bool] = field(default_factory=dict)
    page_opened: asyncio.Event = field(default_factory=asyncio.Event)
    task: asyncio.Task[None] | None = None
    has_new_page: bool = True  # a page was opened since the last check
    session_id: int = 0
    last_frame: tuple[MemberState, ...] | None = None
    frame_saved_at: float = 0.0  # monotonic time
    changed_at: float = 0.0  # last change other than cluster time, or last time with a console

    @property
    def has_console(self) -> bool:
        return any(self.sockets.values())


class Recorder:
    """All classes with open pages in this process."""

    def __init__(self) -> None:
        self.classes: dict[int, AttendedClass] = {}
        self.loop: asyncio.AbstractEventLoop | None = None

    def attend(self, class_id: int, socket: object, *, is_console: bool) -> None:
        """A console or a learner's page of the class was opened. Its session may begin."""
        loop = asyncio.get_running_loop()
        if self.loop is not loop:  # a new event loop, in tests
            self.loop, self.classes = loop, {}
        attended = self.classes.setdefault(class_id, AttendedClass())
        attended.sockets[socket] = is_console
        attended.has_new_page = True
        attended.page_opened.set()
        if attended.task is None or attended.task.done():  # done after an error
            attended.changed_at = time.monotonic()
            attended.task = spawn(self.record(class_id, attended))

    def leave(self, class_id: int, socket: object) -> None:
        """A page was closed. The session continues for a while, because this may be a reload."""
        attended = self.classes.get(class_id)
        if attended is not None:
            attended.sockets.pop(socket, None)
            if (attended.task is None or attended.task.done()) and not attended.sockets:
                del self.classes[class_id]

    def forget(self, class_id: int) -> None:
        """Stop recording without ending the session, because another process serves the class now."""
        attended = self.classes.pop(class_id, None)
        if attended is not None and attended.task is not None:
            attended.task.cancel()

    async def record(self, class_id: int, attended: AttendedClass) -> None:
        """Record the class until nothing has happened for a long time."""
        model = live_class(class_id)
        while (remaining := SESSION_IDLE_SECONDS - (time.monotonic() - attended.changed_at)) > 0:
            attended.page_opened.clear()
            if attended.sockets:
                await self.release_if_abandoned(class_id)
                await self.try_to_record(model, attended)
                await asyncio.sleep(SESSION_REFRESH_SECONDS)
            else:
                with suppress(TimeoutError):
                    await asyncio.wait_for(attended.page_opened.wait(), remaining)
        attended.task = None  # from here on, `attend` starts a new task
        if not attended.sockets:
            self.classes.pop(class_id, None)
        await sync_to_async(self.end_session)(class_id)

    async def release_if_abandoned(self, class_id: int) -> None:
        """Return the clocks to the learners if no instructor is connected."""
        if presence.has_instructor(class_id):
            return
        try:
            await sync_to_async(pace.release_if_abandoned)(class_id)
        except DatabaseError:  # a busy disk; the next check tries again
            log.warning("the clocks of class %d were not released", class_id, exc_info=True)

    async def try_to_record(self, model: LiveClass, attended: AttendedClass) -> None:
        try:
            await model.read(self.record_frame, attended)
        except Classroom.DoesNotExist:
            attended.sockets.clear()
        except DatabaseError:  # a busy disk; the next check tries again
            log.warning("the wall of class %d was not saved", model.class_id, exc_info=True)

    def record_frame(self, classroom: Classroom, attended: AttendedClass) -> None:
        """Save the wall if it changed. Begin a session if none is running and a page was opened."""
        now = time.monotonic()
        if attended.has_console:
            attended.changed_at = now
        session = running_session(classroom.pk)
        if attended.has_new_page:
            session = sessions.begin_automatically(classroom=classroom)
            attended.has_new_page = False
        if session is None:
            return
        if timezone.now() - session.started_at > timedelta(seconds=SESSION_SECONDS_MAX):
            sessions.end(session=session)
            return
        if session.pk != attended.session_id:
            attended.session_id, attended.last_frame = session.pk, None
        frame = current_frame(classroom)
        if frame == attended.last_frame:
            return
        is_changed = attended.last_frame is None or without_cluster_times(frame) != without_cluster_times(
            attended.last_frame
        )
        has_moved = now - attended.frame_saved_at >= SESSION_FRAME_SECONDS
        if is_changed:
            attended.changed_at = now
        if frame and (is_changed or has_moved):
            sessions.save_frame(session=session, at=timezone.now(), shown=pack(frame))
            attended.last_frame, attended.frame_saved_at = frame, now

    def end_session(self, class_id: int) -> None:
        """End the session at its last activity."""
        session = sessions.running(class_id)
        if session is not None:
            sessions.end(session=session, at=sessions.last_activity(session))


recorder = Recorder()
