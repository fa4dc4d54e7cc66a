"""The projection of a cluster that hides its machines: what a page may show until the task is done."""

from k8sarch.cluster import (
    Change,
    Cluster,
    LeaderElected,
    LeadershipAcquired,
    MachineCameUp,
    ObjectStored,
    ProcessStarted,
)
from k8sarch.explain import ClusterView, is_known
from k8sarch.sandbox.projection.folds.api_server import add_first_objects
from k8sarch.sandbox.projection.projection import Projection

NAMED_WRITERS = ("controller-manager", "scheduler", "kubelet")


def create_projection(cluster: Cluster) -> Projection:
    """Return the projection of a new cluster."""
    spec = cluster.spec
    projection = Projection(spec.shown_system_pods)
    if spec.hidden:
        projection.turning_points.hides = True
        projection.known = KnownProjection(spec.shown_system_pods, spec.arrival)
    for target in (projection, projection.known):
        if target is not None and spec.has_own_app:
            target.set("metrics", "shop", service=spec.visited_service)
        if target is not None and spec.shown_system_pods:
            add_first_objects(target, ClusterView(cluster))
    return projection


class KnownProjection(Projection):
    """It takes only changes that somebody in the cluster can know, and assumes that everything else is well:
    each machine has been running since its first start. Its events and bands begin at the learner's
    `arrival`."""

    hides = True

    def __init__(self, system_pods: str, arrival: int) -> None:
        super().__init__(system_pods)
        self.arrival = arrival
        self.turning_points.hides = True
        self.set("metrics", "shop", hides=True)

    def get_writer(self, change: Change, fact: ObjectStored) -> str:
        """Only components are named: any other client may be a colleague, or a program of theirs. Before the
        arrival nobody is, or a missing name would tell the same."""
        writer = super().get_writer(change, fact)
        is_named = change.at >= self.arrival and writer.partition("/")[2] in NAMED_WRITERS
        return writer if is_named else ""

    def add_event(
        self, change: Change, kind: str, subject: str, text: str = "", *, warning: bool = False
    ) -> None:
        if change.at >= self.arrival:
            super().add_event(change, kind, subject, text, warning=warning)

    def set_band(self, track: str, at: int, state: str, text: str = "") -> None:
        if at < self.arrival:
            self._set_segments(track, [(self.arrival, None, state, text)])
        else:
            super().set_band(track, at, state, text)

    def fold(self, change: Change) -> None:
        fact = change.fact
        if is_known(change):
            super().fold(change)
        elif isinstance(fact, MachineCameUp) and not self.tables["machines"][fact.machine]["power"]:
            # A new machine starts.
            for row in self.tables["components"].values():
                if row["machine"] == fact.machine:
                    started = ProcessStarted(row["machine"], row["program"])
                    super().fold(change._replace(fact=started))
            super().fold(change)
        if isinstance(fact, LeaderElected):
            self._depose_others(change, fact.member)
        elif isinstance(fact, LeadershipAcquired):
            self._depose_others(change, fact.leader)

    def _depose_others(self, change: Change, leader: str) -> None:
        """An earlier leader may not have heard of the new one, and nobody can ask it."""
        for key, row in self.tables["components"].items():
            if key != leader and row["leads"] and row["program"] == leader.partition("/")[2]:
                self.set("components", key, leads=False, word="", change=change.number)
