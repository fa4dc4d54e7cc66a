"""The Kubernetes API over HTTP for real clients: an ASGI application in front of one cluster.

Each HTTP request becomes an ApiCall command. Its response leaves the cluster as a change. Every error is a
Kubernetes Status. The clock runs at `speed`. With "max" it runs as fast as possible while a request or watch
is open, and is paused otherwise.

No watchdog interrupts long steps here: nobody else uses this cluster, and the cost of each request is
limited.
"""

import asyncio
import logging
import re
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from contextvars import ContextVar
from datetime import UTC, datetime
from typing import Any
from urllib.parse import parse_qs, quote, unquote, urlencode

import orjson
from django.conf import settings
from django.http.request import split_domain_port, validate_host

from k8sarch.cluster import (
    EPOCH,
    PROXY_PATH,
    ApiAnswered,
    ApiCall,
    ApiStreamed,
    ApiStreamEnded,
    BadRequest,
    Cluster,
    Command,
    CommandError,
    Document,
    Fact,
    Forbidden,
    HangUp,
    InternalError,
    NoSuchPath,
    NotYaml,
    OtherVersion,
    RequestEntityTooLarge,
    ServiceUnavailable,
    StatusError,
    Timeout,
    UnsupportedMediaType,
    cost,
    discovery_document,
    entries_field,
    find_json_error,
    find_other_version,
    openapi_document,
    parse_yaml_documents,
    shift_body_timestamps,
    shift_timestamp,
    shift_timestamps,
)
from k8sarch.gateway import protobuf
from k8sarch.gateway.container_sockets import Socket
from k8sarch.gateway.port_forwarding import CHANNELS, PROTOCOL, Forwarding, PlainForwarding, parse_ports
from k8sarch.sandbox.limits import (
    API_ANSWER_BYTES_MAX,
    API_BODY_BYTES_MAX,
    API_CALLS_MAX,
    API_NODES_MAX,
    API_SOCKETS_MAX,
    API_WATCHES_MAX,
    find_size_problem,
)
from k8sarch.site.asgi_types import Receive, Scope, Send

log = logging.getLogger(__name__)
Response = tuple[int, Document, tuple[str, ...]]  # status code, body, warnings
MAX = "max"
EVENTS_PER_SLICE = 300
ENTRIES_PER_SLICE = 8  # of a list that is encoded
INDENTED_MAX = 256 * 1024  # bytes; indenting can make an answer fifty times as long
SLICE_SECONDS = 0.01  # real seconds between two turns, unless the speed is "max"
SOCKET = re.compile(r"/api/v1/namespaces/[^/]+/pods/[^/]+/(exec|attach|portforward)")
JSON = b"application/json"
PLAIN = b"text/plain"
SINCE = re.compile(r"\b(sinceTime=)([^&]*)")
# The timestamp of a log line, up to its seconds
STAMP = re.compile(r"(?m)^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?=\.\d{9}Z )")
# The parameter `as` in the header `Accept` → the option of the request (apiserver/tables.py)
FORMS = {
    "Table": "Table",
    "PartialObjectMetadata": "PartialObjectMetadata",
    "PartialObjectMetadataList": "PartialObjectMetadata",
}
WRITES = ("POST", "PUT", "PATCH")
APPLY_PATCH = "application/apply-patch+yaml"
AGGREGATED = b"application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
# kubectl reads /openapi/v2 in this form before it sends a List, or an object whose kind is not served. The
# document has a title and no schemas, so that kubectl leaves all checks to the API server.
# Source: github.com/google/gnostic-models, openapiv2/OpenAPIv2.proto (Document).
OPENAPI_PROTOBUF = b"application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
NO_SCHEMAS = b"\n\x032.0\x12\x0f\n\nKubernetes\x12\x01-"
# Answers can contain what users wrote, such as a pod's HTML page with a script. A browser that opens one must
# not run the script: in a sandbox's API it would have the origin, and so the session, of the site.
NO_SCRIPTS = ((b"content-security-policy", b"sandbox"), (b"x-content-type-options", b"nosniff"))

