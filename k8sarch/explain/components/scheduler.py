"""The inside of a scheduler: its queues, its snapshot of the nodes compared with the stored objects, and its
last decisions."""

from typing import Any

from k8sarch.cluster.api.pod_state import is_finished
from k8sarch.cluster.apiserver.storage import FOLDERS, decoded
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.scheduler.facts import BindingFailed, PodScheduledTo, PodUnschedulable
from k8sarch.cluster.scheduler.queue import UNSCHEDULABLE_MAX, QueuedPod, back_off
from k8sarch.cluster.scheduler.scheduler import FLUSH_PERIOD, Scheduler
from k8sarch.cluster.scheduler.snapshot import NodeInfo, PodInfo

from ..view import ClusterView
from .decisions import newest
from .lease import believed, leads, lease_of
from .watching import connection, seen

DECISIONS_SHOWN = 8
QUEUED_SHOWN = 40
PLACES = {
    "active": "active",
    "backing off": "back-off",
    "failed": "back-off",
    "unschedulable": "unschedulable",
}


def view(cluster: Cluster, address: str) -> dict[str, Any]:
    """`queues` {name: rows}, `nodes` rows, `decisions` rows, newest first."""
    machine = address.partition("/")[0]
    title = f"scheduler on {machine}"
    component = cluster.world.process_as(address, Scheduler)
    decisions = decisions_of(cluster)
    if component is None:
        return {
            "title": title,
            "facts": [],
            "believes": [],
            "absent": f"The scheduler on {machine} does not run. Pods that need a node wait until one leads.",
        }
    lease = lease_of(cluster, component)
    queues = queues_of(component)
    nodes = nodes_of(cluster, component)
    return {
        "title": title,
        "facts": [leads(lease), connection(component.client)],
        "lease": lease,
        "queues": queues,
        "nodes": nodes,
        "decisions": decisions,
        "believes": [
            believed(lease),
            *resource_beliefs(nodes),
            *seen(cluster, list(component.informers.values())),
        ],
    }


def queues_of(scheduler: Scheduler) -> dict[str, list[dict[str, Any]]]:
    """Return each queue with its pods, in the order in which they will be tried."""
    queue, now = scheduler.queue, scheduler.world.now
    found: dict[str, list[dict[str, Any]]] = {"active": [], "back-off": [], "unschedulable": []}
    ordered = sorted(queue.states, key=lambda key: (-queue.pods[key].priority, queue.pods[key].since, key))
    for key in ordered:
        pod, place = queue.pods[key], PLACES[queue.states[key]]
        rests_until = pod.tried + back_off(pod.attempts) if place == "back-off" else None
        found[place].append(
            {
                "pod": key,
                "priority": pod.priority,
                "since": pod.since,
                "attempts": pod.attempts,
                "refused_by": list(pod.refused_by),
                "waits_for": waits_for(scheduler, pod.refused_by) if place == "unschedulable" else [],
                "due": flushed_at(scheduler, pod) if place == "unschedulable" else rests_until,
                "left": None if rests_until is None else max(rests_until - now, 0),
                "change": pod.because[0] if pod.because else None,
            }
        )
    return {name: rows[:QUEUED_SHOWN] for name, rows in found.items()}


