"""The rows of the Objects scene: what the API server stores.

The page chooses the subject from these rows, so a change of focus needs no round trip.
"""

from collections import defaultdict
from itertools import islice

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.api.resources.pod import Pod, status_cell
from k8sarch.cluster.api.times import instant_of
from k8sarch.cluster.apiserver.storage import FOLDERS, parse_key
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.mvcc import Store
from k8sarch.explain.scope import Scope
from k8sarch.explain.view import ClusterView

from . import activity, kinds, links, settings
from .documents import ITEMS_MAX, Stored, finalizers_of, owner_of, reference_of, shorten
from .rows import ObjectRow, ObjectsTables, StoredPodRow

OBJECTS_MAX = 100  # of one kind
KINDS_MAX = 30
PODS_MAX = 400
READERS_MAX = 24  # pods whose variables and files are compared with their ConfigMaps and Secrets


def build_tables(cluster: Cluster, focus: str, *, hides: bool, system: bool = False) -> ObjectsTables:
    view = ClusterView(cluster, system=system)
    store = view.store()
    if store is None:
        return {}
    stored = read_objects(store, focus, view.scope)
    # In an incident, finding the refusal is the task. It is drawn only when the webhook is the focus.
    explains = not hides or "webhookconfigurations/" in focus
    pods = {key: build_pod_row(document, cluster) for key, document in stored["pods"].items()}
    used = {reference for row in pods.values() for reference in row["uses"]}
    objects = {}
    for resource, documents in stored.items():
        for key, document in documents.items():
            reference = reference_of(resource, key)
            if is_drawn(
                resource, document, is_wanted=reference in used or reference == focus, explains=explains
            ):
                objects[reference] = build_object_row(resource, document, hides=hides)
    links.add_targets(objects, stored)
    links.add_custom_owners(objects, stored)
    links.add_disks(objects, stored)
    if explains:
        activity.add_refusals(objects, stored, store)
    plans = activity.add_recent(objects, cluster, view.scope, hides=hides)
    if not hides:
        for key in islice((key for key, row in pods.items() if row["uses"]), READERS_MAX):
            pods[key]["reads"] = settings.compare_settings(cluster, stored["pods"][key], stored)
    return {"objects": objects, "pods": pods, "controllers": plans}


def read_objects(store: Store, focus: str, scope: Scope) -> Stored:
    """Return the stored objects. If there are too many of a kind, prefer those in the focused namespace."""
    stored: Stored = defaultdict(dict)
    for etcd_key, entry in store.live.items():
        if not etcd_key.startswith(FOLDERS["events"]) and (parsed_key := parse_key(etcd_key)):
            resource, key = parsed_key[:2]
            if not scope.omits_object(key):
                stored[resource][key] = entry.value
    focus_parts = focus.split("/")
    for resource, documents in stored.items():
        limit = PODS_MAX if resource == "pods" else OBJECTS_MAX
        if len(documents) > limit:
            keys = sorted(documents, key=lambda key: (key.partition("/")[0] not in focus_parts, key))
            stored[resource] = {key: documents[key] for key in keys[:limit]}
    for resource in sorted(resource for resource in stored if resource not in BY_PLURAL)[KINDS_MAX:]:
        del stored[resource]
    return stored


def is_drawn(resource: str, document: Document, *, is_wanted: bool, explains: bool) -> bool:
    if resource in kinds.WEBHOOKS:
        return explains
    if resource in ("pods", "nodes", "persistentvolumes", "volumeattachments", "endpointslices"):
        return False  # they are part of other rows, or of the projection
    is_always_drawn = resource in kinds.READERS and resource not in ("configmaps", "secrets")
    return (
        is_always_drawn
        or is_wanted
        or resource not in BY_PLURAL
        or "deletionTimestamp" in document["metadata"]
    )


def build_object_row(resource: str, document: Document, *, hides: bool) -> ObjectRow:
    metadata = document["metadata"]
    return {
        "kind": document["kind"],
        "namespace": metadata.get("namespace", ""),
        "name": metadata["name"],
        "owner": owner_of(document),
        "created": instant_of(metadata.get("creationTimestamp")),
        "deleting": instant_of(metadata.get("deletionTimestamp")),
        "finalizers": finalizers_of(document),
        **kinds.read_kind_fields(resource, document, hides=hides),
    }


def build_pod_row(document: Document, cluster: Cluster) -> StoredPodRow:
    statuses = (document.get("status") or {}).get("containerStatuses") or ()
    ends = [
        ((status.get("state") or {}).get("terminated") or {}).get("finishedAt") or "" for status in statuses
    ]
    labels = islice((document["metadata"].get("labels") or {}).items(), ITEMS_MAX)
    return {
        "owner": owner_of(document),
        "labels": shorten(",".join(f"{key}={value}" for key, value in labels), 30),
        "status": status_cell(Pod(document), cluster.now)[:40],
        "finished": instant_of(max(ends, default="") or None),
        "finalizers": finalizers_of(document),
        "uses": links.list_uses(document),
        "target": links.find_target_node(document),
    }
