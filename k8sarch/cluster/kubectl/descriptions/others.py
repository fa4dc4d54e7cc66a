"""Describes the other kinds. As in kubectl, one without a form of its own is listed field by field."""

import re

from ...api.document import Document, get
from ...api.selectors import format_selector, from_map
from ...kernel.clock import Instant
from ...kernel.cost import charge
from .storage import scope_lines
from .text import Related, head, prepared, time_text

ENDPOINTS_SHOWN = 3


def service(document: Document, related: Related, now: Instant) -> list[str]:
    spec = document["spec"]
    lines = [
        *head(document),
        f"Selector:\t{format_selector(from_map(spec['selector'])) if spec.get('selector') else '<none>'}",
        f"Type:\t{spec.get('type', '')}",
        *([f"IP Family Policy:\t{spec['ipFamilyPolicy']}"] if spec.get("ipFamilyPolicy") else []),
        f"IP Families:\t{','.join(spec.get('ipFamilies') or ()) or '<none>'}",
        f"IP:\t{spec.get('clusterIP', '')}",
        f"IPs:\t{','.join(spec.get('clusterIPs') or ()) or '<none>'}",
        *([f"External IPs:\t{','.join(spec['externalIPs'])}"] if spec.get("externalIPs") else []),
        *([f"Desired LoadBalancer IP:\t{spec['loadBalancerIP']}"] if spec.get("loadBalancerIP") else []),
        *([f"External Name:\t{spec['externalName']}"] if spec.get("externalName") else []),
    ]
    if points := get(document, "status.loadBalancer.ingress"):
        lines.append(f"LoadBalancer Ingress:\t{', '.join(map(ingress_point, points))}")
    for port in spec.get("ports") or ():
        name, protocol = port.get("name") or "<unset>", port.get("protocol", "TCP")
        lines.append(f"Port:\t{name}\t{port['port']}/{protocol}")
        lines.append(f"TargetPort:\t{port.get('targetPort', port['port'])}/{protocol}")
        lines += [f"NodePort:\t{name}\t{port['nodePort']}/{protocol}"] if port.get("nodePort") else []
        lines.append(f"Endpoints:\t{endpoints_text(related['endpointslices'], port.get('name') or '')}")
    lines.append(f"Session Affinity:\t{spec.get('sessionAffinity', '')}")
    for title, field in (("External", "externalTrafficPolicy"), ("Internal", "internalTrafficPolicy")):
        lines += [f"{title} Traffic Policy:\t{spec[field]}"] if spec.get(field) else []
    for title, value in (
        ("HealthCheck NodePort", spec.get("healthCheckNodePort")),
        ("LoadBalancer Source Ranges", ",".join(spec.get("loadBalancerSourceRanges") or ())),
        ("Traffic Distribution", spec.get("trafficDistribution")),
    ):
        lines += [f"{title}:\t{value}"] if value else []
    return lines


def ingress_point(point: Document) -> str:
    """An address of a load balancer."""
    return (point["ip"] or point["hostname"]) + (f" ({point['ipMode']})" if point["ipMode"] else "")


def endpoints_text(slices: list[Document], port_name: str) -> str:
    """The first ready addresses behind a port of a Service."""
    if not slices:
        return "<none>"
    charge(
        sum((1 + len(each.get("ports") or ())) * (1 + len(each.get("endpoints") or ())) for each in slices)
    )
    found = [
        f"{endpoint['addresses'][0]}:{port['port']}"
        for each in slices
        for port in each.get("ports") or ()
        if (port.get("name") or "") == port_name and port.get("port")
        for endpoint in each.get("endpoints") or ()
        if get(endpoint, "conditions.ready", True)
    ]
    shown = ",".join(found[:ENDPOINTS_SHOWN])
    return f"{shown} + {len(found) - ENDPOINTS_SHOWN} more..." if len(found) > ENDPOINTS_SHOWN else shown


def settings(document: Document, related: Related, now: Instant) -> list[str]:
    """A ConfigMap."""
    lines = [*head(document), "", "Data", "===="]
    for key, value in (document.get("data") or {}).items():
        lines += [f"{key}:", "----", *value.split("\n"), ""]
    lines += ["", "BinaryData", "===="]
    lines += [f"{key}: {size_of(value)} bytes" for key, value in (document.get("binaryData") or {}).items()]
    return [*lines, ""]


