"""Turns the tape of an instructor's sandbox into a setup, a solution and proposed checks.

Commands that only read or that failed are left out. A pause is kept only as long as something new happens.
"""

import re
from dataclasses import dataclass, field
from math import ceil
from typing import Any, TypedDict

from courses.authoring import commands
from courses.authoring.objects import objects_in
from courses.authoring.proposals import Proposal, propose_checks
from courses.authoring.texts import CLUSTER_KEYS
from courses.catalogue.exercise_format import SETTLE_SECONDS
from k8sarch.cluster import (
    INTERRUPTED,
    Change,
    ClusterSpec,
    FileChanged,
    LeadershipAcquired,
    ObjectStored,
    ProcessStarted,
    ProcessStopped,
    Tape,
    TerminalPrinted,
    extract_typed_text,
    parse_command,
    seconds,
    split_session_line,
)
from k8sarch.explain.script import POLL_INTERVAL, Wait
from k8sarch.sandbox.checks import is_read_only
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS
from k8sarch.sandbox.checks.headless import HeadlessCluster

EFFECTS_WAIT = seconds(65)  # after each button; a silent node is not ready after 50 s
WAIT_MAX = 400  # seconds; by then, its pods are evicted
BACK_OFF = 300  # seconds; the longest of the kubelet
MARGIN = seconds(3)  # for clusters with other seeds
SESSION = re.compile(r"ssh (?P<machine>\S+) -(?P<is_new>M?)S (?P<name>\w+) ")
OPERATOR = re.compile(r"[;&|\n]")
# What later commands may depend on, although the cluster does not change.
CHANGES_SHELL = re.compile(
    r">(?!&| ?/dev/null)|^\w+=|\s-(i|out|keyout)\b|\b(curl|wget)\b.* -\w*[oO]"
    r"|(^|[\s;|&])(alias|cd|chmod|cp|export|ln|mkdir|mv|rm|snapshot|source|tee|touch|unset|power)(\s|$)"
)


class Recorded(TypedDict):
    """The keys of an exercise that follow from a tape, and the checks to choose from."""

    cluster: dict[str, Any]
    setup: list[str]
    solution: list[str]
    settle: int
    proposals: list[Proposal]


@dataclass(frozen=True, slots=True)
class RecordedCommand:
    """A command: the number of its change, its instant, its line in the terminal, and that in an exercise."""

    number: int
    at: int
    typed: str
    line: str


def analyse_tape(tape: Tape, count: int, start: int, end: int) -> Recorded:
    """Learners start after `count` commands, at the instant `start`. The solution ends at `end`. This is a
    job.

    Raises CommandError.
    """
    repaired = HeadlessCluster.create(tape.spec)
    repaired.evidence.arrival = start
    rewriter = Rewriter(repaired)
    setup_commands = rewriter.replay(tape.lines[:count], start)
    broken = repaired.copy()
    solution_commands = rewriter.replay(tape.lines[count:], end)
    broken.runner.play(Wait(EFFECTS_WAIT))
    repaired.runner.play(Wait(EFFECTS_WAIT))
    back_off = BACK_OFF if solution_commands and _depends_on_retry(broken, repaired) else 0
    repaired.runner.play(Wait(seconds(back_off)))
    setup, setup_wait = _make_script(setup_commands, broken)
    solution, settle = _make_script(solution_commands, repaired)
    if setup:
        setup = [str(Wait(seconds(tape.spec.warm_up - SETUP_BEGINS))), *setup, str(Wait(seconds(setup_wait)))]
    spec, default_spec = tape.spec.plain(), ClusterSpec().plain()
    return Recorded(
        cluster={
            key: spec[key]
            for key in CLUSTER_KEYS
            if key in CLUSTER_KEYS[:5] or spec[key] != default_spec[key]
        },
        setup=setup,
        solution=solution,
        settle=SETTLE_SECONDS + max(settle, back_off),
        proposals=propose_checks(broken, repaired, "\n".join(solution)) if solution else [],
    )


