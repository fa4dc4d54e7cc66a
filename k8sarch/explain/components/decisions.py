"""Finds the newest recorded changes of some kinds without reading the whole journal."""

from collections.abc import Callable
from itertools import islice

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.journal import Change

SOUGHT = 3_000  # decisions to check, newest first


def newest(cluster: Cluster, wanted: Callable[[Change], bool], most: int, since: int = 0) -> list[Change]:
    """Return at most `most` changes for which `wanted` is true, newest first, and none before the instant
    `since`."""
    journal = cluster.world.journal
    found = []
    for number in islice(reversed(journal.decisions), SOUGHT):
        change = journal.find(number)
        if change is None or change.at < since:
            break
        if wanted(change):
            found.append(change)
            if len(found) == most:
                break
    return found
