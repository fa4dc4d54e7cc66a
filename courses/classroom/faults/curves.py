"""Recovery curves after a fault: the answered requests of each cluster as a thin line, and the median of each
group as a bold one. Computes numbers and SVG paths.

Times are microseconds since the fault. Rates are per cent of the requests of the last ten seconds, and hold
until the next value.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from math import inf
from statistics import median

from courses.formats import SECOND

STEP = 2  # seconds between two points of a line
FIRST, LAST = -30, 430  # seconds that the longest axis shows
WIDTH, HEIGHT = 1088, 560  # of the drawing, in pixels; projector/_chart.html reads them
LEFT, RIGHT, TOP, BOTTOM = 64.0, 1080.0, 26.0, 488.0  # edges of the plot, in pixels
FULL_RATE = 99.5  # per cent; from here on every request counts as answered
LETTER_WIDTH = 7.6  # average width of a letter under the axis, in pixels
MARK_ROWS = (531.0, 552.0)


@dataclass(frozen=True, slots=True)
class Axis:
    """The time axis: from `first` to `last`, with a tick at every multiple of `pitch`. All are seconds."""

    first: int
    last: int
    pitch: int

    def x_of(self, at: float) -> float:
        """The x coordinate of a time."""
        return LEFT + (RIGHT - LEFT) * (at - self.first) / (self.last - self.first)


WHOLE = Axis(FIRST, LAST, 60)
AXES = (Axis(-4, 20, 5), Axis(-10, 70, 10), Axis(-20, 140, 20), Axis(-20, 260, 30), WHOLE)


def axis_for(reached: float) -> Axis:
    """The shortest axis that shows that many seconds after the fault."""
    return next((axis for axis in AXES if reached <= axis.last), WHOLE)


@dataclass(frozen=True)
class Curve:
    """The answered requests of one cluster, up to `reached`. `key` and `name` identify the learner where
    names may be shown.
    """

    points: tuple[tuple[int, int], ...]
    reached: int
    key: str = ""
    name: str = ""

    @cached_property
    def drawn(self) -> list[tuple[int, int]]:
        """The rate at every STEP, as (seconds, per cent)."""
        rates, index, rate_so_far = [], 0, None
        for at in range(FIRST, min(LAST, self.reached // SECOND) + 1, STEP):
            while index < len(self.points) and self.points[index][0] <= at * SECOND:
                rate_so_far = self.points[index][1]
                index += 1
            if rate_so_far is not None:
                rates.append((at, rate_so_far))
        return rates

    @cached_property
    def low(self) -> int:
        """The lowest rate since the fault."""
        before = [rate for at, rate in self.points if at < 0][-1:]
        return min([*before, *(rate for at, rate in self.points if at >= 0)], default=100)

    @property
    def has_fallen(self) -> bool:
        """Whether requests were lost."""
        return self.low < FULL_RATE

    @property
    def back(self) -> int | None:
        """The time from which every request was answered again, or None if that has not happened or none was
        lost. A cluster that lost requests only before the fault counts from its first value.
        """
        after = [point for point in self.points if point[0] >= 0]
        if not self.has_fallen or not after or after[-1][1] < FULL_RATE:
            return None
        lost = [index for index, (_, rate) in enumerate(after) if rate < FULL_RATE]
        return after[lost[-1] + 1 if lost else 0][0]


@dataclass(frozen=True, slots=True)
class Band:
    """The curves of a group. `back` and `low` are medians."""

    number: int
    curves: tuple[Curve, ...]

    @property
    def low(self) -> float:
        """The median of the lowest rates."""
        return median(curve.low for curve in self.curves)

    @property
    def has_fallen(self) -> bool:
        """Whether at least half of the clusters lost requests."""
        return 2 * sum(curve.has_fallen for curve in self.curves) >= len(self.curves)

    @property
    def back(self) -> float | None:
        """The median time of recovery in seconds, among clusters that lost requests. None if half of them
        have not recovered.
        """
        fallen = [curve for curve in self.curves if curve.has_fallen]
        backs = [inf if curve.back is None else curve.back / SECOND for curve in fallen]
        middle = median(backs) if backs else inf
        return None if middle == inf else middle

    @property
    def whole(self) -> int:
        """How many clusters have lost no request."""
        return sum(not curve.has_fallen for curve in self.curves)

    @property
    def reached(self) -> float:
        """How far half of the group has come, in seconds."""
        return median(curve.reached for curve in self.curves) / SECOND

    def middle(self) -> list[tuple[float, float]]:
        """The median as (seconds, per cent), as far as half of the group has come."""
        rates: dict[int, list[int]] = {}
        for curve in self.curves:
            for at, rate in curve.drawn:
                rates.setdefault(at, []).append(rate)
        half = len(self.curves) / 2
        return [(at, median(rates[at])) for at in sorted(rates) if len(rates[at]) >= half]


@dataclass(frozen=True, slots=True)
class Mark:
    """An event that a recovery waited for: a triangle under the axis with a label."""

    x: float
    y: float
    text: str
    text_x: float
    anchor: str

    @property
    def triangle(self) -> str:
        """The SVG path."""
        return f"M{self.x:.1f} {self.y - 12:.1f}l7 12h-14z"


@dataclass(frozen=True, slots=True)
class Tick:
    """A position on an axis with its label."""

    position: float
    text: str


def y_of(rate: float) -> float:
    """The y coordinate of a rate."""
    return BOTTOM - (BOTTOM - TOP) * rate / 100


def line_path(curve: Curve, axis: Axis = WHOLE) -> str:
    """The SVG path of one cluster."""
    return path(curve.drawn, axis)


def path(points: Iterable[tuple[float, float]], axis: Axis = WHOLE) -> str:
    """An SVG path through the points on the axis. Points within a level stretch are left out."""
    kept: list[tuple[float, float]] = []
    for point in points:
        if not axis.first <= point[0] <= axis.last:
            continue
        if len(kept) > 1 and kept[-2][1] == kept[-1][1] == point[1]:
            kept[-1] = point
        else:
            kept.append(point)
    return "".join(
        f"{'L' if index else 'M'}{axis.x_of(at):.1f} {y_of(rate):.1f}"
        for index, (at, rate) in enumerate(kept)
    )


def time_ticks(axis: Axis) -> list[Tick]:
    return [Tick(axis.x_of(at), f"{at} s") for at in range(0, axis.last, axis.pitch)]


def rate_ticks() -> list[Tick]:
    """A tick for every 25 %."""
    return [Tick(y_of(rate), f"{rate} %") for rate in (100, 75, 50, 25, 0)]


def marks(events: Iterable[tuple[float, str]], axis: Axis = WHOLE) -> list[Mark]:
    """Place marks at times in seconds. A label is on the side of its triangle with more space, and one row
    lower if it would overlap another.
    """
    placed: list[Mark] = []
    ends = dict.fromkeys(MARK_ROWS, 0.0)
    for at, text in sorted(events):
        if not 0 <= at <= axis.last:
            continue
        x, width = axis.x_of(at), LETTER_WIDTH * len(text) + 12
        to_left = x + width > RIGHT
        first = x - width if to_left else x - 6
        y = next((row for row in MARK_ROWS if ends[row] + 12 <= first), MARK_ROWS[-1])
        ends[y] = x + 6 if to_left else x + width
        placed.append(Mark(x, y, text, x - 12 if to_left else x + 12, "end" if to_left else "start"))
    return placed
