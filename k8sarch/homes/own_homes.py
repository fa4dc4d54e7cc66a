"""The homes that this process serves: who uses them, when they are released, and how the process leaves."""

import asyncio
import logging
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.db import DatabaseError, IntegrityError
from django.dispatch import Signal

from k8sarch.homes import leases
from k8sarch.homes.leases import Look
from k8sarch.homes.limits import (
    CLASS_OPENS_WITHIN,
    CLOSING_SECONDS_MAX,
    HOME_IDLE_MAX,
    HOME_IDLE_MAX_LEAVING,
    LOOK_PERIOD,
    PASSING_SECONDS_MAX,
    RECHECK_PERIOD,
    SOCKETS_A_PROCESS,
)
from k8sarch.homes.models import CLASS
from k8sarch.homes.process import process
from k8sarch.site.limits import MOVED, TRY_AGAIN

log = logging.getLogger(__name__)

home_arrived, home_left = Signal(), Signal()
"""Sent in the event loop, with `key`, when this process begins to serve a home, and when it has lost it."""


class Visitor(NamedTuple):
    """Whose request this is. `home` is "" if any process can serve it. If `identity` changes while a
    WebSocket is open, that socket is closed."""

    home: str = ""
    identity: tuple[Any, ...] = ()


@dataclass(eq=False, slots=True)
class Visit:
    """A request or a socket that this process serves. Times are monotonic."""

    visitor: Visitor
    scope: dict[str, Any]
    send_on: Callable[[dict[str, Any]], Any]
    begun: float
    checked: float
    is_closed: bool = False

    async def send(self, message: dict[str, Any]) -> None:
        if not self.is_closed:
            self.is_closed = message["type"] == "websocket.close"
            await self.send_on(message)

    async def close(self, code: int = MOVED) -> None:
        """Close the socket. Its page connects again, through a door."""
        await self.send({"type": "websocket.close", "code": code})


