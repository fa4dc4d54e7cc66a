"""The keys of an exercise, after its placeholders are filled. See docs/reference/exercise-format.md."""

from typing import Annotated, Any, Literal, Self

from pydantic import ConfigDict, model_validator

from courses.catalogue.document import Mistake, Model
from courses.catalogue.fields import (
    NOT_EMPTY,
    Arguments,
    CheckCall,
    CheckName,
    Focus,
    Lines,
    Markdown,
    Number,
    OneOrMore,
    Scene,
    ScriptLines,
    Text,
    YesOrNo,
    check_arguments,
)
from courses.catalogue.questions import WrongAnswers
from courses.catalogue.variant import Variant
from k8sarch.cluster import PAST_MAX, WARM_UP_MAX, parse_spec, seconds
from k8sarch.explain.script import Execute, Wait, parse_script
from k8sarch.sandbox.checks import CHECKS, Part
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS, Criteria, Requirement

CLUSTER = {"control_planes": "1", "workers": "2", "zones": "1", "app": "none", "hidden": "machines"}
SETTLE_SECONDS = 20  # seconds
CHECK_KINDS = ("check", "never", "probe", "visitors")


Value = str | dict[str, str]
Values = dict[str, Annotated[tuple[Value, ...], NOT_EMPTY] | Value]
"""What each placeholder can stand for."""


class Check(Model):
    """A requirement (`say`) or a `harm`, with exactly one of `probe`, `check`, `never` and `visitors`."""

    say: Text = ""
    harm: Text = ""
    after: ScriptLines = ()
    probe: str = ""
    prints: Lines | Literal[""] = ()
    lacks: Lines = ()
    fails: YesOrNo = False
    check: CheckName = ""
    never: CheckName = ""
    arguments: Arguments = {}
    visitors: Number = 0
    within: Number | None = None

    @model_validator(mode="after")
    def _check_kind(self) -> Self:
        kinds = self.model_fields_set.intersection(CHECK_KINDS)
        if len(kinds) != 1:
            raise Mistake(f"a check needs exactly one of {', '.join(CHECK_KINDS)}", "say")
        if not self.harm:
            self.require("say")
        if self.check or self.never:
            check_arguments(CHECKS, self.check or self.never, self.arguments, *kinds)
        return self

    def to_requirement(self) -> Requirement:
        history_check = self.check or self.never
        return Requirement(
            say=self.harm or self.say,
            is_harm=bool(self.harm),
            after=self.after,
            probe=self.probe,
            prints=("",) if self.prints == "" else self.prints,
            lacks=self.lacks,
            history=Part(history_check, self.arguments) if history_check else None,
            is_negated=bool(self.never) or self.fails,
            visitors=self.visitors,
            within="" if self.within is None else str(self.within),
        )


class DecisiveEvidence(CheckCall):
    """What a careful person looks at first in an incident."""

    say: Text


class SceneFocus(Model):
    """A scene, and what it is about."""

    scene: Scene = ""
    focus: Focus = ""


class Objective(Model):
    """The place of an exercise in the curriculum of an exam."""

    model_config = ConfigDict(extra="ignore")

    domain: Text
    objective: Text


class RepairKeys(Model):
    """What is broken, how a repair is checked, and the ways to try one."""

    setup: ScriptLines = ()
    checks: tuple[Check, ...] = ()
    hints: OneOrMore[Markdown] = ()
    solution: ScriptLines = ()
    another: ScriptLines = ()
    wrong: ScriptLines = ()


class ExerciseBase(RepairKeys):
    """The keys that an exercise and a challenge share."""

    cluster: dict[str, Any] = {}
    goal: Text
    done: Text
    settle: Number = SETTLE_SECONDS

    def build_variant(self) -> Variant:
        """Return the variant that these keys describe. Raises Mistake."""
        if all(check.harm for check in self.checks):
            raise Mistake("an exercise needs a check with 'say'", "checks")
        if not self.solution:
            raise Mistake("'solution' is missing", "solution")
        requirements = tuple(check.to_requirement() for check in self.checks)
        return Variant(
            spec=self._build_spec(),
            goal=self.goal,
            criteria=Criteria(requirements, self.done, self.settle),
            hints=self.hints,
            solution=self.solution,
            another=self.another,
            wrong=self.wrong,
        )

    def _build_spec(self) -> dict[str, Any]:
        """Return the cluster, with the setup as its past."""
        second = SETUP_BEGINS
        past = []
        for step in parse_script(self.setup, awaits=True):
            if isinstance(step, Wait):
                second += step.duration // seconds(1)
            elif isinstance(step, Execute):
                past.append(f"@{second}s {step.parse_command().line()}")
                second += 1
            else:
                raise Mistake("the setup can have only 'run' and commands", "setup")
        if len(past) > PAST_MAX or second > WARM_UP_MAX:
            raise Mistake(
                f"the setup can have at most {PAST_MAX} commands, and take {WARM_UP_MAX} s", "setup"
            )
        try:
            return parse_spec({**CLUSTER, **self.cluster, "past": past, "warm_up": max(second, 30)}).plain()
        except ValueError as error:
            raise Mistake(str(error), "cluster") from error


class VaryingKeys(RepairKeys):
    """The keys that an exercise and its causes share."""

    values: Values = {}
    explanation: Text = ""
    decisive: tuple[DecisiveEvidence, ...] = ()
    shown_in: SceneFocus | None = None


class Cause(VaryingKeys):
    """One reason for the symptom. Its `solution`, `another`, `wrong` and `shown_in` replace those of the
    exercise, and its other keys are added to them. `reply` is for a learner who names it wrongly.
    """

    say: Text = ""
    reply: Text = ""


class WrittenExercise(ExerciseBase, VaryingKeys, SceneFocus):
    """A prepared cluster and a goal. <name> in any text stands for an entry of that list in `values`."""

    title: Text = ""
    minutes: Number = 0
    exams: dict[str, Objective] = {}
    lessons: Lines = ()
    causes: tuple[Cause, ...] = ()
    not_causes: WrongAnswers = {}
    within: Number = 0
    culprit: Text = ""
