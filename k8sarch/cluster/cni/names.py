"""Resolves the names of Services and pods, as a program in a pod does.

`resolve` combines the resolver of the C library and the cluster's DNS server. It tries a short name with each
search domain of the pod's namespace.

Source: the DNS specification of Kubernetes (github.com/kubernetes/dns, docs/specification.md), version 1.1.0;
the kubelet's pkg/kubelet/network/dns (search domains, ndots).

Simplified: CoreDNS answers from the Services that kube-proxy knows on the node of the client, instead of
watching the API itself. There are no AAAA, TXT or PTR records.
"""

from functools import lru_cache
from ipaddress import AddressValueError, IPv4Address
from typing import NamedTuple

from ..api.document import Document
from ..api.resources.service import API_ADDRESS
from ..kernel.clock import seconds
from ..kernel.component import Component
from ..kernel.cost import charge
from ..kernel.journal import Causes
from .address_plan import DNS_SERVER, NODE_PREFIX, POD_PREFIX
from .dataplane import dataplane_of
from .routes import cause_of_no_forwarding
from .services import HEADLESS, KnownService

DOMAIN = "cluster.local"
DNS_SERVICE = "kube-system/kube-dns"
LOOKUP_TIMEOUT = seconds(10)  # two attempts of 5 s, as in resolv.conf(5)
ALIASES_MAX = 8  # maximum length of a chain of external names
NAME_MAX = 253
RESOLV_CONF = "/etc/resolv.conf"
RESOLVER_MAX, SEARCHES_MAX = 2_048, 32  # characters that are read of it, and search domains
# Services whose names are found even if they have no API object
BUILT_IN = {"kubernetes.default": API_ADDRESS, "kube-dns.kube-system": DNS_SERVER}


class Found(NamedTuple):
    """`name`: the full name. `addresses`: its IPv4 addresses, none for an external name outside the cluster.
    `aliases`: the chain of external names (CNAME) that led to it."""

    name: str
    addresses: tuple[str, ...]
    aliases: tuple[str, ...] = ()


class Resolver(NamedTuple):
    """The content of /etc/resolv.conf: the DNS servers, the search domains, and options such as ndots:5."""

    servers: tuple[str, ...]
    searches: tuple[str, ...]
    options: tuple[str, ...]

    def text(self) -> str:
        """Return the file."""
        lines = [f"search {' '.join(self.searches)}"] if self.searches else []
        lines += [f"nameserver {server}" for server in self.servers]
        lines += [f"options {' '.join(self.options)}"] if self.options else []
        return "".join(f"{line}\n" for line in lines)

    def candidates(self, name: str) -> list[str]:
        """Return the full names to try, in this order. Names with fewer dots than `ndots` are first tried
        with the search domains."""
        name = name.lower()
        if name.endswith("."):
            return [name.rstrip(".")]
        dots = next((option[6:] for option in self.options if option.startswith("ndots:")), "1")
        longer = [f"{name}.{domain}" for domain in self.searches]
        is_short = name.count(".") < (int(dots) if dots.isdecimal() and len(dots) < 4 else 1)
        return [*longer, name] if is_short else [name, *longer]


def parse_resolver(text: str) -> Resolver:
    """Return what a resolv.conf says. As in the C library, only three servers count."""
    values: dict[str, list[str]] = {"nameserver": [], "search": [], "options": []}
    for keyword, *words in filter(None, map(str.split, text[:RESOLVER_MAX].splitlines())):
        if keyword in values:
            values[keyword] = words if keyword == "search" else values[keyword] + words
    servers = tuple(filter(is_address, values["nameserver"]))
    return Resolver(servers[:3], tuple(values["search"][:SEARCHES_MAX]), tuple(values["options"]))


@lru_cache(maxsize=256)
def cluster_resolver(namespace: str) -> Resolver:
    """Return the resolver of the usual pod in a namespace."""
    searches = (f"{namespace}.svc.{DOMAIN}", f"svc.{DOMAIN}", DOMAIN)
    return Resolver((DNS_SERVER,), searches, ("ndots:5",))


def is_address(text: str) -> bool:
    """Return whether a text is an IPv4 address."""
    try:
        IPv4Address(text)
    except AddressValueError:
        return False
    return True


