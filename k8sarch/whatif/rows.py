"""Plays one failure in a cluster, which makes one row of the report."""

from dataclasses import dataclass

from k8sarch.cluster import Cluster
from k8sarch.cluster.api.pod_state import is_active
from k8sarch.cluster.kernel.clock import Duration, Instant, minutes, seconds
from k8sarch.explain.causes.records import Records

from .cells import Cell, Judge, Outcome
from .monitor import History, Monitor, rolls_all_pods
from .plan import Failure, Plan

# After the pods of a dead node are evicted, their disks stay attached to it for six minutes.
RECOVERY_TIMEOUT = minutes(10)
TOLERATION_MAX = minutes(60)  # a pod that tolerates a dead node for longer counts as stuck
CONTROL_PLANE_OUTAGE = minutes(6)
DRAIN_TIMEOUT = minutes(10)
MAINTENANCE_TIME = minutes(1)
DRAIN_FLAGS = f"--ignore-daemonsets --delete-emptydir-data --force --timeout={DRAIN_TIMEOUT // seconds(1)}s"
RESTARTABLE = ("Deployment", "StatefulSet", "DaemonSet")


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
    if failure.kind == "drain":
        _drain(monitor, failure.machines)
    elif failure.kind == "restart":
        _restart(monitor)
    else:
        for machine in failure.machines:
            monitor.execute(f"fault power_off machine={machine}")
        if failure.kind == "control-plane":
            monitor.wait(lambda: False, CONTROL_PLANE_OUTAGE)
        else:
            monitor.wait(monitor.are_whole, _find_longest_toleration(monitor) + RECOVERY_TIMEOUT)
    records = Records(monitor.changes)
    cells = {
        key: Cell(
            Outcome.UNTESTED,
            "not tested",
            f"kubectl rollout restart does not replace the pods of {history.workload.name}.",
        )
        if failure.kind == "restart" and not _can_restart(history)
        else Judge(monitor, records, failure, history).make_cell()
        for key, history in monitor.histories.items()
    }
    return Row(failure, cells, monitor.start, cluster.now, monitor.lines)


def _find_longest_toleration(monitor: Monitor) -> Duration:
    tolerations = (
        toleration.get("tolerationSeconds", 0)
        for history in monitor.histories.values()
        for pod in history.pods.values()
        for toleration in pod["spec"].get("tolerations", ())
    )
    return min(seconds(max(tolerations, default=0)), TOLERATION_MAX)


def _drain(monitor: Monitor, nodes: tuple[str, ...]) -> None:
    for node in nodes:
        evictable = [
            (history, key, pod["metadata"]["uid"])
            for history in monitor.histories.values()
            for key, pod in history.pods.items()
            if pod["spec"].get("nodeName") == node and history.workload.kind != "DaemonSet"
        ]
        monitor.execute(f"kubectl drain {node} {DRAIN_FLAGS}", DRAIN_TIMEOUT + minutes(1))
        for history, key, uid in evictable:
            pod = history.pods.get(key)
            history.blocks_drain |= pod is not None and pod["metadata"]["uid"] == uid and is_active(pod)
        monitor.wait(monitor.are_whole, MAINTENANCE_TIME)
        monitor.execute(f"kubectl uncordon {node}")
        monitor.wait(monitor.are_whole, MAINTENANCE_TIME)
    monitor.wait_until_settled(RECOVERY_TIMEOUT)


def _can_restart(history: History) -> bool:
    return history.workload.kind in RESTARTABLE and rolls_all_pods(history.document)


def _restart(monitor: Monitor) -> None:
    for history in filter(_can_restart, monitor.histories.values()):
        workload = history.workload
        monitor.execute(
            f"kubectl rollout restart {workload.kind.lower()}/{workload.name} -n {workload.namespace}"
        )
        monitor.wait_until_settled(TOLERATION_MAX, [history])
