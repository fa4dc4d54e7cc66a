"""Copies in which an instructor replays a stored tape."""

from collections.abc import Callable
from uuid import UUID

from k8sarch.cluster import Tape
from k8sarch.sandbox.engine.actions import copies
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import Destination, Job, jobs


async def copy_tape(
    tape: Tape, *, owner: str, browser: str, name: str, on_created: Callable[[UUID], str]
) -> Job[Destination]:
    """Start to replay a tape into a new sandbox, and wait a moment for the end. For the arguments, see
    `copies.start_copy`. Raises ServerBusy."""
    job = copies.start_copy(host, tape, owner=owner, browser=browser, name=name, on_created=on_created)
    await jobs.wait(job)
    return job