# These clients get indented JSON, because people read it.
# Source: apiserver `pkg/endpoints/handlers/negotiation/negotiate.go` (isPrettyPrint).
PRETTY_USER_AGENTS = (b"curl", b"Wget", b"Mozilla/5.0")
is_indented: ContextVar[bool] = ContextVar("is_indented", default=False)  # the response to this request


class Gateway:
    """The HTTP interface of one cluster."""

    calls_max, watches_max, sockets_max = API_CALLS_MAX, API_WATCHES_MAX, API_SOCKETS_MAX
    nodes_max, yaml_bytes_max = API_NODES_MAX, API_BODY_BYTES_MAX

    def __init__(self, cluster: Cluster, speed: float | str) -> None:
        self.cluster = cluster
        self.speed = speed
        self._last_call = 0
        self.answers: dict[int, asyncio.Future[Response]] = {}  # number of a call → its response
        self.streams: dict[
            int, asyncio.Queue[Document | None]
        ] = {}  # number of a call → the events of its watch
        self.watches = 0  # how many are open
        self.sockets = 0  # how many WebSockets are open
        self.task: asyncio.Task[None] | None = None
        self._wake = asyncio.Event()
        # The real clock minus the cluster's at the start, in seconds: clients compute ages by the real one.
        self.ahead = round((datetime.now(UTC) - EPOCH).total_seconds()) - cluster.now // 1_000_000
        self.answering = asyncio.Lock()  # serializes one answer at a time: large lists would fill the memory

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve one request, or one WebSocket."""
        if scope["type"] not in ("http", "websocket"):
            return
        self.begin()
        is_indented.set(_wants_indents(scope))
        path = scope.get("raw_path", scope["path"].encode()).decode("ascii", "replace").partition("?")[0]
        query = scope["query_string"].decode("ascii", "replace")
        if scope["type"] == "websocket":
            await self.serve_socket(scope, path, receive, send)
            return
        try:
            await self.serve(scope, path, query, receive, send)
        except StatusError as error:
            await respond(send, error.code, error.status())

    async def serve_socket(self, scope: Scope, path: str, receive: Receive, send: Send) -> None:
        """Serve a WebSocket of `kubectl exec`. If it is refused, kubectl asks for the reason (`refuse`)."""
        await receive()  # websocket.connect
        if self.sockets >= self.sockets_max or not SOCKET.fullmatch(path):
            await send({"type": "websocket.close"})
            return
        self.sockets += 1
        try:
            check_sender(dict(scope["headers"]))
            identity = "&".join(_identity(scope["headers"]))
            if path.endswith("/portforward"):
                await self._forward(scope, f"{path}?{identity}", receive, send)
            else:
                await Socket(scope, receive, send, self, identity).serve()
        except StatusError:
            await send({"type": "websocket.close"})
        finally:
            self.sockets -= 1

    async def _forward(self, scope: Scope, path: str, receive: Receive, send: Send) -> None:
        """Serve `kubectl port-forward`, or that of another client. Raises StatusError."""
        code, _ = await self.ask("GET", path, None)  # a path with its query
        is_tunnel, ports = PROTOCOL in scope["subprotocols"], parse_ports(scope["query_string"])
        if code != 200 or not (is_tunnel or ports):
            await send({"type": "websocket.close"})
        elif is_tunnel:
            await send({"type": "websocket.accept", "subprotocol": PROTOCOL})
            await Forwarding(path, receive, send, self.ask).serve()
        else:
            protocol = CHANNELS if CHANNELS in scope["subprotocols"] else None
            await send({"type": "websocket.accept", "subprotocol": protocol})
            await PlainForwarding(path, ports, receive, send, self.ask).serve()

    async def refuse(self, path: str, query: str, who: list[str], send: Send) -> None:
        """Tell a client why its WebSocket was refused. Raises StatusError."""
        if self.sockets >= self.sockets_max:
            raise ServiceUnavailable(f"{self.sockets_max} commands are running, the maximum; end one of them")
        parameters = {key: values[-1] for key, values in parse_qs(query).items() if key == "container"}
        code, document = await self.ask("GET", f"{path}?{'&'.join((urlencode(parameters), *who))}", None)
        if code == 200:
            raise BadRequest("unable to upgrade: only WebSockets are served; use kubectl 1.31 or newer")
        if "text" in document:
            await respond(send, code, None, document["text"].encode(), PLAIN)
        else:
            await respond(send, code, document)

    async def serve(self, scope: Scope, path: str, query: str, receive: Receive, send: Send) -> None:
        """Answer from the discovery documents, or ask the cluster. Raises StatusError."""
        headers = dict(scope["headers"])
        check_sender(headers)
        method = scope["method"]
        if SOCKET.fullmatch(path):
            await self.refuse(path, query, _identity(scope["headers"]), send)
            return
        if proxied := PROXY_PATH.fullmatch(path):
            target, rest = proxied.groups("/")
            await self._proxy(scope, target, rest, query, receive, send)
            return
        if method == "GET":
            aggregated = path in ("/api", "/apis") and b"as=APIGroupDiscoveryList" in headers.get(
                b"accept", b""
            )
            try:
                document = discovery_document(path, "", aggregated, self.cluster.custom_kinds())
            except NoSuchPath:
                document = None
            if path.strip("/") == "version":
                document = self.cluster.served_version()
            if document is not None:
                await respond(send, 200, document, kind=AGGREGATED if aggregated else JSON)
                return
            if path == "/openapi/v2" and b"protobuf" in headers.get(b"accept", b""):
                await respond(send, 200, None, NO_SCHEMAS, OPENAPI_PROTOBUF)
                return
            if path.startswith("/openapi/"):
                async with self.computing():
                    schemas = openapi_document(path, self.cluster.custom_kinds())
                await respond(send, 200, None, schemas, JSON)
                return
        kind = _media_type(headers)
        document = await self.parsed(await read_body(receive), method, kind)
        if kind == protobuf.MEDIA_TYPE:
            kind = "application/json"
        other_version = find_other_version(path)
        if other_version is not None:
            path, query = other_version.to_stored_url(path, query)
            document = other_version.converted(document) if isinstance(document, dict) else document
        document = shift_body_timestamps(path, document, -self.ahead)
        form = _preferred_form(headers.get(b"accept", b"").decode("latin-1"))
        manager = _default_manager(headers) if method in WRITES and "fieldManager=" not in query else ""
        query = "&".join(filter(None, (query, form and f"as={form}", manager, *_identity(scope["headers"]))))
        if "sinceTime=" in query:
            query = SINCE.sub(lambda match: _shift_since_time(match, -self.ahead), query)
        target = f"{path}?{query}" if query else path
        async with self.call(method, target, kind, document) as (call, future):
            code, document, warnings = await future
            if code == 200 and not document:
                is_log = "follow=" in query and path.endswith("/log")
                await self.stream(call, receive, send, is_log=is_log, other=other_version)
            else:
                async with self.answering:
                    if "text" in document and "kind" not in document:
                        await respond(send, code, None, _log_bytes(document, self.ahead), PLAIN)
                    else:
                        await respond(
                            send, code, await self.served(document, other_version), warnings=warnings
                        )
                    await asyncio.sleep(0)  # lets Twisted free the buffer before the next answer

    @asynccontextmanager
    async def computing(self) -> AsyncIterator[None]:
        """Hook for subclasses to meter work done outside the cluster. The block must not wait."""
        yield

    async def served(self, answer: Document, other: OtherVersion | None) -> Document:
        """Return an answer as the client gets it. A long list is encoded in parts, between which other
        requests are served. Raises Timeout if it is too long."""

        def converted(document: Document) -> Document:
            document = shift_timestamps(document, self.ahead)
            return other.served(document) if other else document

        field = entries_field(answer)
        if not field or len(answer[field]) <= ENTRIES_PER_SLICE:
            return converted(answer)
        encoded, size = [], 0
        for start in range(0, len(answer[field]), ENTRIES_PER_SLICE):
            chunk = converted({**answer, field: answer[field][start : start + ENTRIES_PER_SLICE]})
            encoded.append(orjson.dumps(chunk[field])[1:-1])
            size += len(encoded[-1])
            if size > API_ANSWER_BYTES_MAX:
                raise Timeout(f"the list has more than {API_ANSWER_BYTES_MAX} bytes; ask for it in pages")
            await asyncio.sleep(0)
        entries = b"[%b]" % b",".join(encoded)
        return {**chunk, field: orjson.Fragment(entries)}

    async def parsed(self, body: bytes, method: str, kind: str) -> Any:
        """Return the document in the body of a request. Raises StatusError."""
        if kind in (APPLY_PATCH, protobuf.MEDIA_TYPE):
            try:
                with cost.budget(cost.EVENT_COST_MAX):
                    is_yaml = kind == APPLY_PATCH
                    document = _parse_yaml(body, self.yaml_bytes_max) if is_yaml else protobuf.decoded(body)
            except cost.TooExpensive as error:
                raise RequestEntityTooLarge("it has too many fields to decode; send JSON") from error
        elif not body or method == "PATCH" or kind == "application/json":  # the cluster checks patch types
            document = _parse_json(body)
        else:
            raise UnsupportedMediaType(
                "the body of the request was in an unknown format - accepted media types include: "
                f"application/json, {protobuf.MEDIA_TYPE}"
            )
        if problem := find_size_problem(document, self.nodes_max):
            raise BadRequest(f"the object {problem}")
        return document

    async def _proxy(
        self, scope: Scope, target: str, path: str, query: str, receive: Receive, send: Send
    ) -> None:
        """Proxy a request for `path` to a program in the cluster. Raises StatusError."""
        body = (await read_body(receive)).decode("latin-1")
        line = f"{scope['method']} {path}{f'?{query}' if query else ''} HTTP/1.1"
        target = f"{target}?{'&'.join(_identity(scope['headers']))}"
        code, answer = await self.ask("GET", target, {"request": f"{line}\r\n\r\n{body}"})
        if "response" not in answer:
            await respond(send, code, answer)
            return
        head, _, text = answer["response"].partition("\r\n\r\n")
        first, *lines = head.split("\r\n")
        headers = dict(header.split(": ", 1) for header in lines)
        kind = headers.get("Content-Type", "text/plain").encode()
        await respond(send, int(first.split()[1]), None, text.encode(), kind)

    async def ask(self, method: str, target: str, body: Any) -> tuple[int, Document]:
        """Send one request to the cluster. Returns status and document. Raises StatusError."""
        async with self.call(method, target, "application/json", body) as (_, future):
            code, document, _ = await future
            return code, document

    async def follow(self, target: str) -> AsyncIterator[str]:
        """Yield a log as it grows. Raises StatusError."""
        async with self.call("GET", target, "application/json", None) as (call, future):
            code, document, _ = await future
            if code != 200:
                raise BadRequest(document.get("message", ""))
            while (event := await self.streams[call].get()) is not None:
                yield event["object"].get("text", "")

    @asynccontextmanager
    async def call(
        self, method: str, target: str, kind: str, document: Any
    ) -> AsyncIterator[tuple[int, asyncio.Future[Response]]]:
        """Send a request to the cluster. Yields its number and the future answer. Raises StatusError."""
        if self.task is not None and self.task.done():
            raise stopped_cluster_error()
        self.check_waiting()
        self._last_call = call = self._last_call + 1
        future = self.answers[call] = asyncio.get_running_loop().create_future()
        self.streams[call] = asyncio.Queue()
        try:
            self.give(ApiCall(call, method, target, document, kind))
            yield call, future
        except asyncio.CancelledError:  # the client has disconnected
            self.give(HangUp(call))
            raise
        finally:
            self.answers.pop(call, None)
            self.streams.pop(call, None)

    def check_waiting(self) -> None:
        """Raise ServiceUnavailable if too many calls are waiting for their responses."""
        if sum(not answer.done() for answer in self.answers.values()) >= self.calls_max:
            raise ServiceUnavailable(
                f"{self.calls_max} calls are waiting for answers, the maximum; try again"
            )

    def give(self, command: Command) -> None:
        """Give a command to the cluster now. Raises BadRequest if it is not valid."""
        try:
            self.cluster.execute(command)
        except CommandError as error:
            raise BadRequest(str(error)) from error
        self._wake.set()
        self.take_changes()

    async def stream(
        self, call: int, receive: Receive, send: Send, *, is_log: bool, other: OtherVersion | None
    ) -> None:
        """Send the events of a watch, or the parts of a log, until either side ends it. `other`: the version
        that the client asked for, if it is not the stored one. Raises ServiceUnavailable if there are too
        many."""
        if self.watches >= self.watches_max:
            self.give(HangUp(call))
            raise ServiceUnavailable(f"{self.watches_max} watches are open, the maximum; end one of them")
        self.watches += 1
        disconnect = asyncio.ensure_future(_wait_for_disconnect(receive))
        queue = self.streams[call]
        try:
            # nginx would hold back small events
            headers = [
                (b"content-type", PLAIN if is_log else JSON),
                (b"x-accel-buffering", b"no"),
                *NO_SCRIPTS,
            ]
            await send({"type": "http.response.start", "status": 200, "headers": headers})
            # Without a body, Daphne would keep the headers back until the first event.
            await send({"type": "http.response.body", "body": b"", "more_body": True})
            while True:
                next_event = asyncio.ensure_future(queue.get())
                await asyncio.wait((next_event, disconnect), return_when=asyncio.FIRST_COMPLETED)
                if not next_event.done():
                    next_event.cancel()
                    self.give(HangUp(call))
                    return
                event = next_event.result()
                if event is None:
                    await send({"type": "http.response.body", "body": b""})
                    return
                if is_log:
                    body = _log_bytes(event["object"], self.ahead)
                else:
                    document = shift_timestamps(event["object"], self.ahead)
                    document = other.served(document) if other else document
                    body = orjson.dumps({**event, "object": document}) + b"\n"
                await send({"type": "http.response.body", "body": body, "more_body": True})
        finally:
            disconnect.cancel()
            self.watches -= 1

    # Time

    def begin(self) -> None:
        """Start the clock, unless it runs."""
        if self.task is None:
            self.task = asyncio.get_running_loop().create_task(self.run())
            self.task.add_done_callback(self.stopped)

    async def run(self) -> None:
        """Run the clock: with "max" only while somebody waits, else always."""
        cluster, last = self.cluster, time.monotonic()
        target = float(cluster.now)
        while True:
            if self.speed == MAX:
                if not self.answers:
                    self._wake.clear()
                    await self._wake.wait()
                cluster.run(
                    cluster.world.event_queue.next_instant(cluster.now) or cluster.now,
                    events_max=EVENTS_PER_SLICE,
                )
                cluster.run(cluster.now + 1_000_000, events_max=EVENTS_PER_SLICE)
                await asyncio.sleep(0)
            else:
                await asyncio.sleep(SLICE_SECONDS)
                now = time.monotonic()
                target = min(
                    target + (now - last) * 1_000_000 * float(self.speed),
                    cluster.now + 5_000_000.0 * float(self.speed),
                )
                last = now
                while (
                    cluster.run(int(target), events_max=EVENTS_PER_SLICE) == EVENTS_PER_SLICE
                    and time.monotonic() - now < SLICE_SECONDS
                ):
                    pass
            self.take_changes()

    def stopped(self, task: asyncio.Task[None]) -> None:
        """Answer all open requests after a bug stopped the clock."""
        if task.cancelled():
            return
        log.error("the cluster stopped", exc_info=task.exception())
        for future in self.answers.values():
            if not future.done():
                future.set_exception(stopped_cluster_error())
        for queue in self.streams.values():
            queue.put_nowait(None)

    def take_changes(self) -> None:
        """Pass the cluster's answers to the requests that wait for them."""
        for change in self.cluster.take_changes():
            self.take(change.fact)

    def take(self, fact: Fact) -> None:
        """Pass on a fact if it is the response to a request, or an event of a watch."""
        match fact:
            case ApiAnswered():
                future = self.answers.get(fact.call)
                if future is not None and not future.done():
                    future.set_result((fact.code, fact.body, fact.warnings))
            case ApiStreamed() if fact.call in self.streams:
                self.streams[fact.call].put_nowait({"type": fact.type, "object": fact.document})
            case ApiStreamEnded() if fact.call in self.streams:
                self.streams[fact.call].put_nowait(None)


