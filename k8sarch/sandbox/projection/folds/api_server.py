"""Objects that the API server stored."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8sarch.cluster import Change, Document, Fact, ObjectStored, RoutineStored, find_condition
from k8sarch.explain import ClusterView
from k8sarch.sandbox.projection.application import get_own_service, is_in_application, list_counted_pods
from k8sarch.sandbox.projection.folds.copies import follow_history, note_pod_write
from k8sarch.sandbox.projection.folds.runtime import update_pod
from k8sarch.sandbox.projection.rows import Fold, truncate
from k8sarch.sandbox.protocol.rows import PodRow, PodStatus, WorkloadRow

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

TAINTS_SHOWN = 20  # of one node
CRON_JOB_SUFFIX = re.compile(r"-\d{8,}$")  # the minute in the name of a CronJob's Job


def add_first_objects(projection: Projection, view: ClusterView) -> None:
    """Add the objects with which etcd starts. No fact reports them."""
    for resource in _BY_RESOURCE:
        for document in view.shown(resource):
            add_object(projection, resource, document)
    projection.remove("events", "1")


def add_object(projection: Projection, resource: str, document: Document) -> None:
    """Add an object as if the cluster's first change had stored it."""
    metadata = document["metadata"]
    names = metadata.get("namespace"), metadata["name"], metadata["uid"]
    fact = ObjectStored("created", resource, *names, 1, document, "", "", (), ())
    _object_stored(projection, Change(1, 0, (), fact), fact)


def _object_stored(projection: Projection, change: Change, fact: ObjectStored) -> None:
    if not projection.copies.are_current:
        follow_history(projection, change, fact)
    fold = _BY_RESOURCE.get(fact.resource)
    if fold is not None:
        fold(
            projection,
            change,
            fact,
            f"{fact.namespace}/{fact.name}" if fact.namespace else fact.name,
            fact.document,
        )
    if not projection.copies.are_current and fact.resource == "pods":
        note_pod_write(projection, fact)


def _node_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    if fact.verb == "deleted":
        projection.remove("nodes", key)
        projection.add_event(change, "node", f"nodes/{key}")
        return
    before = projection.tables["nodes"].get(key, {})
    condition = find_condition(document, "Ready")
    ready: Any = condition.get("status", "Unknown") if condition else "False"
    taints = [
        f"{taint['key']}:{taint['effect']}" for taint in document["spec"].get("taints", [])[:TAINTS_SHOWN]
    ]
    unschedulable = bool(document["spec"].get("unschedulable"))
    if (
        before.get("ready") != ready
        or before.get("taints") != taints
        or before.get("unschedulable") != unschedulable
    ):
        projection.set("nodes", key, change=change.number)
    if before.get("ready") != ready:
        projection.set("nodes", key, since=change.at)
        projection.set_band(
            f"{key} believed",
            change.at,
            {"True": "ok", "False": "notready"}.get(ready, "unknown"),
            "" if ready == "True" else f"Ready={ready}",
        )
        if before:
            projection.add_event(
                change, "node", f"nodes/{key}", f"Node {key} is Ready={ready}", warning=ready != "True"
            )
    for taint in taints:
        if before and taint not in before.get("taints", []):
            projection.add_event(
                change, "event", f"nodes/{key}", f"Node {key} got the taint {taint}", warning=True
            )
    projection.set(
        "nodes", key, ready=ready, taints=taints, unschedulable=unschedulable, revision=fact.revision
    )
    projection.tables["nodes"][key].setdefault("renewed", None)


def _lease_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    if fact.namespace != "kube-node-lease" or fact.verb == "deleted":
        return
    if fact.name in projection.tables["nodes"]:
        projection.set("nodes", fact.name, renewed=change.at, lease_change=change.number)


