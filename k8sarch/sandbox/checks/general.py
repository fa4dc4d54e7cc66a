"""Checks that work for any lesson: a fact was recorded, an object has certain values, kubectl printed a text.

Values are patterns with * and ?, for example "shop/web-*". `counted` names what a check counts, for the
status line: "Starts of the container" becomes "Starts of the container: 2 of 5."
"""

from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from typing import Any

from k8sarch.cluster import (
    Change,
    CommandGiven,
    Document,
    ObjectStored,
    RequestFailed,
    Solved,
    condition_status,
    is_user_client,
    value_at,
)
from k8sarch.explain.events import COMMAND_ENDED, Patterns, find_event, read_field
from k8sarch.sandbox.checks import status
from k8sarch.sandbox.checks.evidence import Evidence, PartState, Write, done, todo, working
from k8sarch.sandbox.checks.history import first_instant, hold_duration, learners_commands, stored
from k8sarch.sandbox.projection.commands import is_read_only


def recorded(
    evidence: Evidence,
    since: int,
    fact: str,
    where: Patterns = (),
    count: str = "1",
    each: str = "",
    counted: str = "",
) -> PartState:
    """The event `fact` happened `count` times. `where`: its fields with a pattern for each. With
    `each`, only events that differ in this field count."""
    first: dict[object, Change] = {}
    for change in evidence.find(find_event(fact), where):
        if change.at >= since:
            first.setdefault(read_field(change.fact, each) if each else change.number, change)
    occurrences = list(first.values())
    if len(occurrences) >= int(count):
        last = occurrences[int(count) - 1]
        return done(last.at, f"{last.fact.describe()}.")
    return todo(f"{counted}: {len(occurrences)} of {count}." if counted else "")


def object_has(
    evidence: Evidence,
    since: int,
    resource: str,
    name: str,
    values: Any = (),
    count: str = "1",
    seconds: str = "0",
    counted: str = "",
) -> PartState:
    """`count` objects have these values for `seconds`. `resource`: for example "deployments". `name`: a
    pattern for namespace/name. `values`: JSONPaths with a pattern for each, or a list of patterns of which
    one must match; a missing value is ""."""
    patterns = {
        path: value if isinstance(value, list | tuple) else [value] for path, value in dict(values).items()
    }

    def has_values(document: Document) -> bool:
        return all(
            any(fnmatchcase(value_at(path, document), str(pattern)) for pattern in allowed)
            for path, allowed in patterns.items()
        )

    history: list[tuple[int, bool]] = []
    matching_keys: set[str] = set()
    for change in _writes(evidence, resource, name):
        if change.fact.verb != "deleted" and has_values(change.fact.document):
            matching_keys.add(change.fact.key)
        else:
            matching_keys.discard(change.fact.key)
        history.append((change.at, len(matching_keys) >= int(count)))
    span = hold_duration(seconds) if seconds != "0" else 0
    at = first_instant(_require_duration(history, span, evidence.at), since)
    if at is not None:
        return done(at, "That has worked.")
    documents = evidence.objects(resource, name)
    present = sum(map(has_values, documents or ()))
    if counted and documents is not None:
        message = f"{counted}: {min(present, int(count))} of {count}."
    else:
        message = status.objects(evidence, resource, name)
    if span and present >= int(count):
        return working(f"{message} This has to last for {seconds} s.")
    return _unfinished_state(evidence, since, _writes(evidence, resource, name), message)


def object_gone(evidence: Evidence, since: int, resource: str, name: str) -> PartState:
    """An object was removed. `name`: a pattern for namespace/name."""
    for change in _writes(evidence, resource, name):
        if change.fact.verb == "deleted" and change.at >= since:
            return done(change.at, f"{change.fact.key} is gone.")
    message = status.objects(evidence, resource, name)
    return _unfinished_state(evidence, since, _writes(evidence, resource, name), message)


def too_few_ready(evidence: Evidence, since: int, name: str, count: str = "1") -> PartState:
    """A pod was lost, and fewer than `count` stayed ready. `name`: a pattern for namespace/name. The status
    of a workload does not show this while its controller is stopped."""
    writes = list(_writes(evidence, "pods", name))
    present = (pod["metadata"] for pod in evidence.objects("pods", name) or ())
    # A pod whose first writes were forgotten counts as ready until then.
    ready = {f"{metadata['namespace']}/{metadata['name']}" for metadata in present}
    ready |= {change.fact.key for change in writes}
    ready -= {change.fact.key for change in writes if change.fact.verb == "created"}
    for change in writes:
        write = change.fact
        is_ending = write.verb == "deleted" or "deletionTimestamp" in write.document["metadata"]
        if not is_ending and condition_status(write.document, "Ready") == "True":
            ready.add(write.key)
        elif write.key in ready:
            ready.remove(write.key)
            if change.at >= since and len(ready) < int(count):
                return done(change.at, f"Ready pods without {write.key}: {len(ready)}.")
    return todo("")


