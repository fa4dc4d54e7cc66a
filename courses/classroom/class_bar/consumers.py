"""The WebSocket of the class bar, the part of a learner's page that shows what happens in the class.

It only sends. Learners answer with forms. It sends the parts that changed, at most every
CLASS_BAR_PERIOD_SECONDS, so a slow page gets only the latest state.
"""

import asyncio
import time
from contextlib import suppress
from typing import Any
from urllib.parse import parse_qs

from django.db import OperationalError

from courses.classroom import presence
from courses.classroom.class_bar.state import class_bar_of, parts_of, removal_notice
from courses.classroom.consumers import INTERNAL_ERROR, without_indentation
from courses.classroom.render_thread import in_render_thread, start_rendering, stop_rendering
from courses.limits import CLASS_BARS_PER_BROWSER
from courses.models import Membership
from courses.notices import latest_number, learners_group_of, listen, member_group_of, stop_listening
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.base_consumer import PromptConsumer
from k8sarch.sandbox.web.consumers import GONE
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sharding.models import CLASS
from k8sarch.site.limits import FULL, TRY_AGAIN

# Shortest time between two updates of a learner's class bar. The first notice after a quiet time is shown at
# once. A class fault sends a dozen notices in ten seconds, and a hundred class bars must not update for each.
CLASS_BAR_PERIOD_SECONDS = 1.5
# How often a class bar updates without a notice. A lost notice then costs half a minute at most.
CLASS_BAR_REFRESH_SECONDS = 30
# While the database is down, a class bar tries again this often.
CLASS_BAR_RETRY_SECONDS = 2

NO_HAND = '<details id="raise-hand" hx-swap-oob="delete"></details>'
"""Removes the button for raising a hand from the page of a browser that left the class."""


class ClassBarConsumer(PromptConsumer):
    """The class bar of one page."""

    async def connect(self) -> None:
        await self.accept()
        self.updates: asyncio.Task[None] | None = None
        self.notified = asyncio.Event()
        self.groups: tuple[str, ...] = ()
        self.class_id = 0
        self.shown: dict[str, str] = {}
        query = parse_qs(self.scope["query_string"].decode("latin1"))
        self.page_lesson = query.get("lesson", [""])[0][:8]
        socket_name = presence.class_bars_name(known_owner(self.scope["session"]))
        if open_sockets.count(socket_name) >= CLASS_BARS_PER_BROWSER:
            await self.close(code=FULL)
            return
        open_sockets.register(self.scope, socket_name)
        self.updates = start_rendering(self, self.send_updates())

    async def disconnect(self, code: int) -> None:
        await stop_rendering(self.updates)  # first, because it may subscribe again
        if self.groups and (owner := known_owner(self.scope["session"])):
            presence.expect_learner(owner)
        await self.subscribe_to(None)

    async def rendering_failed(self, event: dict[str, Any]) -> None:
        """End the socket like any unhandled error: it is logged, and the page reconnects."""
        assert self.updates is not None, "only a started task can fail"
        await self.disconnect(INTERNAL_ERROR)
        self.updates.result()

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Ignore messages."""

    async def class_changed(self, event: dict[str, Any]) -> None:
        self.notified.set()

    async def send_updates(self) -> None:
        """Send changed parts until the page closes or its browser leaves the class."""
        while True:
            self.notified.clear()  # a notice from here on needs another update
            try:
                membership, parts = await in_render_thread(self.current_parts)(latest_number())
            except OperationalError:  # the database is down; the page keeps what it shows
                await asyncio.sleep(CLASS_BAR_RETRY_SECONDS)
                continue
            if membership is not None and not self.owns_shard(membership):
                await self.close(code=TRY_AGAIN)
                return
            await self.subscribe_to(membership)
            changed = [html for name, html in parts.items() if self.shown.get(name) != html]
            was_member, self.shown = bool(self.shown), parts
            if changed and (was_member or membership is not None):
                await self.send(text_data=without_indentation("".join(changed)))
            if membership is None:
                if was_member:
                    await self.send(text_data=NO_HAND)
                await self.close(code=GONE)
                return
            await asyncio.sleep(CLASS_BAR_PERIOD_SECONDS)
            # All class bars of a class refresh at the same time, so they can share one cached state.
            wait = CLASS_BAR_REFRESH_SECONDS - (time.monotonic() + self.class_id) % CLASS_BAR_REFRESH_SECONDS
            with suppress(TimeoutError):
                await asyncio.wait_for(self.notified.wait(), wait)

    def owns_shard(self, membership: Membership) -> bool:
        """Whether this process owns the shard of that class. No other console would see the learner."""
        shard = f"{CLASS}{membership.classroom_id}"
        return self.scope.get("shard", shard) == shard

    def current_parts(self, since: int) -> tuple[Membership | None, dict[str, str]]:
        """The membership, or None, and every part of the bar as of notice number `since`."""
        owner = known_owner(self.scope["session"])
        bar = class_bar_of(owner, self.page_lesson, since)
        return (bar.membership if bar else None), {**parts_of(bar), "removed": removal_notice(owner)}

    async def subscribe_to(self, membership: Membership | None) -> None:
        """Subscribe to the notices of that class and member only."""
        class_id = membership.classroom_id if membership else 0
        groups = (learners_group_of(class_id), member_group_of(membership.pk)) if membership else ()
        if groups == self.groups:
            return
        for group in self.groups:
            await stop_listening(group, self.channel_name)
        for group in groups:
            await listen(group, self.channel_name)
        if groups:
            self.class_id = class_id
            self.notified.set()  # something may have changed before the subscription
        self.groups = groups
