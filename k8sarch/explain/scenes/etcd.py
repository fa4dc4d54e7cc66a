"""The rows of the etcd scene: the members, their logs, and the stored keys."""

from typing import NotRequired, TypedDict

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd import raft
from k8sarch.cluster.etcd.facts import ElectionStarted, LeaderElected, LeaderLost, machine_of
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.etcd.messages import Entry
from k8sarch.cluster.etcd.quiescence import ELECTION
from k8sarch.cluster.etcd.raft_log import RaftLog
from k8sarch.cluster.kernel.component import RUNNING
from k8sarch.cluster.kernel.facts import CableCut, LinkSlowed, MachineWentDown, ProcessFrozen, ProcessStopped
from k8sarch.cluster.kernel.journal import Journal
from k8sarch.explain.scenes.etcd_log import (
    LogEntryRow,
    LogWriteRow,
    build_entry_row,
    choose_indexes,
    is_replaced,
    read_log_from_disk,
)
from k8sarch.explain.scenes.etcd_store import (
    RevisionRow,
    SnapshotRow,
    build_revision_rows,
    build_snapshot_rows,
)

OUTAGES = (CableCut, LinkSlowed, MachineWentDown, ProcessFrozen, ProcessStopped)
CHAIN_MAX = 12  # changes to check between an election and its cause
SIZE_STEP = 100_000  # bytes. Sizes are rounded up, because every renewal of a Lease changes them.
IN_FLIGHT_MAX = 8  # entries that a connected follower may lack without being behind

Members = dict[str, EtcdMember]  # by machine


class MemberRow(TypedDict, total=False):
    answers: bool
    # If it answers, what `etcdctl endpoint status` prints:
    role: str
    term: int
    leader: str  # the machine of the member that it follows
    size: int  # of its database file, in bytes
    in_use: int
    # If it runs, and the cluster hides nothing:
    vote: str  # the machine that it has voted for
    votes: list[str]  # the machines that have voted for it
    reaches: list[str]
    timeout: int  # of its election timer
    due: int | None  # when that timer expires; None while heartbeats keep resetting it
    # If the cluster hides nothing:
    log: list[str]  # the keys of the shown entries that it has
    replaced: list[str]  # those of them that the leader will overwrite
    commit: int  # the last of the shown indexes that is committed
    behind: bool


class EtcdStatusRow(TypedDict):
    leader: str  # the machine of the leader that reaches a majority, or ""
    connected: list[str]  # the largest group of members that one of them reaches
    alarm: NotRequired[bool]
    quota: NotRequired[int]  # in bytes
    elected: NotRequired[int]  # when the leader was elected
    gap: NotRequired[int]  # from the failure of the previous leader to that election


class EtcdTables(TypedDict, total=False):
    members: dict[str, MemberRow]  # by machine
    status: dict[str, EtcdStatusRow]  # one row, "etcd"
    entries: dict[str, LogEntryRow | LogWriteRow]  # by "index/term"
    revisions: dict[str, RevisionRow]  # by number; only for a single member
    snapshots: dict[str, SnapshotRow]  # one row, "newest"


def build_tables(cluster: Cluster, focus: str, *, hides: bool) -> EtcdTables:
    world = cluster.world
    names = [name for name, machine in world.machines.items() if "etcd" in machine.programs]
    members = {name: member for name in names if (member := world.process_as(f"{name}/etcd", EtcdMember))}
    if hides:
        members = {name: member for name, member in members.items() if answers_etcdctl(member)}
    reached = {name: find_reachable_members(member, members) for name, member in members.items()}
    leader = find_working_leader(members, reached)
    rows = {name: describe_endpoint_status(members.get(name)) for name in names}
    status: EtcdStatusRow = {
        "leader": leader,
        "connected": max(reached.values(), key=len, default=[]),
    }
    tables: EtcdTables = {"members": rows, "status": {"etcd": status}}
    if members:
        newest = max(members.values(), key=lambda member: member.applied)
        status["alarm"] = bool(newest.store.alarms)
        status["quota"] = newest.quota
        tables["snapshots"] = build_snapshot_rows(cluster, newest.store)
        if len(names) == 1 and not hides:
            tables["revisions"] = build_revision_rows(cluster, newest.store)
    if hides:
        return tables
    if leader:
        add_election(status, world.journal, members[leader])
    for name, member in members.items():
        rows[name] |= describe_election_state(member, members, reached[name])
    logs = {
        name: members[name].state.log if name in members else read_log_from_disk(world.machines[name])
        for name in names
    }
    tables["entries"] = add_logs(rows, logs, reached.get(leader, []))
    return tables


