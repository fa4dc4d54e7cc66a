"""Copies a learner's sandbox for a helper, and sends the helper's commands back as a new branch.

A copy only reads its source. Sending back adds a branch to the source, or creates another sandbox for its
owner, and changes nothing else.
"""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import transaction
from django.utils.translation import gettext as _

from k8sarch.cluster import Tape, parse_spec, release
from k8sarch.sandbox.engine.core.frames import describe_branches
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.jobs.pool import Destination, Job, jobs
from k8sarch.sandbox.engine.jobs.replays import Replay, replay_to_checkpoint
from k8sarch.sandbox.limits import SANDBOXES_PER_PERSON
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.timeline import received_branches
from k8sarch.sandbox.timeline.branches import free_letter
from k8sarch.sandbox.timeline.checkpoint import take_checkpoint
from k8sarch.sandbox.timeline.received_branches import Fork


class CannotSend(Exception):
    """The fork cannot be sent back. The text says why, and what to do."""


# From the learner to the helper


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
    host: Host,
    tape: Tape,
    at: int,
    checkpoint: bytes,
    *,
    owner: str,
    browser: str,
    name: str,
    on_created: Callable[[UUID], str],
    is_revealed: bool = False,
) -> Job[Destination]:
    """Start a job that replays a tape into a copy for `owner`, and deletes the oldest copies above the limit.

    `browser` identifies who may ask for its progress. `on_created` is called with the ID of the copy, in a
    database thread, and returns the URL of its page. Raises ServerBusy.
    """
    until = max(at, tape.spec.arrival)

    def save(replay: Replay) -> tuple[list[UUID], str]:
        with transaction.atomic():
            deleted = store.make_room_for_copy(owner, SandboxRecord.HELP)
            record = store.create_from_tape(
                owner=owner,
                kind=SandboxRecord.HELP,
                name=name,
                tape=tape,
                position=at,
                end=until,
                is_revealed=is_revealed,
            )
            url = on_created(record.id)
        checkpoints.write(record.id, replay.checkpoint)
        return deleted, url

    async def create_copy(job: Job[Destination]) -> Destination:
        replay = await job.compute(replay_to_checkpoint, tape, until, checkpoint)
        deleted, url = await sync_to_async(save)(replay)
        for sandbox_id in deleted:
            await host.lifecycle.close_deleted(sandbox_id)
        return Destination(url)

    return jobs.start(create_copy, owner=browser)


# From the helper to the learner


@dataclass(frozen=True, slots=True)
class SentFork:
    """Where a fork was sent: the sandbox, the letter of its branch there, and the instant to open it at."""

    sandbox: UUID
    branch: str
    at: int


async def read_fork(host: Host, sandbox_id: UUID, at: int) -> Fork:
    """Return what was done in the current branch of a copy that began at the instant `at`. Raises
    RequestError if the copy does not exist any more."""
    await (await host.open(sandbox_id)).wait_for_arrival()
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        branch = sandbox.branch
        if sandbox.is_past:
            return Fork(branch.tape.lines, at, branch.end, branch.digest, branch.bands)
        await host.settle(sandbox)
        cluster = sandbox.cluster
        return Fork(branch.tape.lines, at, cluster.now, cluster.digest, sandbox.projection.collect_bands())


async def send_branch(
    host: Host, *, source: UUID, attempt: int, branch: str, fork: Fork, name: str
) -> SentFork:
    """Add a fork to the sandbox that it was copied from, as a new branch. If the owner has started over
    since then, or has too many branches, it becomes a new sandbox of the owner, called `name`. Raises
    CannotSend."""
    async with host.lifecycle.lock(source):
        saved = await sync_to_async(store.load)(source)
        if saved is None:
            raise CannotSend(_("The learner's sandbox no longer exists, so nothing was sent."))
        open_sandbox = host.worker.sandboxes.get(source)
        branches = list((open_sandbox.timeline.branches if open_sandbox else saved.branches).values())
        if saved.attempt == attempt and not received_branches.has_new_commands(branches, fork):
            raise CannotSend(
                _(
                    "This fork does not differ from the learner's own branches. Do something in it "
                    "first, or send a pointer."
                )
            )
        letter = free_letter([existing.letter for existing in branches])
        if saved.attempt != attempt or letter is None or open_sandbox is not None and open_sandbox.stopped:
            return await sync_to_async(_save_as_new_sandbox)(source, fork, name)
        received = received_branches.as_branch(
            received_branches.parent_of(branches, fork, branch), fork, letter
        )
        if received.tape.release != release():
            received.digest = ""
        try:
            await sync_to_async(store.add_branch)(source, attempt, received)
        except store.TooMany:
            return await sync_to_async(_save_as_new_sandbox)(source, fork, name)
        if open_sandbox is not None:
            open_sandbox.timeline.branches[letter] = received
            await host.connections.broadcast(source, describe_branches(open_sandbox))
        return SentFork(source, letter, received_branches.shown_first(fork, received.forked_at))


def _save_as_new_sandbox(source: UUID, fork: Fork, name: str) -> SentFork:
    """Save the fork as a new sandbox of the owner, at the instant to open it at. Raises CannotSend."""
    record = SandboxRecord.objects.get(id=source)
    at = received_branches.shown_first(fork, min(fork.at, fork.end))
    tape = Tape(parse_spec(record.spec), fork.lines, release())
    try:
        new_record = store.create_from_tape(
            owner=record.owner,
            name=name,
            tape=tape,
            position=at,
            end=fork.end,
            is_revealed=record.is_revealed,
        )
    except store.TooMany as error:
        raise CannotSend(
            _(
                "The learner's cluster has no room for another branch, and the learner has {count} "
                "sandboxes, the maximum. Ask the learner to delete a branch, then send it again."
            ).format(count=SANDBOXES_PER_PERSON)
        ) from error
    return SentFork(new_record.id, new_record.branch, at)
