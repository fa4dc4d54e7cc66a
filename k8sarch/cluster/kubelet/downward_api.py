"""The downward API: what a container can learn about its own pod, as variables or files.

Source: pkg/fieldpath/fieldpath.go, pkg/api/v1/resource/helpers.go, pkg/kubelet/kubelet_resources.go.
"""

import json

from ..api.document import Document, get
from ..api.quantity import thousandths
from ..cni.address_plan import node_address
from ..kernel.cost import charge, charge_bytes
from ..kernel.machine import CAPACITY
from .pod_actions import PodWorker


def field_value(worker: PodWorker, path: str) -> str:
    """Return the value of a fieldRef, for example metadata.name or metadata.labels['app']."""
    field, bracket, key = path.partition("['")
    node = worker.pod["spec"].get("nodeName", "")
    match field:
        case "spec.host":
            return node
        case "status.podIP" | "status.podIPs":
            return worker.ip
        case "status.hostIP" | "status.hostIPs":
            return node_address(node)
    found = get(worker.pod, field)
    if bracket:
        return (found or {}).get(key.removesuffix("']"), "")
    if isinstance(found, dict):
        charge(len(found))
        charge_bytes(sum(map(len, found)) + sum(map(len, found.values())))
        return "\n".join(
            f"{name}={json.dumps(value, ensure_ascii=False)}" for name, value in sorted(found.items())
        )
    return "" if found is None else str(found)


def resource_value(worker: PodWorker, container: str, reference: Document) -> str:
    """Return the value of a resourceFieldRef, for example limits.memory. The default of a limit is the
    capacity of the node."""
    part, _, name = reference["resource"].partition(".")
    spec = worker.containers[reference.get("containerName") or container].spec
    amount = get(spec, ("resources", part, name))
    if amount is None:
        amount = CAPACITY.get(name, "0") if part == "limits" else "0"
    divisor = thousandths(reference.get("divisor") or "1") or 1000
    return str(-(-thousandths(amount) // divisor))
