"""Checks whether a pod that was bound to this node fits on it.

Source: pkg/kubelet/lifecycle/predicate.go; the messages are upstream's.

Simplified: only CPU, memory, ephemeral storage and the number of pods are checked.
"""

from ..api.amounts import ZERO, pod_amounts
from ..api.document import Document
from ..api.quantity import thousandths
from .node_status import CAPACITY

CPU, MEMORY, STORAGE, PODS = "cpu", "memory", "ephemeral-storage", "pods"
CAPACITIES = {name: thousandths(CAPACITY[name]) for name in (CPU, MEMORY, STORAGE, PODS)}


def requests_of(pod: Document) -> dict[str, int]:
    """Return the requests of a pod in thousandths: of cores, bytes and pods."""
    asked = pod_amounts(pod["spec"], "requests")
    return {**{name: asked.get(name, ZERO).size for name in (CPU, MEMORY, STORAGE)}, PODS: 1000}


def refusal(requests: dict[str, int], used: dict[str, int]) -> tuple[str, str] | None:
    """Return reason and message if `requests` exceed the free capacity, or None if they fit."""
    for name, asked in requests.items():
        if asked and used.get(name, 0) + asked > CAPACITIES[name]:
            unit = 1 if name == CPU else 1000
            present = used.get(name, 0) // unit
            numbers = f"requested: {asked // unit}, used: {present}, capacity: {CAPACITIES[name] // unit}"
            return f"OutOf{name}", f"Pod was rejected: Node didn't have enough resource: {name}, {numbers}"
    return None


def infeasibility(requests: dict[str, int]) -> tuple[str, str] | None:
    """Return reason and message if `requests` exceed the whole capacity, or None if they could fit."""
    for name, asked in requests.items():
        if asked > CAPACITIES[name]:
            unit = 1 if name == CPU else 1000
            numbers = f"requested: {asked // unit}, capacity: {CAPACITIES[name] // unit}"
            return "Infeasible", f"Node didn't have enough capacity: {name}, {numbers}"
    return None
