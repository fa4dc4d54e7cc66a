"""Moves sandboxes between processes. With SQLite there is only one process, and nothing here has an effect.

A sandbox that another process wants is saved and closed, and its `SandboxLock` is released. The other process
then opens it from its checkpoint and tape.
"""

from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any
from uuid import UUID

from django.db import DatabaseError

from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.host.lifecycle import Lifecycle
from k8sarch.sharding.leases import Ownership, unlock_sandbox
from k8sarch.sharding.process import FAILOVER_SECONDS_MAX, FAILOVER_SECONDS_MIN, process


class Failover:
    """The only part of the host that follows what the other processes do."""

    def __init__(
        self,
        worker: Worker,
        lifecycle: Lifecycle,
        spawn: Callable[[Coroutine[Any, Any, None]], object],
    ) -> None:
        self._worker, self._lifecycle, self._spawn = worker, lifecycle, spawn
        self._releasing: set[UUID] = set()

    @property
    def is_under_way(self) -> bool:
        """Whether pages of another process are about to reconnect here, or wait for their sandboxes.

        Meanwhile running clusters get less CPU time, and checkpoints and full garbage collections wait.
        """
        duration = FAILOVER_SECONDS_MAX if self._lifecycle.opening else FAILOVER_SECONDS_MIN
        return process.seconds_since_failover < duration

    @property
    def postpones_collection(self) -> bool:
        """Whether a full garbage collection, which takes seconds, would delay sandboxes that are moving."""
        return self.is_under_way or process.is_handing_over

    def release_locks(self, ownership: Ownership) -> None:
        """Release the sandboxes that another process wants, and those that are no longer in memory."""
        for sandbox_id, is_wanted in ownership.sandboxes.items():
            if is_wanted or sandbox_id not in self._worker.sandboxes:
                self._start_release(sandbox_id, is_wanted=is_wanted)

    def release_if_moved(self, sandbox_id: UUID, shard: str) -> None:
        """Release a sandbox whose last page has left, if its shard has moved. The new owner need not wait."""
        ownership = process.ownership
        if shard and shard not in ownership.shards and sandbox_id in ownership.sandboxes:
            self._start_release(sandbox_id, is_wanted=True)

    def _start_release(self, sandbox_id: UUID, *, is_wanted: bool) -> None:
        if sandbox_id not in self._releasing:
            self._releasing.add(sandbox_id)
            self._spawn(self._release(sandbox_id, is_wanted=is_wanted))

    async def _release(self, sandbox_id: UUID, *, is_wanted: bool) -> None:
        try:
            with suppress(DatabaseError):  # the next poll of the ownership tries again
                await self._lifecycle.wait_for_watchdog()
                async with self._lifecycle.lock(sandbox_id):
                    if is_wanted and sandbox_id in self._worker.sandboxes:
                        await self._lifecycle.hand_over(sandbox_id)
                    if self._lifecycle.is_closed(sandbox_id):
                        await process.run_query(unlock_sandbox, process.me, sandbox_id)
        finally:
            self._releasing.discard(sandbox_id)
