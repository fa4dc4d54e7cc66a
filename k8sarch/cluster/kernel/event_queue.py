"""The event queue, ordered by (instant, order of entry).

It has three parts: a plain queue for events that are due now, a heap for those that are due soon, and a heap
for the rest. An entry in the queue is always newer than an entry in a heap with the same instant, so the
heaps are read first. Measured: four times the throughput of a single heap when most events happen at one
instant. The second heap keeps messages from passing a hundred long timers on their way in and out.

An entry is the tuple (instant, order, owner, function, argument, because). `function(argument)` is called if
`owner` is still running. `order` is unique, so comparing two entries never looks at the later elements.

Time always moves on. The events that are due now form a round, and those that they enter for the same instant
form the next one. After ROUNDS_MAX rounds at one instant, something is looping, and is put off for a second.
"""

from collections import deque
from collections.abc import Callable
from heapq import heappush
from typing import Any, Protocol

from .clock import Instant, ms, seconds
from .journal import Causes

SOON = ms(100)  # includes disk syncs and etcd's heartbeat; the value does not change the order of events
ROUNDS_MAX = 1_000
LOOP_DELAY = seconds(1)

# What an event calls, with one argument. It must pickle: a bound method or a module-level function.
Callback = Callable[[Any], object]
# Instant, order, owner, function, argument, causes. Each kind of event has its own owner and argument.
QueuedEvent = tuple[Instant, int, Any, Callback, Any, Causes]


class Owner(Protocol):
    """What an event belongs to. The event happens only while its owner is running."""

    @property
    def alive(self) -> int: ...


class EventQueue:
    """Events that have not happened yet. `World.run` takes them out."""

    __slots__ = ("immediate", "soon", "later", "order", "round_end", "rounds", "rounds_at")

    def __init__(self) -> None:
        self.immediate: deque[QueuedEvent] = deque()
        self.soon: list[QueuedEvent] = []  # also holds all messages, however slow their link is
        self.later: list[QueuedEvent] = []
        self.order = 0
        self.round_end = 0  # the order of the last event of the current round
        self.rounds = 0  # how many have begun at the instant `rounds_at`
        self.rounds_at: Instant = 0

    def begin_round(self, now: Instant) -> bool:
        """Begin the next round. If there were too many, put off its events instead, and return False."""
        self.rounds = self.rounds + 1 if now == self.rounds_at else 1
        self.rounds_at, self.round_end = now, self.order
        if self.rounds <= ROUNDS_MAX:
            return True
        while self.immediate:
            heappush(self.later, (now + LOOP_DELAY, *self.immediate.popleft()[1:]))
        return False

    def schedule(
        self, now: Instant, at: Instant, owner: Owner, function: Callback, argument: object, because: Causes
    ) -> None:
        """Schedule `function(argument)` for the instant `at`, which must not be before `now`."""
        self.order = order = self.order + 1
        if at <= now:
            self.immediate.append((now, order, owner, function, argument, because))
        else:
            heap = self.soon if at - now <= SOON else self.later
            heappush(heap, (at, order, owner, function, argument, because))

    def schedule_for_viewer(self, at: Instant, owner: Owner, function: Callback) -> None:
        """Schedule an event that is needed only while messages are recorded; at most one for each instant.
        It does not increase `order`, which must depend on the tape alone."""
        heappush(self.soon, (at, 0, owner, function, None, ()))

    def next_instant(self, now: Instant) -> Instant | None:
        """The instant of the next event, or None when the queue is empty."""
        if self.immediate:
            return now
        return min((heap[0][0] for heap in (self.soon, self.later) if heap), default=None)
