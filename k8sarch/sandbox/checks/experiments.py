"""An experiment: commands and faults that are played in a cluster, while gauges measure it every second.

Sliders and design challenges are experiments. `engine/jobs/runs.py` plays them as jobs.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any, NamedTuple

from k8sarch.cluster import Change, Cluster, seconds
from k8sarch.explain import ClusterView
from k8sarch.explain.script import Mark, Observer, Runner, Wait, parse_script, sum_waits
from k8sarch.sandbox.checks.gauges import GAUGES, Second

STATISTICS: dict[str, Callable[[Sequence[float]], float]] = {
    "min": min,
    "max": max,
    "first": lambda values: values[0],
    "last": lambda values: values[-1],
    "total": sum,
    "seconds_above_zero": lambda values: sum(value > 0 for value in values),
    "percent": lambda values: 1000 * sum(value > 0 for value in values) // len(values) / 10,
    "seconds_at_zero": lambda values: sum(value == 0 for value in values),
}


@dataclass(frozen=True, slots=True)
class Series:
    """What a gauge measures. With a `label` it gets a chart, whose axis goes at least to `top`."""

    name: str
    gauge: str
    arguments: Mapping[str, Any]
    label: str = ""
    tone: str = ""
    top: int = 1


@dataclass(frozen=True, slots=True)
class Recording:
    """The values of each series, one for each second, and the marks, each with its second."""

    series: dict[str, list[float]] = field(default_factory=dict)
    marks: list[tuple[int, str]] = field(default_factory=list)

    def plain(self) -> dict[str, Any]:
        """As plain data, with the series run-length encoded. The inverse is `from_plain`."""
        series = {
            name: [[value, len(list(same))] for value, same in groupby(values)]
            for name, values in self.series.items()
        }
        return {"series": series, "marks": self.marks}

    @classmethod
    def from_plain(cls, data: Mapping[str, Any]) -> "Recording":
        series = {
            name: [value for value, count in runs for _ in range(count)]
            for name, runs in data["series"].items()
        }
        return cls(series, list(map(tuple, data["marks"])))


@dataclass(frozen=True, slots=True)
class Metric:
    """One number that sums up a series, and the bounds of a goal. With `during`, only the time from the
    mark with that number to the next one counts. With `above`, only what exceeds that value does."""

    name: str
    label: str
    series: str
    statistic: str
    unit: str = ""
    at_least: int | None = None
    at_most: int | None = None
    during: int | None = None
    above: int | None = None

    @property
    def is_goal(self) -> bool:
        return self.at_least is not None or self.at_most is not None

    @property
    def bounds(self) -> str:
        """The goal as a text, such as "≤ 20 s"."""
        if self.at_most is None:
            return "" if self.at_least is None else f"≥ {self.at_least} {self.unit}"
        if self.at_most == (self.at_least or 0):
            return f"{self.at_most} {self.unit}"
        return f"{f'{self.at_least} to' if self.at_least else '≤'} {self.at_most} {self.unit}"

    def value(self, recording: Recording) -> float:
        _start, values = self._select(recording)
        return STATISTICS[self.statistic](values)

    def is_met(self, recording: Recording) -> bool:
        value = self.value(recording)
        return (self.at_least or 0) <= value and (self.at_most is None or value <= self.at_most)

    def find_failure(self, recording: Recording) -> int:
        """Return the second that shows why this goal was missed. If something has failed to happen, that is
        the last second that counts."""
        start, values = self._select(recording)
        for count in range(1, len(values)):
            so_far = STATISTICS[self.statistic](values[:count])
            is_too_low = self.statistic in ("min", "first") and so_far < (self.at_least or 0)
            is_too_high = (
                self.statistic not in ("min", "last", "percent")
                and self.at_most is not None
                and so_far > self.at_most
            )
            is_outage = self.statistic == "percent" and values[count - 1] == 0
            if is_too_low or is_too_high or is_outage:
                return start + count
        return start + len(values)

    def _select(self, recording: Recording) -> tuple[int, list[float]]:
        """Return the second after which the values count, and those values."""
        values = [max(0, value - (self.above or 0)) for value in recording.series[self.series]]
        if self.during is None:
            return 0, values
        edges = [0, *(at for at, _ in recording.marks), len(values)]
        return edges[self.during], values[edges[self.during] : edges[self.during + 1]]


class Failure(NamedTuple):
    """A goal that was missed, and the second that shows it."""

    second: int
    metric: Metric


def find_first_failure(metrics: Iterable[Metric], recording: Recording) -> Failure | None:
    failures = (
        Failure(metric.find_failure(recording), metric) for metric in metrics if not metric.is_met(recording)
    )
    return min(failures, key=lambda failure: failure.second, default=None)


@dataclass(frozen=True, slots=True)
class Experiment:
    """`prepare` and `run` are scripts whose waits are whole seconds. Only `run` is measured."""

    prepare: tuple[str, ...]
    run: tuple[str, ...]
    series: tuple[Series, ...]

    @property
    def length(self) -> int:
        """Its cluster time, in microseconds."""
        return sum_waits(parse_script((*self.prepare, *self.run)))

    def record(self, cluster: Cluster, *observers: Observer) -> Recording:
        """Play it in a cluster, from now or from the learner's arrival. Raises CommandError."""
        *_, recording = self.play(cluster, *observers)
        return recording

    def play(self, cluster: Cluster, *observers: Observer) -> Iterator[Recording]:
        """Like `record`, but yield the growing recording when `run` begins, and after each second."""
        changes: list[Change] = []  # of the current second
        runner = Runner(cluster, changes.append, *observers)
        if cluster.now < cluster.spec.arrival:
            runner.run_until(cluster.spec.arrival)
            changes.clear()
        for step in parse_script(self.prepare):
            runner.play(step)
            if isinstance(step, Wait):
                changes.clear()
        recording = Recording({series.name: [] for series in self.series})
        start = cluster.now
        yield recording
        for step in parse_script(self.run):
            if isinstance(step, Mark):
                recording.marks.append(((cluster.now - start) // seconds(1), step.label))
            elif isinstance(step, Wait):
                for _ in range(step.duration // seconds(1)):
                    runner.play(Wait(seconds(1)))
                    self._measure(runner, changes, recording)
                    changes.clear()
                    yield recording
            else:
                runner.play(step)

    def _measure(self, runner: Runner, changes: list[Change], recording: Recording) -> None:
        """Add the values of the second with these changes."""
        typed = {getattr(command, "typed", "") for _at, command in runner.executed}
        second = Second(ClusterView(runner.cluster), changes, typed)
        for series in self.series:
            recording.series[series.name].append(GAUGES[series.gauge](second, **series.arguments))


class RunPlan(NamedTuple):
    """An experiment, the figures that sum it up, and the scene and focus that show it."""

    experiment: Experiment
    metrics: tuple[Metric, ...]
    scene: str
    focus: str
