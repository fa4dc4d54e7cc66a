"""Measurements of time travel: an hour of a busy 3+4 cluster, gone back into at many instants, and forked.

A seek is measured from the click to the whole projection as text. It is computed in slices, so on a server
with others it takes longer on the wall; the goal is for one that is alone.
"""

import gc
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from uuid import UUID

import orjson

from k8sarch.cluster import ClusterSpec, Tape, WorldSnapshot, minutes, parse_command, seconds
from k8sarch.sandbox.engine.core.frames import take_projection_after_jump
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.timeline.snapshot_file import SnapshotFile, StoredSnapshot
from tests.bench.sandbox.server import Figure

HOUR = minutes(60)
EACH = seconds(100)  # between two of the acts below
BUSY = (
    "fault power_off machine=worker-2",
    "kubectl scale deployment web --replicas=20 -n shop",
    "heal power_off machine=worker-2",
    "fault isolate machine=cp-2",
    "heal isolate machine=cp-2",
    "kubectl scale deployment web --replicas=3 -n shop",
)
INSTANTS = 101  # spread evenly, so that they fall at every distance from a snapshot


def busy_hour() -> tuple[Worker, Sandbox]:
    """A worker of this server and its one sandbox, which has lived through an hour in which a machine dies, a
    Deployment grows, a network is cut, and all of it is healed, again and again."""
    worker, file = Worker(), SnapshotFile(Path(tempfile.gettempdir()))
    spec = ClusterSpec(control_planes=3, workers=4, zones=2, seed=7)
    sandbox = worker.open(UUID(int=1), Tape(spec), 0)
    place = 0
    while sandbox.cluster.now < HOUR:
        line = BUSY[place % len(BUSY)]
        worker.execute(sandbox, parse_command(line))
        until = sandbox.cluster.now + EACH
        while sandbox.cluster.now < until:
            sandbox.playback.target = min(until, sandbox.cluster.now + seconds(5))
            worker.run_slice(sandbox, time.perf_counter() + 1)
        sandbox.absorb()
        # as the host does it beside the frames
        while (snapshot := worker.find_snapshot_to_pack()) is not None:
            snapshot.world = file.store(snapshot.world)
        place += 1
    return worker, sandbox


def seek(worker: Worker, sandbox: Sandbox, at: int) -> tuple[float, float]:
    """CPU seconds and real seconds from a click on the timeline to the projection as text."""
    wall, begun = time.perf_counter(), time.process_time()
    worker.seek(sandbox, at)
    while sandbox.timeline.seek is not None:
        worker.run_slice(sandbox, time.perf_counter() + 1)
    orjson.dumps(take_projection_after_jump(sandbox))
    return time.process_time() - begun, time.perf_counter() - wall


def figures(heap: float) -> Iterator[Figure]:
    """All of them; `heap` is the yardstick, CPU seconds of one entry of a bare heap loop."""
    worker, sandbox = busy_hour()
    gc.collect()
    gc.freeze()
    taken = []
    for _ in range(9):
        begun = time.process_time()
        WorldSnapshot((sandbox.cluster, sandbox.projection))
        taken.append(time.process_time() - begun)
    yield Figure(
        "a snapshot, taken from a busy 3+4",
        median(taken) * 1e3,
        "ms CPU",
        median(taken) / heap,
        "heap",
        "goal one slice, 5 ms",
    )
    snapshots = sandbox.branch.snapshots
    stored = sum(each.world.length for each in snapshots.kept if isinstance(each.world, StoredSnapshot))
    yield Figure(
        f"the {len(snapshots.kept)} snapshots of the hour, in memory",
        snapshots.size() / 2**20,
        "MiB",
        (snapshots.size() + stored) / len(snapshots.kept) / 2**10,
        "KiB a snapshot",
        f"{stored / 2**20:.0f} MiB more on disk",
    )
    step = (HOUR - seconds(31)) // INSTANTS
    spent = [seek(worker, sandbox, seconds(30) + index * step) for index in range(INSTANTS, -1, -1)]
    for name, cost in (
        (f"going back into an hour, worst of {INSTANTS + 1} instants", max(spent)),
        ("the same, the middle one", sorted(spent)[len(spent) // 2]),
    ):
        yield Figure(
            name,
            cost[0] * 1e3,
            "ms CPU",
            cost[0] / heap,
            "heap",
            f"{cost[1] * 1e3:.0f} ms on the wall; goal 100 ms",
        )
    back = seek(worker, sandbox, HOUR * 2)
    yield Figure("back to now", back[0] * 1e3, "ms CPU", back[0] / heap, "heap")
    seek(worker, sandbox, HOUR // 2)
    begun = time.process_time()
    fork = sandbox.timeline.fork()
    assert fork is not None, "all letters are taken"
    sandbox.timeline.enter(fork)
    sandbox.playback.leave_past()
    worker.execute(sandbox, parse_command(BUSY[3]))
    cpu = time.process_time() - begun
    yield Figure("acting in the middle of the hour: a fork", cpu * 1e3, "ms CPU", cpu / heap, "heap")
