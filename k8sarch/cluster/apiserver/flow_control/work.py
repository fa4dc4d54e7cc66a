"""The CPU time that requests cost an API server. All requests that execute share its processor equally.

Source: apiserver `pkg/util/flowcontrol/request/list_work_estimator.go` (seats).
Simplified: the work of a list grows with the number of its objects, whatever their size and its selectors,
and it takes a seat for every 100. Components list twenty times as fast as kubectl and curl. Any other request
costs as much as one object in such a list. Load uses no memory, and does not slow down etcd or watch events.
"""

from __future__ import annotations

from bisect import insort
from operator import itemgetter
from typing import TYPE_CHECKING

from ...kernel.clock import Duration, Instant, ms, seconds
from ...kernel.component import Part
from ...kernel.cost import charge
from ..authorization import asked_by, decide
from ..limits import WORKSTATION
from .levels import Ticket

if TYPE_CHECKING:
    from ..server import APIServer

SPEED = 50_000  # objects that a server lists per second, as JSON
JSON_FACTOR = 20
OBJECTS_A_SEAT = 100
NEGLIGIBLE = ms(10)  # shorter work is not simulated
CONTAINER = "container"  # the client of all requests of curl and wget
THEN = "Then it has done the work for a request."


class Processor(Part):
    """`progress`: the CPU time that a request would have had by now, if it had always been executing."""

    __slots__ = ("server", "unit", "jobs", "progress", "counted")

    def __init__(self, server: APIServer, speed: int) -> None:
        self.server = server
        self.unit: Duration = max(seconds(1) // (speed * JSON_FACTOR), 1)
        self.jobs: list[tuple[Duration, Ticket]] = []  # in the order of the progress at which they end
        self.progress: Duration = 0
        self.counted: Instant = 0

    def estimate_list(self, ticket: Ticket) -> None:
        """Set the work and the seats of a list."""
        request, server = ticket.request, self.server
        objects = server.cache.of_kind(request.resource)
        each = self.unit * (JSON_FACTOR if ticket.client.startswith((WORKSTATION, CONTAINER)) else 1)
        count = len(objects)
        if count > OBJECTS_A_SEAT or not self.is_negligible(count * each):
            asked = asked_by(request)
            if asked.name or not decide(ticket.user, asked, server.writes.objects).is_allowed:
                return
            if request.namespace:
                charge(count // 10)
                prefix = f"{request.namespace}/"
                count = sum(key.startswith(prefix) for key in objects)
            limit = str(request.options.get("limit"))[:9]
            count = min(count, (int(limit) if limit.isdecimal() else 0) or count)
            ticket.seats = min(max(count - 1, 0) // OBJECTS_A_SEAT + 1, ticket.level.seats_max)
        ticket.work += count * each

    def is_negligible(self, work: Duration) -> bool:
        return work * (len(self.jobs) + 1) < NEGLIGIBLE

    def add(self, ticket: Ticket) -> None:
        self.advance()
        insort(self.jobs, (self.progress + ticket.work, ticket), key=itemgetter(0))
        self.plan()

    def discard(self, ticket: Ticket) -> bool:
        """Stop the work for a request. Returns whether there was any."""
        self.advance()
        before = len(self.jobs)
        charge(before // 20)
        self.jobs = [job for job in self.jobs if job[1] is not ticket]
        self.plan()
        return len(self.jobs) < before

    def advance(self) -> None:
        now = self.server.world.now
        if self.jobs:
            self.progress += (now - self.counted) // len(self.jobs)
        self.counted = now

    def plan(self) -> None:
        if self.jobs:
            end, ticket = self.jobs[0]
            self.server.arm(
                "work", max(end - self.progress, 0) * len(self.jobs), self.finish, ticket, then=THEN
            )
        else:
            self.server.disarm("work")

    def finish(self, ticket: Ticket) -> None:
        self.discard(ticket)
        self.server.flow_control.serve(ticket)
