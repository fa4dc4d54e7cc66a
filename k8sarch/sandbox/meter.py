"""Measures what the server's event loop spends its time on. Turned off, it costs one call and one comparison
per span.

Once a second it writes a line of JSON: `at` (real clock), `cpu` (seconds of this process so far), `spans`:
name → [count, seconds, longest, how many over LONG].
"""

import gc
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import orjson
from prometheus_client import Counter, Gauge, Histogram

# These are always counted, for `/metrics`.
CLUSTERS = Gauge("k8sarch_clusters", "Clusters in memory; K8SARCH_CLUSTERS is the limit")
WATCHED = Gauge("k8sarch_clusters_watched", "Clusters that a page shows")
COMMANDS = Counter("k8sarch_commands", "Commands that were saved and carried out")
LATENESS = Histogram("k8sarch_tick_late_seconds", "How long the clocks waited for the event loop")

LONG = 0.010  # real seconds: longer spans delay everybody noticeably


class Meter:
    """The spans since the last line. If `file` is None, nothing is measured."""

    def __init__(self) -> None:
        self.file: Path | None = None
        self.spans: dict[str, tuple[int, float, float, int]] = {}
        self._collecting = 0.0  # real clock at which Python's garbage collector started

    @property
    def is_on(self) -> bool:
        """Whether it measures."""
        return self.file is not None

    def begin(self, file: Path) -> None:
        """Start measuring, including Python's garbage collector."""
        self.file = file
        gc.callbacks.append(self.collected)

    def collected(self, phase: str, told: dict[str, int]) -> None:
        """Called by Python when the garbage collector starts or ends."""
        if phase == "start":
            self._collecting = time.perf_counter()
        elif told["generation"] == 2:
            self.note("collection", time.perf_counter() - self._collecting)

    def note(self, name: str, seconds: float) -> None:
        """Count one span with that name."""
        if self.file is None:
            return
        count, total, longest, over = self.spans.get(name, (0, 0.0, 0.0, 0))
        self.spans[name] = (count + 1, total + seconds, max(longest, seconds), over + (seconds > LONG))

    @contextmanager
    def span(self, name: str) -> Iterator[None]:
        """Measure the time inside the block, including waiting."""
        begun = time.perf_counter()
        try:
            yield
        finally:
            self.note(name, time.perf_counter() - begun)

    def flush(self) -> None:
        """Append a line to the file, and start again."""
        if self.file is None:
            return
        spans, self.spans = self.spans, {}
        line = {"at": time.time(), "cpu": time.process_time(), "spans": spans}
        with self.file.open("ab") as file:
            file.write(orjson.dumps(line, option=orjson.OPT_APPEND_NEWLINE))


meter = Meter()
