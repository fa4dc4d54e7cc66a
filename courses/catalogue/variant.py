"""One variant of an exercise. `exercises.py` makes it."""

from dataclasses import dataclass, field
from typing import Any

from courses.catalogue.questions import WrongAnswer
from k8sarch.explain.script import Execute, parse_script
from k8sarch.sandbox.checks import Criteria, Part

VARIANTS = 12  # few enough that tests can play all, and that learners share prepared clusters


@dataclass(frozen=True, slots=True, eq=False)
class Variant:
    """The keys of docs/reference/exercise-format.md, with their values filled in. Texts are Markdown.
    `other_causes`: the wrong answers to the question about the cause."""

    spec: dict[str, Any]
    goal: str
    criteria: Criteria
    hints: tuple[str, ...]
    solution: tuple[str, ...]
    another: tuple[str, ...]
    wrong: tuple[str, ...]
    number: int = 0
    scene: str = "cluster"
    focus: str = ""
    explanation: str = ""
    cause: str = ""
    other_causes: dict[str, WrongAnswer] = field(default_factory=dict)
    within: int = 0
    culprit: str = ""
    decisive: tuple[tuple[str, Part], ...] = ()
    shown_in: tuple[str, ...] = ()

    @property
    def solution_text(self) -> str:
        """The solution as a script to read."""
        steps = parse_script(self.solution, awaits=True)
        return "\n".join(
            step.line if isinstance(step, Execute) else f"# wait {str(step).removeprefix('run ')}"
            for step in steps
        )
