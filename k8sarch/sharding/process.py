"""Renews the lease of this process, and polls which shards and locks it holds.

The heartbeat has a thread of its own. So a busy event loop, or a long queue of writers, does not cost a
process its classes. With SQLite nothing starts, and `id` stays None.
"""

import asyncio
import logging
import os
import threading
import time
from collections.abc import Callable, Iterable, Sized
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any, TypeVar
from uuid import UUID

from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.dispatch import Signal
from prometheus_client import Counter, Gauge

from k8sarch.database.transactions import transaction_begun
from k8sarch.sharding import leases
from k8sarch.sharding.leases import LeaseLost, Ownership
from k8sarch.sharding.limits import LEASE, LOOP_BLOCKED_MAX, TAKEOVER_WAIT_MAX

log = logging.getLogger(__name__)

# Times are real seconds.
HEARTBEAT_PERIOD = 1.0
POLL_PERIOD = 0.5  # between two polls of the live processes and of what this one owns
RETRY_PERIOD = 0.25
LOCK_RETRY_MAX = 1.0  # between two attempts to lock a sandbox; a whole class may be waiting
DATABASE_THREADS = 2  # for looking up shards and locks

# A failover lasts long enough for the pages to reconnect, and then while sandboxes are being opened.
FAILOVER_SECONDS_MIN = 3.0
FAILOVER_SECONDS_MAX = 15.0

Result = TypeVar("Result")

TAKEOVERS = Counter("k8sarch_takeovers", "Dead processes that this one has removed")
HEARTBEAT_FAILURES = Counter("k8sarch_heartbeat_failures", "Heartbeats that did not reach the database")
SHARDS = Gauge("k8sarch_shards", "Classes and people that this process owns")

ownership_polled = Signal()
"""Sent in the event loop with each new `ownership`, and `polled_at`: when its query began (monotonic)."""


