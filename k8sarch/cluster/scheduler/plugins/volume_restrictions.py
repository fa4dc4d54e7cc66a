"""Refuses pods whose ReadWriteOncePod claim is already in use, or whose disk another pod on the node mounts.

Source: pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go.
"""

from ...api.document import get
from ...api.volumes import claim_names
from ...kernel.cost import charge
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
DISK_IN_USE = Refusal(("node(s) had no available disk",), is_resolvable=True)
# the types of volumes that name a disk → the fields that identify it
DISKS = {
    "awsElasticBlockStore": ("volumeID",),
    "gcePersistentDisk": ("pdName",),
    "iscsi": ("iqn",),
    "rbd": ("pool", "image"),
}


def disks_of(pod: PodInfo) -> dict[tuple[str, ...], bool]:
    """Return the disks that a pod mounts without a claim, each with whether other readers may mount it."""
    volumes = pod.document["spec"].get("volumes") or ()
    charge(1 + len(volumes) // 2)
    return {
        (type_, *(volume[type_].get(field, "") for field in fields)): (
            type_ != "awsElasticBlockStore" and bool(volume[type_].get("readOnly"))
        )
        for volume in volumes
        for type_, fields in DISKS.items()
        if type_ in volume
    }


class VolumeRestrictions(Plugin):
    """Filter: no other pod may use a claim with the access mode ReadWriteOncePod, and pods on one node share
    a disk only to read it."""

    name = "VolumeRestrictions"
    retry_on = ("pod left", "node added")

    def may_help(self, pod: PodInfo, other: PodInfo, cycle: Cycle) -> bool:
        claims = claim_names(other.document) if other.namespace == pod.namespace else ()
        return not {*claims, *disks_of(other)}.isdisjoint((*claim_names(pod.document), *disks_of(pod)))

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        names = [
            name
            for name in claim_names(pod.document)
            if "ReadWriteOncePod"
            in get(cycle.volumes.cached(CLAIMS).get(f"{pod.namespace}/{name}") or {}, "spec.accessModes", ())
        ]
        is_used = bool(names) and any(
            name in names
            for node in cycle.nodes
            for other in node.pods.values()
            if other.namespace == pod.namespace
            for name in claim_names(other.document)
        )
        disks = disks_of(pod)
        cycle.prepared["restricted volumes"] = is_used, disks
        return is_used or bool(disks)

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        is_used, disks = cycle.prepared["restricted volumes"]
        for other in node.pods.values() if disks else ():
            for disk, is_shared in disks_of(other).items():
                if disk in disks and not (is_shared and disks[disk]):
                    return DISK_IN_USE
        return REFUSAL if is_used else None
