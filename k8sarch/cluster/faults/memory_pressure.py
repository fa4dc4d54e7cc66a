"""Starts a process with a memory leak outside of Kubernetes. It takes all but 50 MiB of the free memory, also
of that which is freed later.

The kubelet reports MemoryPressure and evicts one pod after the other. The scheduler counts requests, not
usage, so it still sends pods with requests to the node.

Source: kubernetes.io, "Node-pressure Eviction".

Simplified: a process that leaks memory gives back what containers need, so the kernel kills nothing for it.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.impairments import MEMORY_PRESSURE
from .fault import Impairment


@dataclass(frozen=True, slots=True)
class MemoryPressure(Impairment):
    """The machine has almost no free memory."""

    name: ClassVar[str] = MEMORY_PRESSURE
    label: ClassVar[str] = "Use up its memory"
    preview: ClassVar[str] = "Only 50 MiB stay free."
    actions: ClassVar[tuple[str, str]] = ("You used up the memory of {}", "You freed the memory of {}")