def _log_bytes(document: Document, seconds: int) -> bytes:
    """The body of a response in plain text. The timestamps of a log are moved by `seconds`."""
    text = STAMP.sub(lambda match: shift_timestamp(match[0] + "Z", seconds)[:-1], document["text"])
    return text.encode()


def _shift_since_time(match: re.Match[str], seconds: int) -> str:
    """The parameter `sinceTime` of a query, moved."""
    return match[1] + quote(shift_timestamp(unquote(match[2]), seconds))


def too_large_status(bytes_max: int) -> bytes:
    """The body of the response to a request that the web server does not read."""
    return orjson.dumps(RequestEntityTooLarge(f"limit is {bytes_max}").status())


def stopped_cluster_error() -> InternalError:
    """Return the error for clients of a stopped cluster."""
    return InternalError("the simulated cluster stopped because of an error in k8sarch; start it again")


async def _wait_for_disconnect(receive: Receive) -> None:
    """Return when the client has disconnected."""
    while (await receive())["type"] != "http.disconnect":
        pass


def check_sender(headers: dict[bytes, bytes]) -> None:
    """Refuse requests of web pages in a browser on this machine, also from a host name that its owner points
    at the loopback address (DNS rebinding). kubectl and libraries send neither `Origin` nor `Sec-Fetch-Site`.

    Raises BadRequest for an unknown host, Forbidden for a request from another site's page.
    """
    host = headers.get(b"host", b"").decode("latin-1")
    if not validate_host(split_domain_port(host)[0], settings.ALLOWED_HOSTS):
        raise BadRequest(f'the host "{host[:80]}" is not allowed; use 127.0.0.1, or name it in K8SARCH_HOSTS')
    origin = headers.get(b"origin", b"").decode("latin-1")
    site = headers.get(b"sec-fetch-site", b"none")
    if origin not in ("", f"http://{host}") or site not in (b"none", b"same-origin"):
        raise Forbidden("request", "", "it comes from a web page of another site")