@dataclass(slots=True)
class Rewriter:
    """Replays commands, and rewrites each. `exports`: the variables of each ssh session, as commands."""

    headless: HeadlessCluster
    exports: dict[str, list[str]] = field(default_factory=dict)

    def replay(self, lines: tuple[tuple[int, str], ...], until: int) -> list[RecordedCommand]:
        """Play lines of a tape up to the instant `until`, and return those that an exercise needs."""
        runner, recorded = self.headless.runner, []
        for at, line in lines:
            runner.run_until(at)
            rewritten = self._rewrite(line)
            [command_given, *_effects] = runner.execute(parse_command(line))
            if rewritten:
                recorded.append(
                    RecordedCommand(command_given.number, at, extract_typed_text(line), rewritten)
                )
        runner.run_until(until)
        return recorded

    def _rewrite(self, line: str) -> str:
        """Return the line for an exercise, or "" if it needs none."""
        typed, cluster = extract_typed_text(line), self.headless.cluster
        session, inner = SESSION.match(typed), split_session_line(typed)[1]
        if session and session["is_new"]:
            self.exports.pop(session["name"], None)
        if is_read_only(line) and not CHANGES_SHELL.search(inner):
            return ""
        if session is None:
            return commands.make_portable(typed, cluster) if typed else line
        exports = self.exports.setdefault(session["name"], [])
        if re.match(r"(cd|export)\b|\w+=\S*$", inner) and not OPERATOR.search(inner):
            if not inner.startswith("cd"):
                exports.append(inner)
            return ""
        outputs = reversed(self.headless.printed)
        session_outputs = (
            output for output in outputs if output.line.replace("-MS", "-S").startswith(session[0])
        )
        directory = next((output.directory for output in session_outputs if output.directory), commands.HOME)
        inner = commands.rewrite_file_edit(inner, session["machine"], directory, cluster)
        change_directory = [] if directory == commands.HOME else [f"cd {directory}"]
        return commands.wrap_in_ssh(session["machine"], [*exports, *change_directory, inner])


def _depends_on_retry(broken: HeadlessCluster, repaired: HeadlessCluster) -> bool:
    """Whether the solution keeps a pod or workload that was backing off. The time of its next try depends on
    how long it was broken, so the recording does not tell how long a learner's repair takes."""
    failing_uids = {
        event.get("involvedObject", {}).get("uid")
        for event in objects_in(broken.cluster).values()
        if event["kind"] == "Event"
        and event.get("reason") in ("BackOff", "FailedCreate")
        and event.get("involvedObject", {}).get("namespace") != "kube-system"
    }
    documents = objects_in(repaired.cluster).values()
    return any(document["metadata"].get("uid", "") in failing_uids for document in documents)


def _make_script(recorded: list[RecordedCommand], headless: HeadlessCluster) -> tuple[list[str], int]:
    """Return the commands with the pauses between them, and the seconds for the effects of the last."""
    evidence = headless.evidence
    changes = [
        *(write for write in evidence.of(ObjectStored) if write.fact.resource not in ("events", "leases")),
        *evidence.of(ProcessStarted, ProcessStopped, LeadershipAcquired, FileChanged),
    ]
    successful = [command for command in recorded if not _has_failed(command, headless, changes)]
    ends = [*(command.at for command in successful[1:]), headless.cluster.now]
    lines, wait = [], 0
    for command, until in zip(successful, ends, strict=False):
        if wait > 1:
            lines.append(str(Wait(seconds(wait))))
        output = _find_output(command, headless)
        if output and output.fact.exit_code == INTERRUPTED:
            lines.append(f"timeout {ceil((output.at - command.at) / seconds(1)) or 1} {command.line}")
        else:
            lines.append(command.line)
        last = max(_find_last_new_change(changes, command.at, until), output.at if output else 0)
        margin = MARGIN if last - command.at > POLL_INTERVAL / 2 else 0  # one interval passes anyway
        wait = min(ceil((min(last + margin, until) - command.at) / seconds(1)), WAIT_MAX)
    return lines, wait


def _find_output(command: RecordedCommand, headless: HeadlessCluster) -> Change[TerminalPrinted] | None:
    later = (output for output in headless.evidence.of(TerminalPrinted) if output.number > command.number)
    return next((output for output in later if output.fact.line == command.typed), None)


def _has_failed(command: RecordedCommand, headless: HeadlessCluster, changes: list[Change]) -> bool:
    """Whether a single command ended with an error before anything had changed."""
    output = _find_output(command, headless)
    if output is None or not output.fact.exit_code or OPERATOR.search(command.typed.partition(" <<")[0]):
        return False
    is_refused = command.number in headless.projection.turning_points.failed
    return is_refused or not any(command.number < change.number < output.number for change in changes)


def _find_last_new_change(changes: list[Change], since: int, until: int) -> int:
    """Return the last instant at which something happened for the first time. A crash loop repeats itself."""
    first_instants: dict[str, int] = {}
    for change in changes:
        if since <= change.at <= until:
            first_instants.setdefault(re.sub(r"(?<![\w-])\d+", "", change.fact.describe()), change.at)
    return max(first_instants.values(), default=since)
