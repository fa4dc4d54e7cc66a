"""The block `challenge`: an exercise whose design then meets the faults of an experiment."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property
from hashlib import sha256
from typing import ClassVar, Self

from pydantic import model_validator

from courses.catalogue.document import Mistake
from courses.catalogue.exercise_format import ExerciseBase
from courses.catalogue.experiments import ExperimentKeys
from courses.catalogue.fields import ScriptLines
from courses.catalogue.lesson import Block
from courses.catalogue.variant import Variant
from k8sarch.explain.script import Execute, Mark, parse_script
from k8sarch.sandbox.checks.experiments import Experiment, Recording

TYPING_PAUSE = "run 3s"  # after each command of a design
PASS_SCORE = 60


class Challenge(Block, ExerciseBase, ExperimentKeys):
    """A design challenge. The `checks` are its rules, and the `solution` is the reference design. The first
    two `figures` are the availability and the cost. `cheat` is a design that breaks a rule."""

    kind: ClassVar[str] = "challenge"
    is_self_reported: ClassVar[bool] = False

    cheat: ScriptLines

    @model_validator(mode="after")
    def _check_goals(self) -> Self:
        names = list(self.figures)[:2]
        if names != ["availability", "cost"] or not (self.metrics[0].at_least and self.metrics[1].at_most):
            message = "the first figures are 'availability' with 'at_least', and 'cost' with 'at_most'"
            raise Mistake(message, "figures")
        return self

    def to_part(self, name: str) -> Self:
        _ = self.variant, self.experiment  # so that their mistakes are reported now
        return self.replace(name=name)

    @cached_property
    def variant(self) -> Variant:
        """The exercise, in which nothing is hidden. Raises Mistake."""
        variant = self.build_variant()
        return replace(variant, spec=variant.spec | {"hidden": ""})

    @cached_property
    def experiment(self) -> Experiment:
        """The run that tests a design, as lines of a tape."""
        prepare = (f"run {self.settle}s", *_to_tape_lines(self.prepare))
        return Experiment(prepare, _to_tape_lines(self.run), self.series)

    @property
    def summary(self) -> tuple[str, ...]:
        return (" ".join(self.variant.goal.split()), *self.events)

    @property
    def events(self) -> list[str]:
        return [step.label for step in parse_script(self.experiment.run) if isinstance(step, Mark)]

    @property
    def prices(self) -> dict[str, str]:
        return self.written_series[self.figures["cost"].series].arguments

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
        design = (
            line for command in _to_tape_lines(self.variant.solution) for line in (command, TYPING_PAUSE)
        )
        return replace(self.experiment, prepare=(*design, *self.experiment.prepare))

    def score(self, own: Recording, reference: Recording) -> int:
        """The reference design scores 100, and a cheaper or more available one more. A design that misses
        a goal stays below PASS_SCORE."""
        availability, cost = self.metrics[:2]
        goals = [metric.is_met(own) for metric in self.metrics if metric.is_goal]
        if not all(goals):
            return int(PASS_SCORE * sum(goals) / len(goals) * availability.value(own) / 100)
        own_value, reference_value = (
            max(availability.value(run), 1) / max(cost.value(run), 1) for run in (own, reference)
        )
        return max(PASS_SCORE, round(100 * own_value / reference_value))


def _to_tape_lines(lines: Iterable[str]) -> tuple[str, ...]:
    """Turn what is typed into the terminal into lines of a tape."""
    steps = parse_script(lines, awaits=True)
    return tuple(str(step.without_waiting() if isinstance(step, Execute) else step) for step in steps)
