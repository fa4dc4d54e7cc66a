"""The branches in the history of one sandbox. A branch is a tape with snapshots.

Snapshots only make travelling in time faster. Without them the tape is replayed from its beginning, with the
same result.
"""

from bisect import bisect_right
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any

from k8sarch.cluster import Cluster, Tape, WorldSnapshot, parse_command
from k8sarch.sandbox.limits import BRANCHES_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.rows import truncate
from k8sarch.sandbox.protocol.requests import BRANCH_LETTERS
from k8sarch.sandbox.timeline import digests
from k8sarch.sandbox.timeline.snapshots import World, take_snapshot

SNAPSHOTS_MAX = 160  # snapshots of one branch: a little more than a busy hour
SNAPSHOT_SPACING = 14_000  # work (estimate_work) between two snapshots: about 0.1 s of computing to replay
# Snapshots up to twice this size have that spacing. It grows with the size, because a snapshot of a cluster
# with 880 pods takes a third of a second.
SNAPSHOT_USUAL_BYTES = 512 * 1024
SNAPSHOT_LARGE_BYTES = 2 * 1024 * 1024  # about 400 pods; copying such a cluster takes 0.2 s

PACKING_RATIO = 4  # a packed snapshot has about a quarter of the size
FIRST = "A"


def next_letter(taken: Collection[str]) -> str:
    """Return the letter after the highest that is taken, and after Z the first free one. Grades name a
    branch by its letter, so that of a dropped branch is used again as late as possible."""
    start = BRANCH_LETTERS.index(max(taken)) + 1
    return next(letter for letter in BRANCH_LETTERS[start:] + BRANCH_LETTERS if letter not in taken)


def free_letter(taken: Collection[str]) -> str | None:
    """Return the letter for one more branch, or None if there is no room for one."""
    return next_letter(taken) if len(taken) < BRANCHES_MAX else None


def estimate_work(cluster: Cluster) -> int:
    """Estimate the work to replay the cluster from its start. The unit is one event; a change takes as long
    as about thirty events (measured over a busy hour)."""
    return cluster.world.event_queue.order + 30 * cluster.world.journal.count


@dataclass(eq=False, slots=True)
class Snapshot:
    """A snapshot with its position: the instant, the number of the last change, and the work up to there.
    Branches that share a past share its snapshots."""

    at: int
    number: int
    work: int
    world: World
    pickled: int = 0  # bytes of `world` before it was compressed, without what it shares
    is_shared: bool = False  # by the sandboxes that play a cached stretch

    @property
    def is_large(self) -> bool:
        return self.pickled > SNAPSHOT_LARGE_BYTES

    @property
    def position(self) -> tuple[int, int]:
        """The instant and the number of changes. `work` can be the same at two different instants."""
        return self.at, self.number


