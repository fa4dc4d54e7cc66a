"""Chooses the messages between components that the map shows: at most a dozen in a frame, lost and refused
ones first, then those of the learner's kubectl, which start outside the map.

The shape stands for the kind: request, response, watch, raft, probe, traffic.
"""

import re
from functools import cache
from typing import Any

from k8sarch.cluster import Change, RequestFailed
from k8sarch.explain import Scope
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.protocol.messages import ShownMessage
from k8sarch.sandbox.protocol.rows import Tables
from k8sarch.sandbox.timeline.look_ahead import SHOWN_SPEED_MAX

UnlabelledMessage = tuple[str, str, str, int, int, str, Any]  # has the message in place of its label
SHOWN_MAX = 12
RAFT_MAX = 3
WORKSTATION = "workstation/"  # the terminal's kubectl, and programs outside the site
BETWEEN_WORDS = re.compile(r"(?<=[a-z])(?=[A-Z])")
SHAPES = {
    "Request": "request",
    "Response": "response",
    "WatchEvents": "watch",
    "Ping": "probe",
    "Pong": "probe",
}


def take_shown_messages(sandbox: Sandbox) -> tuple[list[ShownMessage], list[ShownMessage]]:
    """Return the messages since the last frame: those
    that are news, and the routine ones. Records messages only while somebody watches. If the cluster
    hides its machines, these are only the messages of people: others would reveal which machine is down."""
    world = sandbox.timeline.computed.world
    speed = sandbox.playback.shown_speed(sandbox.now)
    is_fast = speed > SHOWN_SPEED_MAX or sandbox.playback.search is not None
    failures, sandbox.output.failures = sandbox.output.failures, []
    if not sandbox.viewers or (is_fast and sandbox.output.messages is None):
        world.wire = None
        return [], []
    wire, world.wire = world.wire or [], []
    world.records_heartbeats = sandbox.output.has_chatter or sandbox.output.messages is not None
    if sandbox.output.messages is not None:
        sandbox.output.messages.take(wire)
    if is_fast:
        return [], []
    components = sandbox.projection.tables["components"]
    failed = [failure for change in failures if (failure := _failed_request(change, sandbox.shown.tables))]
    shown: list[UnlabelledMessage] = []
    chatter: list[UnlabelledMessage] = []
    raft_count, has_chatter = 0, sandbox.output.has_chatter
    for sent, arrives, sender, to, message, outcome, _ in wire:
        shape = SHAPES.get(type(message).__name__)
        if not has_chatter and outcome == "done" and _is_routine(shape or "raft", message):
            continue
        if shape is None and raft_count >= RAFT_MAX and outcome == "done":
            continue  # probably another Raft message, and there are enough of them
        if not all(endpoint in components or endpoint.startswith(WORKSTATION) for endpoint in (sender, to)):
            continue
        if sandbox.hides and not is_of_person(sender, to):
            continue
        if _is_omitted(sandbox.projection.scope, message) and not is_of_person(sender, to):
            continue
        if shape is None and sender.endswith("/etcd") and to.endswith("/etcd"):
            shape = "raft"
            raft_count += 1
            if raft_count > RAFT_MAX and outcome == "done":
                continue
        if shape is not None:
            target = chatter if outcome == "done" and _is_routine(shape, message) else shown
            target.append((shape, sender, to, sent, arrives, outcome, message))
    shown.sort(key=_rank)
    chatter.sort(key=_rank)
    news = failed + _add_labels(shown[: SHOWN_MAX - len(failed)])
    return news, _add_labels(chatter[: SHOWN_MAX - len(news)])


def _failed_request(change: Change, tables: Tables) -> ShownMessage | None:
    """Return a failed request of a visitor as a message, or None if it was sent to no pod. A request that
    reached no node ends at the pod that it would have found there."""
    fact = change.fact
    assert isinstance(fact, RequestFailed)
    source, _, app = fact.hop.partition(">")
    to = fact.at_pod
    if fact.entry and not fact.by:
        pod_keys = (
            key for key, row in tables["pods"].items() if (row["app"], row["node"]) == (app, fact.entry)
        )
        to = next(pod_keys, "")
    return ("traffic", source, f"pods/{to}", change.at, change.at, "lost", "") if to else None


def _add_labels(rows: list[UnlabelledMessage]) -> list[ShownMessage]:
    """Replace the message at the end of each row by its label."""
    return [(*row[:-1], label(row[-1])) for row in rows]


def _is_routine(shape: str, message: Any) -> bool:
    """Whether such messages repeat in a cluster at rest: Raft, probes, renewals of leases."""
    if shape in ("raft", "probe"):
        return True
    match type(message).__name__:
        case "Request":
            return message.resource == "leases"
        case "Response":
            return message.ok and message.body.get("kind") == "Lease"
        case _:
            return all(
                kind == "BOOKMARK" or document.get("kind") == "Lease" for kind, document, _ in message.events
            )


def _is_omitted(scope: Scope, message: Any) -> bool:
    """Whether a message is only about system objects that are left out."""
    match type(message).__name__:
        case "Request":
            about = [{"namespace": message.namespace, "name": message.name}]
        case "Response":
            about = [message.body.get("metadata") or {}] if isinstance(message.body, dict) else []
        case "WatchEvents":
            about = [document.get("metadata") or {} for _, document, _ in message.events]
        case _:
            return False
    return bool(about) and all(
        scope.omits_object(f"{metadata.get('namespace')}/{metadata.get('name')}")
        or scope.omits_node(metadata.get("name") or "")
        for metadata in about
    )


def _rank(shown: UnlabelledMessage) -> tuple[bool, bool, bool]:
    """Sort key: lost messages first, then a person's own, and Raft last."""
    shape, sender, to, _, _, outcome, _ = shown
    return outcome == "done", not is_of_person(sender, to), shape == "raft"


def is_of_person(sender: str, to: str) -> bool:
    """Whether a person's kubectl, or another program outside the cluster, sent or gets a message."""
    return sender.startswith(WORKSTATION) or to.startswith(WORKSTATION)


def label(message: Any) -> str:
    """The label of a selected message."""
    match type(message).__name__:
        case "Request":
            return f"{message.verb} {message.resource}{'/' + message.name if message.name else ''}"
        case "Response":
            return str(message.code)
        case "WatchEvents":
            return f"{len(message.events)} watch event{'s' if len(message.events) > 1 else ''}"
        case name:
            return _in_words(name)


@cache
def _in_words(name: str) -> str:
    """Split the class name of a message into words: `append reply`."""
    return BETWEEN_WORDS.sub(" ", name).lower()