class ThisProcess:
    """The lease of this process. `ownership` is the result of the last poll."""

    loop: asyncio.AbstractEventLoop

    def __init__(self) -> None:
        self.id: UUID | None = None
        self.is_leaving = False
        self.is_handing_over = False  # it is about to exit, so it need not free memory
        self.ownership = Ownership({}, frozenset(), {})
        self.threads = ThreadPoolExecutor(DATABASE_THREADS, "shards")
        self._has_ended = threading.Event()
        self._loop_seen_at = 0.0  # monotonic
        self.refusals: dict[UUID, float] = {}  # process → when it last refused a connection (monotonic)
        self.failed: set[UUID] = set()  # processes that this one has seen fail
        # when a process last failed, or gave a class to this one (monotonic)
        self.failover_began = float("-inf")

    @property
    def me(self) -> UUID:
        """The ID, for code that runs only in a registered process."""
        assert self.id is not None, "the process has registered"
        return self.id

    def register(self, release: str, loop: asyncio.AbstractEventLoop, sockets: Sized) -> None:
        """Take a lease and start to renew it. From now on, every transaction checks it. Each heartbeat
        reports the number of `sockets`."""
        self.id = leases.register(settings.PROCESS_NAME, settings.PROCESS_ADDRESS, release)
        self.loop, self._loop_seen_at = loop, time.monotonic()
        transaction_begun.connect(self.fence)
        threading.Thread(target=self._send_heartbeats, args=[sockets], name="heartbeat", daemon=True).start()

    async def unregister(self) -> None:
        """Give up the lease. If the database cannot be reached, it runs out instead."""
        self._has_ended.set()
        with suppress(DatabaseError):
            await self.run_query(leases.unregister, self.me)

    async def run_query(self, query: Callable[..., Result], *arguments: Any) -> Result:
        """Run a function that uses the database, in threads that open sockets cannot keep busy."""
        return await sync_to_async(query, thread_sensitive=False, executor=self.threads)(*arguments)

    # The lease

    def fence(self, connection: BaseDatabaseWrapper, **kwargs: object) -> None:
        """Check the lease at the start of a transaction. If it is lost, raise LeaseLost and exit."""
        try:
            leases.fence(connection, self.me)
        except LeaseLost:
            if not self._has_ended.is_set():
                self._has_ended.set()
                self.loop.call_soon_threadsafe(_exit_as_dead)
            raise

    def _send_heartbeats(self, sockets: Sized) -> None:
        """Renew the lease each second, and take over from processes that do not. Check more often while
        one of them is late.

        After a restart of the database all leases have ended. So a process takes over only when its own
        heartbeat has worked for a whole lease: by then, theirs could have, too.
        """
        connections["default"].takes_turns = False  # type: ignore[attr-defined]
        healthy_since = last = time.monotonic()
        used, is_late = time.process_time(), False
        while not self._has_ended.wait(
            RETRY_PERIOD if is_late or self._refusing_processes() else HEARTBEAT_PERIOD
        ):
            self.loop.call_soon_threadsafe(self._note_loop_alive)
            if time.monotonic() - self._loop_seen_at > LOOP_BLOCKED_MAX:
                continue
            cpu = (time.process_time() - used) / (time.monotonic() - last)
            try:
                leases.renew(self.me, is_leaving=self.is_leaving, cpu=cpu, sockets=len(sockets))
                now = time.monotonic()
                if now - last > LEASE / 2:
                    healthy_since = now
                last, used = now, time.process_time()
                may_take_over = now - healthy_since > LEASE
                is_late = may_take_over and leases.is_any_process_late()
                for name in leases.take_over_expired(self._refusing_processes()) if is_late else ():
                    TAKEOVERS.inc()
                    log.warning("The lease of %s has ended. Others now serve its shards.", name)
            except DatabaseError as error:
                is_late = False
                HEARTBEAT_FAILURES.inc()
                log.warning("The lease could not be renewed: %s", str(error).partition("\n")[0])

    def note_refusal(self, other: UUID) -> None:
        """Record that a process has refused a connection, so it has probably exited."""
        living = {each: at for each, at in self.refusals.items() if each in self.ownership.releases}
        self.refusals = living | {other: time.monotonic()}
        self.note_failure(other)

    def note_failure(self, other: UUID) -> None:
        """Record that a process has failed. Ignore repeats, which would keep a failover from ending."""
        if other not in self.failed:
            self.failed = {other, *(self.failed & self.ownership.releases.keys())}
            self.begin_failover()

    def begin_failover(self) -> None:
        """Record that the pages of another process are about to reconnect here."""
        self.failover_began = time.monotonic()

    @property
    def seconds_since_failover(self) -> float:
        """The time since another process failed or gave a class to this one; infinite if none ever did."""
        return time.monotonic() - self.failover_began

    def _refusing_processes(self) -> list[UUID]:
        """Return the other processes that have just refused a connection."""
        since = time.monotonic() - LEASE
        return [
            other for other, at in self.refusals.items() if at > since and other in self.ownership.releases
        ]

    def _note_loop_alive(self) -> None:
        self._loop_seen_at = time.monotonic()

    # Ownership

    async def poll_ownership(self) -> None:
        """Keep `ownership` up to date until cancelled."""
        while True:
            polled_at = time.monotonic()
            with suppress(DatabaseError):  # the heartbeat logs it
                self.ownership = await self.run_query(leases.read_ownership, self.me)
                SHARDS.set(len(self.ownership.shards))
                ownership_polled.send(type(self), ownership=self.ownership, polled_at=polled_at)
            await asyncio.sleep(POLL_PERIOD)

    async def claim(self, key: str) -> None:
        """Own this shard, unless another process does. Raises DatabaseError."""
        if self.id is not None:
            await self.run_query(leases.claim, self.id, key)

    async def lock_sandbox(self, sandbox_id: UUID) -> bool:
        """Wait until no other process has the sandbox in memory, and lock it. Returns False if that takes too
        long. Raises DatabaseError."""
        deadline, wait = time.monotonic() + TAKEOVER_WAIT_MAX, RETRY_PERIOD
        while self.id is not None and not await self.run_query(leases.lock_sandbox, self.id, sandbox_id):
            if time.monotonic() > deadline:
                return False
            await asyncio.sleep(wait)
            wait = min(2 * wait, LOCK_RETRY_MAX)
        return True


def _exit_as_dead() -> None:
    """Exit at once, because others own everything that this process has in memory."""
    log.critical("Another process has taken over from this one, which did not renew its lease in time.")
    os._exit(1)


def reload_elsewhere(sandbox_ids: Iterable[UUID]) -> None:
    """Call this after changing the rows of sandboxes. Another process that has one of them in memory closes
    it, and its pages open it again."""
    if settings.IS_SHARDED:
        leases.request_close(sandbox_ids, process.id)


process = ThisProcess()
