"""Judges the parts of a task, one after the other.

A part is done when the history shows it, at or after the instant at which the part before it was done. What
happens later does not change that. A fault for the whole class counts as the learner's own.

No part is a dead end. If the learner has done what it asks, and it is not done in the time that the lesson's
answer takes, its state names a command and the instant to go back to; see `detours.py`.
"""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from typing import Any, NamedTuple

from k8sarch.cluster import seconds
from k8sarch.explain.script import PLACEHOLDER, Execute, Step, Wait, parse_script, sum_waits
from k8sarch.sandbox.checks import accidents, detours, general, leaders, machines, rounds, status, workloads
from k8sarch.sandbox.checks.detours import ComparedCommand
from k8sarch.sandbox.checks.evidence import DONE, MISSED, TO_DO, WORKING, Evidence, PartState, missed
from k8sarch.sandbox.checks.history import is_inspection, is_own, stored
from k8sarch.sandbox.projection.commands import is_read_only

GRACE_PERIOD = seconds(60)  # that a part may take longer than in the lesson's answer
READING_TIME = seconds(5)  # a shorter wait after a command that only reads is for its output
OVERDUE = "The step should be done by now."

CHECKS: dict[str, Callable[..., PartState]] = {
    check.__name__: check
    for check in (
        workloads.pods_ready,
        workloads.pod_deleted,
        workloads.pod_replaced,
        workloads.pod_missing,
        workloads.pods_unscheduled,
        workloads.pods_unstarted,
        machines.process_down,
        machines.outage_lasted,
        machines.kubectl_refused,
        machines.kubectl_answered,
        machines.power_cut,
        machines.machines_off,
        machines.node_closed,
        machines.node_unknown,
        machines.node_ready,
        machines.errors_over,
        machines.pods_replaced_elsewhere,
        machines.request_misled,
        machines.rules_current,
        leaders.etcd_leader_replaced,
        leaders.leader_replaced,
        rounds.round_played,
        general.recorded,
        general.object_has,
        general.object_gone,
        general.too_few_ready,
        general.status_forged,
        general.printed,
        general.solved,
        general.requests_answered,
        accidents.accident_examined,
        accidents.cause_named,
        accidents.accident_repaired,
    )
}
"""Each takes the evidence, the instant at which the part before was done, and its arguments."""


@dataclass(frozen=True)
class Part:
    """One part of a task: the name of its check, and the arguments.

    `instead`: (words of a command, sentence). Such a command spoils the part, and the sentence says why.
    `done`: the lesson's own sentence for the end of the part. `answer`: the commands that complete it, with
    "run 30s" where time passes. `status`: the subjects of its status line, before what the check says.
    `keep`: (RESOURCE/namespace/name, what it is); the part is not done while such an object is deleted.
    `is_early`: it also counts if it happened before its turn. `is_goal`: the page does not show its commands.
    `is_guided`: the page offers them, one after the other.
    """

    check: str
    arguments: dict[str, Any] = field(default_factory=dict)
    instead: tuple[tuple[str, str], ...] = ()
    done: str = ""
    answer: tuple[str, ...] = ()
    status: tuple[str, ...] = ()
    keep: tuple[tuple[str, str], ...] = ()
    is_early: bool = False
    is_goal: bool = False
    is_guided: bool = False

    @cached_property
    def steps(self) -> tuple[Step, ...]:
        """The answer, parsed."""
        return parse_script(self.answer)

    @property
    def commands(self) -> tuple[str, ...]:
        """The answer without its waits."""
        return tuple(step.line for step in self.steps if isinstance(step, Execute))

    @property
    def is_round(self) -> bool:
        """Whether the learner does the work of a component in it."""
        return CHECKS[self.check] is rounds.round_played

    @property
    def is_about_output(self) -> bool:
        """Whether the part checks the output of a command, or its answer has a read-only command."""
        checks = (general.printed, machines.kubectl_answered, machines.kubectl_refused)
        return CHECKS[self.check] in checks or any(map(is_inspection, self.commands))

    @property
    def takes(self) -> int:
        """The time that passes in the answer, in microseconds."""
        return sum_waits(self.steps)

    def wait_before(self, position: int) -> int:
        """Return the microseconds that pass between a command of the answer, or its end, and the command
        before it."""
        waits = [0]
        for step in self.steps:
            if isinstance(step, Execute):
                waits.append(0)
            elif isinstance(step, Wait):
                waits[-1] += step.duration
        return waits[position]

    def state(self, evidence: Evidence, since: int) -> PartState:
        """Return where the part stands. `since`: when the part before it was done."""
        state = self._checked(evidence, since)
        for subject, what in self.keep:
            resource, _, key = subject.partition("/")
            removed: int | None = None
            for write in (change for change in stored(evidence, resource) if change.fact.key == key):
                if removed is not None:  # it is back: what was reached without it does not count
                    removed, state = None, self._checked(evidence, max(since, write.at))
                is_in_time = state.name == DONE and state.at is not None and state.at < write.at
                if write.fact.verb == "deleted" and not is_in_time:
                    removed = write.at
            if removed is not None:
                return self._state_after_removal(evidence, removed, what)
        return state

    def _checked(self, evidence: Evidence, since: int) -> PartState:
        state = CHECKS[self.check](evidence, evidence.arrival if self.is_early else since, **self.arguments)
        if state.name == DONE:
            return PartState(DONE, self.done or state.message, max(since, state.at or since))
        subjects = (status.describe(evidence, subject) for subject in self.status)
        return replace(state, message=_join_sentences(*subjects, state.message))

    def _state_after_removal(self, evidence: Evidence, removed: int, what: str) -> PartState:
        """Return the state after an object that had to stay was removed at that instant."""
        recent_start = max(removed, evidence.at - seconds(int(self.arguments.get("seconds", 0))))
        state = self._checked(evidence, recent_start)
        if state.name == DONE:
            return missed(removed, f"{state.message.removesuffix('.')}, but you removed {what}.")
        return PartState(TO_DO, _join_sentences(state.message, f"You removed {what}."), removed)


