"""Copies the Endpoints of Services without a selector into EndpointSlices, which kube-proxy reads.

Source: pkg/controller/endpointslicemirroring (reconciler.go, utils.go), v1.34.
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document
from ..api.resources import Endpoints
from ..client.informer import Event
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch, service_of
from .plan import Step, Why
from .service_pods import TRIGGER_TIME
from .slice_packing import MANAGED_BY_LABEL, Group, Template, managed_slices, slice_steps

MIRRORED_BY = "endpointslicemirroring-controller.k8s.io"
SKIP_LABEL = "endpointslice.kubernetes.io/skip-mirror"
ADDRESSES_MAX = 1000  # --mirroring-max-endpoints-per-subset
NOT_COPIED = (TRIGGER_TIME, "kubectl.kubernetes.io/last-applied-configuration")


def is_mirrored(key: str, cache: Cache) -> bool:
    """Return whether a Service has no selector, and Endpoints that may be copied."""
    endpoints, service = cache.find("endpoints", key), cache.find("services", key)
    return (
        service is not None
        and endpoints is not None
        and not service["spec"].get("selector")
        and Endpoints(endpoints).labels.get(SKIP_LABEL) != "true"
    )


def with_copies(event: Event, cache: Cache) -> Iterable[str]:
    """Return the Service of a changed object, if it has or needs copies."""
    keys = service_of(event.document) if "addressType" in event.document else (event.key,)
    return [key for key in keys if is_mirrored(key, cache) or managed_slices(key, MIRRORED_BY, cache)]


def mirrored(endpoints: Endpoints) -> list[Group]:
    """Return the addresses of all subsets, grouped by their ports and their IP family."""
    groups: dict[tuple[str, str], Group] = {}
    for subset in endpoints.subsets:
        ports = [{"name": "", "protocol": "TCP", **port} for port in subset.get("ports") or ()]
        found: list[Document] = [
            {"addresses": [address["ip"]], "conditions": {"ready": is_ready}}
            | {name: address[name] for name in ("hostname", "nodeName", "targetRef") if name in address}
            for field, is_ready in (("addresses", True), ("notReadyAddresses", False))
            for address in subset.get(field) or ()
        ]
        charge(len(found) + len(ports))
        key = repr(ports)
        for endpoint in found[:ADDRESSES_MAX]:
            family = "IPv6" if ":" in endpoint["addresses"][0] else "IPv4"
            groups.setdefault((family, key), Group([], ports, family)).endpoints.append(endpoint)
    return list(groups.values())


class EndpointSliceMirroringController(Controller):
    """The keys are Services and their Endpoints, which have the same name."""

    name = "endpointslicemirroring"
    source = "endpoint-slice-mirroring-controller"
    watches = (
        Watch("endpoints", with_copies),
        Watch("services", with_copies),
        Watch("endpointslices", with_copies),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        view = Endpoints(cache.find("endpoints", key) or {"metadata": {}})
        groups = mirrored(view) if is_mirrored(key, cache) else []
        template = Template(
            view,
            {**view.labels, MANAGED_BY_LABEL: MIRRORED_BY},
            {name: value for name, value in view.annotations.items() if name not in NOT_COPIED},
            ADDRESSES_MAX,
        )
        steps = slice_steps(template, managed_slices(key, MIRRORED_BY, cache), groups)
        if steps:
            count = sum(len(group.endpoints) for group in groups)
            addresses = "1 address" if count == 1 else f"{count} addresses"
            yield Why(f"Endpoints {key} have {addresses}: their controller updates the EndpointSlices")
            yield from steps
