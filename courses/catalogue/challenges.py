"""Read a `challenge` block: an exercise whose design then meets the faults of an experiment."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from hashlib import sha256
from pathlib import Path
from typing import ClassVar

from courses.catalogue import exercises, experiments, keys
from courses.catalogue.lesson import Block, LessonError
from courses.catalogue.variant import Variant
from k8sarch.explain.script import Execute, Mark, parse_script
from k8sarch.sandbox.checks.experiments import Experiment, Metric, Recording

EXERCISE_KEYS = {
    "cluster",
    "setup",
    "goal",
    "done",
    "checks",
    "settle",
    "hints",
    "solution",
    "another",
    "wrong",
}
TYPING = "run 3s"  # after each command of a design
PASS_SCORE = 60


@dataclass(frozen=True, slots=True, kw_only=True)
class Challenge(Block):
    """The checks of the `variant` are the rules, and its solution is the reference design. The first two
    `metrics` are the availability and the cost. `cheat` is a design that breaks a rule."""

    is_self_reported: ClassVar[bool] = False

    variant: Variant
    experiment: Experiment
    metrics: tuple[Metric, ...]
    cheat: tuple[str, ...]

    @property
    def summary(self) -> tuple[str, ...]:
        return (" ".join(self.variant.goal.split()), *self.events)

    @property
    def events(self) -> list[str]:
        return [step.label for step in parse_script(self.experiment.run) if isinstance(step, Mark)]

    @property
    def prices(self) -> dict[str, str]:
        return next(
            dict(each.arguments) for each in self.experiment.series if each.name == self.metrics[1].series
        )

    @property
    def zones(self) -> str:
        return "abc"[: self.variant.spec["zones"]]

    @property
    def version(self) -> str:
        """Changes with the experiment. Recordings of another version cannot be shown."""
        return sha256(repr(self.experiment).encode()).hexdigest()[:8]

    @property
    def reference(self) -> Experiment:
        """The experiment, after the commands of the reference design."""
        design = (line for each in _tape_lines(self.variant.solution) for line in (each, TYPING))
        return replace(self.experiment, prepare=(*design, *self.experiment.prepare))

    def score(self, own: Recording, reference: Recording) -> int:
        """The reference design scores 100, and a cheaper or more available one more. A design that misses
        a goal stays below PASS_SCORE."""
        availability, cost = self.metrics[:2]
        goals = [each.is_met(own) for each in self.metrics if each.is_goal]
        if not all(goals):
            return int(PASS_SCORE * sum(goals) / len(goals) * availability.value(own) / 100)
        own_value, reference_value = (
            max(availability.value(each), 1) / max(cost.value(each), 1) for each in (own, reference)
        )
        return max(PASS_SCORE, round(100 * own_value / reference_value))


def read(name: str, content: str, path: Path | str, line: int) -> Challenge:
    data = keys.mapping(content, EXERCISE_KEYS | experiments.EXPERIMENT_KEYS | {"cheat"}, path, line)
    keys.name(name, "challenge", path, line)
    experiment, metrics = (
        experiments.experiment_of(data, path, line),
        experiments.metrics_of(data, path, line),
    )
    names = [each.name for each in metrics[:2]]
    if names != ["availability", "cost"] or not (metrics[0].at_least and metrics[1].at_most):
        message = "the first figures are 'availability' with 'at_least', and 'cost' with 'at_most'"
        raise LessonError(path, line + data.lines["figures"], message)
    variant = exercises.from_mapping(data, name, path, line).variant(0)
    prepare = (f"run {variant.criteria.settle}s", *_tape_lines(experiment.prepare))
    return Challenge(
        name=name,
        kind="challenge",
        variant=replace(variant, spec=variant.spec | {"hidden": ""}),
        experiment=replace(experiment, prepare=prepare, run=_tape_lines(experiment.run)),
        metrics=metrics,
        cheat=keys.lines(data, "cheat", path, line),
    )


def _tape_lines(lines: Iterable[str]) -> tuple[str, ...]:
    """Turn what is typed into the terminal into lines of a tape."""
    steps = parse_script(lines, awaits=True)
    return tuple(str(step.without_waiting() if isinstance(step, Execute) else step) for step in steps)
