"""Fills the disk of a machine, as a log does that grows without end: it also takes all space that is freed.

The kubelet reports DiskPressure and evicts one pod after the other. Programs cannot write files, images
cannot be pulled, and etcd exits.

Source: kubernetes.io, "Node-pressure Eviction"; etcd `server/etcdserver/raft.go`.

Simplified: on a full disk, etcd exits at its next write; a real one first uses up the space that it has
reserved. Containers still start and write their logs. They cannot write to volumes on other disks either.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.impairments import DISK_FULL
from .fault import Impairment


@dataclass(frozen=True, slots=True)
class FullDisk(Impairment):
    """The disk of the machine has no free space."""

    name: ClassVar[str] = DISK_FULL
    label: ClassVar[str] = "Fill its disk"
    preview: ClassVar[str] = "Nothing more can be written."
    actions: ClassVar[tuple[str, str]] = ("You filled the disk of {}", "You freed the disk of {}")
