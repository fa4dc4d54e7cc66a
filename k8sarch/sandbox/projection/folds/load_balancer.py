"""The load balancer in front of the API servers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import BackendDown, BackendUp, Change, Fact
from k8sarch.sandbox.projection.folds.availability import update_writable
from k8sarch.sandbox.projection.folds.events import subject_of
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def _backend_changed(projection: Projection, change: Change, fact: BackendUp | BackendDown) -> None:
    """The load balancer in front of the API servers stopped using one of them, or uses it again."""
    is_used = isinstance(fact, BackendUp)
    if fact.backend in projection.tables["components"]:
        projection.set("components", fact.backend, left_out=not is_used)
    projection.add_event(change, "event", subject_of(change), warning=not is_used)
    update_writable(projection, change)


FOLDS: dict[type[Fact], Fold] = {
    BackendUp: _backend_changed,
    BackendDown: _backend_changed,
}
