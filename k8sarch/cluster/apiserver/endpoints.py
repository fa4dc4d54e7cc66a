"""Computes the Endpoints of the Services that have a selector.

Source: pkg/controller/endpoint/endpoints_controller.go.

Simplified: upstream, a controller writes these objects, which are deprecated since v1.33. Here the API server
computes them from the EndpointSlices for every get and list. They cannot be watched.
"""

from collections.abc import Iterator

from ..api.document import Document, key_of
from ..api.resources import Service
from ..api.resources.endpointslice import SERVICE_NAME
from ..api.resources.service import API_ADDRESS
from ..kernel.cost import charge
from .watch_cache import Cached, Selection, WatchCache

MANAGED_BY = {"endpoints.kubernetes.io/managed-by": "endpoint-controller"}
NOT_MIRRORED = {"endpointslice.kubernetes.io/skip-mirror": "true"}  # of `kubernetes`, which has its own slice


def computed_endpoints(cache: WatchCache, selection: Selection) -> Iterator[tuple[str, Cached]]:
    """Yield the key and the Endpoints of every selected Service with a selector, and of `kubernetes`."""
    slices: dict[str, list[Document]] = {}
    for document in cache.all("endpointslices"):
        if document["addressType"] != "IPv4":
            continue
        name = (document["metadata"].get("labels") or {}).get(SERVICE_NAME)
        slices.setdefault(f"{document['metadata']['namespace']}/{name}", []).append(document)
    for service in cache.all("services"):
        if service["spec"].get("selector") or service["spec"].get("clusterIP") == API_ADDRESS:
            key = key_of(service)
            if selection.takes(endpoints_of(Service(service), [])):
                yield key, Cached(endpoints_of(Service(service), slices.get(key, [])), ())


def endpoints_of(service: Service, slices: list[Document]) -> Document:
    """Return the Endpoints of a Service."""
    charge(8 + len(service.labels) // 20)
    versions = [int(each["metadata"]["resourceVersion"]) for each in (service.document, *slices)]
    return {
        "apiVersion": "v1",
        "kind": "Endpoints",
        "metadata": {
            "name": service.name,
            "namespace": service.namespace,
            "uid": service.uid,
            "resourceVersion": str(max(versions)),
            "creationTimestamp": service.creation_timestamp,
            "labels": {**service.labels, **MANAGED_BY} if service.selector else NOT_MIRRORED,
        },
        "subsets": [
            subset_of(each)
            for each in slices
            if each.get("endpoints") and (each.get("ports") or not service.ports)
        ],
    }


def subset_of(endpoint_slice: Document) -> Document:
    """Return the endpoints of a slice as a subset."""
    subset: Document = {"addresses": [], "notReadyAddresses": []}
    for endpoint in endpoint_slice["endpoints"]:
        charge(3 * len(endpoint["addresses"]))
        is_ready = (endpoint.get("conditions") or {}).get("ready", True)
        about = {key: endpoint[key] for key in ("hostname", "nodeName", "targetRef") if key in endpoint}
        subset["addresses" if is_ready else "notReadyAddresses"] += [
            {"ip": address, **about} for address in endpoint["addresses"]
        ]
    found = {key: sorted(addresses, key=ip_of) for key, addresses in subset.items() if addresses}
    ports = [
        {key: value for key, value in port.items() if value != ""}
        for port in endpoint_slice.get("ports") or ()
        if port.get("port")
    ]
    return {**found, "ports": ports} if ports else found


def ip_of(address: Document) -> tuple[int, ...]:
    """Sort key: the address as numbers."""
    return tuple(int(part) for part in address["ip"].split("."))
