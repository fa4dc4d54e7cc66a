"""Judges an exercise: runs its checks in a copy of the learner's cluster.

The functions that let time pass are generators, which yield about every millisecond.
"""

from collections.abc import Generator, Iterable
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import TypeVar

from k8sarch.cluster import (
    Change,
    Cluster,
    Command,
    CommandError,
    Interrupt,
    RequestFailed,
    Script,
    TerminalPrinted,
    WorldSnapshot,
    command_from,
    command_typed,
    ms,
    parse_duration,
    seconds,
    typed_in,
)
from k8sarch.explain import Scope
from k8sarch.sandbox.checks.detours import RUN
from k8sarch.sandbox.checks.evidence import DONE, Evidence
from k8sarch.sandbox.checks.parts import Part
from k8sarch.sandbox.checks.status import slow_answers
from k8sarch.sandbox.projection.projection import Projection

SETUP_BEGINS = 10  # seconds after the start of the cluster
PROBE_TIMEOUT = seconds(90)
POLL = ms(250)
EVENTS_A_STEP = 8
STATUS = "exit status "

Value = TypeVar("Value")
Steps = Generator[None, None, Value]


@dataclass(frozen=True, slots=True)
class Requirement:
    """One check of an exercise: a `probe`, a part that the `history` must show, or the seconds for which
    `visitors` must get answers. `is_negated`: the probe must fail, or the history must not show the part.
    See docs/reference/exercise-format.md."""

    say: str
    is_harm: bool = False
    after: tuple[str, ...] = ()
    probe: str = ""
    prints: tuple[str, ...] = ()
    lacks: tuple[str, ...] = ()
    history: Part | None = None
    is_negated: bool = False
    visitors: int = 0
    within: str = ""

    def accepts(self, output: str, status: int) -> bool:
        """Whether the probe has passed."""
        has_ended_well = status != 0 if self.is_negated else status == 0 or bool(self.prints)
        return (
            has_ended_well
            and all(fnmatchcase(output, pattern) for pattern in self.prints)
            and not any(fnmatchcase(output, pattern) for pattern in self.lacks)
        )


@dataclass(frozen=True, slots=True)
class Criteria:
    """All checks of an exercise. `done`: the sentence for success. `settle`: seconds before the first."""

    requirements: tuple[Requirement, ...]
    done: str
    settle: int

    def needs_replay(self, cluster: Cluster) -> bool:
        """Whether a check reads the history, and the journal has dropped decisions. The first goes first."""
        return any(each.history for each in self.requirements) and cluster.world.journal.find(1) is None


@dataclass(frozen=True, slots=True)
class Assessment:
    """All that a learner is told. `results`: the sentence of each requirement, and whether it is met."""

    is_passed: bool
    message: str
    results: tuple[tuple[str, bool], ...]


def command_of(text: str) -> Command:
    """Return the command for a line of an exercise other than `run`. Raises CommandError."""
    text = text.strip()
    if text.startswith(("fault ", "heal ", "machine ")):
        return command_from(text)
    return command_typed(text) if text.startswith("kubectl ") else Script(text)


def finish(steps: Steps[Value]) -> Value:
    """Take all steps without a pause."""
    while True:
        try:
            next(steps)
        except StopIteration as end:
            value: Value = end.value
            return value


