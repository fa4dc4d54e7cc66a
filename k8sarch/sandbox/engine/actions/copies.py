"""Copies a learner's sandbox for a helper, and sends the helper's commands back as a new branch.

A copy only reads its source. Sending back adds a branch to the source, or creates another sandbox for its
owner, and changes nothing else.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import transaction
from django.utils.translation import gettext as _

from k8sarch.cluster import SpecError, Tape, parse_spec, release
from k8sarch.sandbox.engine.core.frames import branches_of
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.jobs.replays import CannotPlay, Play, plays
from k8sarch.sandbox.limits import HELPS_A_PERSON, SANDBOXES_A_PERSON
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.requests import encoded
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.timeline import received_branches
from k8sarch.sandbox.timeline.branches import free_letter
from k8sarch.sandbox.timeline.received_branches import Fork


class CannotSend(Exception):
    """The fork cannot be sent back. The text says why, and what to do."""


# From the learner to the helper


@dataclass(slots=True)
class Copy:
    """What to do with a replay that becomes a copy for `owner`. `opened` is called with the ID of the copy,
    in a database thread, and returns the URL of its page."""

    host: Host
    owner: str
    name: str
    tape: Tape
    at: int
    opened: Callable[[UUID], str]
    is_revealed: bool = False

    async def then(self, play: Play) -> None:
        """Save the copy. The oldest copies above the limit are deleted."""
        if play.refusal:
            return
        gone, play.address = await sync_to_async(self.keep)(play)
        for sandbox_id in gone:
            await self.host.lifecycle.close_deleted(sandbox_id)

    def keep(self, play: Play) -> tuple[list[UUID], str]:
        """Save the copy, with the replayed cluster as its checkpoint. Returns the IDs of copies that were
        deleted to make room, and the URL of the copy."""
        with transaction.atomic():
            others = SandboxRecord.objects.filter(owner=self.owner, kind=SandboxRecord.HELP).order_by(
                "-used_at"
            )
            gone = [record.id for record in others[HELPS_A_PERSON - 1 :]]
            for sandbox_id in gone:
                store.delete(sandbox_id)
            record = store.create_played(
                owner=self.owner,
                kind=SandboxRecord.HELP,
                name=self.name,
                tape=self.tape,
                position=self.at,
                end=play.until,
                is_revealed=self.is_revealed,
            )
            address = self.opened(record.id)
        play.projection.take_patch()
        checkpoints.write(record.id, checkpoints.take(play.running_cluster, play.projection, self.tape))
        return gone, address


async def copy_at(
    host: Host,
    *,
    source: UUID,
    attempt: int,
    branch: str,
    at: int,
    owner: str,
    browser: str,
    name: str,
    opened: Callable[[UUID], str],
) -> Play:
    """Replay the tape of a branch up to the instant `at` (microseconds) into a copy for `owner`. Uses the
    nearest snapshot if the source is in memory.

    Returns when the replay has ended, or after PLAY_PATIENCE seconds. `browser` identifies who may ask for
    its progress. Raises CannotPlay.
    """
    try:
        whole = await sync_to_async(store.tape_of)(source, attempt, branch)
    except SpecError as error:
        raise CannotPlay(str(error)) from error
    if whole is None:
        raise CannotPlay(_("This moment no longer exists: its sandbox or branch was deleted."))
    tape = replace(whole.cut(at), release=release())
    play = Play(tape, max(at, tape.spec.arrival), browser)
    nearest = host.worker.nearest(source, attempt, branch, at)
    if nearest is not None:
        play.cluster, play.projection = nearest
    plays.begin(play, Copy(host, owner, name, tape, at, opened).then)
    await plays.wait(play)
    return play


# From the helper to the learner


@dataclass(frozen=True, slots=True)
class Sent:
    """Where a fork was sent: the sandbox, the letter of its branch there, and the instant to open it at."""

    sandbox: UUID
    branch: str
    at: int


async def fork_of(host: Host, sandbox_id: UUID, at: int) -> Fork:
    """Return what was done in the current branch of a copy that began at the instant `at`. Raises
    RequestError if the copy does not exist any more."""
    await (await host.open(sandbox_id)).wait_for_arrival()
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        branch = sandbox.branch
        if sandbox.is_past:
            return Fork(branch.tape.lines, at, branch.end, branch.digest, branch.bands)
        await host.settle(sandbox)
        cluster = sandbox.cluster
        return Fork(branch.tape.lines, at, cluster.now, cluster.digest, sandbox.projection.whole_bands())


async def send_branch(host: Host, *, source: UUID, attempt: int, branch: str, fork: Fork, name: str) -> Sent:
    """Add a fork to the sandbox that it was copied from, as a new branch. If the owner has started over
    since then, or all letters are taken, it becomes a new sandbox of the owner, called `name`. Raises
    CannotSend."""
    async with host.lifecycle.lock(source):
        kept = await sync_to_async(store.load)(source)
        if kept is None:
            raise CannotSend(_("The learner's sandbox no longer exists, so nothing was sent."))
        alive = host.worker.sandboxes.get(source)
        branches = list((alive.timeline.branches if alive else kept.branches).values())
        if kept.attempt == attempt and not received_branches.has_new_commands(branches, fork):
            raise CannotSend(
                _(
                    "This fork does not differ from the learner's own branches. Do something in it "
                    "first, or send a pointer."
                )
            )
        letter = free_letter([each.letter for each in branches])
        if kept.attempt != attempt or letter is None or alive is not None and alive.stopped:
            return await sync_to_async(_own_sandbox)(source, fork, name)
        received = received_branches.as_branch(
            received_branches.parent_of(branches, fork, branch), fork, letter
        )
        if received.tape.release != release():
            received.digest = ""
        try:
            await sync_to_async(store.add_branch)(source, attempt, received)
        except store.TooMany:
            return await sync_to_async(_own_sandbox)(source, fork, name)
        if alive is not None:
            alive.timeline.branches[letter] = received
            await host.connections.send_all(source, encoded(branches_of(alive)))
        return Sent(source, letter, received_branches.shown_first(fork, received.forked_at))


def _own_sandbox(source: UUID, fork: Fork, name: str) -> Sent:
    """Save the fork as a new sandbox of the owner, at the instant to open it at. Raises CannotSend."""
    record = SandboxRecord.objects.get(id=source)
    at = received_branches.shown_first(fork, min(fork.at, fork.end))
    tape = Tape(parse_spec(record.spec), fork.lines, release())
    try:
        made = store.create_played(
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
            ).format(count=SANDBOXES_A_PERSON)
        ) from error
    return Sent(made.id, made.branch, at)
