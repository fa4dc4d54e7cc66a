"""What the etcd scene shows of the stored keys: their history, and how they differ from a saved snapshot."""

from collections.abc import Iterable
from itertools import islice

from k8sarch.cluster.apiserver.storage import FOLDERS, parse_key
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.data_directory import copies, is_snapshot
from k8sarch.cluster.etcd.mvcc import Store
from k8sarch.cluster.kernel.component import FROZEN
from k8sarch.cluster.scheduler.scheduler import Scheduler
from k8sarch.explain.scenes.etcd_log import ROUTINE, object_of, verb_of
from k8sarch.explain.scenes.rows import Row
from k8sarch.explain.view import ClusterView

REVISIONS_SHOWN = 12
DERIVED = (*ROUTINE, FOLDERS["endpointslices"])  # created and deleted automatically
# The kinds to use as an example of a set of objects, in order of preference.
TELLING = tuple(FOLDERS[each] for each in ("namespaces", "deployments", "statefulsets", "daemonsets", "jobs"))


def revision_rows(cluster: Cluster, store: Store, count: int) -> dict[str, Row]:
    """Return the last `count` revisions that are not routine: {revision, verb, path, change, unread} and the
    fields of `object_of`. `unread`: a frozen scheduler watches this object, and has not seen the change."""
    frozen: list[Scheduler] = [
        each for each in ClusterView(cluster).processes("scheduler") if each.alive == FROZEN
    ]
    informers = {name: informer for each in frozen for name, informer in each.informers.items()}
    notable = (
        (revision, event)
        for revision in reversed(store.history)
        for event in revision.events[:1]
        if not event.key_value.key.startswith(ROUTINE)
    )
    rows = {}
    for revision, event in islice(notable, count):
        key = event.key_value.key
        informer = informers.get((parse_key(key) or ("",))[0])
        rows[str(revision.number)] = {
            "revision": revision.number,
            "verb": verb_of(key, event.key_value.value, is_new=event.previous is None),
            "path": key,
            "change": revision.because[0] if revision.because else 0,
            "unread": informer is not None and int(informer.version or 0) < revision.number,
            **object_of(key),
        }
    return rows


def snapshot_rows(cluster: Cluster, store: Store) -> dict[str, Row]:
    """Return the newest file of `etcdctl snapshot save`: {name, objects, deleted, created}. The
    last two say which objects etcd has lost and gained since."""
    snapshots = [each for each in copies(cluster.world) if is_snapshot(each[1])]
    if not snapshots:
        return {}
    _, label, machine = max(snapshots)
    snapshot, name = machine.disk.files[label].synced
    saved = snapshot.content[1].keys()
    row = {
        "name": name[:60],
        "objects": len(objects_among(saved)),
        "deleted": summary(saved - store.live.keys()),
        "created": summary(store.live.keys() - saved),
    }
    return {"newest": row}


def objects_among(keys: Iterable[str]) -> list[str]:
    return [key for key in keys if not key.startswith(DERIVED) and parse_key(key)]


def summary(keys: Iterable[str]) -> Row | None:
    """Return the number of objects as `count`, with the fields of `object_of` for one example."""
    found = objects_among(keys)
    if not found:
        return None
    first = min(found, key=lambda key: ([not key.startswith(folder) for folder in TELLING], key))
    return {"count": len(found), **object_of(first)}
