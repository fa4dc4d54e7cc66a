"""Turns the tape of an instructor's sandbox into a setup, a solution and proposed checks.

Commands that only read or that failed are left out. A pause is kept only as long as something new happens.
"""

import re
from dataclasses import dataclass, field
from math import ceil
from typing import Any, TypedDict

from django.utils.translation import gettext as _

from courses.authoring import commands
from courses.authoring.objects import objects_in
from courses.authoring.proposals import Proposal, proposing
from courses.authoring.texts import CLUSTER_KEYS
from courses.catalogue.exercise_format import SETTLE
from courses.errors import Refused
from k8sarch.cluster import (
    INTERRUPTED,
    PAST_MAX,
    ApiCall,
    Change,
    ClusterSpec,
    Tape,
    command_from,
    seconds,
    typed_in,
    unwrap,
)
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.detours import RUN
from k8sarch.sandbox.checks.exercises import POLL, SETUP_BEGINS, Copy, Steps

EFFECTS_SHOW = seconds(65)  # after each button; a silent node is not ready after 50 s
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
class Given:
    """A command: the number of its change, its instant, its line in the terminal, and that in an exercise."""

    number: int
    at: int
    typed: str
    line: str


async def analyse(tape: Tape, count: int, start: int, end: int, owner: str) -> Recorded:
    """Learners start after `count` commands, at the instant `start`. Raises Refused."""
    if any(
        line.startswith(f"{ApiCall.verb} ") and not sandboxes.is_read_only(line) for _at, line in tape.lines
    ):
        raise Refused(
            _("Changes from a connected kubectl cannot be recorded. Start over, and use the terminal.")
        )
    if any(line.startswith("machine ") for _at, line in tape.lines[count:]):
        raise Refused(
            _("Learners cannot add or remove machines. Go back in time, and solve it without that.")
        )

    def analysing(copy: Copy) -> Steps[Recorded]:
        recorder = Recorder(copy)
        prepared = yield from recorder.playing(tape.lines[:count], start)
        broken = Copy.of(copy.cluster, copy.projection, copy.evidence.changes)
        solved = yield from recorder.playing(tape.lines[count:], end)
        yield from broken.run(EFFECTS_SHOW)
        yield from copy.run(EFFECTS_SHOW)
        back_off = BACK_OFF if solved and _depends_on_retry(broken, copy) else 0
        yield from copy.run(seconds(back_off))
        (setup, wait), (solution, settle) = _script(prepared, broken), _script(solved, copy)
        proposals = (yield from proposing(broken, copy, "\n".join(solution))) if solution else []
        broken.cluster.dispose()
        spec, usual = tape.spec.plain(), ClusterSpec().plain()
        return Recorded(
            cluster={
                key: spec[key] for key in CLUSTER_KEYS if key in CLUSTER_KEYS[:5] or spec[key] != usual[key]
            },
            setup=[f"{RUN}{tape.spec.warm_up - SETUP_BEGINS}s", *setup, f"{RUN}{wait}s"] if setup else [],
            solution=solution,
            settle=SETTLE + max(settle, back_off),
            proposals=proposals,
        )

    try:
        found = await sandboxes.examine(Tape(tape.spec), 0, owner, analysing)
    except (sandboxes.CannotPlay, sandboxes.Unfinished) as error:
        raise Refused(str(error)) from error
    if not found["solution"]:
        raise Refused(_("There was no solution to record. Solve the task, and press “Solved” again."))
    if sum(not line.startswith(RUN) for line in found["setup"]) > PAST_MAX:
        message = _("A preparation can have %(count)d commands. Start over, and apply one manifest instead.")
        raise Refused(message % {"count": PAST_MAX})
    return found