def secret(document: Document, related: Related, now: Instant) -> list[str]:
    rows = (f"{key}:\t{size_of(value)} bytes" for key, value in (document.get("data") or {}).items())
    return [*head(document), "", f"Type:\t{document.get('type', '')}", "", "Data", "====", *rows]


def namespace(document: Document, related: Related, now: Instant) -> list[str]:
    lines = [*head(document, with_namespace=False), f"Status:\t{get(document, 'status.phase', '')}"]
    conditions = get(document, "status.conditions") or ()
    if conditions:
        lines += [
            "Conditions:",
            "  Type\tStatus\tLastTransitionTime\tReason\tMessage",
            "  ----\t------\t------------------\t------\t-------",
        ]
    for each in conditions:
        turned = time_text(each.get("lastTransitionTime"))
        why = f"{each.get('reason', '')}\t{each.get('message', '')}"
        lines.append(f"  {each['type']}\t{each['status']}\t{turned}\t{why}")
    lines += ["", "Resource Quotas" if related["resourcequotas"] else "No resource quota."]
    for quota in prepared(related["resourcequotas"]):
        used, hard = get(quota, "status.used") or {}, get(quota, "status.hard") or {}
        lines += [f"  Name:\t{quota['metadata']['name']}", *scope_lines(quota, "  ")]
        lines += ["  Resource\tUsed\tHard", "  --------\t---\t---"]
        lines += [f"  {name}\t{used.get(name, 0)}\t{hard[name]}" for name in sorted(hard)]
    if not related["limitranges"]:
        return [*lines, "", "No LimitRange resource."]
    titles = ("Type", "Resource", "Min", "Max", "Default Request", "Default Limit", "Max Limit/Request Ratio")
    lines += [
        "",
        "Resource Limits",
        " " + "\t".join(titles),
        " " + "\t".join("-" * len(each) for each in titles),
    ]
    for limit in (
        limit for each in prepared(related["limitranges"]) for limit in get(each, "spec.limits") or ()
    ):
        parts = [limit.get(each) or {} for each in LIMITS]
        for name in sorted(set().union(*parts)):
            lines.append(
                " " + "\t".join((limit["type"], name, *(str(part.get(name, "-")) for part in parts)))
            )
    return lines


LIMITS = ("min", "max", "defaultRequest", "default", "maxLimitRequestRatio")


def size_of(encoded: str) -> int:
    """The number of bytes in a base64 text."""
    return len(encoded) * 3 // 4 - encoded.count("=")


SHOWN_ABOVE = ("managedFields", "name", "namespace", "labels", "annotations")


ACRONYMS = ("API", "URL", "UID", "OSB", "GUID")


def anything(document: Document, related: Related, now: Instant) -> list[str]:
    """Any other kind: all fields, in order of their names."""
    kept = {key: value for key, value in document["metadata"].items() if key not in SHOWN_ABOVE}
    return [*head(document), *fields({**document, "metadata": kept}, 0)]


def fields(content: Document, level: int) -> list[str]:
    """The fields of an object, one a line."""
    space, lines = "  " * level, []
    for name, value in sorted(content.items()):
        if isinstance(value, dict):
            lines += [f"{space}{label_of(name)}:", *fields(value, level + 1)]
        elif isinstance(value, list):
            lines.append(f"{space}{label_of(name)}:")
            for each in value:
                lines += fields(each, level + 1) if isinstance(each, dict) else [f"{space}  {go_text(each)}"]
        else:
            lines.append(f"{space}{label_of(name)}:\t{go_text(value)}")
    return lines


def go_text(value: object) -> str:
    """A plain value as Go prints it."""
    return str(value).lower() if isinstance(value, bool) else "<nil>" if value is None else str(value)


def label_of(name: str) -> str:
    """A field's name as words: "creationTimestamp" becomes "Creation Timestamp"."""
    charge(3 + len(name) // 4)
    if re.search(r"[^A-Za-z-]", name):
        return name
    words = re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-", name)
    return " ".join(
        word.upper() if word.upper() in ACRONYMS else word[:1].upper() + word[1:] for word in words
    )
