"""Keeps Python's garbage collector from stopping the clusters.

A living cluster contains next to no garbage, but a full collection takes a third of a second in an empty
server, and two or three with a hundred clusters. So the collector checks only new objects, some thousands at
a time; older ones are frozen, and closed clusters are freed by `dispose`. What remains are small cycles, such
as requests that were running during a freeze. Only the clock starts the full collection that frees them, so
that no client can.
"""

import gc
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from k8sarch.site.admission import Priority

# New objects between two collections. Python's collector finds next to nothing in a cluster. Checking 20,000
# objects takes 25 ms and 2,500 take 3 ms, with the same total. Older objects are frozen.
GC_THRESHOLDS = (2_500, 40, 100)  # so no automatic collection checks much more than 100,000 objects
# Real seconds between two full collections, by the highest priority that is being served.
FULL_COLLECTION_PERIODS = {
    Priority.EXAM: 12 * 3600,
    Priority.INSTRUCTOR: 4 * 3600,
    Priority.MEMBER: 4 * 3600,
    Priority.VISITOR: 3600,
}

# One entry for each open `disabled` block of any thread. The first says whether the collector was enabled.
BLOCKS: list[bool] = []
SWITCH = threading.RLock()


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
        self.collected_at = time.monotonic()

    def collect(self, priority: Priority) -> None:
        """Run a full collection if it is due, and freeze the present objects. `priority` is the highest one
        of the clients who would have to wait."""
        if time.monotonic() - self.collected_at >= FULL_COLLECTION_PERIODS[priority]:
            gc.unfreeze()
            gc.collect()
            self.collected_at = time.monotonic()
        freeze()