def _media_type(headers: dict[bytes, bytes]) -> str:
    """Return the type of the body without its parameters; JSON by default, as upstream."""
    media_type = headers.get(b"content-type", JSON).decode("latin-1").partition(";")[0].strip().lower()
    return media_type or "application/json"


def bearer_token(headers: list[tuple[bytes, bytes]]) -> str:
    """Return the token in the header `Authorization`, or an empty string."""
    value = dict(headers).get(b"authorization", b"").decode("latin-1")
    return value[7:].strip() if value[:7].lower() == "bearer " else ""


def _identity(headers: list[tuple[bytes, bytes]]) -> list[str]:
    """Return the sender's identity as query parameters: its bearer token, and whom it impersonates."""
    parameters = {"token": token} if (token := bearer_token(headers)) else {}
    for name, value in headers:
        text = value.decode("latin-1")
        if name == b"impersonate-user":
            parameters["impersonateUser"] = text
        elif name == b"impersonate-group":
            parameters["impersonateGroups"] = f"{parameters.get('impersonateGroups', '')},{text}"
    return [f"{name}={quote(value)}" for name, value in parameters.items()]


def _default_manager(headers: dict[bytes, bytes]) -> str:
    """Return the default field manager of a write as a query parameter: the program in `User-Agent`."""
    if _media_type(headers) == APPLY_PATCH:
        return ""
    program = headers.get(b"user-agent", b"").decode("latin-1").partition("/")[0]
    program = "".join(character for character in program[:128] if " " <= character <= "~")
    return f"fieldManager={quote(program)}" if program else ""


