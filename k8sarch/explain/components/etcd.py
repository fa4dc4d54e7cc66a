"""The inside of etcd: every member's log, term and vote, what is committed and applied, what was dropped, and
which leader each member knows.

`view` adds `indexes` (a window of the log), `terms` (those in it) and `members` (leader first, the selected
member last): each {name, here, runs, cut, role, term, vote, commit, applied, last, cells, behind, coming,
reached, dropped}. A cell is {term, what, full, change, state} or None; its state is held or coming.

Source: Raft paper, figure 2 and section 5.3; etcd `raftpb`.
"""

from collections.abc import Mapping
from typing import Any

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd import raft
from k8sarch.cluster.etcd.facts import (
    ElectionStarted,
    EntryDropped,
    LeaderElected,
    LeaderLost,
    bytes_for_people,
    machine_of,
)
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.etcd.messages import AppendEntries, Entry
from k8sarch.cluster.etcd.raft_log import RaftLog
from k8sarch.cluster.kernel.component import FROZEN
from k8sarch.cluster.kernel.facts import CableCut, LinkSlowed, MachineWentDown, ProcessFrozen, ProcessStopped

from .entry_words import about
from .reference import unpowered

CELLS = 10  # indexes in the window
DROPS_SHOWN = 4
CHAIN_MAX = 12  # changes to check between an election and its cause
OUTAGES = (CableCut, LinkSlowed, MachineWentDown, ProcessFrozen, ProcessStopped)


def view(cluster: Cluster, address: str, last: int = 0) -> dict[str, Any]:
    """`last`: the last index of the window; 0 follows the newest entry."""
    world = cluster.world
    machine = address.partition("/")[0]
    names = [name for name in sorted(world.machines) if "etcd" in world.machines[name].programs]
    members = {name: world.process_as(f"{name}/etcd", EtcdMember) for name in names}
    leader = leader_of(cluster, members)
    running = [member for member in members.values() if member is not None]
    newest = max([member.state.log.last_index for member in running], default=0)
    end = max(min(last or newest, newest), min(newest, CELLS))
    indexes = list(range(max(end - CELLS + 1, 1), end + 1))
    order = sorted(
        names, key=lambda name: (members[name] is not leader or leader is None, name == machine, name)
    )
    rows = [member_row(cluster, name, members[name], leader, indexes, name == machine) for name in order]
    return {
        "title": f"etcd on {machine}",
        "facts": facts(cluster, members, leader, members[machine]),
        "believes": beliefs(cluster, members, leader),
        "absent": "" if running else unpowered(cluster, address),
        "indexes": indexes,
        "newest": newest,
        "terms": sorted({cell["term"] for row in rows for cell in [*row["cells"], *row["dropped"]] if cell}),
        "members": rows,
    }


def leader_of(cluster: Cluster, members: Mapping[str, EtcdMember | None]) -> EtcdMember | None:
    """Return the leader of the latest term. A member that is cut off may still believe that it leads."""
    leaders = [
        (member.state.term, name)
        for name, member in members.items()
        if member is not None and member.state.role == raft.LEADER
    ]
    return members[max(leaders)[1]] if leaders else None


def members_reached(cluster: Cluster, member: EtcdMember) -> int:
    """Count the members, including itself, that `member` can reach now."""
    world = cluster.world
    return 1 + sum(
        other is not None and other.alive != FROZEN and world.reaches(member.address, peer, None)
        for peer in member.state.peers
        for other in (world.process(peer),)
    )


def facts(
    cluster: Cluster,
    members: Mapping[str, EtcdMember | None],
    leader: EtcdMember | None,
    member: EtcdMember | None,
) -> list[list[str]]:
    """Return the line above the drawing: quorum, whether writes are possible, revision."""
    count = len(members)
    needed = count // 2 + 1
    heard = 0 if leader is None else members_reached(cluster, leader)
    writable = leader is not None and leader.alive != FROZEN and heard >= needed
    answer = "yes" if writable else "no"
    if writable and leader is not None and leader.store.alarms:
        answer = "only deletions"
    gap = last_gap(cluster, leader)
    since = f"was no for {gap / 1e6:.2f} s" if writable and gap else ""
    lines = [
        ["Quorum", f"{needed} of {count}", f"{heard} reached" if leader else "no leader"],
        ["Writable", answer, since],
    ]
    if member is not None:
        store = member.store
        lines += [
            ["Revision", str(store.revision), ""],
            ["Keys", str(len(store.live)), ""],
            ["Compacted", f"before {store.compacted}" if store.compacted else "nothing", ""],
            ["Database", bytes_for_people(store.size), f"of {bytes_for_people(member.quota)}"],
        ]
    return lines


def last_gap(cluster: Cluster, leader: EtcdMember | None) -> int:
    """Return how long there was no leader before `leader`; 0 if unknown. Starts at the event that stopped the
    previous leader."""
    journal = cluster.world.journal
    elected = None if leader is None else journal.find(leader.followed)
    if elected is None:
        return 0
    waiting, began = [elected.number], elected.at
    for _ in range(CHAIN_MAX):
        if not waiting:
            break
        found = journal.find(waiting.pop(0))
        if found is None:
            continue
        if isinstance(found.fact, OUTAGES):
            began = found.at
            break
        if isinstance(found.fact, LeaderElected | ElectionStarted | LeaderLost):
            waiting += found.because
    return elected.at - began


