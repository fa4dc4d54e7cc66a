"""Compute the distribution of answers as bars or a histogram: predicted numbers, picked shapes, choices.

It contains only counts and drawing coordinates, no names and no order of arrival.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from math import ceil, floor

COLUMNS = 10
"""Columns of a histogram. More could not be read from the back row."""

WIDTH, HEIGHT, FOOT, TOP, SIDE = 400, 120, 22, 34, 14
"""Sizes of the histogram in its own units: width, height, space for the numbers below, space for the text
above, and side margins.
"""


@dataclass(frozen=True, slots=True)
class Bar:
    """One answer. `is_true`: the measured result. `was`: in how many clusters it was measured, if clusters
    can differ; else None, also before the reveal.
    """

    message: str
    count: int
    is_true: bool = False
    was: int | None = None


@dataclass(frozen=True, slots=True)
class Column:
    """One column of a histogram, for numbers from `first` up to the next column's. Coordinates are in drawing
    units; the axis is at `axis_y`.
    """

    first: int
    count: int
    x: float
    width: float
    height: float
    axis_y: float
    is_true: bool

    @property
    def middle(self) -> float:
        return self.x + self.width / 2

    @property
    def y(self) -> float:
        return self.axis_y - self.height

    @property
    def word_y(self) -> float:
        """The baseline of the count."""
        return self.y - 5


@dataclass(frozen=True, slots=True)
class Distribution:
    """Bars, or the columns of a histogram with `ticks` (x, number) under it.

    `whole` is the number of answers. `true_x` is the position of the measured number, and `near` the band
    (x, width) that counts as correct; both are None before the reveal.
    """

    whole: int
    height: int = HEIGHT
    bars: tuple[Bar, ...] = ()
    columns: tuple[Column, ...] = ()
    ticks: tuple[tuple[float, int], ...] = ()
    true_x: float | None = None
    near: tuple[float, float] | None = None

    @property
    def axis_y(self) -> int:
        """The position of the axis."""
        return self.height - FOOT

    @property
    def words_y(self) -> int:
        """The baseline of the numbers under the axis."""
        return self.axis_y + 18

    @property
    def near_height(self) -> int:
        """The height of the band that counts as correct."""
        return self.axis_y - 20  # it shows above the tallest column

    @property
    def true_anchor(self) -> str:
        """The side of the measured number on which its label fits."""
        return "end" if self.true_x is not None and self.true_x > WIDTH / 2 else "start"

    @property
    def most(self) -> int:
        """The count of the longest bar."""
        return max((bar.count for bar in self.bars), default=0)


def bar_chart(bars: Iterable[Bar]) -> Distribution:
    bars = tuple(bars)
    return Distribution(whole=sum(bar.count for bar in bars), bars=bars)


def choice_chart(choices: Sequence[str], answers: Iterable[int], right: int | None = None) -> Distribution:
    """Answers to a question with choices, by index. `right` is None before the reveal."""
    counts = Counter(answers)
    return bar_chart(Bar(message, counts[index], index == right) for index, message in enumerate(choices))


def histogram(
    answers: Sequence[int],
    *,
    smallest: int,
    largest: int,
    true: float | None = None,
    within_percent: int = 0,
) -> Distribution:
    """A histogram over the question's scale, with columns of 1, 2, 5, 10, … units."""
    size = column_size(largest - smallest)
    start = floor(smallest / size) * size
    column_count = max(1, ceil((largest + 1 - start) / size))
    counts = Counter(min((answer - start) // size, column_count - 1) for answer in answers)
    most = max(counts.values(), default=0)
    pitch = (WIDTH - 2 * SIDE) / column_count
    plot_height = HEIGHT - FOOT - TOP

    def x_of(number: float) -> float:
        return round(SIDE + max(0.0, min((number - start) / size, column_count)) * pitch, 1)

    true_column = None if true is None else min(int((true - start) // size), column_count - 1)
    columns = tuple(
        Column(
            first=start + index * size,
            count=counts[index],
            x=round(SIDE + index * pitch + pitch * 0.08, 1),
            width=round(pitch * 0.84, 1),
            height=round(plot_height * counts[index] / most, 1) if most else 0.0,
            axis_y=HEIGHT - FOOT,
            is_true=index == true_column,
        )
        for index in range(column_count)
    )
    near = None
    if true is not None and within_percent:
        left, right = x_of(true * (1 - within_percent / 100)), x_of(true * (1 + within_percent / 100))
        near = (left, round(right - left, 1))
    return Distribution(
        whole=len(answers),
        columns=columns,
        ticks=tuple((x_of(start + index * size), start + index * size) for index in range(column_count + 1)),
        true_x=None if true is None else x_of(true),
        near=near,
    )


def column_size(span: int) -> int:
    """The width of a column: the smallest of 1, 2, 5, 10, … that needs at most `COLUMNS` columns."""
    sizes = (base * 10**power for power in range(12) for base in (1, 2, 5))
    return next(size for size in sizes if size * COLUMNS >= span)
