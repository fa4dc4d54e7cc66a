"""An experiment: commands and faults that are played in a cluster, while gauges measure it every second.

Sliders and design challenges are experiments. `engine/jobs/experiment_runs.py` plays them in the background.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from itertools import groupby
from typing import Any

from k8sarch.cluster import Change, Cluster, CommandError, command_from, parse_duration, seconds
from k8sarch.explain import ClusterView
from k8sarch.explain.story import PLACEHOLDER
from k8sarch.sandbox.checks.detours import RUN
from k8sarch.sandbox.checks.gauges import GAUGES, Second

MARK, HEAL = "mark ", "heal"
STATISTICS: dict[str, Callable[[Sequence[float]], float]] = {
    "min": min,
    "max": max,
    "first": lambda values: values[0],
    "last": lambda values: values[-1],
    "total": sum,
    "seconds_above_zero": lambda values: sum(each > 0 for each in values),
    "percent": lambda values: 1000 * sum(each > 0 for each in values) // len(values) / 10,
    "seconds_at_zero": lambda values: sum(each == 0 for each in values),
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
    """The values of each series, one for each second; the marks, each with its second; and the commands as
    a tape has them."""

    series: dict[str, list[float]] = field(default_factory=dict)
    marks: list[tuple[int, str]] = field(default_factory=list)
    lines: list[tuple[int, str]] = field(default_factory=list)

    def plain(self) -> dict[str, Any]:
        """As plain data, with the series run-length encoded. The inverse is `from_plain`."""
        series = {
            name: [[value, len(list(same))] for value, same in groupby(values)]
            for name, values in self.series.items()
        }
        return {"series": series, "marks": self.marks, "lines": self.lines}

    @classmethod
    def from_plain(cls, data: Mapping[str, Any]) -> "Recording":
        series = {
            name: [value for value, count in runs for _ in range(count)]
            for name, runs in data["series"].items()
        }
        return cls(series, list(map(tuple, data["marks"])), list(map(tuple, data["lines"])))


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
        values = [max(0, each - (self.above or 0)) for each in recording.series[self.series]]
        if self.during is not None:
            edges = [0, *(at for at, _ in recording.marks), len(values)]
            values = values[edges[self.during] : edges[self.during + 1]]
        return STATISTICS[self.statistic](values)

    def is_met(self, recording: Recording) -> bool:
        value = self.value(recording)
        return (self.at_least or 0) <= value and (self.at_most is None or value <= self.at_most)


@dataclass(frozen=True, slots=True)
class Experiment:
    """`prepare` and `run` have commands with placeholders, "run 30s", "mark TEXT" and "heal". Only `run` is
    measured."""

    prepare: tuple[str, ...]
    run: tuple[str, ...]
    series: tuple[Series, ...]

    @property
    def length(self) -> int:
        """Its cluster time, in microseconds."""
        waits = (line for line in (*self.prepare, *self.run) if line.startswith(RUN))
        return sum(parse_duration(line.removeprefix(RUN)) for line in waits)

    def record(self, cluster: Cluster) -> Recording:
        """Play it without a pause. Raises CommandError."""
        recorder = Recorder(self, cluster)
        for _ in recorder.playing():
            pass
        return recorder.recording


class Recorder:
    """Plays an experiment in a cluster, from now or from the learner's arrival."""

    def __init__(self, experiment: Experiment, cluster: Cluster) -> None:
        self.recording = Recording({each.name: [] for each in experiment.series})
        self._experiment, self._cluster, self._view = experiment, cluster, ClusterView(cluster)
        self._faults: list[str] = []
        self._typed: set[str] = set()
        self._measured = 0  # seconds

    def playing(self) -> Iterator[None]:
        """Yield after each event of the cluster. Raises CommandError."""
        yield from self._wait(self._cluster.spec.arrival - self._cluster.now, is_measured=False)
        for lines, is_measured in ((self._experiment.prepare, False), (self._experiment.run, True)):
            for line in lines:
                if line.startswith(RUN):
                    yield from self._wait(parse_duration(line.removeprefix(RUN)), is_measured=is_measured)
                elif line.startswith(MARK):
                    self.recording.marks.append((self._measured, line.removeprefix(MARK)))
                else:
                    yield from map(self._execute, self._commands(line))

    def _wait(self, duration: int, *, is_measured: bool) -> Iterator[None]:
        cluster, end = self._cluster, self._cluster.now + duration
        while cluster.now < end:
            until = min(cluster.now + seconds(1), end)
            while cluster.run(until, 1):
                yield
            changes = cluster.take_changes()
            if is_measured:
                yield from self._measure(changes)

    def _measure(self, changes: list[Change]) -> Iterator[None]:
        second = Second(self._view, changes, self._typed)
        self._measured += 1
        for each in self._experiment.series:
            self.recording.series[each.name].append(GAUGES[each.gauge](second, **each.arguments))
            yield

    def _commands(self, line: str) -> list[str]:
        """Return the commands for which a line stands now."""
        if line == HEAL:
            faults, self._faults = self._faults, []
            return [each.replace("fault", HEAL, 1) for each in faults]
        try:
            line = PLACEHOLDER.sub(lambda match: self._view.word(match[1]), line)
        except LookupError as error:
            raise CommandError(str(error)) from error
        return self._faults_of(line) if line.startswith("fault ") else [line]

    def _faults_of(self, line: str) -> list[str]:
        """Return a fault for each machine that is in the line's `zone` and matches its `machine`."""
        _, name, *words = line.split()
        settings = dict(word.partition("=")[::2] for word in words)
        if "zone" not in settings and not {"*", "["} & set(line):
            return [line]
        zone, pattern = settings.pop("zone", "*"), settings.pop("machine", "*")
        others = "".join(f" {key}={value}" for key, value in settings.items())
        return [
            f"fault {name} machine={each.name}{others}"
            for each in self._cluster.world.machines.values()
            if each.role != "outside" and fnmatchcase(each.zone, zone) and fnmatchcase(each.name, pattern)
        ]

    def _execute(self, line: str) -> None:
        command = command_from(line)
        self._cluster.execute(command)
        self.recording.lines.append((self._cluster.now, command.line()))
        self._typed.add(getattr(command, "typed", ""))
        if line.startswith("fault "):
            self._faults.append(line)
