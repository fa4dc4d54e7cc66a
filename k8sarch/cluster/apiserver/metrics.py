"""The Metrics API, metrics.k8s.io: how much CPU and memory pods and nodes use.

In a real cluster the API server forwards these requests to metrics-server, an add-on that asks every kubelet
every 15 seconds. Its lists lack nodes and pods that it has not measured yet.
Source: kubernetes-sigs/metrics-server `pkg/api/pod.go`, `pkg/api/node.go`.
Simplified: there is no metrics-server. The API server asks the kubelets for each request, and waits for their
answers for at most one second.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document
from ..api.errors import MethodNotAllowed, NotFound
from ..api.resource import Resource
from ..api.times import timestamp
from ..kernel.clock import Instant, seconds
from .kubelet_messages import Measure, Measured, Usage
from .messages import Response
from .operation import Operation
from .reads import selection_of

if TYPE_CHECKING:
    from .server import APIServer


SCRAPE_TIMEOUT = seconds(1)
PERIOD = seconds(15)  # --metric-resolution


class NodeMetrics(Resource):
    """What a node uses."""

    api_version, kind, plural, singular = "metrics.k8s.io/v1beta1", "NodeMetrics", "nodes.metrics.k8s.io", ""
    namespaced = False
    verbs = ("get", "list")


class PodMetrics(Resource):
    """What the containers of a pod use."""

    api_version, kind, plural, singular = "metrics.k8s.io/v1beta1", "PodMetrics", "pods.metrics.k8s.io", ""
    verbs = ("get", "list")


METRICS: dict[str, type[Resource]] = {kind.plural: kind for kind in (NodeMetrics, PodMetrics)}


class PendingScrape:
    """A request that waits for the answers of kubelets. `measured`: node → answer."""

    __slots__ = ("operation", "nodes", "measured")

    def __init__(self, operation: Operation, nodes: list[str]) -> None:
        self.operation = operation
        self.nodes = nodes
        self.measured: dict[str, Measured] = {}


class Metrics:
    """The requests for metrics that one API server is processing."""

    def __init__(self, server: APIServer) -> None:
        self.server = server
        self.gathering: dict[int, PendingScrape] = {}

    def begin(self, operation: Operation) -> None:
        """Ask the kubelets of all nodes that the request concerns. Raises StatusError."""
        request, server = operation.request, self.server
        if request.verb not in operation.kind.verbs or request.subresource:
            raise MethodNotAllowed(request.resource, request.verb)
        is_about_nodes = operation.kind is NodeMetrics
        nodes = list(
            dict.fromkeys(
                document["metadata"]["name"] if is_about_nodes else document["spec"].get("nodeName", "")
                for document in self.selected(operation)
            )
        )
        scrape = PendingScrape(operation, [node for node in nodes if node])
        number = server.next_id()
        self.gathering[number] = scrape
        for node in scrape.nodes:
            server.send(f"{node}/kubelet", Measure(number), operation.because)
        server.after(SCRAPE_TIMEOUT if scrape.nodes else 0, self.finish, number, operation.because)

    def selected(self, operation: Operation) -> list[Document]:
        """The nodes or pods that the request selects, in the order of their keys."""
        request = operation.request
        selection = selection_of(request, operation.kind)
        plural = operation.kind.plural.partition(".")[0]
        return [cached.document for _, cached in self.server.cache.selected(plural, selection)]

    def measured(self, answer: Measured, sender: str) -> None:
        """A kubelet has answered. After the last answer, answer the client."""
        scrape = self.gathering.get(answer.id)
        if scrape is not None:
            scrape.measured[sender.partition("/")[0]] = answer
            if len(scrape.measured) == len(scrape.nodes):
                self.finish(answer.id)

    def finish(self, number: int) -> None:
        """Answer the client with the measurements so far."""
        scrape = self.gathering.pop(number, None)
        if scrape is None:
            return
        operation, server = scrape.operation, self.server
        request, kind = operation.request, operation.kind
        at = server.now // PERIOD * PERIOD
        items = [
            {**item_header(kind, document, at), **usage}
            for document in self.selected(operation)
            if (usage := usage_in(scrape.measured, kind, document))
        ]
        if not request.name:
            body: Document = {"kind": f"{kind.kind}List", "apiVersion": kind.api_version, "metadata": {}}
            server.answer(
                operation.client, Response(request.id, 200, {**body, "items": items}), operation.because
            )
        elif items:
            server.answer(operation.client, Response(request.id, 200, items[0]), operation.because)
        else:
            key = f"{request.namespace}/{request.name}" if kind.namespaced else request.name
            server.fail(operation, NotFound(f"{kind.kind.lower()}.metrics.k8s.io", key))


def item_header(kind: type[Resource], document: Document, at: Instant) -> Document:
    """The fields of an item besides its usage. `at`: when it was measured."""
    copied_fields = ("name", "namespace", "labels")
    metadata = {key: value for key, value in document["metadata"].items() if key in copied_fields}
    return {
        "kind": kind.kind,
        "apiVersion": kind.api_version,
        "metadata": {**metadata, "creationTimestamp": timestamp(at)},
        "timestamp": timestamp(at),
        "window": f"{PERIOD // 1_000_000}s",
    }


def usage_in(measured: dict[str, Measured], kind: type[Resource], document: Document) -> Document:
    """The usage of a node or pod, or {} if no kubelet has reported it."""
    if kind is NodeMetrics:
        answer = measured.get(document["metadata"]["name"])
        return {"usage": quantities(answer.node)} if answer else {}
    answer = measured.get(document["spec"].get("nodeName", ""))
    containers = answer.pods.get(document["metadata"]["uid"]) if answer else None
    if not containers:
        return {}
    return {"containers": [{"name": name, "usage": quantities(usage)} for name, usage in containers.items()]}


def quantities(usage: Usage) -> dict[str, str]:
    """The usage as quantities."""
    return {"cpu": f"{usage.cpu}n", "memory": f"{usage.memory // 1024}Ki"}
