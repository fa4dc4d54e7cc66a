"""Compares the commands in a history with those that the parts of a task ask for.

A detour is a command that changed the cluster, and that the part which was open at the time does not ask for.
It is no mistake in itself, because checks judge effects. But if a part is not done, a detour is the likely
reason, and the place to go back to.
"""

import re
from bisect import bisect_right
from collections.abc import Sequence
from typing import NamedTuple

from k8sarch.cluster import RESOURCES, Change, CommandGiven, extract_typed_text, find_typed_line
from k8sarch.explain.script import PLACEHOLDER
from k8sarch.sandbox.checks.evidence import Evidence
from k8sarch.sandbox.checks.history import is_colleagues, is_inspection, is_own
from k8sarch.sandbox.checks.rounds import is_move
from k8sarch.sandbox.checks.status import quote_as_code

COMPARED_MAX = 300  # characters of a command
COMMANDS_MAX = 200  # the latest ones are compared
FROM_EDITOR = frozenset({"kubectl", "apply", "-f", "-"})
DOCUMENTS = re.compile(r" \[\{\"")  # the objects of files follow a command as JSON
SYNONYMS = {"--namespace": "-n", "--filename": "-f"} | {
    name: resource.plural for resource in RESOURCES for name in (resource.singular, *resource.short)
}


class ComparedCommand(NamedTuple):
    """A command in a history. `part`: the index of the part that was open. `asked`: the lines of that part's
    answer that it matches. `changes`: whether it may have changed the cluster."""

    change: Change[CommandGiven]
    words: frozenset[str]
    part: int
    asked: frozenset[str]
    changes: bool

    @property
    def is_detour(self) -> bool:
        return self.changes and not self.asked and not is_move(self.change.fact.line)

    def matches(self, line: str) -> bool:
        """Whether this is the command of a line of an answer, whatever the spelling and the order of words.
        A placeholder stands for any words, and a manifest from the editor for any file."""
        words, expected = self.words, words_of(PLACEHOLDER.sub("", line))
        if words == FROM_EDITOR:
            return {"apply", "-f"} <= expected
        return expected <= words if PLACEHOLDER.search(line) else expected == words

    def told(self) -> str:
        """Return who did what, as a sentence without its full stop."""
        fact = self.change.fact
        typed = find_typed_line(fact.line)
        if typed is None or typed.machine:
            return fact.describes[:COMPARED_MAX].replace("`", "'")
        who = "The instructor" if fact.sender == "instructor" else "You"
        return f"{who} typed {quote_as_code(typed.text[:COMPARED_MAX])}"


def compare_commands(
    evidence: Evidence, answers: Sequence[Sequence[str]], ends: Sequence[int]
) -> list[ComparedCommand]:
    """Return the commands since the learner's arrival, oldest first. `answers`: the commands of each part.
    `ends`: the instants at which the parts before the open one were done."""
    commands = []
    for change in evidence.of(CommandGiven)[-COMMANDS_MAX:]:
        line = change.fact.line
        if change.at < evidence.arrival or is_colleagues(change) or line.startswith("open "):
            continue
        changes = change.number not in evidence.failed and not is_inspection(line)
        command = ComparedCommand(change, words_of(line), bisect_right(ends, change.at), frozenset(), changes)
        # At the instant at which parts end, a command can belong to any of them, or to the next one.
        first = bisect_right(ends, change.at - 1)
        for part in range(command.part, first - 1, -1):
            if matched := frozenset(filter(command.matches, answers[part])):
                command = command._replace(part=part, asked=matched)
                break
        commands.append(command)
    return commands


def find_suspect(detours: Sequence[ComparedCommand]) -> ComparedCommand | None:
    """Return the first detour during the latest part that had one. If going back to it does not help, the
    next suspect is an earlier one."""
    return next((detour for detour in detours if detour.part == detours[-1].part), None)


def lasting_faults(detours: Sequence[ComparedCommand]) -> list[ComparedCommand]:
    """Return the learner's faults and repairs among `detours`, without pairs that cancel each other."""
    by_fault: dict[str, ComparedCommand] = {}
    for detour in detours:
        verb, _, fault = detour.change.fact.line.partition(" ")
        if verb in ("fault", "heal") and is_own(detour.change) and by_fault.pop(fault, None) is None:
            by_fault[fault] = detour
    return list(by_fault.values())


def words_of(line: str) -> frozenset[str]:
    """Return the words of a command, each in one spelling."""
    typed = DOCUMENTS.split((extract_typed_text(line) or line)[:COMPARED_MAX])[0]
    return frozenset(SYNONYMS.get(word, word) for word in re.findall(r"[^\s/=\"']+", typed))
