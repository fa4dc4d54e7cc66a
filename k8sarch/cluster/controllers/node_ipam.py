"""Gives each node a range of pod addresses, in `spec.podCIDR`.

Source: pkg/controller/nodeipam/ipam/range_allocator.go, v1.34.

Simplified: nodes get their ranges of pod addresses even without the flag --allocate-node-cidrs, and the
network plugin does not wait for them.
"""

from collections.abc import Iterable, Iterator

from ..api.document import get
from ..client.informer import Event
from ..cni.address_plan import find_free_range
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch
from .plan import Patch, Step, Why


def without_range(event: Event, cache: Cache) -> Iterable[str]:
    """Return the key of a node that has no range yet."""
    return (event.key,) if event.new is not None and not get(event.new, "spec.podCIDR") else ()


class NodeIpamController(Controller):
    """The keys are nodes."""

    name = "node-ipam"
    source = "cidrAllocator"
    watches = (Watch("nodes", without_range),)

    def __init__(self) -> None:
        self.assigned: dict[str, str] = {}  # node → its range, which the cache may not show yet

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        nodes = cache.all("nodes")
        if key not in nodes or get(nodes[key], "spec.podCIDR"):
            return
        charge(len(nodes))
        self.assigned = {
            name: cidr
            for name, node in nodes.items()
            if (cidr := get(node, "spec.podCIDR") or self.assigned.get(name))
        }
        cidr = self.assigned.get(key) or find_free_range(key, set(self.assigned.values()))
        if cidr is None:
            return
        self.assigned[key] = cidr
        yield Why(f"node {key} has no range of pod addresses, so it gets {cidr}")
        yield Patch("nodes", key, {"spec": {"podCIDR": cidr, "podCIDRs": [cidr]}})
