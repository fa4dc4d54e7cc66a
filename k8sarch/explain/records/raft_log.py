"""The newest log entries of an etcd member, and how far they are committed and applied."""

from k8sarch.cluster.apiserver.storage import ROOT, writer_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.etcd.messages import Command, Delete, Entry, Put, Txn

from ..components.entry_words import describe_entry
from ..components.reference import address_of
from ..replies import AbsentView, RaftLogEntry, RaftRecord

WINDOW = 60


def view(cluster: Cluster, of: str, before: int = 0) -> RaftRecord | AbsentView:
    """Return the entries of the member `of`, or of the first member, before the index `before`."""
    members = [
        f"components/{name}/etcd"
        for name, machine in cluster.world.machines.items()
        if "etcd" in machine.programs
    ]
    address = address_of(cluster, of if of in members else members[0])
    member = cluster.world.process_as(address, EtcdMember)
    title, reference = f"Raft log of etcd on {address.partition('/')[0]}", f"components/{address}"
    if member is None:
        reason = "This member does not run. What it had written is on its disk."
        return {"title": title, "of": reference, "choices": members, "absent": reason}
    state, log = member.state, member.state.log
    last = min(before - 1, log.last_index) if before else log.last_index
    first = max(last - WINDOW + 1, log.offset + 1)
    entries = [row(log.entry(index), log.commit, member.applied) for index in range(last, first - 1, -1)]
    return {
        "title": title,
        "of": reference,
        "choices": members,
        "facts": f"{state.role}, term {state.term}, committed {log.commit}, applied {member.applied}",
        "entries": entries,
        "more": first > log.offset + 1,
        "offset": log.offset,
    }


def row(entry: Entry, commit: int, applied: int) -> RaftLogEntry:
    """Return one entry."""
    what, by = describe_command(entry.command)
    return {
        "index": entry.index,
        "term": entry.term,
        "what": what,
        "by": by,
        "state": "applied"
        if entry.index <= applied
        else "committed"
        if entry.index <= commit
        else "appended",
        "change": entry.because[0] if entry.because else None,
    }


def describe_command(command: Command | None) -> tuple[str, str]:
    """Return what an entry changes, and who wrote it."""
    if command is None:
        return "empty: the first entry of a new leader", ""
    request = command.request
    if not isinstance(request, Txn):
        sentence = describe_entry(command)["full"]
        return sentence[0].lower() + sentence[1:-1], ""
    parts, by = [], ""
    for operation in request.success:
        if isinstance(operation, Put):
            parts.append(f"put {operation.key.removeprefix(ROOT)}")
            by = by or writer_of(operation.value)
        elif isinstance(operation, Delete):
            parts.append(f"delete {operation.key.removeprefix(ROOT)}")
    return ", ".join(parts) or "reads only", by
