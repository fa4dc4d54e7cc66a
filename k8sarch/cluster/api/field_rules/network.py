"""The rules of Services, their endpoints, Ingresses and NetworkPolicies.

Source: the `validation` packages in `pkg/apis/core`, `pkg/apis/discovery` and `pkg/apis/networking`.
"""

from collections.abc import Iterator
from ipaddress import ip_address, ip_network

from ..addresses import endpoint_address_problems
from ..document import Document
from ..errors import Problem, forbidden, invalid, required
from ..validation import label_problems
from .rule import (
    IMPLIED,
    REQUIRED,
    WHOLE,
    Required,
    Rules,
    between,
    check,
    domain_prefixed,
    each,
    is_network,
    label,
    network,
    one_of,
    optional,
    parses,
    port_name,
    port_number,
    port_or_name,
    protocol,
    qualified_name,
    subdomain,
    unique,
)

OF_LOAD_BALANCERS = {  # field → its name in errors
    "loadBalancerSourceRanges": "LoadBalancerSourceRanges",
    "allocateLoadBalancerNodePorts": "allocateLoadBalancerNodePorts",
    "loadBalancerClass": "loadBalancerClass",
}

traffic_policy = one_of("Cluster", "Local")


def host(name: str, path: str) -> Iterator[Problem]:
    """Validate a host name. It can start with a wildcard."""
    yield from subdomain(name.removeprefix("*."), path)


def rule_host(name: str, path: str) -> Iterator[Problem]:
    if parses(ip_address)(name):
        yield invalid(path, name, "must be a DNS name, not an IP address")


def route_path(route: Document, path: str) -> Iterator[Problem]:
    wanted = route.get("path", "")
    if not wanted.startswith("/") and (wanted or route["pathType"] in ("Exact", "Prefix")):
        yield invalid(f"{path}.path", wanted, "must be an absolute path")
    if route.get("pathType") in ("Exact", "Prefix"):
        for part in filter(wanted.__contains__, ("//", "/./", "/../", "%2f", "%2F")):
            yield invalid(f"{path}.path", wanted, f"must not contain '{part}'")
        for part in filter(wanted.endswith, ("/..", "/.")):
            yield invalid(f"{path}.path", wanted, f"cannot end with '{part}'")


def backend(backend: Document, path: str) -> Iterator[Problem]:
    """Check that a backend names either one Service port or a resource."""
    port = (backend.get("service") or {}).get("port") or {}
    if not backend:
        yield invalid(path, "", "resource or service backend is required")
    elif len(backend) > 1:
        yield invalid(path, "", "cannot set both resource and service backends")
    elif len(port) > 1:
        yield invalid(path, "", "cannot set both port name & port number")
    elif "service" in backend and not port:
        yield required(path, "port name or number is required")


def type_fields(spec: Document, path: str) -> Iterator[Problem]:
    """Refuse the fields of a Service that belong to another type."""
    is_balancer = spec.get("type") == "LoadBalancer"
    if spec.get("type") == "ExternalName" and spec.get("clusterIP"):
        yield forbidden(f"{path}.clusterIPs", "may not be set for ExternalName services")
    for field, shown in OF_LOAD_BALANCERS.items():
        if spec.get(field) not in (None, []) and not is_balancer:
            yield forbidden(f"{path}.{shown}", "may only be used when `type` is 'LoadBalancer'")
    if spec.get("healthCheckNodePort") and not (is_balancer and spec.get("externalTrafficPolicy") == "Local"):
        detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        yield invalid(f"{path}.healthCheckNodePort", spec["healthCheckNodePort"], detail)


def peer(peer: Document, path: str) -> Iterator[Problem]:
    """Check that a peer has either selectors or an `ipBlock`."""
    if not peer:
        yield required(path, "must specify a peer")
    elif "ipBlock" in peer and len(peer) > 1:
        yield forbidden(path, "may not specify both ipBlock and another peer")


