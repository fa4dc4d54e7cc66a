"""Decides, after authentication, whether a request executes, waits or is rejected with 429.

The seats are the sum of --max-requests-inflight and --max-mutating-requests-inflight. A request holds
its seats until it is answered, and a watch until it has begun. Logs and commands need none. With
--enable-priority-and-fairness=false, the two flags limit reads and writes of all but system:masters, and
nothing waits.
Source: apiserver `pkg/server/filters/priority-and-fairness.go`, `maxinflight.go`, `pkg/util/flowcontrol`.
Simplified: Retry-After is always one second. A request that a component has given up stays in its queue. A
server has at most 2,000 requests in progress that are not exempt.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING

from ...api.document import get
from ...api.errors import StatusError, Timeout, TooManyRequests
from ...api.flow_defaults import CATCH_ALL, EXEMPT
from ...api.resources.flowcontrol import FlowSchema, PriorityLevelConfiguration
from ...kernel.clock import ms, seconds
from ...kernel.component import Part
from ...kernel.cost import TooExpensive, budget, charge
from ...kernel.journal import Causes, merge
from ..authentication import MASTERS, User
from ..authorization import asked_by
from ..messages import Request
from ..node_authorizer import READ
from . import configuration
from .configuration import level_of, matches, names_in_effect, names_user, spec_of
from .levels import UNLIMITED, Level, Tally, Ticket, shares_of

if TYPE_CHECKING:
    from ..server import APIServer

STAGE = "flow control"
LONG_RUNNING = ("attach", "exec", "log", "portforward", "proxy")
READ_ONLY, MUTATING = "readOnly", "mutating"
REQUEST_TIMEOUT = seconds(60)  # --request-timeout
WAIT_MAX = REQUEST_TIMEOUT // 4
SLOW = seconds(2)
STATUS_DELAY, RESTORE_PERIOD = ms(50), seconds(60)
TICKETS_MAX, FLOWS_MAX, TALLIES_MAX = 2_000, 32, 50
MATCH_COST_MAX = 3_000  # a request that is not classified by then goes to catch-all
REJECTION = "Too many requests, please try again later."
THEN_STATUS = "Then it updates the status of the FlowSchemas."
THEN_RESTORE = "Then it restores the default FlowSchemas and priority levels."

Flow = tuple[Level, Tally, str]


class FlowControl(Part):
    """`limits`: of reads and of writes."""

    __slots__ = (
        "server",
        "limits",
        "is_fair",
        "levels",
        "schemas",
        "of_user",
        "flows",
        "tickets",
        "queued",
        "edited",
    )

    def __init__(self, server: APIServer, limits: tuple[int, int], is_fair: bool) -> None:
        self.server = server
        self.limits = limits
        self.is_fair = is_fair
        self.levels: dict[str, Level] = {}
        self.schemas: list[str] = []  # by precedence
        self.of_user: dict[User, list[str]] = {}  # those that name a recent user
        self.flows: dict[tuple[object, ...], Flow] = {}  # of recent requests
        self.tickets: dict[tuple[str, int], Ticket] = {}  # by client and number of the request
        self.queued: dict[Level, None] = {}  # the levels at which requests may wait, including deleted ones
        self.edited: Causes = ()  # the last change of the configuration
        self.configure()
        if not is_fair:
            self.levels[EXEMPT] = Level(EXEMPT, is_exempt=True)
            for name, limit in zip((READ_ONLY, MUTATING), limits, strict=True):
                self.levels[name] = Level(name, nominal=limit or UNLIMITED)

    # Configuration

    def configure(self) -> None:
        """Read the FlowSchemas and priority levels."""
        if not self.is_fair:
            return
        cache, plural = self.server.cache, PriorityLevelConfiguration.plural
        specs = {name: spec_of(cache, plural, name) for name in names_in_effect(cache, plural)}
        shares = sum(map(shares_of, specs.values()))
        self.levels = {name: self.levels.get(name) or Level(name) for name in specs}
        for name, spec in specs.items():
            self.levels[name].configure(spec, sum(self.limits), shares)
        plural = FlowSchema.plural
        specs = {name: spec_of(cache, plural, name) for name in names_in_effect(cache, plural)}
        self.schemas = [name for name, spec in specs.items() if level_of(spec) in self.levels]
        self.schemas.sort(key=lambda name: (specs[name]["matchingPrecedence"], name))
        self.flows.clear()
        self.of_user.clear()

    def schemas_of(self, user: User) -> list[str]:
        names = self.of_user.get(user)
        if names is None:
            if len(self.of_user) >= FLOWS_MAX:
                self.of_user.popitem()
            names = self.of_user[user] = []
            with suppress(TooExpensive), budget(MATCH_COST_MAX):
                for name in self.schemas:
                    rules = spec_of(self.server.cache, FlowSchema.plural, name).get("rules") or ()
                    if any(names_user(rule, user) for rule in rules):
                        names.append(name)
        return names

    def changed(self, because: Causes) -> None:
        """A FlowSchema or a priority level was written."""
        server = self.server
        if self.is_fair:
            self.edited = because
            self.configure()
            server.after(0, self.dispatch)
            server.arm(
                "flow schemas", STATUS_DELAY, configuration.update_status, server, because, THEN_STATUS
            )
            delay = RESTORE_PERIOD - server.world.now % RESTORE_PERIOD
            server.arm("flow defaults", delay, configuration.restore_defaults, server, because, THEN_RESTORE)

    def classify(self, request: Request, user: User) -> Flow:
        schema = flow = ""
        if self.is_fair:
            cache, asked, schema = self.server.cache, asked_by(request), CATCH_ALL
            names = self.schemas_of(user)
            with suppress(TooExpensive), budget(MATCH_COST_MAX):
                for name in names:
                    if matches(spec_of(cache, FlowSchema.plural, name), user, asked):
                        schema = name
                        break
            spec = spec_of(cache, FlowSchema.plural, schema)
            level = self.levels[level_of(spec)]
            if method := get(spec, "distinguisherMethod.type"):
                flow = user.name if method == "ByUser" else asked.namespace
        elif MASTERS in user.groups or request.verb == "watch":
            level = self.levels[EXEMPT]
        else:
            level = self.levels[READ_ONLY if request.verb in READ else MUTATING]
        if schema not in level.tallies:
            if len(level.tallies) >= TALLIES_MAX:
                level.tallies.popitem()
            level.tallies[schema] = Tally(schema)
        return level, level.tallies[schema], flow

    def flow_of(self, request: Request, user: User) -> Flow:
        """Like `classify`. Most requests renew a lease, so the result is kept for those."""
        if request.resource != "leases" or request.subresource or request.options:
            return self.classify(request, user)
        key = user, request.verb, request.namespace
        flow = self.flows.get(key)
        if flow is None:
            if len(self.flows) >= FLOWS_MAX:
                self.flows.popitem()
            flow = self.flows[key] = self.classify(request, user)
        return flow

    # Requests

    def admit(self, request: Request, client: str, user: User, then: Callable[..., None]) -> bool:
        """Returns whether the request can be served at once. If not, `then` is called later; see Ticket.
        Whoever answers it calls `release`."""
        # A real server accepts no connections until it has read its configuration.
        if not client or request.subresource in LONG_RUNNING or not self.server.cache.revision:
            return True
        server, key = self.server, (client, request.id)
        world, processor = server.world, server.processor
        if key in self.tickets:
            self.cancel(key)
        level, tally, flow = self.flow_of(request, user)
        ticket = Ticket(
            request, client, user, world.because, world.now, then, level, tally, flow, 1, processor.unit
        )
        if request.verb == "list":
            processor.estimate_list(ticket)
        has_space = len(self.tickets) < TICKETS_MAX or level.is_exempt
        if has_space and not level.queues and level.has_room(ticket.seats, self.levels.values()):
            self.tickets[key] = ticket
            level.used += ticket.seats
            tally.dispatched += 1
            if processor.is_negligible(ticket.work):
                return True
            processor.add(ticket)
        elif has_space and level.deck and level.enqueue(ticket):
            self.tickets[key] = ticket
            self.queued[level] = None
        else:
            server.after(0, self.reject, (ticket, "queue-full" if level.deck else "concurrency-limit"))
            return False
        server.after(SLOW, self.check, (key, ticket.arrived))
        return False

    def release(self, key: tuple[str, int]) -> None:
        """A request is over."""
        ticket = self.tickets.pop(key, None)
        if ticket is not None:
            ticket.level.remove(ticket)
            if self.queued:
                self.server.after(0, self.dispatch)

    def dispatch(self, _: None) -> None:
        """Give the free seats to requests that wait."""
        for level in list(self.queued):
            while ticket := level.dequeue(self.levels.values()):
                level.used += ticket.seats
                ticket.tally.dispatched += 1
                self.server.processor.add(ticket)
            if not level.queues:
                del self.queued[level]

    def serve(self, ticket: Ticket) -> None:
        """The work for a request is done."""
        self.server.world.because = ticket.because
        ticket.then(ticket, None)

    def check(self, entry: tuple[tuple[str, int], int]) -> None:
        """Look at a request after SLOW, WAIT_MAX and REQUEST_TIMEOUT."""
        server, (key, arrived) = self.server, entry
        ticket, age = self.tickets.get(key), server.world.now - arrived
        if ticket is None or ticket.arrived != arrived:
            return
        if ticket.queue is not None and age >= WAIT_MAX:
            self.release(key)
            self.reject((ticket, "time-out"))
        elif age < REQUEST_TIMEOUT:
            if len(self.tickets) > 1:
                server.overload.notice(ticket)
            server.after((WAIT_MAX if age < WAIT_MAX else REQUEST_TIMEOUT) - age, self.check, entry)
        elif server.processor.discard(ticket):
            error = Timeout("request did not complete within the allotted timeout")
            self.fail(ticket, error, server.overload.notice(ticket))

    def reject(self, entry: tuple[Ticket, str]) -> None:
        """Answer with 429. The body is plain text; the error is what client-go makes of it."""
        ticket, reason = entry
        count_rejection(ticket, reason)
        asked = asked_by(ticket.request)
        method = {"list": "get", "watch": "get", "create": "post", "update": "put"}.get(
            asked.verb, asked.verb
        )
        resource = f"{asked.resource.partition('/')[0]}.{asked.group}".rstrip(".")
        what = f" ({' '.join(filter(None, (method, resource, asked.name)))})" if resource else ""
        error = TooManyRequests(
            f"the server has received too many requests and has asked us to try again later{what}"
        )
        error.details["causes"] = [{"reason": "UnexpectedServerResponse", "message": REJECTION}]
        self.fail(ticket, error, self.server.overload.reject(ticket, reason))

    def fail(self, ticket: Ticket, error: StatusError, trouble: Causes) -> None:
        error.stage = STAGE
        self.server.world.because = merge(trouble, ticket.because)
        ticket.then(ticket, error)

    def cancel(self, key: tuple[str, int]) -> None:
        """The client no longer waits for an answer."""
        if ticket := self.tickets.get(key):
            if ticket.queue is None:
                self.server.processor.discard(ticket)
            else:
                count_rejection(ticket, "cancelled")
            self.release(key)

    def forget(self, client: str) -> None:
        """The connection of a client was closed."""
        charge(len(self.tickets) // 10)
        for key in [key for key in self.tickets if key[0] == client]:
            self.cancel(key)


def count_rejection(ticket: Ticket, reason: str) -> None:
    ticket.tally.rejected[reason] = ticket.tally.rejected.get(reason, 0) + 1
