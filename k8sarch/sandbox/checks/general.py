"""Checks that work for any lesson: a fact was recorded, an object has certain values, kubectl printed a text.

The lesson provides the sentences for the learner: `todo`, `working` and `done` of the part. Values are
patterns with * and ?, for example "shop/web-*".
"""

from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from typing import Any

from k8sarch.cluster import Change, value_at
from k8sarch.sandbox.checks.evidence import Evidence, PartState, done, todo, working
from k8sarch.sandbox.checks.history import (
    first_instant,
    key_of,
    learners_commands,
    plural,
    stored,
    wait_of,
)


def recorded(evidence: Evidence, since: int, fact: str, where: Any = (), count: str = "1") -> PartState:
    """Facts of that class were recorded `count` times. `where`: their fields with a pattern for each."""
    found = [change for change in matching(evidence.of(fact), where) if change.at > since]
    if len(found) >= int(count):
        last = found[int(count) - 1]
        return done(last.at, f"{last.fact.describe()}.")
    return _not_yet(evidence, since)


def object_has(
    evidence: Evidence,
    since: int,
    resource: str,
    name: str,
    values: Any = (),
    count: str = "1",
    seconds: str = "0",
) -> PartState:
    """`count` objects have these values for `seconds`. `resource`: for example "deployments". `name`: a
    pattern for namespace/name. `values`: JSONPaths with a pattern for each, or a list of patterns of which
    one must match; a missing value is ""."""
    patterns = {
        path: value if isinstance(value, list | tuple) else [value] for path, value in dict(values).items()
    }
    history: list[tuple[int, bool]] = []
    there: set[str] = set()
    for change in _writes(evidence, resource, name):
        document = change.fact.document
        has_values = change.fact.verb != "deleted" and all(
            any(fnmatchcase(value_at(path, document), str(each)) for each in allowed)
            for path, allowed in patterns.items()
        )
        (there.add if has_values else there.discard)(key_of(change))
        history.append((change.at, len(there) >= int(count)))
    span = wait_of(seconds) if seconds != "0" else 0
    at = first_instant(_lasting(history, span, evidence.at), since)
    if at is not None:
        return done(at, f"{plural(int(count), resource.removesuffix('s'))} as asked.")
    return _not_yet(evidence, since, _writes(evidence, resource, name))


def object_gone(evidence: Evidence, since: int, resource: str, name: str) -> PartState:
    """An object was removed. `name`: a pattern for namespace/name."""
    for change in _writes(evidence, resource, name):
        if change.fact.verb == "deleted" and change.at > since:
            return done(change.at, f"{key_of(change)} is gone.")
    return _not_yet(evidence, since, _writes(evidence, resource, name))


def printed(evidence: Evidence, since: int, text: str, line: str = "*") -> PartState:
    """kubectl printed `text` in answer to a command. `line`: a pattern for the command."""
    for change in evidence.of("TerminalPrinted"):
        if change.at > since and text in change.fact.text and fnmatchcase(change.fact.line, line):
            return done(change.at, "You have read it.")
    return todo("")


def requests_answered(evidence: Evidence, since: int, seconds: str, within: str = "") -> PartState:
    """No request to the shop has failed for that long. `within`: milliseconds, at least 100; slower answers
    count as failed."""
    answers = evidence.of("RequestAnswered") if within else ()
    slow = [change for change in answers if change.fact.latency > int(within) * 1_000]
    failed = sorted(change.at for change in [*evidence.of("RequestFailed"), *slow] if change.at > since)
    begun = since
    for at in [*failed, evidence.at]:
        if at - begun >= wait_of(seconds):
            return done(begun + wait_of(seconds), f"No request failed for {seconds} s.")
        begun = at
    return working("Requests still fail." if failed else "No request has failed yet.")


def matching(changes: Iterable[Change], where: Any) -> Iterator[Change]:
    """Yield the changes whose facts match the pattern for each of these fields."""
    fields = dict(where)
    for change in changes:
        if all(fnmatchcase(str(getattr(change.fact, name, "")), str(fields[name])) for name in fields):
            yield change


def _writes(evidence: Evidence, resource: str, name: str) -> Iterator[Change]:
    return (change for change in stored(evidence, resource) if fnmatchcase(key_of(change), name))


def _lasting(history: list[tuple[int, bool]], span: int, now: int) -> Iterator[tuple[int, bool]]:
    """Yield the same states, but let the condition hold only once it has held for `span`."""
    begun: int | None = None
    for index, (at, holds) in enumerate(history):
        end = history[index + 1][0] if index + 1 < len(history) else now
        begun = (at if begun is None else begun) if holds else None
        if begun is None:
            yield at, False
        elif end - begun >= span:
            yield begun + span, True


def _not_yet(evidence: Evidence, since: int, writes: Iterable[Change] | None = None) -> PartState:
    """Return `working` once the learner has changed something, else `todo`. If `writes` are given, one of
    them must have followed: a command in the wrong namespace does not help."""
    begun = next((change.at for change in learners_commands(evidence) if change.at >= since), None)
    is_on_its_way = begun is not None and (writes is None or any(write.at >= begun for write in writes))
    return working("") if is_on_its_way else todo("")
