"""Checks that a node can reach the volumes of a pod, and that its unbound claims can get volumes there.

Source: pkg/scheduler/framework/plugins/volumebinding (volume_binding.go, binder.go).

Simplified: the allowed topologies of a StorageClass and the capacity that a CSI driver reports are ignored.
"""

from ...api.document import get
from ...api.volumes import claim_names, reaches
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo
from ..volumes import VOLUMES, is_bound

NO_VOLUME = Refusal(("node(s) didn't find available persistent volumes to bind",))
OUT_OF_REACH = Refusal(("node(s) didn't match PersistentVolume's node affinity",))
UNBOUND = Refusal(("pod has unbound immediate PersistentVolumeClaims",))


class VolumeBinding(Plugin):
    """Filter: bound volumes must be reachable from the node, and unbound claims must get a volume there."""

    name = "VolumeBinding"
    retry_on = ("claim changed", "volume changed", "class changed", "node added", "node labels changed")

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool | Refusal:
        claims = []
        for name in claim_names(pod.document):
            claim = cycle.volumes.cached("persistentvolumeclaims").get(f"{pod.namespace}/{name}")
            if claim is None:
                return Refusal((f'persistentvolumeclaim "{name}" not found',))
            if "deletionTimestamp" in claim["metadata"]:
                return Refusal((f'persistentvolumeclaim "{name}" is being deleted',))
            if get(claim, "status.phase") == "Lost":
                volume = get(claim, "spec.volumeName", "")
                message = f'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume}"'
                return Refusal((message,))
            claims.append(claim)
        if any(not is_bound(claim) and not cycle.volumes.waits(claim) for claim in claims):
            return UNBOUND
        cycle.prepared["claims"] = claims
        return bool(claims)

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        claims = cycle.prepared["claims"]
        for claim in filter(is_bound, claims):
            volume = cycle.volumes.cached(VOLUMES).get(claim["spec"]["volumeName"])
            if volume is not None and not reaches(volume, node.name, node.labels):
                return OUT_OF_REACH
        return NO_VOLUME if cycle.volumes.decide(claims, node) is None else None
