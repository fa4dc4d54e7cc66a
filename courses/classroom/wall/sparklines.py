"""The line on a tile: requests answered in a learner's cluster, over that cluster's time.

Lines are recorded while somebody watches the wall. All viewers of this process share them, so a reopened
console shows the same line.
"""

from collections import OrderedDict
from dataclasses import dataclass, field

from courses.limits import SPARK_POINTS, SPARKS_KEPT

SPARK_WIDTH, SPARK_HEIGHT = 80, 24
WINDOW = 240_000_000
"""Microseconds of cluster time that a line shows: a fault and its effect, at normal speed."""
STEP = WINDOW // 48
"""The window moves in steps of this size. Otherwise every line would change, and be sent, at every update."""


@dataclass(slots=True)
class History:
    """The rate in one sandbox: points where it changed, the oldest first, and the last time it was read."""

    points: list[tuple[int, float]] = field(default_factory=list)
    until: int = 0


class Sparks:
    """The history of each sandbox. The one that was not read for longest is dropped first."""

    def __init__(self) -> None:
        self.seen: OrderedDict[str, History] = OrderedDict()

    def record(self, sandbox: str, at: int, success: float) -> str:
        """Record `success` (per cent) at the cluster time `at` (microseconds). Returns the points of the
        line, the newest at the right edge. A constant rate needs only two points, so the line of a quiet
        cluster does not change.
        """
        seen = self.seen.setdefault(sandbox, History())
        self.seen.move_to_end(sandbox)
        while len(self.seen) > SPARKS_KEPT:
            self.seen.popitem(last=False)
        if at < seen.until:  # the learner went back in time
            seen.points = [point for point in seen.points if point[0] <= at]
        points = seen.points
        if not points or points[-1][1] != success:
            if points and seen.until > points[-1][0]:
                points.append((min(seen.until, at), points[-1][1]))
            points.append((at, success))
        seen.until = at
        del points[: max(0, len(points) - SPARK_POINTS)]
        return polyline(points, at)


def polyline(points: list[tuple[int, float]], at: int) -> str:
    """The points of a polyline for the last WINDOW up to `at`, extended to both edges."""
    first = -(-at // STEP) * STEP - WINDOW
    before = [success for instant, success in points if instant <= first]
    within = [(instant, success) for instant, success in points if instant > first]
    drawn = [(0.0, y_of(before[-1] if before else within[0][1]))]
    drawn += [((instant - first) / WINDOW * SPARK_WIDTH, y_of(success)) for instant, success in within]
    drawn.append((float(SPARK_WIDTH), drawn[-1][1]))
    bends = [
        point
        for left, point, right in zip(drawn, drawn[1:], drawn[2:], strict=False)
        if not left[1] == point[1] == right[1]
    ]
    return " ".join(f"{x:.1f},{y:.1f}" for x, y in (drawn[0], *bends, drawn[-1]))


def y_of(success: float) -> float:
    return 2 + (SPARK_HEIGHT - 4) * (1 - max(0.0, min(success, 100.0)) / 100)
