"""Describes Ingresses, NetworkPolicies, Endpoints and EndpointSlices."""

from datetime import timedelta

from ...api.document import Document, get
from ...api.times import EPOCH, instant_of
from ...kernel.clock import Instant
from ...kernel.cost import charge
from .others import endpoints_text
from .text import Related, annotations, head, labels, selector_text

DIRECTIONS = (("ingress", "Ingress", "from", "From"), ("egress", "Egress", "to", "To"))


def ingress(document: Document, related: Related, now: Instant) -> list[str]:
    metadata, spec = document["metadata"], document["spec"]
    found = get(document, "status.loadBalancer.ingress") or ()
    default = spec.get("defaultBackend")
    default_text = backend_text(default, related) if default else "<default>"
    lines = [
        f"Name:\t{metadata['name']}",
        *labels("Labels", metadata.get("labels")),
        f"Namespace:\t{metadata['namespace']}",
        f"Address:\t{','.join(each.get('ip') or each.get('hostname', '') for each in found)}",
        f"Ingress Class:\t{spec.get('ingressClassName') or '<none>'}",
        f"Default backend:\t{default_text}",
        *(["TLS:"] if spec.get("tls") else []),
    ]
    for each in spec.get("tls") or ():
        hosts, secret = ",".join(each.get("hosts") or ()), each.get("secretName")
        lines.append(f"  {secret} terminates {hosts}" if secret else f"  SNI routes {hosts}")
    lines += ["Rules:", "  Host\tPath\tBackends", "  ----\t----\t--------"]
    rules = [rule for rule in spec.get("rules") or () if rule.get("http")]
    for rule in rules:
        lines.append(f"  {rule.get('host') or '*'}\t")
        for route in rule["http"]["paths"]:
            lines.append(f"    \t{route.get('path', '')} \t{backend_text(route['backend'], related)}")
    lines += [] if rules else [f"  *\t*\t{default_text}"]
    return [*lines, *annotations("Annotations", metadata.get("annotations"))]


