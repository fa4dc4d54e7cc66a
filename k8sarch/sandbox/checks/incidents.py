"""Judges how a learner handled an incident. It compares the history of the learner's cluster with the same
incident without the learner's commands."""

from collections import Counter
from dataclasses import dataclass
from typing import Any

from k8sarch.cluster import Change, CommandGiven, RequestFailed, Solved, find_typed_line
from k8sarch.sandbox.checks.evidence import DONE, Evidence
from k8sarch.sandbox.checks.history import app_of, is_inspection, learners_commands, plural, replica_counts
from k8sarch.sandbox.checks.parts import Part

SPAN = 10_000_000  # microseconds in which failed requests are counted and compared
COMPLETION = ',"pressed Tab"]'  # how the line ends with which a page completes a path
ROWS_MAX = 100  # of a learner's timeline
EVIDENCE, HARM, TIME = "evidence", "harm", "time"


@dataclass(frozen=True, slots=True)
class Incident:
    """What a lesson says about its incident. The message arrives when the learner's time begins.

    `decisive`: (instruction, check) for each piece of decisive evidence. `over`: the part of the task that
    ends the incident. `within`: the time for it, in seconds from the message. `culprit`: the namespace/name
    of a Deployment that may lose pods without harm.
    """

    decisive: tuple[tuple[str, Part], ...]
    over: Part
    within: int
    culprit: str = ""


@dataclass(frozen=True, slots=True)
class IncidentMark:
    """One result. `message`: what it rests on, as a sentence."""

    kind: str
    is_earned: bool
    message: str


def _changes_by_learner(evidence: Evidence) -> list[Change[CommandGiven]]:
    """Return the commands with which the learner changed the cluster, oldest first."""
    return [
        change
        for change in learners_commands(evidence)
        if change.at >= evidence.arrival and not is_inspection(change.fact.line)
    ]


def _over_at(incident: Incident, evidence: Evidence) -> int | None:
    """Return the first instant after the learner's first change at which the incident was over, or None."""
    changes = _changes_by_learner(evidence)
    state = incident.over.state(evidence, changes[0].at if changes else evidence.arrival)
    return state.at if state.name == DONE else None


@dataclass(frozen=True, slots=True)
class Baseline:
    """What happens in an incident without the learner, up to the instant `until`. `failed`: how many requests
    failed in each span. `ready`: (instant, ready pods) for each Deployment."""

    until: int
    failed: Counter[int]
    ready: dict[str, list[tuple[int, int]]]

    @classmethod
    def of(cls, evidence: Evidence) -> "Baseline":
        ready = {workload: _ready_counts(evidence, workload) for workload in evidence.now["workloads"]}
        return cls(evidence.at, _count_failures(evidence), ready)


