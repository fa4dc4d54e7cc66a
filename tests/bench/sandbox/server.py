"""What the simulation costs. Each figure has a baseline from the same run, because machines vary in speed.

Figures are measured in a warm process, whose collector is set as the server sets it.
"""

import gc
import time
import tracemalloc
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from heapq import heappop, heappush
from statistics import median
from uuid import uuid4

import orjson

from k8sarch.cluster import Cluster, ClusterSpec, Tape, minutes, parse_command, seconds
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from k8sarch.sandbox.engine.core.frames import take_projection_after_jump
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker

SPEC = ClusterSpec(control_planes=3, workers=3, zones=3, app="shop")
BOOT = seconds(30)
RECOVERY = minutes(7)  # after a power cut
REPEATS = 3
SANDBOXES = 10
SEEKS = 21
COMMAND_PERIOD = seconds(100)
BUSY_HISTORY = 2 * (
    "fault power_off machine=worker-2",
    "kubectl scale deployment web --replicas=20 -n shop",
    "heal power_off machine=worker-2",
    "fault isolate machine=cp-2",
    "heal isolate machine=cp-2",
    "kubectl scale deployment web --replicas=3 -n shop",
)


@dataclass(frozen=True, slots=True)
class Figure:
    """A `value` in `unit`, and its `ratio` to the baseline that `yardstick` names, if there is one."""

    name: str
    value: float
    unit: str
    ratio: float = 0.0
    yardstick: str = ""
    note: str = ""

    def row(self) -> str:
        """The figure as a line of the table."""
        ratio = f"{self.ratio:>6.2f} x {self.yardstick}" if self.yardstick else ""
        return f"{self.name:<58} {self.value:>8.3g} {self.unit:<12} {ratio} {self.note}".rstrip()


def measure_simulation() -> Iterator[Figure]:
    """Yield the figures of the bare cluster, and then those of sandboxes."""
    boot_cluster()
    gc.freeze()  # as the server does when it is ready
    gc.set_threshold(*GC_THRESHOLDS)
    loop = median(measure_cpu(run_heap_loop) for _ in range(REPEATS))
    boot = median(measure_cpu(boot_cluster) for _ in range(REPEATS))
    yield Figure("boot of 3 + 3 machines with the shop", boot, "s CPU", boot / loop, "a bare heap loop")
    idle = measure_history()
    yield Figure("seven minutes in which nothing happens", idle, "s CPU", idle / loop, "a bare heap loop")
    failure = measure_history("fault power_off machine=worker-2")
    yield Figure("the same after a power cut", failure, "s CPU", failure / idle, "nothing happens")
    growth = measure_history("kubectl create deployment hello --image=shop/web --replicas=100")
    yield Figure("the same with 100 new pods", growth, "s CPU", growth / idle, "nothing happens")
    yield from measure_further_sandbox(boot)
    yield from measure_going_back()


def measure_cpu(work: Callable[[], object]) -> float:
    """The CPU seconds of one call."""
    begun = time.process_time()
    work()
    return time.process_time() - begun


def run_heap_loop() -> None:
    """Pass a million events through a heap in which a thousand wait, as a kernel without a cluster would."""
    heap = [(order, order) for order in range(1_000)]
    for order in range(1_000_000):
        instant, _ = heappop(heap)
        heappush(heap, (instant + 1_000, order))


def boot_cluster() -> Cluster:
    cluster = Cluster(SPEC)
    run_cluster(cluster, BOOT)
    assert ClusterView(cluster).objects("pods", "shop"), "the shop has its pods"
    return cluster


def run_cluster(cluster: Cluster, duration: int) -> None:
    """Let so many microseconds pass, and drop the changes."""
    for _ in range(duration // seconds(10)):
        cluster.run(cluster.now + seconds(10))
        cluster.take_changes()


def measure_history(line: str = "") -> float:
    """The CPU seconds for the time of RECOVERY, after a command if there is one."""
    cluster = boot_cluster()
    if line:
        cluster.execute(parse_command(line))
    return measure_cpu(partial(run_cluster, cluster, RECOVERY))


def measure_further_sandbox(boot: float) -> Iterator[Figure]:
    """`boot` is the CPU seconds of a boot."""
    worker = Worker()

    def open_sandbox() -> Sandbox:
        return worker.open(uuid4(), Tape(SPEC), 0)

    open_sandbox()
    cpu = median(measure_cpu(open_sandbox) for _ in range(SANDBOXES))
    yield Figure("opening a further sandbox", cpu, "s CPU", cpu / boot, "a boot")
    tracemalloc.start()
    worker.run_until(open_sandbox(), seconds(90))
    gc.collect()
    size, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    yield Figure("its memory after 90 s", size / 2**20, "MiB")


def measure_going_back() -> Iterator[Figure]:
    """From a click on the timeline to the projection as text, at instants all over a busy history."""
    worker = Worker()
    sandbox = worker.open(uuid4(), Tape(SPEC), 0)
    whole = measure_cpu(partial(run_busy_history, worker, sandbox))
    step = (sandbox.cluster.now - BOOT) // SEEKS
    instants = [BOOT + index * step for index in reversed(range(SEEKS))]
    costs = [measure_cpu(partial(seek, worker, sandbox, at)) for at in instants]
    for name, cpu in (("median", median(costs)), (f"worst of {SEEKS}", max(costs))):
        yield Figure(f"going back within 20 busy minutes, {name}", cpu, "s CPU", cpu / whole, "all of them")


def run_busy_history(worker: Worker, sandbox: Sandbox) -> None:
    for line in BUSY_HISTORY:
        worker.execute(sandbox, parse_command(line))
        until = sandbox.cluster.now + COMMAND_PERIOD
        while sandbox.cluster.now < until:
            sandbox.playback.target = min(until, sandbox.cluster.now + seconds(5))
            worker.run_slice(sandbox, time.perf_counter() + 1)
        sandbox.absorb()
        while (snapshot := worker.find_snapshot_to_pack()) is not None:  # as the host does
            snapshot.world = snapshot.world.packed()


def seek(worker: Worker, sandbox: Sandbox, at: int) -> None:
    worker.seek(sandbox, at)
    while sandbox.timeline.seek is not None:
        worker.run_slice(sandbox, time.perf_counter() + 1)
    orjson.dumps(take_projection_after_jump(sandbox))
