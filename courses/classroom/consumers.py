"""The base of the sockets of consoles and projectors. They get HTML parts when these change, at most twice a
second."""

import asyncio
import logging
import re
import time
from contextlib import suppress
from typing import Any, cast
from weakref import WeakSet

from asgiref.sync import sync_to_async
from django.contrib.auth.models import AnonymousUser, User
from django.db import DatabaseError

from courses import rights
from courses.classroom.live_class import live_class
from courses.classroom.render_thread import start_rendering, stop_rendering
from courses.classroom.sessions import sessions
from courses.models import Classroom
from courses.notices import group_of, listen, stop_listening
from k8sarch.sandbox.web.base_consumer import PromptConsumer
from k8sarch.sandbox.web.consumers import GONE

log = logging.getLogger(__name__)

# Shortest time between two updates of a wall.
WALL_PERIOD_SECONDS = 0.5
# The share of a core that the walls of a process may use together. With more classes, updates are slower.
WALLS_CORE_SHARE = 0.02
# Longest time between a change and the update of a wall.
WALL_PERIOD_SECONDS_MAX = 3.0
# How often a wall reads the clusters when there was no notice.
WALL_REFRESH_SECONDS = 1.0

INTERNAL_ERROR = 1011  # Daphne closes a socket with this code when its application fails
updating: WeakSet["LiveClassConsumer"] = WeakSet()
LINE_BREAK = re.compile(r"\n\s*(/?>)?")


class LiveClassConsumer(PromptConsumer):
    """Sends the changed parts of a page to an instructor of the class."""

    cost = last_cost = 0.0  # CPU seconds of a usual update, and of the last one
    session_due = 0.0  # when the session is told next that this page is open (monotonic)

    async def connect(self) -> None:
        await self.accept()
        self.updates: asyncio.Task[None] | None = None
        self.notified = asyncio.Event()
        self.since = time.monotonic()  # the next update must show all changes before this time
        self.shown: dict[str, str] = {}
        self.class_id: int = self.scope["url_route"]["kwargs"]["class_id"]
        classroom = await sync_to_async(self.classroom)()
        if classroom is None:
            await self.close(code=GONE)
            return
        await listen(group_of(self.class_id), self.channel_name)
        self.updates = start_rendering(self, self.send_updates())
        updating.add(self)

    async def disconnect(self, code: int) -> None:
        updating.discard(self)
        await stop_listening(group_of(self.class_id), self.channel_name)
        await stop_rendering(self.updates)

    async def rendering_failed(self, event: dict[str, Any]) -> None:
        """End the socket like any unhandled error: it is logged, and the page reconnects."""
        assert self.updates is not None, "only a started task can fail"
        await self.disconnect(INTERNAL_ERROR)
        self.updates.result()

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Ignore messages."""

    async def progress_changed(self, event: dict[str, Any]) -> None:
        self.since = time.monotonic()
        self.notified.set()

    async def send_updates(self) -> None:
        """Send changed parts until the viewer leaves or no longer teaches this class."""
        model = live_class(self.class_id)
        while await self.ready():
            since = max(self.since, time.monotonic() - WALL_PERIOD_SECONDS / 2)
            try:
                html = await model.read(self.update, since=since)
                await self.keep_session_running()
            except Classroom.DoesNotExist:
                html = None
            except DatabaseError:
                log.exception("could not read class %d; its pages will try again", self.class_id)
                html = ""
            if html is None:
                await self.close(code=GONE)
                return
            if html:
                await self.send(text_data=html)
            now = time.monotonic()
            due = now + WALL_REFRESH_SECONDS - now % WALL_REFRESH_SECONDS  # the same for all views
            await asyncio.sleep(seconds_until_update(now, wall_period()))
            with suppress(TimeoutError):
                async with asyncio.timeout(due - time.monotonic()):
                    await self.notified.wait()
            self.notified.clear()

    async def keep_session_running(self) -> None:
        if time.monotonic() >= self.session_due:
            self.session_due = time.monotonic() + sessions.SESSION_CHECK_SECONDS
            await sync_to_async(sessions.keep_running)(self.class_id)

    def update(self, classroom: Classroom) -> str | None:
        """Return `changed_html`, or None if the viewer no longer teaches the class, and measure its CPU time.
        One slow update does not count: the first one loads the templates."""
        if not rights.still_teaches(self.user, self.class_id):  # not followed: any process may revoke it
            return None
        started = time.thread_time()
        html = self.changed_html(classroom)
        duration = time.thread_time() - started
        self.cost, self.last_cost = min(duration, self.last_cost), duration
        return without_indentation(html)

    async def ready(self) -> bool:
        """Wait until the viewer can receive an update. False ends the socket."""
        return True

    @property
    def user(self) -> User | AnonymousUser:
        return cast(User | AnonymousUser, self.scope["user"])

    def classroom(self) -> Classroom | None:
        """The class, or None if the viewer does not teach it."""
        return rights.taught_by(self.user).filter(pk=self.class_id).first()

    def changed_html(self, classroom: Classroom) -> str:
        """The HTML of every changed part."""
        parts = self.render_parts(classroom)
        changed = [html for key, html in parts.items() if self.shown.get(key) != html]
        self.shown = parts
        return "".join(changed)

    def render_parts(self, classroom: Classroom) -> dict[str, str]:
        """All parts of the page by key."""
        raise NotImplementedError


def without_indentation(html: str) -> str:
    """Remove the line breaks and the indentation of templates, which are a fifth of a page's updates. No
    part that a socket sends has text in which they matter."""
    return LINE_BREAK.sub(lambda match: match[1] or " ", html).strip()


def wall_period() -> float:
    """Seconds between two updates, so that the views of this process keep to their share of a core."""
    needed = sum(view.cost for view in updating) / WALLS_CORE_SHARE
    return min(WALL_PERIOD_SECONDS_MAX, WALL_PERIOD_SECONDS * (1 + needed // WALL_PERIOD_SECONDS))


def seconds_until_update(now: float, period: float = WALL_PERIOD_SECONDS) -> float:
    """Seconds until the next update. All views of this process update at the same time, so that those of one
    class share what is read. It is at least half a period away.
    """
    rest = period - now % period
    return rest if rest >= period / 2 else rest + period
