"""The history of one sandbox: its branches, and the cluster at the instant that is shown.

Going to another instant starts a seek: the tape is replayed from the nearest snapshot, in slices. The old
instant stays visible until the new one is reached. Only the first slice restores the snapshot, so a page that
asks for many instants in a row does not restore one for each. The result is exactly the cluster that was
there before: if the digest of a branch's end is known, it is compared at each arrival there.
"""

import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from math import inf

from k8sarch.cluster import Change, Cluster, Tape, cost
from k8sarch.explain import is_known
from k8sarch.sandbox.limits import HISTORY_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.timeline.branches import Branch, Snapshot, free_letter
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK, play
from k8sarch.sandbox.timeline.snapshots import restore, take_snapshot
from k8sarch.sandbox.timeline.stretch import Player, Stretch
from k8sarch.sandbox.watchdog import watchdog

StartFactory = Callable[[], tuple[Cluster, Projection]]  # returns where to start if no snapshot is near


class HistoryDiverged(AssertionError):
    """A tape had another result when it was replayed. This is a bug in the simulation."""


def fold(cluster: Cluster, projection: Projection) -> None:
    """Apply the new changes of a cluster to its projection."""
    for change in cluster.take_changes():
        projection.fold(change)


@dataclass(slots=True)
class Seek:
    """A replay on its way to another instant, perhaps of another branch. `cluster` is None until the first
    slice."""

    branch: Branch
    at: int
    cluster: Cluster | None = None
    projection: Projection = field(default_factory=Projection)


@dataclass(slots=True)
class Comparison:
    """Another branch at the same instant, for comparison. It runs in a copy. `is_sent`: the viewers have all
    its tables."""

    branch: Branch
    cluster: Cluster
    projection: Projection
    is_sent: bool = False


