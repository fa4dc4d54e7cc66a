"""The event queue, ordered by (instant, order of entry).

It has three parts: a plain queue for events that are due now, a heap for those that are due soon, and a heap
for the rest. An entry in the queue is always newer than an entry in a heap with the same instant, so the
heaps are read first. Measured: four times the throughput of a single heap when most events happen at one
instant. The second heap keeps messages from passing a hundred long timers on their way in and out.

An entry is the tuple (instant, order, owner, function, argument, because). `function(argument)` is called if
`owner` is still running. `order` is unique, so comparing two entries never looks at the later elements.
"""

from collections import deque
from collections.abc import Callable
from heapq import heappush
from typing import Any, Protocol

from .clock import Instant, ms
from .journal import Causes

SOON = ms(100)  # includes disk syncs and etcd's heartbeat; the value does not change the order of events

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

    __slots__ = ("at_once", "soon", "later", "order")

    def __init__(self) -> None:
        self.at_once: deque[QueuedEvent] = deque()
        self.soon: list[QueuedEvent] = []  # also holds all messages, however slow their link is
        self.later: list[QueuedEvent] = []
        self.order = 0

    def enter(
        self, now: Instant, at: Instant, owner: Owner, function: Callback, argument: object, because: Causes
    ) -> None:
        """Schedule `function(argument)` for the instant `at`, which must not be before `now`."""
        self.order = order = self.order + 1
        if at <= now:
            self.at_once.append((now, order, owner, function, argument, because))
        else:
            heap = self.soon if at - now <= SOON else self.later
            heappush(heap, (at, order, owner, function, argument, because))

    def enter_for_viewer(self, at: Instant, owner: Owner, function: Callback) -> None:
        """Schedule an event that is needed only while messages are recorded; at most one for each instant.
        It does not increase `order`, which must depend on the tape alone."""
        heappush(self.soon, (at, 0, owner, function, None, ()))

    def due(self, now: Instant) -> Instant | None:
        """The instant of the next event, or None when the queue is empty."""
        if self.at_once:
            return now
        return min((heap[0][0] for heap in (self.soon, self.later) if heap), default=None)
