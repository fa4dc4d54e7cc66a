"""Estimates the memory of sandboxes, and finds those that take too much.

The quotas of a cluster bound each kind of thing in it. These limits bound the sum, and the sum over the
sandboxes of visitors, who can open as many as they like.
"""

from collections import Counter
from collections.abc import Iterable

from k8sarch.cluster import Cluster
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.limits import CLUSTER_MEMORY_MAX, NETWORK_MEMORY_MAX, VISITORS_MEMORY_MAX
from k8sarch.sandbox.timeline.branches import Branch
from k8sarch.sandbox.watchdog import StepFailed, watchdog

# If a sandbox has more bytes, the ends of its other branches are replayed when needed.
SANDBOX_MEMORY_KEPT = 100 * 1024 * 1024

# Bytes of memory for each byte of a snapshot and of etcd's database. Measured with 880 pods: 50 MB.
PER_SNAPSHOT_BYTE, PER_STORED_BYTE = 8, 2


class TooLarge(StepFailed):
    """A cluster takes more than CLUSTER_MEMORY_MAX."""


def estimate_cluster_bytes(cluster: Cluster, branch: Branch) -> int:
    """Estimate the bytes of a cluster of `branch`. Its state counts as of its last snapshot."""
    snapshot = branch.snapshots.best(cluster.now)
    state = PER_SNAPSHOT_BYTE * snapshot.pickled if snapshot is not None else 0
    store, journal = ClusterView(cluster).store(), cluster.world.journal
    changes = (journal.routine_size + journal.decisions_size) // 2
    return state + PER_STORED_BYTE * (store.in_use if store else 0) + changes


def estimate_sandbox_bytes(sandbox: Sandbox) -> int:
    """Estimate the bytes of all clusters of a sandbox. Snapshots have a limit of their own."""
    timeline = sandbox.timeline
    head_sizes = [
        estimate_cluster_bytes(branch.head[0], branch)
        for branch in timeline.branches.values()
        if branch.head is not None and branch.head[0] is not timeline.computed
    ]
    copies = (timeline.seek is not None) + (timeline.comparison is not None)
    approach = sandbox.playback.approach
    copies += approach is not None and approach.look_ahead is not None
    recorded = approach.stretch.size if approach is not None and approach.stretch is not None else 0
    return (
        (1 + copies) * estimate_cluster_bytes(timeline.computed, timeline.branch) + sum(head_sizes) + recorded
    )


def check(sandbox: Sandbox) -> None:
    """Free what a large sandbox can compute again. Raises TooLarge if its live cluster has outgrown its
    limit. Call it in a step."""
    if len(sandbox.timeline.branches) > 1 and estimate_sandbox_bytes(sandbox) > SANDBOX_MEMORY_KEPT:
        sandbox.timeline.drop_other_ends()
    if (
        not sandbox.is_past
        and estimate_cluster_bytes(sandbox.timeline.computed, sandbox.branch) > CLUSTER_MEMORY_MAX
    ):
        raise TooLarge(watchdog.place)


def find_surplus(sandboxes: Iterable[Sandbox]) -> list[Sandbox]:
    """Return the sandboxes of visitors that have to be closed, so that each network and all of them together
    are within their limits: first those that nobody watches, then the largest."""
    sizes = {sandbox: estimate_sandbox_bytes(sandbox) for sandbox in sandboxes if sandbox.client.is_visitor}
    used: Counter[str] = Counter()
    to_close = []
    for sandbox in sorted(sizes, key=lambda sandbox: (not sandbox.viewers, sizes[sandbox])):
        size = sizes[sandbox]
        if used[sandbox.client.name] + size > NETWORK_MEMORY_MAX or used.total() + size > VISITORS_MEMORY_MAX:
            to_close.append(sandbox)
        else:
            used[sandbox.client.name] += size
    return to_close
