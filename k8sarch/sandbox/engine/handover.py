"""Closes the sandboxes that another process wants, and unlocks those that are no longer in memory.

The other process then opens them from their checkpoints and tapes. See `SandboxLock`.
"""

from contextlib import suppress
from uuid import UUID

from django.db import DatabaseError

from k8sarch.sandbox.engine.host import Host
from k8sarch.sharding.leases import Ownership, unlock_sandbox
from k8sarch.sharding.process import process

under_way: set[UUID] = set()


def on_ownership(host: Host, ownership: Ownership, _begun: float) -> None:
    for sandbox_id, is_wanted in ownership.sandboxes.items():
        if is_wanted or sandbox_id not in host.worker.sandboxes:
            begin(host, sandbox_id, is_wanted)


def on_leave(host: Host, sandbox_id: UUID, shard: str) -> None:
    """A page has left. If it was the last one and its shard has moved, the new owner will want the sandbox.
    Closing it now spares that process the wait."""
    has_moved = shard and shard not in process.ownership.shards and sandbox_id in process.ownership.sandboxes
    if has_moved and not host.connections.of(sandbox_id):
        begin(host, sandbox_id, is_wanted=True)


def begin(host: Host, sandbox_id: UUID, is_wanted: bool) -> None:
    if sandbox_id not in under_way:
        under_way.add(sandbox_id)
        host.run_in_background(hand_over(host, sandbox_id, is_wanted))


async def hand_over(host: Host, sandbox_id: UUID, is_wanted: bool) -> None:
    """After a failure of the database, the next look tries again."""
    try:
        with suppress(DatabaseError):
            async with host.first_opening:  # which may lock a sandbox to undo its last command
                pass
            async with host.lock_of(sandbox_id):
                if is_wanted and sandbox_id in host.worker.sandboxes:
                    await host.disconnect_all(sandbox_id)
                    await host.unload(sandbox_id, is_wanted=True)
                if sandbox_id not in host.worker.sandboxes and sandbox_id not in host.unloading:
                    await process.ask(unlock_sandbox, process.me, sandbox_id)
    finally:
        under_way.discard(sandbox_id)
