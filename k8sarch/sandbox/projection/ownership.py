"""Draws the API objects that own a thing and that it owns. The boxes link back to the things.

Solid arrows are `ownerReferences` (and a pod's containers). Dashed arrows are other references: from a
Service to its EndpointSlices, from a slice to its pods, from a Node to the pods on it.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext as _

from k8sarch.cluster import Document
from k8sarch.diagrams import Box, Drawing, Line
from k8sarch.explain import ClusterView
from k8sarch.sandbox.limits import GRAPH_BOXES_MAX, GRAPH_MORE_LINES_MAX
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.pod_states import WORDS, state_of, style_of
from k8sarch.sandbox.projection.rows import truncate
from k8sarch.sandbox.protocol.requests import RequestError

RESOURCES = (
    "deployments",
    "replicasets",
    "statefulsets",
    "daemonsets",
    "cronjobs",
    "jobs",
    "pods",
    "services",
    "endpointslices",
    "nodes",
)
CONTAINERS_SHOWN = 10  # even if the drawing is full
SERVICE_NAME = "kubernetes.io/service-name"


class NothingToDraw(RequestError):
    """No API object belongs to the reference. The message is for the user."""


@dataclass
class Graph:
    """A drawing under construction. Boxes beyond GRAPH_BOXES_MAX are only counted."""

    tables: Mapping[str, Mapping[str, Any]]
    boxes: dict[str, Box] = field(default_factory=dict)
    lines: dict[tuple[str, str], Line] = field(default_factory=dict)
    left_out: set[str] = field(default_factory=set)
    grown: set[str] = field(default_factory=set)  # the objects whose dependents were added
    more_lines: int = 0  # arrows to boxes that had one already

    def put(self, resource: str, document: Document) -> bool:
        """Add a box for an object. Returns False if there was no room for it."""
        reference = _reference_of(resource, document)
        if reference in self.boxes:
            return True
        if len(self.boxes) >= GRAPH_BOXES_MAX:
            self.left_out.add(reference)
            return False
        self.boxes[reference] = self._box(resource, document, reference)
        return True

    def _box(self, resource: str, document: Document, reference: str) -> Box:
        metadata = document["metadata"]
        pod = (
            self.tables["pods"].get(f"{metadata.get('namespace')}/{metadata['name']}")
            if resource == "pods"
            else None
        )
        if pod is not None:
            message = f"{pod['app']}: {WORDS[state_of(pod)]}"
            return Box(
                _key_of(reference),
                short_name(reference),
                message,
                reference,
                style_of(pod),
                side="centre",
                shape="hexagon",
            )
        caption = f"{document.get('kind') or resource[:-1].capitalize()}{_describe_replicas(document)}"
        return Box(_key_of(reference), metadata["name"], caption, reference, "object", side="centre")

    def join(self, above: str, below: str, kind: str = "asks", message: str = "") -> None:
        """Add an arrow if both boxes are drawn, and there is room for it."""
        if (
            above not in self.boxes
            or below not in self.boxes
            or above == below
            or (above, below) in self.lines
        ):
            return
        is_further = any(head == below for _tail, head in self.lines)
        if not is_further or self.more_lines < GRAPH_MORE_LINES_MAX:
            self.more_lines += is_further
            self.lines[above, below] = Line(_key_of(above), _key_of(below), message, kind)


def _reference_of(resource: str, document: Document) -> str:
    """Return the reference of an object on the map: "pods/shop/web-x", "nodes/worker-1",
    "object/replicasets/shop/web-5cc"."""
    metadata = document["metadata"]
    place = f"{metadata['namespace']}/{metadata['name']}" if metadata.get("namespace") else metadata["name"]
    return (
        f"{resource}/{place}" if resource in ("pods", "nodes", "services") else f"object/{resource}/{place}"
    )


def _key_of(reference: str) -> str:
    """Return a name that is valid in DOT, where a colon would be a port."""
    return "".join(char if char.isalnum() else "_" for char in reference)


def _describe_replicas(document: Document) -> str:
    """Return how many replicas are ready and desired, if the object has replicas."""
    wanted, ready = (
        document.get("spec", {}).get("replicas"),
        document.get("status", {}).get("readyReplicas", 0),
    )
    return f", {ready} of {wanted} ready" if wanted is not None else ""


def draw_ownership(view: ClusterView, tables: Mapping[str, Mapping[str, Any]], reference: str) -> Drawing:
    """Draw the objects around `reference`. Raises NothingToDraw if no object of the cluster has this
    reference."""
    documents = {resource: view.objects(resource) for resource in RESOURCES}
    if "/kube-system/" not in reference:
        documents["pods"] = view.shown("pods")
    by_uid = {
        document["metadata"]["uid"]: (name, document)
        for name, group in documents.items()
        for document in group
    }
    dependents: dict[str, list[tuple[str, Document]]] = {}
    for resource, document in by_uid.values():
        for owner in document["metadata"].get("ownerReferences", ()):
            dependents.setdefault(owner["uid"], []).append((resource, document))
    wanted = reference.replace("machines/", "nodes/", 1) if reference.startswith("machines/") else reference
    subject = next((pair for pair in by_uid.values() if _reference_of(*pair) == wanted), None)
    if subject is None:
        raise NothingToDraw(_("No object in the cluster matches {reference}.").format(reference=reference))
    graph = Graph(tables)
    graph.put(*subject)
    for root in _find_roots(subject, by_uid):
        _add_dependents(graph, root, dependents)
    _add_references(graph, subject, documents)
    if subject[0] == "pods":
        _add_containers(graph, subject[1])
    name = graph.boxes[wanted].name
    message = _("{count} objects; solid arrows mean “owns”, dashed “refers to”.").format(
        count=len(graph.boxes)
    )
    more = _(" {count} more are not drawn.").format(count=len(graph.left_out)) if graph.left_out else ""
    title = _("What owns {name}, and what it owns").format(name=name)
    return Drawing(
        title,
        message + more,
        tuple(graph.boxes.values()),
        tuple(graph.lines.values()),
        direction="LR",
        gap=(14, 34),
    )


def _find_roots(
    subject: tuple[str, Document], by_uid: Mapping[str, tuple[str, Document]]
) -> Iterable[tuple[str, Document]]:
    """Return the topmost owners, or the object itself if it has no owner. Owners may form a cycle."""
    roots, waiting, seen = [], [subject], {subject[1]["metadata"]["uid"]}
    while waiting:
        resource, document = current = waiting.pop()
        owners = [
            owner["uid"]
            for owner in document["metadata"].get("ownerReferences", ())
            if owner["uid"] in by_uid
        ]
        if not owners or resource == "endpointslices":
            roots.append(current)
            continue
        waiting += [by_uid[uid] for uid in reversed(dict.fromkeys(owners)) if uid not in seen]
        seen.update(owners)
    return roots or [subject]


def _add_dependents(
    graph: Graph, top: tuple[str, Document], dependents: Mapping[str, list[tuple[str, Document]]]
) -> None:
    """Add everything that `top` owns, level by level."""
    level = [top] if graph.put(*top) else []
    while level:
        next_level = []
        for resource, document in level:
            if document["metadata"]["uid"] in graph.grown:
                continue
            graph.grown.add(document["metadata"]["uid"])
            for owned in sorted(
                dependents.get(document["metadata"]["uid"], ()), key=lambda pair: pair[1]["metadata"]["name"]
            ):
                if graph.put(*owned):
                    graph.join(_reference_of(resource, document), _reference_of(*owned))
                    next_level.append(owned)
        level = next_level


def _add_references(
    graph: Graph, subject: tuple[str, Document], documents: Mapping[str, list[Document]]
) -> None:
    """Add what the object refers to without owning it, and what refers to it."""
    resource, document = subject
    metadata = document["metadata"]
    reference = _reference_of(*subject)
    if resource == "services":
        for slice_ in documents["endpointslices"]:
            labels = slice_["metadata"].get("labels", {})
            if (
                labels.get(SERVICE_NAME) != metadata["name"]
                or slice_["metadata"]["namespace"] != metadata["namespace"]
            ):
                continue
            if graph.put("endpointslices", slice_):
                graph.join(reference, _reference_of("endpointslices", slice_))
                _add_endpoint_pods(graph, slice_, documents["pods"])
    elif resource == "endpointslices":
        _add_endpoint_pods(graph, document, documents["pods"])
    for pod in documents["pods"]:
        node_name = pod["spec"].get("nodeName")
        if resource == "nodes" and node_name == metadata["name"] and graph.put("pods", pod):
            graph.join(reference, _reference_of("pods", pod), "watches")
    if resource == "pods":
        for node in documents["nodes"]:
            if node["metadata"]["name"] == document["spec"].get("nodeName") and graph.put("nodes", node):
                graph.join(_reference_of("nodes", node), reference, "watches", _("runs it"))


def _add_endpoint_pods(graph: Graph, slice_: Document, pods: list[Document]) -> None:
    """Add the pods behind the endpoints of a slice."""
    target_uids = {endpoint.get("targetRef", {}).get("uid") for endpoint in slice_.get("endpoints") or ()}
    for pod in pods:
        if pod["metadata"]["uid"] in target_uids and graph.put("pods", pod):
            graph.join(_reference_of("endpointslices", slice_), _reference_of("pods", pod), "watches")


def _add_containers(graph: Graph, pod: Document) -> None:
    """Add the containers of a pod, each with its image."""
    above = _reference_of("pods", pod)
    for container in pod["spec"].get("containers", ()):
        name = f"{above}/{container['name']}"
        if len(graph.boxes) >= GRAPH_BOXES_MAX + CONTAINERS_SHOWN:
            graph.left_out.add(name)
            continue
        graph.boxes[name] = Box(
            _key_of(name), container["name"], truncate(container["image"]), "", "component", side="centre"
        )
        graph.join(above, name)
