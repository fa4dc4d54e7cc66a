"""Admits pages while the server has room for their clusters, and queues them when it is full.

A place in the queue belongs to a sandbox, not to a socket. A page that reloads, or loses its connection for
less than PLACE_KEPT seconds, keeps its place. When a cluster may start, the first sandbox with a connected
page is called; its page says hello again and may join. A page that does not answer the call in time loses its
place.

Places are divided by the rule of `k8sarch/site/admission.py`. Their number is fixed, so a member may have to
wait for a visitor to leave. An exam takes the place of somebody else instead (`Lifecycle.find_victim`).
"""

import time
from collections.abc import Awaitable, Callable, Container, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from uuid import UUID

from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.lifecycle import Lifecycle
from k8sarch.sandbox.limits import PLACE_KEPT, QUEUE_JOIN_TIMEOUT, QUEUE_MAX, SANDBOXES_ALIVE_MAX
from k8sarch.site.admission import SERVER, Client, Quota

Notify = Callable[[int], Awaitable[None]]  # called with the place in the queue; 0: the page may join


@dataclass(slots=True)
class Capacity:
    """The number of clusters that may still start, and the places that visitors have. Both already count the
    sandboxes that are `opening`."""

    free: int
    visitors: Quota = field(default_factory=lambda: Quota(SANDBOXES_ALIVE_MAX))
    opening: Container[UUID] = ()

    def admits(self, client: Client) -> bool:
        """Whether one more cluster may start for this client."""
        return self.free > 0 and self.visitors.has_room(client)

    def take(self, client: Client) -> None:
        self.free -= 1
        if client.is_visitor:
            self.visitors.take(client)


@dataclass(slots=True)
class Ticket:
    """A sandbox in the queue. `left_at` and `called_at` are real times."""

    client: Client
    pages: dict[object, Notify] = field(default_factory=dict)
    left_at: float | None = None  # since when none of its pages is connected
    called_at: float | None = None
    position: int | None = None  # the last place that its pages were told


class Queue:
    """The sandboxes that wait, in order of arrival."""

    def __init__(self) -> None:
        self.tickets: dict[UUID, Ticket] = {}

    def __bool__(self) -> bool:
        return bool(self.tickets)

    def is_called(self, sandbox_id: UUID) -> bool:
        ticket = self.tickets.get(sandbox_id)
        return ticket is not None and ticket.called_at is not None

    def enter(self, sandbox_id: UUID, page: object, notify: Notify, client: Client = SERVER) -> bool:
        """Let `page` wait for a place for its sandbox; False if the queue is full."""
        if sandbox_id not in self.tickets:
            waiting = sum(ticket.client.priority is client.priority for ticket in self.tickets.values())
            if waiting >= QUEUE_MAX:
                return False
            self.tickets[sandbox_id] = Ticket(client)
        ticket = self.tickets[sandbox_id]
        ticket.client = client
        ticket.pages[page] = notify
        ticket.left_at = ticket.called_at = ticket.position = None
        return True

    def leave(self, sandbox_id: UUID, page: object, now: float) -> None:
        """Remove a page. Its sandbox keeps its place for a while."""
        ticket = self.tickets.get(sandbox_id)
        if ticket is not None and ticket.pages.pop(page, None) is not None and not ticket.pages:
            ticket.left_at, ticket.called_at = now, None

    def remove(self, sandbox_id: UUID) -> None:
        self.tickets.pop(sandbox_id, None)

    def without_called(self, capacity: Capacity) -> Capacity:
        """Return what is left of `capacity` once all called sandboxes have joined."""
        for sandbox_id, ticket in self.tickets.items():
            if ticket.called_at is not None and sandbox_id not in capacity.opening:
                capacity.take(ticket.client)
        return capacity

    def due(self, capacity: Capacity, now: float) -> list[tuple[Notify, int]]:
        """Call as many sandboxes as there is room for, and return the place to tell each page."""
        for sandbox_id, ticket in list(self.tickets.items()):
            is_gone = ticket.left_at is not None and now - ticket.left_at > PLACE_KEPT
            is_unresponsive = ticket.called_at is not None and now - ticket.called_at > QUEUE_JOIN_TIMEOUT
            if is_gone or is_unresponsive:
                del self.tickets[sandbox_id]
        capacity = self.without_called(capacity)
        place, notices = 0, []
        for ticket in sorted(self.tickets.values(), key=lambda ticket: ticket.client.priority):
            if ticket.called_at is not None:
                continue
            if ticket.pages and capacity.admits(ticket.client):
                ticket.called_at, position = now, 0
                capacity.take(ticket.client)
            else:
                place += 1
                position = place
            if position != ticket.position:
                ticket.position = position
                notices += [(notify, position) for notify in ticket.pages.values()]
        return notices


class Admission:
    """Decides which sandboxes get a place on this server."""

    def __init__(self, worker: Worker, lifecycle: Lifecycle) -> None:
        self._worker, self._lifecycle = worker, lifecycle
        self._queue = Queue()
        self._visitors: dict[Connection, tuple[UUID, Client]] = {}

    @property
    def has_waiting(self) -> bool:
        return bool(self._queue)

    def capacity(self) -> Capacity:
        """Return the free places, and how many clusters the visitors of each network watch."""
        capacity = Capacity(self._lifecycle.free_places(), opening=self._lifecycle.opening)
        for _sandbox_id, client in set(self._visitors.values()):
            capacity.visitors.take(client)
        return capacity

    def has_place_for(self, sandbox_id: UUID, client: Client) -> bool:
        """Whether the client may open the sandbox now."""
        if self._queue.is_called(sandbox_id):
            return True
        capacity = self._queue.without_called(self.capacity())
        if sandbox_id in self._worker.sandboxes or sandbox_id in self._lifecycle.opening:  # it has its place
            capacity.free = max(capacity.free, 1)
        return capacity.admits(client) or self._lifecycle.find_victim(client) is not None

    @contextmanager
    def admit(self, sandbox_id: UUID, connection: Connection) -> Iterator[None]:
        """Count the connection from now on. The block opens its sandbox; a failure undoes the count."""
        with ExitStack() as undo:
            if connection.client.is_visitor:
                self._visitors[connection] = sandbox_id, connection.client
                undo.callback(self._visitors.pop, connection, None)
            yield
            undo.pop_all()
        self._queue.remove(sandbox_id)

    def enqueue(self, sandbox_id: UUID, connection: Connection, notify: Notify) -> bool:
        """Let the connection wait for a place. Returns False if the queue is full."""
        return self._queue.enter(sandbox_id, connection, notify, connection.client)

    def leave(self, sandbox_id: UUID, connection: Connection) -> None:
        self._queue.leave(sandbox_id, connection, time.monotonic())
        self._visitors.pop(connection, None)

    async def call_waiting(self) -> None:
        """Call as many waiting sandboxes as there are places, and send the others their position."""
        if not self._queue:
            return
        for notify, position in self._queue.due(self.capacity(), time.monotonic()):
            with suppress(RuntimeError):  # the socket closed in the meantime
                await notify(position)