def flushed_at(scheduler: Scheduler, pod: QueuedPod) -> int:
    """Return when an unschedulable pod is tried again without an event that could help: at the first periodic
    check after it has waited for five minutes."""
    overdue = pod.tried + UNSCHEDULABLE_MAX
    next_flush = scheduler.due("scheduler: flush")
    return (
        overdue
        if next_flush is None
        else next_flush + max(-((next_flush - overdue) // FLUSH_PERIOD), 0) * FLUSH_PERIOD
    )


def waits_for(scheduler: Scheduler, plugins: tuple[str, ...]) -> list[str]:
    """Return the events after which a refused pod is tried again."""
    return list(dict.fromkeys(event for plugin in plugins for event in scheduler.retry_on.get(plugin, ())))


def nodes_of(cluster: Cluster, scheduler: Scheduler) -> list[dict[str, Any]]:
    """Return each node as the snapshot has it, and as the stored objects have it."""
    true = stored_nodes(cluster)
    rows = []
    for name in sorted({*scheduler.snapshot.nodes, *true}, key=lambda name: (len(name), name)):
        snapshot, so = scheduler.snapshot.nodes.get(name), true.get(name)
        rows.append(
            {
                "node": name,
                "believed": resources(snapshot, scheduler.snapshot.assumed),
                "so": resources(so),
                "assumed": []
                if snapshot is None
                else [key for key in snapshot.pods if key in scheduler.snapshot.assumed],
            }
        )
    return rows if scheduler.informers else []


def resources(node: NodeInfo | None, assumed: Any = ()) -> dict[str, Any] | None:
    """Return the resources of a node and how much is used: CPU in millicores, memory in bytes."""
    if node is None or not node.is_known:
        return None
    return {
        "cpu": node.cpu,
        "used_cpu": node.used_cpu,
        "memory": node.memory,
        "used_memory": node.used_memory,
        "pods": len(node.pods),
        "pods_max": node.pods_max,
        "taints": [f"{taint.key}:{taint.effect}" for taint in node.taints],
        "unschedulable": node.unschedulable,
    }


def stored_nodes(cluster: Cluster) -> dict[str, NodeInfo]:
    """Return the stored nodes with their pods, counted as in a snapshot."""
    store = ClusterView(cluster).store()
    found: dict[str, NodeInfo] = {}
    if store is None:
        return found
    for key in store.keys_between(FOLDERS["nodes"], FOLDERS["nodes"] + "~"):
        document = decoded(store.live[key])
        node = found[document["metadata"]["name"]] = NodeInfo(document["metadata"]["name"])
        node.update(document)
    for key in store.keys_between(FOLDERS["pods"], FOLDERS["pods"] + "~"):
        document = decoded(store.live[key])
        node_name = document["spec"].get("nodeName")
        if node_name in found and not is_finished(document):
            found[node_name].add(PodInfo(document))
    return found


def resource_beliefs(nodes: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return a row for each node whose resources differ from the snapshot."""
    rows = []
    for row in nodes:
        if row["believed"] != row["so"]:
            rows.append(
                {
                    "what": f"room on {row['node']}",
                    "believed": describe_node(row["believed"]),
                    "so": describe_node(row["so"]),
                    "differs": True,
                }
            )
    if nodes and len(rows) < len(nodes):
        count = len(nodes) - len(rows)
        rows.append(
            {"what": f"room on {count} nodes", "believed": "as it is", "so": "as it is", "differs": False}
        )
    return rows


def describe_node(node: dict[str, Any] | None) -> str:
    """Format a node's resources."""
    if node is None:
        return "no such node"
    taints = f", {len(node['taints'])} taints" if node["taints"] else ""
    cordoned = ", cordoned" if node["unschedulable"] else ""
    return f"{node['pods']} pods, {(node['cpu'] - node['used_cpu']) / 1000:g} CPU free{taints}{cordoned}"


def decisions_of(cluster: Cluster) -> list[dict[str, Any]]:
    """Return the last decisions of all schedulers."""
    kinds = (PodScheduledTo, PodUnschedulable, BindingFailed)
    return [
        decision(change)
        for change in newest(cluster, lambda each: isinstance(each.fact, kinds), DECISIONS_SHOWN)
    ]


def decision(change: Change) -> dict[str, Any]:
    """Return one decision: {pod, node, by, at, change, scores, plugins, refusals, message}."""
    fact = change.fact
    scores = getattr(fact, "scores", ())
    plugins = [name for name, _, _ in scores[0][2]] if scores else []
    return {
        "pod": fact.pod,
        "node": getattr(fact, "node", ""),
        "kind": type(fact).__name__,
        "by": getattr(fact, "by", ""),
        "at": change.at,
        "change": change.number,
        "plugins": plugins,
        "scores": [
            {"node": node, "total": total, "parts": [[score, weight] for _, score, weight in parts]}
            for node, total, parts in scores
        ],
        "refusals": [list(each) for each in getattr(fact, "refusals", ())],
        "message": getattr(fact, "message", "") or getattr(fact, "why", ""),
    }
