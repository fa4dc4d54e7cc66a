"""A tiny picture of a cluster: its machines as boxes, the control plane above the workers."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache

GLYPH_WIDTH = 64


@dataclass(frozen=True, slots=True)
class Box:
    """A machine. One that is off is crossed out."""

    x: float
    y: float
    width: float
    height: float
    is_up: bool

    @property
    def cross(self) -> str:
        """The SVG path of the cross."""
        left, right = self.x + self.width * 0.3, self.x + self.width * 0.7
        top, bottom = self.y + self.height * 0.3, self.y + self.height * 0.7
        return f"M{left:.1f} {top:.1f}L{right:.1f} {bottom:.1f}M{right:.1f} {top:.1f}L{left:.1f} {bottom:.1f}"


@lru_cache(maxsize=256)
def cluster_boxes(control_planes: tuple[bool, ...], workers: tuple[bool, ...]) -> tuple[Box, ...]:
    """The boxes of a cluster, cached because a wall asks for the same ones at every update."""
    return tuple(boxes(control_planes, workers))


def boxes(control_planes: Sequence[bool], workers: Sequence[bool]) -> Iterable[Box]:
    """Boxes for the control plane above boxes for the workers. `True` is a machine that is up."""
    yield from _row_of_boxes(control_planes, y=1, height=7, width_max=11)
    yield from _row_of_boxes(workers, y=16, height=12, width_max=12)


def _row_of_boxes(machines: Sequence[bool], *, y: float, height: float, width_max: float) -> Iterable[Box]:
    pitch = min(width_max + 4, GLYPH_WIDTH / max(len(machines), 1))
    first = (GLYPH_WIDTH - pitch * len(machines)) / 2
    for index, is_up in enumerate(machines):
        yield Box(round(first + index * pitch + 1, 1), y, round(pitch - 3, 1), height, is_up)
