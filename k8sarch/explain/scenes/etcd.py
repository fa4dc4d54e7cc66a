"""The rows of a scene."""

from k8sarch.cluster.cluster import Cluster
from k8sarch.explain.scenes.rows import Tables


def tables(cluster: Cluster, focus: str, *, hides: bool) -> Tables:
    return {}
