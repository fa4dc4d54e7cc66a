"""The indexes of an Indexed Job: `0-2,4`. They are kept as intervals, because a Job can have two billion.

Source: pkg/controller/job/indexed_job_utils.go, v1.34.
"""

from bisect import bisect_right
from collections.abc import Iterable, Iterator
from operator import itemgetter

from ..kernel.cost import charge
from .annotations import whole_number


class Indexes:
    """A set of indexes that is never changed. `intervals`: (first, last + 1), in order and with gaps."""

    __slots__ = ("intervals",)

    def __init__(self, intervals: Iterable[tuple[int, int]] = ()) -> None:
        self.intervals: list[tuple[int, int]] = []
        for start, stop in sorted(intervals):
            if self.intervals and start <= self.intervals[-1][1]:
                self.intervals[-1] = self.intervals[-1][0], max(stop, self.intervals[-1][1])
            elif start < stop:
                self.intervals.append((start, stop))

    @staticmethod
    def parse(text: str, completions: int) -> "Indexes":
        """The indexes below `completions` in a text. Invalid parts are left out. Raises TooExpensive."""
        charge(3 * text.count(","))
        intervals = []
        for part in text.split(","):
            first, _, last = part.partition("-")
            start, end = whole_number(first, -1), whole_number(last or first, -1)
            if start >= 0:
                intervals.append((start, min(end + 1, completions)))
        return Indexes(intervals)

    def __str__(self) -> str:
        """Three or more in a row are written as a range, two with a comma."""
        return ",".join(
            str(start) if stop == start + 1 else f"{start}{',' if stop == start + 2 else '-'}{stop - 1}"
            for start, stop in self.intervals
        )

    def __len__(self) -> int:
        return sum(stop - start for start, stop in self.intervals)

    def __contains__(self, index: int) -> bool:
        place = bisect_right(self.intervals, index, key=itemgetter(0))
        return place > 0 and index < self.intervals[place - 1][1]

    def __or__(self, other: "Indexes") -> "Indexes":
        return Indexes((*self.intervals, *other.intervals))

    def plus(self, indexes: Iterable[int]) -> "Indexes":
        """These indexes and some more."""
        return Indexes((*self.intervals, *((index, index + 1) for index in indexes)))

    def missing(self, completions: int) -> Iterator[int]:
        """The other indexes below `completions`, in order."""
        following = 0
        for start, stop in self.intervals:
            yield from range(following, min(start, completions))
            following = max(stop, 0)
        yield from range(following, completions)
