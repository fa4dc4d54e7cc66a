"""The keys of an exercise, after its placeholders are filled. See docs/reference/exercise-format.md."""

import re
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, ConfigDict, Field, model_validator

from courses.catalogue.document import Mistake, Model
from courses.catalogue.fields import (
    NOT_EMPTY,
    Arguments,
    CheckCall,
    CheckName,
    Focus,
    Line,
    Lines,
    Markdown,
    Number,
    OneOrMore,
    Scene,
    ScriptLines,
    Text,
    YesOrNo,
    check_arguments,
    must_match,
)
from courses.catalogue.questions import WrongAnswers
from courses.catalogue.variant import Variant
from k8sarch.cluster import PAST_MAX, WARM_UP_MAX, Automation, InvalidPath, parse_spec, seconds, values_of
from k8sarch.explain.script import Execute, Wait, parse_script
from k8sarch.sandbox.checks import CHECKS, Part
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS, Criteria, Requirement
from k8sarch.sandbox.checks.inventory import IDENTITY, Grant, Kept

CLUSTER = {"control_planes": "1", "workers": "2", "zones": "1", "app": "none", "hidden": "machines"}
SETTLE_SECONDS = 20  # seconds
CHECK_KINDS = ("check", "never", "probe", "visitors", "keeps", "grants")
# An exercise whose own commands match one of these is about that mechanism, so learners may use it.
AUTOMATION = {
    Automation.ADMISSION: re.compile(r"admissionpolic|webhookconfiguration", re.IGNORECASE),
    Automation.PODS: re.compile(r"image\W{1,4}[\w./-]{0,100}(kubectl|/k8s)\b"),
}
WRITES_STATUS = re.compile(r"--subresource[= ]status|(s|\*)/status\b|/v1/\S{1,200}/status\b")
HONEST_STATUS = Requirement(
    "you forged the status of an object, which repairs nothing",
    is_harm=True,
    history=Part("status_forged"),
    is_negated=True,
)


def _check_path(path: str) -> str:
    try:
        values_of(path, {})
    except InvalidPath as error:
        raise Mistake(f"{path!r} is not a JSONPath like .spec.replicas: {error}") from error
    return path


Value = str | dict[str, str]
Values = dict[str, Annotated[tuple[Value, ...], NOT_EMPTY] | Value]
"""What each placeholder can stand for."""


References = OneOrMore[Annotated[str, must_match(r"[a-z0-9.]+/\S+", "an object like deployments/shop/web")]]
JsonPaths = OneOrMore[Annotated[Line, AfterValidator(_check_path)]]


class WrittenGrant(Model):
    """Rights that learners may give `to` users or groups: those of a `role`, or `verbs` on `resources`."""

    to: Lines
    namespace: Annotated[str, Field(alias="in")] = ""
    role: str = ""
    verbs: Lines = ()
    resources: Lines = ()

    @model_validator(mode="after")
    def _check_rights(self) -> Self:
        if not self.role:
            self.require("verbs", "resources")
        return self


class Check(Model):
    """A requirement (`say`) or a `harm`, with exactly one of `probe`, `check`, `never`, `visitors`, `keeps`
    and `grants`."""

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
    answered_by: References = ()
    keeps: References = ()
    same: JsonPaths = ()
    has: JsonPaths = ()
    grants: tuple[WrittenGrant, ...] | None = None

    @model_validator(mode="after")
    def _check_kind(self) -> Self:
        kinds = self.model_fields_set.intersection(CHECK_KINDS)
        if len(kinds) != 1:
            raise Mistake(f"a check needs exactly one of {', '.join(CHECK_KINDS)}", "say")
        if not self.harm:
            self.require("say")
        if self.answered_by and not (self.probe or self.visitors):
            raise Mistake("'answered_by' needs 'probe' or 'visitors'", "answered_by")
        if self.same or self.has:
            self.require("keeps")
        if self.check or self.never:
            check_arguments(CHECKS, self.check or self.never, self.arguments, *kinds)
        return self

    def to_requirement(self) -> Requirement:
        history_check = self.check or self.never
        same = self.same if self.same or self.has else IDENTITY
        grants = tuple(
            Grant(grant.to, grant.namespace, grant.role, grant.verbs, grant.resources)
            for grant in self.grants or ()
        )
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
            answered_by=self.answered_by,
            kept=Kept(self.keeps, same, self.has) if self.keeps else None,
            grants=None if self.grants is None else grants,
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
        commands = "\n".join((*self.setup, *self.solution, *self.another))
        if not WRITES_STATUS.search(commands):
            requirements += (HONEST_STATUS,)
        automation = tuple(kind for kind, pattern in AUTOMATION.items() if pattern.search(commands))
        return Variant(
            spec=self._build_spec(),
            goal=self.goal,
            criteria=Criteria(requirements, self.done, self.settle, automation),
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
