"""Proves that an exercise or a challenge can be solved, and only by a real repair or a good design.

This needs no database, so the server runs it as a job, and `manage.py` and the tests call it directly.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from enum import StrEnum

from courses.catalogue.challenges import PASS_SCORE, Challenge
from courses.catalogue.shortcuts import Shortcut, list_shortcuts
from courses.catalogue.variant import Variant
from k8sarch.sandbox.checks.exercises import Assessment
from k8sarch.sandbox.checks.experiments import Recording
from k8sarch.sandbox.checks.headless import HeadlessCluster

USUAL_SCRIPTS = ("solution", "nothing", "another", "wrong", "cheat")
WAITING_SCRIPT = ("run 6m",)  # until the pods of a lost node are replaced
SHORTCUTS = "shortcuts"  # stands for all that shortcuts.py derives
SHORTCUTS_MAX = 12  # that one proof plays


class Outcome(StrEnum):
    PASSES = "passes"
    MISSES = "misses a goal"  # only in a challenge
    FAILS = "fails"


@dataclass(frozen=True, slots=True)
class ScriptResult:
    """How one script ended.

    `details`: the unmet checks, or the score and figures of a design. `skipped`: the decisive steps of an
    incident that it did not take. `printed`: (command, output) of the setup, the script and the probes.
    `shortcut`: the one that was played, if any.
    """

    name: str
    outcome: Outcome
    expected: Outcome
    assessment: Assessment
    details: tuple[str, ...]
    skipped: tuple[str, ...]
    printed: tuple[tuple[str, str], ...]
    shortcut: Shortcut | None = None

    @property
    def is_expected(self) -> bool:
        return self.outcome == self.expected

    def __str__(self) -> str:
        if self.shortcut and not self.is_expected:
            return f"A learner can {self.shortcut.action}, and pass. Add this check: {self.shortcut.hint}"
        return f"{self.name!r} {self.outcome}: {' '.join((self.assessment.message, *self.details))}"


def prove(
    variant: Variant, names: Collection[str] = USUAL_SCRIPTS, challenge: Challenge | None = None
) -> list[ScriptResult]:
    """Play the scripts with these `names` that the variant has, each in its own copy of the cluster.

    With a `challenge`, a design that passes the checks is also scored. Raises CommandError.
    """
    start = HeadlessCluster.prepare(variant.spec)
    reference = challenge.reference.record(start.copy().cluster) if challenge else Recording()
    results = []
    for name, (lines, expected) in _list_scripts(variant, challenge).items():
        if name not in names or (not lines and name not in ("solution", "nothing")):
            continue
        played = start.copy()
        played.play(lines)
        skipped = tuple(
            say for say, part in variant.decisive if not played.has_happened(part, played.cluster.now)
        )
        checked = played.copy() if challenge else played
        assessment = checked.assess(variant.criteria)
        outcome = Outcome.PASSES if assessment.is_passed else Outcome.FAILS
        details = tuple(say for say, is_met in assessment.results if not is_met)
        if challenge and assessment.is_passed:
            outcome, details = _score(challenge, challenge.experiment.record(played.cluster), reference)
        printed = tuple((fact.line, fact.text) for fact in checked.printed)
        results.append(ScriptResult(name, outcome, expected, assessment, details, skipped, printed))
        played.cluster.dispose()
    if SHORTCUTS in names:
        results += _play_shortcuts(variant, start)
    start.cluster.dispose()
    return results


def _play_shortcuts(variant: Variant, start: HeadlessCluster) -> Iterator[ScriptResult]:
    """What `another` does as well is no shortcut."""
    solved, shortcuts = _solve(variant, start, variant.solution)
    if variant.another:
        actions = {shortcut.action for shortcut in _solve(variant, start, variant.another)[1]}
        shortcuts = [shortcut for shortcut in shortcuts if shortcut.action in actions]
    for shortcut in [shortcut for shortcut in shortcuts if shortcut.lines][:SHORTCUTS_MAX]:
        played = (solved if shortcut.needs_solution else start).copy()
        played.play(shortcut.lines)
        assessment = played.assess(variant.criteria, stops_early=True)
        outcome = Outcome.PASSES if assessment.is_passed else Outcome.FAILS
        printed = tuple((fact.line, fact.text) for fact in played.printed)
        yield ScriptResult(shortcut.action, outcome, Outcome.FAILS, assessment, (), (), printed, shortcut)
        played.cluster.dispose()


def _solve(
    variant: Variant, start: HeadlessCluster, solution: tuple[str, ...]
) -> tuple[HeadlessCluster, list[Shortcut]]:
    """Return the cluster after a solution, and the shortcuts that follow from it."""
    solved = start.copy()
    solved.play((*solution, f"run {variant.criteria.settle}s"))
    return solved, list_shortcuts(start.initial, start.removed, solved.objects)


def find_problems(variant: Variant, *, plays_shortcuts: bool = True) -> list[str]:
    """Prove a variant of one of the course's exercises, and return what is wrong with it."""
    results = prove(variant, (*USUAL_SCRIPTS, SHORTCUTS) if plays_shortcuts else USUAL_SCRIPTS)
    problems = [] if variant.wrong else ["There is no wrong repair."]
    problems += [f"The solution does not do this: {say}" for say in results[0].skipped]
    return problems + [str(result) for result in results if not result.is_expected]


def _list_scripts(
    variant: Variant, challenge: Challenge | None
) -> dict[str, tuple[tuple[str, ...], Outcome]]:
    """Map the name of each script to its lines and its expected outcome. The solution comes first."""
    delay = ("run 7s",) if challenge else ()  # so that it is not the same run as the reference
    poor_outcome = Outcome.MISSES if challenge else Outcome.FAILS
    return {
        "solution": ((*delay, *variant.solution), Outcome.PASSES),
        "nothing": ((), poor_outcome),
        "another": (variant.another, Outcome.PASSES),
        "wrong": (variant.wrong, poor_outcome),
        "cheat": (challenge.cheat if challenge else (), Outcome.FAILS),
        "waiting": (WAITING_SCRIPT, poor_outcome),
    }


def _score(
    challenge: Challenge, recording: Recording, reference: Recording
) -> tuple[Outcome, tuple[str, ...]]:
    """Return the outcome of a design that meets the rules, and its score and figures as texts."""
    if challenge.score(reference, reference) < PASS_SCORE:
        return Outcome.FAILS, ("The reference run misses a goal.",)
    score = challenge.score(recording, reference)
    figures = (f"{metric.name}={metric.value(recording):g}" for metric in challenge.metrics)
    return Outcome.PASSES if score >= PASS_SCORE else Outcome.MISSES, (f"score={score}", *figures)
