"""The kubelet's own API on port 10250: container logs, commands in containers, port forwarding and metrics.

Only the API server uses it, on behalf of its clients: `kubectl logs`, `exec`, `port-forward` and `top`.

Source: pkg/kubelet/server/server.go, pkg/kubelet/kubelet_pods.go (GetKubeletContainerLogs,
validateContainerLogStatus), pkg/kubelet/kuberuntime/logs/logs.go.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..api.document import Document, get
from ..api.times import micro_timestamp
from ..apiserver.kubelet_messages import (
    EndRequest,
    ForwardPort,
    KubeletAnswer,
    Measure,
    Measured,
    ReadLog,
    RunCommand,
    StillRuns,
    Usage,
)
from ..kernel.clock import Duration, Instant, ms, seconds
from ..runtime.container_states import RUNNING
from ..runtime.containers import SYSTEM_MEMORY, containers_of
from ..runtime.programs import EXEC_TIME_MAX, KILLED, UNFINISHED_MAX
from ..shell.commands.network import parse_headers
from ..shell.log import LogLine, Output
from .pod_status import statuses_in
from .static_pods import mirrored_uid

if TYPE_CHECKING:
    from .kubelet import Kubelet


FOLLOW_PERIOD = ms(500)  # how often a followed log is read; upstream is notified of new lines
ANNOUNCE_THRESHOLD = seconds(
    20
)  # the run time from which API servers are told of a command; they wait for 30 s
LOCALHOST = "127.0.0.1"
REASONS = {200: "OK", 403: "Forbidden", 404: "Not Found"}
SYSTEM_CPU = 60_000_000  # nanocores that the system, the kubelet and the runtime use
NOT_PULLED = {
    "ErrImagePull": "image can't be pulled",
    "ImagePullBackOff": "trying and failing to pull image",
}


class RequestError(Exception):
    """The request cannot be answered. The text is upstream's message."""


@dataclass(slots=True)
class Follower:
    """A client that follows a log. `at`: the time of the last line that was sent. `seen`: the number of lines
    with this time."""

    sender: str
    request: ReadLog
    container_id: str
    at: Instant = -1
    seen: int = 0


