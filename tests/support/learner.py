"""A learner who leaves the path of a lesson once, and from then on does what the page says.

`deviations` yields the ways to leave it. They share the lesson's answer up to that point, through snapshots.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import cycle
from typing import NamedTuple

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.learning.consumers import questions_of
from k8sarch.cluster import Change, CommandError, Tape, WorldSnapshot, seconds
from k8sarch.explain.script import parse_step
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.limits import TURN_TIMEOUT

RETURNS_MAX = 3  # times that a learner goes back before giving up
STRIDE = seconds(20)  # between two looks at the page, at least
LATE, LATE_IN_OUTAGE = "run 90s", "run 400s"  # the second is longer than pods tolerate a silent node
UNRELATED = (
    "fault switch_off process=scheduler",
    "fault power_off machine=worker-1",
    "kubectl delete deployment web -n shop",
    "fault switch_off process=controller-manager",
    "fault isolate machine=worker-2",
    "fault switch_off process=api-server",
    "kubectl scale deployment web --replicas=0 -n shop",
)


class DeadEnd(AssertionError):
    """The page offers no way on, or its way does not lead to the end."""


class Saved(NamedTuple):
    """A sandbox on the path. `ends`: the instant at which each line of the answer before it had ended."""

    world: WorldSnapshot
    changes: tuple[Change, ...]
    tape: Tape
    at: int
    ends: tuple[int, ...]


class Deviation(NamedTuple):
    """Play `lines` from `start`. `covers`: the index of the line of the answer that they stand for."""

    kind: str
    start: Saved
    lines: tuple[str, ...]
    covers: int | None = None

    def __str__(self) -> str:
        return f"{self.kind} at {self.start.at / 1e6:.3f} s: {'; '.join(self.lines)}"


def is_wait(line: str) -> bool:
    return line.startswith("run ")


class Learner(Trial):
    """`read` is called with the learner and the state of the open part at each look at the page."""

    def __init__(self, lesson: Lesson, read: Callable[["Learner", dict], None]) -> None:
        self.lesson, self.read = lesson, read
        super().__init__(catalogue.current().clusters[lesson.cluster], questions_of(lesson), (), lesson.files)
        self.script = [(index, line) for index, part in enumerate(lesson.task.judged) for line in part.answer]
        self.ends: tuple[int, ...] = ()
        self.saved: list[Saved] = []
        self.returns = 0
        self.passed: list[dict] = []  # the parts that were done at the last look

    @property
    def now(self) -> int:
        return self.sandbox.cluster.now

    def save(self) -> Saved:
        sandbox = self.sandbox
        world = WorldSnapshot((sandbox.cluster, sandbox.projection))
        self.saved.append(
            Saved(world, sandbox.cluster.world.journal.recent(), sandbox.tape, self.now, self.ends)
        )
        return self.saved[-1]

    def restore(self, saved: Saved, tape: Tape, at: int) -> None:
        """Continue with a tape at the instant `at`. `saved` is an earlier state of it."""
        cluster, projection = saved.world.restore()
        cluster.world.journal.recall(saved.changes)
        self.open(questions_of(self.lesson), tape, at, (cluster, projection, saved.world))

    def go_back(self, at: int) -> None:
        """Do what the button does: undo everything from the instant `at` on."""
        self.returns += 1
        tape = self.sandbox.tape
        tape = Tape(tape.spec, tuple(line for line in tape.lines if line[0] < at))
        usable = [each for each in self.saved if each.tape.lines == tape.lines[: len(each.tape.lines)]]
        saved = max((each for each in usable if each.at < at), key=lambda each: each.at, default=usable[0])
        self.restore(saved, tape, max(at - 1, saved.at))
        self.ends = tuple(end for end in self.ends if end < at)

    def look(self) -> dict | None:
        """Read the page. Returns the state of the open part, or None if the task is done."""
        parts = self.verdict["parts"]
        self.passed = [part for part in parts if part["state"] == "done"]
        if len(self.passed) == len(parts):
            return None
        self.read(self, parts[-1])
        return parts[-1]

    def do(self, line: str) -> None:
        """Play a line, if what it names exists."""
        if is_wait(line):
            self.wait(self.now + parse_step(line).duration)
        else:
            with suppress(CommandError):
                self.play([line])

    def wait(self, until: int) -> None:
        """Let time pass, and look at the page now and then."""
        while self.now < until and self.look() is not None:
            self.play([f"run {min(until - self.now, max(STRIDE, (until - self.now) // 3))}us"])

    def try_out(self, deviation: Deviation) -> None:
        """Leave the path, and then follow the page until the task is done. Raises DeadEnd."""
        start = deviation.start
        self.restore(start, start.tape, start.at)
        self.ends, self.returns = start.ends, 0
        self.look()
        if deviation.covers is not None and self.script[deviation.covers][0] == len(self.passed):
            self.ends += (self.now,) * (deviation.covers + 1 - len(self.ends))
        for line in deviation.lines:
            self.do(line)
        self.follow()

    def make_move(self) -> bool:
        """Wait for the turn, and do what the component would. Returns whether the round has moved on."""
        rounds, latest = self.sandbox.cluster.rounds, self.now + TURN_TIMEOUT
        if moves := rounds.moves():
            self.play([f"move {rounds.role.expected() if rounds.turn() else moves[0]}"])
        while rounds.state in ("settling", "open") and not rounds.turn() and self.now < latest:
            self.play(["run 1s"])
        return latest - TURN_TIMEOUT < self.now < latest

    def follow(self) -> None:
        while (state := self.look()) is not None:
            index = len(self.passed)
            part, line = self.script[len(self.ends)] if len(self.ends) < len(self.script) else (None, "")
            if self.lesson.task.judged[index].is_round and self.make_move():
                continue
            if part is not None and self.lesson.task.judged[part].is_round and part <= index:
                self.ends += (self.now - 1,)
            elif state["state"] != "missed" and part is not None and part <= index:
                if part == index:
                    self.do(line)
                elif is_wait(line):  # the rest of a part that is done
                    self.wait(self.now + min(seconds(60), parse_step(line).duration))
                self.ends += (self.now,)
            elif (due := self.sandbox.task.due(self.sandbox.cluster, self.sandbox.projection)) is not None:
                self.wait(min(due, self.now + max(STRIDE, (due - self.now) // 3)))
            elif state["at"] is None or self.returns == RETURNS_MAX:
                raise DeadEnd(f"step {index + 1}, after going back {self.returns} times: {state}")
            else:
                self.go_back(state["at"])
                if state["restart"]:
                    self.ends = self.ends[: sum(part < index for part, _ in self.script)]

    def deviations(self) -> Iterator[Deviation]:
        """Play the answer, and yield the ways to leave it. Use them only after the last one."""
        task, script = self.lesson.task, self.script
        actions = [index for index, (_, line) in enumerate(script) if not is_wait(line)]
        # test_roles.py tries every move within a round
        moves = [index for index in actions if re.match("move (?!start)", script[index][1])]
        actions = [index for index in actions if index not in moves]
        unrelated = cycle(UNRELATED[(shift := len(script) % len(UNRELATED)) :] + UNRELATED[:shift])
        ahead = Trial(self.sandbox.tape.spec.plain(), questions_of(self.lesson), task.answer, self.files)
        stops = {point["at"] for point in ahead.turning_points() if point["event"] != "command"}
        stops |= {part["at"] for part in ahead.verdict["parts"]}
        yield Deviation("wrong", self.save(), task.wrong)
        for index, (part, line) in enumerate(script):
            following = next((each for each in actions if each > index), None)
            is_first = index == 0 or script[index - 1][0] != part
            here = self.save() if is_first or index in actions else None
            if is_first:
                yield Deviation("unrelated", here, (next(unrelated), "run 1s"))
                for mistake in task.parts[part].mistakes:
                    yield Deviation("mistake", here, (mistake, "run 30s"))
            if index in actions:
                commands = [text for _, text in here.tape.lines]
                faults = sum(text.startswith("fault ") - text.startswith("heal ") for text in commands)
                yield Deviation("late", here, (LATE_IN_OUTAGE if faults > 0 else LATE,))
                yield Deviation("twice", here, (line, "run 1s", line), index)
                if following is not None:
                    yield Deviation("out of order", here, (script[following][1], "run 1s"))
                    yield Deviation("early", here, (line, script[following][1]), index)
                self.play([line])
            elif index in moves:
                self.play([line])
            else:
                end = self.now + parse_step(line).duration
                for stop in sorted(at for at in stops if self.now < at < end and following is not None):
                    self.play([f"run {stop - self.now}us"])
                    yield Deviation("at a stop", self.save(), (script[following][1],), following)
                self.play([f"run {end - self.now}us"])
            self.ends += (self.now,)
