"""A stretch of history that a look-ahead has recorded, and a player for it.

The projection and the evidence of a task follow from the changes alone. So a sandbox can show a recorded
stretch without running its cluster, and take the cluster from a snapshot afterwards.
"""

from bisect import bisect_right
from dataclasses import dataclass, field
from operator import attrgetter, itemgetter

from k8sarch.cluster import Change, Cluster, WireRecord
from k8sarch.sandbox.projection.samples import Sample
from k8sarch.sandbox.timeline.branches import SNAPSHOT_SPACING, Snapshot, Snapshots, estimate_work

RESTORE_WORK = SNAPSHOT_SPACING // 5  # work that takes as long as replacing a cluster by a snapshot

CHANGES_PER_CHECK = 16  # played between two checks of the real clock
instant_of = attrgetter("at")
arrival_of = itemgetter(1)


@dataclass(eq=False, slots=True)
class Stretch:
    """The way from the change number `after` to the instant `end`, where the clock stops next.

    `end` is None if nothing lies ahead. With `is_jump`, nothing happens there except that a command is due.
    The last of the `snapshots` is at the end. `messages` are those of the part that is slow enough to show
    them, in the order of their arrival. If the way is very short or too large, it is not recorded, and only
    its end is known.
    """

    after: int
    end: int | None = None
    is_jump: bool = False
    changes: list[Change] = field(default_factory=list)
    samples: list[Sample] = field(default_factory=list)
    messages: list[WireRecord] = field(default_factory=list)
    snapshots: Snapshots = field(default_factory=Snapshots)
    size: int = 1_000  # bytes, roughly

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
    """A position in a stretch: the instant `now`, after the change `number`, and the latest sample.
    `is_finished`: it waits for the cluster to catch up."""

    stretch: Stretch
    now: int
    number: int
    sample: Sample
    is_finished: bool = False
    has_failed: bool = False  # the cluster did not get there

    def play(self, until: int) -> tuple[list[Change], list[WireRecord]]:
        """Move towards the instant `until`, and return the few changes and the messages on the way. It never
        stops between two changes of one instant."""
        changes, samples, messages = self.stretch.changes, self.stretch.samples, self.stretch.messages
        first_change = self.number - self.stretch.after
        first_message = bisect_right(messages, self.now, key=arrival_of)
        self.now = until
        if first_change + CHANGES_PER_CHECK < len(changes):
            self.now = min(until, changes[first_change + CHANGES_PER_CHECK].at)
        self.is_finished = self.now == self.stretch.end
        passed = changes[first_change : bisect_right(changes, self.now, key=instant_of)]
        self.number += len(passed)
        sampled = bisect_right(samples, self.now, key=instant_of)
        if sampled and samples[sampled - 1].at > self.sample.at:
            self.sample = samples[sampled - 1]
        last_message = None if self.is_finished else bisect_right(messages, self.now, key=arrival_of)
        return passed, messages[first_message:last_message]
