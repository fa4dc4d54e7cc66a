"""Makes a sandbox from a tape for an instructor, and the checkpoints from which copies start."""

import asyncio
from collections.abc import Callable
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import transaction

from k8sarch.cluster import Tape
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.jobs.pool import Destination, Job, jobs
from k8sarch.sandbox.engine.jobs.replays import Replay, replay_to_checkpoint
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.timeline.checkpoint import take_checkpoint


async def pack_nearest_snapshot(
    host: Host, sandbox_id: UUID, attempt: int, branch: str, tape: Tape, at: int
) -> bytes:
    """Return the last snapshot of a branch before the instant `at` as a packed checkpoint, or b"" if none is
    in memory. `tape` is that of the branch."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is None:
        return b""
    async with host.worker.cpu.computing(sandbox.account):
        nearest = host.worker.restore_nearest_snapshot(sandbox_id, attempt, branch, at)
        checkpoint = take_checkpoint(*nearest, tape) if nearest else None
    return await asyncio.to_thread(checkpoint.pack) if checkpoint else b""


def start_copy(
    host: Host, tape: Tape, *, owner: str, browser: str, name: str, on_created: Callable[[UUID], str]
) -> Job[Destination]:
    """Start a job that replays a tape into a copy for `owner`, and deletes the oldest copies above the limit.

    The copy hides nothing. `browser` identifies who may ask for its progress. `on_created` is called with the
    ID of the copy, in a database thread, and returns the URL of its page. Raises ServerBusy.
    """
    until = max(tape.end, tape.spec.arrival)

    def save(replay: Replay) -> tuple[list[UUID], str]:
        with transaction.atomic():
            deleted = store.make_room_for_copy(owner, SandboxRecord.HELP)
            record = store.create_from_tape(
                owner=owner, kind=SandboxRecord.HELP, name=name, tape=tape, position=until, is_revealed=True
            )
            url = on_created(record.id)
        checkpoints.write(record.id, replay.checkpoint)
        return deleted, url

    async def create_copy(job: Job[Destination]) -> Destination:
        replay = await job.compute(replay_to_checkpoint, tape, until)
        deleted, url = await sync_to_async(save)(replay)
        for sandbox_id in deleted:
            await host.lifecycle.close_deleted(sandbox_id)
        return Destination(url)

    return jobs.start(create_copy, owner=browser)