def _wants_indents(scope: Scope) -> bool:
    """Whether the response to a request is indented."""
    pretty = parse_qs(scope["query_string"].decode("ascii", "replace"), keep_blank_values=True).get("pretty")
    if pretty:
        return pretty[-1].lower() not in ("0", "false")
    return dict(scope["headers"]).get(b"user-agent", b"").startswith(PRETTY_USER_AGENTS)


def _preferred_form(accept: str) -> str:
    """The form that the header `Accept` prefers: one of FORMS, or "" for whole objects."""
    for choice in accept.split(","):
        kind, *pairs = (part.strip() for part in choice.split(";"))
        parameters = dict(pair.partition("=")[::2] for pair in pairs)
        if kind in ("application/json", "application/*", "*/*"):
            if "as" not in parameters:
                return ""
            if parameters["as"] in FORMS and parameters.get("v") == "v1":
                return FORMS[parameters["as"]]
    return ""


async def read_body(receive: Receive) -> bytes:
    """Read the body of a request. The server has already checked its size (web_server.py)."""
    body = bytearray()
    while True:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise BadRequest("the request ended before its body was complete")
        body += message.get("body", b"")
        if not message.get("more_body"):
            return bytes(body)


def _parse_json(body: bytes) -> Any:
    """Parse a JSON body; None if it is empty. Raises BadRequest if it is not JSON."""
    if not body:
        return None
    try:
        return orjson.loads(body)
    except orjson.JSONDecodeError as error:
        raise BadRequest(find_json_error(body.decode(errors="replace")) or str(error)) from error


