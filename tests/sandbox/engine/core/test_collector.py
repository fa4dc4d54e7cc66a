"""A full garbage collection runs when the server is idle or too much garbage may have built up."""

import asyncio
import gc
import weakref

import pytest
from asgiref.sync import sync_to_async

from k8sarch.sandbox.engine.core import collector
from k8sarch.sandbox.engine.core.collector import Collector
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.limits import CLOSED_MAX, COLLECTIONS_MAX, COLLECTIONS_WHEN_IDLE, GC_THRESHOLDS
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store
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
    ("collections", "closed", "is_idle", "is_gone"),
    [
        (COLLECTIONS_WHEN_IDLE - 1, 0, True, False),
        pytest.param(COLLECTIONS_WHEN_IDLE, 0, True, True, marks=pytest.mark.slow),
        (COLLECTIONS_WHEN_IDLE, CLOSED_MAX - 1, False, False),
        pytest.param(0, CLOSED_MAX, False, True, marks=pytest.mark.slow),
        pytest.param(COLLECTIONS_MAX, 0, False, True, marks=pytest.mark.slow),
    ],
)
def test_full_collection_runs_when_idle_or_over_a_limit(monkeypatch, collections, closed, is_idle, is_gone):
    scheduler = Collector()
    scheduler.collections, scheduler.closed = 10, 3
    monkeypatch.setattr(collector, "collections_so_far", lambda: 10 + collections)
    gone = frozen_cycle()
    gc.collect()
    assert gone() is not None, "frozen objects are not collected"

    new: list = []
    scheduler.collect(3 + closed, is_idle=is_idle)
    assert not any(each is new for each in gc.get_objects(generation=0)), "newer objects are frozen too"
    assert (gone() is None) is is_gone
    scheduler.collect(3 + closed, is_idle=is_idle)
    assert (scheduler.collections, scheduler.closed) == (
        (10 + collections, 3 + closed) if is_gone else (10, 3)
    )


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_opened_sandbox_is_frozen_until_the_host_is_idle(monkeypatch):
    host = Host()
    record = await sync_to_async(store.create)(owner="a", kind=SandboxRecord.OWN, name="x", spec=TINY)
    gc.unfreeze()
    sandbox = await host.open(record.id)
    young = {id(each) for index in range(3) for each in gc.get_objects(generation=index)}
    assert id(sandbox.cluster.world) not in young
    gone = frozen_cycle()
    monkeypatch.setattr(collector, "COLLECTIONS_WHEN_IDLE", 0)

    assert host.worker.close(record.id) is sandbox and host.worker.closed == 1
    async with asyncio.timeout(TIMEOUT):
        await host.run()
    assert gone() is None


def test_worker_sets_gc_thresholds():
    gc.set_threshold(700, 10, 10)  # Python's defaults, which conftest.py has replaced

    Worker()

    assert gc.get_threshold() == GC_THRESHOLDS
