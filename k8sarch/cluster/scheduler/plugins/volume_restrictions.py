"""Refuses pods whose ReadWriteOncePod claim is already in use.

Source: pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go.

Simplified: conflicts between disks that pods mount directly, without a claim, are not detected.
"""

from ...api.document import get
from ...api.volumes import claim_names
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo
from ..volumes import CLAIMS

REFUSAL = Refusal(
    (
        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use "
        "by another pod",
    ),
    is_resolvable=True,
)


class VolumeRestrictions(Plugin):
    """Filter: no other pod may use a claim with the access mode ReadWriteOncePod."""

    name = "VolumeRestrictions"
    retry_on = ("pod left",)

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        names = [
            name
            for name in claim_names(pod.document)
            if "ReadWriteOncePod"
            in get(cycle.volumes.cached(CLAIMS).get(f"{pod.namespace}/{name}") or {}, "spec.accessModes", ())
        ]
        return bool(names) and any(
            name in names
            for node in cycle.nodes
            for other in node.pods.values()
            if other.namespace == pod.namespace
            for name in claim_names(other.document)
        )

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        return REFUSAL
