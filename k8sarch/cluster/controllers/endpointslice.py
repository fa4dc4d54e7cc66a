"""Maintains the EndpointSlices of each Service that has a selector.

Source: pkg/controller/endpointslice, staging/src/k8s.io/endpointslice (reconciler.go, utils.go, trafficdist),
v1.34.
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document, get
from ..api.resources import Pod, Service
from ..client.informer import Event
from ..kernel.clock import seconds
from .controller import Cache, Controller, Watch, own_key, service_of
from .plan import Create, Requeue, Step, Why
from .service_pods import (
    TRIGGER_TIME,
    TriggerTimes,
    by_ports,
    identity_of,
    labels_of,
    pods_of,
    reachable,
    selects_pods,
    services_of_pod,
)
from .slice_packing import MANAGED_BY_LABEL, Group, Template, managed_slices, slice_steps

ENDPOINTS_MAX = 100  # --max-endpoints-per-slice
SLICE_CHANGE_DELAY = seconds(1)  # endpointSliceChangeMinSyncDelay
MANAGED_BY = "endpointslice-controller.k8s.io"
ZONE_LABEL = "topology.kubernetes.io/zone"


def services_of_slice(event: Event, cache: Cache) -> Iterable[str]:
    """Return the Service of a changed slice, and the one that it had before."""
    return dict.fromkeys(key for version in (event.old, event.new) if version for key in service_of(version))


def endpoint_of(pod: Document, service: Document, cache: Cache) -> Document:
    """Return the endpoint for a pod."""
    view = Pod(pod)
    publishes_all = service["spec"].get("publishNotReadyAddresses", False)
    endpoint: Document = {
        "addresses": [view.ip],
        "conditions": {
            "ready": publishes_all or (view.is_ready and not view.is_being_deleted),
            "serving": view.is_ready,
            "terminating": view.is_being_deleted,
        },
        **identity_of(pod, service),
    }
    zone = get(cache.find("nodes", view.node_name) or {}, ("metadata", "labels", ZONE_LABEL))
    if zone is not None:
        endpoint["zone"] = zone
    hints = hints_of(service["spec"].get("trafficDistribution"), view.node_name, zone)
    if hints and endpoint["conditions"]["ready"]:
        endpoint["hints"] = hints
    return endpoint


def hints_of(distribution: str | None, node: str, zone: str | None) -> Document:
    """Return the hints that tell kube-proxy which nodes should prefer an endpoint."""
    hints = {"forZones": [{"name": zone}]} if distribution and zone else {}
    return {**hints, "forNodes": [{"name": node}]} if distribution == "PreferSameNode" else hints


class EndpointSliceController(Controller):
    """The keys are Services."""

    name = "endpointslice"
    source = "endpoint-slice-controller"
    watches = (
        Watch("services", own_key),
        Watch("pods", services_of_pod),
        Watch("endpointslices", services_of_slice),
    )

    def __init__(self) -> None:
        self.trigger_times = TriggerTimes()

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        service = cache.find("services", key)
        if service is None:
            self.trigger_times.forget(key)  # the garbage collector deletes the slices
            return
        if "deletionTimestamp" in service["metadata"] or not selects_pods(service):
            return
        view, pods = Service(service), pods_of(service, cache)
        template = Template(
            view,
            {**labels_of(view), MANAGED_BY_LABEL: MANAGED_BY},
            {TRIGGER_TIME: self.trigger_times.advance(service, pods)},
            ENDPOINTS_MAX,
        )
        groups = [
            Group([endpoint_of(pod, service, cache) for pod in group], ports)
            for ports, group in by_ports(service, reachable(pods))
        ]
        slices = managed_slices(key, MANAGED_BY, cache)
        # An empty slice shows that the controller has seen the Service.
        steps = slice_steps(template, slices, groups or [Group([], [])])
        if steps:
            endpoints = [endpoint for group in groups for endpoint in group.endpoints]
            ready = sum(endpoint["conditions"]["ready"] for endpoint in endpoints)
            was = [endpoint for document in slices for endpoint in document.get("endpoints") or ()]
            was_ready = sum((endpoint.get("conditions") or {}).get("ready", True) for endpoint in was)
            yield Why(
                f"Service {key} now has {ready} ready of {len(endpoints)} endpoints",
                compared=(
                    ("endpoints", str(len(endpoints)), str(len(was))),
                    ("of them ready", str(ready), str(was_ready)),
                ),
            )
            yield from steps
        if any(isinstance(step, Create) for step in steps):
            # Upstream takes a new slice for somebody else's change if its event overtakes the response.
            yield Requeue(SLICE_CHANGE_DELAY)
