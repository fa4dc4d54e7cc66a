"""What the etcd scene shows of the stored keys: their history, and how they differ from a saved snapshot."""

from collections.abc import Iterable
from itertools import islice
from typing import TypedDict

from k8sarch.cluster.apiserver.storage import FOLDERS, parse_key
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.data_directory import copies, is_snapshot
from k8sarch.cluster.etcd.mvcc import Store
from k8sarch.cluster.kernel.component import FROZEN
from k8sarch.cluster.scheduler.scheduler import Scheduler
from k8sarch.explain.scenes.etcd_log import ROUTINE, EtcdObject, classify_write, identify_object
from k8sarch.explain.view import ClusterView

REVISIONS_SHOWN = 12
DERIVED = (*ROUTINE, FOLDERS["endpointslices"])  # created and deleted automatically
# The kinds to use as an example of a set of objects, in order of preference.
EXAMPLE_FOLDERS = tuple(
    FOLDERS[resource] for resource in ("namespaces", "deployments", "statefulsets", "daemonsets", "jobs")
)


class RevisionRow(EtcdObject):
    revision: int
    verb: str
    path: str  # the key in etcd
    change: int  # that caused it, or 0
    unread: bool  # a frozen scheduler watches this object, and has not seen the change


class ObjectSummary(EtcdObject):
    """A set of objects: their number, and one example."""

    count: int


class SnapshotRow(TypedDict):
    """A file of `etcdctl snapshot save`."""

    name: str
    objects: int
    deleted: ObjectSummary | None  # what etcd has lost since
    created: ObjectSummary | None  # what it has gained


def build_revision_rows(cluster: Cluster, store: Store) -> dict[str, RevisionRow]:
    """Return the last revisions that are not routine."""
    schedulers: list[Scheduler] = ClusterView(cluster).processes("scheduler")
    frozen = [scheduler for scheduler in schedulers if scheduler.alive == FROZEN]
    informers = {name: informer for scheduler in frozen for name, informer in scheduler.informers.items()}
    notable = (
        (revision, event)
        for revision in reversed(store.history)
        for event in revision.events[:1]
        if not event.key_value.key.startswith(ROUTINE)
    )
    rows: dict[str, RevisionRow] = {}
    for revision, event in islice(notable, REVISIONS_SHOWN):
        key = event.key_value.key
        informer = informers.get((parse_key(key) or ("",))[0])
        rows[str(revision.number)] = {
            "revision": revision.number,
            "verb": classify_write(key, event.key_value.value, is_new=event.previous is None),
            "path": key,
            "change": revision.because[0] if revision.because else 0,
            "unread": informer is not None and int(informer.version or 0) < revision.number,
            **identify_object(key),
        }
    return rows


def build_snapshot_rows(cluster: Cluster, store: Store) -> dict[str, SnapshotRow]:
    """Compare the newest snapshot with the store, if one was saved."""
    snapshots = [copy for copy in copies(cluster.world) if is_snapshot(copy[1])]
    if not snapshots:
        return {}
    _, label, machine = max(snapshots)
    snapshot, name = machine.disk.files[label].synced
    saved = snapshot.content[1].keys()
    row: SnapshotRow = {
        "name": name[:60],
        "objects": len(select_object_keys(saved)),
        "deleted": summarize_objects(saved - store.live.keys()),
        "created": summarize_objects(store.live.keys() - saved),
    }
    return {"newest": row}


def select_object_keys(keys: Iterable[str]) -> list[str]:
    return [key for key in keys if not key.startswith(DERIVED) and parse_key(key)]


def summarize_objects(keys: Iterable[str]) -> ObjectSummary | None:
    object_keys = select_object_keys(keys)
    if not object_keys:
        return None
    example = min(
        object_keys, key=lambda key: ([not key.startswith(folder) for folder in EXAMPLE_FOLDERS], key)
    )
    return {"count": len(object_keys), **identify_object(example)}