def baseline_length(incident: Incident, taken: int) -> int:
    """Return how long the baseline must be for a learner who has `taken` so long, both in microseconds.

    There are only four lengths, so that learners share baselines. Nobody is compared beyond twice the time
    that the incident allows.
    """
    allowed = incident.within * 1_000_000
    return next(
        (length for length in (allowed // 6, allowed // 2, allowed) if length >= taken + 2 * SPAN),
        2 * allowed,
    )


def judge(incident: Incident, own: Evidence, baseline: Baseline) -> list[IncidentMark]:
    """Return the marks for a history."""
    return [_judge_evidence(incident, own), _judge_harm(incident, own, baseline), _judge_time(incident, own)]


def _judge_evidence(incident: Incident, evidence: Evidence) -> IncidentMark:
    """The decisive evidence was opened before the first change."""
    first = next((change.at for change in _changes_by_learner(evidence)), evidence.at)
    for instruction, part in incident.decisive:
        state = part.state(evidence, evidence.arrival)
        if state.name != DONE or state.at is None or state.at > first:
            when = _since_message(evidence, first)
            message = f"Your first change came {when}. You had not done this yet: {instruction}"
            return IncidentMark(EVIDENCE, False, message)
    message = (
        f"You had seen the decisive evidence before your first change, {_since_message(evidence, first)}."
    )
    return IncidentMark(EVIDENCE, True, message)


def _judge_harm(incident: Incident, evidence: Evidence, baseline: Baseline) -> IncidentMark:
    """Until the incident was over, no request failed and no pod was lost through the learner's changes."""
    end = min(_over_at(incident, evidence) or evidence.at, baseline.until)
    failed_at = _find_excess_failure(evidence, baseline, end)
    if failed_at is not None:
        when = _since_message(evidence, failed_at)
        message = f"Requests failed {when}. Without your changes, they would have been answered."
        return IncidentMark(HARM, False, message)
    for workload, ready in baseline.ready.items():
        fewest, usual = (
            _fewest_ready(_ready_counts(evidence, workload), evidence.arrival, end),
            _fewest_ready(ready, evidence.arrival, end),
        )
        if fewest < usual and workload != incident.culprit:
            count = f"only {plural(fewest, 'ready pod')}" if fewest else "no ready pod"
            had = f"For a time, {app_of(workload)} had {count}."
            message = f"{had} Without your changes, it always had at least {usual}."
            return IncidentMark(HARM, False, message)
    message = "Your changes cost no request and no pod, compared with the same incident without them."
    return IncidentMark(HARM, True, message)


def _count_failures(evidence: Evidence) -> Counter[int]:
    """Count the failed requests by span."""
    return Counter(change.at // SPAN for change in evidence.of(RequestFailed))


def _find_excess_failure(evidence: Evidence, baseline: Baseline, end: int) -> int | None:
    """Return the instant of the first request that failed while far more failed than without the learner.
    The two histories send their requests at slightly different instants, so whole spans are compared."""
    failed = _count_failures(evidence)
    for change in evidence.of(RequestFailed):
        span = change.at // SPAN
        around = max(baseline.failed[nearby] for nearby in (span - 1, span, span + 1))
        if change.at <= end and failed[span] > 2 * around:
            return change.at
    return None


def _ready_counts(evidence: Evidence, workload: str) -> list[tuple[int, int]]:
    """Return (instant, ready pods) after each change of the Deployment and its pods."""
    return [(at, ready) for at, ready, _desired in replica_counts(evidence, workload)]


def _fewest_ready(ready: list[tuple[int, int]], start: int, end: int) -> int:
    """Return the smallest number of ready pods between the instants `start` and `end`."""
    at_message = [count for at, count in ready if at <= start][-1:]
    return min([*at_message, *(count for at, count in ready if start < at <= end)], default=0)


def _judge_time(incident: Incident, evidence: Evidence) -> IncidentMark:
    """The incident was over in time."""
    at = _over_at(incident, evidence)
    limit = f"The limit was {_duration(incident.within)}."
    if at is None:
        return IncidentMark(TIME, False, f"The incident is not over. {limit}")
    is_earned = at - evidence.arrival <= incident.within * 1_000_000
    return IncidentMark(TIME, is_earned, f"The incident was over {_since_message(evidence, at)}. {limit}")


def build_timeline(incident: Incident, evidence: Evidence) -> list[dict[str, Any]]:
    """Return what was done and what failed, in order: {at, until, kind, message}. `kind` is look, change,
    errors or over. `at` and `until` are microseconds after the message; only errors last."""
    arrival = evidence.arrival
    rows: list[dict[str, Any]] = []

    def add(kind: str, at: int, until: int, message: str) -> None:
        rows.append({"at": at - arrival, "until": until - arrival, "kind": kind, "message": message})

    for change in evidence.of(CommandGiven):
        is_completion = change.fact.line.endswith(COMPLETION)
        if (
            change.at >= arrival
            and not is_completion
            and not change.fact.line.startswith(("open ", Solved.verb))
        ):
            kind = "look" if is_inspection(change.fact.line) else "change"
            add(kind, change.at, change.at, _describe_command(change.fact))
    for failed in _outages(evidence):
        add("errors", failed[0], failed[-1], f"{plural(len(failed), 'request')} failed.")
    at = _over_at(incident, evidence)
    if at is not None:
        add("over", at, at, "The incident is over.")
    return sorted(rows, key=lambda row: row["at"])[:ROWS_MAX]


def _describe_command(command: CommandGiven) -> str:
    """Return the description of a command without its subject. What was typed stands between backticks."""
    typed = find_typed_line(command.line)
    if typed and not typed.machine and command.sender == "learner":
        return f"`{typed.text}`"
    action = command.describes.removeprefix("You ")
    return action[:1].upper() + action[1:]


def _outages(evidence: Evidence) -> list[list[int]]:
    """Return the instants of the failed requests, in groups with less than a span between two requests."""
    groups: list[list[int]] = []
    for change in evidence.of(RequestFailed):
        if change.at < evidence.arrival:
            continue
        if groups and change.at - groups[-1][-1] < SPAN:
            groups[-1].append(change.at)
        else:
            groups.append([change.at])
    return groups


def _since_message(evidence: Evidence, at: int) -> str:
    """`1:07 min after the message`, for an instant in microseconds."""
    return f"{_duration((at - evidence.arrival) // 1_000_000)} after the message"


def _duration(seconds: int) -> str:
    """`40 s`, `1:07 min` or `4 min`."""
    minutes, rest = divmod(seconds, 60)
    if not minutes:
        return f"{rest} s"
    return f"{minutes}:{rest:02} min" if rest else f"{minutes} min"
