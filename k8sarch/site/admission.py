"""The rule of admission, which every queue of the server follows.

1. Nobody waits for a client of lower `Priority`: what that client holds does not count against them. Each
   priority can always have one slot, so that none starves.
2. Clients of the same priority take turns. A client is a person, or all visitors of one network, so that a
   new cookie gains nothing.
3. All visitors together get half of a resource, and one client half of what its priority gets.
4. The more learners write an exam, the more slowly visitors are served.

`entrance.py` sets `current_client` for each request and socket. Work that no request has started belongs to
the `SERVER`.
"""

import asyncio
import time
from collections import Counter, deque
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from contextvars import ContextVar
from enum import IntEnum
from typing import NamedTuple

from cachetools import TTLCache

from k8sarch.site import limits

KNOWN_CLIENTS_MAX = 20_000  # sessions whose priority is remembered
EXAM_WRITER_TTL = 90.0  # seconds that a learner counts as in an exam, whose page sends two requests a minute
WRITERS_PER_SLOWDOWN = 6  # with twice as many learners in exams, visitors are served at half speed
VISITOR_SLOWDOWN_MAX = 20.0
VISITOR_REST_MAX = 2.0  # seconds that a queue pauses for this between two visitors


class Priority(IntEnum):
    """A lower number goes first."""

    EXAM = 0  # is writing the exam of a class, or is about to begin
    INSTRUCTOR = 1  # teaches a class, all of which may be waiting for their next step
    MEMBER = 2  # is in a class, or has an account
    VISITOR = 3


class Client(NamedTuple):
    """Who asks for something. `name` identifies a person, or the network of a visitor."""

    priority: Priority
    name: str

    @property
    def is_visitor(self) -> bool:
        return self.priority is Priority.VISITOR


SERVER = Client(Priority.MEMBER, "")
current_client: ContextVar[Client] = ContextVar("current_client", default=SERVER)
slot_releaser: ContextVar[Callable[[], Awaitable[None]] | None] = ContextVar("slot_releaser", default=None)
exam_writers: TTLCache[Client, None] = TTLCache(KNOWN_CLIENTS_MAX, EXAM_WRITER_TTL)


class Overloaded(Exception):
    """A queue has refused a client, who would have had to wait too long."""


@contextmanager
def acting_as(client: Client) -> Iterator[None]:
    """Make `client` the current one during the block."""
    token = current_client.set(client)
    try:
        yield
    finally:
        current_client.reset(token)


async def release_slot() -> None:
    """Pass on the slot of the current request or socket. Call this before waiting for a cluster or a job."""
    if release := slot_releaser.get():
        await release()


def get_visitor_slowdown() -> float:
    """Return the factor by which the work of visitors is slowed down. It is 1 unless an exam is on."""
    return min(VISITOR_SLOWDOWN_MAX, max(1.0, len(exam_writers) / WRITERS_PER_SLOWDOWN))


