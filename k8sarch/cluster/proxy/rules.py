"""Determines to which endpoints the packets of a Service may go.

These are the ready endpoints. If there are none, endpoints that are terminating but still serving are used.

Source: pkg/proxy/topology.go, CategorizeEndpoints.

Simplified: topology hints are ignored. The Service `kubernetes` has no rules; pods reach the API servers
without them. Slices are ignored once a Service has 2,000 endpoints.
"""

from collections.abc import Iterable

from ..api.document import Document
from ..api.resources.service import AFFINITY_TIMEOUT, API_ADDRESS
from ..cni.dataplane import Policy
from ..cni.packets import Endpoint
from ..kernel.clock import seconds
from ..kernel.cost import charge

ENDPOINTS_MAX = 2_000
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
        if endpoint_slice["addressType"] != "IPv4":  # the cluster has one IP family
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


def policy_of(service: Document) -> Policy | None:
    """Return the session affinity and traffic policies of a Service, or None if it has none."""
    spec = service["spec"]
    affinity = (spec.get("sessionAffinityConfig") or {}).get("clientIP") or {}
    policy = Policy(
        seconds(affinity.get("timeoutSeconds", AFFINITY_TIMEOUT))
        if spec.get("sessionAffinity") == "ClientIP"
        else 0,
        spec.get("internalTrafficPolicy") == "Local",
        spec.get("externalTrafficPolicy") == "Local",
    )
    return policy if any(policy) else None


def has_rules(service: Document) -> bool:
    """Return whether a Service needs rules. Headless Services, external names and `kubernetes` do not."""
    spec = service.get("spec") or {}
    return spec.get("type") != "ExternalName" and spec.get("clusterIP") not in ("None", API_ADDRESS)
