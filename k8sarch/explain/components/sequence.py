"""A sequence diagram of the messages between programs and the events that affected them."""

from collections import Counter
from operator import itemgetter

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd import raft
from k8sarch.cluster.etcd.facts import LeaderElected, LeaderSteppedDown
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.kernel.clock import Instant, seconds
from k8sarch.cluster.kernel.facts import CableCut, CableJoined

from ..replies import Lifeline, SequenceBand, SequenceMark, SequenceMessage, SequenceView
from . import messages as wire
from .link import ends_of, touches
from .marks import list_marks
from .messages import Message
from .reference import address_of

WINDOW = seconds(10)  # how far back a diagram goes
ROWS_MAX = 48
PEERS_MAX = 3  # lifelines beside the program itself, unless the user chooses
LINES_MAX = 8


def between(
    cluster: Cluster, of: str, lines: tuple[str, ...], kinds: tuple[str, ...], messages: list[Message]
) -> SequenceView:
    """Return the view of the messages between the lifelines `lines`, or the default ones for `of`. `kinds`
    limits the messages if it is not empty. Raises UnknownPlace."""
    lines = lines or default_lifelines(cluster, of, messages)
    exchanged = messages_among(messages, lines)
    counts = Counter(wire.kind_of(message.content) for message in exchanged)
    selected = [message for message in exchanged if not kinds or wire.kind_of(message.content) in kinds]
    since = min([cluster.now - WINDOW, *(message.sent for message in selected[-ROWS_MAX:])])
    subject = of.removeprefix("components/")
    return {
        "title": "Messages",
        "facts": [
            ("Kept", f"{len(exchanged)} messages", ""),
            (
                "First",
                f"at {min([message.sent for message in exchanged], default=cluster.now) / 1e6:.1f} s",
                "",
            ),
        ],
        "choices": choices(cluster),
        "kinds": {kind: counts.get(kind, 0) for kind in wire.KINDS},
        "lifelines": [describe_lifeline(line, is_subject=line == subject) for line in lines],
        "rows": list_rows(cluster, lines, selected, since),
        "bands": list_bands(cluster, since, lines),
        "since": since,
    }


def busiest_programs(messages: list[Message]) -> tuple[str, ...]:
    """Return the programs that sent or received the most messages, in order."""
    counts = Counter([line for message in messages for line in (message.sender, message.to)])
    return tuple(sorted(sorted(counts, key=lambda line: (-counts[line], line))[:LINES_MAX]))


def messages_among(messages: list[Message], lines: tuple[str, ...]) -> list[Message]:
    """Return the messages with both ends among the lifelines."""
    return [message for message in messages if message.sender in lines and message.to in lines]


def members_in_order(cluster: Cluster, address: str) -> tuple[str, ...]:
    """Return all members of etcd, with the selected one first and the leader in the middle. So no message
    between leader and follower crosses a third lifeline."""
    machines = cluster.world.machines
    members = [f"{name}/etcd" for name in sorted(machines) if "etcd" in machines[name].programs]
    terms = {
        name: member.state.term
        for name in members
        if (member := cluster.world.process_as(name, EtcdMember)) and member.state.role == raft.LEADER
    }
    leader = max(terms, key=terms.__getitem__, default=address)
    others = [name for name in members if name not in (address, leader)]
    if leader == address:
        half = (len(others) + 1) // 2
        return (*others[:half], address, *others[half:])
    half = (len(others)) // 2
    return (address, *others[:half], leader, *others[half:])


def peers_of(address: str, messages: list[Message]) -> tuple[str, ...]:
    """Return the programs that a program talked to most, starting with those on its own machine."""
    counts = Counter(message.to if message.sender == address else message.sender for message in messages)
    machine = address.partition("/")[0]
    best = sorted(counts, key=lambda peer: (-counts[peer], peer))[:PEERS_MAX]
    return tuple(sorted(best, key=lambda peer: (not peer.startswith(f"{machine}/"), peer)))


def default_lifelines(cluster: Cluster, of: str, messages: list[Message]) -> tuple[str, ...]:
    """Return the default lifelines for a reference. Raises UnknownPlace."""
    if of.startswith("links/"):
        ends = ends_of(cluster, of)
        return busiest_programs(
            [message for message in messages if touches(message.sender, message.to, ends)]
        )
    address = address_of(cluster, of)
    if address.endswith("/etcd"):
        return members_in_order(cluster, address)
    own_messages = [message for message in messages if address in (message.sender, message.to)]
    return (address, *peers_of(address, own_messages))


def choices(cluster: Cluster) -> list[str]:
    """Return every program that can be a lifeline."""
    machines = cluster.world.machines
    return [f"{name}/{program}" for name in machines for program in machines[name].programs]


def list_rows(
    cluster: Cluster, lines: tuple[str, ...], messages: list[Message], since: Instant
) -> list[SequenceMessage | SequenceMark]:
    """Return the last ROWS_MAX messages and marks on the lifelines. At one instant, marks come first."""
    recent = [message for message in messages if message.sent >= since]
    timed: list[tuple[Instant, SequenceMessage | SequenceMark]] = []
    timed += [(mark["at"], mark) for mark in list_marks(cluster, since, lines)]
    timed += [(message.sent, wire.row(message)) for message in recent[-ROWS_MAX:]]
    timed.sort(key=itemgetter(0))
    return [row for _at, row in timed[-ROWS_MAX:]]


def describe_lifeline(address: str, *, is_subject: bool) -> Lifeline:
    machine, _, program = address.partition("/")
    return {"address": address, "name": machine, "program": program, "here": is_subject}


def list_bands(cluster: Cluster, since: Instant, lines: tuple[str, ...]) -> list[SequenceBand]:
    """Return when each program led, and when its cable was cut."""
    bands: list[SequenceBand] = []
    recent = []
    for change in cluster.world.journal.backwards():
        if change.at >= since:
            recent.append(change)
        elif not change.fact.routine:
            break
    recent.reverse()
    for line in lines:
        machine = line.partition("/")[0]
        open_cut = since
        open_lead: tuple[Instant, int] | None = None
        had_cut = False
        for change in recent:
            fact = change.fact
            if isinstance(fact, CableCut) and fact.machine == machine:
                open_cut, had_cut = change.at, True
            elif isinstance(fact, CableJoined) and fact.machine == machine:
                bands.append({"on": line, "from": open_cut, "to": change.at, "kind": "cut", "term": 0})
                open_cut, had_cut = change.at, False
            elif isinstance(fact, LeaderElected) and fact.member == line:
                open_lead = (change.at, fact.term)
            elif isinstance(fact, LeaderSteppedDown) and fact.member == line:
                start = open_lead[0] if open_lead else since
                bands.append({"on": line, "from": start, "to": change.at, "kind": "leads", "term": fact.term})
                open_lead = None
        member = cluster.world.process_as(line, EtcdMember)
        if machine in cluster.world.links.cuts:
            bands.append(
                {"on": line, "from": open_cut if had_cut else since, "to": None, "kind": "cut", "term": 0}
            )
        if line.endswith("/etcd") and member is not None and member.state.role == raft.LEADER:
            start = open_lead[0] if open_lead else since
            bands.append({"on": line, "from": start, "to": None, "kind": "leads", "term": member.state.term})
    return bands
