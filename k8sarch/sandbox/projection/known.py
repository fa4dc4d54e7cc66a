"""The projection of a cluster that hides its machines: what a page may show until the task is done."""

from k8sarch.cluster import Change, Cluster, ProcessStarted
from k8sarch.explain import ClusterView, is_known
from k8sarch.sandbox.projection.folds.api_server import add_first_objects
from k8sarch.sandbox.projection.projection import Projection


def projection_for(cluster: Cluster) -> Projection:
    """Return the projection of a new cluster."""
    spec = cluster.spec
    projection = Projection(spec.shown_system_pods)
    if spec.hidden:
        projection.turning_points.hides = True
        projection.known = KnownProjection(spec.shown_system_pods)
    for each in (projection, projection.known):
        if each is not None and spec.shown_system_pods:
            add_first_objects(each, ClusterView(cluster))
    return projection


class KnownProjection(Projection):
    """It takes only changes that somebody in the cluster can know, and assumes that everything else is well:
    each machine has been running since its first start."""

    def fold(self, change: Change) -> None:
        if is_known(change):
            super().fold(change)
        elif self._is_first_start(change):
            for row in self.tables["components"].values():
                if row["machine"] == change.fact.machine:
                    super().fold(change._replace(fact=ProcessStarted(row["machine"], row["program"])))
            super().fold(change)
        if type(change.fact).__name__ in ("LeaderElected", "LeadershipAcquired"):
            self._depose_others(change)

    def _is_first_start(self, change: Change) -> bool:
        """Whether a new machine starts."""
        return (
            type(change.fact).__name__ == "MachineCameUp"
            and not self.tables["machines"][change.fact.machine]["power"]
        )

    def _depose_others(self, change: Change) -> None:
        """An earlier leader may not have heard of the new one, and nobody can ask it."""
        components = self.tables["components"]
        leader = getattr(change.fact, "member", "") or change.fact.leader
        for key, row in components.items():
            if key != leader and row["leads"] and row["program"] == leader.partition("/")[2]:
                self.set("components", key, leads=False, word="", change=change.number)