def cause_of_silent_dns(component: Component, source: str) -> Causes | None:
    """Return why no DNS server answers the pod with the address `source` on the node of `component`.

    Returns None if one answers.
    """
    if source.startswith(POD_PREFIX) and (
        because := cause_of_no_forwarding(component, component.machine.name)
    ):
        return because
    rules = dataplane_of(component)
    service, rule = rules.services.get(DNS_SERVICE), rules.rules.get(DNS_SERVICE)
    if (
        service is not None
        and service.document["spec"].get("selector")
        and (rule is None or not rule.endpoints)
    ):
        return () if rule is None else (rule.change,)
    policies = rules.policies
    return None if policies is None else policies.cause_of_refusal(source, DNS_SERVER, 53, "UDP")


def resolve(component: Component, resolver: Resolver, name: str, source: str = "") -> Found | None:
    """Look up `name` for a pod with this `resolver` on the node of `component`.

    `source` is the address of the pod. Returns None if the name does not exist (NXDOMAIN), or if no
    DNS server answers.
    """
    if is_address(name):
        return Found(name, (name,))
    if len(name) > NAME_MAX or DNS_SERVER not in resolver.servers:
        return None
    if cause_of_silent_dns(component, source) is not None:
        return None
    services = dataplane_of(component).services
    for candidate in resolver.candidates(name):
        found = look_up(services, candidate)
        if found is not None:
            return found
    return None


def look_up(services: dict[str, KnownService], name: str) -> Found | None:
    """Look up a full name, such as web.shop.svc.cluster.local, and follow external names."""
    aliases: tuple[str, ...] = ()
    while len(aliases) <= ALIASES_MAX:
        target = addresses_of(services, name)
        if not isinstance(target, str):
            return Found(name, target, aliases) if target or aliases else None
        aliases, name = (*aliases, name), target.rstrip(".").lower()
    return None


def service_records(services: dict[str, KnownService], name: str) -> list[str]:
    """Return the SRV records of a full name, each as "priority weight port target".

    The name is that of a Service, which `_PORT._PROTOCOL.` can precede to choose one port.
    """
    *chosen, service_name, namespace = ["", *name.removesuffix(f".svc.{DOMAIN}").split(".")]
    service = services.get(f"{namespace}/{service_name}") if name.endswith(f".svc.{DOMAIN}") else None
    if service is None:
        return []
    full = f"{service_name}.{namespace}.svc.{DOMAIN}."
    found: list[tuple[int, str]] = []
    for port in service.ports():
        if chosen[1:] not in ([], [f"_{port.get('name')}", f"_{port['protocol'].lower()}"]):
            continue
        if service.cluster_ip != HEADLESS:
            found.append((port["port"], full))
            continue
        targets = service.targets(port)
        charge(1 + 2 * len(targets))
        for endpoint in service.endpoints():
            if (address := endpoint["addresses"][0]) in targets:
                found.append((targets[address], f"{host_of(endpoint, address)}.{full}"))
    return [f"0 {max(100 // len(found), 1)} {number} {target}" for number, target in found]


def host_of(endpoint: Document, address: str) -> str:
    """Return the first label of an endpoint's name."""
    return endpoint.get("hostname") or address.replace(".", "-")


def addresses_of(services: dict[str, KnownService], name: str) -> tuple[str, ...] | str:
    """Return the addresses of a full name, or the external name to which it refers."""
    parts = name.removesuffix(f".{DOMAIN}").split(".") if name.endswith(f".{DOMAIN}") else []
    if not 3 <= len(parts) <= 4:
        return ()
    *host, service_name, namespace, kind = parts
    if kind == "pod" and not host:  # such as 10-244-1-2.shop.pod
        address = service_name.replace("-", ".")
        return (address,) if address.startswith((POD_PREFIX, NODE_PREFIX)) and is_address(address) else ()
    if kind != "svc":
        return ()
    service = services.get(f"{namespace}/{service_name}")
    if service is None:
        built_in = BUILT_IN.get(f"{service_name}.{namespace}")
        return (built_in,) if built_in and not host else ()
    if service.document["spec"].get("type") == "ExternalName":
        return () if host else service.document["spec"]["externalName"]
    if service.cluster_ip != HEADLESS:
        return () if host else (service.cluster_ip,)
    found = {
        address: True
        for endpoint in service.endpoints()
        for address in endpoint["addresses"]
        if not host or host[0] == host_of(endpoint, address)
    }
    return tuple(sorted(found))
