"""The shards that this process serves: who uses them, when they are released, and how the process leaves."""

import asyncio
import logging
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from django.db import DatabaseError
from django.dispatch import Signal

from k8sarch.sharding import leases
from k8sarch.sharding.leases import CLASS_OPENS_WITHIN, Ownership
from k8sarch.sharding.limits import CLOSING_SECONDS_MAX
from k8sarch.sharding.models import CLASS
from k8sarch.sharding.process import FAILOVER_SECONDS_MAX, POLL_PERIOD, ownership_polled, process
from k8sarch.sharding.resolver import Route, resolve
from k8sarch.site.asgi_types import Message, Scope, Send
from k8sarch.site.background import every
from k8sarch.site.limits import CLUSTERS_MAX, MOVED, TRY_AGAIN

log = logging.getLogger(__name__)

# A process with more sockets moves classes away, so that a failure affects fewer people. Each learner has two
# sockets, so the default is 100 learners.
SOCKETS_PER_PROCESS = CLUSTERS_MAX * 2 // 3
# Idle seconds after which a shard is released.
SHARD_IDLE_MAX = 1_000.0
SHARD_IDLE_MAX_LEAVING = 5.0  # idle time in a process that is leaving; enough to go from one page to the next
RECHECK_PERIOD = 30.0  # seconds until an open socket is identified again, because Redis may lose a sign-out

shard_left = Signal()
"""Sent in the event loop, with `key`, when this process has lost a shard."""


@dataclass(eq=False, slots=True)
class LocalConnection:
    """An HTTP request or a WebSocket that this process serves. Times are monotonic."""

    route: Route
    scope: Scope
    _send: Send
    opened_at: float
    checked_at: float
    is_closed: bool = False

    async def send(self, message: Message) -> None:
        if not self.is_closed:
            self.is_closed = message["type"] == "websocket.close"
            await self._send(message)

    async def close(self, code: int = MOVED) -> None:
        """Close the socket. Its page reconnects and is routed again."""
        await self.send({"type": "websocket.close", "code": code})


