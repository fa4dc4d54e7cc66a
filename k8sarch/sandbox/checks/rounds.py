"""The check of a round in which the learner does the work of a component."""

from k8sarch.cluster import MoveJudged, RoundEnded
from k8sarch.sandbox.checks.evidence import MISSED, TO_DO, Evidence, PartState, done
from k8sarch.sandbox.checks.history import commands, is_colleagues, is_inspection


def round_played(evidence: Evidence, since: int, number: str) -> PartState:
    """The learner has played a round to its end. Any other command can spoil a round, so the way back leads
    to before the last such command, or else to before a wrong move."""
    for ended in evidence.of(RoundEnded):
        if ended.fact.round == int(number):
            return done(ended.at, f"Round {number} is over.")
    round_commands = [
        command
        for command in commands(evidence)
        if command.at >= evidence.arrival and not is_colleagues(command)
    ]
    lines = {command.fact.line for command in round_commands}
    other_times = [
        command.at
        for command in round_commands
        if not is_move(command.fact.line) and not is_inspection(command.fact.line)
    ]
    undo_at = max(other_times, default=None)
    for judged in evidence.of(MoveJudged):
        if judged.fact.grade == "wrong":
            return PartState(MISSED, "The last move was wrong.", undo_at or judged.fact.moved_at)
    has_begun = f"move start {number}" in lines
    return PartState(TO_DO, f"Round {number} has {'begun' if has_begun else 'not begun'}.", undo_at)


def is_move(line: str) -> bool:
    return line.startswith("move ")
