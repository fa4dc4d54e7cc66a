"""Says why a cluster does not recover. It uses the causes of the failure report where one fits."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from k8sarch.cluster import PodUnschedulable
from k8sarch.sandbox.projection.application import is_in_application
from k8sarch.sandbox.protocol.rows import PodRow, Tables
from k8sarch.whatif import PLUGIN_CAUSES, Cause

QUORUM_LESSON = "2.3"
LESSONS = frozenset((QUORUM_LESSON, *(cause.lesson for cause in Cause)))
IDLE_CONSEQUENCES = {
    "controller-manager": "No controller-manager leads, so nobody notices lost nodes or replaces pods.",
    "scheduler": "No scheduler leads, so new pods get no node.",
}


class Obstacle(NamedTuple):
    """`lesson` is empty if that of the fault fits best. `remedy`: what helps, besides ending the fault.
    `past`: a few words for an obstacle of the whole cluster, after it is gone."""

    text: str
    lesson: str = ""
    remedy: str = ""
    past: str = ""


def find_cluster_obstacle(tables: Tables) -> Obstacle | None:
    """Return what keeps the cluster from replacing any pod, or None."""
    metrics = tables["metrics"].get("shop", {})
    voters, members = metrics.get("voters", 0), metrics.get("members", 0)
    if members and 2 * voters <= members:
        text = f"etcd has no majority, so no object can change. Members that answer: {voters} of {members}."
        return Obstacle(text, QUORUM_LESSON, past="etcd had no majority")
    if not metrics.get("writable"):
        return Obstacle(
            "No API server accepts writes, so no object can change.", past="no write was accepted"
        )
    leading = {row["program"] for row in tables["components"].values() if row["leads"] and not row["frozen"]}
    for program, consequence in IDLE_CONSEQUENCES.items():
        if program not in leading:
            return Obstacle(consequence, past=f"no {program} led")
    workers = [name for name, row in tables["machines"].items() if row["role"] == "worker"]
    if not any(is_node_ready(name, tables) for name in workers):
        return Obstacle("No worker is Ready, so no new pod can start.", past="no worker was Ready")
    return None


def is_node_ready(name: str, tables: Tables) -> bool:
    return tables["nodes"].get(name, {}).get("ready") == "True"


def list_pod_obstacles(
    tables: Tables, refusals: Mapping[str, PodUnschedulable], *, is_eviction_due: bool
) -> Iterator[Obstacle]:
    """Yield why pods of the application are not replaced. `refusals`: the scheduler's last, by pod."""
    for key, pod in tables["pods"].items():
        if not is_in_application(tables, key) or pod["owner"].startswith("DaemonSet "):
            continue
        if not pod["node"] and key in refusals:
            yield _explain_refusal(pod, refusals[key])
        elif pod["node"] in tables["nodes"] and not is_node_ready(pod["node"], tables):
            yield from _explain_stranded(pod, is_eviction_due=is_eviction_due)


def _explain_refusal(pod: PodRow, refusal: PodUnschedulable) -> Obstacle:
    plugins = {plugin for _node, plugin, _reason in refusal.refusals}
    cause = next((cause for plugin, cause in PLUGIN_CAUSES.items() if plugin in plugins), Cause.PINNED)
    subject = f"A new pod of {pod['app']} finds no node"
    if cause is Cause.PINNED and "NodeUnschedulable" in plugins:
        return Obstacle(f"{subject}: those that are not cordoned do not fit.", Cause.EVICTION.lesson)
    return Obstacle(f"{subject}. {cause.text}", cause.lesson)


def _explain_stranded(pod: PodRow, *, is_eviction_due: bool) -> Iterator[Obstacle]:
    """Yield why a pod on a node that is not Ready is not replaced, unless it is."""
    subject = f"{pod['app']} on {pod['node']} is not replaced"
    if pod["phase"] in ("Succeeded", "Failed"):
        return
    if not pod["owner"]:
        yield Obstacle(f"{subject}: it has no controller.", Cause.NO_CONTROLLER.lesson)
    elif pod["deleting"] is None and is_eviction_due:
        yield Obstacle(f"{subject} until its tolerationSeconds are over.", Cause.NOT_EVICTED.lesson)
    elif pod["deleting"] is None:
        yield Obstacle(f"{subject}. {Cause.NOT_EVICTED.text}", Cause.NOT_EVICTED.lesson)
    elif pod["owner"].startswith("StatefulSet "):
        text = f"{subject}. Its StatefulSet waits until the kubelet confirms that the pod has ended."
        yield Obstacle(text, Cause.STATEFUL.lesson, Cause.STATEFUL.advice)
