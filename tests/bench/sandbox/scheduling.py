"""The scheduler's decisions in a cluster of 5,000 nodes: queue, filters, scores and snapshot, without the
requests to the API server.

Nodes and pods are those of upstream's scheduler_perf (SchedulingBasic, 5000Nodes_10000Pods), which expects at
least 680 pods a second of a whole control plane on a larger machine.
"""

import gc
import time
from collections.abc import Iterator
from statistics import median

from k8sarch.cluster.kernel.rng import Rng
from k8sarch.cluster.scheduler.framework import Choice, Cycle, Framework
from k8sarch.cluster.scheduler.plugins import PLUGINS
from k8sarch.cluster.scheduler.queue import SchedulingQueue
from k8sarch.cluster.scheduler.snapshot import ZONE, PodInfo, Snapshot
from k8sarch.cluster.scheduler.volumes import Volumes
from tests.bench.sandbox.server import REPEATS, Figure, heap_entry

NODES, PODS = 5_000, 10_000
BATCHES = 20  # the figure is the middle one
SPEC = {"containers": [{"name": "pause", "resources": {"requests": {"cpu": "100m", "memory": "500Mi"}}}]}


def node(number: int) -> dict:
    """An empty node of one of three zones."""
    name = f"node-{number}"
    labels = {"kubernetes.io/hostname": name, ZONE: f"zone-{number % 3}"}
    allocatable = {"cpu": "4", "memory": "32Gi", "pods": "110"}
    return {"metadata": {"name": name, "labels": labels}, "status": {"allocatable": allocatable}}


def pod(number: int, replica_set: str) -> dict:
    """A pod, of a ReplicaSet if one is named."""
    metadata = {"name": f"pod-{number}", "namespace": "default", "uid": str(number), "labels": {"app": "a"}}
    owners = [{"kind": "ReplicaSet", "name": replica_set}] if replica_set else []
    return {"metadata": {**metadata, "ownerReferences": owners}, "spec": SPEC}


def pods_a_second(pods: int, replica_set: str = "") -> float:
    """Pods that the scheduler places in a CPU second."""
    snapshot, queue = Snapshot(), SchedulingQueue()
    framework = Framework(tuple(plugin() for plugin in PLUGINS), Rng(1, "scheduler"))
    for number in range(NODES):
        snapshot.update(f"node-{number}", node(number))
    documents = {f"default/pod-{number}": pod(number, replica_set) for number in range(pods)}
    for key in documents:
        queue.add(key, "", 0, 0, ())
    replica_sets = {f"default/{replica_set}": {"spec": {"selector": {"matchLabels": {"app": "a"}}}}}
    batch, spans = pods // BATCHES, []
    gc.collect()
    for _ in range(BATCHES):
        begun = time.process_time()
        for _ in range(batch):
            queued = queue.pop()
            assert queued is not None, "all pods were entered"
            info = PodInfo(documents[queued.key])
            cycle = Cycle(snapshot, snapshot.known_nodes(), {}, replica_sets, Volumes({}))
            choice = framework.choose(info, cycle)
            assert isinstance(choice, Choice), "there is room for all"
            snapshot.place(info, choice.node, is_assumed=True)
        spans.append(time.process_time() - begun)
    return batch / median(spans)


def scheduling_figures() -> Iterator[Figure]:
    """How many pods the scheduler places in a CPU second."""
    heap = median(heap_entry() for _ in range(REPEATS))
    speed = pods_a_second(PODS)
    yield Figure(
        f"scheduling at {NODES:,} nodes",
        speed,
        "pods a CPU s",
        1 / speed / heap,
        "heap",
        "goal 4,000; upstream's test 680",
    )
    speed = pods_a_second(PODS // 10, "a")
    yield Figure(
        "the same for a ReplicaSet, spread by default",
        speed,
        "pods a CPU s",
        1 / speed / heap,
        "heap",
        "upstream's test 160",
    )
