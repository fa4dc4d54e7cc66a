"""A checkpoint: a cluster with its projection and recent changes, in a form that can leave the process."""

import pickle
from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import NamedTuple

import brotli

from k8sarch.cluster import Change, Cluster, PackedSnapshot, Tape, WorldSnapshot
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.timeline.snapshots import take_snapshot

# The newest changes, which a checkpoint has even if they are routine: a minute of a quiet cluster.
CHECKPOINT_ROUTINE_KEPT = 250


class RestoredCheckpoint(NamedTuple):
    """The cluster of a checkpoint, its projection, and both as a snapshot."""

    cluster: Cluster
    projection: Projection
    world: PackedSnapshot


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """A checkpoint in memory. The `recent` changes answer questions after it is restored."""

    world: WorldSnapshot | PackedSnapshot
    recent: tuple[Change, ...]
    tape_hash: bytes

    def pack(self) -> bytes:
        """Return it as bytes. This takes longer than taking it, and can be done in another thread."""
        changes = brotli.compress(pickle.dumps(select_changes(self.recent)), quality=1)
        return pickle.dumps((self.world.packed(), changes, self.tape_hash))


def take_checkpoint(cluster: Cluster, projection: Projection, tape: Tape) -> Checkpoint:
    """Take a checkpoint of a cluster that plays `tape`. The projection must have all its changes."""
    world = take_snapshot(cluster, projection)
    return Checkpoint(world, cluster.world.journal.recent(), _hash_tape(tape, cluster.command_count))


def restore_checkpoint(packed: bytes, tape: Tape, position: int) -> RestoredCheckpoint | None:
    """Restore a packed checkpoint. Never pass foreign bytes, because unpickling would run them.

    Returns None for b"", for a checkpoint of another release, and for one that is not on the way to the
    instant `position` of `tape`.
    """
    if not packed:
        return None
    try:
        world, changes, tape_hash = pickle.loads(packed)
        cluster, projection = world.restore()
        recent = pickle.loads(brotli.decompress(changes))
    except (ImportError, AttributeError):  # the release covers the cluster only; another class has moved
        return None
    if not _has_current_layout(projection):
        return None
    is_on_the_way = cluster.now <= position and tape_hash == _hash_tape(tape, cluster.command_count)
    misses_command = any(
        at < cluster.now for at, _line in tape.lines[cluster.command_count : cluster.command_count + 1]
    )
    if misses_command or not is_on_the_way:
        return None
    cluster.world.journal.recall(recent)
    return RestoredCheckpoint(cluster, projection, world)


def _has_current_layout(projection: Projection) -> bool:
    """Whether a restored projection has the attributes and tables of this release."""
    fresh = Projection()
    pairs = (
        (vars(projection), vars(fresh)),
        (vars(projection.turning_points), vars(fresh.turning_points)),
        (projection.tables, fresh.tables),
    )
    return all(old.keys() == new.keys() for old, new in pairs)


def select_changes(changes: Sequence[Change]) -> list[Change]:
    """Return the newest changes, all that are not routine, and their causes. The others would take a third of
    the time to write and to open a checkpoint. A question about them replays the tape."""
    selected: list[Change] = []
    causes: set[int] = set()
    for age, change in enumerate(reversed(changes)):
        if age < CHECKPOINT_ROUTINE_KEPT or change.number in causes or not change.fact.routine:
            selected.append(change)
            causes.update(change.because)
    return selected[::-1]


def _hash_tape(tape: Tape, command_count: int) -> bytes:
    """Hash the first commands of a tape. Branches that share these commands have the same hash."""
    return sha256(repr((tape.spec.plain(), tape.lines[:command_count])).encode()).digest()