@dataclass(slots=True)
class Copy:
    """A cluster that no page shows. `printed`: the commands that have ended in it. `forbidden`: what the
    history must never show; `violated`: what it has shown of that."""

    cluster: Cluster
    projection: Projection
    evidence: Evidence
    printed: list[TerminalPrinted] = field(default_factory=list)
    forbidden: list[Part] = field(default_factory=list)
    violated: list[Part] = field(default_factory=list)

    @classmethod
    def of(cls, cluster: Cluster, projection: Projection, changes: Iterable[Change]) -> "Copy":
        """Copy a cluster whose history has these changes."""
        cluster, projection = WorldSnapshot((cluster, projection)).restore()
        return cls.around(cluster, projection, changes)

    @classmethod
    def around(cls, cluster: Cluster, projection: Projection, changes: Iterable[Change]) -> "Copy":
        """Use a cluster that nobody else needs."""
        evidence = Evidence({}, cluster.spec.arrival, scope=Scope("all"))
        evidence.begin_again(changes)
        return cls(cluster, projection, evidence)

    def watch(self, criteria: Criteria) -> None:
        """From now on, run the `never` checks whenever the evidence is about to drop changes."""
        self.forbidden = [each.history for each in criteria.requirements if each.history and each.is_negated]

    def absorb(self) -> None:
        for change in self.cluster.take_changes():
            if self.evidence.is_full:
                kept = [part for part in self.forbidden if part not in self.violated]
                self.violated += [part for part in kept if self._shows(part, change.at)]
                self.evidence.make_room()
            self.projection.fold(change)
            self.evidence.take(change)
            if isinstance(change.fact, TerminalPrinted):
                self.printed.append(change.fact)

    def _shows(self, part: Part, until: int) -> bool:
        self.evidence.look(self.cluster, self.projection)
        self.evidence.at = until
        return part.state(self.evidence, self.evidence.arrival).name == DONE

    def run(self, duration: int) -> Steps[None]:
        until, is_there = self.cluster.now + duration, False
        while not is_there:
            is_there = self.cluster.run(until, EVENTS_A_STEP) < EVENTS_A_STEP
            self.absorb()
            yield

    def give(self, line: str, timeout: int = PROBE_TIMEOUT) -> Steps[str]:
        """Carry out a line of an exercise, wait for its end, and return its output. Raises CommandError."""
        if line.startswith(RUN):
            yield from self.run(parse_duration(line.removeprefix(RUN)))
            return ""
        command, earlier, deadline = command_of(line), len(self.printed), self.cluster.now + timeout
        typed = typed_in(command.line())
        self.cluster.execute(command)
        while self.cluster.now < deadline:
            yield from self.run(POLL)
            outputs = [fact.text for fact in self.printed[earlier:] if fact.line == typed]
            if outputs or not typed or typed.endswith("&"):
                return "".join(outputs)
        self.cluster.execute(Interrupt(typed))
        yield from self.run(0)
        return ""

    def assess(self, criteria: Criteria) -> Steps[Assessment]:
        """Run all checks. Those of the history come first, because the others add to it."""
        self.watch(criteria)
        yield from self.run(seconds(criteria.settle))
        met: dict[int, bool] = {}
        numbered = list(enumerate(criteria.requirements))
        for index, each in sorted(numbered, key=lambda pair: pair[1].history is None or bool(pair[1].after)):
            try:
                met[index] = yield from self._meets(each)
            except CommandError:  # the learner has removed a machine that it needs
                met[index] = False
        results = tuple((each.say, met[index]) for index, each in numbered if not each.is_harm)
        count = sum(is_met for _say, is_met in results)
        # While the cluster is broken, a probe can fail although the learner has done no harm.
        harms = [
            each.say.removesuffix(".")
            for index, each in numbered
            if each.is_harm and not met[index] and (count == len(results) or each.history)
        ]
        if count < len(results):
            also = f" Also, {harms[0]}." if harms else ""
            return Assessment(False, f"Not yet. Requirements met: {count} of {len(results)}.{also}", results)
        if harms:
            return Assessment(False, f"{criteria.done.removesuffix('.')}, but {harms[0]}.", results)
        return Assessment(True, criteria.done, results)

    def _meets(self, requirement: Requirement) -> Steps[bool]:
        self.cluster.open_admin_shell()
        for line in requirement.after:
            yield from self.give(line)
        evidence, begun = self.evidence, self.cluster.now
        if requirement.history is not None:
            is_done = requirement.history in self.violated or self._shows(requirement.history, begun)
            return is_done != requirement.is_negated
        if requirement.visitors:
            yield from self.run(seconds(requirement.visitors))
            slow = slow_answers(evidence, requirement.within) if requirement.within else []
            return all(change.at < begun for change in [*evidence.of(RequestFailed), *slow])
        text = yield from self.give(f'(\n{requirement.probe.strip()}\n)\necho "{STATUS}$?"')
        output, _, status = text.rpartition(STATUS)
        return status.isdecimal() and len(status) <= 3 and requirement.accepts(output.strip(), int(status))
