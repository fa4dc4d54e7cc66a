"""Plays one failure in a cluster, which makes one row of the report."""

from dataclasses import dataclass, replace

from k8sarch.cluster import Cluster, Document, Interrupt, Kubectl
from k8sarch.cluster.api.document import get
from k8sarch.cluster.api.pod_state import is_active
from k8sarch.cluster.kernel.clock import Instant, minutes
from k8sarch.explain.causes.records import Records

from .causes import Cause
from .cells import Cell, Judge, Outcome
from .monitor import History, Monitor, rolls_all_pods
from .plan import Failure, Plan
from .workloads import RESTARTABLE

CONTROL_PLANE_OUTAGE = minutes(6)
MAINTENANCE_TIME = minutes(1)
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
DRAIN_FLAGS = "--ignore-daemonsets --delete-emptydir-data --force"
NOT_RESTARTED = Cell(Outcome.UNTESTED, "not tested", "kubectl rollout restart does not replace its pods.")


@dataclass(frozen=True, slots=True)
class Row:
    """The cell of each workload, by its key. The run lasted from the instant `start` to `end`. To repeat it,
    add `lines` to the tape of the cluster."""

    failure: Failure
    cells: dict[str, Cell]
    start: Instant
    end: Instant
    lines: tuple[tuple[Instant, str], ...]


def play_failure(cluster: Cluster, plan: Plan, failure: Failure) -> Row:
    """Play a failure of the plan in the cluster, which changes it. Raises CommandError."""
    cluster.take_changes()
    monitor = Monitor(cluster, plan.workloads)
    if failure.kind == "restart":
        for history in filter(_can_restart, monitor.histories.values()):
            _restart(monitor, history)
    elif failure.kind == "drain":
        for node in failure.machines:
            _drain(monitor, node)
    else:
        for machine in failure.machines:
            monitor.execute(f"fault power_off machine={machine}")
    if failure.kind == "control-plane":
        monitor.wait(lambda: False, CONTROL_PLANE_OUTAGE)
    elif failure.kind != "restart":
        monitor.settle(monitor.are_whole)
    records = Records(monitor.changes)
    cells = {
        key: NOT_RESTARTED
        if failure.kind == "restart" and not _can_restart(history)
        else Judge(monitor, records, failure, history).make_cell()
        for key, history in monitor.histories.items()
    }
    row = Row(failure, cells, monitor.start, cluster.now, monitor.lines)
    return _release_stateful_sets(monitor, row)


def _release_stateful_sets(monitor: Monitor, row: Row) -> Row:
    """Mark the dead nodes as out of service, so that StatefulSets replace their pods. If such a pod then
    finds no node, return a row that includes this step."""
    cells = row.cells
    keys = [
        key for key in cells if cells[key].outcome == Outcome.DEGRADED and Cause.STATEFUL in cells[key].causes
    ]
    if not keys:
        return row
    monitor.execute(f"kubectl taint nodes {' '.join(row.failure.machines)} {OUT_OF_SERVICE}")
    monitor.settle(lambda: all(monitor.histories[key].is_whole for key in keys))
    records = Records(monitor.changes)
    reviewed = cells | {
        key: Judge(monitor, records, row.failure, monitor.histories[key]).review_stateful_set(cells[key])
        for key in keys
    }
    return (
        row
        if reviewed == cells
        else replace(row, cells=reviewed, end=monitor.cluster.now, lines=monitor.lines)
    )


def _drain(monitor: Monitor, node: str) -> None:
    """Drain a node, give up if that is blocked, and let the node return."""
    evictable = [
        (history, key, pod["metadata"]["uid"])
        for history in monitor.histories.values()
        for key, pod in history.pods.items()
        if pod["spec"].get("nodeName") == node and history.workload.kind != "DaemonSet"
    ]

    def list_remaining() -> list[tuple[History, Document]]:
        pods = ((history, history.pods.get(key, {}), uid) for history, key, uid in evictable)
        return [(history, pod) for history, pod, uid in pods if get(pod, "metadata.uid") == uid]

    line = f"kubectl drain {node} {DRAIN_FLAGS}"
    monitor.runner.execute(Kubectl(line))
    monitor.settle(lambda: not list_remaining())
    for history, pod in list_remaining():
        history.blocks_drain |= is_active(pod)
    if list_remaining():
        monitor.runner.execute(Interrupt(line))
    monitor.wait(monitor.are_whole, MAINTENANCE_TIME)
    monitor.execute(f"kubectl uncordon {node}")
    monitor.wait(monitor.are_whole, MAINTENANCE_TIME)


def _can_restart(history: History) -> bool:
    return history.workload.kind in RESTARTABLE and rolls_all_pods(history.document)


def _restart(monitor: Monitor, history: History) -> None:
    monitor.execute(f"kubectl rollout restart {history.workload.argument}")
    monitor.settle(lambda: history.is_whole)
