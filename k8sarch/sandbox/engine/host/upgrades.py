"""Compares the history that this release computes for a sandbox with the one that another release saved.

This happens once, when the sandbox is first opened after an upgrade. The result is saved, and pages show it
until the next command. Marks are never judged again.
"""

from collections.abc import Generator

from k8sarch.cluster import Cluster
from k8sarch.sandbox.engine.core.guard import call_guarded
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.protocol.messages import Difference
from k8sarch.sandbox.timeline import digests
from k8sarch.sandbox.timeline.branches import Branch
from k8sarch.sandbox.timeline.digests import Digest
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK, play
from k8sarch.sandbox.timeline.snapshots import restore
from k8sarch.sandbox.watchdog import StepFailed, watchdog


def compare(sandbox: Sandbox) -> Generator[None, None, Difference | None]:
    """Compare all branches in steps of some milliseconds, and drop the digests that no longer hold. Returns
    the difference to tell: rather a certain one, and rather that of the branch that is shown. A branch
    without commands has none."""
    differences: list[Difference] = []
    for branch in sorted(sandbox.timeline.branches.values(), key=lambda branch: branch is not sandbox.branch):
        saved = digests.unpack(branch.digests)
        same_count = 0
        if branch is sandbox.branch and saved[-1:] == [Digest.of(sandbox.cluster)]:
            same_count = len(saved)  # a digest covers all that came before
        elif saved and branch.tape.lines:
            same_count = yield from _count_same(sandbox, branch, saved)
        branch.digests = digests.pack(saved[:same_count])
        after = saved[same_count - 1].at if same_count else 0
        by = saved[same_count].at if same_count < len(saved) else None
        if branch.tape.lines and (by is not None or branch.tape.lines[-1][0] > after):
            differences.append({"branch": branch.letter, "after": after, "by": by})
    return min(differences, key=lambda difference: difference["by"] is None, default=None)


def _count_same(sandbox: Sandbox, branch: Branch, saved: list[Digest]) -> Generator[None, None, int]:
    """Replay a branch up to the first of its digests that differs. Returns how many came before that."""
    earlier = [snapshot for snapshot in branch.snapshots.kept if snapshot.position <= saved[0][:2]]
    cluster = restore(earlier[-1].world)[0] if earlier else Cluster(branch.tape.spec)
    same_count = 0
    try:
        while same_count < len(saved):
            with watchdog.step(sandbox.id, branch.letter, cluster.command_count, cluster.now):
                has_arrived = call_guarded(_play_towards, cluster, branch, saved[same_count])
            if has_arrived and Digest.of(cluster).value != saved[same_count].value:
                break
            same_count += has_arrived
            yield
    except StepFailed:  # this release cannot compute what the other one could
        pass
    cluster.dispose()
    return same_count


def _play_towards(cluster: Cluster, branch: Branch, digest: Digest) -> bool:
    """Take a step towards the change at which a digest was taken. Returns whether the cluster is there. That
    can be between two events of one instant."""
    cluster.take_changes()
    if cluster.now < digest.at - 1:
        play(cluster, branch, digest.at - 1, EVENTS_PER_CHECK)
        return False
    has_arrived = cluster.world.journal.count >= digest.number
    return has_arrived or play(cluster, branch, digest.at, 1)
