"""Requires enough free resources for the pod's requests, and prefers nodes with more free resources.

Only requests count, not the actual usage.

Source: pkg/scheduler/framework/plugins/noderesources/fit.go and least_allocated.go.

Simplified: the message of a Pending pod names at most ten resources that a node lacks.
"""

from ...api.quantity import units
from ...kernel.cost import charge
from ..framework import SCORE_MAX, Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo

REASONS_MAX = 10  # the scheduler keeps them for each node


def least_allocated(wanted: int, allocatable: int) -> int:
    """Return the share that stays free, in percent; 0 if the request does not fit."""
    return 0 if wanted > allocatable else (allocatable - wanted) * SCORE_MAX // allocatable


class NodeResourcesFit(Plugin):
    """Filter: all resources, and the number of pods. Score: LeastAllocated, with equal weight for CPU and
    memory."""

    name = "NodeResourcesFit"
    weight = 1
    looks_at_one_node = True
    retry_on = ("node added", "node room changed", "pod left")

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        requests = pod.requests
        if (
            len(node.pods) < node.pods_max
            and requests.cpu <= node.cpu - node.used_cpu
            and requests.memory <= node.memory - node.used_memory
            and not requests.others
        ):
            return None
        charge(3 * len(requests.others))
        reasons = []
        if len(node.pods) + 1 > node.pods_max:
            reasons.append("Too many pods")
        if requests.cpu and requests.cpu > node.cpu - node.used_cpu:
            reasons.append("Insufficient cpu")
        if requests.memory and requests.memory > node.memory - node.used_memory:
            reasons.append("Insufficient memory")
        for name, amount in requests.others:
            if amount > units(node.allocatable.get(name, 0)) - node.used_others.get(name, 0):
                reasons.append(f"Insufficient {name}")
        # a pod that requests more than the whole node does not fit even if all other pods are deleted
        is_resolvable = (
            requests.cpu <= node.cpu
            and requests.memory <= node.memory
            and all(amount <= units(node.allocatable.get(name, 0)) for name, amount in requests.others)
        )
        return Refusal(tuple(reasons[:REASONS_MAX]), is_resolvable) if reasons else None

    def score(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> int:
        requests = pod.requests
        shares = []
        if node.cpu:
            shares.append(least_allocated(node.counted_cpu + requests.counted_cpu, node.cpu))
        if node.memory:
            shares.append(least_allocated(node.counted_memory + requests.counted_memory, node.memory))
        return sum(shares) // len(shares) if shares else 0
