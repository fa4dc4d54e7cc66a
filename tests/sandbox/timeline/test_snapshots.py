"""Spacing of snapshots, and their compression."""

import time
from itertools import pairwise
from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec, PackedSnapshot, Tape, minutes, seconds
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.timeline import branches
from tests.support.workers import new_worker


def after_four_minutes() -> tuple[Worker, Sandbox]:
    worker = new_worker()
    sandbox = worker.open(UUID(int=1), Tape(ClusterSpec(seed=7)), 0)
    sandbox.viewers = 1
    worker.tick(0)
    while sandbox.cluster.now < minutes(4):
        sandbox.playback.target = sandbox.cluster.now + seconds(1)
        worker.run_slice(sandbox, time.perf_counter() + 60)
    return worker, sandbox


def replays(sandbox: Sandbox) -> list[int]:
    """The work from each snapshot to the next."""
    return [after.work - before.work for before, after in pairwise(sandbox.branch.snapshots.kept)]


def test_snapshots_of_a_large_cluster_are_further_apart(monkeypatch):
    monkeypatch.setattr(branches, "SNAPSHOT_USUAL_BYTES", 70_000)
    _, sandbox = after_four_minutes()

    assert min(replays(sandbox)[1:]) >= 2 * branches.SNAPSHOT_SPACING


@pytest.fixture(autouse=True)
def close_snapshots(monkeypatch):
    monkeypatch.setattr(branches, "SNAPSHOT_SPACING", 4_000)


@pytest.mark.slow
def test_packed_snapshots_restore_correctly():
    worker, sandbox = after_four_minutes()
    snapshots = sandbox.branch.snapshots
    _first, *old, _newest = snapshots.kept
    while (snapshot := worker.find_snapshot_to_pack()) is not None:
        snapshot.world = snapshot.world.packed()

    assert len(old) >= 3 and all(isinstance(snapshot.world, PackedSnapshot) for snapshot in old)
    reference, digests = worker.open(UUID(int=2), sandbox.tape, 0), {}
    for snapshot in old:
        worker.run_until(reference, snapshot.at + seconds(3))
        digests[reference.now] = reference.cluster.digest
    for at in reversed(digests):
        worker.seek(sandbox, at)
        while sandbox.timeline.seek is not None:
            worker.run_slice(sandbox, time.perf_counter() + 60)
        assert sandbox.cluster.digest == digests[at]
