"""A full garbage collection is started by the clock, and never by what clients do."""

import asyncio
import gc
import weakref

import pytest
from asgiref.sync import sync_to_async

from k8sarch.sandbox.engine.core import collector
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS, Collector
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store
from k8sarch.site.admission import Priority
from tests.support.timeouts import TIMEOUT
from tests.support.workers import TINY


class Cycle:
    """A reference cycle, like a closed cluster."""

    def __init__(self) -> None:
        self.me = self


def frozen_cycle() -> weakref.ref:
    """Create an unreachable cycle in the permanent generation."""
    it = Cycle()
    collector.freeze()
    return weakref.ref(it)


@pytest.mark.parametrize(
    ("hours", "priority", "is_gone"),
    [
        (0.9, Priority.VISITOR, False),
        (3, Priority.MEMBER, False),
        (11, Priority.EXAM, False),
        pytest.param(1, Priority.VISITOR, True, marks=pytest.mark.slow),
    ],
)
def test_full_collection_waits_longer_for_higher_priorities(hours, priority, is_gone):
    scheduler = Collector()
    scheduler.collected_at -= hours * 3600
    gone = frozen_cycle()

    scheduler.collect(priority)
    assert (gone() is None) is is_gone

    newer = frozen_cycle()
    scheduler.collect(priority)
    assert newer() is not None


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_closed_sandbox_is_freed_without_a_full_collection():
    host = Host()
    record = await sync_to_async(store.create)(owner="a", kind=SandboxRecord.OWN, name="x", spec=TINY)
    gc.unfreeze()
    sandbox = await host.open(record.id)
    young = {id(each) for index in range(3) for each in gc.get_objects(generation=index)}
    assert id(sandbox.cluster.world) not in young
    gone = frozen_cycle()

    await host.lifecycle.unload(record.id)
    async with asyncio.timeout(TIMEOUT):
        await host.run()
    await asyncio.sleep(0)

    assert not sandbox.cluster.world.machines
    assert gone() is not None


def test_worker_sets_gc_thresholds():
    gc.set_threshold(700, 10, 10)  # Python's defaults, which conftest.py has replaced

    Worker()

    assert gc.get_threshold() == GC_THRESHOLDS