@dataclass(eq=False, slots=True)
class Timeline:
    """`cluster` and `projection` belong to `branch` at the instant that is shown, live or past.

    While a `player` shows a recorded stretch, only the projection follows it, and the cluster `computed`
    stays behind. Like a queryset, `cluster` is then evaluated when it is read.
    """

    branch: Branch
    computed: Cluster
    projection: Projection
    branches: dict[str, Branch] = field(default_factory=dict)
    is_past: bool = False  # the instant that is shown is before the branch's end
    seek: Seek | None = None
    has_jumped: bool = False  # another instant is shown, and the viewers do not have it yet
    comparison: Comparison | None = None
    player: Player | None = None

    def __post_init__(self) -> None:
        self.branches.setdefault(self.branch.letter, self.branch)

    @property
    def now(self) -> int:
        """The instant that is shown."""
        return (self.player or self.computed).now

    @property
    def number(self) -> int:
        """The number of the last change up to there."""
        return self.player.number if self.player else self.computed.world.journal.count

    @property
    def cluster(self) -> Cluster:
        """The cluster at the instant that is shown. This ends a player, which can take a tenth of a second.
        So read it only in the event loop, and not in work that is repeated for each tick."""
        if self.player is not None and not self.player.has_failed:
            self.catch_up(inf)
        return self.computed

    @property
    def tape(self) -> Tape:
        return self.branch.tape

    @property
    def end(self) -> int:
        """The last instant of the branch that is shown."""
        return self.branch.end if self.is_past else self.now

    @property
    def destination(self) -> Branch:
        """The shown branch. During a seek, the branch that it leads to."""
        return self.seek.branch if self.seek is not None else self.branch

    @property
    def is_live(self) -> bool:
        """Whether the end of the branch is shown, where commands are carried out."""
        return self.seek is None and not self.is_past

    # Seeks

    def depart(self, branch: Branch, at: int) -> bool:
        """Start a seek to the instant `at` of `branch`, or to its end if that is earlier. Replaces a
        seek that is in progress. Returns whether it has already arrived."""
        if branch is self.branch and not self.is_past and at >= self.now:
            self.seek = None
            return False
        self._keep_end()
        at = min(at, branch.end)
        if at == branch.end and branch.head is not None:
            self.arrive(Seek(branch, at, *branch.head))
            return True
        current = self.seek
        if (current is None or current.cluster is None) and self.is_past:
            current = Seek(self.branch, at, self.cluster, self.projection)
        snapshot = branch.snapshots.best(at)
        if (
            current is not None
            and current.cluster is not None
            and current.branch is branch
            and current.cluster.now <= at
            and (snapshot is None or snapshot.at <= current.cluster.now)
        ):
            self.seek = Seek(branch, at, current.cluster, current.projection)
            return False
        self.free(self.seek.cluster if self.seek else None)
        self.seek = Seek(branch, at)
        return False

    def travel(self, ends: float, create_start: StartFactory) -> bool:
        """Continue the seek until the deadline `ends`. Restoring or taking a snapshot uses up a whole
        call. Returns whether the seek has arrived."""
        seek = self.seek
        assert seek is not None, "there is no seek"
        branch, cluster = seek.branch, seek.cluster
        if cluster is None:
            snapshot = branch.snapshots.best(seek.at)
            cluster, seek.projection = restore(snapshot.world) if snapshot is not None else create_start()
            self.recall(branch, cluster)
            seek.cluster = cluster
            return False
        if branch.snapshots.wants(cluster):
            fold(cluster, seek.projection)
            branch.snapshots.take(cluster, seek.projection)
            return False
        has_arrived = False
        while not has_arrived and time.perf_counter() < ends:
            has_arrived = play(cluster, branch, seek.at, EVENTS_PER_CHECK)
        fold(cluster, seek.projection)
        if has_arrived:
            self.arrive(seek)
        return has_arrived

    def arrive(self, seek: Seek) -> None:
        """Show the destination of the seek."""
        branch, cluster = seek.branch, seek.cluster
        assert cluster is not None, "a seek that arrives has begun"
        before, under_way = self.cluster, self.seek.cluster if self.seek else None
        self.seek = None
        self.branch, self.computed, self.projection = branch, cluster, seek.projection
        self.is_past = cluster.now < branch.end or cluster.command_count < len(branch.tape.lines)
        if not self.is_past:
            self.reach_end()
        for old in {id(candidate): candidate for candidate in (before, under_way)}.values():
            self.free(old)
        self.projection.take_patch()
        self.has_jumped = True

    def reach_end(self) -> None:
        """Make the cluster live, at the end of its branch. Raises HistoryDiverged."""
        branch, cluster = self.branch, self.cluster
        if branch.digest and branch.end == cluster.now and branch.digest != cluster.digest:
            raise HistoryDiverged(
                f"branch {branch.letter} at {cluster.now}: {cluster.digest}, recorded {branch.digest}"
            )
        head = branch.head
        self.is_past, branch.head, branch.digest = False, None, ""
        if head is not None:
            self.free(head[0])

    def _keep_end(self) -> None:
        """Keep the cluster at the end of the branch before another instant is shown."""
        if not self.is_past and self.branch.head is None:
            self.branch.ended(self.cluster, self.projection)

    def recall(self, branch: Branch, cluster: Cluster) -> None:
        """Give a cluster of the past the changes that its branch still has."""
        source = (
            branch.head[0] if branch.head is not None else self.cluster if self.branch is branch else None
        )
        if source is not None:
            journal = cluster.world.journal
            journal.forget()
            journal.recall(source.world.journal.recent(journal.count))

    # Recorded stretches

    def catch_up(self, ends: float) -> None:
        """Stop the player, and bring the cluster to its position, until the deadline `ends`. The player is
        removed when the cluster is there. Raises HistoryDiverged, also after an earlier call has failed,
        so that the next tick stops the sandbox."""
        player = self.player
        assert player is not None, "the cluster is behind only while there is a player"
        if player.has_failed:
            raise HistoryDiverged(f"the cluster did not follow its recording up to {self.now}")
        player.is_finished = player.has_failed = True
        # The look-ahead has done this work within all limits. Those of the caller must not cut it short.
        with watchdog.exempt(), cost.unmetered():
            if (snapshot := player.stretch.shortcut(self.computed, player.now)) is not None:
                self._skip_to(snapshot, player.stretch)
            world, has_arrived = self.computed.world, False
            wire, world.wire = world.wire, None  # the player has shown these messages
            while not has_arrived:
                has_arrived = play(self.computed, self.branch, player.now, EVENTS_PER_CHECK)
                if time.perf_counter() >= ends:
                    break
            world.wire = wire
        if not has_arrived:
            player.has_failed = False
            return
        if (count := self.computed.world.journal.count) != player.number:
            raise HistoryDiverged(f"{count} changes up to {self.now}, recorded {player.number}")
        self.computed.take_changes()  # the projection has them
        self.player = None

    def _skip_to(self, snapshot: Snapshot, stretch: Stretch) -> None:
        """Replace the cluster by that of a snapshot. It takes over what snapshots leave out."""
        cluster, _projection = restore(snapshot.world)
        old, new = self.computed.world, cluster.world
        journal = old.journal
        journal.recall(tuple(stretch.between(journal.count, snapshot.number)))
        journal.count, journal.digest = new.journal.count, new.journal.digest
        old.journal, new.journal = new.journal, journal
        new.wire, new.records_heartbeats = old.wire, old.records_heartbeats
        self.computed = cluster

    def find(self, number: int) -> Change | None:
        """Return the change with that number, or None if it is still to come or no longer kept."""
        journal, player = self.computed.world.journal, self.player
        if player is not None and journal.count < number <= player.number:
            return player.stretch.between(number - 1, number)[0]
        return journal.find(number)

    # Memory

    def free(self, cluster: Cluster | None) -> None:
        """Free the memory of a cluster, except the shown one and the ends of branches."""
        ends = [branch.head[0] for branch in self.branches.values() if branch.head is not None]
        if cluster is not None and cluster is not self.computed and not any(cluster is end for end in ends):
            cluster.dispose()

    def drop_other_ends(self) -> None:
        """Free the clusters at the ends of the branches that are not in use."""
        used = (self.branch, self.destination, self.comparison and self.comparison.branch)
        for branch in self.branches.values():
            if branch.head is not None and not any(branch is other for other in used):
                (cluster, _projection), branch.head = branch.head, None
                self.free(cluster)

    def clusters(self) -> list[Cluster]:
        """Return all its clusters, the one that is shown first."""
        clusters = [
            self.computed,
            *(branch.head[0] for branch in self.branches.values() if branch.head is not None),
        ]
        if self.seek is not None and self.seek.cluster is not None:
            clusters.append(self.seek.cluster)
        if self.comparison is not None:
            clusters.append(self.comparison.cluster)
        return list({id(cluster): cluster for cluster in clusters}.values())

    # Branches

    def fork(self) -> Branch | None:
        """Return a new branch that begins at the shown instant in the past, or None if there are too many.
        `enter` continues in it."""
        letter = free_letter(self.branches)
        return None if letter is None else self.branch.fork(letter, self.cluster)

    def enter(self, branch: Branch) -> None:
        """Continue in `branch`, which `fork` returned."""
        self.branches[branch.letter] = self.branch = branch
        self.is_past, self.has_jumped = False, True

    def drop(self, branch: Branch) -> None:
        """Remove a branch that is not shown, and free its memory. No other branch has it as its parent
        now."""
        del self.branches[branch.letter]
        self.free(branch.head[0] if branch.head else None)
        for other in self.branches.values():
            if other.parent == branch.letter:
                other.parent = None

    # Comparison

    def compare(self, branch: Branch, beginning: StartFactory) -> None:
        """Show `branch` beside the current one. `follow` brings it to the same instant."""
        now = self.cluster.now
        snapshot = branch.snapshots.best(now)
        if branch.head is not None and branch.end <= now and not (snapshot and snapshot.is_large):
            cluster, projection = restore(take_snapshot(*branch.head))
        else:
            cluster, projection = restore(snapshot.world) if snapshot is not None else beginning()
        self.recall(branch, cluster)
        self.comparison = Comparison(branch, cluster, projection)

    def end_comparison(self) -> None:
        """End the comparison. If the compared branch ran beyond its end, that is its new end."""
        comparison, self.comparison = self.comparison, None
        if comparison is None:
            return
        if comparison.cluster.now > comparison.branch.end:
            comparison.branch.ended(comparison.cluster, comparison.projection)
        else:
            comparison.cluster.dispose()

    @property
    def comparison_lags(self) -> bool:
        """Whether the compared branch has not reached the instant that is shown."""
        return self.comparison is not None and self.comparison.cluster.now != self.cluster.now

    def follow(self, ends: float, create_start: StartFactory) -> None:
        """Bring the compared branch nearer to the instant that is shown, until the deadline `ends`.
        Raises HistoryDiverged."""
        assert self.comparison is not None, "no branch is compared"
        branch, now = self.comparison.branch, self.cluster.now
        snapshot = branch.snapshots.best(now)
        is_ahead = self.comparison.cluster.now > now
        if is_ahead or (snapshot is not None and snapshot.at > self.comparison.cluster.now):
            if is_ahead:
                self.end_comparison()
            self.compare(branch, create_start)
            return  # restoring takes a whole slice
        comparison = self.comparison
        has_arrived = False
        while not has_arrived and time.perf_counter() < ends:
            has_arrived = play(comparison.cluster, branch, now, EVENTS_PER_CHECK)
        fold(comparison.cluster, comparison.projection)
        if has_arrived and branch.digest and branch.end == now and branch.digest != comparison.cluster.digest:
            raise HistoryDiverged(
                f"branch {branch.letter} at {now}: {comparison.cluster.digest}, recorded {branch.digest}"
            )

    # History

    def before(self, what: str, *, hides: bool = False) -> int:
        """Return the instant of the last cause, or event, before the one that is shown; 0 if there is none.
        `hides`: only what the cluster can know."""
        now = self.cluster.now
        if what == "event":
            events = self.projection.get_visible(hides).tables["events"].values()
            return max(
                (row["at"] for row in events if row["at"] < now and row["kind"] in ("node", "pod", "leader")),
                default=0,
            )
        recent = (change for change in self.cluster.world.journal.recent() if not hides or is_known(change))
        return max((change.at for change in recent if change.at < now and not change.fact.routine), default=0)

    def history(self, first: int, last: int, beginning: StartFactory) -> Iterator[list[Change]]:
        """Replay the branch and yield the changes number `first` to `last`, at most HISTORY_MAX. For changes
        that the journal no longer has. Each step takes about a millisecond."""
        last = min(last, self.cluster.world.journal.count, first + HISTORY_MAX - 1)
        snapshots = [snapshot for snapshot in self.branch.snapshots.kept if snapshot.number < first]
        branch, until = self.branch, self.cluster.now
        cluster, _ = restore(snapshots[-1].world) if snapshots else beginning()
        is_over = False
        while cluster.world.journal.count < last and not is_over:
            is_over = play(cluster, branch, until, EVENTS_PER_CHECK)
            yield [change for change in cluster.take_changes() if first <= change.number <= last]
        cluster.dispose()
