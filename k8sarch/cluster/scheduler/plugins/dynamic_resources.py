"""Keeps a pod waiting until its ResourceClaims have devices.

Source: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go.

Simplified: the cluster has no devices such as GPUs, and the scheduler allocates none from a ResourceSlice. A
pod that claims a device stays Pending.
"""

from ...api.document import Document, get
from ...api.node_selector import matches
from ...api.resources.resourceclaim import claim_name
from ...kernel.cost import charge
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo

DEVICE_CLAIMS, DEVICE_CLASSES = "resourceclaims", "deviceclasses"
NO_DEVICES = Refusal(("cannot allocate all claims",))
ELSEWHERE = Refusal(("resourceclaim not available on the node",))


def device_claims(pod: Document, known: dict[str, Document]) -> list[Document] | None:
    """Return the ResourceClaims of a pod, or None while one of them is missing or being deleted."""
    entries, namespace = get(pod, "spec.resourceClaims", ()), pod["metadata"]["namespace"]
    claims = [known.get(f"{namespace}/{claim_name(pod, entry) or ''}") for entry in entries]
    usable = [claim for claim in claims if claim and "deletionTimestamp" not in claim["metadata"]]
    return usable if len(usable) == len(claims) else None


def requested_classes(claim: Document) -> list[tuple[str, str]]:
    """Return the name and the DeviceClass of each request of a claim."""
    found = []
    for request in get(claim, "spec.devices.requests", ()):
        name = request.get("name", "")
        found += [(name, request["exactly"].get("deviceClassName", ""))] if "exactly" in request else []
        for each in request.get("firstAvailable") or ():
            found.append((f"{name}/{each.get('name', '')}", each.get("deviceClassName", "")))
    charge(1 + len(found))
    return found


class DynamicResources(Plugin):
    """Filter: every claim must have its devices on the node."""

    name = "DynamicResources"
    retry_on = ("devices changed", "node added", "node labels changed")

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool | Refusal:
        if not pod.document["spec"].get("resourceClaims"):
            return False
        claims = device_claims(pod.document, cycle.cached(DEVICE_CLAIMS)) or []
        pending = [claim for claim in claims if not get(claim, "status.allocation")]
        requests = [request for claim in pending for request in requested_classes(claim)]
        for request, name in requests:
            if name not in cycle.cached(DEVICE_CLASSES):
                return Refusal((f"request {request}: device class {name} does not exist",))
        cycle.prepared["devices"] = claims, bool(requests)
        return True

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        claims, needs_devices = cycle.prepared["devices"]
        for claim in claims:
            if not matches({}, get(claim, "status.allocation.nodeSelector"), node.name, node.labels):
                return ELSEWHERE
        return NO_DEVICES if needs_devices else None
