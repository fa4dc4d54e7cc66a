"""Containers that the runtime starts and stops."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, ContainerStarted, ContainerStopped, Fact
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def _container_changed(
    projection: Projection, change: Change, fact: ContainerStarted | ContainerStopped
) -> None:
    """A container started or stopped, whatever the cluster believes about its pod."""
    stopped = isinstance(fact, ContainerStopped)
    if fact.pod in projection.tables["pods"]:
        projection.set("pods", fact.pod, stopped=stopped)
    projection.add_event(change, "event", f"pods/{fact.pod}", warning=stopped)


FOLDS: dict[type[Fact], Fold] = {
    ContainerStarted: _container_changed,
    ContainerStopped: _container_changed,
}
