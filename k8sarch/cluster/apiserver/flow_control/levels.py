"""A priority level: its seats, and the queues of the requests that wait for them.

Each flow is dealt a few queues, and a request joins the shortest of them (shuffle sharding). The queue that
has had the least service goes next (fair queuing). So one busy flow fills only its own queues.
Source: apiserver `pkg/util/flowcontrol/fairqueuing/queueset/queueset.go`, `pkg/util/shufflesharding`.
Simplified: a priority level borrows unused seats at once; upstream adjusts the limits every ten seconds.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from hashlib import sha256
from math import ceil
from typing import Any

from ...api.document import Document, get
from ...api.errors import StatusError
from ...kernel.clock import Duration, Instant
from ...kernel.cost import charge
from ...kernel.journal import Causes
from ..authentication import User
from ..messages import Request

SEATS_MAX = 10  # of one request
UNLIMITED = 2**31


@dataclass(eq=False, slots=True)
class Tally:
    """The counters of one FlowSchema at one level."""

    schema: str
    dispatched: int = 0
    rejected: dict[str, int] = field(default_factory=dict)  # by reason


@dataclass(eq=False, slots=True)
class Ticket:
    """A request from its arrival to its answer. If it cannot be served at once, `then(ticket, error)` is
    called when it can, or when it has failed."""

    request: Request
    client: str
    user: User
    because: Causes
    arrived: Instant
    then: Callable[[Ticket, StatusError | None], Any]
    level: Level
    tally: Tally
    flow: str  # the user or the namespace that distinguishes it
    seats: int = 1
    work: Duration = 0  # on an idle server
    queue: int | None = None  # while it waits


@dataclass(eq=False, slots=True)
class Queue:
    """`start`: the virtual time at which its next request is due."""

    start: int
    tickets: list[Ticket] = field(default_factory=list)


@dataclass(eq=False, slots=True)
class Level:
    name: str
    is_exempt: bool = False
    nominal: int = 0  # seats
    lendable: int = 0
    borrowable: int = 0
    deck: int = 0  # the number of queues; without any, it rejects what it cannot execute
    hand: int = 1
    length_max: int = 0
    used: int = 0  # seats
    virtual_time: int = 0
    queues: dict[int, Queue] = field(default_factory=dict)  # only those with requests
    tallies: dict[str, Tally] = field(default_factory=dict)

    def configure(self, spec: Document, seats: int, all_shares: int) -> None:
        """Take the level's share of the server's seats."""
        limits = limits_of(spec)
        self.is_exempt = spec["type"] == "Exempt"
        self.nominal = -(-seats * shares_of(spec) // all_shares)
        self.lendable = (self.nominal * limits.get("lendablePercent", 0) + 50) // 100
        percent = limits.get("borrowingLimitPercent")
        self.borrowable = UNLIMITED if percent is None else (self.nominal * percent + 50) // 100
        queuing = get(limits, "limitResponse.queuing", {})
        self.deck, self.hand = queuing.get("queues", 0), queuing.get("handSize", 1)
        self.length_max = queuing.get("queueLengthLimit", 0)

    @property
    def seats_max(self) -> int:
        """The most seats that one request takes."""
        return max(1, min(ceil(self.nominal * 0.15), self.nominal // self.hand, SEATS_MAX))

    def has_room(self, seats: int, levels: Iterable[Level]) -> bool:
        """An idle level executes a request even if it has no seats."""
        lacking = self.used + seats - self.nominal
        if lacking <= 0 or self.is_exempt or not self.used:
            return True
        others = (each for each in levels if each is not self)
        return lacking <= min(
            self.borrowable, sum(min(each.lendable, each.nominal - each.used) for each in others)
        )

    def enqueue(self, ticket: Ticket) -> bool:
        """Returns False if the queues of the ticket's flow are full."""
        hand = deal(f"{ticket.tally.schema}\0{ticket.flow}", self.deck, self.hand)
        length, index = min(
            (len(self.queues[each].tickets) if each in self.queues else 0, each) for each in hand
        )
        if length >= self.length_max:
            return False
        ticket.queue = index
        self.queues.setdefault(index, Queue(self.virtual_time)).tickets.append(ticket)
        return True

    def dequeue(self, levels: Iterable[Level]) -> Ticket | None:
        """Remove the next request from its queue, if there are seats for it."""
        charge(len(self.queues) // 5)
        queue = min(self.queues.values(), key=lambda each: each.start, default=None)
        if queue is None or not self.has_room(queue.tickets[0].seats, levels):
            return None
        ticket = queue.tickets[0]
        queue.start = max(queue.start, self.virtual_time) + ticket.work
        self.virtual_time += max(ticket.work // len(self.queues), 1)
        self.remove(ticket)
        return ticket

    def remove(self, ticket: Ticket) -> None:
        """Free the place of a request in its queue, or else its seats."""
        if ticket.queue is None:
            self.used -= ticket.seats
            return
        tickets = self.queues[ticket.queue].tickets
        tickets.remove(ticket)
        if not tickets:
            del self.queues[ticket.queue]
        ticket.queue = None

    def rejected(self, reason: str = "") -> int:
        """How many requests were rejected for this reason, or for any."""
        counts = (each for tally in self.tallies.values() for each in tally.rejected.items())
        return sum(count for why, count in counts if reason in ("", why))


def limits_of(spec: Document) -> Document:
    return spec.get(spec["type"].lower()) or {}


def shares_of(spec: Document) -> int:
    return limits_of(spec).get("nominalConcurrencyShares", 0)


def deal(flow: str, deck: int, size: int) -> list[int]:
    """The queues of a flow: `size` different numbers below `deck`."""
    entropy = int.from_bytes(sha256(flow.encode(errors="replace")).digest()[:8], "little")
    hand: list[int] = []
    for left in range(deck, deck - size, -1):
        entropy, card = divmod(entropy, left)
        for taken in sorted(hand):
            card += card >= taken
        hand.append(card)
    return hand
