"""The figures of a load run, and how they are printed."""

import os
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from math import inf
from statistics import median

CLICK_P99 = 0.3  # real seconds


class BenchError(Exception):
    """The load did not run as described, so its figures would mislead."""


@dataclass(frozen=True, slots=True)
class Row:
    """One figure: how much, of what, and what was promised ("" for nothing); `holds` None without one."""

    name: str
    value: float
    unit: str
    promise: str = ""
    holds: bool | None = None

    def __str__(self) -> str:
        verdict = {True: "holds", False: "BROKEN", None: ""}[self.holds]
        return f"{self.name:<58} {self.value:>10.4g} {self.unit:<12} {self.promise:<16} {verdict}".rstrip()


def under(name: str, value: float, unit: str, most: float) -> Row:
    """A figure that must stay under `most`."""
    return Row(name, value, unit, f"under {most:g}", value < most)


def percentile(values: Iterable[float], share: float) -> float:
    """The value that `share` of all stay at or below; 0 of none."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))] if ordered else 0.0


def taken(pairs: list[tuple[float, float]], since: float = 0.0, until: float = inf) -> list[float]:
    """The values of the (real time, value) pairs that began in that period."""
    return [value for begun, value in pairs if since <= begun < until]


def comparison(names: Sequence[str], runs: Sequence[Sequence[Sequence[Row]]]) -> Iterator[str]:
    """Yield a line for each figure of `runs[run][checkout]`: the median of each checkout, and the ratio of
    the first checkout to each other one. Ratios are taken within a run, because a machine's speed varies."""
    for index, row in enumerate(runs[0][0]):
        ours, *others = zip(*([rows[index].value for rows in run] for run in runs), strict=True)
        line = f"{replace(row, value=median(ours))!s:<82}"
        for name, theirs in zip(names[1:], others, strict=True):
            line += f" | {name} {median(theirs):>7.4g}"
            if all(theirs):
                ratios = [our / their for our, their in zip(ours, theirs, strict=True)]
                line += f", ratio {median(ratios):.2f}"
                if len(runs) > 1:
                    line += f" ({min(ratios):.2f} to {max(ratios):.2f})"
        yield line.rstrip()


def load() -> str:
    """How busy this machine is, beside this run."""
    return f"{', '.join(f'{each:.2f}' for each in os.getloadavg())} (1, 5, 15 min) on {os.cpu_count()} cores"
