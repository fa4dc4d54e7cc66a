"""Selects and describes the Raft log entries that the etcd scene shows.

Renewals of Leases and writes of Events are left out. They never stop, and would push everything else out of
view within seconds.
"""

from collections.abc import Iterator
from itertools import islice
from typing import TypedDict

from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.apiserver.storage import FOLDERS, ROOT, parse_key, writer_of
from k8sarch.cluster.etcd.data_directory import LOG_FILE, log_in
from k8sarch.cluster.etcd.messages import (
    Alarm,
    Compact,
    Delete,
    Entry,
    Get,
    MemberChange,
    Put,
    Txn,
)
from k8sarch.cluster.etcd.raft_log import RaftLog
from k8sarch.cluster.kernel.machine import Machine

ENTRIES_SHOWN = 10
ROUTINE = (FOLDERS["leases"], FOLDERS["events"], FOLDERS["endpoints"])


class EtcdObject(TypedDict):
    """The object that is stored under a key of etcd."""

    kind: str
    name: str
    key: str  # such as "shop/web"


class LogEntryRow(TypedDict):
    index: int
    term: int
    change: int  # that caused it, or 0
    verb: str  # that of a write, or "empty" (a leader's first entry), "compact", "raise", "disarm", "member"


class LogWriteRow(LogEntryRow):
    """An entry that writes an object, with the fields of `EtcdObject`."""

    kind: str
    name: str
    key: str


def read_log_from_disk(machine: Machine) -> RaftLog:
    """Return the log that a stopped member will load when it starts."""
    file = machine.disk.files.get(LOG_FILE)
    return log_in(file.synced if file else [])


def choose_indexes(newest: RaftLog, logs: list[RaftLog], *, is_stuck: bool) -> list[int]:
    """Return the last indexes that are worth showing. A routine entry counts if the `newest` log has another
    one in its place, or if it cannot be committed because the cluster `is_stuck`."""
    notable = (entry.index for entry in reversed(newest.entries) if not is_routine(entry))
    indexes = set(islice(notable, ENTRIES_SHOWN))
    for log in logs:
        indexes.update(
            entry.index
            for entry in islice(uncommitted_entries(log), 2)
            if (is_stuck and entry.index > newest.commit) or is_replaced(entry, newest)
        )
    return sorted(indexes)[-ENTRIES_SHOWN:]


def uncommitted_entries(log: RaftLog) -> Iterator[Entry]:
    return map(log.entry, range(max(log.commit, log.offset) + 1, log.last_index + 1))


def is_replaced(entry: Entry, newest: RaftLog) -> bool:
    """Whether the `newest` log has an entry of another term at this index."""
    return newest.term_at(entry.index) not in (None, entry.term)


def is_routine(entry: Entry) -> bool:
    request = entry.command and entry.command.request
    if isinstance(request, Txn):
        return main_operation(request).key.startswith(ROUTINE)
    return isinstance(request, Alarm) and request.action == "list"


def main_operation(request: Txn) -> Put | Delete | Get:
    """Return the operation on the object itself, ignoring the allocation of addresses and ports."""
    for operation in request.success:
        if not isinstance(operation, Get) and parse_key(operation.key):
            return operation
    return (request.success or request.failure)[0]


def identify_object(key: str) -> EtcdObject:
    plural, name = parse_key(key) or ("key", key.removeprefix(ROOT))
    kind = BY_PLURAL[plural].kind if plural in BY_PLURAL else plural.partition(".")[0]
    return {"kind": kind, "name": name.rpartition("/")[2] or key, "key": name}


def classify_write(key: str, value: object, *, is_new: bool) -> str:
    """Return what a write does to an object: create, bind, update, terminate or delete.
    The verb for other values is put."""
    if not isinstance(value, dict):
        return "delete" if value is None else "put"
    if is_new:
        return "create"
    if value.get("metadata", {}).get("deletionTimestamp"):
        return "terminate"
    is_scheduler = key.startswith(FOLDERS["pods"]) and writer_of(value) == "system:kube-scheduler"
    return "bind" if is_scheduler and value["spec"].get("nodeName") else "update"


def build_entry_row(entry: Entry) -> LogEntryRow | LogWriteRow:
    change = entry.because[0] if entry.because else 0
    row: LogEntryRow = {"index": entry.index, "term": entry.term, "change": change, "verb": "empty"}
    if entry.command is None:
        return row
    request = entry.command.request
    if isinstance(request, Compact):
        return {**row, "verb": "compact"}
    if isinstance(request, Alarm):
        return {**row, "verb": request.action}
    if isinstance(request, MemberChange):
        return {**row, "verb": "member"}
    operation = main_operation(request)
    is_new = any(compare.key == operation.key and compare.value == 0 for compare in request.compares)
    value = operation.value if isinstance(operation, Put) else None
    row["verb"] = classify_write(operation.key, value, is_new=is_new)
    write: LogWriteRow = {**row, **identify_object(operation.key)}
    return write
