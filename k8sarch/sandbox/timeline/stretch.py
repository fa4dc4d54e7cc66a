"""A stretch of history that a look-ahead has recorded, and a player for it.

The projection and the evidence of a task follow from the changes alone. So a sandbox can show a recorded
stretch without running its cluster, and take the cluster from a snapshot afterwards.
"""

from bisect import bisect_right
from collections.abc import Callable
from dataclasses import dataclass
from operator import attrgetter

from k8sarch.cluster import Change, Cluster
from k8sarch.sandbox.limits import (
    RESTORE_WORK,
    SAMPLE_SPACING,
    SAMPLES_PER_STRETCH,
    SNAPSHOT_USUAL_BYTES,
    STRETCH_BYTES_MAX,
    STRETCH_REPLAY_COST_MAX,
)
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.samples import Sample
from k8sarch.sandbox.timeline.branches import Snapshot, Snapshots, estimate_work

CHANGES_PER_CHECK = 16  # played between two checks of the real clock
instant_of = attrgetter("at")
Sampler = Callable[[Cluster, Projection], Sample]


class Stretch:
    """The changes that follow the present position of `cluster`, with snapshots and samples along the way.
    `before` is the last snapshot up to there."""

    def __init__(self, cluster: Cluster, before: Snapshot | None, sampler: Sampler) -> None:
        self.begun, self.after = cluster.now, cluster.world.journal.count
        self.changes: list[Change] = []
        self.samples: list[Sample] = []
        self.snapshots = Snapshots((before,) if before else ())
        self.size = 0  # bytes, roughly
        self.cost = 0  # units of the cost meter since the last snapshot
        self._sampler = sampler
        self.sample_due = self.begun + SAMPLE_SPACING  # the instant of the next sample

    @property
    def is_too_large(self) -> bool:
        """Whether it takes too much memory, or computing the cluster of an instant in it would keep the
        server waiting."""
        kept = self.snapshots.kept
        is_large = bool(kept) and kept[-1].pickled > 2 * SNAPSHOT_USUAL_BYTES
        return is_large or self.size > STRETCH_BYTES_MAX or self.cost > STRETCH_REPLAY_COST_MAX

    def add(self, change: Change) -> None:
        self.changes.append(change)
        self.size += change.size

    def take_sample(self, cluster: Cluster, projection: Projection) -> None:
        self.samples.append(self._sampler(cluster, projection))
        self.size += self.samples[-1].size
        # The longer the stretch, the faster it is played, and the fewer samples it needs.
        spacing = max(SAMPLE_SPACING, (cluster.now - self.begun) // SAMPLES_PER_STRETCH)
        self.sample_due = cluster.now + spacing

    def take_snapshot(self, cluster: Cluster, projection: Projection) -> None:
        projection.take_patch()
        self.size += self.snapshots.take(cluster, projection).pickled
        self.cost = 0

    def between(self, after: int, last: int) -> list[Change]:
        """Return the changes after the number `after`, up to the number `last`."""
        return self.changes[after - self.after : last - self.after]

    def shortcut(self, cluster: Cluster, at: int) -> Snapshot | None:
        """Return the last snapshot up to the instant `at`, if restoring it is less work than running
        `cluster` there."""
        snapshot = self.snapshots.best(at)
        return snapshot if snapshot and snapshot.work - estimate_work(cluster) > RESTORE_WORK else None


@dataclass(slots=True)
class Player:
    """A position in a stretch: the instant `now`, after the change `number`, and the latest sample. It plays
    up to the instant `end`. `is_finished`: it waits for the cluster to catch up."""

    stretch: Stretch
    now: int
    number: int
    sample: Sample
    end: int
    is_finished: bool = False
    has_failed: bool = False  # the cluster did not get there

    def play(self, until: int) -> list[Change]:
        """Move towards the instant `until`, and return the few changes on the way. It never stops between two
        changes of one instant."""
        changes, samples = self.stretch.changes, self.stretch.samples
        first = self.number - self.stretch.after
        self.now = min(until, self.end)
        if first + CHANGES_PER_CHECK < len(changes):
            self.now = min(self.now, changes[first + CHANGES_PER_CHECK].at)
        passed = changes[first : bisect_right(changes, self.now, key=instant_of)]
        self.number += len(passed)
        sampled = bisect_right(samples, self.now, key=instant_of)
        if sampled and samples[sampled - 1].at > self.sample.at:
            self.sample = samples[sampled - 1]
        self.is_finished = self.now == self.end
        return passed
