"""A client of the API server. All requests and watches of a component share one connection: to the server
that its kubeconfig names, which is an API server or the load balancer in front of several.

The component passes every message to `handle` first. For each call, `then(reply, argument)` is called exactly
once, even if the connection is lost. A call without a connection waits for one until it times out. Health
checks are those of client-go (golang.org/x/net/http2, ReadIdleTimeout 30 s and PingTimeout 15 s): after 30 s
without data the connection is pinged, and 15 s later it is closed. Calls that time out do not close it: the
kubelet closes only idle connections then (CloseIdleConnectionsFor), and watches keep this one in use.
A connection is opened with one message each way. Like a TCP SYN, the request is repeated after 1, 2, 4 and
8 s without an answer. A frozen server's machine does answer, so then the TLS handshake times out after 10 s.
A call that is rejected with Retry-After is repeated up to ten times (client-go `rest/with_retry.go`).
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import field, replace
from typing import Any, Protocol

from ..api.document import Document
from ..apiserver.audit import note_unanswered
from ..apiserver.authentication import ANONYMOUS
from ..apiserver.messages import (
    ConnectionOpened,
    NoBackend,
    OpenConnection,
    Options,
    Ping,
    Pong,
    Request,
    Response,
    StopWatch,
    WatchEnded,
    WatchEvent,
    WatchEvents,
)
from ..apiserver.server import APIServer
from ..kernel.clock import Duration, Instant, ms, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused, Part
from ..kernel.impairments import SILENCING, SKEWS
from ..kernel.journal import Causes, merge
from ..kernel.structs import struct
from ..kernel.tls import Certificate, Endpoint
from .dialing import BALANCER, NO_HANDSHAKE, certificate_error, connection_refused, default_server, resolve
from .facts import ConnectionFailed, ConnectionLost, RequestFailed

CALL_TIMEOUT = seconds(10)
READ_IDLE_TIMEOUT = seconds(30)
PING_TIMEOUT = seconds(15)
THEN_PING = "Then it asks whether its API server still answers."
THEN_EXPIRE = "Then the call that waits longest is given up."
DIAL_TIMEOUT_FIRST = seconds(1)
DIAL_TIMEOUT_MAX = seconds(8)
HANDSHAKE_TIMEOUT = seconds(10)
REDIAL_FIRST = ms(100)
REDIAL_MAX = seconds(5)
RETRIES_MAX = 10
EXPECTED_CODES = (404, 409, 410)  # errors that are not logged
TIMEOUT_MESSAGE = "the API server did not answer in time"


@struct
class Reply:
    """The result of a call. `code` is the HTTP status, or 0 without a response. `reason` is empty
    when `ok`."""

    ok: bool
    code: int
    body: Document
    reason: str
    because: Causes
    causes: dict[str, Causes] = field(default_factory=dict)  # of a list: key of an item → its causes
    warnings: tuple[str, ...] = ()

    @property
    def message(self) -> str:
        """The error message."""
        return self.body.get("message", "")


# Called with the reply, and with the `argument` that was given with the call.
OnReply = Callable[[Reply, Any], object]


class Watcher(Protocol):
    """The receiver of a watch: an informer, or a command that streams its output."""

    resource: str
    namespace: str | None

    def on_connected(self) -> None: ...
    def on_disconnected(self) -> None: ...
    def on_events(self, events: tuple[WatchEvent, ...]) -> None: ...
    def on_refused(self, status: Document) -> None: ...
    def on_ended(self, why: str, /) -> None: ...


@struct
class Call:
    """A request that is in progress or waits for a connection."""

    request: Request
    deadline: Instant
    then: OnReply
    argument: object
    because: Causes
    retries: int = 0


def failure_reply(code: int, reason: str, message: str, because: Causes) -> Reply:
    """Return the reply for a call that got no response."""
    body = {
        "kind": "Status",
        "apiVersion": "v1",
        "status": "Failure",
        "reason": reason,
        "message": message,
        "code": code,
    }
    return Reply(ok=False, code=code, body=body, reason=reason, because=because)


class Client(Part):
    """The API client of one component."""

    __slots__ = (
        "component",
        "user",
        "endpoint",
        "origin",
        "certificate",
        "via",
        "failure_causes",
        "agent",
        "users",
        "target",
        "server",
        "previous_server",
        "is_stopped",
        "calls",
        "watches",
        "informers",
        "last_id",
        "heard_at",
        "pinged_at",
        "dial_timeout",
        "redial_delay",
        "has_deadline_timer",
    )

    def __init__(self, component: Component, user: str) -> None:
        self.component = component
        self.user = user
        invocation = component.machine.invocations.get(component.name)
        self.endpoint: Endpoint | None = invocation.endpoint if invocation else None
        self.origin = component.machine  # whose clock and localhost count
        self.certificate: Certificate | None = None
        if self.endpoint is not None:
            self.sign_in(self.endpoint)
        self.failure_causes: Causes = ()  # the ConnectionFailed since the last connection
        self.agent = ""  # the part of the program that sends requests now
        self.users: dict[str, str] = {}  # agent → its user, for parts that have an identity of their own
        self.target = ""  # the load balancer, or the API server that it dials directly
        self.via: str | None = None  # the load balancer, if there is one
        self.server: str | None = None  # the address of the connected API server
        self.previous_server = ""  # the address of the previous one
        self.is_stopped = True
        self.calls: dict[int, Call] = {}
        self.watches: dict[int, Watcher] = {}  # watch id → informer
        self.informers: list[Watcher] = []
        # Request numbers differ from those of an earlier process at this address, whose watches a server may
        # still serve.
        self.last_id = component.machine.starts << 24
        self.heard_at: Instant = 0
        self.pinged_at: Instant | None = None
        self.dial_timeout = DIAL_TIMEOUT_FIRST
        self.redial_delay = REDIAL_FIRST
        self.has_deadline_timer = False

    # The connection

    def sign_in(self, endpoint: Endpoint) -> None:
        """Send the next requests with the certificate of a kubeconfig."""
        self.certificate = endpoint.certificate
        if endpoint.certificate or not endpoint.token:
            self.user = endpoint.certificate.common_name if endpoint.certificate else ANONYMOUS

    def start(self) -> None:
        """Open a connection."""
        self.is_stopped = False
        self.dial(None)

    def stop(self) -> None:
        """Close the connection, as a program does when it ends. `start` opens a new one."""
        component = self.component
        self.is_stopped = True
        component.disarm("client: dial")
        component.disarm("client: health")
        if self.server is not None:
            server, self.server = self.server, None
            component.close_connection(server)
        self.previous_server = ""
        self.dial_timeout = DIAL_TIMEOUT_FIRST
        self.redial_delay = REDIAL_FIRST

    def dial(self, _: None) -> None:
        """Ask for a connection, and repeat the request if nobody answers."""
        if self.server is not None or self.is_stopped:
            return
        component = self.component
        address, error = default_server(component.world), ""
        if self.endpoint is not None:
            address, error = resolve(self.origin, self.endpoint)
        if error:
            component.arm(
                "client: dial", ms(1), self.on_dial_failed, error, then="Then its connection fails."
            )
            return
        self.target = address
        self.via = address if address == BALANCER else None
        if not self.waits_for_handshake(address):
            then = "Then it asks for a connection again."
            component.arm("client: dial", self.dial_timeout, self.dial_again, then=then)
            component.send(address, OpenConnection(self.previous_server))

    def waits_for_handshake(self, address: str) -> bool:
        """If the process at `address` is frozen or still starting, wait for it, and return True."""
        component, world = self.component, self.component.world
        via = None if address == self.via else self.via
        process = world.process(address)
        if process is None or process.is_serving or not world.reaches(component.address, address, via):
            return False
        then = "Then its TLS handshake times out."
        component.arm("client: dial", HANDSHAKE_TIMEOUT, self.on_dial_failed, NO_HANDSHAKE, then=then)
        component.send(address, OpenConnection(self.previous_server), via=via)
        return True

    def dial_again(self, _: None) -> None:
        """Repeat a request for a connection that nobody answered, with twice the timeout."""
        self.log_failure(None, "it does not answer")
        self.dial_timeout = min(self.dial_timeout * 2, DIAL_TIMEOUT_MAX)
        self.dial(None)

    def on_dial_failed(self, error: str) -> None:
        """Report the error of a component's connection, and try again later."""
        component, machine = self.component, self.component.machine
        if self.endpoint is not None and component.name in machine.invocations and not self.failure_causes:
            is_down = bool(self.target) and component.world.is_down(self.target)
            kubeconfig_change = 0 if is_down else machine.last_file_change(self.endpoint.path)
            because = machine.impaired_by(*SKEWS) or (
                (kubeconfig_change,) if kubeconfig_change else self.path_failure()
            )
            self.failure_causes = (component.record(ConnectionFailed(component.address, error), because),)
            if kubeconfig_change:  # whoever misses the component finds the file among the causes
                component.world.state_changes[component.address] = self.failure_causes[0]
        self.redial(error)

    def redial(self, why: str) -> None:
        """No server is available now: fail the waiting calls, and try again after a delay."""
        component = self.component
        delay = self.redial_delay + component.rng.below(self.redial_delay)
        then = "Then it asks for a connection to an API server again."
        component.arm("client: dial", delay, self.dial, then=then)
        self.redial_delay = min(self.redial_delay * 2, REDIAL_MAX)
        self.log_failure(None, why)
        self.fail_calls(why)

    def on_connected(self, server: str) -> None:
        """The connection to a server is open: send the waiting calls, and resume the informers."""
        component = self.component
        component.disarm("client: dial")
        if self.server is not None or self.is_stopped or self.waits_for_handshake(server):
            return
        if error := certificate_error(self.origin, self.endpoint, server):
            self.previous_server = server
            self.on_dial_failed(error)
            return
        self.server = server
        self.redial_delay = REDIAL_FIRST
        self.failure_causes = ()
        self.dial_timeout = DIAL_TIMEOUT_FIRST
        self.pinged_at = None
        self.heard_at = component.world.now
        component.open_connection(server, via=self.via)
        component.arm("client: health", READ_IDLE_TIMEOUT, self.check_health, then=THEN_PING)
        for call in list(self.calls.values()):
            component.send(server, call.request, call.because, self.via)
        for informer in list(self.informers):
            informer.on_connected()

    def on_disconnected(self, why: str, redial_at_once: bool = True) -> None:
        """The connection is lost: fail the calls in progress, pause the informers, and open a new
        connection."""
        component, server = self.component, self.server
        if server is None:
            return
        component.record(ConnectionLost(component.address, server, why))
        self.server, self.previous_server = None, server
        component.disarm("client: health")
        component.close_connection(server)
        self.watches.clear()
        for informer in self.informers:
            informer.on_disconnected()
        if redial_at_once:
            self.dial(None)
            self.fail_calls(why)
        else:
            self.redial(why)

    def fail_calls(self, why: str) -> None:
        """Answer all waiting calls with ServiceUnavailable."""
        calls, self.calls = self.calls, {}
        path_causes = self.path_failure() if calls else ()
        for call in calls.values():
            because = self.component.world.because = merge(path_causes, call.because)
            self.log_failure(call.request, why)
            note_unanswered(self.component.world, call.request, self.component.address, why)
            call.then(failure_reply(503, "ServiceUnavailable", why, because), call.argument)

    def log_failure(self, request: Request | None, why: str, is_answered: bool = False) -> None:
        """Log the error of a request. None stands for the one that the first informer cannot send."""
        component = self.component
        if component.now < component.world.prepared_until:
            return
        if request is not None:
            target = request.resource, request.namespace, request.name, request.subresource
            component.note(RequestFailed(why, is_answered, request.verb, *target))
        elif self.informers:
            component.note(RequestFailed(why, is_answered, "list", self.informers[0].resource))

    def check_health(self, _: None) -> None:
        """Ping the connection if it was idle for too long, and close it if the last ping was not answered."""
        component = self.component
        now = component.world.now
        if self.server is None:
            return
        if self.pinged_at is not None and self.heard_at < self.pinged_at:
            self.on_disconnected("it did not answer a ping for 15 s")
        elif now - self.heard_at >= READ_IDLE_TIMEOUT:
            self.pinged_at = now
            self.last_id += 1
            component.send(self.server, Ping(self.last_id), (), self.via)
            then = "Then it gives up the connection to its API server."
            component.arm("client: health", PING_TIMEOUT, self.check_health, then=then)
        else:
            self.pinged_at = None
            component.arm(
                "client: health", self.heard_at + READ_IDLE_TIMEOUT - now, self.check_health, then=THEN_PING
            )

    # Messages

    def handle(self, message: object, sender: str) -> bool:
        """Handle `message` if it belongs to this client. Returns whether it did."""
        match message:
            case WatchEvents():
                self.heard_at = self.component.world.now
                informer = self.watches.get(message.watch_id)
                if informer is not None:
                    informer.on_events(message.events)
                elif sender == self.server:
                    self.component.send(sender, StopWatch(message.watch_id), (), self.via)
            case Response():
                self.heard_at = self.component.world.now
                self.on_response(message)
            case Pong():
                self.heard_at = self.component.world.now
            case WatchEnded():
                informer = self.watches.pop(message.watch_id, None)
                if informer is not None:
                    informer.on_ended("the server ended the watch")
            case ConnectionOpened():
                self.on_connected(message.backend)
            case NoBackend():
                if self.server is None:
                    self.redial("no API server is reachable")
            case ConnectionRefused():
                return self.on_connection_refused(message)
            case ConnectionClosed():
                if message.by == self.server:
                    self.on_disconnected("it was closed")
                return sender == self.target or message.by.endswith("/api-server")
            case _:
                return False
        return True

    def on_connection_refused(self, message: ConnectionRefused) -> bool:
        """Handle a refusal by the load balancer or the server. Returns whether it belongs to this client."""
        if message.to == self.target != self.server:
            if self.server is None and self.endpoint is not None:
                self.on_dial_failed(connection_refused(self.endpoint))
            elif self.server is None:
                self.redial("it refuses connections")
            return True
        if message.to == self.server:
            self.on_disconnected("it refuses connections", redial_at_once=False)
            return True
        return isinstance(message.message, (Request, Ping, StopWatch, OpenConnection))

    def on_response(self, response: Response) -> None:
        """Handle the response to a call or to the start of a watch."""
        code, body = response.code, response.body
        informer = self.watches.get(response.id)
        if informer is not None:
            if code >= 400:
                del self.watches[response.id]
                if code not in EXPECTED_CODES:
                    self.component.note(
                        RequestFailed(body.get("message", ""), True, "watch", informer.resource)
                    )
                informer.on_refused(body)
            return
        call = self.calls.pop(response.id, None)
        if call is None:
            # too late: the call has already timed out
            return
        because = self.component.world.because
        if response.retry_after and call.retries < RETRIES_MAX:
            self.calls[response.id] = replace(call, retries=call.retries + 1)
            self.component.after(seconds(response.retry_after), self.retry, response.id)
        elif code >= 400:
            if code not in EXPECTED_CODES:
                self.log_failure(call.request, body.get("message", ""), is_answered=True)
            reply = Reply(False, code, body, body.get("reason", ""), because, {}, response.warnings)
            call.then(reply, call.argument)
        else:
            call.then(Reply(True, code, body, "", because, response.causes, response.warnings), call.argument)

    def retry(self, request_id: int) -> None:
        """Send a request again, unless its call has ended."""
        call = self.calls.get(request_id)
        if call is not None and self.server is not None:
            self.component.send(self.server, call.request, call.because, self.via)

    # Calls

    @contextmanager
    def acting_for(self, agent: str) -> Iterator[None]:
        """Send the requests of the block in the name of a part of the program."""
        outer, self.agent = self.agent, agent
        try:
            yield
        finally:
            self.agent = outer

    def get(
        self,
        resource: str,
        name: str,
        namespace: str | None = None,
        then: OnReply | None = None,
        argument: object = None,
        because: Causes | None = None,
        timeout: Duration = CALL_TIMEOUT,
        options: Options | None = None,
    ) -> None:
        """Read one object."""
        self.call("get", resource, namespace, name, None, None, options, then, argument, because, timeout)

    def list(
        self,
        resource: str,
        namespace: str | None = None,
        options: Options | None = None,
        then: OnReply | None = None,
        argument: object = None,
        because: Causes | None = None,
        timeout: Duration = CALL_TIMEOUT,
    ) -> None:
        """List the objects of a kind, or those that `options` select. The body is a list document."""
        self.call("list", resource, namespace, None, None, None, options, then, argument, because, timeout)

    def create(
        self,
        resource: str,
        document: Document,
        namespace: str | None = None,
        name: str | None = None,
        subresource: str | None = None,
        then: OnReply | None = None,
        argument: object = None,
        because: Causes | None = None,
        timeout: Duration = CALL_TIMEOUT,
        options: Options | None = None,
    ) -> None:
        """Create an object, by default in the namespace of the document. `name` and `subresource` are for
        requests such as pods/x/binding."""
        metadata = document.get("metadata") or {}
        self.call(
            "create",
            resource,
            namespace or metadata.get("namespace"),
            name or metadata.get("name"),
            subresource,
            document,
            options,
            then,
            argument,
            because,
            timeout,
        )

    def update(
        self,
        resource: str,
        document: Document,
        subresource: str | None = None,
        then: OnReply | None = None,
        argument: object = None,
        because: Causes | None = None,
        timeout: Duration = CALL_TIMEOUT,
        options: Options | None = None,
    ) -> None:
        """Replace the version of the object that the document's resourceVersion names."""
        metadata = document["metadata"]
        self.call(
            "update",
            resource,
            metadata.get("namespace"),
            metadata["name"],
            subresource,
            document,
            options,
            then,
            argument,
            because,
            timeout,
        )

    def patch(
        self,
        resource: str,
        name: str,
        namespace: str | None = None,
        patch: Any = None,
        subresource: str | None = None,
        kind: str = "merge",
        then: OnReply | None = None,
        argument: object = None,
        because: Causes | None = None,
        timeout: Duration = CALL_TIMEOUT,
        options: Options | None = None,
    ) -> None:
        """Patch an object. `kind`: merge, strategic or json."""
        self.call(
            "patch",
            resource,
            namespace,
            name,
            subresource,
            patch,
            {**(options or {}), "patchType": kind},
            then,
            argument,
            because,
            timeout,
        )

    def delete(
        self,
        resource: str,
        name: str,
        namespace: str | None = None,
        options: Options | None = None,
        then: OnReply | None = None,
        argument: object = None,
        because: Causes | None = None,
        timeout: Duration = CALL_TIMEOUT,
    ) -> None:
        """Delete an object. `options` can contain propagationPolicy, gracePeriodSeconds and preconditions."""
        self.call("delete", resource, namespace, name, None, None, options, then, argument, because, timeout)

    def call(
        self,
        verb: str,
        resource: str,
        namespace: str | None,
        name: str | None,
        subresource: str | None,
        body: Any,
        options: Options | None,
        then: OnReply | None,
        argument: object,
        because: Causes | None,
        timeout: Duration,
    ) -> None:
        """Send a request, or keep it until there is a connection. `then(reply, argument)` is called with the
        result, unless `then` is None."""
        component = self.component
        world = component.world
        if because is None:
            because = world.because
        self.last_id = request_id = self.last_id + 1
        user = self.users.get(self.agent, self.user)
        request = Request(
            request_id,
            verb,
            resource,
            namespace,
            name,
            subresource,
            body,
            options or {},
            user,
            self.agent,
            self.certificate,
        )
        deadline = world.now + timeout
        self.calls[request_id] = Call(request, deadline, then or self.ignore_reply, argument, because)
        if not self.has_deadline_timer or deadline < component.armed["client: calls"].due:
            self.has_deadline_timer = True
            component.arm("client: calls", timeout, self.expire_calls, then=THEN_EXPIRE)
        if self.server is not None:
            component.send(self.server, request, because, self.via)

    def send(
        self, request: Request, then: OnReply, argument: object, because: Causes | None, timeout: Duration
    ) -> None:
        """Send a request that was parsed from a path. It gets a new number."""
        self.call(
            request.verb,
            request.resource,
            request.namespace,
            request.name,
            request.subresource,
            request.body,
            request.options,
            then,
            argument,
            because,
            timeout,
        )

    def ignore_reply(self, reply: Reply, argument: object) -> None:
        """Ignore the result of a call without `then`."""

    def path_names(self) -> tuple[str, ...]:
        """The names of everything that our requests can pass: our machine and process, the load balancer and
        the API servers behind it, or the one that we dial, and the members of etcd."""
        component = self.component
        names = [component.machine.name, component.address, self.target.partition("/")[0], self.target]
        for machine in component.world.machines.values():
            if machine.role == "control-plane":
                servers = (f"{machine.name}/api-server",) if self.via else ()
                names += (machine.name, *servers, f"{machine.name}/etcd")
        return tuple(names)

    def path_failure(self) -> Causes:
        """Why our requests get no answer: the last change of state of anything on their way that does not
        work now, or has an expired certificate. Only the simulation knows it."""
        world = self.component.world
        expired = [name for name, machine in world.machines.items() if machine.has_expired_certificate]
        down = [name for name in self.path_names() if world.is_down(name)]
        machines = [world.machines[name] for name in self.path_names() if name in world.machines]
        impaired = [change for machine in machines for change in machine.impaired_by(*SILENCING)]
        return self.failure_causes or self.component.changed_since(0, *down, *expired) or tuple(impaired[:1])

    def path_change(self, since: int) -> Causes:
        """The last change of state, after the change `since`, of anything that our requests can pass."""
        return self.component.changed_since(since, *self.path_names())

    def expire_calls(self, _: None) -> None:
        """Fail the calls that timed out, and set the timer for the next one."""
        component = self.component
        now = component.world.now
        self.has_deadline_timer = False
        expired_ids = [request_id for request_id, call in self.calls.items() if call.deadline <= now]
        expired_calls = [self.calls.pop(request_id) for request_id in expired_ids]
        if self.calls:
            self.has_deadline_timer = True
            next_deadline = min(call.deadline for call in self.calls.values())
            component.arm("client: calls", next_deadline - now, self.expire_calls, then=THEN_EXPIRE)
        path_causes = self.path_failure() if expired_calls else ()
        if expired_calls and isinstance(
            server := component.world.process(self.server or self.target), APIServer
        ):
            path_causes = merge(server.overload.began, path_causes)
        for call in expired_calls:
            because = component.world.because = merge(path_causes, call.because)
            self.log_failure(call.request, TIMEOUT_MESSAGE)
            if self.server is not None:
                component.send(self.server, StopWatch(call.request.id), (), self.via)
            call.then(failure_reply(0, "Timeout", TIMEOUT_MESSAGE, because), call.argument)

    # Watches, for informers

    def open_watch(
        self,
        informer: Watcher,
        options: Options,
        verb: str = "watch",
        name: str | None = None,
        subresource: str | None = None,
    ) -> None:
        """Start a watch for `informer`, which is notified through the methods of `Watcher`.

        Another `verb` with a streamed reply, such as following a log, works in the same way.
        """
        self.last_id = request_id = self.last_id + 1
        self.watches[request_id] = informer
        user = self.users.get(self.agent, self.user)
        request = Request(
            request_id,
            verb,
            informer.resource,
            informer.namespace,
            name,
            subresource,
            None,
            options,
            user,
            "",
            self.certificate,
        )
        assert self.server is not None, "informers watch only while there is a connection"
        self.component.send(self.server, request, (), self.via)

    def close_watch(self, informer: Watcher) -> None:
        """End the watch of `informer`."""
        for watch_id in [watch_id for watch_id, watcher in self.watches.items() if watcher is informer]:
            del self.watches[watch_id]
            if self.server is not None:
                self.component.send(self.server, StopWatch(watch_id), (), self.via)
