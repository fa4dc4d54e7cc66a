"""Decisions of the controllers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, EvictionCancelled, EvictionScheduled, Fact
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def _eviction_changed(
    projection: Projection, change: Change, fact: EvictionScheduled | EvictionCancelled
) -> None:
    """Taint eviction scheduled the deletion of a pod, or cancelled it."""
    projection.add_event(change, "event", f"pods/{fact.pod}")


FOLDS: dict[type[Fact], Fold] = {
    EvictionScheduled: _eviction_changed,
    EvictionCancelled: _eviction_changed,
}
