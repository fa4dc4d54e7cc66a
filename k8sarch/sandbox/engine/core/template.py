"""A cluster after its warm-up, from which every sandbox of the same spec is cloned.

Cloning is ten times faster than a warm-up, with exactly the same result. The warm-up is done in steps,
because a tape can bring a cluster whose first half minute takes many seconds to compute.
"""

from collections.abc import Iterator
from uuid import UUID

from k8sarch.cluster import Change, Cluster, ClusterSpec, Tape
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.storage.cache import make_key
from k8sarch.sandbox.timeline.branches import FIRST, Branch, Snapshots
from k8sarch.sandbox.timeline.playing import play_in_steps
from k8sarch.sandbox.timeline.snapshots import self_disposing

CHANGE_BYTES = 3_000  # in memory; see TEMPLATES_CHANGES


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

    def estimate_size(self) -> int:
        """Estimate its bytes in memory."""
        return sum(snapshot.world.size for snapshot in self.snapshots.kept) + CHANGE_BYTES * len(self.changes)

    def snapshots_for(self, branch: Branch) -> Snapshots:
        """Return the snapshots that `branch` shares with every cluster of its spec: those before its first
        command."""
        commands = branch.tape.lines[:1]
        kept = (
            snapshot for snapshot in self.snapshots.kept if not any(at < snapshot.at for at, _ in commands)
        )
        return Snapshots(tuple(kept))


def identify(spec: ClusterSpec) -> UUID:
    """Return the key of the template of that spec."""
    return make_key("template", spec.plain())


def prepare(spec: ClusterSpec) -> Template:
    """Return a template that is ready, and can be sent to another process."""
    template = Template(spec)
    for _ in template.warming_up():
        pass
    for snapshot in template.snapshots.kept:
        snapshot.world = snapshot.world.packed()
    return template