def _pod_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    if fact.verb == "deleted":
        if key in projection.tables["pods"]:
            projection.add_event(change, "pod", f"pods/{key}", f"Pod {projection.get_pod_name(key)} is gone")
            projection.sandboxes.remember_gone(projection.tables["pods"][key])
        projection.remove("pods", key)
        update_ready_count(projection)
        return
    before = projection.tables["pods"].get(key)
    metadata, spec, status = document["metadata"], document.get("spec", {}), document.get("status", {})
    if before is None or before["uid"] != metadata["uid"]:
        before = _add_pod(projection, change, fact, key, metadata)
    ready = (find_condition(document, "Ready") or {}).get("status") == "True"
    node, deleting = spec.get("nodeName", ""), before["deleting"]
    if metadata.get("deletionTimestamp") and deleting is None:
        deleting = change.at
        projection.set("pods", key, grace=metadata.get("deletionGracePeriodSeconds", 0) * 1_000_000)
        projection.add_event(
            change,
            "pod",
            f"pods/{key}",
            f"Pod {projection.get_pod_name(key)} is marked for deletion",
            warning=True,
        )
    if node and not before["node"]:
        projection.add_event(
            change, "pod", f"pods/{key}", f"Pod {projection.get_pod_name(key)} is bound to {node}"
        )
        projection.set("pods", key, bound=change.at)
    if ready != before["ready"]:
        projection.add_event(
            change,
            "pod",
            f"pods/{key}",
            f"Pod {projection.get_pod_name(key)} is {'ready' if ready else 'not ready'}",
            warning=not ready,
        )
    states = status.get("containerStatuses", [])
    status_text = _pod_status(document, ready)
    fields: PodRow = {
        "node": node,
        "phase": status.get("phase", "Pending"),
        "ready": ready,
        "word": status_text,
        "deleting": deleting,
        "restarts": sum(state.get("restartCount", 0) for state in states),
        "ip": status.get("podIP", ""),
    }
    if writer := projection.get_writer(change, fact):
        if fact.verb == "created":
            fields["created_by"] = writer
        if node and not before["node"]:
            fields["bound_by"] = writer
        if deleting != before["deleting"]:
            fields["deleted_by"] = writer
    if any(
        before.get(name) != fields.get(name)
        for name in ("node", "phase", "ready", "word", "deleting", "restarts")
    ):
        projection.set("pods", key, change=change.number)
    projection.set("pods", key, revision=fact.revision)
    projection.set("pods", key, **fields)
    update_pod(projection, key)
    update_ready_count(projection)


def _version_of(image: str) -> str:
    """Return the tag of an image, such as "2.0" for "shop/web:2.0"."""
    return image.partition("@")[0].rpartition("/")[2].partition(":")[2] or "latest"


def _assign_hue(projection: Projection, group: str, image: str) -> int:
    """Return the colour (1 to 8) of a new pod. Each version of an application has its own."""
    first = projection.first_images.setdefault(group, image)
    key = group if image == first else f"{group} {image}"
    return projection.shapes.setdefault(key, len(projection.shapes) % 8 + 1)


def _add_pod(
    projection: Projection, change: Change, fact: ObjectStored, key: str, metadata: Document
) -> PodRow:
    """Add a new pod. It may replace a pod that is being deleted."""
    app = truncate(app_of(metadata))
    group = f"{metadata['namespace']}/{app}"
    shape = projection.shapes.setdefault(group, len(projection.shapes) % 8 + 1)
    image = fact.document["spec"]["containers"][0]["image"]
    if image.startswith("shop/") or get_own_service(projection.tables) is not None:
        projection.shop_pods[key] = fact.name
    owner = next(
        (
            f"{owner['kind']} {owner['name']}"
            for owner in metadata.get("ownerReferences", [])
            if owner.get("controller")
        ),
        "",
    )
    terminating = [
        other
        for other, row in projection.tables["pods"].items()
        if owner and row["owner"] == owner and row["deleting"] is not None and not row.get("replaced")
    ]
    replaces = terminating[0] if terminating else None
    if replaces:
        projection.set("pods", replaces, replaced=key)
    projection.remove("pods", key)
    projection.set(
        "pods",
        key,
        app=app,
        shape=shape,
        version=_version_of(image),
        hue=_assign_hue(projection, group, image),
        node="",
        phase="Pending",
        ready=False,
        word="Pending",
        deleting=None,
        restarts=0,
        ip="",
        created=change.at,
        bound=None,
        owner=owner,
        replaces=replaces,
        stopped=False,
        uid=metadata["uid"],
        revision=fact.revision,
        change=change.number,
        born=change.number,
    )
    projection.add_event(change, "pod", f"pods/{key}", f"Pod {projection.get_pod_name(key)} was created")
    return projection.tables["pods"][key].copy()


def _workload_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    kind = document.get("kind", "Deployment")
    row_key = key if kind == "Deployment" else f"{kind}/{key}"
    if fact.verb == "deleted":
        projection.remove("workloads", row_key)
        update_ready_count(projection)
        return
    status = document.get("status", {})
    desired = document["spec"].get("replicas", 1)
    fields: WorkloadRow = {
        "kind": kind,
        "desired": desired,
        "ready": status.get("readyReplicas", 0),
        "updated": status.get("updatedReplicas", 0),
        "available": status.get("availableReplicas", 0),
    }
    if projection.tables["workloads"].get(row_key, {}).get("desired") != desired:
        projection.set("workloads", row_key, change=change.number)
    projection.set("workloads", row_key, **fields)
    update_ready_count(projection)


