"""The queue in front of a full server.

A place in the queue belongs to a sandbox, not to a socket. A page that reloads, or loses its connection for
less than PLACE_KEPT seconds, keeps its place. When a cluster may start, the first sandbox with a connected
page is called; its page says hello again and may join. A page that does not answer the call in time loses its
place.

Learners of a class and people with an account come first. Other visitors may use only a part of the places,
and those of one network only a part of that. A visitor is identified by the network; it is "" for everybody
else.
"""

from collections import Counter
from collections.abc import Awaitable, Callable, Container
from dataclasses import dataclass, field
from uuid import UUID

from k8sarch.sandbox.limits import (
    ANSWER_TO_CALL_MAX,
    NETWORK_ALIVE_MAX,
    PLACE_KEPT,
    QUEUE_MAX,
    VISITORS_ALIVE_MAX,
)

Tell = Callable[[int], Awaitable[None]]  # called with the place in the queue; 0: the page may join


@dataclass(slots=True)
class Room:
    """The number of clusters that may still start, and the number of running ones for each network of
    visitors. Both already count the sandboxes that are `opening`."""

    free: int
    visitors: Counter[str] = field(default_factory=Counter)
    opening: Container[UUID] = ()

    def is_for(self, network: str) -> bool:
        """Whether one more cluster may start for a visitor of that network ("": not a visitor)."""
        if self.free <= 0 or not network:
            return self.free > 0
        return self.visitors[network] < NETWORK_ALIVE_MAX and self.visitors.total() < VISITORS_ALIVE_MAX

    def take(self, network: str) -> None:
        self.free -= 1
        if network:
            self.visitors[network] += 1


@dataclass(slots=True)
class Ticket:
    """A sandbox in the queue. `left_at` and `called_at` are real instants."""

    network: str
    pages: dict[object, Tell] = field(default_factory=dict)
    left_at: float | None = None  # since when none of its pages is connected
    called_at: float | None = None
    told: int | None = None  # the last place that its pages were told


class Queue:
    """The sandboxes that wait, in order of arrival."""

    def __init__(self) -> None:
        self.tickets: dict[UUID, Ticket] = {}

    def __bool__(self) -> bool:
        return bool(self.tickets)

    def is_called(self, sandbox_id: UUID) -> bool:
        ticket = self.tickets.get(sandbox_id)
        return ticket is not None and ticket.called_at is not None

    def enter(self, sandbox_id: UUID, page: object, tell: Tell, network: str = "") -> bool:
        """Let `page` wait for a place for its sandbox; False if the queue is full."""
        if sandbox_id not in self.tickets:
            alike = sum(bool(ticket.network) == bool(network) for ticket in self.tickets.values())
            if alike >= QUEUE_MAX:
                return False
            self.tickets[sandbox_id] = Ticket(network)
        ticket = self.tickets[sandbox_id]
        ticket.network = network
        ticket.pages[page] = tell
        ticket.left_at = ticket.called_at = ticket.told = None
        return True

    def leave(self, sandbox_id: UUID, page: object, now: float) -> None:
        """Remove a page. Its sandbox keeps its place for a while."""
        ticket = self.tickets.get(sandbox_id)
        if ticket is not None and ticket.pages.pop(page, None) is not None and not ticket.pages:
            ticket.left_at, ticket.called_at = now, None

    def remove(self, sandbox_id: UUID) -> None:
        self.tickets.pop(sandbox_id, None)

    def without_called(self, room: Room) -> Room:
        """Return what is left of `room` once all called sandboxes have joined."""
        for sandbox_id, ticket in self.tickets.items():
            if ticket.called_at is not None and sandbox_id not in room.opening:
                room.take(ticket.network)
        return room

    def due(self, room: Room, now: float) -> list[tuple[Tell, int]]:
        """Call as many sandboxes as there is room for, and return the place to tell each page."""
        for sandbox_id, ticket in list(self.tickets.items()):
            is_gone = ticket.left_at is not None and now - ticket.left_at > PLACE_KEPT
            is_deaf = ticket.called_at is not None and now - ticket.called_at > ANSWER_TO_CALL_MAX
            if is_gone or is_deaf:
                del self.tickets[sandbox_id]
        room = self.without_called(room)
        place, notices = 0, []
        for ticket in sorted(self.tickets.values(), key=lambda ticket: bool(ticket.network)):
            if ticket.called_at is not None:
                continue
            if ticket.pages and room.is_for(ticket.network):
                ticket.called_at, told = now, 0
                room.take(ticket.network)
            else:
                place += 1
                told = place
            if told != ticket.told:
                ticket.told = told
                notices += [(tell, told) for tell in ticket.pages.values()]
        return notices
