"""Counts the pods of each owner incrementally, so that the cost of reconciling a ReplicaSet does not grow
with its size.

The counts always equal those of a full count of the informer's cache.
"""

from typing import NamedTuple

from ..api.document import Document
from ..api.pod_state import is_active, is_ready
from .controller import Labels, controller_uid

NONE: dict[Labels, list[int]] = {}


class Entry(NamedTuple):
    """How one pod is counted."""

    owner: str
    labels: Labels
    is_ready: bool


class PodTally:
    """An index for an informer: owner uid → pod labels → [active pods, ready pods]."""

    __slots__ = ("entries", "counts")

    def __init__(self) -> None:
        self.entries: dict[str, Entry] = {}
        self.counts: dict[str, dict[Labels, list[int]]] = {}

    def put(self, key: str, pod: Document) -> None:
        """Add a pod or update its entry."""
        entry = entry_of(pod)
        if entry != self.entries.get(key):
            self.remove(key)
            if entry is not None:
                self.entries[key] = entry
                count = self.counts.setdefault(entry.owner, {}).setdefault(entry.labels, [0, 0])
                count[0] += 1
                count[1] += entry.is_ready

    def remove(self, key: str) -> None:
        entry = self.entries.pop(key, None)
        if entry is not None:
            counts = self.counts[entry.owner]
            count = counts[entry.labels]
            count[0] -= 1
            count[1] -= entry.is_ready
            if not count[0]:
                del counts[entry.labels]
                if not counts:
                    del self.counts[entry.owner]

    def get(self, owner: str) -> dict[Labels, list[int]]:
        """Return the counts of one owner. Do not modify the result."""
        return self.counts.get(owner, NONE)


def entry_of(pod: Document) -> Entry | None:
    """Return how a pod counts, or None if it has no controller, has finished, or is being deleted."""
    metadata = pod["metadata"]
    owner = tuple(controller_uid(pod))
    if not owner or not is_active(pod):
        return None
    return Entry(owner[0], tuple((metadata.get("labels") or {}).items()), is_ready(pod))
