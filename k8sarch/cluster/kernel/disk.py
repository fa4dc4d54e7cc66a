"""A machine's disk. Written data is durable only after a sync.

A file is a list of records, like a write-ahead log. Records that are written but not synced are in the page
cache: they survive the end of the process and are lost when the machine loses power. Records are never
changed after they are written.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .clock import Duration, ms
from .event_queue import Callback
from .journal import Causes

if TYPE_CHECKING:
    from .component import Component


# etcd's hardware guide asks for a 99th percentile of fsync below 10 ms; a good SSD takes about 1 ms
SYNC_LATENCY = ms(1)


class File:
    """An append-only file."""

    __slots__ = ("disk", "synced", "written", "flushed_count")

    def __init__(self, disk: Disk) -> None:
        self.disk = disk
        self.synced: list[Any] = []
        self.written: list[Any] = []
        self.flushed_count = 0  # number of records that were ever flushed to the disk

    def write(self, record: object) -> None:
        """Append `record`. It survives a power failure only after the next sync has finished."""
        self.written.append(record)

    def sync(
        self, component: Component, then: Callback, argument: object = None, because: Causes | None = None
    ) -> None:
        """Flush everything written so far to the disk, then call `then(argument)` in `component` if it is
        still running."""
        world = component.world
        target_count = self.flushed_count + len(self.written)
        world.schedule(
            self.disk.sync_latency,
            self.disk,
            self.finish_sync,
            (target_count, component, then, argument),
            world.because if because is None else because,
        )

    def finish_sync(self, sync: tuple[int, Component, Callback, object]) -> None:
        """Move the first `target_count` records of the file to the disk, and call back."""
        target_count, component, then, argument = sync
        count = target_count - self.flushed_count
        if count > 0:
            self.synced.extend(self.written[:count])
            del self.written[:count]
            self.flushed_count = target_count
        component.machine.world.run_in(component, then, argument)  # a dead component has only its machine

    def replace(self, records: list[Any]) -> None:
        """Replace the whole content atomically, like renaming a finished file over the old one.

        Simplified: this takes no time. The caller syncs next, and that takes time.
        """
        self.flushed_count += len(self.written)
        self.synced, self.written = list(records), []

    def records(self) -> list[Any]:
        """What a process reads when it opens the file."""
        return self.synced + self.written


class Disk:
    """All files of a machine, by name. `alive` is false while the machine has no power, and no sync finishes
    then."""

    __slots__ = ("files", "alive", "sync_latency")

    def __init__(self) -> None:
        self.files: dict[str, File] = {}
        self.alive = True
        self.sync_latency: Duration = SYNC_LATENCY

    def file(self, name: str) -> File:
        """The file `name`; it is created if it does not exist."""
        if name not in self.files:
            self.files[name] = File(self)
        return self.files[name]

    def lose_power(self) -> Disk:
        """Return the disk as the machine finds it after a power failure, without unsynced data. Syncs in
        progress end with the old object."""
        self.alive = False
        survivor = Disk()
        survivor.sync_latency = self.sync_latency
        for name, file in self.files.items():
            survivor.file(name).synced = file.synced
        self.files = {}  # breaks a reference cycle, see Component.die
        return survivor
