"""Keeps the number of volumes on a node within the limit that its CSINode sets for each driver.

Source: pkg/scheduler/framework/plugins/nodevolumelimits/csi.go.
"""

from collections.abc import Iterable

from ...api.document import get
from ...api.volumes import claim_names
from ...kernel.cost import charge
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo
from ..volumes import CLAIMS, CLASSES, CSI_NODES, VOLUMES

REFUSAL = Refusal(("node(s) exceed max volume count",), is_resolvable=True)


def drivers_by_claim(pods: Iterable[PodInfo], cycle: Cycle) -> dict[str, str | None]:
    """Return the claims of the pods, each with the driver that has or will provision its volume."""
    found = {}
    for pod in pods:
        charge(1)
        for name in claim_names(pod.document):
            charge(3)
            claim = cycle.cached(CLAIMS).get(f"{pod.namespace}/{name}") or {}
            volume = cycle.cached(VOLUMES).get(get(claim, "spec.volumeName"))
            storage = cycle.cached(CLASSES).get(get(claim, "spec.storageClassName")) or {}
            driver = get(volume, "spec.csi.driver") if volume else storage.get("provisioner")
            found[f"{pod.namespace}/{name}"] = driver
    return found


class NodeVolumeLimits(Plugin):
    """Filter: the node must be able to attach the volumes that it does not have yet."""

    name = "NodeVolumeLimits"
    retry_on = ("pod left", "claim changed", "class changed", "node added")

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        return bool(cycle.cached(CSI_NODES) and claim_names(pod.document))

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        there = drivers_by_claim(node.pods.values(), cycle)
        new = [driver for claim, driver in drivers_by_claim((pod,), cycle).items() if claim not in there]
        drivers = [*there.values(), *new]
        for entry in get(cycle.cached(CSI_NODES).get(node.name) or {}, "spec.drivers", ()):
            charge(1 + len(drivers) // 20)
            name, limit = entry.get("name"), get(entry, "allocatable.count")
            if limit is not None and name in new and drivers.count(name) > limit:
                return REFUSAL
        return None