def answers_etcdctl(member: EtcdMember) -> bool:
    machine = member.machine
    return (
        member.alive == RUNNING
        and not machine.has_expired_certificate
        and machine.name not in member.world.links.cuts
    )


def find_reachable_members(member: EtcdMember, members: Members) -> list[str]:
    """Return the members with which `member` can exchange messages now, including itself."""
    return [
        name
        for name, other in members.items()
        if member.alive == other.alive == RUNNING
        and member.knows(other.address)
        and (other is member or member.world.links.is_open(member.machine.name, name))
    ]


def find_working_leader(members: Members, reached: dict[str, list[str]]) -> str:
    """Return the leader that reaches a majority, or "". An isolated member may still act as leader."""
    leaders = [
        (member.state.term, name)
        for name, member in members.items()
        if member.state.role == raft.LEADER and len(reached[name]) >= member.state.quorum
    ]
    return max(leaders)[1] if leaders else ""


def describe_endpoint_status(member: EtcdMember | None) -> MemberRow:
    if member is None:
        return {"answers": False}
    state, store = member.state, member.store
    return {
        "answers": True,
        "role": state.role,
        "term": state.term,
        "leader": machine_of(state.leader),
        "size": -(-store.size // SIZE_STEP) * SIZE_STEP,
        "in_use": -(-store.in_use // SIZE_STEP) * SIZE_STEP,
    }


def describe_election_state(member: EtcdMember, members: Members, reached: list[str]) -> MemberRow:
    state = member.state
    followed = machine_of(state.leader)
    hears_leader = (
        followed in reached
        and members[followed].state.role == raft.LEADER
        and member.world.now - state.heard_at <= 3 * raft.HEARTBEAT_PERIOD
    )
    return {
        "vote": machine_of(state.vote),
        "votes": [machine_of(voter) for voter, granted in state.votes.items() if granted],
        "reaches": reached,
        "timeout": member.timeout,
        "due": None if hears_leader or member.alive != RUNNING else member.due(ELECTION),
    }


def add_election(status: EtcdStatusRow, journal: Journal, leader: EtcdMember) -> None:
    """Add `elected` and `gap` to the status, as far as the journal still knows them."""
    elected = journal.find(leader.followed)
    if elected is None:
        return
    status["elected"] = elected.at
    causes = list(elected.because)
    for _ in range(CHAIN_MAX):
        change = journal.find(causes.pop(0)) if causes else None
        if change is None:
            continue
        if isinstance(change.fact, OUTAGES):
            status["gap"] = elected.at - change.at
            return
        if isinstance(change.fact, LeaderElected | ElectionStarted | LeaderLost):
            causes += change.because


def add_logs(
    rows: dict[str, MemberRow], logs: dict[str, RaftLog], replicated_to: list[str]
) -> dict[str, LogEntryRow | LogWriteRow]:
    """Add the state of its log to the row of each member. Return the rows of the shown entries."""
    newest = max(logs.values(), key=lambda log: (log.last_term, log.last_index, log.commit))
    indexes = choose_indexes(newest, list(logs.values()), is_stuck=not replicated_to)
    commit = max(log.commit for log in logs.values())
    entries: dict[str, Entry] = {}
    for name, log in logs.items():
        # Compacted entries are in the member's snapshot, and are the same on all members.
        log_entries = [
            (log if index > log.offset else newest).entry(index)
            for index in indexes
            if log.offset < index <= log.last_index
            or newest.offset < index <= min(log.offset, newest.last_index)
        ]
        keyed = {f"{entry.index}/{entry.term}": entry for entry in log_entries}
        entries |= keyed
        rows[name] |= {
            "log": list(keyed),
            "replaced": [key for key, entry in keyed.items() if is_replaced(entry, newest)],
            "commit": max((index for index in indexes if index <= commit), default=0),
            "behind": newest.commit - log.last_index > (IN_FLIGHT_MAX if name in replicated_to else 0),
        }
    return {key: build_entry_row(entry) for key, entry in entries.items()}