def backend_text(backend: Document, related: Related) -> str:
    """A Service with its port and its first addresses."""
    if "service" not in backend:
        resource = backend["resource"]
        return f"APIGroup: {resource.get('apiGroup', '')}, Kind: {resource['kind']}, Name: {resource['name']}"
    name, wanted = backend["service"]["name"], backend["service"]["port"]
    port = wanted.get("number") or wanted.get("name")
    charge(len(related["services"]) // 4 + len(related["endpointslices"]) // 2)
    service = next((each for each in related["services"] if each["metadata"]["name"] == name), None)
    if service is None:
        return f'{name}:{port} (<error: services "{name}" not found>)'
    charge(len(service["spec"].get("ports") or ()) // 4)
    port_name = next(
        (
            each.get("name") or ""
            for each in service["spec"].get("ports") or ()
            if port in (each["port"], each.get("name"))
        ),
        "",
    )
    slices = [
        each
        for each in related["endpointslices"]
        if (each["metadata"].get("labels") or {}).get("kubernetes.io/service-name") == name
    ]
    return f"{name}:{port} ({endpoints_text(slices, port_name)})"


def network_policy(document: Document, related: Related, now: Instant) -> list[str]:
    metadata, spec = document["metadata"], document["spec"]
    pods = selector_text(spec.get("podSelector"))
    created = EPOCH + timedelta(microseconds=instant_of(metadata["creationTimestamp"]) or 0)
    everywhere = " (Allowing the specific traffic to all pods in this namespace)"
    lines = [
        f"Name:\t{metadata['name']}",
        f"Namespace:\t{metadata['namespace']}",
        f"Created on:\t{created:%Y-%m-%d %H:%M:%S} +0000 UTC",
        *head(document)[2:],
        "Spec:",
        f"  PodSelector:     {pods}{everywhere if pods == '<none>' else ''}",
    ]
    for direction, type_, side, title in DIRECTIONS:
        if type_ not in spec.get("policyTypes", ()):
            lines.append(f"  Not affecting {direction} traffic")
            continue
        rules = spec.get(direction) or []
        lines.append(f"  Allowing {direction} traffic:")
        if not rules:
            lines.append(f"    <none> (Selected pods are isolated for {direction} connectivity)")
        for number, rule in enumerate(rules):
            lines += ["    ----------"] if number else []
            lines += rule_lines(rule, side, title)
    return [*lines, f"  Policy Types: {', '.join(spec.get('policyTypes') or ())}"]


def rule_lines(rule: Document, side: str, title: str) -> list[str]:
    """The ports and the peers of one rule."""
    lines = [
        f"    To Port Range: {port['port']}-{port['endPort']}/{port.get('protocol', 'TCP')}"
        if "endPort" in port
        else f"    To Port: {port.get('port', '<any>')}/{port.get('protocol', 'TCP')}"
        for port in rule.get("ports") or ()
    ] or ["    To Port: <any> (traffic allowed to all ports)"]
    if not rule.get(side):
        restricted = "source" if side == "from" else "destination"
        return [*lines, f"    {title}: <any> (traffic not restricted by {restricted})"]
    for peer in rule[side]:
        lines.append(f"    {title}:")
        block = peer.get("ipBlock")
        if block:
            outside = ", ".join(block.get("except") or ())
            lines += ["      IPBlock:", f"        CIDR: {block['cidr']}", f"        Except: {outside}"]
        for field, name in (("namespaceSelector", "NamespaceSelector"), ("podSelector", "PodSelector")):
            lines += [f"      {name}: {selector_text(peer[field])}"] if field in peer else []
    return lines


def endpoints(document: Document, related: Related, now: Instant) -> list[str]:
    lines = [*head(document), "Subsets:"]
    for subset in document.get("subsets") or ():
        for field, title in (("addresses", "Addresses"), ("notReadyAddresses", "NotReadyAddresses")):
            found = ",".join(each["ip"] for each in subset.get(field) or ())
            lines.append(f"  {title}:\t{found or '<none>'}")
        if subset.get("ports"):
            lines += ["  Ports:", "    Name\tPort\tProtocol", "    ----\t----\t--------"]
        lines += [
            f"    {port.get('name') or '<unset>'}\t{port['port']}\t{port.get('protocol', 'TCP')}"
            for port in subset.get("ports") or ()
        ]
        lines.append("")
    return lines


def endpoint_slice(document: Document, related: Related, now: Instant) -> list[str]:
    ports = document.get("ports") or ()
    lines = [*head(document), f"AddressType:\t{document.get('addressType', '')}"]
    lines += ["Ports:", "  Name\tPort\tProtocol", "  ----\t----\t--------"] if ports else ["Ports: <unset>"]
    lines += [
        f"  {port.get('name') or '<unset>'}\t{port.get('port', '<unset>')}\t{port.get('protocol', 'TCP')}"
        for port in ports
    ]
    endpoints = document.get("endpoints") or ()
    lines.append("Endpoints:" if endpoints else "Endpoints: <none>")
    for each in endpoints:
        ready = get(each, "conditions.ready")
        lines += [
            f"  - Addresses:\t{', '.join(each['addresses'])}",
            "    Conditions:",
            f"      Ready:\t{'<unset>' if ready is None else str(ready).lower()}",
            f"    Hostname:\t{each.get('hostname') or '<unset>'}",
        ]
        target = each.get("targetRef")
        lines += [f"    TargetRef:\t{target['kind']}/{target['name']}"] if target else []
        lines.append(f"    NodeName:\t{each.get('nodeName') or '<unset>'}")
        lines.append(f"    Zone:\t{each.get('zone') or '<unset>'}")
    return lines


def ingress_class(document: Document, related: Related, now: Instant) -> list[str]:
    lines = [*head(document, with_namespace=False), f"Controller:\t{get(document, 'spec.controller', '')}"]
    if parameters := get(document, "spec.parameters"):
        group = [f"  APIGroup:\t{parameters['apiGroup']}"] if parameters.get("apiGroup") else []
        lines += ["Parameters:", *group, f"  Kind:\t{parameters['kind']}", f"  Name:\t{parameters['name']}"]
    return lines
