"""Builds the Node object, its conditions and its Lease.

Source: pkg/kubelet/nodestatus/setters.go, kubelet_node_status.go; reasons and messages are upstream's.

Simplified: nodes never run out of process numbers, so PIDPressure is always False.
"""

from collections.abc import Sequence

from ..api.document import Document
from ..api.schema import RELEASE
from ..api.times import micro_timestamp, timestamp
from ..cni.address_plan import node_address
from ..cni.configuration import NOT_READY
from ..kernel.clock import Instant, minutes, seconds
from ..kernel.machine import CAPACITY

RUNTIME_VERSION, UNKNOWN_RUNTIME = "containerd://2.1.0", "containerd://Unknown"
RUNTIME_SILENCE_MAX = seconds(30)  # maxWaitForContainerRuntime
RUNTIME_TIMEOUT = minutes(2)  # runtimeRequestTimeout
PLEG_SILENCE_MAX = minutes(3)
LEASE_DURATION_SECONDS = 40
PRESSURES = {  # condition → reason and message when it is False, and when it is True
    "MemoryPressure": (
        ("KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
        ("KubeletHasInsufficientMemory", "kubelet has insufficient memory available"),
    ),
    "DiskPressure": (
        ("KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
        ("KubeletHasDiskPressure", "kubelet has disk pressure"),
    ),
    "PIDPressure": (
        ("KubeletHasSufficientPID", "kubelet has sufficient PID available"),
        ("KubeletHasInsufficientPID", "kubelet has insufficient PID available"),
    ),
}
READY_EVENTS = {"True": "NodeReady", "False": "NodeNotReady"}
NOT_CHECKED = "container runtime status check may not have completed yet"


def readiness(
    heard: Instant | None, now: Instant, has_network: bool = True, calls_hang: bool = False
) -> tuple[str, str, str]:
    """Return status, reason and message of the Ready condition. `heard`: when the runtime last answered,
    or None. `calls_hang`: a silent runtime is frozen, so a real kubelet's report waits for a time-out."""
    if heard is None:
        return "False", "KubeletNotReady", NOT_CHECKED
    silence = now - heard
    if silence <= (RUNTIME_TIMEOUT if calls_hang else RUNTIME_SILENCE_MAX):
        if not has_network:
            return "False", "KubeletNotReady", NOT_READY
        return "True", "KubeletReady", "kubelet is posting ready status"
    errors = ["container runtime is down"]
    if silence > PLEG_SILENCE_MAX:
        silent_for = f"{silence // 60_000_000}m{silence // 1_000_000 % 60}s"
        errors.append(f"PLEG is not healthy: pleg was last seen active {silent_for} ago; threshold is 3m0s")
    return "False", "KubeletNotReady", errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"


def conditions_of(
    verdict: tuple[str, str, str], present: list[Document], now: Instant, pressures: Sequence[str] = ()
) -> tuple[list[Document], bool]:
    """Return the node's conditions, and whether they differ from `present` in more than the heartbeat time.

    `pressures`: those of PRESSURES that are True. Conditions written by others are kept.
    """
    known = {condition["type"]: condition for condition in present}
    wanted = (
        *((name, str(name in pressures), *texts[name in pressures]) for name, texts in PRESSURES.items()),
        ("Ready", *verdict),
    )
    written, changed = [], False
    for type_, status, reason, message in wanted:
        old = known.pop(type_, None)
        same = old is not None and old["status"] == status
        changed = (
            changed or old is None or not same or (old.get("reason"), old.get("message")) != (reason, message)
        )
        written.append(
            {
                "type": type_,
                "status": status,
                "lastHeartbeatTime": timestamp(now),
                "lastTransitionTime": (old if old and same else {}).get("lastTransitionTime", timestamp(now)),
                "reason": reason,
                "message": message,
            }
        )
    return list(known.values()) + written, changed


def transitions(before: list[Document], after: list[Document]) -> list[str]:
    """Return the reasons of the events for the conditions whose status has changed."""
    known = {condition["type"]: condition["status"] for condition in before}
    return [
        READY_EVENTS[each["status"]] if each["type"] == "Ready" else each["reason"].replace("Kubelet", "Node")
        for each in after
        if known.get(each["type"]) != each["status"]
    ]


def node_document(
    name: str, zone: str, verdict: tuple[str, str, str], now: Instant, version: str = RELEASE
) -> Document:
    """Return the Node object that the kubelet registers."""
    address = node_address(name)
    conditions, _ = conditions_of(verdict, [], now)
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {
            "name": name,
            "labels": {
                "kubernetes.io/hostname": name,
                "kubernetes.io/os": "linux",
                "kubernetes.io/arch": "amd64",
                "beta.kubernetes.io/os": "linux",  # deprecated since 1.14, and still there
                "beta.kubernetes.io/arch": "amd64",
                "topology.kubernetes.io/zone": zone,
                "topology.kubernetes.io/region": "home",
            },
        },
        "spec": {},
        "status": {
            "capacity": CAPACITY,
            "allocatable": CAPACITY,
            "conditions": conditions,
            "addresses": [{"type": "InternalIP", "address": address}, {"type": "Hostname", "address": name}],
            "nodeInfo": {
                "kubeletVersion": version,
                "containerRuntimeVersion": RUNTIME_VERSION,
                "osImage": "Simulated Linux",
                "kernelVersion": "6.12.0",
                "operatingSystem": "linux",
                "architecture": "amd64",
                "machineID": name,
                "systemUUID": name,
                "bootID": name,
                "kubeProxyVersion": "",
            },
        },
    }


def extended_changes(node: Document) -> dict[str, str | None]:
    """Return the patch of `allocatable` that makes its extended resources those of `capacity`.

    Source: pkg/kubelet/nodestatus/setters.go (MachineInfo).
    """
    status = node.get("status") or {}
    capacity, allocatable = status.get("capacity") or {}, status.get("allocatable") or {}
    if capacity == allocatable:
        return {}
    names = [name for name in {**allocatable, **capacity} if "/" in name]
    return {name: capacity.get(name) for name in names if capacity.get(name) != allocatable.get(name)}


def lease_document(name: str, now: Instant) -> Document:
    """Return the Lease that the kubelet renews as a heartbeat."""
    return {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": name, "namespace": "kube-node-lease"},
        "spec": {
            "holderIdentity": name,
            "leaseDurationSeconds": LEASE_DURATION_SECONDS,
            "renewTime": micro_timestamp(now),
        },
    }


def owned_by(lease: Document, node: Document | None) -> Document:
    """Return the Lease with the Node as its owner, so that it is deleted with it. The first Lease is created
    before the Node is known."""
    if node is None or lease["metadata"].get("ownerReferences"):
        return lease
    owner = {"apiVersion": "v1", "kind": "Node", **{key: node["metadata"][key] for key in ("name", "uid")}}
    return {**lease, "metadata": {**lease["metadata"], "ownerReferences": [owner]}}
