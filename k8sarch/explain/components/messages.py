"""Messages between programs as rows of a sequence diagram.

Raft's messages have the names of etcd (raftpb), which also appear in its logs.
"""

import re
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from k8sarch.cluster.apiserver import messages as api
from k8sarch.cluster.cni import packets
from k8sarch.cluster.etcd import messages as etcd
from k8sarch.cluster.etcd.messages import PreVoteReply, VoteReply
from k8sarch.cluster.kernel.clock import Instant
from k8sarch.cluster.kernel.component import ConnectionClosed, ConnectionRefused
from k8sarch.cluster.kernel.journal import Causes
from k8sarch.cluster.kernel.world import WireRecord
from k8sarch.cluster.runtime import messages as runtime

from ..replies import SequenceMessage
from .entry_words import describe_entry, describe_request, short_name

KINDS = ("raft", "request", "response", "watch", "probe", "traffic")
BETWEEN_WORDS = re.compile(r"(?<=[a-z])(?=[A-Z])")


class Message(NamedTuple):
    """One message from the world's `wire`. `number` distinguishes messages with the same sender, receiver and
    instant."""

    sent: Instant
    arrives: Instant
    sender: str
    to: str
    content: Any
    outcome: str
    because: Causes
    number: int

    @property
    def id(self) -> str:
        """Identifies the message; the same in every replay."""
        return f"{self.sent}:{self.sender}:{self.to}:{self.number}"


def numbered(wire: Iterable[WireRecord], counts: dict[tuple[int, str, str], int]) -> list[Message]:
    """Convert entries of the world's `wire` to messages with numbers. `counts` is passed from call to
    call."""
    messages = []
    for entry in wire:
        sent, arrives, sender, to, content, outcome, because = entry
        key = (sent, sender, to)
        number = counts.get(key, 0)
        counts[key] = number + 1
        messages.append(Message(sent, arrives, sender, to, content, outcome, because, number))
    return messages


def row(message: Message) -> SequenceMessage:
    return {
        "id": message.id,
        "sent": message.sent,
        "arrives": message.arrives,
        "from": message.sender,
        "to": message.to,
        "kind": kind_of(message.content),
        "outcome": message.outcome,
        "message": describe(message.content),
        "because": message.because[0] if message.because else 0,
    }


def kind_of(content: object) -> str:
    """Return one of KINDS."""
    kind = KIND_OF.get(type(content))
    if kind is not None:
        return kind
    return "response" if type(content).__name__.endswith(RESPONSE_SUFFIXES) else "request"


RESPONSE_SUFFIXES = (
    *("Reply", "Response", "Answer", "Running", "Exited", "Gone", "Present", "Layers", "Ready", "List"),
    *("Refused", "Opened", "Closed", "Backend"),
)
RAFT = (
    etcd.PreVoteRequest,
    etcd.PreVoteReply,
    etcd.VoteRequest,
    etcd.VoteReply,
    etcd.TimeoutNow,
    etcd.Heartbeat,
    etcd.HeartbeatReply,
    etcd.AppendEntries,
    etcd.AppendReply,
    etcd.InstallSnapshot,
    etcd.Forward,
    etcd.ReadIndexRequest,
    etcd.ReadIndexReply,
)
KIND_OF: dict[type, str] = {
    **dict.fromkeys(RAFT, "raft"),
    api.WatchEvents: "watch",
    api.WatchEnded: "watch",
    etcd.WatchResponse: "watch",
    etcd.WatchCreated: "watch",
    etcd.WatchCancelled: "watch",
    **dict.fromkeys((api.Ping, api.Pong, api.ReadyCheck, api.Readiness), "probe"),
    **dict.fromkeys((runtime.Probe, runtime.ProbeResult, runtime.Status, runtime.Ready), "probe"),
    **dict.fromkeys((packets.HealthCheck, packets.HealthAnswer), "probe"),
    **dict.fromkeys((packets.Question, packets.Answer), "traffic"),
}


def describe(content: object) -> str:
    """Describe a message in a line."""
    describer = DESCRIBERS.get(type(content))
    return describer(content) if describer is not None else describe_generic(content)


def describe_generic(content: Any) -> str:
    """Return the name of a message in words, with its first text field: "stop container, pod shop/web-x"."""
    name = BETWEEN_WORDS.sub(" ", type(content).__name__).lower()
    for field in getattr(content, "__match_args__", ()):
        value = getattr(content, field)
        if isinstance(value, str) and value and field != "id":
            return f"{name}, {field} {value[:60]}"
    return name


def describe_append(message: etcd.AppendEntries) -> str:
    after = f"after {message.previous_index} of term {message.previous_term}"
    if not message.entries:
        return f"MsgApp, no entry, {after}"
    first, last = message.entries[0], message.entries[-1]
    if first is last:
        return f"MsgApp {first.index} {describe_entry(first.command)}, term {first.term}"
    return f"MsgApp {first.index} to {last.index}, {after}"


