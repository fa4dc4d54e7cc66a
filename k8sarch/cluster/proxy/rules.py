"""Determines to which endpoints the packets of a Service may go.

These are the ready endpoints. If there are none, endpoints that are terminating but still serving are used.
If all ready endpoints have hints, a node prefers those that are meant for it, or else for its zone.

Source: pkg/proxy/topology.go, CategorizeEndpoints.
"""

from collections.abc import Iterable

from ..api.document import Document, get
from ..api.resources.service import AFFINITY_TIMEOUT, API_ADDRESS
from ..cni.dataplane import Policy
from ..cni.packets import Endpoint
from ..kernel.clock import seconds
from ..kernel.cost import charge

ENDPOINTS_MAX = 2_000  # bounds the work for slices that users wrote; a cluster has fewer pods
SERVICE_LABEL = "kubernetes.io/service-name"


def services_of(endpoint_slice: Document) -> tuple[str, ...]:
    """Return the key of the Service to which a slice belongs, if there is one."""
    metadata = endpoint_slice["metadata"]
    name = (metadata.get("labels") or {}).get(SERVICE_LABEL)
    return (f"{metadata['namespace']}/{name}",) if name else ()


def endpoints_of(slices: Iterable[Document]) -> tuple[Endpoint, ...]:
    """Return the usable endpoints of all slices of a Service, without duplicates, sorted by address (as
    text)."""
    ready: dict[str, str] = {}
    terminating: dict[str, str] = {}
    for endpoint_slice in slices:
        if len(ready) + len(terminating) >= ENDPOINTS_MAX:
            break
        # The cluster has one IP family. A slice without ports has the pods that lack a named port.
        if endpoint_slice["addressType"] != "IPv4" or not endpoint_slice.get("ports"):
            continue
        namespace = endpoint_slice["metadata"]["namespace"]
        for endpoint in endpoint_slice.get("endpoints") or ():
            conditions = endpoint.get("conditions") or {}
            target = endpoint.get("targetRef") or {}
            pod = f"{target.get('namespace', namespace)}/{target['name']}" if "name" in target else ""
            charge(3)
            for address in (endpoint.get("addresses") or ())[:1]:  # kube-proxy uses only the first
                if conditions.get("ready", True):
                    ready[address] = pod
                elif conditions.get("terminating") and conditions.get("serving"):
                    terminating[address] = pod
    chosen = ready or terminating
    return tuple(Endpoint(address, chosen[address]) for address in sorted(chosen))


def hinted_endpoints(slices: Iterable[Document]) -> list[Document]:
    """Return the ready endpoints if all of them have hints, otherwise none."""
    found = []
    for endpoint_slice in slices:
        for endpoint in endpoint_slice.get("endpoints") or ():
            charge(1)
            if get(endpoint, "conditions.ready", True):
                if not endpoint.get("hints"):
                    return []
                found.append(endpoint)
    return found


def preferred_addresses(hinted: list[Document], node: str, zone: str | None) -> tuple[str, ...]:
    """Return the addresses of the endpoints whose hints name the node, or else its zone."""
    for field, name in (("forNodes", node), ("forZones", zone)):
        if all(endpoint["hints"].get(field) for endpoint in hinted):
            found = [each["addresses"][0] for each in hinted if {"name": name} in each["hints"][field]]
            if found:
                return tuple(sorted(found))
    return ()


def policy_of(service: Document, preferred: tuple[str, ...] = ()) -> Policy | None:
    """Return what restricts the choice of an endpoint of a Service, or None if nothing does."""
    spec = service["spec"]
    affinity = (spec.get("sessionAffinityConfig") or {}).get("clientIP") or {}
    policy = Policy(
        seconds(affinity.get("timeoutSeconds", AFFINITY_TIMEOUT))
        if spec.get("sessionAffinity") == "ClientIP"
        else 0,
        spec.get("internalTrafficPolicy") == "Local",
        spec.get("externalTrafficPolicy") == "Local",
        preferred,
    )
    return policy if any(policy) else None


def has_rules(service: Document) -> bool:
    """Return whether a Service needs rules. Headless Services and external names do not, and pods reach the
    API servers behind `kubernetes` without one."""
    spec = service.get("spec") or {}
    return spec.get("type") != "ExternalName" and spec.get("clusterIP") not in ("None", API_ADDRESS)
