"""The desired and the observed state of some controllers over time, from the recorded changes.

A series is [[instant, desired, observed], …], oldest first, with an entry for each instant at which one of
them changed. It starts with the oldest change that was read, and its last entry is still valid.
"""

from collections.abc import Callable
from typing import Any

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.pod_state import is_ready
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.apiserver.storage import FOLDERS, decoded
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.journal import Change

from ..view import ClusterView
from .decisions import newest

SPAN = 600_000_000  # microseconds of a series
POINTS_MAX = 120
CHANGES_MAX = 1_500

Pair = tuple[int, int]


def of_deployment(document: Document) -> Pair:
    """Return desired and available pods."""
    return document["spec"].get("replicas", 1), (document.get("status") or {}).get("availableReplicas") or 0


def of_replicaset(document: Document) -> Pair:
    """Return desired and existing pods."""
    return document["spec"].get("replicas", 1), (document.get("status") or {}).get("replicas") or 0


def of_node(document: Document) -> Pair:
    """Return 1, and whether the node is Ready."""
    return 1, int(condition_status(document, "Ready") == "True")


def of_pod(document: Document) -> Pair:
    """Return whether a pod is ready to be an endpoint."""
    labels = document["metadata"].get("labels") or {}
    return int(is_ready(document) and "app" in labels and "deletionTimestamp" not in document["metadata"]), 0


def of_slice(document: Document) -> Pair:
    """Return the number of ready endpoints in a slice."""
    ready = [each for each in document.get("endpoints") or () if (each.get("conditions") or {}).get("ready")]
    labels = document["metadata"].get("labels") or {}
    return 0, len(ready) if "kubernetes.io/service-name" in labels else 0


# controller → (what is counted, the resources to count it from)
GAPS: dict[str, tuple[str, dict[str, Callable[[Document], Pair]]]] = {
    "deployment": ("pods wanted and available", {"deployments": of_deployment}),
    "replicaset": ("pods wanted and there", {"replicasets": of_replicaset}),
    "endpointslice": ("ready pods and ready endpoints", {"pods": of_pod, "endpointslices": of_slice}),
    "node-lifecycle": ("nodes and nodes Ready", {"nodes": of_node}),
}


def series(cluster: Cluster) -> dict[str, dict[str, Any]]:
    """Map each controller to {what, points}."""
    resources = {resource for _, counted in GAPS.values() for resource in counted}
    since = max(cluster.now - SPAN, 0)
    changes = newest(
        cluster,
        lambda change: isinstance(change.fact, ObjectStored) and change.fact.resource in resources,
        CHANGES_MAX,
        since,
    )
    changes.reverse()
    return {
        name: {"what": what, "points": points(cluster, counted, changes)}
        for name, (what, counted) in GAPS.items()
    }


def points(
    cluster: Cluster, counted: dict[str, Callable[[Document], Pair]], changes: list[Change]
) -> list[list[int]]:
    """Return one series."""
    mine = [change for change in changes if change.fact.resource in counted]
    values = beginning(cluster, counted, mine)
    total = [sum(pair[side] for pair in values.values()) for side in (0, 1)]
    found = [[mine[0].at if mine else cluster.now, *total]]
    for change in mine:
        fact = change.fact
        key = (fact.resource, fact.namespace, fact.name)
        before = values.get(key, (0, 0))
        after = (0, 0) if fact.verb == "deleted" else counted[fact.resource](fact.document)
        values[key] = after
        if after != before:
            total = [total[side] + after[side] - before[side] for side in (0, 1)]
            if found[-1][0] == change.at:
                found[-1] = [change.at, *total]
            else:
                found.append([change.at, *total])
    return found[-POINTS_MAX:]


def beginning(
    cluster: Cluster, counted: dict[str, Callable[[Document], Pair]], changes: list[Change]
) -> dict[tuple[str, str | None, str], Pair]:
    """Return the values before the first of `changes`. Objects that one of them created did not exist; for
    others the first known value is used."""
    values: dict[tuple[str, str | None, str], Pair] = {}
    store = ClusterView(cluster).store()
    if store is not None:
        for resource, value_of in counted.items():
            folder = FOLDERS[resource]
            for key in store.keys_between(folder, folder + "~"):
                namespace, _, name = key.removeprefix(folder).rpartition("/")
                values[resource, namespace or None, name] = value_of(decoded(store.live[key]))
    for change in reversed(changes):
        fact = change.fact
        values[fact.resource, fact.namespace, fact.name] = (
            (0, 0) if fact.verb == "created" else counted[fact.resource](fact.document)
        )
    return values