def describe_append_reply(message: etcd.AppendReply) -> str:
    if message.accepted:
        return f"MsgAppResp: has all up to {message.index}"
    return f"MsgAppResp: refused, entry {message.index} is not the leader's; try after {message.hint_index}"


def yes(message: PreVoteReply | VoteReply) -> str:
    return "yes" if message.granted else "no"


def request(message: api.Request) -> str:
    where = "/".join(filter(None, (message.resource, message.namespace, message.name, message.subresource)))
    return f"{message.verb} {where}"


def response(message: api.Response) -> str:
    body = message.body or {}
    if body.get("kind") == "Status" and message.code >= 400:
        return f"{message.code} {body.get('reason', '')}"
    items = body.get("items")
    if items is not None:
        return f"{message.code}, {len(items)} items"
    version = body.get("metadata", {}).get("resourceVersion")
    return f"{message.code}{f', rev {version}' if version else ''}"


def describe_watch_events(message: api.WatchEvents) -> str:
    kind, document, _ = message.events[-1]
    if kind == "ERROR":
        return f"ERROR {document.get('reason', '')}"
    metadata = document.get("metadata", {})
    name = "/".join(filter(None, (metadata.get("namespace"), metadata.get("name"))))
    summary = f"{kind} {document.get('kind', '').lower()} {name}".rstrip()
    return summary if len(message.events) == 1 else f"{len(message.events)} events, last {summary}"


def describe_etcd_events(message: etcd.WatchResponse) -> str:
    if not message.events:
        return f"progress: nothing up to rev {message.revision} is missing"
    event = message.events[0]
    more = f" and {len(message.events) - 1} more" if len(message.events) > 1 else ""
    return f"{event.kind} {short_name(event.key_value.key)}{more}, rev {message.revision}"


def question(message: packets.Question) -> str:
    return f"request to {message.service}" + (f", pod {message.endpoint.pod}" if message.endpoint.pod else "")


def answer(message: packets.Answer) -> str:
    return f"failed: {message.failure.why}" if message.failure else "answered"


DESCRIBERS: dict[type, Callable[[Any], str]] = {
    etcd.PreVoteRequest: lambda message: f"MsgPreVote, would-be term {message.term}",
    etcd.PreVoteReply: lambda message: f"MsgPreVoteResp: {yes(message)}",
    etcd.VoteRequest: lambda message: (
        f"MsgVote, term {message.term}, last {message.last_log_index} of term {message.last_log_term}"
    ),
    etcd.VoteReply: lambda message: f"MsgVoteResp: {yes(message)}",
    etcd.TimeoutNow: lambda message: f"MsgTimeoutNow, term {message.term}",
    etcd.Heartbeat: lambda message: f"MsgHeartbeat, term {message.term}",
    etcd.HeartbeatReply: lambda message: f"MsgHeartbeatResp, term {message.term}",
    etcd.AppendEntries: describe_append,
    etcd.AppendReply: describe_append_reply,
    etcd.InstallSnapshot: lambda message: f"MsgSnap, everything up to {message.snapshot.index}",
    etcd.Forward: lambda message: f"MsgProp {describe_entry(message.command)}",
    etcd.ReadIndexRequest: lambda message: "MsgReadIndex: up to where may I read?",
    etcd.ReadIndexReply: lambda message: f"MsgReadIndexResp: up to {message.index}",
    etcd.Range: lambda message: f"Range {describe_request(message)}",
    etcd.RangeReply: lambda message: (
        f"{message.count} key{'' if message.count == 1 else 's'}, rev {message.revision}"
    ),
    etcd.Txn: lambda message: f"Txn {describe_request(message)}",
    etcd.TxnReply: lambda message: (
        f"done, rev {message.revision}" if message.succeeded else "not done: its condition does not hold"
    ),
    etcd.WatchResponse: describe_etcd_events,
    etcd.WatchCreated: lambda message: f"watch {message.watch_id} begins, rev {message.revision}",
    etcd.WatchCancelled: lambda message: f"watch {message.watch_id} ends: {message.why}",
    etcd.Refused: lambda message: message.why,
    api.Request: request,
    api.Response: response,
    api.WatchEvents: describe_watch_events,
    api.Ping: lambda message: "PING",
    api.Pong: lambda message: "PING, acknowledged",
    api.ReadyCheck: lambda message: "GET /readyz",
    api.Readiness: lambda message: f"{message.code}{f' {message.failed}' if message.failed else ''}",
    packets.Question: question,
    packets.Answer: answer,
    ConnectionClosed: lambda message: "connection closed",
    ConnectionRefused: lambda message: "connection refused",
}