def member_row(
    cluster: Cluster,
    name: str,
    member: EtcdMember | None,
    leader: EtcdMember | None,
    indexes: list[int],
    here: bool,
) -> dict[str, Any]:
    """Return one member; see the module for its fields."""
    cut = name in cluster.world.links.cuts
    row: dict[str, Any] = {
        "name": name,
        "here": here,
        "runs": member is not None,
        "frozen": member is not None and member.alive == FROZEN,
        "cut": cut,
        "cells": [None] * len(indexes),
        "dropped": [],
    }
    if member is None:
        row["why"] = unpowered(cluster, f"{name}/etcd")
        return row
    state = member.state
    log = state.log
    lead = None if leader is None or leader is member else leader.state
    row |= {
        "role": state.role,
        "term": state.term,
        "vote": machine_of(state.vote),
        "follows": machine_of(state.leader),
        "commit": log.commit,
        "applied": member.applied,
        "last": log.last_index,
        "first": log.offset + 1,
        "compacted": log.offset,
    }
    conflict = conflicting(log, lead)
    if leader is not None and lead is not None:
        row |= lag(cluster, member, leader, (conflict or log.last_index + 1) - 1)
    row["cells"] = [cell(log, lead, index, conflict) for index in indexes]
    row["dropped"] = drops(cluster, member, conflict)
    return row


def lag(cluster: Cluster, member: EtcdMember, leader: EtcdMember, agreed: int) -> dict[str, Any]:
    """Return what a member lacks of the leader's log, what of that is on its way, and what the leader
    believes about the member (match, next, mode). `agreed`: the last index up to which both logs are the
    same."""
    coming = [
        message.entries[-1].index
        for _, _, sender, to, message, _, _ in cluster.world.under_way()
        if sender == leader.address
        and to == member.address
        and isinstance(message, AppendEntries)
        and message.entries
    ]
    found: dict[str, Any] = {
        "behind": leader.state.log.last_index - agreed,
        "coming": max([index - agreed for index in coming], default=0),
        "reached": cluster.world.reaches(leader.address, member.address, None),
        "leader": leader.machine.name,
    }
    progress = leader.state.progress.get(member.address)
    if progress is not None:
        found |= {"match": progress.match, "next": progress.next, "mode": progress.mode}
    return found


def conflicting(log: RaftLog, lead: raft.RaftState | None) -> int:
    """Return the first index at which this log and the leader's have different entries; 0 if they agree."""
    if lead is None:
        return 0
    first = max(log.commit, lead.log.offset, log.offset) + 1
    for index in range(first, min(log.last_index, lead.log.last_index) + 1):
        if log.term_at(index) != lead.log.term_at(index):
            return index
    return 0


def cell(log: RaftLog, lead: raft.RaftState | None, index: int, conflict: int) -> dict[str, Any] | None:
    """Return the cell at `index`: in this log, still to come from the leader, or None."""
    if log.offset < index <= log.last_index and not (conflict and index >= conflict):
        return entry_cell(log.entry(index), "held")
    if index <= log.offset:
        return {"term": 0, "what": "compacted", "full": "In the snapshot.", "change": 0, "state": "compacted"}
    if lead is not None and lead.log.offset < index <= lead.log.last_index:
        return entry_cell(lead.log.entry(index), "coming")
    return None


def entry_cell(entry: Entry, state: str) -> dict[str, Any]:
    """Return a cell of the log. `change`: the change that caused its proposal."""
    words = about(entry.command)
    return {
        "index": entry.index,
        "term": entry.term,
        "what": words["what"],
        "full": words["full"],
        "change": entry.because[0] if entry.because else 0,
        "state": state,
    }


def drops(cluster: Cluster, member: EtcdMember, conflict: int) -> list[dict[str, Any]]:
    """Return entries of this member that were never committed: those that it will drop, or has dropped, with
    the change that recorded it."""
    log = member.state.log
    if conflict:
        found = [entry_cell(log.entry(index), "going") for index in range(conflict, log.last_index + 1)]
        return found[:DROPS_SHOWN]
    if not member.state.dropped:
        return []
    recorded = [
        change
        for change in cluster.world.journal.backwards()
        if isinstance(change.fact, EntryDropped) and change.fact.member == member.address
    ]
    gone = []
    for entry in member.state.dropped:
        change = next((one for one in recorded if one.fact.first <= entry.index <= one.fact.last), None)
        if change is not None:
            gone.append(
                {
                    **entry_cell(entry, "dropped"),
                    "change": change.number,
                    "at": change.at,
                    "leader": machine_of(change.fact.leader),
                }
            )
    return gone[-DROPS_SHOWN:]


def beliefs(
    cluster: Cluster, members: Mapping[str, EtcdMember | None], leader: EtcdMember | None
) -> list[dict[str, Any]]:
    """Return which leader each member knows, in which term, and whether that is wrong."""
    so = "nobody" if leader is None else f"{leader.machine.name} in term {leader.state.term}"
    rows = []
    for name, member in members.items():
        if member is None:
            continue
        state = member.state
        who = machine_of(state.leader)
        believed = f"{who} in term {state.term}" if who else f"nobody in term {state.term}"
        differs = believed != so and not (leader is None and not who)
        rows.append(
            {"what": f"etcd on {name}, who leads", "so": so, "believed": believed, "differs": differs}
        )
    return rows
