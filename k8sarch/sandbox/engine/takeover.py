"""Tells whether this process is busy with a takeover, in which case other work should wait."""

import asyncio
import time
from collections import deque

from k8sarch.sandbox.limits import DEFERRED_MAX, TAKEOVER_LASTS, TAKEOVER_WITHIN
from k8sarch.sharding.process import process


class Takeover:
    """Counts the sandboxes that are moving between processes. Times come from `time.monotonic()`."""

    def __init__(self) -> None:
        self.awaited = 0  # sandboxes that are being opened for a page that has lost its server
        self.awaited_at: deque[float] = deque([float("-inf")] * 3, 3)  # when the last ones began
        self.preloading = 0  # sandboxes that are being preloaded
        self.wanted = 0  # sandboxes that another process waits for
        self.expect()

    def expect(self) -> None:
        """Give priority to returning pages for the next TAKEOVER_WITHIN seconds."""
        self.expected_until = time.monotonic() + TAKEOVER_WITHIN

    @property
    def is_expected(self) -> bool:
        return time.monotonic() < self.expected_until

    @property
    def is_under_way(self) -> bool:
        """Whether several sandboxes are moving to or from this process, or are expected soon."""
        are_here = self.awaited > 1 or time.monotonic() - self.awaited_at[0] < TAKEOVER_LASTS
        are_coming = process.expects_pages or self.preloading > 0
        return (self.is_expected and are_here) or are_coming or self.wanted > 2

    async def wait_for_end(self) -> None:
        """Wait until no takeover is under way, for DEFERRED_MAX seconds at most."""
        ends = time.monotonic() + DEFERRED_MAX
        while self.is_under_way and time.monotonic() < ends:
            await asyncio.sleep(TAKEOVER_LASTS / 4)