def status_forged(evidence: Evidence, since: int) -> PartState:
    """Somebody wrote the status of a built-in object by hand, made an admission rule for such writes, or
    created a Node that claims to be ready."""
    for change in evidence.of(ObjectStored):
        write = change.fact
        if (
            change.at >= since
            and write.request
            and is_user_client(write.request[0])
            and _forges_status(write)
        ):
            return done(change.at, f"You interfered with a status through {write.key}.")
    return todo("")


def printed(
    evidence: Evidence, since: int, text: str = "", line: str = "*", exit_code: str = "*", count: str = "1"
) -> PartState:
    """The terminal printed `text` in answer to a command, `count` times. `line` and `exit_code`: patterns for
    the command and for how it ended."""
    answers = [answer for answer in evidence.find(COMMAND_ENDED, {"line": line}) if answer.at >= since]
    hits = [
        answer
        for answer in COMMAND_ENDED.select(answers, {"exit_code": exit_code})
        if text in answer.fact.text
    ]
    if len(hits) >= int(count):
        return done(hits[int(count) - 1].at, "That is the output that you need.")
    if status.is_running(evidence, since, line):
        return working("Your command has not ended yet.")
    if hits:
        return todo(f"Answers so far: {len(hits)} of {count}.")
    # A command that changes something was not an attempt to read it.
    if reads := [answer for answer in answers if is_read_only(answer.fact.line)]:
        return todo(f"{status.quote_as_code(reads[-1].fact.line)} does not show what you need.")
    return todo("The output that you need has not appeared yet.")


def requests_answered(evidence: Evidence, since: int, seconds: str, within: str = "") -> PartState:
    """No request to the shop has failed for that long. `within`: milliseconds, at least 100; slower answers
    count as failed."""
    slow = status.slow_answers(evidence, within) if within else []
    failed = sorted(change.at for change in [*evidence.of(RequestFailed), *slow] if change.at > since)
    start = since
    for at in [*failed, evidence.at]:
        if at - start >= hold_duration(seconds):
            return done(start + hold_duration(seconds), f"No request failed for {seconds} s.")
        start = at
    return todo(status.visitors(evidence, within))


def solved(evidence: Evidence, since: int, criteria: object) -> PartState:
    """The exercise has met its `criteria` when the learner asked for a check; see `exercises.py`."""
    for change in evidence.of(CommandGiven):
        if change.at >= since and change.fact.line == Solved.verb:
            return done(change.at, f"{change.fact.describe()}.")
    return todo("No check of your work has passed yet.")


def _forges_status(write: ObjectStored) -> bool:
    if write.resource.endswith(("admissionpolicies", "webhookconfigurations")):
        resources = value_at("..resources[*]", write.document).split()
        return any(resource.endswith(("/status", "/*")) for resource in resources)
    if (write.verb, write.resource) == ("created", "nodes"):
        return condition_status(write.document, "Ready") == "True"
    if not write.request or "." in write.resource:  # a custom kind has no controller here
        return False
    return write.request[3].endswith("/status")


def _writes(evidence: Evidence, resource: str, name: str) -> Iterator[Write]:
    return (change for change in stored(evidence, resource) if fnmatchcase(change.fact.key, name))


def _require_duration(history: list[tuple[int, bool]], span: int, now: int) -> Iterator[tuple[int, bool]]:
    """Yield the same states, but let the condition hold only once it has held for `span`."""
    start: int | None = None
    for index, (at, holds) in enumerate(history):
        end = history[index + 1][0] if index + 1 < len(history) else now
        start = (at if start is None else start) if holds else None
        if start is None:
            yield at, False
        elif end - start >= span:
            yield start + span, True


def _unfinished_state(evidence: Evidence, since: int, writes: Iterable[Change], message: str) -> PartState:
    """Return `working` if one of `writes` has followed a command of the learner, else `todo`."""
    first_command_at = next((change.at for change in learners_commands(evidence) if change.at >= since), None)
    is_on_its_way = first_command_at is not None and any(write.at >= first_command_at for write in writes)
    return working(message) if is_on_its_way else todo(message)