def _parse_yaml(body: bytes, bytes_max: int) -> Any:
    """Parse a YAML body, or return None if it is empty. kubectl sends JSON, which is also YAML and takes a
    hundredth of the time. Raises BadRequest, and RequestEntityTooLarge for other YAML over `bytes_max`."""
    with suppress(orjson.JSONDecodeError):
        return orjson.loads(body)
    if len(body) > bytes_max:
        raise RequestEntityTooLarge(f"limit is {bytes_max} for YAML; send JSON")
    try:
        documents = parse_yaml_documents(body.decode())
    except (NotYaml, UnicodeDecodeError) as error:
        raise BadRequest(f"error decoding YAML: {error}") from error
    return documents[0] if documents else None


def _quote_header(text: str) -> str:
    """A text in quotes, as a header has it. Other characters than printable ASCII become question marks."""
    plain = "".join(character if " " <= character <= "~" else "?" for character in text)
    return '"' + plain.replace("\\", "\\\\").replace('"', '\\"') + '"'


async def respond(
    send: Send,
    code: int,
    document: Any,
    text: bytes | None = None,
    kind: bytes = JSON,
    warnings: tuple[str, ...] = (),
) -> None:
    """Send one answer: `document` as JSON, or `text` unchanged. kubectl prints the warnings."""
    if text is None:  # as Go's encoder writes it
        text = orjson.dumps(document, option=orjson.OPT_APPEND_NEWLINE)
        if is_indented.get() and len(text) <= INDENTED_MAX:
            text = orjson.dumps(orjson.loads(text), option=orjson.OPT_INDENT_2)
    await send(
        {
            "type": "http.response.start",
            "status": code,
            "headers": [
                (b"content-type", kind),
                (b"content-length", str(len(text)).encode()),
                *NO_SCRIPTS,
                *((b"warning", f"299 - {_quote_header(warning)}".encode()) for warning in warnings),
            ],
        }
    )
    await send({"type": "http.response.body", "body": text})
