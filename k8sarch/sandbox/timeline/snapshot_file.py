"""Keeps old snapshots in a temporary file instead of memory. There are many, and few are ever read.

The system deletes the file when the process ends, however it ends. If the file or the disk is full, a
snapshot stays in memory.
"""

import shutil
import tempfile
import threading
import weakref
from copy import copy
from pathlib import Path
from typing import IO, Any

from k8sarch.cluster import Cluster, PackedSnapshot, WorldSnapshot
from k8sarch.sandbox.limits import DISK_RESERVE, SNAPSHOT_FILE_BYTES_MAX
from k8sarch.sandbox.watchdog import watchdog

BLOCK = 16 * 1024  # bytes


class SnapshotFile:
    """A file of blocks in `folder`. The blocks of a snapshot are used again when nothing refers to it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.file: IO[bytes] | None = None  # until the first snapshot
        self.lock = threading.Lock()
        self.size = 0  # bytes
        self.free: list[int] = []  # offsets of unused blocks

    def store(self, world: "World") -> "World":
        """Return the snapshot compressed, and in the file if possible. This can run in any thread."""
        if isinstance(world, StoredSnapshot):
            return world
        packed = world.packed()
        with self.lock:
            try:
                return self.write(packed.content) or packed
            except OSError:
                return packed

    def write(self, content: bytes) -> "StoredSnapshot | None":
        """Write the content of a snapshot. Returns None if the file or the disk is full."""
        starts = range(0, len(content), BLOCK)
        missing = (len(starts) - len(self.free)) * BLOCK
        if missing > 0:
            free_bytes = shutil.disk_usage(self.folder).free - DISK_RESERVE
            if missing > min(free_bytes, SNAPSHOT_FILE_BYTES_MAX - self.size):
                return None
            self.free.extend(range(self.size, self.size + missing, BLOCK))
            self.size += missing
        if self.file is None:
            self.file = tempfile.TemporaryFile(buffering=0, dir=self.folder)  # noqa: SIM115 - it stays open
            weakref.finalize(self, self.file.close)
        stored = StoredSnapshot(self, tuple(self.free.pop() for _ in starts), len(content))
        for start, offset in zip(starts, stored.offsets, strict=True):
            block = content[start : start + BLOCK].ljust(BLOCK)
            self.file.seek(offset)
            if self.file.write(block) != BLOCK:  # the disk is full
                return None
        return stored

    def read(self, offsets: tuple[int, ...]) -> bytes:
        assert self.file is not None, "nothing was stored"
        blocks = []
        with self.lock:
            for offset in offsets:
                self.file.seek(offset)
                blocks.append(self.file.read(BLOCK))
        return b"".join(blocks)


class StoredSnapshot:
    """A compressed snapshot of `length` bytes in a file."""

    __slots__ = ("file", "offsets", "length")
    size = 0  # bytes in memory

    def __init__(self, file: SnapshotFile, offsets: tuple[int, ...], length: int) -> None:
        self.file = file
        self.offsets = offsets
        self.length = length

    def __del__(self) -> None:
        self.file.free.extend(self.offsets)  # without the lock, which this thread may hold

    def restore(self) -> tuple[Any, ...]:
        """Restore the objects."""
        return PackedSnapshot(self.file.read(self.offsets)[: self.length]).restore()


World = WorldSnapshot | PackedSnapshot | StoredSnapshot


def take_snapshot(*things: Any) -> WorldSnapshot:
    """Take a snapshot of a cluster and the other `things`."""
    with watchdog.exempt():
        return WorldSnapshot(things)


def restore(world: World) -> tuple[Any, ...]:
    """Restore the objects of a snapshot. The first is a cluster; see `self_disposing`."""
    with watchdog.exempt():
        things = world.restore()
    self_disposing(things[0])
    return things


def self_disposing(cluster: Cluster) -> Cluster:
    """Free the world of this cluster as soon as nothing refers to the cluster. Otherwise a copy that was
    given up would stay in memory until the next full garbage collection."""
    weakref.finalize(cluster, copy(cluster).dispose).atexit = False
    return cluster
