"""Lists the objects of a cluster by kind, namespace and name."""

from k8sarch.cluster import Cluster, Document
from k8sarch.explain import ClusterView

Key = tuple[str, str, str]  # kind, namespace, name
Objects = dict[Key, Document]


def objects_in(cluster: Cluster) -> Objects:
    """All objects in etcd; none if no member runs."""
    stored = ClusterView(cluster).stored().values()
    return {key_of(each): each for each in stored if isinstance(each, dict) and "kind" in each}


def key_of(document: Document) -> Key:
    return document["kind"], document["metadata"].get("namespace") or "", document["metadata"]["name"]
