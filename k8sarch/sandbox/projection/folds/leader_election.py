"""Leader election of the scheduler and the controller-manager."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, Fact, LeadershipAcquired, LeadershipLost
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

PROGRAM_BY_LEASE = {"kube-scheduler": "scheduler", "kube-controller-manager": "controller-manager"}


def _leadership_changed(
    projection: Projection, change: Change, fact: LeadershipAcquired | LeadershipLost
) -> None:
    """A scheduler or controller-manager started or stopped leading."""
    program = PROGRAM_BY_LEASE.get(fact.lease)
    leads, key = isinstance(fact, LeadershipAcquired), fact.leader
    if program is None or key not in projection.tables["components"]:
        return
    projection.set(
        "components", key, leads=leads, word="leads" if leads else "stands by", change=change.number
    )
    projection.add_event(change, "leader", f"components/{key}", warning=not leads)


FOLDS: dict[type[Fact], Fold] = {
    LeadershipAcquired: _leadership_changed,
    LeadershipLost: _leadership_changed,
}