class Quota:
    """Divides `total` units of a resource among clients.

    `per_client` replaces the usual share of one client. With `is_public`, visitors may use all of it.
    """

    def __init__(self, total: int, *, per_client: int | None = None, is_public: bool = False) -> None:
        self.total = total
        self.used: Counter[Client] = Counter()
        self._used_by_priority = [0] * len(Priority)
        self._per_client = per_client
        self._is_public = is_public

    def _get_share(self, priority: Priority) -> int:
        is_halved = priority is Priority.VISITOR and not self._is_public
        return max(1, self.total // 2) if is_halved else self.total

    def count_free(self, priority: Priority) -> int:
        """Count the units that the clients of this priority may still take."""
        used = self._used_by_priority
        free = min(self.total - sum(used[: priority + 1]), self._get_share(priority) - used[priority])
        return free if used[priority] else max(1, free)

    def has_room(self, client: Client, amount: int = 1) -> bool:
        """Whether the client may take `amount` more units."""
        own_share = self._per_client or max(1, self._get_share(client.priority) // 2)
        stands_for_many = client == SERVER or (client.is_visitor and self._is_public)
        is_within_share = stands_for_many or self.used[client] + amount <= own_share
        return is_within_share and amount <= self.count_free(client.priority)

    def take(self, client: Client, amount: int = 1) -> None:
        self.used[client] += amount
        self._used_by_priority[client.priority] += amount

    def give_back(self, client: Client, amount: int = 1) -> None:
        self.take(client, -amount)
        if not self.used[client]:
            del self.used[client]

    @contextmanager
    def hold(self, client: Client, amount: int = 1) -> Iterator[None]:
        """Take `amount` units for the duration of the block. Raises Overloaded if there is no room."""
        if not self.has_room(client, amount):
            raise Overloaded
        self.take(client, amount)
        try:
            yield
        finally:
            self.give_back(client, amount)


class FairQueue:
    """Lets clients wait for the slots of a `Quota`.

    With a `timeout` (seconds), it refuses a visitor who has waited that long. If more than `length` requests
    of one priority wait, it then also refuses the client that has the most. A queue that `is_public` neither
    limits visitors nor slows them down. It is for work during which a learner cannot be told from a visitor.
    """

    def __init__(
        self,
        slots: int,
        *,
        per_client: int | None = None,
        timeout: float | None = None,
        length: int = limits.WAITING_MAX,
        is_public: bool = False,
    ) -> None:
        self.quota = Quota(slots, per_client=per_client, is_public=is_public)
        self._timeout = timeout
        self._length = length
        self._is_public = is_public
        # For each priority, the clients in the order of their next turn. The result False is a refusal.
        self._waiting: list[dict[Client, deque[asyncio.Future[bool]]]] = [{} for _ in Priority]
        self._visitors_rest_until = 0.0
        self._timer: asyncio.TimerHandle | None = None

    @asynccontextmanager
    async def acquire(self, client: Client | None = None) -> AsyncIterator[None]:
        """Wait for a slot, and hold it during the block. The default client is the current one. Raises
        Overloaded."""
        client = client or current_client.get()
        await self._wait(client)
        admitted_at = time.monotonic()
        try:
            yield
        finally:
            if client.is_visitor and not self._is_public:
                self._let_visitors_rest(time.monotonic() - admitted_at)
            self._release(client)

    async def _wait(self, client: Client) -> None:
        waiter: asyncio.Future[bool] = asyncio.get_running_loop().create_future()
        self._waiting[client.priority].setdefault(client, deque()).append(waiter)
        self._admit_waiting()
        if waiter.done():
            return
        if self._timeout is not None:
            self._shorten(client.priority)
        try:
            await asyncio.wait([waiter], timeout=self._timeout if client.is_visitor else None)
        except asyncio.CancelledError:
            if waiter.done() and waiter.result():  # it got the slot at the same time
                self._release(client)
            raise
        finally:
            if not waiter.done():
                self._refuse(client, waiter)
        if not waiter.result():
            raise Overloaded

    def _refuse(self, client: Client, waiter: asyncio.Future[bool]) -> None:
        waiting = self._waiting[client.priority]
        waiting[client].remove(waiter)
        if not waiting[client]:
            del waiting[client]
        waiter.set_result(False)

    def _shorten(self, priority: Priority) -> None:
        """If too many requests wait, refuse the newest one of the client that has the most."""
        waiting = self._waiting[priority]
        if sum(map(len, waiting.values())) > self._length:
            client = max(waiting, key=lambda client: len(waiting[client]))
            if client.is_visitor or len(waiting[client]) > limits.WAITING_PER_MEMBER:
                self._refuse(client, waiting[client][-1])

    def _release(self, client: Client) -> None:
        self.quota.give_back(client)
        self._admit_waiting()

    def _let_visitors_rest(self, worked_seconds: float) -> None:
        now = time.monotonic()
        rest = max(0.0, self._visitors_rest_until - now) + worked_seconds * (get_visitor_slowdown() - 1)
        self._visitors_rest_until = now + min(rest, VISITOR_REST_MAX)

    def _admit_waiting(self) -> None:
        """Give out the free slots. A client that gets one moves to the end of the queue."""
        rest = self._visitors_rest_until - time.monotonic()
        for priority, waiting in zip(Priority, self._waiting, strict=True):
            if waiting and priority is Priority.VISITOR and rest > 0:
                if self._timer is not None:
                    self._timer.cancel()
                self._timer = asyncio.get_running_loop().call_later(rest, self._admit_waiting)
                return
            while waiting and self.quota.count_free(priority) > 0:
                client = next(filter(self.quota.has_room, waiting), None)
                if client is None:
                    break
                self.quota.take(client)
                waiters = waiting.pop(client)
                waiters.popleft().set_result(True)
                if waiters:
                    waiting[client] = waiters
