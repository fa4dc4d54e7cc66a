"""Forwards requests for logs, commands and ports of a pod to the kubelet of its node.

The API server has no access to containers. If the kubelet is down, the logs of its pods cannot be read.
Source: `pkg/registry/core/pod/strategy.go` (LogLocation, streamLocation),
`pkg/registry/core/pod/rest/log.go` and `subresources.go`.
Simplified: the output of a command is sent when the command ends or waits for input. When a kubelet ends
while one of its logs is followed, the API server notices that within five seconds. Requests to `proxy` also
go through the kubelet; a real API server connects to the pod.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from ..api.document import Document, get, key_of
from ..api.errors import BackendError, BadRequest, NotFound, ServiceUnavailable, StatusError
from ..etcd.messages import Range, RangeReply
from ..kernel.clock import seconds
from . import storage
from .kubelet_messages import EndRequest, ForwardPort, KubeletAnswer, ReadLog, RunCommand, StillRuns
from .log_options import is_true, log_options
from .messages import Response, WatchEnded, WatchEvents
from .operation import Operation
from .proxied import backend_of, number_of

if TYPE_CHECKING:
    from .server import APIServer


DIAL_TIMEOUT = seconds(30)
CHECK_PERIOD = seconds(5)
THEN_CHECK = "Then it checks that the kubelets whose logs it forwards are still running."
PORT = 10250
CONTAINERS = ("initContainers", "containers", "ephemeralContainers")
NOT_REACHED = "error trying to reach service: dial tcp"
LOG = "LOG"  # the type of a followed log's events


class ForwardedRequest(NamedTuple):
    """A request that was forwarded. `path`: the path in the kubelet's API, or for `proxy` the pod's
    address."""

    operation: Operation
    kubelet: str
    address: str
    path: str


class Kubelets:
    """The requests that one API server has forwarded to kubelets."""

    def __init__(self, server: APIServer) -> None:
        self.server = server
        # number → request that has no answer yet; negative while its kubelet runs a long command
        self.waiting: dict[int, ForwardedRequest] = {}
        self.following: dict[int, ForwardedRequest] = {}  # number → request for a log that is followed

    def begin(self, operation: Operation) -> None:
        """Read the pod to find its node. Raises StatusError."""
        request = operation.request
        if request.subresource == "proxy":
            pod, port = backend_of(request, self.server.cache, self.server.rng)
            key, uid, number = key_of(pod), pod["metadata"]["uid"], self.server.next_id()
            message = ForwardPort(number, key, uid, port, text_in(request.body, "request"))
            self.send(operation, pod, message, f"{get(pod, 'status.podIP', '')}:{port}")
            return
        if request.subresource == "log":
            log_options(request.name or "", request.options, self.server.now)
        self.server.writes.locate(operation)
        self.server.ask_etcd(operation, Range(self.server.next_id(), operation.key), self.on_pod_read)

    def on_pod_read(self, operation: Operation, answer: RangeReply) -> None:
        """etcd returned the pod: ask the kubelet of its node. Raises StatusError."""
        request, server = operation.request, self.server
        if not answer.key_values:
            raise NotFound("pods", request.name or "")
        pod = storage.decode(answer.key_values[0])
        container = ""
        if request.subresource != "portforward":
            container = choose_container(pod, str(request.options.get("container") or ""))
        if request.subresource == "log" and not get(pod, "spec.nodeName"):
            is_followed = is_true(request.options.get("follow"))
            body = {} if is_followed else {"text": ""}
            server.answer(operation.client, Response(request.id, 200, body), operation.because)
            if is_followed:
                empty_log = WatchEvents(request.id, ((LOG, {"text": ""}, ()),))
                server.answer(operation.client, empty_log, operation.because)
                server.answer(operation.client, WatchEnded(request.id), operation.because)
            return
        number, key, uid = server.next_id(), f"{request.namespace}/{request.name}", pod["metadata"]["uid"]
        if request.subresource == "log":
            options = log_options(request.name or "", request.options, server.now)
            message: ReadLog | RunCommand | ForwardPort = ReadLog(number, key, uid, container, *options)
            path = f"containerLogs/{key}/{container}"
        elif request.subresource == "portforward":
            port, content = text_in(request.body, "port"), text_in(request.body, "request")
            message = ForwardPort(number, key, uid, number_of(port) if port else 0, content)
            path = f"portForward/{key}"
        else:
            command = tuple(request.options.get("command") or ())
            stdin, task = text_in(request.body, "stdin"), text_in(request.body, "task")
            is_open = bool(text_in(request.body, "isOpen"))
            message = RunCommand(
                number, key, uid, container, command, stdin, is_open, number_of(task) if task else 0
            )
            path = f"{request.subresource}/{key}/{container}"
        self.send(operation, pod, message, path)

    def send(
        self, operation: Operation, pod: Document, message: ReadLog | RunCommand | ForwardPort, path: str
    ) -> None:
        """Send a message to the kubelet of a pod's node. Raises StatusError."""
        node_name = get(pod, "spec.nodeName")
        if not node_name:
            raise BadRequest(f"pod {pod['metadata']['name']} does not have a host assigned")
        node = self.server.cache.find("nodes", node_name)
        if node is None:
            raise NotFound("nodes", node_name)
        kubelet = f"{node_name}/kubelet"
        self.waiting[message.id] = ForwardedRequest(operation, kubelet, address_of(node), path)
        self.server.send(kubelet, message, operation.because)
        self.server.after(DIAL_TIMEOUT, self.on_dial_timeout, message.id, ())

    # Answers

    def on_still_runs(self, message: StillRuns) -> None:
        """The kubelet was reached, and runs a long command."""
        forwarded = self.waiting.pop(message.id, None)
        if forwarded is not None:
            self.waiting[-message.id] = forwarded
            self.server.after(message.takes + DIAL_TIMEOUT, self.on_dial_timeout, -message.id, ())

    def answered(self, answer: KubeletAnswer, kubelet: str) -> None:
        """Forward an answer to the client. If the client is gone, tell the kubelet to stop."""
        server, because = self.server, self.server.world.because
        forwarded = self.waiting.pop(answer.id, None) or self.waiting.pop(-answer.id, None)
        is_first = forwarded is not None
        forwarded = forwarded or self.following.get(answer.id)
        if forwarded is None:
            if not answer.is_last:
                server.send(kubelet, EndRequest(answer.id), ())
            return
        operation = forwarded.operation
        client, number = operation.client, operation.request.id
        if answer.code >= 400 and operation.request.subresource == "log":
            server.fail(operation, BadRequest(answer.body["text"]))
        elif answer.code >= 400 and operation.request.subresource == "proxy":
            why = "connect: connection refused"
            server.fail(operation, ServiceUnavailable(f"{NOT_REACHED} {forwarded.path}: {why}"))
        elif is_first and not is_true(operation.request.options.get("follow")):
            server.answer(client, Response(number, answer.code, answer.body), because)
        else:
            if is_first:
                self.follow(answer.id, forwarded)
                server.answer(client, Response(number, 200, {}), because)
            server.answer(client, WatchEvents(number, ((LOG, answer.body, because),)), because)
            if answer.is_last:
                del self.following[answer.id]
                server.answer(client, WatchEnded(number), because)

    def on_dial_timeout(self, number: int) -> None:
        """The kubelet did not answer in time."""
        self.fail(number, "i/o timeout")

    def refused(self, number: int) -> None:
        """No kubelet runs on the node."""
        self.fail(number, "connect: connection refused")

    def fail(self, number: int, why: str) -> None:
        """Report that the kubelet cannot be reached."""
        forwarded = self.waiting.pop(number, None)
        if forwarded is None:
            return
        host_port = f"{forwarded.address}:{PORT}"
        error: StatusError = BackendError(f"error dialing backend: dial tcp {host_port}: {why}")
        if forwarded.operation.request.subresource == "log":
            error = BackendError(f'Get "https://{host_port}/{forwarded.path}": dial tcp {host_port}: {why}')
        elif forwarded.operation.request.subresource == "proxy":
            error = ServiceUnavailable(f"{NOT_REACHED} {forwarded.path}: {why}")
        causes = self.server.silence_causes(0, of=forwarded.kubelet.partition("/")[0])
        self.server.fail(forwarded.operation, error, causes)

    # Followed logs

    def follow(self, number: int, forwarded: ForwardedRequest) -> None:
        """Expect more answers to a request."""
        if not self.following:
            self.server.arm("followed logs", CHECK_PERIOD, self.check, then=THEN_CHECK)
        self.following[number] = forwarded

    def check(self, _argument: None) -> None:
        """End the followed logs of kubelets that have ended."""
        server = self.server
        for number, (operation, kubelet, _, _) in list(self.following.items()):
            ended = server.ended_since(max(operation.because, default=0), kubelet.partition("/")[0], kubelet)
            if ended:
                del self.following[number]
                server.answer(operation.client, WatchEnded(operation.request.id), ended)
        if self.following:
            server.arm("followed logs", CHECK_PERIOD, self.check, then=THEN_CHECK)

    def forget(self, client: str) -> None:
        """A client has disconnected: stop its logs."""
        for forwarded in list(self.following.values()):
            if forwarded.operation.client == client:
                self.stop(client, forwarded.operation.request.id)

    def stop(self, client: str, id: int) -> None:
        """A client no longer follows a log."""
        for requests in (self.waiting, self.following):
            for number, forwarded in list(requests.items()):
                if (forwarded.operation.client, forwarded.operation.request.id) == (client, id):
                    del requests[number]
                    self.server.send(forwarded.kubelet, EndRequest(number))


def text_in(body: Any, key: str) -> str:
    """A text in the body of a request from the gateway, or ""."""
    return str(body.get(key) or "") if isinstance(body, dict) else ""


def choose_container(pod: Document, name: str) -> str:
    """The container of a request. The name is optional if the pod has only one. Raises BadRequest."""
    spec, pod_name = pod["spec"], pod["metadata"]["name"]
    names = [container["name"] for field in CONTAINERS for container in spec.get(field) or ()]
    if name:
        if name not in names:
            raise BadRequest(f"container {name} is not valid for pod {pod_name}")
        return name
    if len(spec["containers"]) > 1:
        raise BadRequest(
            f"a container name must be specified for pod {pod_name}, choose one of: [{' '.join(names)}]"
        )
    return spec["containers"][0]["name"]


def address_of(node: Document) -> str:
    """The address at which the kubelet of a node is reached."""
    addresses = {entry["type"]: entry["address"] for entry in get(node, "status.addresses") or ()}
    return addresses.get("InternalIP") or node["metadata"]["name"]
