"""Keeps a pod in the zones and regions that the labels of its volumes name.

Source: pkg/scheduler/framework/plugins/volumezone/volume_zone.go.
"""

from ...api.document import get
from ...kernel.cost import charge
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo
from ..volumes import VOLUMES

LABELS = ("topology.kubernetes.io/zone", "topology.kubernetes.io/region")
REFUSAL = Refusal(("node(s) had no available volume zone",))


class VolumeZone(Plugin):
    """Filter: a node that has a zone or a region must have those of the volumes."""

    name = "VolumeZone"
    retry_on = ("claim changed", "volume changed", "node added", "node labels changed")

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        wanted = cycle.prepared["volume zones"] = []
        for claim in cycle.prepared["claims"]:
            labels = get(
                cycle.cached(VOLUMES).get(get(claim, "spec.volumeName")) or {}, "metadata.labels", {}
            )
            wanted += [(key, labels[key].split("__")) for key in LABELS if key in labels]
        return bool(wanted)

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        if not any(key in node.labels for key in LABELS):
            return None
        wanted = cycle.prepared["volume zones"]
        charge(len(wanted) // 5)
        return None if all(node.labels.get(key) in values for key, values in wanted) else REFUSAL
