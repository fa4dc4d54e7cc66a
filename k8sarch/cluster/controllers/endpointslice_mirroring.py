"""Copies the Endpoints of Services without a selector into EndpointSlices, which kube-proxy reads.

Source: pkg/controller/endpointslicemirroring (reconciler.go, utils.go), v1.34.

Simplified: only IPv4 addresses are copied.
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document
from ..api.resources import Endpoints
from ..client.informer import Event
from .controller import Cache, Controller, Watch, itself, service_of
from .endpointslice import MANAGED_BY_LABEL, Content, slice_steps
from .plan import Step, Why

MIRRORED_BY = "endpointslicemirroring-controller.k8s.io"
SKIP_LABEL = "endpointslice.kubernetes.io/skip-mirror"
ADDRESSES_MAX = 1000  # --mirroring-max-endpoints-per-subset


def with_endpoints(event: Event, cache: Cache) -> Iterable[str]:
    """Return the key of a changed Service, or of the Service of a changed slice, if it has Endpoints."""
    document = event.document
    keys = service_of(document) if "addressType" in document else (event.key,)
    return [key for key in keys if cache.find("endpoints", key) is not None]


def mirrored(endpoints: Document) -> list[Content]:
    """Return the endpoints and ports of each slice: one for each subset."""
    slices = []
    for subset in endpoints.get("subsets") or ():
        found = [
            {"addresses": [address["ip"]], "conditions": {"ready": is_ready}}
            | {key: address[key] for key in ("hostname", "nodeName", "targetRef") if key in address}
            for field, is_ready in (("addresses", True), ("notReadyAddresses", False))
            for address in subset.get(field) or ()
        ]
        ports = [{"name": "", "protocol": "TCP", **port} for port in subset.get("ports") or ()]
        slices.append((found[:ADDRESSES_MAX], ports))
    return slices


class EndpointSliceMirroringController(Controller):
    """The keys are Services and their Endpoints, which have the same name."""

    name = "endpointslicemirroring"
    source = "endpoint-slice-mirroring-controller"
    watches = (
        Watch("endpoints", itself),
        Watch("services", with_endpoints),
        Watch("endpointslices", with_endpoints),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        endpoints, service = cache.find("endpoints", key), cache.find("services", key)
        view = Endpoints(endpoints or {"metadata": {}})
        is_copied = (
            service is not None
            and not service["spec"].get("selector")
            and view.labels.get(SKIP_LABEL) != "true"
        )
        wanted = mirrored(view.document) if is_copied else []
        slices = [
            document
            for document in cache.group("endpointslices", "service", key).values()
            if (document["metadata"].get("labels") or {}).get(MANAGED_BY_LABEL) == MIRRORED_BY
        ]
        steps = slice_steps(view, MIRRORED_BY, slices, wanted)
        if steps:
            count = sum(len(found) for found, _ in wanted)
            addresses = "1 address" if count == 1 else f"{count} addresses"
            yield Why(f"Endpoints {key} have {addresses}: their controller updates the EndpointSlices")
            yield from steps
