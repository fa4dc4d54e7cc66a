"""What a report tests: the workloads that are ready in a cluster, and the failures that can happen to it."""

from dataclasses import dataclass, replace
from typing import Literal

from k8sarch.cluster import Cluster, condition_status, find_condition
from k8sarch.cluster.api.document import Document, get
from k8sarch.cluster.api.pod_state import is_ready
from k8sarch.cluster.cluster import zone_of
from k8sarch.cluster.scheduler.plugins.pod_topology_spread import HOSTNAME

from .monitor import History, Monitor
from .workloads import (
    BATCH,
    NOT_LASTING,
    Workload,
    find_controller,
    identify,
    list_workloads,
    select_kind,
)

NOTES = "configmaps/kube-public/import-notes"  # what an import assumed, and the workloads that it left out

FailureKind = Literal["node", "zone", "drain", "restart", "control-plane"]
LIMITS = (
    "The report judges placement and timing. It does not know what one program needs of another, and it adds "
    "no nodes, as an autoscaler would."
)
DRAIN = (
    "Drains use --ignore-daemonsets, --delete-emptydir-data and --force. A drained node returns when the "
    "workloads have recovered, or after a minute. A blocked drain is given up after 30 s without progress."
)


@dataclass(frozen=True, slots=True)
class Failure:
    """A row of the report. `key`: such as "node/worker-2" or "drain". `machines`: those that lose
    their power, or are drained."""

    key: str
    kind: FailureKind
    title: str
    machines: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Plan:
    """`untested` has the reason for each workload that cannot be judged, by its key. `nodes` and `zones`
    count those that can fail."""

    workloads: tuple[Workload, ...]
    untested: dict[str, str]
    failures: tuple[Failure, ...]
    assumed: tuple[str, ...]
    nodes: int
    zones: int


def make_plan(cluster: Cluster) -> Plan:
    """Plan the report for a cluster as it is now. The cluster does not change."""
    monitor = Monitor(cluster, ())
    objects = monitor.objects
    histories = Monitor(cluster, list_workloads(objects)).histories
    crowded = [_explain_unready(history) for history in histories.values() if _count_unplaced(history)]
    candidates = [
        replace(history.workload, unplaced=_count_unplaced(history)) for history in histories.values()
    ]
    histories = Monitor(cluster, candidates).histories
    notes = get(objects.get(NOTES, {}), "data", {})
    untested = dict(line.partition(" ")[::2] for line in notes.get("untested", "").splitlines())
    untested |= {
        identify(document): NOT_LASTING
        for document in select_kind(objects, *BATCH)
        if not find_controller(document)
    }
    untested |= {key: _explain_unready(history) for key, history in histories.items() if not history.is_whole}
    workloads = tuple(history.workload for history in histories.values() if history.is_whole)
    machines = cluster.world.machines
    nodes = {
        name: objects[f"nodes/{name}"]
        for name in machines
        if f"nodes/{name}" in objects and name not in monitor.lost
    }
    used = {node for workload in workloads if workload.kind != "DaemonSet" for node in workload.nodes}
    workers = {name: node for name, node in nodes.items() if machines[name].role == "worker" or name in used}
    zones = sorted({*map(zone_of, workers.values())} - {""})
    assumed = [LIMITS, *notes.get("assumed", "").splitlines(), DRAIN, *crowded]
    if len(zones) < 2:
        assumed.append(
            "The nodes are not in several zones, so no zone is lost. It would take down everything."
        )
        zones = []
    drained = tuple(name for name, node in workers.items() if not get(node, "spec.unschedulable"))
    control_plane = tuple(name for name in nodes if machines[name].role == "control-plane")
    failures = (
        *(
            Failure(f"node/{name}", "node", f"{_name_node(node)} loses power", (name,))
            for name, node in workers.items()
        ),
        *(Failure(f"zone/{zone}", "zone", f"Zone {zone} is lost", _list_zone(zone, nodes)) for zone in zones),
        Failure("drain", "drain", "Each node is drained in turn", drained),
        Failure("restart", "restart", "Each workload restarts"),
        Failure("control-plane", "control-plane", "The control plane is lost", control_plane),
    )
    return Plan(
        workloads, untested, failures if workloads else (), tuple(assumed), len(workers), len(zones) or 1
    )


def _list_zone(zone: str, nodes: dict[str, Document]) -> tuple[str, ...]:
    return tuple(name for name, node in nodes.items() if zone_of(node) == zone)


def _name_node(node: Document) -> str:
    """Return the name of a node, with the one that it had before an import."""
    name = node["metadata"]["name"]
    original = get(node, ("metadata", "labels", HOSTNAME), name)
    return name if original == name else f"{name} ({original.partition('.')[0]})"


def _count_unplaced(history: History) -> int:
    """Return how many replicas are missing, if some work and the others only lack a node."""
    unready = [pod for pod in history.pods.values() if not is_ready(pod)]
    lacks_nodes = unready and all(condition_status(pod, "PodScheduled") == "False" for pod in unready)
    return max(history.wanted - history.working, 0) if history.working and lacks_nodes else 0


def _explain_unready(history: History) -> str:
    workload = history.workload
    if not workload.replicas:
        return "No node matches it." if workload.kind == "DaemonSet" else "It has no replicas."
    reasons = [
        get(find_condition(history.document, "ReplicaFailure") or {}, "message"),
        *(reason for pod in history.pods.values() if not is_ready(pod) for reason in _list_reasons(pod)),
        "A rollout has not finished." if history.is_rolling_out else "",
    ]
    summary = f"Before any failure, {workload.name} had {history.working} of {workload.replicas} pods ready."
    return f"{summary} {next(filter(None, reasons), '')}".strip()


def _list_reasons(pod: Document) -> list[str | None]:
    statuses = [*get(pod, "status.initContainerStatuses", ()), *get(pod, "status.containerStatuses", ())]
    return [
        get(pod, "status.message"),
        get(find_condition(pod, "PodScheduled") or {}, "message"),
        *(get(status, "state.waiting.message") for status in statuses),
    ]
