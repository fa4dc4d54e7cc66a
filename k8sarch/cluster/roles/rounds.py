"""The course of the rounds: whose turn it is, and what has become of each move."""

from dataclasses import replace

from ..kernel.clock import Duration, ms, seconds
from ..kernel.component import RUNNING
from ..kernel.journal import Causes
from .facts import MoveJudged, RoundEnded, TurnCame
from .role import WRONG, Role, Turn

BETWEEN, SETTLING, OPEN, FAILED, OVER = "between", "settling", "open", "failed", "over"
POLL_PERIOD = ms(200)
WRONG_MOVE_SETTLE_TIME = seconds(4)  # a wrong move gets more time to show its effect
HAND_BACK_SETTLE_TIME = seconds(3)
# Undoing a move goes back to just before it. The clock pauses this long after a turn has opened, so that the
# turn is open there, too.
PAUSE_AFTER = ms(1)
MOVES_MAX = 30


class Rounds:
    """`number`: the current or last round, from 1. After a wrong move, the learner can only go back."""

    alive = RUNNING  # it owns events

    def __init__(self, role: Role, count: int) -> None:
        self.role, self.world, self.count = role, role.world, count
        self.number = 0
        self.state = BETWEEN
        self.command: Causes = ()  # the last move; the events of earlier ones are ignored
        self.pending: MoveJudged | None = None  # a move that has not had its effect yet
        self.judged: list[MoveJudged] = []

    def turn(self) -> Turn | None:
        return self.role.turn() if self.state == OPEN and self.role.is_held() else None

    def moves(self) -> list[str]:
        """Return the moves that are possible now."""
        if self.state == BETWEEN:
            return [f"start {self.number + 1}"] if self.role.is_available() else []
        turn = self.turn()
        return turn.moves if turn else []

    def start(self, prepared_after: Duration) -> dict[str, str]:
        """Begin the next round. Returns the placeholders of its commands."""
        self.number, self.role.last_verb = self.number + 1, ""
        self.settle(prepared_after + self.role.settles)
        return self.role.take_over()

    def make(self, verb: str, name: str, did: str) -> None:
        command, expected = self.world.because, self.role.expected()
        judgement = self.role.make(verb, name)
        self.world.because, self.role.last_verb = command, verb
        self.pending = MoveJudged(self.number, self.world.now, did, expected, *judgement, "")
        self.settle(WRONG_MOVE_SETTLE_TIME if judgement.grade == WRONG else self.role.settles)

    def settle(self, delay: Duration) -> None:
        self.state, self.command = SETTLING, self.world.because
        self.world.schedule(delay, self, self.poll, self.command, self.command)

    def poll(self, command: Causes) -> None:
        """Look for the next turn or the end of the round."""
        role, world = self.role, self.world
        if command != self.command:
            return
        if self.pending and self.pending.grade == WRONG:
            self.wait_for_learner(FAILED)
        elif role.is_held() and role.last_verb and role.is_done():
            self.record_move()
            self.state, is_last = SETTLING, self.number == self.count
            if is_last:
                role.hand_back()
            world.schedule(HAND_BACK_SETTLE_TIME if is_last else 0, self, self.end, is_last, command)
        else:
            if self.state == SETTLING and role.is_held() and role.turn():
                self.wait_for_learner(OPEN)
            world.schedule(POLL_PERIOD, self, self.poll, command, command)

    def end(self, is_last: bool) -> None:
        self.world.journal.append(self.world.now, self.command, RoundEnded(self.number))
        self.wait_for_learner(OVER if is_last else BETWEEN)

    def record_move(self) -> None:
        if self.pending:
            effect = self.role.effect() if self.role.is_held() else "Your process has stopped."
            fact, self.pending = replace(self.pending, effect=effect), None
            self.judged = [*self.judged, fact][-MOVES_MAX:]
            self.world.journal.append(self.world.now, self.command, fact)

    def wait_for_learner(self, state: str) -> None:
        self.record_move()
        self.state = state
        self.world.schedule(PAUSE_AFTER, self, self.announce, self.command, self.command)

    def announce(self, command: Causes) -> None:
        if command == self.command:
            self.world.journal.append(self.world.now, command, TurnCame())
