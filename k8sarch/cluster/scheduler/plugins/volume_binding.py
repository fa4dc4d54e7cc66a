"""Checks that a node can reach the volumes of a pod, and that its unbound claims can get volumes there.

Source: pkg/scheduler/framework/plugins/volumebinding (volume_binding.go, binder.go).
"""

from ...api.document import get
from ...api.volumes import claim_names, ephemeral_claims, foreign_owner, reaches
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo
from ..volumes import CLAIMS, VOLUMES, is_bound

NO_VOLUME = Refusal(("node(s) didn't find available persistent volumes to bind",))
OUT_OF_REACH = Refusal(("node(s) didn't match PersistentVolume's node affinity",))
NO_SUCH_VOLUME = Refusal(("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)",))
NO_CAPACITY = Refusal(("node(s) did not have enough free storage",))
NOT_CREATED = "waiting for ephemeral volume controller to create the persistentvolumeclaim"
UNBOUND = Refusal(("pod has unbound immediate PersistentVolumeClaims",))


class VolumeBinding(Plugin):
    """Filter: bound volumes must be reachable from the node, and unbound claims must get a volume there."""

    name = "VolumeBinding"
    retry_on = ("claim changed", "volume changed", "class changed", "node added", "node labels changed")

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool | Refusal:
        claims = []
        ephemeral = ephemeral_claims(pod.document)
        for name in claim_names(pod.document):
            claim = cycle.cached(CLAIMS).get(f"{pod.namespace}/{name}")
            if claim is None and name in ephemeral:
                return Refusal((f'{NOT_CREATED} "{name}"',))
            if claim is None:
                return Refusal((f'persistentvolumeclaim "{name}" not found',))
            if "deletionTimestamp" in claim["metadata"]:
                return Refusal((f'persistentvolumeclaim "{name}" is being deleted',))
            if get(claim, "status.phase") == "Lost":
                volume = get(claim, "spec.volumeName", "")
                message = f'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume}"'
                return Refusal((message,))
            if name in ephemeral and (why := foreign_owner(claim, pod.document)):
                return Refusal((why,))
            claims.append(claim)
        if any(not is_bound(claim) and not cycle.volumes.waits(claim) for claim in claims):
            return UNBOUND
        cycle.prepared["claims"] = claims
        return bool(claims)

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        claims = cycle.prepared["claims"]
        for claim in filter(is_bound, claims):
            volume = cycle.volumes.cached(VOLUMES).get(claim["spec"]["volumeName"])
            if volume is None:
                return NO_SUCH_VOLUME
            if not reaches(volume, node.name, node.labels):
                return OUT_OF_REACH
        decisions = cycle.volumes.decide(claims, node)
        if decisions is None:
            return NO_VOLUME
        fits = all(volume or cycle.volumes.has_capacity(claim, node) for claim, volume in decisions)
        return None if fits else NO_CAPACITY
