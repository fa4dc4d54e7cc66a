"""Works out how each workload ended from a recording of its pods, without the code of the report."""

import math
from pathlib import Path
from typing import Any, NamedTuple

RECORDINGS = Path(__file__).with_name("recordings")


class PodState(NamedTuple):
    uid: str
    workload: str
    node: str
    is_ready: bool
    is_deleted: bool


class Ending(NamedTuple):
    """How a failure ended for a workload. `working` of its `replicas` pods worked at the end. `downtime` and
    `shortage` are the longest times with no pod and with too few, in seconds, or infinite without an end."""

    is_blocking: bool
    working: int
    replicas: int
    downtime: float
    shortage: float


def measure_longest(counts: list[tuple[float, int]], minimum: int) -> float:
    """Return the longest time in which the count was below the minimum."""
    longest, since = 0.0, None
    for at, count in counts:
        if count < minimum and since is None:
            since = at
        elif count >= minimum and since is not None:
            longest, since = max(longest, at - since), None
    return longest if since is None else math.inf


def find_ending(recording: dict[str, Any], workload: str) -> Ending:
    """A ready pod on a node with power answers. It counts as a replica until it is deleted."""
    lost_nodes = recording["nodes"] if recording["failure"] == "node" else ()
    changes = [(at, PodState(*state)) for at, state in recording["changes"]]
    pods: dict[str, PodState] = {}
    answering, working, replicas = {}, {}, 0
    for at, changed_pod in changes:
        if changed_pod.workload == workload:
            replicas += at == 0 and changed_pod.uid not in pods
            pods[changed_pod.uid] = changed_pod
            ready_pods = [pod for pod in pods.values() if pod.is_ready and pod.node not in lost_nodes]
            answering[at] = len(ready_pods)
            working[at] = sum(not pod.is_deleted for pod in ready_pods)
    return Ending(
        is_blocking=any(workload in drain["stayed"] for drain in recording["drains"]),
        working=working[max(working)],
        replicas=replicas,
        downtime=measure_longest(list(answering.items()), 1),
        shortage=measure_longest(list(working.items()), replicas),
    )
