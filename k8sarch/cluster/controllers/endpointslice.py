"""Maintains the EndpointSlices of each Service.

Source: pkg/controller/endpointslice, staging/src/k8s.io/endpointslice (reconciler.go, utils.go), v1.34.

Simplified: one address family; slices are filled in the order of the pods, 100 endpoints each; no topology
hints.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from ..api.document import Document, get, key_of
from ..api.resource import Resource, owner_reference
from ..api.resources import Pod, Service
from ..api.selectors import has_labels
from ..client.informer import Event
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch, itself, service_of
from .plan import Create, Delete, Step, Update, Why

ENDPOINTS_MAX = 100  # --max-endpoints-per-slice
MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by"
MANAGED_BY = "endpointslice-controller.k8s.io"
HEADLESS_LABEL = "service.kubernetes.io/headless"
ZONE_LABEL = "topology.kubernetes.io/zone"

Content = tuple[list[Document], list[Document]]  # the endpoints and ports of a slice


def services_of_pod(event: Event, cache: Cache) -> Iterable[str]:
    """Return the Services that select or selected the pod, if a field changed that appears in an endpoint."""
    old, new = event.old, event.new
    if old is not None and new is not None and endpoint_fields(old) == endpoint_fields(new):
        return ()
    pod = new or old
    assert pod is not None, "an event has at least one version"
    return [
        key
        for key, service in cache.group("services", "namespace", pod["metadata"]["namespace"]).items()
        if (new is not None and is_selected(service, new)) or (old is not None and is_selected(service, old))
    ]


def services_of_slice(event: Event, cache: Cache) -> Iterable[str]:
    """Return the Service of a changed slice."""
    document = event.document
    return service_of(document)


def endpoint_fields(pod: Document) -> tuple[object, ...]:
    """Return the fields of a pod that appear in an endpoint."""
    view = Pod(pod)
    return view.ip, view.is_ready, view.is_being_deleted, view.phase, view.node_name, view.labels


def is_selected(service: Document, pod: Document) -> bool:
    """Return whether the Service's selector matches the pod."""
    selector = service["spec"].get("selector")
    return bool(selector) and has_labels(pod["metadata"].get("labels"), selector)


def is_managed(endpoint_slice: Document) -> bool:
    """Return whether this controller manages the slice. Others are left unchanged."""
    return endpoint_slice["metadata"].get("labels", {}).get(MANAGED_BY_LABEL) == MANAGED_BY


def endpoint_of(pod: Document, service: Document, cache: Cache) -> Document:
    """Return the endpoint for a pod."""
    view = Pod(pod)
    node = cache.find("nodes", view.node_name)
    zone = None if node is None else (node["metadata"].get("labels") or {}).get(ZONE_LABEL)
    publishes_all = service["spec"].get("publishNotReadyAddresses", False)
    endpoint: dict[str, Any] = {
        "addresses": [view.ip],
        "conditions": {
            "ready": publishes_all or (view.is_ready and not view.is_being_deleted),
            "serving": view.is_ready,
            "terminating": view.is_being_deleted,
        },
        "nodeName": view.node_name,
        "targetRef": {"kind": "Pod", "namespace": view.namespace, "name": view.name, "uid": view.uid},
    }
    if zone is not None:
        endpoint["zone"] = zone
    spec = pod["spec"]
    if spec.get("hostname") and spec.get("subdomain") == service["metadata"]["name"]:
        endpoint["hostname"] = spec["hostname"]
    return endpoint


