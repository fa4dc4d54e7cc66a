"""Estimates the memory of sandboxes, and finds those that take too much.

The quotas of a cluster bound each kind of thing in it. These limits bound the sum, and the sum over the
sandboxes of visitors, who can open as many as they like.
"""

from collections import Counter
from collections.abc import Iterable

from k8sarch.cluster import Cluster
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.sandbox import Sandbox
from k8sarch.sandbox.limits import CLUSTER_MEMORY_MAX, NETWORK_MEMORY_MAX, VISITORS_MEMORY_MAX
from k8sarch.sandbox.timeline.branches import Branch
from k8sarch.sandbox.watchdog import StepFailed, watchdog

# Bytes of memory for each byte of a snapshot and of etcd's database. Measured with 880 pods: 50 MB.
PER_SNAPSHOT_BYTE, PER_STORED_BYTE = 8, 2


class TooLarge(StepFailed):
    """A cluster takes more than CLUSTER_MEMORY_MAX."""


def _own_bytes(cluster: Cluster, branch: Branch) -> int:
    """Return the bytes that a copy of the cluster would not share with it, as of its last snapshot."""
    snapshot = branch.snapshots.best(cluster.now)
    return PER_SNAPSHOT_BYTE * snapshot.pickled if snapshot is not None else 0


def of_cluster(cluster: Cluster, branch: Branch) -> int:
    """Estimate the bytes of a cluster of `branch`."""
    store, journal = ClusterView(cluster).store(), cluster.world.journal
    changes = (journal.routine_size + journal.decisions_size) // 2
    return _own_bytes(cluster, branch) + PER_STORED_BYTE * (store.in_use if store else 0) + changes


def of_sandbox(sandbox: Sandbox) -> int:
    """Estimate the bytes of all clusters of a sandbox. Snapshots have a limit of their own."""
    timeline = sandbox.timeline
    ends = [
        of_cluster(branch.head[0], branch)
        for branch in timeline.branches.values()
        if branch.head is not None and branch.head[0] is not timeline.cluster
    ]
    copies = sum(each is not None for each in (timeline.seek, timeline.comparison, sandbox.output.messages))
    copies += sandbox.look_ahead is not None and not sandbox.look_ahead.is_done
    shown = timeline.cluster, timeline.branch
    return of_cluster(*shown) + sum(ends) + copies * _own_bytes(*shown)


def check(sandbox: Sandbox) -> None:
    """Raise TooLarge if the cluster that is shown has outgrown its limit. Call it in a step."""
    if of_cluster(sandbox.cluster, sandbox.branch) > CLUSTER_MEMORY_MAX:
        raise TooLarge(watchdog.place)


def surplus(sandboxes: Iterable[Sandbox]) -> list[Sandbox]:
    """Return the sandboxes of visitors that have to be closed, so that each network and all of them together
    are within their limits: first those that nobody watches, then the largest."""
    sizes = {sandbox: of_sandbox(sandbox) for sandbox in sandboxes if sandbox.network}
    used: Counter[str] = Counter()
    found = []
    for sandbox in sorted(sizes, key=lambda each: (not each.viewers, sizes[each])):
        size = sizes[sandbox]
        if used[sandbox.network] + size > NETWORK_MEMORY_MAX or used.total() + size > VISITORS_MEMORY_MAX:
            found.append(sandbox)
        else:
            used[sandbox.network] += size
    return found
