"""Keeps Python's garbage collector from stopping the clusters.

A living cluster contains next to no garbage, but a full collection over twenty clusters takes half a second,
and over a hundred clusters two or three. So the collector checks only new objects, some thousands at a time;
older ones are frozen. A full collection runs when nobody watches a sandbox, or when many sandboxes were
closed since the last one: a closed cluster is a reference cycle, which only a full collection frees.
"""

import gc
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from k8sarch.sandbox.limits import CLOSED_MAX, COLLECTIONS_MAX, COLLECTIONS_WHEN_IDLE, IDLE_BLOCKS_MAX

# One entry for each open `disabled` block of any thread. The first says whether the collector was enabled.
BLOCKS: list[bool] = []
SWITCH = threading.RLock()


def collections_so_far() -> int:
    """Return how often the collector has checked new objects since the process started."""
    return gc.get_stats()[0]["collections"]


def freeze() -> None:
    """Exclude all present objects from collection until the next full one."""
    gc.freeze()


@contextmanager
def disabled() -> Iterator[None]:
    """Disable the collector inside the block, so that it does not interrupt the work there."""
    with SWITCH:
        BLOCKS.append(gc.isenabled())
        gc.disable()
    try:
        yield
    finally:
        with SWITCH:
            if BLOCKS.pop():
                gc.enable()


class Collector:
    """Decides when to run a full collection."""

    def __init__(self) -> None:
        self.collections = 0  # value of collections_so_far() at the last full collection
        self.closed = 0  # sandboxes that had been closed by then
        self.blocks = sys.getallocatedblocks()  # likewise

    def collect(self, closed: int, *, is_idle: bool) -> None:
        """Run a full collection if it is worth the time, else freeze the present objects. When `is_idle`,
        nobody waits, so it runs sooner. `closed`: how many sandboxes were closed so far."""
        collections = collections_so_far()
        is_idle = is_idle and sys.getallocatedblocks() - self.blocks <= IDLE_BLOCKS_MAX
        is_long_ago = collections - self.collections >= (
            COLLECTIONS_WHEN_IDLE if is_idle else COLLECTIONS_MAX
        )
        if closed - self.closed < CLOSED_MAX and not is_long_ago:
            freeze()
            return
        gc.unfreeze()
        gc.collect()
        gc.freeze()
        self.collections, self.closed, self.blocks = collections, closed, sys.getallocatedblocks()