class DueCommand(NamedTuple):
    """The next command of a part's answer: its position among the commands, its line, and the instant from
    which it is due."""

    position: int
    line: str
    at: int


@dataclass(slots=True)
class Judge:
    """The parts of one task in one history, and the states of those that are done.

    `due`: after `look`, the instant by which the open part should be done without another command, or None if
    it waits for the learner."""

    parts: tuple[Part, ...]
    done: list[PartState] = field(default_factory=list)
    due: int | None = None

    def look(self, evidence: Evidence) -> list[PartState]:
        """Return the states of the parts that are done and of the next one."""
        self.due = None
        while not self.is_passed:
            since = (self.done[-1].at if self.done else None) or evidence.arrival
            state = self.parts[len(self.done)].state(evidence, since)
            if state.name != DONE:
                hinted = self._add_undo_hint(evidence, since, state)
                return [*self.done, replace(hinted, is_wrong=state.is_wrong)]
            self.done.append(state)
        return list(self.done)

    @property
    def is_passed(self) -> bool:
        return len(self.done) == len(self.parts)

    @property
    def awaits_output(self) -> bool:
        """Whether a command that only reads may count for a part now."""
        coming = self.parts[len(self.done) :]
        return any(part.is_about_output for index, part in enumerate(coming) if index == 0 or part.is_early)

    @property
    def wait_max(self) -> int:
        """The microseconds that may pass until the learner has to act again: in the open part, in the next
        one, which may have begun since the last `look`, and in those after it that only wait."""
        coming = self.parts[len(self.done) :]
        waiting = takewhile(lambda part: not part.commands, coming[2:])
        return sum(part.takes for part in (*coming[:2], *waiting)) + GRACE_PERIOD

    def find_due_command(self, evidence: Evidence) -> DueCommand | None:
        """Return the command that follows the last one that was given, if the open part is guided. Call
        `look` first."""
        if self.is_passed or not (part := self.parts[len(self.done)]).is_guided:
            return None
        given_count = 0
        at = (self.done[-1].at if self.done else None) or evidence.arrival
        for command in self._compare_commands(evidence):
            remaining = part.commands[given_count:] if command.part == len(self.done) else ()
            offset = _find_in_answer(command, remaining)
            if offset is None:
                continue
            has_wrong_name = command.change.number in evidence.failed and PLACEHOLDER.search(
                remaining[offset]
            )
            if not (has_wrong_name and offset == len(remaining) - 1):
                given_count, at = given_count + offset + 1, command.change.at
        if given_count == len(part.commands):
            return None
        wait = part.wait_before(given_count)
        if given_count and is_read_only(part.commands[given_count - 1]) and wait <= READING_TIME:
            wait = 0
        return DueCommand(given_count, part.commands[given_count], at + wait)

    @property
    def last_wait(self) -> int:
        """The microseconds that pass in the answer between the last command of the parts that are done and
        the next part. It is 0 if that part only waits, too."""
        if not self.is_passed and not self.parts[len(self.done)].commands:
            return 0
        wait = 0
        for part in reversed(self.parts[: len(self.done)]):
            wait += part.wait_before(len(part.commands))
            if part.commands:
                break
        return wait

    def _compare_commands(self, evidence: Evidence) -> list[ComparedCommand]:
        done_times = [state.at or 0 for state in self.done]
        return detours.compare_commands(evidence, [part.commands for part in self.parts], done_times)

    def _add_undo_hint(self, evidence: Evidence, since: int, state: PartState) -> PartState:
        """Add to the state of the open part what stands in its way, if anything does. Sets `due`."""
        index = len(self.done)
        part = self.parts[index]
        if part.is_goal:  # the learner has to find a way, so no command is a detour
            return state
        history = self._compare_commands(evidence)
        part_commands = [command for command in history if command.part == index]
        strays = [command for command in history if command.is_detour]
        has_strayed = any(command.is_detour for command in part_commands)
        followed_at = self._followed_at(part_commands, since)
        if (followed_at is not None or has_strayed) and not part.is_round:
            begun = max(
                [followed_at or since, *(command.change.at for command in part_commands if command.changes)]
            )
            self.due = begun + part.takes + GRACE_PERIOD

        if state.at is not None:  # the check knows what went wrong, and when
            cause = next(
                (command for command in history[::-1] if command.changes and command.change.at <= state.at),
                None,
            )
            if cause is None:
                return state
            return PartState(state.name, f"{state.message} {cause.told()}.", cause.change.at)
        if part.is_round:
            return state
        for command in part_commands:
            for words, message in part.instead:
                if command.changes and detours.words_of(words) <= command.words:
                    return missed(command.change.at, f"{command.told()}. {message}")

        if self.due is not None and evidence.at >= self.due:
            if strays:
                if followed_at is None:
                    return self._blame_detour(strays, PartState(TO_DO, _join_sentences(state.message)))
                return self._blame_detour(strays, PartState(MISSED, _join_sentences(state.message, OVERDUE)))
            # This part may depend on a skipped command. Then repeating only this part would not help.
            if first := self._find_start_of_incomplete_part(history):
                blame = f"{first.told()}, but left out another command of that step."
                return PartState(TO_DO, _join_sentences(state.message, OVERDUE, blame), first.change.at)
            retry_hint = f"{OVERDUE} Try it again, or go back to its start."
            start = min([since + 1, *(command.change.at for command in part_commands if command.changes)])
            return PartState(TO_DO, _join_sentences(state.message, retry_hint), start, is_restart=True)
        if state.name == WORKING or (
            followed_at is not None and (not part_commands or part_commands[-1].changes)
        ):
            return replace(state, name=WORKING)
        was_early = any(command.matches(line) for command in strays for line in part.commands)
        if followed_at is not None or was_early:
            return self._blame_detour(strays, state)
        early_lines = [line for task_part in self.parts if task_part.is_early for line in task_part.commands]
        strays = [command for command in strays if not any(map(command.matches, early_lines))]
        if any(command.part == index for command in strays):
            return self._blame_detour(strays, state)
        # A learner can always try a command that is written out, but not one for a pod that is gone, or an
        # item that a menu no longer has.
        needs_name = any(line.startswith("kubectl ") and PLACEHOLDER.search(line) for line in part.commands)
        return self._blame_detour(strays if needs_name else detours.lasting_faults(strays), state)

    def _find_start_of_incomplete_part(self, history: list[ComparedCommand]) -> ComparedCommand | None:
        """Return the first command of the last finished part in which the learner skipped a command, or None.
        Read-only commands may be skipped."""
        for index in reversed(range(len(self.done))):
            given = [command for command in history if command.part == index and command.asked]
            needed = {line for line in self.parts[index].commands if not is_read_only(line)}
            if given and needed.difference(*(command.asked for command in given)):
                return given[0]
        return None

    def _followed_at(self, part_commands: list[ComparedCommand], since: int) -> int | None:
        """Return the instant from which the commands of the open part were all given, or None. Those that
        only look something up on the way may be left out."""
        part = self.parts[len(self.done)]
        if not part.answer:
            return None
        commands = part.commands
        needed = [line for line in commands[:-1] if not is_read_only(line)] + list(commands[-1:])
        instants = [
            next((command.change.at for command in part_commands if line in command.asked), None)
            for line in needed
        ]
        return None if None in instants else max([since, *filter(None, instants)])

    def _blame_detour(self, strays: list[ComparedCommand], state: PartState) -> PartState:
        """Name the suspect among these detours, if there is one."""
        suspect = detours.find_suspect(strays)
        if suspect is None:
            return state
        later = [line for part in self.parts[suspect.part + 1 :] for line in part.commands]
        if not is_own(suspect.change):
            blame = f"{suspect.told()}."
        elif any(map(suspect.matches, later)):
            blame = f"{suspect.told()} before its step began."
        else:
            blame = f"{suspect.told()}, which differs from the instructions."
        return PartState(state.name, _join_sentences(state.message, blame), suspect.change.at)


def _find_in_answer(command: ComparedCommand, lines: tuple[str, ...]) -> int | None:
    """Return the position of a command in `lines`. Only lines that read something can be left out."""
    for position, line in enumerate(lines):
        if line in command.asked:
            return position
        if not is_read_only(line):
            break
    return None


def _join_sentences(*sentences: str) -> str:
    return " ".join(filter(None, sentences))
