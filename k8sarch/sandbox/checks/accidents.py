"""Checks about accidents (see ClusterSpec): the learner looks, names the cause, and repairs it.

None of them tells more than the learner can know before the part is done.
"""

from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase
from typing import cast

from k8sarch.cluster import (
    Change,
    CommandGiven,
    MachineWentDown,
    ProcessStarted,
    Say,
    TerminalPrinted,
    parse_command,
)
from k8sarch.sandbox.checks.evidence import WORKING, Evidence, PartState, done, todo, working
from k8sarch.sandbox.checks.history import is_colleagues, is_own

WRONG_CAUSE = "That is not the cause. Read the evidence again."


def _accidents(evidence: Evidence) -> list[Change[CommandGiven]]:
    """Return the commands that began an accident, oldest first."""
    return [
        command
        for command in evidence.of(CommandGiven)
        if is_colleagues(command) and command.at >= evidence.arrival
    ]


def accident_examined(evidence: Evidence, since: int, lines: Iterable[str], count: str = "1") -> PartState:
    """There was another accident, and then `count` of these commands were answered. `lines`: a pattern for
    each."""
    accident_at = next((accident.at for accident in _accidents(evidence) if accident.at > since), evidence.at)
    seen: set[str] = set()
    for change in evidence.of(TerminalPrinted):
        if change.at > accident_at:
            seen.update(line for line in lines if fnmatchcase(change.fact.line, line))
        if len(seen) >= int(count):
            return done(change.at, "You have looked at it.")
    return (working if seen else todo)(f"New pieces of evidence: {len(seen)} of {count}.")


def cause_named(
    evidence: Evidence, since: int, choices: Mapping[str, str], renamed: Mapping[str, str] | None = None
) -> PartState:
    """The learner chose the cause of the last accident. `choices`: the sentences to choose from, with a
    pattern for the command of each. `renamed`: {former sentence: choice}, because stored tapes contain the
    sentence."""
    correct = find_correct_cause(evidence, since, choices)
    answers = [
        change
        for change in evidence.of(CommandGiven)
        if change.at >= since and change.fact.line.startswith("say ")
    ]
    for change in filter(is_own, answers):
        answer = cast(Say, parse_command(change.fact.line)).text
        if correct and (renamed or {}).get(answer, answer) == correct:
            return done(change.at, f"{correct}.")
    return PartState(WORKING, WRONG_CAUSE, is_wrong=True) if answers else todo("")


def find_correct_cause(evidence: Evidence, at: int, choices: Mapping[str, str]) -> str:
    """Return the sentence among `choices` that is true of the last accident until the instant `at`, or ""."""
    line = _last_accident_line(evidence, at)
    return next((message for message, pattern in choices.items() if fnmatchcase(line, pattern)), "")


def _last_accident_line(evidence: Evidence, at: int) -> str:
    """Return the command of the last accident until the instant `at`, or ""."""
    return next((accident.fact.line for accident in reversed(_accidents(evidence)) if accident.at <= at), "")


def accident_repaired(evidence: Evidence, since: int) -> PartState:
    """The learner ended the last accident, from the menu or by starting the stopped process."""
    repair = _last_accident_line(evidence, since).replace("fault ", "heal ", 1)
    attempts = [
        command
        for command in evidence.of(CommandGiven)
        if command.at >= since and is_own(command) and command.fact.line.startswith("heal ")
    ]
    for change in attempts:
        if change.fact.line == repair:
            return done(change.at, "It is repaired.")
    effects: list[Change[ProcessStarted | MachineWentDown]] = evidence.of(ProcessStarted, MachineWentDown)
    for effect in effects:
        if effect.at < since or f"machine={effect.fact.machine} " not in repair:
            continue
        if isinstance(effect.fact, MachineWentDown):  # a reboot is more than the repair
            break
        if repair.endswith(f" process={effect.fact.process}"):
            return done(effect.at, "It is repaired.")
    return working("That repair does not fit the cause.") if attempts else todo("")
