"""Takes and restores the snapshots of clusters."""

import weakref
from copy import copy
from typing import Any

from k8sarch.cluster import Cluster, PackedSnapshot, WorldSnapshot
from k8sarch.sandbox.watchdog import watchdog

World = WorldSnapshot | PackedSnapshot


def take_snapshot(*things: Any) -> WorldSnapshot:
    """Take a snapshot of a cluster and the other `things`."""
    with watchdog.exempt():
        return WorldSnapshot(things)


def restore(world: World) -> tuple[Any, ...]:
    """Restore the objects of a snapshot. The first is a cluster; see `self_disposing`."""
    with watchdog.exempt():
        things = world.restore()
    self_disposing(things[0])
    return things


def self_disposing(cluster: Cluster) -> Cluster:
    """Free the world of this cluster as soon as nothing refers to the cluster. Otherwise a copy that was
    given up would stay in memory until the next full garbage collection."""
    weakref.finalize(cluster, copy(cluster).dispose).atexit = False
    return cluster
