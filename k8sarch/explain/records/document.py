"""A stored object as YAML, as kubectl prints it. Read from the etcd member that has applied the most, without
a request."""

from k8sarch.cluster.api.document import without
from k8sarch.cluster.apiserver.storage import decode
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kubectl.output import MANAGED_FIELDS
from k8sarch.cluster.kubectl.printers import document_text

from ..replies import AbsentView, DocumentRecord
from ..view import ClusterView
from .reference import Place, place_named


def view(cluster: Cluster, of: str, before: int = 0) -> DocumentRecord | AbsentView:
    """Return the object as it is stored now."""
    place = place_named(cluster, of)
    if not isinstance(place, Place):
        return {"title": of, "absent": place}
    store = ClusterView(cluster).store()
    if store is None:
        return {
            "title": place.title,
            "absent": "No member of etcd runs, so nothing can be read at this instant.",
        }
    stored = store.get(place.key)
    if stored is None:
        return {"title": place.title, "absent": f"{place.title} is not stored at this instant."}
    return {
        "title": place.title,
        "note": place.note,
        "text": document_text([without(decode(stored), MANAGED_FIELDS)], is_single=True, format="yaml"),
        "revision": stored.mod_revision,
    }
