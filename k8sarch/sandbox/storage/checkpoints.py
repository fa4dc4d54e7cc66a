"""Checkpoints: a saved cluster, so that opening a sandbox does not replay its whole tape.

A checkpoint is signed with the server's key and the release, and only this server can read it, because
unpickling foreign bytes would run them. Without a usable checkpoint the tape is replayed from its
beginning.
"""

import hmac
import logging
import pickle
from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256
from types import ModuleType
from typing import NamedTuple
from uuid import UUID

import brotli
from django.conf import settings

from k8sarch.cluster import Change, Cluster, PackedSnapshot, Tape, WorldSnapshot, release
from k8sarch.sandbox.limits import CHECKPOINT_ROUTINE_KEPT, CHECKPOINTS_BYTES_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.storage import checkpoint_files, checkpoint_rows
from k8sarch.sandbox.timeline.snapshot_file import take_snapshot

log = logging.getLogger(__name__)
SIGNATURE = 32
LAYOUT = b"2"  # of the pickled tuple


class Restored(NamedTuple):
    """The cluster of a checkpoint, its projection, and both as a snapshot."""

    cluster: Cluster
    projection: Projection
    world: PackedSnapshot


def _signature_of(body: bytes) -> bytes:
    """Sign `body` and the release."""
    return hmac.digest(settings.SECRET_KEY.encode(), release().encode() + LAYOUT + body, sha256)


def _verified(content: bytes) -> tuple[Restored, bytes] | None:
    """Return what a checkpoint holds, and the name of its tape; None if the bytes are damaged, or signed by
    another server or release."""
    signature, body = content[:SIGNATURE], content[SIGNATURE:]
    if not hmac.compare_digest(signature, _signature_of(body)):
        return None
    try:
        world, changes, name = pickle.loads(body)  # noqa: S301 - signed by this server
        cluster, projection = world.restore()
        recent = pickle.loads(brotli.decompress(changes))  # noqa: S301
    except (ImportError, AttributeError):  # the release covers the cluster only; another class has moved
        return None
    assert isinstance(cluster, Cluster) and isinstance(projection, Projection), (
        "a checkpoint holds a cluster and its projection"
    )
    fresh = Projection()
    parts = (
        (vars(projection), vars(fresh)),
        (vars(projection.turning_points), vars(fresh.turning_points)),
        (projection.tables, fresh.tables),
    )
    if any(old.keys() != new.keys() for old, new in parts):
        return None  # written by another release
    cluster.world.journal.recall(recent)
    return Restored(cluster, projection, world), name


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """A checkpoint in memory. Writing it takes longer and can be done in another thread."""

    world: WorldSnapshot | PackedSnapshot
    recent: tuple[Change, ...]
    name: bytes

    def packed(self) -> bytes:
        """Return the cluster, its projection, the recent changes and the name of the tape, signed. The
        changes answer questions after a restart."""
        changes = brotli.compress(pickle.dumps(worth_keeping(self.recent)), quality=1)
        body = pickle.dumps((self.world.packed(), changes, self.name))
        return _signature_of(body) + body


def worth_keeping(changes: Sequence[Change]) -> list[Change]:
    """Return the newest changes, all that are not routine, and their causes. The others would take a third of
    the time to write and to open a checkpoint. A question about them replays the tape."""
    kept: list[Change] = []
    causes: set[int] = set()
    for age, change in enumerate(reversed(changes)):
        if age < CHECKPOINT_ROUTINE_KEPT or change.number in causes or not change.fact.routine:
            kept.append(change)
            causes.update(change.because)
    return kept[::-1]


def take(cluster: Cluster, projection: Projection, tape: Tape) -> Checkpoint:
    """Take a checkpoint of a cluster that plays `tape`. The projection must have all its changes."""
    world = take_snapshot(cluster, projection)
    return Checkpoint(world, cluster.world.journal.recent(), _name_of(tape, cluster.command_count))


def _name_of(tape: Tape, given: int) -> bytes:
    """Name the first `given` commands of a tape. Branches that share these commands have the same name."""
    return sha256(repr((tape.spec.plain(), tape.lines[:given])).encode()).digest()


def shelf() -> ModuleType:
    """Where checkpoints are kept: in the database if other processes may need them, or else in files."""
    return checkpoint_rows if settings.IS_SHARDED else checkpoint_files


def write(sandbox_id: UUID, checkpoint: Checkpoint) -> None:
    """Save a checkpoint, and remove the oldest ones if all together are too large. Their sandboxes are
    replayed from their tapes. So is this one if its file cannot be written."""
    try:
        shelf().save(sandbox_id, checkpoint.packed())
    except OSError as error:
        log.warning("the checkpoint of sandbox %s was not written: %s", sandbox_id, error)
    shelf().remove_surplus(CHECKPOINTS_BYTES_MAX)


def load(sandbox_id: UUID, tape: Tape, position: int) -> Restored | None:
    """Restore the sandbox's checkpoint. Returns None if there is none, if another release wrote it, or if it
    is not on the way to `position` of `tape`."""
    found = _verified(shelf().read(sandbox_id))
    if found is None:
        return None
    restored, name = found
    cluster = restored.cluster
    is_on_the_way = cluster.now <= position and name == _name_of(tape, cluster.command_count)
    is_complete = not any(
        at < cluster.now for at, _ in tape.lines[cluster.command_count : cluster.command_count + 1]
    )
    return restored if is_on_the_way and is_complete else None


def remove(sandbox_ids: list[UUID]) -> None:
    shelf().remove(sandbox_ids)