class Server:
    """The part of the kubelet that answers API servers."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.followers: dict[tuple[str, int], Follower] = {}

    def receive(
        self, message: ReadLog | RunCommand | ForwardPort | Measure | EndRequest, sender: str
    ) -> None:
        """Handle a request."""
        if isinstance(message, ReadLog | RunCommand | ForwardPort):
            pod = self.kubelet.pod_informer.cache.get(message.pod)
            if pod is not None and (uid := mirrored_uid(pod)):
                message = message._replace(uid=uid)
        try:
            match message:
                case ReadLog():
                    self.read_log(message, sender)
                case RunCommand():
                    self.run_command(message, sender)
                case ForwardPort():
                    self.forward_port(message, sender)
                case Measure():
                    self.kubelet.send(sender, self.measured(message.id))
                case EndRequest():
                    self.followers.pop((sender, message.id), None)
        except RequestError as error:
            self.kubelet.send(sender, KubeletAnswer(message.id, 500, {"text": str(error)}))

    # Logs

    def read_log(self, request: ReadLog, sender: str) -> None:
        """Answer with the log of a container. Raises RequestError."""
        pod = self.kubelet.pod_informer.cache.get(request.pod)
        name = request.pod.partition("/")[2]
        if pod is None or request.uid not in (pod["metadata"]["uid"], mirrored_uid(pod)):
            raise RequestError(f'pod "{name}" cannot be found - no logs available')
        container_id = find_instance_id(pod, request.container, request.previous)
        lines = self.lines(request, container_id)
        follower = Follower(sender, request, container_id)
        mark_sent(follower, lines)
        if request.tail is not None:
            lines = lines[len(lines) - request.tail :] if request.tail < len(lines) else lines
        if request.since is not None:
            lines = [line for line in lines if line.at >= request.since]
        text = text_of(lines, request.timestamps)
        if request.limit is not None and len(text.encode()) >= request.limit:
            text = text.encode()[: request.limit].decode(errors="ignore")
            is_last = True
        else:
            is_last = not request.follow or not self.grows(follower)
        if not is_last:
            self.followers[sender, request.id] = follower
            self.kubelet.after(FOLLOW_PERIOD, self.read_on, follower, ())
        self.kubelet.send(sender, KubeletAnswer(request.id, 200, {"text": text}, is_last))

    def read_on(self, follower: Follower) -> None:
        """Send the new lines of a followed log. After the end of its container, the log ends."""
        request = follower.request
        if (follower.sender, request.id) not in self.followers:
            return
        lines = self.lines(request, follower.container_id)
        new = [line for line in lines if line.at > follower.at]
        new = [line for line in lines if line.at == follower.at][follower.seen :] + new
        mark_sent(follower, lines)
        is_last = not self.grows(follower)
        if new or is_last:
            answer = KubeletAnswer(request.id, 200, {"text": text_of(new, request.timestamps)}, is_last)
            self.kubelet.send(follower.sender, answer)
        if is_last:
            del self.followers[follower.sender, request.id]
        else:
            self.kubelet.after(FOLLOW_PERIOD, self.read_on, follower, ())

    def lines(self, request: ReadLog, container_id: str) -> list[LogLine]:
        """Return the log of the current or the previous instance of a container."""
        containers = containers_of(self.kubelet)
        _, process = containers.find(request.uid, request.container)
        is_previous = process is not None and process.id != container_id
        return list(containers.log(request.uid, request.container, is_previous))

    def grows(self, follower: Follower) -> bool:
        """Return whether the container is still running, so that more lines can follow."""
        _, process = containers_of(self.kubelet).find(follower.request.uid, follower.request.container)
        return process is not None and process.id == follower.container_id and process.state == RUNNING

    # Commands

    def run_command(self, request: RunCommand, sender: str) -> None:
        """Run a command in a container, and answer when it has ended. Raises RequestError."""
        containers = containers_of(self.kubelet)
        sandbox, process = containers.find(request.uid, request.container)
        if sandbox is None or process is None or process.state != RUNNING:
            raise RequestError(f'container not found ("{request.container}")')
        if not request.command:
            waits = containers.programs.waits_for_lines(process)
            if request.stdin and waits:
                containers.programs.type_text(sandbox, process, request.stdin)
            self.kubelet.send(sender, KubeletAnswer(request.id, 200, {"waitsForLines": waits}))
            return
        process.trace = None
        output = containers.exec(
            request.uid,
            request.container,
            request.command,
            request.stdin,
            request.is_open,
            request.task,
            may_yield=True,
        )
        traces = self.kubelet.world.traces
        if process.trace is not None:
            traces.typed = traces.last = process.trace
        if output.is_unfinished:
            self.kubelet.send(sender, StillRuns(request.id, EXEC_TIME_MAX + UNFINISHED_MAX))
        elif output.took >= ANNOUNCE_THRESHOLD:
            self.kubelet.send(sender, StillRuns(request.id, output.took))
        self.answer_command(request, sender, output, output.took)

    def answer_command(self, request: RunCommand, sender: str, output: Output, delay: Duration) -> None:
        """After `delay`, send the output of a command, or collect more of it."""
        if output.is_unfinished:
            self.kubelet.after(delay, self.collect, (request, sender, output))
            return
        body = {"stdout": output.stdout, "stderr": output.stderr, "exitCode": output.exit_code}
        if output.waits:
            body["waits"] = output.waits
        self.kubelet.after(delay, self.send_later, (sender, KubeletAnswer(request.id, 200, body)))

    def collect(self, entry: tuple[RunCommand, str, Output]) -> None:
        """See how far an unfinished command has come."""
        request, sender, before = entry
        containers = containers_of(self.kubelet)
        sandbox, process = containers.find(request.uid, request.container)
        output = Output(before.stdout, before.stderr, KILLED, before.took)
        if sandbox is not None and process is not None:
            output = containers.programs.collect(sandbox, process, before)
        self.answer_command(request, sender, output, output.took - before.took)

    def send_later(self, entry: tuple[str, KubeletAnswer]) -> None:
        """Send an answer that was delayed by the run time of a program."""
        self.kubelet.send(*entry)

    # Ports

    def forward_port(self, request: ForwardPort, sender: str) -> None:
        """Send a request to the program that listens on a port of the pod. Raises RequestError."""
        sandbox = containers_of(self.kubelet).sandboxes.get(request.uid)
        if sandbox is None:
            raise RequestError(f'pod "{request.pod.partition("/")[2]}" does not exist')
        if not request.port:
            self.kubelet.send(sender, KubeletAnswer(request.id, 200, {"response": ""}))
            return
        words = request.request.partition("\r\n")[0].split()
        path = words[1] if len(words) > 1 else "/"
        headers = parse_headers(request.request.partition("\r\n\r\n")[0].split("\r\n")[1:])
        host, method = dict(headers).get("host", ""), words[0] if words else "GET"
        reply = containers_of(self.kubelet).programs.respond(
            sandbox.ip, request.port, LOCALHOST, path, host, "", method, headers, sandbox
        )
        if reply.error:
            address = f"{LOCALHOST}:{request.port}"
            raise RequestError(
                f"error forwarding port {request.port} to pod {request.uid}, uid : "
                f"failed to connect to localhost:{request.port} inside namespace, "
                f"IPv4: dial tcp4 {address}: connect: connection refused"
            )
        answer = KubeletAnswer(request.id, 200, {"response": http_response(reply.status, reply.text)})
        self.kubelet.after(reply.took, self.send_later, (sender, answer))

    # Metrics

    def measured(self, number: int) -> Measured:
        """Return the resource usage of the node and its containers."""
        containers = containers_of(self.kubelet)
        pods: dict[str, dict[str, Usage]] = {}
        node = Usage(SYSTEM_CPU, SYSTEM_MEMORY)
        for uid, sandbox in containers.sandboxes.items():
            for name, process in sandbox.processes.items():
                if process.state == RUNNING:
                    millicores, memory = containers.usage(uid, name)
                    usage = Usage(millicores * 1_000_000, memory)
                    pods.setdefault(uid, {})[name] = usage
                    node = Usage(node.cpu + usage.cpu, node.memory + usage.memory)
        for pod in self.kubelet.pod_informer.cache.values():
            if (static_uid := mirrored_uid(pod) or "") in pods:
                pods[pod["metadata"]["uid"]] = pods.pop(static_uid)
        return Measured(number, node, pods)


def http_response(status: int, text: str) -> str:
    """Return an HTTP response with `text` as its body."""
    kind = "text/html" if text[:1] == "<" else "text/plain"
    return (
        f"HTTP/1.1 {status} {REASONS.get(status, 'Error')}\r\nContent-Type: {kind}; charset=utf-8\r\n"
        f"Content-Length: {len(text.encode())}\r\nConnection: close\r\n\r\n{text}"
    )


def find_instance_id(pod: Document, container: str, previous: bool) -> str:
    """Return the ID of the current or the previous instance of a container. Raises RequestError."""
    status = next(
        (entry for entry in statuses_in(pod.get("status") or {}) if entry["name"] == container), None
    )
    subject = f'container "{container}" in pod "{pod["metadata"]["name"]}"'
    if status is None:
        raise RequestError(f"{subject} is not available")
    state = status.get("state") or {}
    last = get(status, "lastState.terminated.containerID", "")
    if previous:
        if not last:
            raise RequestError(f"previous terminated {subject} not found")
        return plain_id(last)
    if "running" in state:
        return plain_id(status.get("containerID", ""))
    ended_id = get(state, "terminated.containerID", "") or last
    if ended_id:
        return plain_id(ended_id)
    if "terminated" in state:
        raise RequestError(f"{subject} is terminated")
    reason = get(state, "waiting.reason", "ContainerCreating")
    raise RequestError(f"{subject} is waiting to start: {NOT_PULLED.get(reason, reason)}")


def plain_id(container_id: str) -> str:
    """Return the ID without the name of the runtime: "0a1b…" for "containerd://0a1b…"."""
    return container_id.rpartition("//")[2]


def mark_sent(follower: Follower, lines: list[LogLine]) -> None:
    """Record that all `lines` were sent to a follower."""
    if lines:
        follower.at = lines[-1].at
        follower.seen = sum(line.at == follower.at for line in lines)


def text_of(lines: list[LogLine], with_timestamps: bool) -> str:
    """Return the lines as text, optionally each with its time in nanoseconds."""
    if with_timestamps:
        return "".join(f"{micro_timestamp(line.at)[:-1]}000Z {line.text}\n" for line in lines)
    return "".join(f"{line.text}\n" for line in lines)
