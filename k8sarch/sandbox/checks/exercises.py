"""The checks of an exercise, and their result. `headless.py` runs them."""

from collections.abc import Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from k8sarch.cluster import Cluster
from k8sarch.sandbox.checks.parts import Part

SETUP_BEGINS = 10  # seconds after the start of the cluster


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

    @property
    def adds_to_history(self) -> bool:
        """Whether it executes commands or lets time pass."""
        return self.history is None or bool(self.after)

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
    `outcomes`: whether each check is met, including those for harm, which pages do not list."""

    is_passed: bool
    message: str
    results: tuple[tuple[str, bool], ...]
    outcomes: tuple[bool, ...] = ()


@dataclass(frozen=True, slots=True)
class Criteria:
    """All checks of an exercise. `done`: the sentence for success. `settle`: seconds before the first."""

    requirements: tuple[Requirement, ...]
    done: str
    settle: int

    def needs_replay(self, cluster: Cluster) -> bool:
        """Whether a check reads the history, and the journal has dropped decisions. The first goes first."""
        return any(check.history for check in self.requirements) and cluster.world.journal.find(1) is None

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
            message = f"Not yet. Requirements met: {met_count} of {len(results)}.{also}"
        elif harms:
            message = f"{self.done.removesuffix('.')}, but {harms[0]}."
        else:
            message = self.done
        return Assessment(
            is_passed=is_complete and not harms, message=message, results=results, outcomes=tuple(outcomes)
        )
