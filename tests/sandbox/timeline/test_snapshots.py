"""Spacing of snapshots, and their storage on disk."""

import time
from itertools import pairwise
from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec, PackedSnapshot, Tape, WorldSnapshot, minutes, seconds
from k8sarch.sandbox.engine.core import worker as worker_module
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.limits import SNAPSHOT_SPACING
from k8sarch.sandbox.timeline import branches, snapshot_file
from k8sarch.sandbox.timeline.snapshot_file import BLOCK, SnapshotFile, StoredSnapshot
from tests.support.workers import new_worker


@pytest.fixture
def file(tmp_path, monkeypatch) -> SnapshotFile:
    monkeypatch.setattr(snapshot_file, "DISK_RESERVE", 0)
    return SnapshotFile(tmp_path)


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


def numbers(first: int) -> WorldSnapshot:
    """A snapshot of several blocks."""
    return WorldSnapshot(range(first, first + 50_000))


def test_snapshots_are_dense_on_an_idle_server():
    assert max(replays(after_four_minutes()[1])) < SNAPSHOT_SPACING / 2


@pytest.mark.parametrize(
    ("module", "limit", "value"),
    [(worker_module, "SNAPSHOTS_DENSE_UP_TO", 0), (branches, "SNAPSHOT_USUAL_BYTES", 140_000)],
    ids=["many clusters", "a large cluster"],
)
def test_snapshots_are_further_apart_where_they_cost_more(monkeypatch, module, limit, value):
    monkeypatch.setattr(module, limit, value)
    _, sandbox = after_four_minutes()

    assert min(replays(sandbox)[1:]) >= SNAPSHOT_SPACING


@pytest.mark.slow
def test_snapshots_on_disk_take_no_memory_and_restore_correctly(file):
    worker, sandbox = after_four_minutes()
    snapshots = sandbox.branch.snapshots
    first, *old, newest = snapshots.kept
    while (snapshot := worker.find_snapshot_to_pack()) is not None:
        snapshot.world = file.store(snapshot.world)

    assert len(old) >= 3 and snapshots.size() == first.world.size + newest.world.size
    reference, digests = worker.open(UUID(int=2), sandbox.tape, 0), {}
    for snapshot in old:
        worker.run_until(reference, snapshot.at + seconds(3))
        digests[reference.now] = reference.cluster.digest
    for at in reversed(digests):
        worker.seek(sandbox, at)
        while sandbox.timeline.seek is not None:
            worker.run_slice(sandbox, time.perf_counter() + 60)
        assert sandbox.cluster.digest == digests[at]


def test_blocks_of_a_deleted_snapshot_are_reused(file):
    deleted, kept = file.store(numbers(0)), file.store(numbers(1))
    size = file.size
    assert isinstance(deleted, StoredSnapshot) and deleted.length > 2 * BLOCK
    del deleted
    new = file.store(numbers(2))

    assert file.size == size
    assert (kept.restore(), new.restore()) == (numbers(1).restore(), numbers(2).restore())


@pytest.mark.parametrize(("limit", "value"), [("SNAPSHOT_FILE_BYTES_MAX", BLOCK), ("DISK_RESERVE", 2**70)])
def test_snapshot_stays_in_memory_without_disk_space(file, monkeypatch, limit, value):
    monkeypatch.setattr(snapshot_file, limit, value)
    world = file.store(numbers(0))

    assert isinstance(world, PackedSnapshot) and world.restore() == numbers(0).restore()
    assert file.size == 0


def test_snapshot_stays_in_memory_if_the_file_cannot_be_written(tmp_path):
    assert isinstance(SnapshotFile(tmp_path / "missing").store(numbers(0)), PackedSnapshot)