class LocalShards:
    """`used` has the monotonic time of the last use of each shard, and `users` counts its connections."""

    def __init__(self) -> None:
        self.used: dict[str, float] = {}
        self.users: Counter[str] = Counter()
        self.sockets: set[LocalConnection] = set()
        self._polled_at = 0.0  # when the last poll of `process.ownership` began
        self._deadline = 0.0  # of leaving
        self._moved_at = 0.0  # when a class last arrived or was moved away
        ownership_polled.connect(self.update)

    @contextmanager
    def track(self, route: Route, scope: Scope, send: Send) -> Iterator[LocalConnection]:
        """Count a request or a socket as a use of its shard."""
        now, shard = time.monotonic(), route.shard
        connection = LocalConnection(route, scope, send, now, now)
        self._mark_used(shard)
        self.users[shard] += 1
        if scope["type"] == "websocket":
            self.sockets.add(connection)
        try:
            yield connection
        finally:
            self.sockets.discard(connection)
            self.users[shard] -= 1
            if not self.users[shard]:
                del self.users[shard]
            if shard in self.used:
                self.used[shard] = time.monotonic()

    def _mark_used(self, shard: str) -> None:
        if not shard:
            return
        if shard not in self.used and shard.startswith(CLASS):
            log.info("This process now serves %s.", shard)
            self._moved_at = time.monotonic()
        self.used[shard] = time.monotonic()

    def update(self, ownership: Ownership, polled_at: float, **kwargs: object) -> None:
        """Forget the shards that this process no longer owns. Add those that it got without a request. If
        such a shard is a class, another process has given it up, and its pages are about to connect."""
        self._polled_at = polled_at
        for shard in [
            shard for shard, used in self.used.items() if shard not in ownership.shards and used < polled_at
        ]:
            del self.used[shard]
            if shard.startswith(CLASS):
                log.info("This process no longer serves %s.", shard)
            shard_left.send(type(self), key=shard)
        for shard in ownership.shards - self.used.keys():
            self._mark_used(shard)
            if shard.startswith(CLASS):
                process.begin_failover()

    async def run(self) -> None:
        """Run the periodic jobs until cancelled. While the database cannot be reached, open sockets stay as
        they are."""
        await asyncio.gather(
            every(POLL_PERIOD, self._clean_up),
            every(POLL_PERIOD, self._recheck),
            every(POLL_PERIOD, self._rebalance),
        )

    async def _clean_up(self) -> None:
        """Close the sockets of shards that have moved, and release the shards that nobody uses."""
        for connection in list(self.sockets):
            shard = connection.route.shard
            if shard and shard not in process.ownership.shards and connection.opened_at < self._polled_at:
                await connection.close()
        since = time.monotonic() - (SHARD_IDLE_MAX_LEAVING if process.is_leaving else SHARD_IDLE_MAX)
        idle = [shard for shard, used in self.used.items() if used < since and shard not in self.users]
        if idle:
            await process.run_query(leases.release, process.me, idle)

    def _class_sizes(self) -> Counter[str]:
        """Count the open sockets of each class."""
        return Counter(
            connection.route.shard for connection in self.sockets if connection.route.shard.startswith(CLASS)
        )

    async def _rebalance(self) -> None:
        """If this process is busy, give its smallest class to one that has much less to do.
        After some failures, one process could otherwise keep all classes while the others are idle."""
        if (
            time.monotonic() - self._moved_at < CLASS_OPENS_WITHIN
            or process.seconds_since_failover < FAILOVER_SECONDS_MAX
        ):
            return
        sizes = self._class_sizes()
        count = sizes.total()  # visitors' sockets do not count, so visitors cannot make a class move
        if count <= SOCKETS_PER_PROCESS:
            return
        shard, size = sizes.most_common()[-1]
        if name := await process.run_query(
            leases.move_class, process.me, shard, min(count // 2, count - 2 * size)
        ):
            log.info("The classes here have %d sockets, so %s now serves %s.", count, name, shard)
            self._moved_at = time.monotonic()

    async def _recheck(self) -> None:
        """Close the sockets whose user has signed out, lost a right, or changed shards."""
        for connection in list(self.sockets):
            if time.monotonic() - connection.checked_at > RECHECK_PERIOD and connection in self.sockets:
                if await process.run_query(resolve, connection.scope) != connection.route:
                    await connection.close(TRY_AGAIN)
                connection.checked_at = time.monotonic()

    async def leave(self, seconds: float) -> None:
        """Take no new shards, and wait until the others are no longer used. After `seconds`, hand them over.
        `hurry` ends the wait. Returns when every sandbox is saved and the lease
        is given up."""
        process.is_leaving, self._deadline = True, time.monotonic() + seconds
        log.info("Leaving within %d s. This process still serves %d shards.", seconds, len(self.used))
        with suppress(DatabaseError):  # the next heartbeat saves it, too
            await process.run_query(lambda: leases.renew(process.me, is_leaving=True))
        while self.used and time.monotonic() < self._deadline:
            await asyncio.sleep(POLL_PERIOD)
        process.is_handing_over = True
        with suppress(DatabaseError):  # every acknowledged command is saved; only checkpoints are lost
            await self.hand_over()
        for connection in list(self.sockets):
            await connection.close()
        await process.unregister()

    def hurry(self) -> None:
        """Stop waiting in `leave`."""
        self._deadline = float("-inf")

    async def hand_over(self) -> None:
        """Release all shards, and save and close all sandboxes."""
        deadline = time.monotonic() + CLOSING_SECONDS_MAX
        while time.monotonic() < deadline:
            ownership = await process.run_query(leases.read_ownership, process.me)
            if not ownership.shards and not ownership.sandboxes:
                return
            await process.run_query(leases.release, process.me, ownership.shards)
            await process.run_query(leases.request_close_all, process.me)
            await asyncio.sleep(POLL_PERIOD)