def _set_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    """A StatefulSet or a DaemonSet. Only its desired pods are kept."""
    if fact.verb == "deleted":
        projection.set_sizes.pop((fact.resource, key), None)
    else:
        scheduled = document.get("status", {}).get("desiredNumberScheduled", 0)
        projection.set_sizes[fact.resource, key] = document["spec"].get("replicas", scheduled)
    update_ready_count(projection)


def _service_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    if fact.verb == "deleted":
        projection.remove("services", key)
        return
    projection.set("services", key, cluster_ip=document["spec"].get("clusterIP", ""))
    if "ready" not in projection.tables["services"][key]:  # it is new
        projection.set("services", key, ready=[], not_ready=[], change=change.number)


def _slice_stored(
    projection: Projection, change: Change, fact: ObjectStored, key: str, document: Document
) -> None:
    name = document["metadata"].get("labels", {}).get("kubernetes.io/service-name")
    service = f"{fact.namespace}/{name}"
    if name is None or service not in projection.tables["services"]:
        return
    ready: list[str] = []
    not_ready: list[str] = []
    for endpoint in (document.get("endpoints") or []) if fact.verb != "deleted" else []:
        target = endpoint.get("targetRef", {})
        (ready if endpoint.get("conditions", {}).get("ready") else not_ready).append(
            truncate(f"{target.get('namespace')}/{target.get('name')}")
        )
    row = projection.tables["services"][service]
    if row["ready"] != ready or row["not_ready"] != not_ready:
        projection.set("services", service, ready=ready, not_ready=not_ready, change=change.number)


def update_ready_count(projection: Projection) -> None:
    """Count the desired and the ready pods of the application."""
    tables = projection.tables
    sizes = [(key, row["desired"]) for key, row in tables["workloads"].items() if row["kind"] == "Deployment"]
    if get_own_service(tables) is not None:
        sizes += [(key, size) for (_, key), size in projection.set_sizes.items()]
    desired = sum(size for key, size in sizes if is_in_application(tables, key))
    ready = sum(row["ready"] and row["deleting"] is None for _, row in list_counted_pods(tables))
    projection.set("metrics", "shop", desired=desired, ready=ready)


def app_of(metadata: Document) -> str:
    """Return the name of the workload that owns a pod, or else its own name. The label "app" would not do:
    WordPress and its MySQL have the same."""
    labels = metadata.get("labels", {})
    owner = next(
        (
            reference["name"]
            for reference in metadata.get("ownerReferences", [])
            if reference.get("controller")
        ),
        "",
    )
    if "kubernetes.io/config.mirror" in metadata.get("annotations", {}):  # its owner is its node
        return metadata["name"].removesuffix(f"-{owner}")
    owner = owner.removesuffix(f"-{labels.get('pod-template-hash')}")
    return CRON_JOB_SUFFIX.sub("", owner) or metadata["name"]


def _pod_status(document: Document, ready: bool) -> PodStatus:
    """Return the state of a pod in a word, like kubectl's STATUS column, but plainer."""
    status = document.get("status", {})
    if document["metadata"].get("deletionTimestamp"):
        return "Terminating"
    for state in status.get("containerStatuses", []):
        reason = state.get("state", {}).get("waiting", {}).get("reason", "")
        if reason in ("CrashLoopBackOff", "ImagePullBackOff", "ErrImagePull"):
            return "back-off" if reason.endswith("BackOff") else "ErrImagePull"
    phase = status.get("phase", "Pending")
    if phase == "Succeeded":
        return "Completed"
    if phase == "Pending":
        return "starting" if document.get("spec", {}).get("nodeName") else "Pending"
    if phase == "Running":
        return "Running" if ready else "not ready"
    return "Failed" if phase == "Failed" else "Unknown"


_BY_RESOURCE = {
    "nodes": _node_stored,
    "leases": _lease_stored,
    "pods": _pod_stored,
    "deployments": _workload_stored,
    "replicasets": _workload_stored,
    "statefulsets": _set_stored,
    "daemonsets": _set_stored,
    "services": _service_stored,
    "endpointslices": _slice_stored,
}


FOLDS: dict[type[Fact], Fold] = {
    ObjectStored: _object_stored,
    RoutineStored: _object_stored,
}
