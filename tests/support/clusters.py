"""Clusters that have already started, so that each test does not play the start again."""

from functools import cache

from k8sarch.cluster import Cluster, ClusterSpec
from k8sarch.cluster.kernel.clock import Instant


def started_cluster(spec: ClusterSpec, until: Instant) -> Cluster:
    """Return a new cluster that has run until that instant. It does not remember the changes before it."""
    return Cluster.from_checkpoint(_checkpoint_of(spec, until))


@cache
def _checkpoint_of(spec: ClusterSpec, until: Instant) -> bytes:
    cluster = Cluster(spec)
    cluster.run(until)
    return cluster.checkpoint()
