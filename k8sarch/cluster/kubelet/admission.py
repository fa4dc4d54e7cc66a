"""Checks whether a pod that was bound to this node can run on it.

The scheduler has checked most of this, but a pod that names its node has not been through the scheduler.

Source: pkg/kubelet/lifecycle/predicate.go, pkg/kubelet/sysctl/allowlist.go; the messages are upstream's.

Simplified: if you lower a kubelet's `maxPods`, the pods that already run stay, and critical pods still start
without displacing others.
"""

from collections.abc import Iterable, Mapping

from ..api.amounts import ZERO, pod_amounts
from ..api.document import Document, get
from ..api.node_selector import matches
from ..api.pod_security import SAFE_SYSCTLS
from ..api.pod_spec import EVERY_ADDRESS, host_ports, is_critical
from ..api.quantity import thousandths
from ..api.taints import is_tolerated, taint_of
from ..kernel.machine import CAPACITY
from .settings import KubeletSettings

CPU, MEMORY, STORAGE, PODS = "cpu", "memory", "ephemeral-storage", "pods"
CAPACITIES = {name: thousandths(CAPACITY[name]) for name in (CPU, MEMORY, STORAGE, PODS)}
OS_LABEL, OS = "kubernetes.io/os", "linux"
REQUIRED_AFFINITY = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"
PREDICATES = {
    "NodeAffinity": "node(s) didn't match Pod's node affinity/selector",
    "NodePorts": "node(s) didn't have free ports for the requested pod ports",
    "TaintToleration": "node(s) had taints that the pod didn't tolerate",
}

Refusal = tuple[str, str]  # reason and message


def pod_requests(pod: Document) -> dict[str, int]:
    """Return the requests of a pod in thousandths: of cores, bytes, pods and extended resources."""
    requests = pod_amounts(pod["spec"], "requests")
    names = (CPU, MEMORY, STORAGE, *(name for name in requests if "/" in name))
    return {PODS: 1000, **{name: requests.get(name, ZERO).size for name in names}}


def check_admission(
    pod: Document,
    node: Document,
    used: dict[str, int],
    others: Iterable[Document],
    settings: KubeletSettings,
    capacity: Mapping[str, str] = CAPACITY,
) -> Refusal | None:
    """Return why a pod cannot run on a node, or None. `used` and `others`: the requests of the pods that run
    there, and these pods. `capacity`: that of the machine."""
    capacities = capacities_of(node, capacity)
    if not is_critical(pod):
        capacities |= {name: thousandths(amount) for name, amount in settings.allocatable}
    capacities[PODS] = max(settings.max_pods * 1000, CAPACITIES[PODS] if is_critical(pod) else 0)
    if rejection := check_support(pod) or check_free_capacity(pod_requests(pod), used, capacities):
        return rejection
    if not is_selected(pod, node):
        failed = "NodeAffinity"
    elif has_port_conflict(pod, others):
        failed = "NodePorts"
    elif not tolerates_node(pod, node):
        failed = "TaintToleration"
    else:
        return None
    return failed, f"Predicate {failed} failed: {PREDICATES[failed]}"


def check_support(pod: Document) -> Refusal | None:
    """Return what a pod needs that no node of this cluster offers, or None."""
    for sysctl in get(pod, "spec.securityContext.sysctls") or ():
        if sysctl["name"].replace("/", ".") not in SAFE_SYSCTLS:
            return "SysctlForbidden", f'forbidden sysctl: "{sysctl["name"]}" not allowlisted'
    if get(pod, ("metadata", "labels", OS_LABEL), OS) != OS:
        message = f"Failed to admit pod as the `{OS_LABEL}` label doesn't match node label"
        return "PodOSSelectorNodeLabelDoesNotMatch", message
    if get(pod, "spec.os.name", OS) != OS:
        return "PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS"
    return None


def capacities_of(node: Document, capacity: Mapping[str, str]) -> dict[str, int]:
    """Return the `capacity` of a machine and the extended resources of its node, in thousandths."""
    offered = get(node, "status.capacity") or {}
    extended = {name: size for name, size in offered.items() if "/" in name}
    return {name: thousandths(size) for name, size in {**capacity, **extended}.items()}


def check_free_capacity(
    requests: dict[str, int], used: dict[str, int], capacities: Mapping[str, int] = CAPACITIES
) -> Refusal | None:
    """Return the first of the `requests` that exceeds the free capacity, or None if they fit. An extended
    resource that the node does not list may belong to the whole cluster, and is not checked."""
    for name, requested in requests.items():
        if requested and name in capacities and used.get(name, 0) + requested > capacities[name]:
            unit = 1 if name == CPU else 1000
            in_use = used.get(name, 0) // unit
            numbers = f"requested: {requested // unit}, used: {in_use}, capacity: {capacities[name] // unit}"
            return f"OutOf{name}", f"Node didn't have enough resource: {name}, {numbers}"
    return None


def check_feasibility(requests: dict[str, int], capacities: Mapping[str, int] = CAPACITIES) -> Refusal | None:
    """Return reason and message if `requests` exceed the whole capacity, or None if they could fit."""
    for name in CAPACITIES:
        if requests[name] > capacities[name]:
            unit = 1 if name == CPU else 1000
            numbers = f"requested: {requests[name] // unit}, capacity: {capacities[name] // unit}"
            return "Infeasible", f"Node didn't have enough capacity: {name}, {numbers}"
    return None


def is_selected(pod: Document, node: Document) -> bool:
    """Return whether a node matches the nodeSelector and the required node affinity of a pod."""
    spec, name, labels = pod["spec"], get(node, "metadata.name", ""), get(node, "metadata.labels") or {}
    return matches(spec.get("nodeSelector") or {}, get(spec, REQUIRED_AFFINITY), name, labels)


def tolerates_node(pod: Document, node: Document) -> bool:
    """Return whether a pod tolerates the NoExecute taints of a node. The others concern the scheduler."""
    tolerations, taints = pod["spec"].get("tolerations") or (), map(taint_of, get(node, "spec.taints") or ())
    return all(is_tolerated(tolerations, taint) for taint in taints if taint.effect == "NoExecute")


def has_port_conflict(pod: Document, others: Iterable[Document]) -> bool:
    """Return whether another pod has a port of the node that this one needs."""
    wanted: dict[tuple[str, int], dict[str, None]] = {}  # (protocol, port) → addresses
    for address, protocol, port in host_ports(pod["spec"]):
        wanted.setdefault((protocol, port), {})[address] = None
    return bool(wanted) and any(
        (addresses := wanted.get((protocol, port)))
        and (address == EVERY_ADDRESS or address in addresses or EVERY_ADDRESS in addresses)
        for other in others
        for address, protocol, port in host_ports(other["spec"])
    )
