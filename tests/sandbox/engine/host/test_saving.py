"""Saving while no file can grow. tests/system/test_full_disk.py does the same to a whole server."""

import resource
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from asgiref.sync import sync_to_async
from django.db import DatabaseError

from k8sarch.cluster import parse_command, seconds
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import BranchRecord
from k8sarch.sandbox.storage import checkpoints
from k8sarch.sandbox.timeline.checkpoint import take_checkpoint
from tests.support.sandboxes import saved_sandbox, travel_to

pytestmark = pytest.mark.django_db(transaction=True)


@contextmanager
def files_up_to(size: int) -> Iterator[None]:
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)


async def test_a_checkpoint_that_does_not_fit_leaves_nothing():
    sandbox = await host.open((await saved_sandbox()).id)
    taken = take_checkpoint(sandbox.cluster, sandbox.projection, sandbox.tape)

    with files_up_to(1000):
        await sync_to_async(checkpoints.write)(sandbox.id, taken.pack())

    assert not list(checkpoints.FILES.path.glob(f"{sandbox.id.hex}*"))


async def test_the_end_of_a_branch_is_saved_when_there_is_room_again():
    record = await saved_sandbox()
    sandbox = await host.open(record.id)
    host.worker.run_until(sandbox, seconds(70))
    await travel_to(record, 45)
    await host.execute(record.id, parse_command("kubectl get nodes"))

    with files_up_to(0), pytest.raises(DatabaseError):
        await host.saver.save_positions([sandbox])
    await host.saver.save_positions([sandbox])

    assert (await BranchRecord.objects.aget(letter="A")).end == seconds(70)
