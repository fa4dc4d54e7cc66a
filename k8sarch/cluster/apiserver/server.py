"""The API server: authenticates, authorizes, admits and validates requests, and stores objects in etcd,
by default through the member on its machine.

It has no state except the watch cache, which is filled from etcd after each start. A write is answered when
this server has received its revision, and the response carries the change that stored it. A write that is
based on an outdated cached object is repeated with the newer one (GuaranteedUpdate); a client gets a Conflict
only if it specified a version.
Source: apiserver `pkg/server/config.go` (DefaultBuildHandlerChain), `pkg/endpoints/handlers`,
`pkg/storage/etcd3/store.go`, `pkg/storage/cacher`.
Simplified: there is no audit, and only etcd's own limit compacts the history. After SIGTERM an API server
ends at once; a real one stops listening, and keeps its watches for up to a minute.
"""

from collections.abc import Callable
from dataclasses import replace

from ..api.document import Document
from ..api.errors import Expired, StatusError, StoreError, Timeout, Unauthorized
from ..api.resource import Resource
from ..api.resources import BY_PLURAL
from ..api.resources.reviews import ComponentStatus
from ..api.sizes import charge_document, size_of
from ..etcd.member import EtcdMember
from ..etcd.messages import (
    COMPACTED,
    TIMED_OUT,
    KeyValue,
    Range,
    RangeReply,
    Refused,
    Txn,
    TxnReply,
    WatchCancelled,
    WatchCreated,
    WatchResponse,
)
from ..kernel.clock import Instant, ms, seconds
from ..kernel.component import RUNNING, Component, ConnectionClosed, ConnectionRefused
from ..kernel.cost import EVENT_COST_MAX, budget, charge, units_left
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from ..kernel.tls import Certificate
from . import component_status
from .api_services import Availability, check_available
from .audit import Audit
from .authentication import ANONYMOUS, User, authenticated
from .authorization import authorize, impersonated
from .bootstrap_tokens import TOKEN, bootstrap_user
from .certificates import authenticate
from .connections import CONNECTIONS
from .definitions import Definitions, find_custom_kind
from .etcd_client import EtcdClient, EtcdEndpoint
from .etcd_reflector import EtcdReflector
from .facts import RequestRefused, RoutineRefused, StoreLost
from .flow_control.dispatcher import REQUEST_TIMEOUT, FlowControl
from .flow_control.levels import Ticket
from .flow_control.overload import Overload
from .flow_control.reports import REPORTS, report
from .flow_control.work import SPEED, Processor
from .health import answer_health, is_health_path
from .kubelet_messages import ForwardPort, KubeletAnswer, Measure, Measured, ReadLog, RunCommand, StillRuns
from .kubelets import Kubelets
from .limits import check_values, is_user_client, limited_warnings, request_budget
from .messages import (
    ConnectionOpened,
    OpenConnection,
    Ping,
    Pong,
    Readiness,
    ReadyCheck,
    Request,
    Response,
    StopWatch,
)
from .metrics import METRICS, Metrics
from .operation import Operation
from .quota import Quota
from .reads import Reads
from .restoration import Restoration
from .routes import kind_of
from .settings import AccessSettings
from .stages import stage_of
from .tokens import note_of_use, verified
from .watch_cache import WatchCache
from .watches import BOOKMARK_PERIOD, THEN_BOOKMARKS, Watches
from .writes import Writes

WORKERS_MAX = 8  # for a cluster without a quota
ETCD_RETRY = seconds(1)
OPERATION_COST = 50  # of one of many operations, besides what it charges itself
SLICE_PAUSE = ms(1)
THEN_REFILL = "Then it reads everything from its etcd member again."
THEN_OVERDUE = "Then the request that waits longest is answered: timed out."
WRITES = ("create", "update", "patch", "delete", "deletecollection")
ROUTINE_REASONS, ROUTINE_RESOURCES = ("Conflict", "AlreadyExists"), ("leases", "events")
WRITE_TIMEOUT = seconds(34)  # requestTimeoutUpperBound in pkg/endpoints/handlers
WRITE_TOO_LATE = "request did not complete within requested timeout - context deadline exceeded"
READ_TOO_LATE = (
    "the server was unable to return a response in the time allotted, but may still be processing the request"
)


