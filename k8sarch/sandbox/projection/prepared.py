"""Describes how well a learner's cluster was prepared for a fault, at the instant before the fault.

Says whether the learner had changed the cluster at all. Beyond that, considers only what decides how the shop
fares: whether the affected machines were down already, whether all ready replicas of an app are on them, or
none is ready at all, how long its pods tolerate a silent node, and how many replicas there are. The most
important facts come first. Pods that are being deleted do not count.
"""

from typing import Any

from k8sarch.cluster import Cluster, CommandError, parse_command, toleration_seconds
from k8sarch.explain import ClusterView
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.turning_points import COMMAND
from k8sarch.sandbox.protocol.rows import MachineRow, PodRow

APPS = ("web", "api", "db")
NAMESPACE = "shop"
CHANGED, DOWN = "changed", "down"
INSIDE, IDLE, TOLERATIONS, REPLICAS = "inside", "idle", "tolerations", "replicas"
UNREACHABLE_TAINT = {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}


def prepared_of(projection: Projection, cluster: Cluster, lines: list[str]) -> tuple[tuple[str, Any], ...]:
    """Return these facts:

    - CHANGED: whether the learner had given a command that changes the cluster
    - DOWN: the affected workers that had no power or no network already, if there are any
    - INSIDE: the apps whose ready pods are all on affected workers
    - IDLE: the apps without a ready pod, if there are any
    - TOLERATIONS: the shortest and the longest toleration of the shop's pods, in seconds; None for unlimited
    - REPLICAS: the desired replicas of each app

    DOWN to TOLERATIONS only if workers are affected, and only CHANGED without a shop.
    """
    tables = projection.tables
    replicas = {
        app: row["desired"]
        for app in APPS
        if (row := tables["workloads"].get(f"{NAMESPACE}/{app}")) is not None
    }
    commands = (row for row in projection.turning_points.rows.values() if row["event"] == COMMAND)
    facts: list[tuple[str, Any]] = [(CHANGED, any(row["sender"] == "learner" for row in commands))]
    if not replicas:
        return tuple(facts)
    affected = _affected_workers(tables["machines"], lines)
    if affected:
        machines = tables["machines"]
        if down := sorted(
            name for name in affected if not (machines[name]["power"] and machines[name]["cable"])
        ):
            facts.append((DOWN, down))
        nodes_by_app = {app: _nodes_of(tables["pods"], app) for app in replicas}
        facts.append((INSIDE, [app for app, nodes in nodes_by_app.items() if nodes and nodes <= affected]))
        if idle := [app for app, nodes in nodes_by_app.items() if not nodes]:
            facts.append((IDLE, idle))
        tolerations = _list_toleration_seconds(cluster)
        if tolerations:
            facts.append((TOLERATIONS, [_shortest(tolerations), _longest(tolerations)]))
    facts.append((REPLICAS, [[app, count] for app, count in replicas.items()]))
    return tuple(facts)


def _affected_workers(machines: dict[str, MachineRow], lines: list[str]) -> set[str]:
    """Return the workers that the commands affect."""
    targets = set()
    for line in lines:
        try:
            targets.add(getattr(getattr(parse_command(line), "fault", None), "machine", ""))
        except CommandError:
            continue
    return {name for name in targets if machines.get(name, {}).get("role") == "worker"}


def _nodes_of(pods: dict[str, PodRow], app: str) -> set[str]:
    """Return the nodes of the app's ready pods."""
    return {
        row["node"]
        for key, row in pods.items()
        if key.startswith(f"{NAMESPACE}/") and row["app"] == app and row["ready"] and row["deleting"] is None
    }


def _list_toleration_seconds(cluster: Cluster) -> list[int | None]:
    """Return for how many seconds each remaining pod of the shop tolerates an unreachable node; None:
    unlimited."""
    tolerations: list[int | None] = []
    for document in ClusterView(cluster).objects("pods", NAMESPACE):
        if document["metadata"].get("deletionTimestamp"):
            continue
        tolerations.append(
            toleration_seconds(document.get("spec", {}).get("tolerations", []), [UNREACHABLE_TAINT])
        )
    return tolerations


def _shortest(tolerations: list[int | None]) -> int | None:
    """Return the minimum; None only if all are unlimited."""
    return min((wait for wait in tolerations if wait is not None), default=None)


def _longest(tolerations: list[int | None]) -> int | None:
    """Return the maximum; None if one is unlimited."""
    return None if None in tolerations else max(wait for wait in tolerations if wait is not None)
