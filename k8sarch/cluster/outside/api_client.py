"""Forwards requests of real HTTP clients to the simulated API server, and records the responses.

Each call is answered by exactly one ApiAnswered. For a watch or a followed log, this has code 200 and is
followed by one ApiStreamed for each event and an ApiStreamEnded. Like all output of a cluster, responses
leave it as changes.
"""

from typing import Any

from ..api.document import Document
from ..api.errors import StatusError
from ..apiserver import routes
from ..apiserver.log_options import is_true
from ..apiserver.messages import Request, WatchEvent
from ..client.client import Client, Reply
from ..kernel.clock import Instant, seconds
from ..kernel.component import Component
from ..kernel.machine import Machine
from .facts import ApiAnswered, ApiStreamed, ApiStreamEnded

USER = "kubernetes-admin"
PROGRAM_ENDED_AFTER = seconds(1)  # without a request; the next one comes from another kubectl
REQUEST_TIMEOUT = seconds(70)  # slightly longer than the API server's own request time-out
COMMAND_TIMEOUT = seconds(3_670)  # time-out for commands, which can run for an hour
OK = 200


class Stream:
    """A watch opened by a real client. It has the interface of an Informer, as Client expects."""

    def __init__(self, api_client: "ApiClient", call: int, request: Request) -> None:
        self.api_client = api_client
        self.call = call
        self.resource = request.resource
        self.namespace = request.namespace
        self.options = request.options
        self.is_answered = False
        api_client.client.informers.append(self)
        if api_client.client.server is not None:
            self.on_connected()

    def on_connected(self) -> None:
        """Open the watch on the first connection."""
        if not self.is_answered:
            self.is_answered = True
            self.api_client.record(ApiAnswered(self.call, OK, {}))
            self.api_client.client.open_watch(self, self.options)

    def on_disconnected(self) -> None:
        """End the stream, as a real client would see it."""
        if self.is_answered:
            self.end()

    def on_events(self, events: tuple[WatchEvent, ...]) -> None:
        """Record the events from the server."""
        for type_, document, because in events:
            self.api_client.record(ApiStreamed(self.call, type_, document), because)

    def on_refused(self, status: Document) -> None:
        """Report that the server refused the watch, and end the stream."""
        self.api_client.record(ApiStreamed(self.call, "ERROR", status))
        self.end()

    def on_ended(self, why: str) -> None:
        """Handle the end of the watch at its time-out."""
        self.end()

    def end(self) -> None:
        self.api_client.forget(self.call)
        self.api_client.record(ApiStreamEnded(self.call))


class LogStream(Stream):
    """A log that a real client follows. An error is its answer, not an event."""

    def __init__(self, api_client: "ApiClient", call: int, request: Request) -> None:
        self.name = request.name
        self.is_open = False
        super().__init__(api_client, call, request)

    def on_connected(self) -> None:
        """Ask for the log on the first connection."""
        if not self.is_open:
            self.is_open = True
            self.api_client.client.open_watch(self, self.options, "get", self.name, "log")

    def on_disconnected(self) -> None:
        """Ask again if the log has not begun."""
        self.is_open = False
        super().on_disconnected()

    def on_events(self, events: tuple[WatchEvent, ...]) -> None:
        """Record the next part of the log."""
        if not self.is_answered:
            self.is_answered = True
            self.api_client.record(ApiAnswered(self.call, OK, {}))
        super().on_events(events)

    def on_refused(self, status: Document) -> None:
        """Answer with the error."""
        self.api_client.forget(self.call)
        self.api_client.record(ApiAnswered(self.call, status["code"], status))


class ApiClient(Component):
    """Sends requests on behalf of clients outside the simulation."""

    def __init__(self, machine: Machine, name: str) -> None:
        super().__init__(machine, name)
        self.client = Client(self, user=USER)
        self.streams: dict[int, Stream] = {}
        self.asked: Instant = 0  # when the last request came

    def start(self) -> None:
        self.client.start()

    def receive(self, message: object, sender: str) -> None:
        assert self.client.handle(message, sender), f"{self.address} cannot be sent {message!r}"

    def call(self, call: int, method: str, path: str, body: Any, content_type: str) -> None:
        """Forward one HTTP request. `call` is the number that its response will have."""
        try:
            request = routes.parse(0, method, path, body, content_type, USER)
        except StatusError as error:
            self.record(ApiAnswered(call, error.code, error.status()))
            return
        self.reconnect_if_idle()
        if request.verb == "watch":
            self.streams[call] = Stream(self, call, request)
            return
        if request.subresource == "log" and is_true(request.options.get("follow")):
            self.streams[call] = LogStream(self, call, request)
            return
        timeout = COMMAND_TIMEOUT if request.subresource == "exec" else REQUEST_TIMEOUT
        self.client.send(request, self.answered, (call, request.verb), None, timeout)

    def reconnect_if_idle(self) -> None:
        """Open another connection for another program, as each kubectl does. The old one may lead to an API
        server that has died since."""
        last_request_at, self.asked = self.asked, self.world.now
        if (
            self.world.now - last_request_at > PROGRAM_ENDED_AFTER
            and not self.client.calls
            and not self.streams
        ):
            self.client.stop()
            self.client.start()

    def answered(self, reply: Reply, asked: tuple[int, str]) -> None:
        """Record the response. If there was none, report a gateway time-out (504)."""
        call, verb = asked
        code = reply.code or 504
        code = 201 if reply.ok and verb == "create" else code
        self.record(ApiAnswered(call, code, reply.body, reply.warnings), reply.because)

    def disconnect(self, call: int) -> None:
        """Close the watch of a client that disconnected."""
        stream = self.streams.get(call)
        if stream is not None:
            self.client.close_watch(stream)
            self.forget(call)

    def forget(self, call: int) -> None:
        """Remove a stream."""
        stream = self.streams.pop(call, None)
        if stream is not None and stream in self.client.informers:
            self.client.informers.remove(stream)
