"""Maintains the Endpoints of each Service that has a selector.

Endpoints are deprecated, and kube-proxy does not read them. So this controller records no plans, and its
writes count as routine: the EndpointSlice controller explains the same changes.

Source: pkg/controller/endpoint/endpoints_controller.go, pkg/api/v1/endpoints/util.go (RepackSubsets).
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document, key_of, without
from ..api.resources import Endpoints, Pod, Service
from ..api.resources.endpoints import MANAGED_BY
from ..client.informer import Event
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch, own_key
from .plan import Create, Delete, Step, Update, WriteEvent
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
    with_annotations,
)

ADDRESSES_MAX = 1000
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"


class EndpointsController(Controller):
    """The keys are Services and their Endpoints, which have the same name."""

    name = "endpoints"
    source = "endpoint-controller"
    watches = (Watch("services", own_key), Watch("pods", services_of_pod))

    def __init__(self) -> None:
        self.trigger_times = TriggerTimes()
        self.written: dict[str, bool] = {}  # the keys of writes that the informer has not seen yet

    def watch_of(self, resource: str) -> Watch | None:
        return Watch(resource, self.keys_of_endpoints) if resource == "endpoints" else None

    def keys_of_endpoints(self, event: Event, cache: Cache) -> Iterable[str]:
        """Return the key after a deletion or a write of this controller, also by an earlier leader. A change
        by somebody else lasts until the Service or one of its pods changes."""
        is_own = self.written.pop(event.key, False)
        is_found = event.old is None and Endpoints(event.document).is_managed
        return (event.key,) if is_own or is_found or event.new is None else ()

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        service, current = cache.find("services", key), cache.find("endpoints", key)
        if service is None:
            self.trigger_times.forget(key)
            if current is not None:
                yield Delete("endpoints", current)
            return
        if not selects_pods(service):
            return
        selected = pods_of(service, cache)
        trigger_time, pods = self.trigger_times.advance(service, selected), reachable(selected)
        if not service["spec"].get("publishNotReadyAddresses"):
            pods = [pod for pod in pods if not Pod(pod).is_being_deleted]
        view = Service(service)
        subsets, labels = subsets_of(service, pods[:ADDRESSES_MAX]), {**labels_of(view), **MANAGED_BY}
        if current and (current.get("subsets") or [], Endpoints(current).labels) == (subsets, labels):
            return
        metadata = current["metadata"] if current else {"name": view.name, "namespace": view.namespace}
        document = with_annotations(
            {"apiVersion": "v1", "kind": "Endpoints", "metadata": {**metadata, "labels": labels}},
            {TRIGGER_TIME: trigger_time, OVER_CAPACITY: "truncated" if len(pods) > ADDRESSES_MAX else None},
        )
        if subsets:
            document["subsets"] = subsets
        self.written[key] = True
        yield (Update if current else Create)("endpoints", document)

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | None:
        if not isinstance(step, Update):
            return None
        message = f"Failed to update endpoint {key_of(step.document)}: {message}"
        return WriteEvent(step.document, "Warning", "FailedToUpdateEndpoint", message)


def subsets_of(service: Document, pods: list[Document]) -> list[Document]:
    """Return the subsets for these pods. Ports that have the same pods share a subset."""
    if not service["spec"].get("ports"):
        return [addresses_of(service, pods)] if pods else []
    pods_by_port: dict[tuple[tuple[str, object], ...], list[Document]] = {}
    for ports, group in by_ports(service, pods):
        for port in ports:
            named = port if port["name"] else without(port, "name")
            pods_by_port.setdefault(tuple(named.items()), []).extend(group)
    subsets: dict[tuple[str, ...], Document] = {}
    for fields, group in pods_by_port.items():
        charge(1 + len(group) // 5)
        members = tuple(sorted(map(key_of, group)))
        if members not in subsets:
            subsets[members] = {**addresses_of(service, group), "ports": []}
        subsets[members]["ports"].append(dict(fields))
    return list(subsets.values())


def addresses_of(service: Document, pods: list[Document]) -> Document:
    """Return `addresses` and `notReadyAddresses` of a subset."""
    found: Document = {}
    for pod in sorted(pods, key=Pod.ip.of):
        is_ready = Pod(pod).is_ready or service["spec"].get("publishNotReadyAddresses")
        address = {"ip": Pod(pod).ip, **identity_of(pod, service)}
        found.setdefault("addresses" if is_ready else "notReadyAddresses", []).append(address)
    return found