def exceptions(block: Document, path: str) -> Iterator[Problem]:
    """Check that each range in `except` is a strict subset of `cidr`."""
    for place, text in enumerate(block.get("except") or ()):
        if is_network(text) and is_network(block["cidr"]):
            inner, outer = ip_network(text, strict=False), ip_network(block["cidr"], strict=False)
            if inner.network_address not in outer or inner.prefixlen <= outer.prefixlen:
                yield invalid(f"{path}.except[{place}]", text, "must be a strict subset of `cidr`")


def port_range(port: Document, path: str) -> Iterator[Problem]:
    first, last, path = port.get("port"), port.get("endPort"), f"{path}.endPort"
    if last is None:
        return
    if first is None:
        yield invalid(path, last, "may not be specified when `port` is not specified")
    elif isinstance(first, str):
        yield invalid(path, last, "may not be specified when `port` is non-numeric")
    elif last < first:
        yield invalid(path, first, "must be greater than or equal to `port`")  # upstream shows `port`


ENDPOINT: Rules = {"hostname": (label,), "nodeName": (subdomain,)}
RULES: dict[str, Rules] = {
    "ServiceSpec": {
        "type": (one_of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort"),),
        "ports": (unique("name"),),
        "selector": (label_problems,),
        "sessionAffinity": (one_of("ClientIP", "None"),),
        WHOLE: (type_fields,),
        "externalIPs": (each(endpoint_address_problems),),
        "loadBalancerSourceRanges": (each(lambda text, path: network(text.strip(), path)),),
        "externalTrafficPolicy": (traffic_policy,),
        "internalTrafficPolicy": (traffic_policy,),
        "trafficDistribution": (one_of("PreferClose", "PreferSameZone", "PreferSameNode"),),
        "ipFamilyPolicy": (one_of("PreferDualStack", "RequireDualStack", "SingleStack"),),
        "ipFamilies": (unique(),),
    },
    "ServicePort": {
        "name": (label,),
        "port": (port_number,),
        "protocol": (protocol,),
        "targetPort": (port_or_name,),
        "appProtocol": (qualified_name,),
    },
    "ClientIPConfig": {"timeoutSeconds": (between(1, 86400, "must be greater than 0 and less than 86400"),)},
    "EndpointAddress": ENDPOINT,
    "Endpoint": ENDPOINT,
    "EndpointSlice": {"ports": (unique("name"),)},
    "EndpointSubset": {"ports": (each(lambda port, path: port_number(port["port"], f"{path}.port")),)},
    # Endpoints and EndpointSlices each have a struct of this name.
    "EndpointPort": {
        "name": (optional(label),),
        "protocol": (protocol,),
    },
    # Ingress
    "IngressSpec": {"ingressClassName": (subdomain,)},
    "IngressRule": {"host": (rule_host, host)},
    "IngressTLS": {"hosts": (each(host),), "secretName": (subdomain,)},
    "HTTPIngressRuleValue": {"paths": (REQUIRED,)},
    "HTTPIngressPath": {
        "pathType": (
            Required("pathType must be specified"),
            one_of("Exact", "ImplementationSpecific", "Prefix"),
        ),
        WHOLE: (route_path,),
        "backend": (IMPLIED,),
    },
    "IngressBackend": {WHOLE: (backend,)},
    "IngressServiceBackend": {"name": (REQUIRED, label)},
    "ServiceBackendPort": {"name": (port_name,), "number": (port_number,)},
    "IngressClass": {"spec": (IMPLIED,)},
    "IngressClassSpec": {"controller": (REQUIRED, domain_prefixed)},
    # NetworkPolicy
    "NetworkPolicySpec": {
        "policyTypes": (
            check(lambda types: len(types) <= 2, "may not specify more than two policyTypes"),
            each(one_of("Ingress", "Egress")),
        )
    },
    "NetworkPolicyPeer": {WHOLE: (peer,)},
    "IPBlock": {"cidr": (REQUIRED, network), "except": (each(network),), WHOLE: (exceptions,)},
    "NetworkPolicyPort": {
        "protocol": (one_of("TCP", "UDP", "SCTP"),),
        "port": (port_or_name,),
        "endPort": (port_number,),
        WHOLE: (port_range,),
    },
}