class OwnHomes:
    """`used` has the monotonic time of the last use of each home, and `users` counts its open visits."""

    def __init__(self, identify: Callable[[dict[str, Any]], Visitor]) -> None:
        self.identify = identify
        self.used: dict[str, float] = {}
        self.users: Counter[str] = Counter()
        self.sockets: set[Visit] = set()
        self.looked = 0.0  # when the reading of `process.look` began
        self.deadline = 0.0  # of leaving
        self.moved = 0.0  # when a class last came or was passed on
        process.on_look.append(self.follow)

    @contextmanager
    def visit(self, visitor: Visitor, scope: dict[str, Any], send: Any) -> Iterator[Visit]:
        """Count a request or a socket as a use of its home."""
        now, home = time.monotonic(), visitor.home
        visit = Visit(visitor, scope, send, now, now)
        self.use(home)
        self.users[home] += 1
        if scope["type"] == "websocket":
            self.sockets.add(visit)
        try:
            yield visit
        finally:
            self.sockets.discard(visit)
            self.users[home] -= 1
            if not self.users[home]:
                del self.users[home]
            if home in self.used:
                self.used[home] = time.monotonic()

    def use(self, home: str) -> None:
        if not home:
            return
        if home not in self.used:
            if home.startswith(CLASS):
                log.info("This process now serves %s.", home)
                self.moved = time.monotonic()
            home_arrived.send(type(self), key=home)
        self.used[home] = time.monotonic()

    def follow(self, look: Look, begun: float) -> None:
        """Forget the homes that this process no longer owns. Add those that it got without a request. If
        such a home is a class, another process has given it up, and its pages are about to come."""
        self.looked = begun
        for home in [home for home, used in self.used.items() if home not in look.homes and used < begun]:
            del self.used[home]
            if home.startswith(CLASS):
                log.info("This process no longer serves %s.", home)
            home_left.send(type(self), key=home)
        for home in look.homes - self.used.keys():
            self.use(home)
            if home.startswith(CLASS):
                process.expect_pages()

    async def run(self) -> None:
        await asyncio.gather(every_look(self.tidy), every_look(self.recheck), every_look(self.pass_on))

    async def tidy(self) -> None:
        """Close the sockets of homes that have moved, and release the homes that nobody uses."""
        for visit in list(self.sockets):
            home = visit.visitor.home
            if home and home not in process.look.homes and visit.begun < self.looked:
                await visit.close()
        since = time.monotonic() - (HOME_IDLE_MAX_LEAVING if process.is_leaving else HOME_IDLE_MAX)
        idle = [home for home, used in self.used.items() if used < since and home not in self.users]
        if idle:
            await process.ask(leases.release, process.me, idle)

    def class_sizes(self) -> Counter[str]:
        """Count the open sockets of each class."""
        return Counter(visit.visitor.home for visit in self.sockets if visit.visitor.home.startswith(CLASS))

    async def pass_on(self) -> None:
        """If this process is busy, give its smallest class to one that has much less to do.
        After some failures, one process could otherwise keep all classes while the others are idle."""
        if time.monotonic() - self.moved < CLASS_OPENS_WITHIN or process.is_taking_over():
            return
        sizes = self.class_sizes()
        count = sizes.total()  # visitors' sockets do not count, so visitors cannot make a class move
        if count <= SOCKETS_A_PROCESS:
            return
        home, size = sizes.most_common()[-1]
        if name := await process.ask(leases.pass_on, process.me, home, min(count // 2, count - 2 * size)):
            log.info("The classes here have %d sockets, so %s now serves %s.", count, name, home)
            self.moved = time.monotonic()

    async def recheck(self) -> None:
        """Close the sockets whose user has signed out, lost a right, or changed homes."""
        for visit in list(self.sockets):
            if time.monotonic() - visit.checked > RECHECK_PERIOD and visit in self.sockets:
                if await process.ask(self.identify, visit.scope) != visit.visitor:
                    await visit.close(TRY_AGAIN)
                visit.checked = time.monotonic()

    async def leave(self, seconds: float) -> None:
        """Take no new homes, and wait until the others are no longer used. After `seconds`, hand them over.
        With 0 seconds, or after `hurry`, all move at once. Returns when every sandbox is saved and the lease
        is given up."""
        process.is_leaving, self.deadline = True, time.monotonic() + seconds
        log.info("Leaving within %d s. This process still serves %d homes.", seconds, len(self.used))
        with suppress(DatabaseError):  # the next heartbeat says it, too
            await process.ask(lambda: leases.renew(process.me, is_leaving=True))
        while self.used and time.monotonic() < self.deadline:
            await asyncio.sleep(LOOK_PERIOD)
        process.is_handing_over = True
        if seconds:
            with suppress(DatabaseError):  # the rest then move together
                await self.pass_all_on()
        with suppress(DatabaseError):  # every acknowledged command is saved; only checkpoints are lost
            await self.hand_over()
        for visit in list(self.sockets):
            await visit.close()
        await process.unregister()

    def hurry(self) -> None:
        """Stop waiting in `leave`."""
        self.deadline = float("-inf")

    async def pass_all_on(self) -> None:
        """Hand over the classes that have open sockets, one at a time for each heir. This process keeps
        serving a class until its heir is ready."""
        while time.monotonic() < self.deadline + PASSING_SECONDS_MAX:
            classes = self.class_sizes().keys() & process.look.homes
            if not classes or not await process.ask(leases.is_anybody_staying):
                return
            await process.ask(leases.pass_to_heir, process.me, classes)
            await asyncio.sleep(LOOK_PERIOD)

    async def hand_over(self) -> None:
        """Give the classes to other processes, release the other homes, and save and close all sandboxes."""
        with suppress(IntegrityError):  # an heir has just ended; then the classes are released, too
            await process.ask(leases.give_to_heirs, [process.me])
        ends = time.monotonic() + CLOSING_SECONDS_MAX
        while time.monotonic() < ends:
            look = await process.ask(leases.look, process.me)
            if not look.homes and not look.sandboxes:
                return
            await process.ask(leases.release, process.me, look.homes)
            await process.ask(leases.close_all, process.me)
            await asyncio.sleep(LOOK_PERIOD)


async def every_look(work: Callable[[], Any]) -> None:
    """Repeat `work` for ever. While the database cannot be reached, open sockets stay as they are."""
    while True:
        await asyncio.sleep(LOOK_PERIOD)
        with suppress(DatabaseError):
            await work()
