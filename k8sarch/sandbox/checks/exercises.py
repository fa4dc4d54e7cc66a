"""The checks of an exercise, and their result. `headless.py` runs them."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

from k8sarch.cluster import Automation
from k8sarch.sandbox.checks.inventory import Grant, Kept
from k8sarch.sandbox.checks.parts import Part

SETUP_BEGINS = 10  # seconds after the start of the cluster
UNIQUE = "<unique>"  # in a check, a name that no learner can know


@dataclass(frozen=True, slots=True)
class Requirement:
    """One check of an exercise: a `probe`, a part that the `history` must show, the seconds for which
    `visitors` must get answers, objects that must be `kept`, or the only `grants` that are allowed.
    `is_negated`: the probe must fail, or the history must not show the part.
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
    answered_by: tuple[str, ...] = ()
    kept: Kept | None = None
    grants: tuple[Grant, ...] | None = None

    @property
    def adds_to_history(self) -> bool:
        """Whether it executes commands or lets time pass."""
        return self.history is None or bool(self.after)

    def with_name(self, name: str) -> "Requirement":
        """Return the check with `name` in place of UNIQUE."""

        def fill(texts: tuple[str, ...]) -> tuple[str, ...]:
            return tuple(text.replace(UNIQUE, name) for text in texts)

        probe = self.probe.replace(UNIQUE, name)
        return replace(
            self, after=fill(self.after), probe=probe, prints=fill(self.prints), lacks=fill(self.lacks)
        )

    def accepts(self, output: str, status: int) -> bool:
        """Whether the probe has passed."""
        has_ended_well = status != 0 if self.is_negated else status == 0 or bool(self.prints)
        return (
            has_ended_well
            and all(fnmatchcase(output, pattern) for pattern in self.prints)
            and not any(fnmatchcase(output, pattern) for pattern in self.lacks)
        )


@dataclass(frozen=True, slots=True)
class Assessment:
    """The result of the checks. `results`: the sentence of each requirement, and whether it is met.
    `outcomes`: whether each check is met, including those for harm, which pages do not list.
    `may_continue`: requirements are not met yet, and the learner can still meet them."""

    is_passed: bool
    message: str
    results: tuple[tuple[str, bool], ...]
    outcomes: tuple[bool, ...] = ()
    may_continue: bool = False


@dataclass(frozen=True, slots=True)
class Criteria:
    """All checks of an exercise. `done`: the sentence for success. `settle`: seconds before the first.
    `automation`: what keeps working while they run."""

    requirements: tuple[Requirement, ...]
    done: str
    settle: int
    automation: tuple[Automation, ...] = ()

    def summarize(self, outcomes: Sequence[bool]) -> Assessment:
        """Return the assessment. `outcomes` tells for each requirement whether it is met."""
        checks = list(zip(self.requirements, outcomes, strict=True))
        results = tuple((check.say, is_met) for check, is_met in checks if not check.is_harm)
        met_count = sum(is_met for _say, is_met in results)
        is_complete = met_count == len(results)
        # While the cluster is broken, a probe can fail although the learner has done no harm.
        harms = [
            check.say.removesuffix(".")
            for check, is_met in checks
            if check.is_harm and not is_met and (is_complete or check.history)
        ]
        if not is_complete:
            also = f" Also, {harms[0]}." if harms else ""
            message = f"Requirements met: {met_count} of {len(results)}.{also}"
        elif harms:
            message = f"{self.done.removesuffix('.')}, but {harms[0]}."
        else:
            message = self.done
        return Assessment(
            is_passed=is_complete and not harms,
            message=message,
            results=results,
            outcomes=tuple(outcomes),
            may_continue=not is_complete,
        )
