"""Copies of a learner's sandbox for an instructor, and the branches that are sent back."""

from collections.abc import Callable
from dataclasses import replace
from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from k8sarch.cluster import SpecError, Tape, release
from k8sarch.sandbox.api.positions import Position
from k8sarch.sandbox.engine.actions import copies
from k8sarch.sandbox.engine.actions.copies import CannotSend, SentFork
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import Destination, Job, JobFailed, jobs
from k8sarch.sandbox.protocol.requests import Go, RequestError, ToBranch
from k8sarch.sandbox.storage import store
from k8sarch.sharding.process import reload_elsewhere


async def copy_at(
    *,
    source: UUID,
    position: Position,
    owner: str,
    browser: str,
    name: str,
    on_created: Callable[[UUID], str],
) -> Job[Destination]:
    """Start to copy a sandbox at a position, and wait a moment for the end. For the other arguments, see
    `copies.start_copy`. Raises JobError."""
    try:
        whole_tape = await sync_to_async(store.load_tape)(source, position.attempt, position.branch)
    except SpecError as error:
        raise JobFailed(str(error)) from error
    if whole_tape is None:
        raise JobFailed(_("This moment no longer exists: its sandbox or branch was deleted."))
    tape = replace(whole_tape.cut(position.at), release=release())
    checkpoint = await copies.pack_nearest_snapshot(
        host, source, position.attempt, position.branch, tape, position.at
    )
    job = copies.start_copy(
        host, tape, position.at, checkpoint, owner=owner, browser=browser, name=name, on_created=on_created
    )
    await jobs.wait(job)
    return job


async def copy_tape(
    tape: Tape, *, owner: str, browser: str, name: str, on_created: Callable[[UUID], str]
) -> Job[Destination]:
    """Like `copy_at`, for the end of a tape that was stored elsewhere. The copy hides nothing."""
    job = copies.start_copy(
        host,
        tape,
        tape.end,
        b"",
        owner=owner,
        browser=browser,
        name=name,
        on_created=on_created,
        is_revealed=True,
    )
    await jobs.wait(job)
    return job


async def send_branch(*, copy: UUID, source: UUID, position: Position, name: str) -> SentFork:
    """Send the commands that were given in a copy of `source`, made at `position`, back as a new branch of
    `source`. If that is not possible, they become a new sandbox of its owner, called `name`. Raises
    CannotSend, RequestError."""
    if refusal := await sync_to_async(store.find_export_refusal)(source):
        raise CannotSend(refusal)
    fork = await copies.read_fork(host, copy, position.at)
    sent = await copies.send_branch(
        host, source=source, attempt=position.attempt, branch=position.branch, fork=fork, name=name
    )
    await sync_to_async(reload_elsewhere)([source])
    return sent


async def show_branch(sandbox_id: UUID, branch: str, at: int) -> None:
    """Move a sandbox to the instant `at` of a branch, as if its owner had gone there. Raises RequestError."""
    if refusal := await sync_to_async(store.find_command_refusal)(sandbox_id):
        raise RequestError(refusal)
    await host.travel(sandbox_id, ToBranch(branch))
    await host.travel(sandbox_id, Go(at))
