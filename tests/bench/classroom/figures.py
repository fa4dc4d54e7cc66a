"""The figures of a load run, and how they are printed."""

import os
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field


class BenchError(Exception):
    """The load did not run as described, so its figures would mislead."""


@dataclass(slots=True)
class Timings:
    """What learners have waited for, in real seconds.

    `clicks` end with the message or the response that shows them, and `openings` of a lesson with its first
    picture. After "Let time pass", `first_motions` end when the clock has advanced, and `clock_delays` are
    the delays of turning points. `messages` counts the WebSocket messages from all clusters.
    """

    clicks: list[float] = field(default_factory=list)
    openings: list[float] = field(default_factory=list)
    first_motions: list[float] = field(default_factory=list)
    clock_delays: list[float] = field(default_factory=list)
    messages: int = 0

    def clear(self) -> None:
        for durations in (self.clicks, self.openings, self.first_motions, self.clock_delays):
            durations.clear()
        self.messages = 0


@contextmanager
def timed(durations: list[float]) -> Iterator[None]:
    """Append the real seconds that the block takes, even if it is cancelled."""
    begun = time.monotonic()
    try:
        yield
    finally:
        durations.append(time.monotonic() - begun)


@dataclass(frozen=True, slots=True)
class Row:
    name: str
    value: float
    unit: str

    def __str__(self) -> str:
        return f"{self.name:<62} {round(self.value, 3):>8.4g} {self.unit}".rstrip()


def percentile(values: Iterable[float], share: float) -> float:
    """The value that `share` of all stay at or below; 0 of none."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))] if ordered else 0.0


def load() -> str:
    """How busy this machine is, beside this run."""
    return f"{', '.join(f'{load:.2f}' for load in os.getloadavg())} (1, 5, 15 min) on {os.cpu_count()} cores"
