"""The rows of the etcd scene.

- `members`, by machine: {answers, role, term, leader, size, in_use}, which `etcdctl endpoint status` prints
  too. Without `hides`, also {vote, votes, reaches, timeout, due} and {log, commit, behind}.
- `status`, "etcd": {leader, connected, quota, alarm, revision, elected, gap}.
- `entries`, by "index/term": see etcd_log.py. `revisions` and `snapshots`: see etcd_store.py.

Sizes are in bytes, instants and durations in microseconds.
"""

from typing import Any

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd import raft
from k8sarch.cluster.etcd.facts import ElectionStarted, LeaderElected, LeaderLost, machine_of
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.etcd.quiescence import ELECTION
from k8sarch.cluster.etcd.raft_log import RaftLog
from k8sarch.cluster.kernel.component import RUNNING
from k8sarch.cluster.kernel.facts import CableCut, LinkSlowed, MachineWentDown, ProcessFrozen, ProcessStopped
from k8sarch.cluster.kernel.journal import Journal
from k8sarch.explain.scenes.etcd_log import entry_row, is_replaced, log_on_disk, shown_indexes
from k8sarch.explain.scenes.etcd_store import REVISIONS_SHOWN, revision_rows, snapshot_rows
from k8sarch.explain.scenes.rows import Row, Tables

OUTAGES = (CableCut, LinkSlowed, MachineWentDown, ProcessFrozen, ProcessStopped)
CHAIN_MAX = 12  # changes to check between an election and its cause
SIZE_STEP = 100_000  # bytes. Sizes are rounded up, because every renewal of a Lease changes them.
IN_FLIGHT_MAX = 8  # entries that a connected follower may lack without being behind

Members = dict[str, EtcdMember]  # by machine


def tables(cluster: Cluster, focus: str, *, hides: bool) -> Tables:
    world = cluster.world
    names = [name for name, machine in world.machines.items() if "etcd" in machine.programs]
    members = {name: member for name in names if (member := world.process_as(f"{name}/etcd", EtcdMember))}
    if hides:
        members = {name: member for name, member in members.items() if answers_etcdctl(member)}
    reached = {name: reached_by(member, members) for name, member in members.items()}
    leader = working_leader(members, reached)
    rows = {name: public_row(members.get(name)) for name in names}
    status: Row = {
        "leader": leader,
        "connected": max(reached.values(), key=len, default=[]),
    }
    found: Tables = {"members": rows, "status": {"etcd": status}}
    if members:
        newest = max(members.values(), key=lambda member: member.applied)
        status["alarm"] = bool(newest.store.alarms)
        revisions = revision_rows(cluster, newest.store, REVISIONS_SHOWN if len(names) == 1 else 1)
        status |= {"quota": newest.quota, "revision": max(map(int, revisions), default=None)}
        found["snapshots"] = snapshot_rows(cluster, newest.store)
        if len(names) == 1 and not hides:
            found["revisions"] = revisions
    if hides:
        return found
    if leader:
        status |= election_of(world.journal, members[leader])
    for name, member in members.items():
        rows[name] |= election_row(member, members, reached[name])
    logs = {
        name: members[name].state.log if name in members else log_on_disk(world.machines[name])
        for name in names
    }
    found["entries"] = add_logs(rows, logs, reached.get(leader, []))
    return found


def answers_etcdctl(member: EtcdMember) -> bool:
    machine = member.machine
    return (
        member.alive == RUNNING
        and not machine.has_expired_certificate
        and machine.name not in member.world.links.cuts
    )


def reached_by(member: EtcdMember, members: Members) -> list[str]:
    """Return the members with which `member` can exchange messages now, including itself."""
    return [
        name
        for name, other in members.items()
        if member.alive == other.alive == RUNNING
        and member.knows(other.address)
        and (other is member or member.world.links.is_open(member.machine.name, name))
    ]


def working_leader(members: Members, reached: dict[str, list[str]]) -> str:
    """Return the leader that reaches a majority, or "". An isolated member may still act as leader."""
    leaders = [
        (member.state.term, name)
        for name, member in members.items()
        if member.state.role == raft.LEADER and len(reached[name]) >= member.state.quorum
    ]
    return max(leaders)[1] if leaders else ""


def public_row(member: EtcdMember | None) -> Row:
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


def election_row(member: EtcdMember, members: Members, reached: list[str]) -> Row:
    """`votes`: who has voted for this candidate. `due`: when its election timer expires, or None while
    heartbeats keep resetting it."""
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


def election_of(journal: Journal, leader: EtcdMember) -> Row:
    """Return when the leader was `elected`, and the `gap` since the previous one failed, if that is known."""
    elected = journal.find(leader.followed)
    if elected is None:
        return {}
    waiting = list(elected.because)
    for _ in range(CHAIN_MAX):
        change = journal.find(waiting.pop(0)) if waiting else None
        if change is None:
            continue
        if isinstance(change.fact, OUTAGES):
            return {"elected": elected.at, "gap": elected.at - change.at}
        if isinstance(change.fact, LeaderElected | ElectionStarted | LeaderLost):
            waiting += change.because
    return {"elected": elected.at}


def add_logs(rows: dict[str, Row], logs: dict[str, RaftLog], replicated_to: list[str]) -> dict[str, Row]:
    """Add to each member the keys of the shown entries in its `log`, those that will be `replaced`, the last
    of the shown indexes that is committed, and whether it is `behind`. Returns the entries."""
    newest = max(logs.values(), key=lambda log: (log.last_term, log.last_index, log.commit))
    indexes = shown_indexes(newest, list(logs.values()), is_stuck=not replicated_to)
    commit = max(log.commit for log in logs.values())
    entries: dict[str, Any] = {}
    for name, log in logs.items():
        # Compacted entries are in the member's snapshot, and are the same on all members.
        held = [
            (log if index > log.offset else newest).entry(index)
            for index in indexes
            if log.offset < index <= log.last_index
            or newest.offset < index <= min(log.offset, newest.last_index)
        ]
        keyed = {f"{entry.index}/{entry.term}": entry for entry in held}
        entries |= keyed
        rows[name] |= {
            "log": list(keyed),
            "replaced": [key for key, entry in keyed.items() if is_replaced(entry, newest)],
            "commit": max((index for index in indexes if index <= commit), default=0),
            "behind": newest.commit - log.last_index > (IN_FLIGHT_MAX if name in replicated_to else 0),
        }
    return {key: entry_row(entry) for key, entry in entries.items()}
