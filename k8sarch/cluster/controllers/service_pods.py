"""What the controllers of Endpoints and of EndpointSlices have in common: the pods and ports of a Service,
and the time of the change that they report.

Source: staging/src/k8s.io/endpointslice/util (controller_utils.go, trigger_time_tracker.go).
"""

from collections.abc import Iterable

from ..api.conditions import find_condition
from ..api.document import Document, get, key_of, merged
from ..api.resources import Pod, Service
from ..api.selectors import has_labels
from ..client.informer import Event
from ..kernel.cost import charge
from .controller import Cache

HEADLESS_LABEL = "service.kubernetes.io/headless"
TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time"


def services_of_pod(event: Event, cache: Cache) -> Iterable[str]:
    """Return the Services that select or selected the pod, if a field changed that appears in an endpoint."""
    old, new = event.old, event.new
    if old is not None and new is not None and endpoint_fields(old) == endpoint_fields(new):
        return ()
    services = cache.group("services", "namespace", event.document["metadata"]["namespace"])
    return [
        key
        for key, service in services.items()
        if (new is not None and is_selected(service, new)) or (old is not None and is_selected(service, old))
    ]


def endpoint_fields(pod: Document) -> tuple[object, ...]:
    """Return the fields of a pod that appear in an endpoint."""
    view = Pod(pod)
    return view.ip, view.is_ready, view.is_being_deleted, view.phase, view.node_name, view.labels


def is_selected(service: Document, pod: Document) -> bool:
    """Return whether the Service's selector matches the pod."""
    selector = service["spec"].get("selector")
    return bool(selector) and has_labels(pod["metadata"].get("labels"), selector)


def selects_pods(service: Document) -> bool:
    """Return whether controllers find the endpoints of the Service. Otherwise that is left to its owner."""
    return bool(service["spec"].get("selector")) and service["spec"].get("type") != "ExternalName"


def pods_of(service: Document, cache: Cache) -> list[Document]:
    """Return the selected pods, sorted by name."""
    pods = cache.group("pods", "namespace", service["metadata"]["namespace"]).values()
    return sorted((pod for pod in pods if is_selected(service, pod)), key=key_of)


def reachable(pods: list[Document]) -> list[Document]:
    """Return the pods that have an address and have not ended."""
    return [pod for pod in pods if Pod(pod).ip and not Pod(pod).is_terminal]


def labels_of(service: Service) -> dict[str, str]:
    """Return the labels that the Endpoints and the slices of a Service inherit."""
    labels = {key: value for key, value in service.labels.items() if key != HEADLESS_LABEL}
    return {**labels, HEADLESS_LABEL: ""} if service.cluster_ip == "None" else labels


def identity_of(pod: Document, service: Document) -> Document:
    """Return the fields of an endpoint that say which pod it is."""
    view, spec = Pod(pod), pod["spec"]
    found: Document = {
        "nodeName": view.node_name,
        "targetRef": {"kind": "Pod", "namespace": view.namespace, "name": view.name, "uid": view.uid},
    }
    if spec.get("hostname") and spec.get("subdomain") == service["metadata"]["name"]:
        found["hostname"] = spec["hostname"]
    return found


def by_ports(service: Document, pods: list[Document]) -> list[tuple[list[Document], list[Document]]]:
    """Return each set of target ports, and the pods that have it."""
    if not any(isinstance(port.get("targetPort"), str) for port in service["spec"].get("ports") or ()):
        return [(target_ports(service, pods[0]), pods)] if pods else []
    groups: dict[str, tuple[list[Document], list[Document]]] = {}
    for pod in pods:
        ports = target_ports(service, pod)
        groups.setdefault(repr(ports), (ports, []))[1].append(pod)
    return list(groups.values())


def target_ports(service: Document, pod: Document) -> list[Document]:
    """Return the Service's target ports in a pod, without the named ports that the pod lacks."""
    ports = []
    for port in service["spec"].get("ports") or ():
        charge(2)
        target, protocol = port.get("targetPort", port["port"]), port.get("protocol", "TCP")
        number = named_port(pod, target, protocol) if isinstance(target, str) else target
        if number is not None:
            application = {"appProtocol": port["appProtocol"]} if port.get("appProtocol") else {}
            ports.append({"name": port.get("name", ""), "port": number, "protocol": protocol, **application})
    return ports


def named_port(pod: Document, name: str, protocol: str) -> int | None:
    """Return the number of a port of a container or of a sidecar, or None."""
    sidecars = [each for each in get(pod, "spec.initContainers", ()) if each.get("restartPolicy") == "Always"]
    for container in (*pod["spec"]["containers"], *sidecars):
        charge(len(container.get("ports") or ()) // 5)
        for port in container.get("ports") or ():
            if port.get("name") == name and port.get("protocol", "TCP") == protocol:
                return port["containerPort"]
    return None


class TriggerTimes:
    """Finds the time of the earliest change that a write of endpoints reports. With it, kube-proxy measures
    how long a change takes to reach its rules."""

    def __init__(self) -> None:
        # Service → pod → the time and status of its condition Ready; two changes can share a second
        self.seen: dict[str, dict[str, tuple[str, str]]] = {}

    def advance(self, service: Document, pods: list[Document]) -> str | None:
        """Return the earliest change of readiness since the last call, or the creation of a new Service."""
        times = {
            pod["metadata"]["name"]: (ready["lastTransitionTime"], ready.get("status", ""))
            for pod in pods
            if (ready := find_condition(pod, "Ready")) and ready.get("lastTransitionTime")
        }
        before, self.seen[key_of(service)] = self.seen.get(key_of(service)), times
        if before is None:
            return service["metadata"]["creationTimestamp"]
        return min((state[0] for name, state in times.items() if state != before.get(name)), default=None)

    def forget(self, service: str) -> None:
        self.seen.pop(service, None)


def with_annotations(document: Document, changes: dict[str, str | None]) -> Document:
    """Return the object with these annotations. None removes one."""
    metadata = dict(document["metadata"])
    if annotations := merged(metadata.pop("annotations", None) or {}, changes):
        metadata["annotations"] = annotations
    return {**document, "metadata": metadata}
