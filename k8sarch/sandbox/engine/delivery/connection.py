"""One open WebSocket of a page, with its acknowledgements and the level of detail that it wants.

Daphne has no back-pressure, so the page acknowledges how many messages have arrived. If too many are
unacknowledged, the connection is behind: it gets nothing more until it has caught up, and then one whole
projection. A connection that acknowledges nothing for too long is closed with TRY_AGAIN, and its page
reconnects.
"""

import time
from collections import deque
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from k8sarch.sandbox.limits import ACK_TIMEOUT, UNACKED_BYTES_MAX, UNACKED_MESSAGES_MAX
from k8sarch.sandbox.protocol.requests import DetailLevel
from k8sarch.site.admission import Client, current_client

# Acknowledgements wait behind a request. If it takes longer than this (real seconds), that time starts again.
SLOW_ANSWER = 1.0

Send = Callable[[str], Awaitable[None]]
Close = Callable[[int], Awaitable[None]]

CLOSER: DetailLevel = "closer"  # all messages
MAP: DetailLevel = "map"  # no routine messages
CROWD: DetailLevel = "crowd"  # like MAP, but at most a few frames a second
HIDDEN: DetailLevel = "hidden"  # a hidden tab
LEVELS = (CLOSER, MAP, CROWD, HIDDEN)


@dataclass(eq=False, slots=True)
class Connection:
    """One socket of a page. `send` sends a text; `close` ends the socket with a code."""

    send: Send
    close: Close
    client: Client = field(default_factory=current_client.get)
    level: DetailLevel = MAP
    shown: int | None = None  # number of the last projection or frame that was sent
    sent: int = 0  # count of messages on this socket
    printed: int | None = None  # number of the last kubectl output that was sent
    seen: int = 0  # count of messages that the page has acknowledged
    is_behind: bool = False
    # (bytes, real time) of each unacknowledged message, oldest first
    unseen: deque[tuple[int, float]] = field(default_factory=deque)
    unseen_bytes: int = 0
    # The page's acknowledgements wait behind a request that is being answered.
    is_answering: bool = False
    answered_at: float = 0.0  # when the last slow request was finished (real clock)

    def count_sent(self, size: int, now: float) -> None:
        """Record that a message of `size` bytes is sent."""
        self.sent += 1
        self.unseen.append((size, now))
        self.unseen_bytes += size
        if len(self.unseen) > UNACKED_MESSAGES_MAX or self.unseen_bytes > UNACKED_BYTES_MAX:
            self.is_behind = True

    def acknowledge(self, count: int) -> bool:
        """Record that the page acknowledges `count` messages. Returns whether it was behind and has now
        caught up, so that it needs a whole projection. An impossible count is ignored."""
        if not self.seen <= count <= self.sent:
            return False
        for _ in range(count - self.seen):
            size, _ = self.unseen.popleft()
            self.unseen_bytes -= size
        self.seen = count
        if self.is_behind and not self.unseen:
            self.is_behind = False
            return True
        return False

    def is_silent(self, now: float) -> bool:
        """Whether the page has left a message unacknowledged for too long."""
        if self.is_answering or not self.unseen:
            return False
        return now - max(self.unseen[0][1], self.answered_at) > ACK_TIMEOUT

    @contextmanager
    def answering(self) -> Iterator[None]:
        """Answer a request of the page in the block, however long it takes."""
        begun, self.is_answering = time.monotonic(), True
        try:
            yield
        finally:
            now, self.is_answering = time.monotonic(), False
            if now - begun > SLOW_ANSWER:
                self.answered_at = now
