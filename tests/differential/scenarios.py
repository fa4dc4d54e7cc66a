"""Loads scenarios and their recordings, and compares an outcome with a recording."""

import json
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

FOLDER = Path(__file__).parent
RECORDINGS = FOLDER / "recordings"
VERSION_RULES = yaml.safe_load((FOLDER / "versions.yaml").read_text(encoding="utf-8"))

Step = dict[str, Any]  # its first key is the verb
Outcome = dict[str, list[str]]  # the number and text of a step → its lines


@dataclass(frozen=True)
class KnownDifference:
    """Lines of a step in which the simulation is known to differ. The recording keeps the real ones."""

    number: int  # of the step, from 1
    reason: str
    lines: str  # a regular expression

    def covers(self, step: str, line: str) -> bool:
        """Whether this explains a line of `step`, which is a key of an `Outcome`."""
        return step.split()[0] == str(self.number) and bool(re.search(self.lines, line))


@dataclass(frozen=True)
class Scenario:
    """Steps that run in a namespace with the scenario's name."""

    name: str
    steps: list[Step]
    cleanup: tuple[str, ...] = ()  # kubectl commands that remove what is outside the namespace
    nodes: bool = False  # whether the names of nodes are compared
    first: bool = False  # whether it needs a cluster that nobody has used
    alone: str = ""  # scenarios with the same word take turns on a control plane of their own
    lasts: int = 0  # seconds; long scenarios start first
    leaders: str = ""  # for faults of the control plane: the machine that holds both Leases at the start

    @property
    def known_differences(self) -> list[KnownDifference]:
        """The steps with `differs: REASON`. Without `lines: REGEX`, all but the exit code may differ."""
        return [
            KnownDifference(number, step["differs"], step.get("lines", "^(?!exit code )"))
            for number, step in enumerate(self.steps, start=1)
            if "differs" in step
        ]


def load_scenarios() -> list[Scenario]:
    """Return the scenarios that were written by hand."""
    return [
        Scenario(**fields)
        for path in sorted((FOLDER / "scenarios").glob("*.yaml"))
        for fields in yaml.safe_load_all(path.read_text(encoding="utf-8"))
    ]


class Recording:
    """What a real control plane did in one or more plays of a scenario.

    For each step, `always` has the lines of every play. `sometimes` has those of only some plays, which are
    allowed but not required.
    """

    def __init__(self, name: str, folder: Path = RECORDINGS) -> None:
        self.path = folder / f"{name}.json"
        stored = json.loads(self.path.read_text(encoding="utf-8")) if self.path.exists() else {}
        self.plays: int = stored.get("plays", 0)
        self.checks: dict[str, dict[str, list[str]]] = stored.get("checks", {})

    def clear(self) -> None:
        self.plays, self.checks = 0, {}

    def add(self, outcome: Outcome) -> None:
        """Add one play, and write the file."""
        for step, lines in outcome.items():
            before = self.checks.get(step, {"always": lines})
            always = Counter(before["always"]) & Counter(lines)
            sometimes = (Counter(before["always"] + before.get("sometimes", [])) | Counter(lines)) - always
            self.checks[step] = {"always": list(always.elements())}
            if sometimes:
                self.checks[step]["sometimes"] = list(sometimes.elements())
        self.plays += 1
        text = json.dumps({"plays": self.plays, "checks": self.checks}, indent=0, ensure_ascii=False)
        self.path.write_text(f"{text}\n", encoding="utf-8")

    def differences(self, outcome: Outcome, known: Sequence[KnownDifference] = ()) -> list[str]:
        """Return the steps that differ, each with its lines: `-` only real, `+` only in `outcome`.

        Lines that one of `known` covers are left out.
        """
        report = []
        for step in {**self.checks, **outcome}:
            lines = [
                f"    {sign} {line}"
                for sign, line in self._compare(step, outcome)
                if not any(difference.covers(step, line) for difference in known)
            ]
            if lines:
                report += [f"step {step}", *lines]
        return report

    def find_resolved(self, outcome: Outcome, known: Sequence[KnownDifference]) -> list[str]:
        """Return a message for each of `known` that no longer covers a line that differs."""
        lines = [
            (step, line) for step in {**self.checks, **outcome} for _, line in self._compare(step, outcome)
        ]
        return [
            f"step {difference.number} no longer differs: remove its `differs`"
            for difference in known
            if not any(difference.covers(step, line) for step, line in lines)
        ]

    def _compare(self, step: str, outcome: Outcome) -> list[tuple[str, str]]:
        """Return the sign and the text of each line that differs in one step."""
        real = self.checks.get(step, {})
        always, sometimes = _current(real.get("always", [])), _current(real.get("sometimes", []))
        got = _current(outcome.get(step, []))
        lines = [("-", line) for line in always - got] + [("+", line) for line in got - always - sometimes]
        if not always and not got and step.split()[1] in ("trace", "gaps"):
            lines += [("- (one of several)", line) for line in sometimes]
        return lines


def _current(lines: list[str]) -> Counter[str]:
    """The lines without what changed between the recorded release and the simulated one."""
    for rule in VERSION_RULES:
        if "drop" in rule:
            lines = [line for line in lines if not re.search(rule["drop"], line)]
        else:
            lines = [re.sub(rule["find"], rule["put"], line) for line in lines]
    return Counter(lines)
