"""Lets an instructor hold the clocks of a class's clusters: pause, play and speed.

The learners can still look and ask, and give commands unless their clusters are read-only. The hold is saved
first, so it also applies to a sandbox that is opened later.
"""

import asyncio
from collections.abc import Iterable
from uuid import UUID

from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.host.travel_requests import go_live


async def hold(
    host: Host, ids: Iterable[UUID], *, paused: bool, speed: float | None, is_live: bool, read_only: bool
) -> None:
    """Hold the clocks. With `speed` None each cluster keeps its own. `is_live`: a learner who views the past
    is brought back to the end of the branch."""
    for sandbox in await _get_open_sandboxes(host, ids):
        sandbox.playback.hold(sandbox.now, is_halted=paused, speed=speed, is_read_only=read_only)
        sandbox.wait_for_first_command()
        if is_live and not sandbox.timeline.is_live:
            go_live(host.worker, sandbox)
            sandbox.playback.leave_past()


async def release(host: Host, ids: Iterable[UUID]) -> None:
    """Give the clocks back to the learners. Each continues as it was, unless its lesson has not begun."""
    for sandbox in await _get_open_sandboxes(host, ids):
        sandbox.playback.release(sandbox.now)
        sandbox.wait_for_first_command()


async def _get_open_sandboxes(host: Host, ids: Iterable[UUID]) -> list[Sandbox]:
    """Return those of the sandboxes that are in memory. Waits for those that are being opened, because they
    may be opening from rows that were read before the change."""
    ids = list(ids)
    await asyncio.gather(
        *(
            host.lifecycle.wait_until_unlocked(sandbox_id)
            for sandbox_id in ids
            if sandbox_id not in host.worker.sandboxes
        )
    )
    host.wake()
    return [host.worker.sandboxes[sandbox_id] for sandbox_id in ids if sandbox_id in host.worker.sandboxes]
