"""Describes the kinds that mostly the cluster's own components write: addresses and storage drivers."""

from ...api.document import Document, get
from ...kernel.clock import Instant
from .text import Related, annotations, head, in_one_line, time_text


def service_cidr(document: Document, related: Related, now: Instant) -> list[str]:
    lines = [*head(document, with_namespace=False), f"CIDRs:\t{', '.join(get(document, 'spec.cidrs', ()))}"]
    conditions = get(document, "status.conditions", ())
    if conditions:
        lines += ["Status:", "Conditions:", "  Type\tStatus\tLastTransitionTime\tReason\tMessage"]
        lines.append("  ----\t------\t------------------\t------\t-------")
    for each in conditions:
        turned = time_text(each.get("lastTransitionTime"))
        lines.append(f"  {each['type']}\t{each['status']}\t{turned}\t{each['reason']}\t{each['message']}")
    return lines


def ip_address(document: Document, related: Related, now: Instant) -> list[str]:
    parent = get(document, "spec.parentRef", {})
    rows = (f"  {key.title()}:\t{parent.get(key, '')}" for key in ("group", "resource", "namespace", "name"))
    return [*head(document, with_namespace=False), "Parent Reference:", *rows]


def volume_attributes_class(document: Document, related: Related, now: Instant) -> list[str]:
    return [
        f"Name:\t{document['metadata']['name']}",
        *annotations("Annotations", document["metadata"].get("annotations")),
        f"DriverName:\t{document['driverName']}",
        f"Parameters:\t{in_one_line(document.get('parameters') or {})}",
    ]


def csi_node(document: Document, related: Related, now: Instant) -> list[str]:
    created, drivers = time_text(document["metadata"]["creationTimestamp"]), get(document, "spec.drivers", ())
    lines = [*head(document, with_namespace=False), f"CreationTimestamp:\t{created}", "Spec:"]
    lines += ["  Drivers:"] if drivers else []
    for driver in drivers:
        lines += [f"    {driver['name']}:", f"      Node ID:\t{driver['nodeID']}"]
        if (count := get(driver, "allocatable.count")) is not None:
            lines += ["      Allocatables:", f"        Count:\t{count}"]
        if driver.get("topologyKeys"):
            lines.append(f"      Topology Keys:\t[{' '.join(driver['topologyKeys'])}]")
    return lines