def slice_ports(service: Document, pod: Document | None) -> list[Document]:
    """Return the Service's target ports. Named ports are looked up in the pod, and left out if it has none of
    that name and protocol."""
    ports = []
    for port in service["spec"].get("ports") or ():
        target = port.get("targetPort", port["port"])
        charge(2)
        if isinstance(target, str):
            charge(sum(len(each.get("ports") or ()) for each in get(pod or {}, "spec.containers", ())) // 5)
            target = next(
                (
                    each["containerPort"]
                    for container in (get(pod, "spec.containers", ()) if pod else ())
                    for each in container.get("ports") or ()
                    if each.get("name") == target
                    and each.get("protocol", "TCP") == port.get("protocol", "TCP")
                ),
                None,
            )
        if target is not None:
            ports.append(
                {"name": port.get("name", ""), "port": target, "protocol": port.get("protocol", "TCP")}
            )
    return ports


def divided(service: Document, pods: list[Document], cache: Cache) -> list[Content]:
    """Return the endpoints and ports of each slice. Pods with different port numbers are in different
    slices. Without pods, there is one slice without ports."""
    if not pods:
        return [([], [])]
    has_names = any(isinstance(port.get("targetPort"), str) for port in service["spec"].get("ports") or ())
    if not has_names:
        groups = [(slice_ports(service, None), pods)]
    else:
        by_ports: dict[str, Content] = {}
        for pod in pods:
            ports = slice_ports(service, pod)
            by_ports.setdefault(repr(ports), (ports, []))[1].append(pod)
        groups = [by_ports[ports] for ports in sorted(by_ports)]
    return [
        ([endpoint_of(pod, service, cache) for pod in group[place : place + ENDPOINTS_MAX]], ports)
        for ports, group in groups
        for place in range(0, len(group), ENDPOINTS_MAX)
    ]


class EndpointSliceController(Controller):
    """The keys are Services."""

    name = "endpointslice"
    source = "endpoint-slice-controller"
    watches = (
        Watch("services", itself),
        Watch("pods", services_of_pod),
        Watch("endpointslices", services_of_slice),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        service = cache.find("services", key)
        if service is None or "deletionTimestamp" in service["metadata"]:
            return
        if not service["spec"].get("selector"):
            # the garbage collector deletes the slices of a deleted Service
            return
        namespace = service["metadata"]["namespace"]
        pods = [
            pod
            for pod in cache.group("pods", "namespace", namespace).values()
            if Pod(pod).ip and not Pod(pod).is_terminal and is_selected(service, pod)
        ]
        parts = divided(service, sorted(pods, key=key_of), cache)
        slices = [
            document
            for document in cache.group("endpointslices", "service", key).values()
            if "deletionTimestamp" not in document["metadata"] and is_managed(document)
        ]
        slices.sort(key=key_of)
        steps = slice_steps(Service(service), MANAGED_BY, slices, parts)
        if steps:
            endpoints = [endpoint for part, _ in parts for endpoint in part]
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


def slice_steps(
    owner: Resource, managed_by: str, slices: list[Document], wanted: list[Content]
) -> list[Step]:
    """Return the steps that give the slices of `owner`, a Service or its Endpoints, the wanted contents."""
    steps: list[Step] = []
    for place, (endpoints, ports) in enumerate(wanted):
        if place >= len(slices):
            steps.append(Create("endpointslices", new_slice(owner, managed_by, endpoints, ports)))
        elif slices[place].get("endpoints") != endpoints or slices[place].get("ports") != ports:
            steps.append(Update("endpointslices", {**slices[place], "endpoints": endpoints, "ports": ports}))
    steps.extend(Delete("endpointslices", document) for document in slices[len(wanted) :])
    return steps


def new_slice(owner: Resource, managed_by: str, endpoints: list[Document], ports: list[Document]) -> Document:
    """Return a new slice with the labels of its owner."""
    labels = {**owner.labels, "kubernetes.io/service-name": owner.name, MANAGED_BY_LABEL: managed_by}
    if isinstance(owner, Service) and owner.cluster_ip == "None":
        labels[HEADLESS_LABEL] = ""
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {
            "generateName": f"{owner.name}-",
            "namespace": owner.namespace,
            "labels": labels,
            "ownerReferences": [owner_reference(owner)],
        },
        "addressType": "IPv4",
        "endpoints": endpoints,
        "ports": ports,
    }
