"""`kubectl port-forward`: forwards ports of the workstation to a pod.

Source: `k8s.io/kubectl/pkg/cmd/portforward/portforward.go`, client-go `tools/portforward/portforward.go`.
Simplified: in the terminal of the page, only HTTP requests of curl and wget use the ports. A lost connection
is noticed at the next request.
"""

from datetime import timedelta

from ...api.document import Document, get
from ...api.resources import Pod, Service
from ...api.times import EPOCH
from ...client.client import Reply
from ...shell.commands.network import EMPTY, HttpResponse
from ..local_port import LocalRequest, is_port_free, parse_http_response
from ..parser import UsageError
from ..pod_verb import PodVerb
from ..verb import REQUEST_TIMEOUT, Reference

HINT = "\nSee 'kubectl port-forward -h' for help and examples"
FREE_PORTS = (32_768, 60_999)  # net.ipv4.ip_local_port_range
PORT_MAX = 65_535
PORTS_MAX = 50
IN_USE = "bind: address already in use"
REQUEST = "{} {} HTTP/1.1\r\nHost: {}\r\n{}\r\n{}"


class PortForward(PodVerb):
    """Forwards local ports to a pod."""

    usage = "kubectl port-forward POD|TYPE/NAME [LOCAL_PORT:]REMOTE_PORT…"
    flags = ("address", "pod-running-timeout")

    def check(self) -> None:
        if len(self.arguments.words) < 2:
            raise UsageError(f"error: TYPE/NAME and list of ports are required for port-forward{HINT}")
        if len(self.arguments.words) > PORTS_MAX:
            raise UsageError(f"error: a command forwards fewer than {PORTS_MAX} ports")
        self.set_pod(self.arguments.words[0])
        self.service: Document | None = None

    def target_read(self, reply: Reply, target: Reference) -> None:
        """Remember a Service: its ports differ from those of its pods."""
        if reply.ok and target.kind is Service:
            self.service = reply.body
        super().target_read(reply, target)

    def use(self, pod: Document) -> None:
        """Listen on the local ports."""
        phase = get(pod, "status.phase")
        if phase != "Running":
            self.print_error(
                f"error: unable to forward port because pod is not running. Current status={phase}"
            )
            return
        self.pod = pod
        try:
            pairs = [self.parse_port_pair(word) for word in self.arguments.words[1:]]
        except UsageError as error:
            self.print_error(error.text)
            return
        self.ports = {}
        for local, remote in pairs:
            if is_port_free(local, self.terminal) and local not in self.ports:
                self.ports[local] = remote
                for address in ("127.0.0.1", "[::1]"):
                    self.output(f"Forwarding from {address}:{local} -> {remote}")
            else:
                self.output(
                    f"Unable to listen on port {local}: Listeners failed to create with the following "
                    f"errors: [unable to create listener: Error listen tcp4 127.0.0.1:{local}: {IN_USE} "
                    f"unable to create listener: Error listen tcp6 [::1]:{local}: {IN_USE}]"
                )
        if self.ports:
            self.pending += 1  # until it is ended
            self.flush()
        else:
            port_list = " ".join(f"{{{local} {remote}}}" for local, remote in pairs)
            self.print_error(f"error: unable to listen on any of the requested ports: [{port_list}]")

    def parse_port_pair(self, word: str) -> tuple[int, int]:
        """Return the local port and the port of the pod for `LOCAL:REMOTE`. Raises UsageError."""
        parts = word.split(":")
        local, remote = parts if len(parts) == 2 else (parts[0], parts[0])
        number = remote if remote.isdecimal() else None
        if self.service is not None:
            port = service_port(self.service, remote)
            target = port.get("targetPort", port["port"])
            if get(self.service, "spec.clusterIP") == "None":
                target = port["port"]
            number = str(target)
            local = str(port["port"]) if local == remote else local
        if number is None or not number.isdecimal():
            number = named_port(self.pod, number or remote)
            local = number if local == remote else local
        if not number.strip("0"):
            raise UsageError("error: remote port must be > 0")
        for end, text in (("local", local), ("remote", number)):
            if text and not (text.isascii() and text.isdecimal() and len(text) < 6 and int(text) <= PORT_MAX):
                why = "value out of range" if text.isdecimal() else "invalid syntax"
                raise UsageError(
                    f"error: error parsing {end} port '{text}': strconv.ParseUint: parsing \"{text}\": {why}"
                )
        first, last = FREE_PORTS
        return int(local or 0) or first + self.terminal.rng.below(last - first + 1), int(number)

    def serve(self, asked: LocalRequest) -> None:
        """Send a request to the pod."""
        request = asked.request
        self.output(f"Handling connection for {request.port}")
        self.flush()
        host = request.named or f"{request.host}:{request.port}"
        headers = "".join(f"{name}: {value}\r\n" for name, value in request.headers if name != "host")
        text = REQUEST.format(request.method, request.path, host, headers, request.content)
        self.client.call(
            "get",
            Pod.plural,
            self.namespace,
            self.pod["metadata"]["name"],
            "portforward",
            {"port": str(self.ports[request.port]), "request": text},
            None,
            self.answered,
            asked,
            self.because,
            REQUEST_TIMEOUT,
        )

    def answered(self, reply: Reply, asked: LocalRequest) -> None:
        """Return the response of the pod. An error ends the command."""
        if reply.ok:
            asked.answer(parse_http_response(reply.body["response"]))
            return
        asked.answer(HttpResponse(error=EMPTY))
        if self not in self.terminal.running:
            return
        local, remote = asked.request.port, self.ports[asked.request.port]
        why = reply.body.get("text")
        if reply.reason == "NotFound":
            uid = self.pod["metadata"]["uid"]
            why = f"error forwarding port {remote} to pod {uid}, uid : "
            why += f'failed to find sandbox "{uid}" in store: not found'
        if why:
            at = (EPOCH + timedelta(microseconds=self.terminal.world.now)).strftime("%m%d %H:%M:%S.%f")
            self.notice(
                f'E{at}    1001 portforward.go:424] "Unhandled Error" '
                f'err="an error occurred forwarding {local} -> {remote}: {why}"'
            )
        self.fail("error: lost connection to pod")


def service_port(service: Document, wanted: str) -> Document:
    """Return the port of a Service with this number or name. Raises UsageError."""
    name = service["metadata"]["name"]
    port = next(
        (
            entry
            for entry in get(service, "spec.ports") or ()
            if wanted in (str(entry["port"]), entry.get("name"))
        ),
        None,
    )
    if port is None and wanted.isdecimal():
        raise UsageError(f"error: Service {name} does not have a service port {wanted}")
    if port is None:
        raise UsageError(f"error: Service '{name}' does not have a named port '{wanted}'")
    return port


def named_port(pod: Document, wanted: str) -> str:
    """Return the number of a named port of a pod. Raises UsageError."""
    for container in pod["spec"]["containers"]:
        for port in container.get("ports") or ():
            if port.get("name") == wanted:
                return str(port["containerPort"])
    raise UsageError(f"error: Pod '{pod['metadata']['name']}' does not have a named port '{wanted}'")
