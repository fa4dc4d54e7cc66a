"""The sparkline on a tile: requests answered in a learner's cluster, over that cluster's time.

Lines are recorded while somebody watches the wall. All viewers of this process share them, so a reopened
console shows the same line.
"""

from dataclasses import dataclass, field

from cachetools import LRUCache

# Points in a tile's sparkline of answered requests.
SPARKLINE_POINTS = 120
# Sparklines that one process keeps: enough for all sandboxes that may run and their classes.
SPARKLINES_KEPT = 2_000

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


class Sparklines:
    """The history of each sandbox. The one that was not read for longest is dropped first."""

    def __init__(self) -> None:
        self.histories: LRUCache[str, History] = LRUCache(SPARKLINES_KEPT)

    def record(self, sandbox: str, at: int, success: float) -> str:
        """Record `success` (per cent) at the cluster time `at` (microseconds). Returns the points of the
        line, the newest at the right edge. A constant rate needs only two points, so the line of a quiet
        cluster does not change.
        """
        history = self.histories.setdefault(sandbox, History())
        if at < history.until:  # the learner went back in time
            history.points = [point for point in history.points if point[0] <= at]
        points = history.points
        if not points or points[-1][1] != success:
            if points and history.until > points[-1][0]:
                points.append((min(history.until, at), points[-1][1]))
            points.append((at, success))
        history.until = at
        del points[: max(0, len(points) - SPARKLINE_POINTS)]
        return polyline(points, at)


def polyline(points: list[tuple[int, float]], at: int) -> str:
    """The points of a polyline for the last WINDOW up to `at`, extended to both edges."""
    first = -(-at // STEP) * STEP - WINDOW
    before = [success for instant, success in points if instant <= first]
    within = [(instant, success) for instant, success in points if instant > first]
    coordinates = [(0.0, y_of(before[-1] if before else within[0][1]))]
    coordinates += [((instant - first) / WINDOW * SPARK_WIDTH, y_of(success)) for instant, success in within]
    coordinates.append((float(SPARK_WIDTH), coordinates[-1][1]))
    bends = [
        point
        for left, point, right in zip(coordinates, coordinates[1:], coordinates[2:], strict=False)
        if not left[1] == point[1] == right[1]
    ]
    return " ".join(f"{x:.1f},{y:.1f}" for x, y in (coordinates[0], *bends, coordinates[-1]))


def y_of(success: float) -> float:
    return 2 + (SPARK_HEIGHT - 4) * (1 - max(0.0, min(success, 100.0)) / 100)
