"""A cluster after its warm-up, from which every sandbox of the same spec is cloned.

Cloning is ten times faster than a warm-up, with exactly the same result. The warm-up is done in steps,
because a tape can bring a cluster whose first half minute takes many seconds to compute.
"""

from collections.abc import Iterator

from k8sarch.cluster import Change, Cluster, ClusterSpec, Tape
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.timeline.branches import FIRST, Branch, Snapshots
from k8sarch.sandbox.timeline.playing import play_in_steps
from k8sarch.sandbox.timeline.snapshots import self_disposing


class Template:
    """A cluster that is warmed up, or will be.

    `snapshots` has the snapshot after the warm-up, and `changes` what was recorded until then. Both are empty
    until `is_ready`.
    """

    def __init__(self, spec: ClusterSpec) -> None:
        self.spec = spec
        self.snapshots = Snapshots()
        self.changes: tuple[Change, ...] = ()
        self.is_ready = False
        self.steps: Iterator[None] | None = None

    def warm_up(self) -> None:
        """Take the next step, which takes some milliseconds. Sandboxes that wait for the same template take
        turns. After an error the next call starts again."""
        steps, self.steps = self.steps or self.warming_up(), None
        next(steps, None)
        self.steps = steps

    def warming_up(self) -> Iterator[None]:
        branch, cluster = Branch(FIRST, Tape(self.spec)), self_disposing(Cluster(self.spec))
        projection = create_projection(cluster)
        yield from play_in_steps(cluster, projection, branch, self.spec.arrival)
        projection.take_patch()
        branch.snapshots.take(cluster, projection)
        self.snapshots, self.changes = branch.snapshots, cluster.world.journal.recent()
        self.is_ready = True

    def snapshots_for(self, branch: Branch) -> Snapshots:
        """Return the snapshots that `branch` shares with every cluster of its spec: those before its first
        command."""
        commands = branch.tape.lines[:1]
        kept = (each for each in self.snapshots.kept if not any(at < each.at for at, _ in commands))
        return Snapshots(tuple(kept))
