"""Assigns cluster IPs and node ports to Services.

A claim in etcd records which Service has an address, so that two API servers cannot assign it twice.
Source: `pkg/registry/core/service/ipallocator`, `portallocator`. The lower part of each range is reserved for
addresses that users choose themselves.

Simplified: a Service gets the lowest free cluster IP and node port, not a random one, which keeps figures
readable. The cluster has only IPv4. The range of cluster IPs is always 10.96.0.0/12, and no ServiceCIDR
stands for it.
"""

from collections.abc import Iterable, Iterator
from ipaddress import IPv4Address, IPv4Network

from ..api.addresses import family_of
from ..api.document import Document
from ..api.errors import InternalError, Invalid, Problem, invalid
from ..api.resources.service import ADDRESS_CLAIMS, OUTSIDE, PORT_CLAIMS, Service
from ..kernel.cost import charge

NETWORK = IPv4Network("10.96.0.0/12")  # kubeadm's default
DYNAMIC_FROM = 257  # the lower 256 addresses are assigned only on request
PORTS = range(30000, 32768)
PORTS_DYNAMIC_FROM = 30086


def with_addresses(service: Document, services: Iterable[Document], taken: frozenset[str]) -> Document:
    """The Service with a cluster IP, and with node ports if its type needs them. `taken` are claims that an
    earlier attempt found taken.

    Raises Invalid when an address or port is out of range, or belongs to another Service.
    """
    spec = service["spec"]
    held = dict.fromkeys(taken, True)
    for other in services:
        charge(2 + len(other["spec"].get("ports", ())) // 10)
        held |= dict.fromkeys(Service.claims(other), True)
    changes: Document = {}
    if spec["type"] != "ExternalName" and spec.get("clusterIP") != "None":
        address = spec.get("clusterIP") or free_address(held)
        check_address(service, address, held)
        changes = {"clusterIP": address, "clusterIPs": [address]}
    elif spec.get("clusterIP") == "None":
        changes = {"clusterIPs": ["None"]}
    if spec["type"] in OUTSIDE:
        changes["ports"] = ports_with_node_ports(service, held)
    if spec["type"] == "LoadBalancer" and spec.get("externalTrafficPolicy") == "Local":
        if f"{PORT_CLAIMS}{spec.get('healthCheckNodePort')}" in held:
            asked = f"requested HealthCheck NodePort {spec['healthCheckNodePort']}"
            raise InternalError(f"failed to allocate {asked}: provided port is already allocated")
        changes["healthCheckNodePort"] = spec.get("healthCheckNodePort") or next(free_ports(held))
    return {**service, "spec": {**spec, **changes}}


def free_address(held: dict[str, bool]) -> str:
    """The lowest free address above the reserved part."""
    for number in range(DYNAMIC_FROM, NETWORK.num_addresses - 1):
        if ADDRESS_CLAIMS + (address := str(NETWORK[number])) not in held:
            return address
    raise AssertionError("a sandbox holds fewer services than the range has addresses")


def refused(service: Document, problem: Problem) -> Invalid:
    """The error for an invalid Service."""
    return Invalid("Service", service["metadata"].get("name", ""), [problem])


def check_address(service: Document, address: str, held: dict[str, bool]) -> None:
    """Raise Invalid when the address is not available."""
    if family_of(address) != "IPv4" or not NETWORK[0] < IPv4Address(address) < NETWORK[-1]:
        raise refused(
            service,
            invalid(
                "spec.clusterIPs",
                [address],
                f"failed to allocate IP {address}: the provided network does not match the current range",
            ),
        )
    if ADDRESS_CLAIMS + address in held:
        raise refused(
            service,
            invalid(
                "spec.clusterIPs",
                [address],
                f"failed to allocate IP {address}: provided IP is already allocated",
            ),
        )


def free_ports(held: dict[str, bool]) -> Iterator[int]:
    """Yield the free node ports above the reserved part, lowest first. Raises InternalError at the end."""
    for number in range(PORTS_DYNAMIC_FROM, PORTS.stop):
        if f"{PORT_CLAIMS}{number}" not in held:
            yield number
    raise InternalError("failed to allocate a nodePort: range is full")


def ports_with_node_ports(service: Document, held: dict[str, bool]) -> list[Document]:
    """The ports, each with a node port. The same port of different protocols shares one."""
    ports, free = [], free_ports(held)
    own: dict[int, int] = {}  # port → its node port
    assigns = service["spec"].get("allocateLoadBalancerNodePorts", True)
    for place, port in enumerate(service["spec"].get("ports") or ()):
        number = port.get("nodePort")
        path = f"spec.ports[{place}].nodePort"
        if number:
            if number not in PORTS:
                raise refused(
                    service,
                    invalid(
                        path,
                        number,
                        "provided port is not in the valid range. The range of valid ports is "
                        f"{PORTS.start}-{PORTS.stop - 1}",
                    ),
                )
            if f"{PORT_CLAIMS}{number}" in held and own.get(port["port"]) != number:
                raise refused(service, invalid(path, number, "provided port is already allocated"))
        elif not assigns:
            ports.append(port)
            continue
        else:
            number = own.get(port["port"]) or next(free)
        own[port["port"]] = number
        held[f"{PORT_CLAIMS}{number}"] = True
        ports.append({**port, "nodePort": number})
    return ports