class APIServer(Component):
    """One kube-apiserver process. It passes each request to one of its parts, such as `Reads` or `Writes`."""

    health_checks = {
        **dict.fromkeys(("/healthz", "/livez"), ("ping", "log", "etcd")),
        "/readyz": ("ping", "log", "etcd", "etcd-readiness", "informer-sync", "shutdown"),
    }

    __slots__ = (
        "quota",
        "settings",
        "etcd",
        "etcd_client",
        "cache",
        "audit",
        "reflector",
        "reads",
        "watches",
        "writes",
        "definitions",
        "availability",
        "restoration",
        "kubelets",
        "metrics",
        "flow_control",
        "processor",
        "overload",
        "handlers",
        "pending",
        "unsent",
        "handshakes",
        "last_id",
        "etcd_trouble",
    )

    def __init__(
        self,
        machine: Machine,
        name: str,
        quota: Quota | None = None,
        originals: tuple[KeyValue, ...] = (),
        max_requests_inflight: int = 400,
        max_mutating_requests_inflight: int = 200,
        priority_and_fairness: bool = True,
        speed: int = SPEED,
        settings: AccessSettings | None = None,
        etcd_endpoints: tuple[EtcdEndpoint, ...] = (),
    ) -> None:
        super().__init__(machine, name)
        self.quota = quota or Quota.for_workers(WORKERS_MAX)
        self.settings = settings or AccessSettings()
        self.etcd = f"{machine.name}/etcd"
        self.etcd_client = EtcdClient(self, etcd_endpoints)
        self.cache = WatchCache()
        self.audit = Audit(self.world, self.address)
        self.reflector = EtcdReflector(self)
        self.reads = Reads(self)
        self.watches = Watches(self)
        self.writes = Writes(self)
        self.definitions = Definitions(self)
        self.restoration = Restoration(self, originals)
        self.availability = Availability(self)
        self.kubelets = Kubelets(self)
        self.metrics = Metrics(self)
        limits = max_requests_inflight, max_mutating_requests_inflight
        self.flow_control = FlowControl(self, limits, priority_and_fairness)
        self.processor = Processor(self, speed)
        self.overload = Overload(self)
        self.handlers = {
            "get": self.reads.read_one,
            "list": self.reads.read_list,
            "watch": self.watches.open_watch,
            "create": self.writes.write,
            "update": self.writes.write,
            "patch": self.writes.write,
            "delete": self.writes.write,
            "deletecollection": self.writes.delete_collection,
        }
        self.pending: dict[int, Operation] = {}  # number of a request to etcd → its operation, oldest first
        self.unsent: list[int] = []  # the pending requests that wait for a connection to etcd
        self.handshakes: dict[str, None] = {}  # the clients that wait until this server has started
        # distinguishes our requests from those of earlier processes at this address
        self.last_id = machine.starts << 24
        self.etcd_trouble: Causes = ()  # causes of etcd's last missing answer

    @property
    def is_following(self) -> bool:
        """Whether it receives the changes in etcd."""
        return self.reflector.is_following

    @property
    def is_ready(self) -> bool:
        """Whether it has read everything and receives changes."""
        return self.cache.is_filled and self.is_following

    def start(self) -> None:
        """Read everything from etcd."""
        self.world.because = ()
        self.reflector.refill(None)
        self.arm("bookmarks", BOOKMARK_PERIOD, self.watches.send_bookmarks, then=THEN_BOOKMARKS)

    # Receiving messages

    def receive(self, message: object, sender: str) -> None:
        match message:
            case WatchResponse():
                if sender == self.etcd:
                    self.reflector.follow(message)
            case Request() if sender in self.connections:
                self.handle(message, sender)
            case TxnReply() | RangeReply():
                self.etcd_trouble = ()
                self.on_etcd_reply(message)
            case Request() | Ping() if sender not in self.connections:
                # The request belongs to a connection of an earlier process. TCP answers with a reset.
                self.answer(sender, ConnectionClosed(self.address), ())
            case Refused():
                self.on_etcd_refusal(message)
            case StopWatch():
                if not self.cache.end_watch(sender, message.watch_id):
                    self.kubelets.stop(sender, message.watch_id)
                    self.drop_unsent(sender, message.watch_id)
            case StillRuns():
                self.kubelets.on_still_runs(message)
            case KubeletAnswer():
                self.kubelets.answered(message, sender)
            case Ping():
                self.answer(sender, Pong(message.id), ())
            case OpenConnection() if not self.has_started:
                self.handshakes[sender] = None
            case OpenConnection():
                self.send(sender, ConnectionOpened(self.address), ())
            case ReadyCheck():
                self.check_ready(message, sender)
            case WatchCreated():
                self.reflector.on_watch_created(message)
            case WatchCancelled():
                self.reflector.on_watch_cancelled(message)
            case Measured():
                self.metrics.measured(message, sender)
            case ConnectionClosed():
                self.on_connection_closed(message.by)
            case ConnectionRefused(message=ReadLog() | RunCommand() | ForwardPort()):
                self.kubelets.refused(message.message.id)
            case ConnectionRefused(message=Measure()):
                pass  # the metrics of that node are missing
            case ConnectionRefused():
                self.on_connection_refused(message)
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    # The request pipeline

    def handle(self, request: Request, client: str, user: User | None = None) -> None:
        """Take a request through the stages that need no answer from etcd. `user` is given for a request that
        continues after flow control has delayed it."""
        stage = "authentication" if user is None else "authorization"
        try:
            with request_budget(request):
                options, objects = request.options, self.writes.objects
                is_from_outside = is_user_client(client)
                if is_from_outside:
                    size_of([request.resource, request.namespace, request.name, options])  # they must be text
                if user is None:
                    token = options.get("token")
                    if token:
                        user = self.identify_bearer(token)
                    else:
                        user = self.identify(request.user, request.certificate, client)
                    stage = "authorization"
                    if token or "impersonateUser" in options:
                        user = impersonated(user, request, objects)
                        request = replace(request, user=user.name)
                    self.audit.identified(request, client, user, objects)
                    if not self.flow_control.admit(request, client, user, self.handle_delayed):
                        return
                # A real server accepts no connections until it has read the roles. Here components can
                # connect.
                if self.cache.revision or is_from_outside:
                    authorize(user, request, objects)
                stage = "routing"
                if not request.resource and "forPath" in request.options:
                    self.answer_path(request, client)
                    return
                if "." in request.resource:  # not a built-in kind
                    check_available(request.resource.partition(".")[2], self.cache)
                kind = METRICS.get(request.resource) or kind_of(request, self.cache)
                stage = ""
                if is_from_outside and request.body is not None:
                    check_values(kind, request.body, charge_document(request.body))
                operation = Operation(request, client, kind, user, self.world.because, self.world.now)
                if request.resource in METRICS:
                    self.metrics.begin(operation)
                elif kind is ComponentStatus:
                    component_status.answer(self, operation)
                elif request.subresource in CONNECTIONS:
                    self.writes.connect(operation)
                elif request.subresource == "log":
                    self.kubelets.begin(operation)
                else:
                    self.handlers[request.verb](operation)
        except StatusError as error:
            error.stage = error.stage or stage
            self.refuse(request, client, error, self.world.because, self.world.now)

    def handle_delayed(self, ticket: Ticket, error: StatusError | None) -> None:
        """Flow control has admitted a request, or has ended it with an error."""
        request, client = ticket.request, ticket.client
        if error is None:
            self.handle(request, client, ticket.user)
        else:
            self.audit.refused(request, client, error, is_routine=True)
            response = Response(request.id, error.code, error.status(), retry_after=int(error.code == 429))
            self.answer(client, response, self.world.because)

    def identify(self, name: str, certificate: Certificate | None = None, client: str = "") -> User:
        """Return the user of a request without a token. Raises Unauthorized."""
        user = authenticate(self, name, certificate, client)
        if user.name == ANONYMOUS and not self.settings.allows_anonymous:
            raise Unauthorized()
        return user

    def identify_bearer(self, token: str) -> User:
        """Return the user of a bearer token. Raises Unauthorized."""
        if TOKEN.fullmatch(token):
            return bootstrap_user(token, self.writes.objects, self.clock)
        claims = verified(token, self.writes.objects, self.clock)
        if usage_request := note_of_use(claims, self.writes.objects, self.clock):
            self.handle(usage_request, "")
        return authenticated(claims["sub"])

    def proceed(self, operation: Operation, step: Callable[..., None], *arguments: object) -> None:
        """Call `step(operation, *arguments)` under a budget, and answer the client if it fails."""
        try:
            with request_budget(operation.request):
                step(operation, *arguments)
        except StatusError as error:
            self.fail(operation, error)

    def proceed_with_all(self, entry: tuple[list[Operation], Callable[..., None]]) -> None:
        """Take a step of many operations. When they have used a quarter of the budget, the others go on a
        moment later."""
        operations, step = entry
        with budget(EVENT_COST_MAX):
            for index, operation in enumerate(operations):
                if units_left() < EVENT_COST_MAX * 3 // 4:
                    self.after(SLICE_PAUSE, self.proceed_with_all, (operations[index:], step))
                    return
                charge(OPERATION_COST)
                self.proceed(operation, step)

    def refuse(
        self, request: Request, client: str, error: StatusError, because: Causes, received_at: Instant
    ) -> None:
        """Respond with a Status. A refused write is recorded."""
        is_routine = error.reason in ROUTINE_REASONS or request.resource in ROUTINE_RESOURCES
        is_noteworthy = request.verb in WRITES and not is_routine and error.code != 404
        self.audit.refused(request, client, error, is_routine=not is_noteworthy)
        if request.verb in WRITES:
            fact_class = RoutineRefused if is_routine else RequestRefused
            resource_path = (
                f"{request.resource}/{request.subresource}" if request.subresource else request.resource
            )
            refused = fact_class(
                self.address,
                request.user,
                request.verb,
                resource_path,
                request.name or "",
                error.code,
                error.reason,
                error.message,
                request.namespace or "",
                stage_of(error),
                client,
                request.agent,
                received_at,
            )
            number = self.record(refused, because)
            because = (number,)
        kind = BY_PLURAL.get(request.resource) or find_custom_kind(request, self.cache)
        warnings = limited_warnings((*(kind.deprecations if kind else ()), *error.warnings))
        self.answer(client, Response(request.id, error.code, error.status(), warnings=warnings), because)

    def answer(self, client: str, message: object, because: Causes) -> None:
        """Send a message to a client over its connection. Does nothing when the client is gone."""
        if client:
            if type(message) is Response:
                self.flow_control.release((client, message.id))
                self.audit.answered(client, message.id, message.code, message.body)
            self.world.post(self.address, client, message, because, self.connections.get(client))

    def reply(self, operation: Operation, code: int, body: Document, because: Causes) -> None:
        """Send the response of a successful operation."""
        parent = operation.parent
        if parent is not None:
            self.writes.on_object_deleted(parent, body, because)
            return
        warnings = (*operation.kind.deprecations, *getattr(operation.outcome, "warnings", ()))
        warnings = warnings and limited_warnings(warnings)
        self.answer(operation.client, Response(operation.request.id, code, body, {}, warnings), because)

    def fail(self, operation: Operation, error: StatusError, trouble: Causes = ()) -> None:
        """Send the response of a failed operation. `trouble`: the causes of the failure, if it was not the
        request itself."""
        parent, because = operation.parent, merge(trouble, operation.because)
        if parent is None:
            self.refuse(operation.request, operation.client, error, because, operation.asked)
        elif error.reason == "NotFound":
            self.writes.on_object_deleted(parent, None, operation.because)
        elif parent.left > 0:
            parent.left = 0  # only the first error is reported
            self.refuse(parent.request, parent.client, error, because, parent.asked)

    # Asking etcd

    def ask_etcd(self, operation: Operation, message: Range | Txn, step: Callable[..., None]) -> None:
        """Send a request to etcd, as soon as there is a connection. `step(operation, answer)` handles the
        answer."""
        operation.question, operation.step = message, step
        self.pending[message.id] = operation
        self.watch_deadline(deadline_of(operation))
        if self.etcd_client.error:
            self.unsent.append(message.id)
        else:
            self.world.post(self.address, self.etcd, message, operation.because, None)

    def watch_deadline(self, deadline: Instant) -> None:
        """Make sure that `expire_requests` runs at `deadline` or earlier."""
        timer = self.armed.get("requests")
        if timer is None or deadline < timer.due:
            self.arm("requests", max(deadline - self.now, 0), self.expire_requests, then=THEN_OVERDUE)

    def drop_unsent(self, client: str, request_id: int | None = None) -> None:
        """Drop the unsent requests of a client, or only the one with `request_id`."""
        for number in self.unsent:
            operation = self.pending.get(number)
            if operation and operation.client == client and request_id in (None, operation.request.id):
                self.flow_control.release((client, operation.request.id))
                del self.pending[number]

    def on_etcd_connected(self) -> None:
        """Send the waiting requests to etcd, and accept the waiting clients."""
        unsent, self.unsent = self.unsent, []
        for operation in filter(None, map(self.pending.get, unsent)):
            self.send(self.etcd, operation.question, operation.because)
        handshakes, self.handshakes = self.handshakes, {}
        for client in handshakes:
            self.send(client, ConnectionOpened(self.address), ())
        self.machine.health_changed(self.name)

    def next_id(self) -> int:
        """The number of the next request to etcd."""
        self.last_id += 1
        return self.last_id

    def on_etcd_reply(self, message: TxnReply | RangeReply) -> None:
        """etcd answered: continue the operation that waits for it."""
        operation = self.pending.pop(message.id, None)
        if operation is not None:
            self.proceed(operation, operation.step, message)

    def on_etcd_refusal(self, refusal: Refused) -> None:
        """Repeat a read that has timed out, and fail any other operation. Source: etcd
        `client/v3/retry.go`."""
        self.etcd_trouble = self.world.because
        operation = self.pending.get(refusal.id)
        if operation is not None and refusal.reason == TIMED_OUT and is_repeatable(operation):
            self.send(self.etcd, operation.question, operation.because)
        else:
            self.fail_pending(refusal.id, to_status_error(refusal), self.etcd_trouble)

    def fail_pending(self, number: int, error: StatusError, trouble: Causes = ()) -> None:
        """Fail the operation that waits for etcd's request `number`, which was refused or got no answer."""
        operation = self.pending.pop(number, None)
        if operation is None:
            return
        if operation.kind is Resource:
            # the server's own request for all objects
            self.refill_later()
        else:
            self.fail(operation, error, trouble)

    def expire_requests(self, _: None) -> None:
        """Fail the operations that have waited too long for etcd."""
        for number, operation in list(self.pending.items()):
            if deadline_of(operation) <= self.now:
                is_write = operation.request.verb in WRITES
                error = Timeout(WRITE_TOO_LATE) if is_write else read_timeout_error(operation)
                causes = self.health_causes() or self.silence_causes(0, of=self.machine.name)
                self.fail_pending(number, error, causes)
        self.unsent = [number for number in self.unsent if number in self.pending]
        if self.pending:
            self.watch_deadline(min(map(deadline_of, self.pending.values())))

    # Connections

    def refill_later(self) -> None:
        """Try again soon to read from etcd."""
        self.arm("etcd", ETCD_RETRY, self.reflector.refill, then=THEN_REFILL)

    def drop_half_open(self) -> None:
        """Remove connections whose other end is gone without notice, because of a power failure or a cut
        cable. This runs every minute, and stands in for TCP's keepalive.
        """
        for peer in list(self.connections):
            process = self.world.process(peer)
            if peer != self.etcd and (process is None or self.address not in process.connections):
                self.on_connection_closed(peer)

    def on_connection_closed(self, peer: str) -> None:
        """A connection was closed. Reconnect to etcd; for a client, drop its watches and pending
        responses."""
        if peer == self.etcd:
            self.etcd_trouble = (self.record(StoreLost(self.address)),)
            self.reflector.lose_etcd()
            for number, operation in list(self.pending.items()):
                if number not in self.unsent:
                    self.repeat_or_fail(number, operation)
            self.refill_later()
            return
        self.drop_unsent(peer)
        self.cache.forget(peer)
        self.kubelets.forget(peer)
        self.flow_control.forget(peer)
        self.connections.pop(peer, None)
        for operation in [*self.pending.values(), *self.reads.waiting]:
            if operation.client == peer:
                operation.client = ""

    def repeat_or_fail(self, number: int, operation: Operation) -> None:
        """etcd has ended without an answer. A write may have happened, so only a read can be repeated."""
        if is_repeatable(operation):
            self.unsent.append(number)
        else:
            self.fail_pending(number, StoreError("etcdserver: server stopped"), self.etcd_trouble)

    def on_connection_refused(self, refusal: ConnectionRefused) -> None:
        """Nothing listens at the address of etcd or of a client."""
        if refusal.to != self.etcd:
            self.on_connection_closed(refusal.to)
            return
        if isinstance(refusal.message, Range | Txn) and self.cache.is_filled:
            self.unsent.append(refusal.message.id)
        self.refill_later()

    # Health

    @property
    def is_serving(self) -> bool:
        """A server answers once it has read its objects from etcd. In a new cluster it answers at once."""
        return super().is_serving and self.has_started

    @property
    def has_started(self) -> bool:
        return bool(self.cache.revision) or self.now < self.world.prepared_until

    def failed_checks(self) -> tuple[str, ...]:
        """The etcd checks read a key, so they fail without the member or without a leader."""
        member = self.world.process_as(self.etcd, EtcdMember) if self.is_following else None
        if member is not None and member.alive == RUNNING and member.state.leader:
            return ()
        return "etcd", "etcd-readiness"

    def health_causes(self) -> Causes:
        member = self.world.process(self.etcd)
        if member is not None and member.alive == RUNNING:
            return self.etcd_client.causes() if self.etcd_client.error else member.health_causes()
        return self.changed_since(0, self.etcd, self.etcd.partition("/")[0])

    def check_ready(self, check: ReadyCheck, balancer: str) -> None:
        if failed := self.failed_checks():
            self.answer(balancer, Readiness(check.id, 500, failed[0]), self.health_causes())
        else:
            self.answer(balancer, Readiness(check.id, 200), ())

    def answer_path(self, request: Request, client: str) -> None:
        """Answer a request that needs no etcd: for a health endpoint, for a report of flow control, or for
        a path whose content the client knows, such as /version."""
        path, *query = request.options["forPath"]
        code = 200
        text = report(self.flow_control, path) if path in REPORTS else ""
        if is_health_path(path):
            code, text = answer_health(self, "?".join((path, *query)))
        because = self.world.because if code == 200 else merge(self.health_causes(), self.world.because)
        self.answer(client, Response(request.id, code, {"text": text}), because)


def is_repeatable(operation: Operation) -> bool:
    """Whether an operation waits for a read on behalf of a client."""
    return isinstance(operation.question, Range) and operation.kind is not Resource


def deadline_of(operation: Operation) -> Instant:
    return operation.asked + (WRITE_TIMEOUT if operation.request.verb in WRITES else REQUEST_TIMEOUT)


def read_timeout_error(operation: Operation) -> StatusError:
    """Return the error as kubectl prints it."""
    request = operation.request
    subject = " ".join(filter(None, (request.resource, request.name)))
    error = Timeout("")
    error.message = f"{READ_TOO_LATE} (get {subject})"
    return error


def to_status_error(refusal: Refused) -> StatusError:
    """The error that tells a client why etcd refused a request.

    Source: apiserver `pkg/storage/etcd3/errors.go` (interpretListError).
    """
    if refusal.reason == COMPACTED:
        return Expired("The resourceVersion for the provided list is too old.")
    return StoreError(refusal.why)
