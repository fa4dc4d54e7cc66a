"""Describes nodes and what their pods request."""

from ...api.document import Document, get
from ...api.quantity import quantity_text, thousandths
from ...api.resource import human_age
from ...api.resources import Node
from ...api.resources.node import roles_cell
from ...kernel.clock import Instant
from ...kernel.cost import charge
from .text import Related, head, several, time_text


def node(document: Document, related: Related, now: Instant) -> list[str]:
    metadata, spec, status = document["metadata"], document.get("spec") or {}, document.get("status") or {}
    taints = sorted(spec.get("taints") or (), key=lambda taint: (taint["effect"], taint["key"]))
    lines = [
        f"Name:\t{metadata['name']}",
        f"Roles:\t{roles_cell(Node(document), now)}",
        *head(document)[2:],
        f"CreationTimestamp:\t{time_text(metadata['creationTimestamp'])}",
        *several("Taints", map(taint_text, taints)),
        f"Unschedulable:\t{str(bool(spec.get('unschedulable'))).lower()}",
    ]
    for lease in related["leases"]:
        acquired, renewed = (get(lease, f"spec.{name}Time") for name in ("acquire", "renew"))
        lines += [
            "Lease:",
            f"  HolderIdentity:\t{get(lease, 'spec.holderIdentity', '<unset>')}",
            f"  AcquireTime:\t{time_text(acquired) if acquired else '<unset>'}",
            f"  RenewTime:\t{time_text(renewed) if renewed else '<unset>'}",
        ]
    if status.get("conditions"):
        lines += [
            "Conditions:",
            "  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage",
            "  ----\t------\t-----------------\t------------------\t------\t-------",
        ]
    for each in status.get("conditions") or ():
        heard, turned = (time_text(each.get(f"last{name}Time")) for name in ("Heartbeat", "Transition"))
        lines.append(
            f"  {each['type']} \t{each['status']} \t{heard} \t{turned} "
            f"\t{each.get('reason', '')} \t{each.get('message', '')}"
        )
    lines += [
        "Addresses:",
        *(f"  {each['type']}:\t{each['address']}" for each in status.get("addresses") or ()),
    ]
    for title in ("capacity", "allocatable"):
        if status.get(title):
            rows = (f"  {name}:\t{amount}" for name, amount in sorted(status[title].items()))
            lines += [f"{title.capitalize()}:", *rows]
    info = status.get("nodeInfo") or {}
    lines += ["System Info:", *(f"  {title}:\t{info.get(field, '')}" for title, field in SYSTEM_INFO)]
    lines += [f"PodCIDR:\t{spec['podCIDR']}"] if spec.get("podCIDR") else []
    lines += [f"PodCIDRs:\t{','.join(spec['podCIDRs'])}"] if spec.get("podCIDRs") else []
    return [
        *lines,
        *used_resources(status.get("allocatable") or status.get("capacity") or {}, related["pods"], now),
    ]


SYSTEM_INFO = (
    ("Machine ID", "machineID"),
    ("System UUID", "systemUUID"),
    ("Boot ID", "bootID"),
    ("Kernel Version", "kernelVersion"),
    ("OS Image", "osImage"),
    ("Operating System", "operatingSystem"),
    ("Architecture", "architecture"),
    ("Container Runtime Version", "containerRuntimeVersion"),
    ("Kubelet Version", "kubeletVersion"),
    ("Kube-Proxy Version", "kubeProxyVersion"),
)


def taint_text(taint: Document) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint['key']}{value}:{taint['effect']}"


def used_resources(allocatable: Document, pods: list[Document], now: Instant) -> list[str]:
    """The pods of a node with what they request, and the sums."""
    lines = [
        f"Non-terminated Pods:\t({len(pods)} in total)",
        "  Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge",
        "  ---------\t----\t\t------------\t----------\t---------------\t-------------\t---",
    ]
    columns = [(name, kind) for name in ("cpu", "memory") for kind in ("requests", "limits")]
    for each in pods:
        metadata = each["metadata"]
        shares = "\t".join(share(name, asked([each], name, kind), allocatable) for name, kind in columns)
        age = human_age(metadata["creationTimestamp"], now)
        lines.append(f"  {metadata['namespace']}\t{metadata['name']}\t\t{shares}\t{age}")
    lines += [
        "Allocated resources:",
        "  (Total limits may be over 100 percent, i.e., overcommitted.)",
        "  Resource\tRequests\tLimits",
        "  --------\t--------\t------",
    ]
    for name in ("cpu", "memory", "ephemeral-storage"):
        requests, limits = (
            share(name, asked(pods, name, kind), allocatable) for kind in ("requests", "limits")
        )
        lines.append(f"  {name}\t{requests}\t{limits}")
    return lines


def asked(pods: list[Document], name: str, kind: str) -> int:
    """The sum of what the containers request or may use, in thousandths."""
    charge(5 + sum(3 * len(found["spec"].get("containers") or ()) for found in pods))
    amounts = (
        get(each, ("resources", kind, name))
        for found in pods
        for each in found["spec"].get("containers") or ()
    )
    return sum(thousandths(amount) for amount in amounts if amount is not None)


def share(name: str, amount: int, allocatable: Document) -> str:
    """An amount in thousandths, with its percentage of what the node has."""
    most = thousandths(allocatable.get(name, 0))
    return f"{quantity_text(amount, name != 'cpu')} ({amount * 100 // most if most else 0}%)"
