"""Records a few facts for each period in which an API server is overloaded, not one for each request."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from ...kernel.clock import seconds
from ...kernel.component import Part
from ...kernel.cost import charge
from ...kernel.journal import Causes, merge
from ..audit import TEXT_MAX
from ..facts import OverloadBegan, OverloadEnded, RequestsRejected
from .levels import Ticket

if TYPE_CHECKING:
    from ..server import APIServer

QUIET = seconds(20)  # without a slow or rejected request; then the overload has ended
REJECTIONS_MAX = 12  # facts for one overload
THEN = "Then it is no longer overloaded."


class Overload(Part):
    __slots__ = ("server", "began", "rejections", "rejected")

    def __init__(self, server: APIServer) -> None:
        self.server = server
        self.began: Causes = ()  # empty while there is no overload
        self.rejections: dict[tuple[str, str], Causes] = {}  # by level and user
        self.rejected = 0

    def notice(self, ticket: Ticket) -> Causes:
        """A request is slow or rejected. The cause is the user whose requests need the most work."""
        server = self.server
        server.arm("overload", QUIET, self.end, then=THEN)
        if not self.began:
            tickets = list(server.flow_control.tickets.values()) or [ticket]
            charge(len(tickets))
            work: Counter[str] = Counter()
            for each in tickets:
                work[each.user.name] += each.work
            [(user, _)] = work.most_common(1)
            theirs = [each for each in tickets if each.user.name == user]
            fact = OverloadBegan(server.address, len(tickets), user[:TEXT_MAX], len(theirs))
            self.began = (server.record(fact, theirs[0].because or server.reflector.filled_by),)
        return self.began

    def reject(self, ticket: Ticket, reason: str) -> Causes:
        began, key = self.notice(ticket), (ticket.level.name, ticket.user.name[:TEXT_MAX])
        self.rejected += 1
        if key not in self.rejections and len(self.rejections) < REJECTIONS_MAX:
            fact = RequestsRejected(self.server.address, *key, reason)
            self.rejections[key] = (self.server.record(fact, merge(began, self.server.flow_control.edited)),)
        return self.rejections.get(key, began)

    def end(self, _: None) -> None:
        server = self.server
        if any(each.arrived + QUIET <= server.world.now for _, each in server.processor.jobs):
            server.arm("overload", QUIET, self.end, then=THEN)
            return
        server.record(OverloadEnded(server.address, self.rejected), self.began)
        self.began, self.rejections, self.rejected = (), {}, 0
