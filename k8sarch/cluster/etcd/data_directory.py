"""The data directory of a member, and the files of snapshots.

A database is too large for the file system of a machine. So its file holds only a label, which can be copied
and moved like any text, and the records are on the disk of the machine that wrote them. The label in the
directory of a member stands for its log. When it is copied, the copy keeps the present records, and the
member gets a new label.

Source: etcd.io, "etcd persistent storage files".

Simplified: the file of a database or snapshot is only a few bytes long. A cluster keeps the last six
snapshots and unused data directories, and older ones become unreadable. A data directory that is copied
straight to another machine has the content that it has when its member next starts.
"""

import re
from collections.abc import Iterator
from typing import Any

from ..kernel.cost import charge
from ..kernel.files import Files
from ..kernel.machine import Machine
from ..kernel.world import World
from .membership import Identity
from .messages import Snapshot, Txn
from .mvcc import Store
from .plan import LogBegin
from .plan import Store as StoreEntries
from .raft_log import RaftLog

LOG_FILE = "log"
DATABASE = "member/snap/db"
WAL = "member/wal/0000000000000000-0000000000000000.wal"
LABEL = re.compile(r"bbolt (?P<kind>database|snapshot) (?P<machine>\S{1,40}) (?P<number>[0-9]{8})\n")
COPIES_MAX = 6


def label_of(machine: str, number: int, kind: str = "database") -> str:
    return f"bbolt {kind} {machine} {number:08}\n"


def is_snapshot(label: str) -> bool:
    return label.startswith("bbolt snapshot ")


def why_unreadable(label: str) -> str:
    if LABEL.fullmatch(label):
        return f"[simulated] A cluster keeps only its last {COPIES_MAX} snapshots and copies of the database."
    return "invalid database"


def prepared_directory(machine: str, path: str) -> dict[str, str]:
    """Return the files with which a member of a prepared cluster starts."""
    return {f"{path}/{DATABASE}": label_of(machine, 0), f"{path}/{WAL}": ""}


def current_label(machine: Machine) -> str:
    """Return the label that stands for the log on this machine."""
    return label_of(machine.name, machine.world.milestones.get(f"database of {machine.name}", 0))


def next_number(world: World) -> int:
    number = world.milestones["databases"] = world.milestones.get("databases", 0) + 1
    return number


def count_files(world: World, label: str) -> int:
    """Return how many files of all machines have this label."""
    return sum(list(each.root.contents.values()).count(label) for each in world.machines.values())


def copies(world: World) -> Iterator[tuple[int, str, Machine]]:
    """Yield age (as an ascending number), label and machine of the records that are kept."""
    for machine in world.machines.values():
        for name in machine.disk.files:
            if LABEL.fullmatch(name):
                yield world.milestones[name], name, machine


def keep_copy(machine: Machine, label: str, records: list[Any]) -> None:
    """Keep records under a label. To make room, drop the oldest, and first the deleted directories."""
    world = machine.world
    kept = sorted(
        copies(world), key=lambda each: (is_snapshot(each[1]) or count_files(world, each[1]) > 0, each[0])
    )
    for _, name, owner in kept[: 1 - COPIES_MAX]:
        del owner.disk.files[name], world.milestones[name]
    machine.disk.file(label).replace(records)
    world.milestones[label] = next_number(world)


def save(machine: Machine, store: Store, name: str) -> str:
    """Keep a snapshot of the keys, without their history. Returns the content of its file."""
    copy, label = Store(), label_of(machine.name, next_number(machine.world), "snapshot")
    copy.thaw(store.frozen())
    copy.skip_to(copy.revision)
    keep_copy(machine, label, [Snapshot(1, 1, copy.frozen()), name])
    return label


def records_of(world: World, label: str) -> list[Any] | None:
    """Return the records for which the content of a file stands, or None."""
    found = LABEL.fullmatch(label)
    machine = world.machines.get(found["machine"]) if found else None
    if machine is None:
        return None
    file = machine.disk.files.get(LOG_FILE if label == current_label(machine) else label)
    return file.records() if file else None


def relabel(machine: Machine, files: Files, directory: str) -> None:
    """Give the log a new label, and put it into a data directory. Other files keep their present records."""
    world, old = machine.world, current_label(machine)
    world.milestones[f"database of {machine.name}"] = next_number(world)
    place, name = files.find(f"{directory}/{DATABASE}")
    place.volume.contents[name] = current_label(machine)  # etcd's own writes are not reported
    if records := machine.disk.file(LOG_FILE).records():
        keep_copy(machine, old, records)


def write_directory(files: Files, directory: str, label: str, wal: str = "") -> None:
    """Make a data directory. Raises FileFault."""
    for name, content in ((DATABASE, label), (WAL, wal)):
        files.make_directory(f"{directory}/{name.rpartition('/')[0]}", with_parents=True)
        files.write(f"{directory}/{name}", content)


def log_in(records: list[Any]) -> RaftLog:
    """Return the log that a member loads from these records."""
    log, commit = RaftLog(), 0
    for record in records:
        if isinstance(record, Snapshot | LogBegin):
            log, commit = RaftLog(record.index, record.term), max(commit, record.index)
        elif isinstance(record, StoreEntries) and record.entries:
            commit = max(commit, record.commit)
            log.put(record.entries)
    log.commit = min(commit, log.last_index)
    return log


def store_in(records: list[Any]) -> Store:
    """Return the keys in these records, without their history."""
    store, applied, log = Store(), 0, log_in(records)
    for record in records[:2]:
        if isinstance(record, Identity):
            store = Store(record.content)
        elif isinstance(record, Snapshot):
            store.thaw(record.content)
            applied = record.index
    charge(len(store.live) // 4 + 10 * (log.commit - applied))
    for entry in log.slice(applied + 1, log.commit):
        if entry.command and isinstance(entry.command.request, Txn):
            store.txn(entry.command.request, entry.because)
    store.skip_to(store.revision)
    return store