class Snapshots:
    """The snapshots of one branch, oldest first. Forks share those of their common past."""

    def __init__(self, snapshots: tuple[Snapshot, ...] = ()) -> None:
        self.kept = list(snapshots)
        self.taken = -1  # work up to the snapshot that was taken last, which may be deleted again
        self.spacing = SNAPSHOT_SPACING  # work to the next one; more if the last one was large

    def up_to(self, cluster: Cluster) -> "Snapshots":
        """Return the snapshots of a branch that forks at the position of `cluster`."""
        position = cluster.now, cluster.world.journal.count
        return Snapshots(tuple(snapshot for snapshot in self.kept if snapshot.position <= position))

    def best(self, at: int) -> Snapshot | None:
        """Return the last snapshot at or before the instant `at`."""
        index = bisect_right(self.kept, at, key=lambda snapshot: snapshot.at)
        return self.kept[index - 1] if index else None

    def wants(self, cluster: Cluster) -> bool:
        """Whether a snapshot here would save replaying: none is near, or there is room between two. Never
        twice at the same position: if the first one was deleted, memory has no room for it."""
        work = estimate_work(cluster)
        if work == self.taken:
            return False
        index = bisect_right(self.kept, work, key=lambda snapshot: snapshot.work)
        below = self.kept[index - 1].work if index else 0
        if index == len(self.kept):
            return work - below >= self.spacing
        full = len(self.kept) >= SNAPSHOTS_MAX
        return not full and min(work - below, self.kept[index].work - work) >= self.spacing

    def take(self, cluster: Cluster, projection: Projection) -> Snapshot:
        """Take a snapshot here."""
        return self.add(cluster, take_snapshot(cluster, projection))

    def add(self, cluster: Cluster, world: World) -> Snapshot:
        """Add `world`, which is a snapshot of `cluster` as it is now. If there are more than SNAPSHOTS_MAX,
        delete the least useful one. Older snapshots are therefore further apart than new ones."""
        pickled = world.size * (1 if isinstance(world, WorldSnapshot) else PACKING_RATIO)
        snapshot = Snapshot(cluster.now, cluster.world.journal.count, estimate_work(cluster), world, pickled)
        self._keep(snapshot)
        return snapshot

    def adopt(self, others: "Snapshots", at: int) -> None:
        """Add the snapshots of the same history that are newer than the last one here, and older than the
        instant `at`."""
        last = self.kept[-1].at if self.kept else -1
        for snapshot in others.kept:
            if last < snapshot.at < at and snapshot.work > self.taken:
                self._keep(snapshot)

    def _keep(self, snapshot: Snapshot) -> None:
        self.taken = snapshot.work
        self.spacing = SNAPSHOT_SPACING * max(1, snapshot.world.size // SNAPSHOT_USUAL_BYTES)
        self.kept.insert(
            bisect_right(self.kept, snapshot.position, key=lambda other: other.position), snapshot
        )
        if len(self.kept) > SNAPSHOTS_MAX:
            self.thin()

    def thin(self) -> None:
        """Delete the snapshot whose neighbours are closest together; the oldest of several."""
        snapshots = self.kept
        gaps = [
            (snapshots[index + 1].work - snapshots[index - 1].work, index)
            for index in range(1, len(snapshots) - 1)
        ]
        del snapshots[min(gaps)[1] if gaps else 0]

    def find_next_to_pack(self) -> Snapshot | None:
        """Return the oldest snapshot that is worth compressing. The first is not, because new clusters are
        cloned from it; nor is the newest, because it shares most of its memory with the cluster."""
        own = (snapshot for snapshot in self.kept[1:-1] if not snapshot.is_shared)
        return next((snapshot for snapshot in own if isinstance(snapshot.world, WorldSnapshot)), None)

    def size(self) -> int:
        """Return the bytes of the snapshots in memory, without what they share with the cluster."""
        return sum(snapshot.world.size for snapshot in self.kept)


@dataclass(slots=True)
class Branch:
    """One branch of history. `tape` contains the parent's commands up to the fork, then its own."""

    letter: str
    tape: Tape
    parent: str | None = None
    forked_at: int = 0
    own_from: int = 0  # how many commands at the start of the tape are the parent's
    end: int = 0  # the last instant that was reached
    # the cluster at the end, while the sandbox shows something else
    head: tuple[Cluster, Projection] | None = None
    bands: dict[str, Any] = field(default_factory=dict)  # of the timeline, when the sandbox last left the end
    is_saved: bool = True  # whether the digest and bands here are in the database
    digest: str = ""  # of the history up to the end, if known
    digests: bytes = b""  # along its history; see digests.py
    snapshots: Snapshots = field(default_factory=Snapshots, compare=False)

    def fork(self, letter: str, cluster: Cluster) -> "Branch":
        """Return a new branch that starts at the position of `cluster`, which is in this branch's past."""
        command_count = cluster.command_count
        return Branch(
            letter=letter,
            tape=Tape(self.tape.spec, self.tape.lines[:command_count], self.tape.release),
            parent=self.letter,
            forked_at=cluster.now,
            own_from=command_count,
            end=cluster.now,
            digests=digests.up_to(self.digests, cluster),
            snapshots=self.snapshots.up_to(cluster),
        )

    def keep_end(self, cluster: Cluster, projection: Projection) -> None:
        """Keep `cluster` as the end of this branch, after everything that is due now has happened."""
        while cluster.run(cluster.now, events_max=4_000):
            pass
        for change in cluster.take_changes():
            projection.fold(change)
        self.head = (cluster, projection)
        self.end, self.digest, self.bands = cluster.now, cluster.digest, projection.collect_bands()
        self.note_digest(cluster)
        self.is_saved = False

    def note_digest(self, cluster: Cluster) -> None:
        """Add the digest of `cluster`, which is at the end of this branch."""
        self.digests = digests.append_digest(self.digests, cluster)

    def describe_first_command(self) -> str:
        """Return the first command that it does not share with its parent in words, or ""."""
        if self.own_from >= len(self.tape.lines):
            return ""
        _at, line = self.tape.lines[self.own_from]
        return truncate(parse_command(line).describe())
