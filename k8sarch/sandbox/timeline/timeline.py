"""The history of one sandbox: its branches, and the cluster at the instant that is shown.

A timeline is in one of four states. The methods in the table change it, and so does
`abandon_seek` when the sandbox stops.

| State    | What is shown                                      | Leaves it                                |
|----------|----------------------------------------------------|------------------------------------------|
| `LIVE`   | the end of the branch, where commands are run      | `depart` to a seek, `play` to a player   |
| `Player` | that end too, but from a recording                 | `catch_up` to `LIVE`                     |
| `PAST`   | an earlier instant                                 | `depart`; `reach_end`, `enter` to `LIVE` |
| `Seek`   | nothing new, until the replay has arrived          | `depart` to another seek; `_arrive`      |

Whatever replaces a seek is a seek, even if it leads back to the start. So every seek ends in `_arrive`, which
tells the viewers, or else in a failure that stops the sandbox. A seek replays the tape from the nearest
snapshot, in slices. If the digest of a branch's end is known, it is compared at each arrival there.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from enum import Enum
from math import inf

from k8sarch.cluster import Change, Cluster, Tape, cost
from k8sarch.explain import is_known
from k8sarch.sandbox.limits import HISTORY_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.timeline.branches import Branch, Snapshot, free_letter
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK, play, play_slice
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


class Position(Enum):
    """Where the shown cluster is in its branch."""

    LIVE = "live"
    PAST = "past"


LIVE, PAST = Position.LIVE, Position.PAST


@dataclass(slots=True)
class Seek:
    """A replay on its way to another instant, perhaps of another branch. `cluster` is None until the first
    slice restores a snapshot. A seek that is replaced before then has cost nothing."""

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
    state: Position | Player | Seek = LIVE
    has_jumped: bool = False  # another instant is shown, and the viewers do not have it yet
    comparison: Comparison | None = None

    def __post_init__(self) -> None:
        self.branches.setdefault(self.branch.letter, self.branch)

    @property
    def seek(self) -> Seek | None:
        return self.state if isinstance(self.state, Seek) else None

    @property
    def player(self) -> Player | None:
        return self.state if isinstance(self.state, Player) else None

    @property
    def is_past(self) -> bool:
        """Whether it is in the past or seeks. `branch.end` is then the end of the branch."""
        return self.state is PAST or isinstance(self.state, Seek)

    @property
    def is_delivered(self) -> bool:
        """Whether the viewers have a projection that the next frame can build on."""
        return self.seek is None and not self.has_jumped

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
    def destination_end(self) -> int:
        """The last instant of the `destination`."""
        return self.destination.end if self.is_past else self.now

    # Seeks

    def depart(self, branch: Branch, at: int) -> bool:
        """Start a seek to the instant `at` of `branch`, or to its end if that is earlier. Replaces a seek
        that is in progress. Returns whether it has arrived at once. A live timeline that is asked for its
        own end starts no seek, and returns False."""
        if not self.is_past:
            if branch is self.branch and at >= self.now:
                return False
            self.branch.keep_end(self.cluster, self.projection)
        replaced = self.seek
        seek = self.state = self._plan_seek(branch, min(at, branch.end))
        if replaced is not None and replaced.cluster is not seek.cluster:
            self.free(replaced.cluster)
        is_at_head = branch.head is not None and seek.cluster is branch.head[0]
        if is_at_head:
            self._arrive(seek)
        return is_at_head

    def _plan_seek(self, branch: Branch, at: int) -> Seek:
        """Return a seek that starts from the nearest cluster in memory, unless a snapshot is nearer."""
        if at == branch.end and branch.head is not None:
            return Seek(branch, at, *branch.head)
        snapshot = branch.snapshots.best(at)
        earliest = 0 if snapshot is None else snapshot.at
        shown = Seek(self.branch, at, self.computed, self.projection)
        for start in filter(None, (self.seek, shown)):
            if start.branch is branch and start.cluster is not None and earliest <= start.cluster.now <= at:
                return Seek(branch, at, start.cluster, start.projection)
        return Seek(branch, at)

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
        has_arrived = play_slice(cluster, branch, seek.at, ends)
        fold(cluster, seek.projection)
        if has_arrived:
            self._arrive(seek)
        return has_arrived

    def _arrive(self, seek: Seek) -> None:
        """Show the destination of the seek. Raises HistoryDiverged."""
        branch, cluster, before = seek.branch, seek.cluster, self.computed
        assert cluster is not None, "a seek that arrives has begun"
        self.branch, self.computed, self.projection, self.state = branch, cluster, seek.projection, PAST
        if cluster.now >= branch.end and cluster.command_count == len(branch.tape.lines):
            self.reach_end()
        self.free(before)
        self.projection.take_patch()
        self.has_jumped = True

    def abandon_seek(self) -> None:
        """End a seek that cannot arrive, because the sandbox has stopped."""
        if self.seek is not None:
            self.state = PAST

    def reach_end(self) -> None:
        """Make the cluster live, at the end of its branch. Raises HistoryDiverged."""
        assert self.state is PAST, "only the past leads to the end"
        branch, cluster = self.branch, self.computed
        if branch.digest and branch.end == cluster.now and branch.digest != cluster.digest:
            raise HistoryDiverged(
                f"branch {branch.letter} at {cluster.now}: {cluster.digest}, recorded {branch.digest}"
            )
        head = branch.head
        self.state, branch.head, branch.digest = LIVE, None, ""
        if head is not None:
            self.free(head[0])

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

    def play(self, player: Player) -> None:
        """Show a recording from here on, instead of running the cluster."""
        assert self.state is LIVE, "only what lies ahead of a branch's end is recorded"
        self.state = player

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
            world = self.computed.world
            wire, world.wire = world.wire, None  # the player has shown these messages
            has_arrived = play_slice(self.computed, self.branch, player.now, ends)
            world.wire = wire
        if not has_arrived:
            player.has_failed = False
            return
        if (count := self.computed.world.journal.count) != player.number:
            raise HistoryDiverged(f"{count} changes up to {self.now}, recorded {player.number}")
        self.computed.take_changes()  # the projection has them
        self.state = LIVE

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
        assert self.state is PAST, "only the past can fork"
        self.branches[branch.letter] = self.branch = branch
        self.state, self.has_jumped = LIVE, True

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
            comparison.branch.keep_end(comparison.cluster, comparison.projection)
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
        has_arrived = play_slice(comparison.cluster, branch, now, ends)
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