@dataclass(slots=True)
class Recorder:
    """Replays commands, and rewrites each. `exports`: the variables of each ssh session, as commands."""

    copy: Copy
    exports: dict[str, list[str]] = field(default_factory=dict)

    def playing(self, lines: tuple[tuple[int, str], ...], until: int) -> Steps[list[Given]]:
        cluster, found = self.copy.cluster, []
        for at, line in lines:
            yield from self.copy.run(at - cluster.now)
            rewritten = self._rewritten(line)
            number = cluster.execute(command_from(line))
            if rewritten:
                found.append(Given(number, at, typed_in(line), rewritten))
        yield from self.copy.run(until - cluster.now)
        return found

    def _rewritten(self, line: str) -> str:
        """Return the line for an exercise, or "" if it needs none."""
        typed = typed_in(line)
        session, inner = SESSION.match(typed), unwrap(typed)[1]
        if session and session["is_new"]:
            self.exports.pop(session["name"], None)
        if sandboxes.is_read_only(line) and not CHANGES_SHELL.search(inner):
            return ""
        if session is None:
            return commands.portable(typed, self.copy.cluster) if typed else line
        exports = self.exports.setdefault(session["name"], [])
        if re.match(r"(cd|export)\b|\w+=\S*$", inner) and not OPERATOR.search(inner):
            exports += [] if inner.startswith("cd") else [inner]
            return ""
        earlier = (
            each
            for each in reversed(self.copy.printed)
            if each.line.replace("-MS", "-S").startswith(session[0])
        )
        directory = next((each.directory for each in earlier if each.directory), commands.HOME)
        inner = commands.on_machine(inner, session["machine"], directory, self.copy.cluster)
        entering = [] if directory == commands.HOME else [f"cd {directory}"]
        return commands.with_ssh(session["machine"], [*exports, *entering, inner])


def _depends_on_retry(broken: Copy, repaired: Copy) -> bool:
    """Whether the solution keeps a pod or workload that was backing off. The time of its next try depends on
    how long it was broken, so the recording does not tell how long a learner's repair takes."""
    failing = {
        each.get("involvedObject", {}).get("uid")
        for each in objects_in(broken.cluster).values()
        if each["kind"] == "Event"
        and each.get("reason") in ("BackOff", "FailedCreate")
        and each.get("involvedObject", {}).get("namespace") != "kube-system"
    }
    return any(each["metadata"].get("uid", "") in failing for each in objects_in(repaired.cluster).values())


def _script(given: list[Given], copy: Copy) -> tuple[list[str], int]:
    """Return the commands with the pauses between them, and the seconds for the effects of the last."""
    writes = [
        each for each in copy.evidence.of("ObjectStored") if each.fact.resource not in ("events", "leases")
    ]
    changes = [
        *writes,
        *copy.evidence.of("ProcessStarted", "ProcessStopped", "LeadershipAcquired", "FileChanged"),
    ]
    kept = [each for each in given if not _has_failed(each, copy, changes)]
    lines, wait = [], 0
    for each, until in zip(kept, [*(each.at for each in kept[1:]), copy.cluster.now], strict=False):
        if wait > 1:
            lines.append(f"{RUN}{wait}s")
        answer = _answer(each, copy)
        if answer and answer.fact.exit_code == INTERRUPTED:
            lines.append(f"timeout {ceil((answer.at - each.at) / seconds(1)) or 1} {each.line}")
        else:
            lines.append(each.line)
        last = max(_last_news(changes, each.at, until), answer.at if answer else 0)
        margin = MARGIN if last - each.at > POLL / 2 else 0  # after any command, POLL passes anyway
        wait = min(ceil((min(last + margin, until) - each.at) / seconds(1)), WAIT_MAX)
    return lines, wait


def _answer(given: Given, copy: Copy) -> Change | None:
    later = (each for each in copy.evidence.of("TerminalPrinted") if each.number > given.number)
    return next((each for each in later if each.fact.line == given.typed), None)


def _has_failed(given: Given, copy: Copy, changes: list[Change]) -> bool:
    """Whether a single command ended with an error before anything had changed."""
    answer = _answer(given, copy)
    if answer is None or not answer.fact.exit_code or OPERATOR.search(given.typed.partition(" <<")[0]):
        return False
    is_refused = given.number in copy.projection.turning_points.failed
    return is_refused or not any(given.number < each.number < answer.number for each in changes)


def _last_news(changes: list[Change], since: int, until: int) -> int:
    """The last instant at which something happened for the first time. A crash loop repeats itself."""
    first: dict[str, int] = {}
    for change in changes:
        if since <= change.at <= until:
            first.setdefault(re.sub(r"(?<![\w-])\d+", "", change.fact.describe()), change.at)
    return max(first.values(), default=since)
