"""The conditions that a sandbox can run until. Each is checked after every change, with the projection and
the change."""

from collections.abc import Callable

from k8sarch.cluster import ApiAnswered, Change, LeaderElected, TerminalPrinted, TerminalWrote, TurnCame
from k8sarch.sandbox.projection.projection import Projection

NOTABLE_EVENT_KINDS = ("node", "pod", "leader")
Condition = Callable[[Projection, Change], bool]


def _event(projection: Projection, change: Change) -> bool:
    """A node, a pod or a leader changed."""
    row = projection.tables["events"].get(str(change.number))
    return row is not None and row["kind"] in NOTABLE_EVENT_KINDS


def _cause(projection: Projection, change: Change) -> bool:
    """Anything but a routine change happened."""
    return not change.fact.routine and not projection.scope.omits(change.fact)


def _leader(projection: Projection, change: Change) -> bool:
    """A member of etcd was elected."""
    return isinstance(change.fact, LeaderElected)


def ready(projection: Projection, change: Change) -> bool:
    """As many pods of the application are ready as desired."""
    metrics = projection.tables["metrics"].get("shop", {})
    return bool(metrics.get("desired")) and metrics.get("ready") == metrics["desired"]


def _not_ready(projection: Projection, change: Change) -> bool:
    """A node is not Ready any more."""
    row = projection.tables["events"].get(str(change.number))
    if row is None or row["kind"] != "node":
        return False
    return any(
        node.get("change") == change.number and node["ready"] != "True"
        for node in projection.tables["nodes"].values()
    )


def _pod(projection: Projection, change: Change) -> bool:
    """A pod was created."""
    return any(row["born"] == change.number for row in projection.tables["pods"].values())


def _quiet(projection: Projection, change: Change) -> bool:
    """Nothing more will follow from earlier commands. All pods are ready, the cluster knows the true
    state of each machine, and no pod waits for its eviction or is being deleted on a reachable machine."""
    tables = projection.tables
    if not ready(projection, change):
        return False
    nodes, machines = tables["nodes"], tables["machines"]
    up = {name: row["power"] and row["cable"] for name, row in machines.items()}
    if any(up.get(name, False) != (node["ready"] == "True") for name, node in nodes.items()):
        return False
    for row in tables["pods"].values():
        node = row["node"]
        is_ready = (
            up.get(node) if projection.scope.omits_node(node) else nodes.get(node, {}).get("ready") == "True"
        )
        if row["deleting"] is None and not (row["ready"] and is_ready):
            return False
        if row["deleting"] is not None and up.get(row["node"], False):
            return False
    return True


def has_printed(projection: Projection, change: Change) -> bool:
    """kubectl printed its output, or a client outside got its response. Only for a paused clock, so it has no
    name below."""
    if isinstance(change.fact, TerminalWrote):
        return "kubeadm " not in change.fact.line  # its first lines only report its progress
    return isinstance(change.fact, TerminalPrinted | ApiAnswered)


def has_turn(projection: Projection, change: Change) -> bool:
    """The learner who does the work of a component has to decide."""
    return isinstance(change.fact, TurnCame)


CONDITIONS: dict[str, Condition] = {
    "event": _event,
    "cause": _cause,
    "leader": _leader,
    "ready": ready,
    "not_ready": _not_ready,
    "pod": _pod,
    "quiet": _quiet,
}
