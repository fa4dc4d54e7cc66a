"""Saves checkpoints, so that opening a sandbox does not replay its whole tape.

A checkpoint is signed with the server's key and the release, and only this server can read it, because
unpickling foreign bytes would run them. Without a usable checkpoint the tape is replayed from its
beginning.
"""

import hmac
import logging
from hashlib import sha256
from types import ModuleType
from uuid import UUID

from django.conf import settings

from k8sarch.cluster import Tape, release
from k8sarch.sandbox.limits import CHECKPOINTS_BYTES_MAX
from k8sarch.sandbox.storage import checkpoint_rows
from k8sarch.sandbox.storage.folders import Folder
from k8sarch.sandbox.timeline.checkpoint import RestoredCheckpoint, restore_checkpoint

log = logging.getLogger(__name__)
SIGNATURE_BYTES = 32
FILES = Folder("checkpoints", ".checkpoint")
LAYOUT = b"3"  # of a packed checkpoint


def write(sandbox_id: UUID, packed: bytes) -> None:
    """Save a packed checkpoint, and remove the oldest ones if all together are too large. Their sandboxes are
    replayed from their tapes. So is this one if its file cannot be written."""
    try:
        get_backend().save(sandbox_id, _sign(packed) + packed)
    except OSError as error:
        log.warning("the checkpoint of sandbox %s was not written: %s", sandbox_id, error)
    get_backend().remove_surplus(CHECKPOINTS_BYTES_MAX)


def read(sandbox_id: UUID) -> bytes:
    """Return the packed checkpoint of a sandbox; b"" if it is missing, damaged, or signed by another server
    or release."""
    content = get_backend().read(sandbox_id)
    signature, packed = content[:SIGNATURE_BYTES], content[SIGNATURE_BYTES:]
    return packed if hmac.compare_digest(signature, _sign(packed)) else b""


def load(sandbox_id: UUID, tape: Tape, position: int) -> RestoredCheckpoint | None:
    """Restore the checkpoint of a sandbox, if it has a usable one on the way to `position` of `tape`."""
    return restore_checkpoint(read(sandbox_id), tape, position)


def remove(sandbox_ids: list[UUID]) -> None:
    get_backend().remove(sandbox_ids)


def get_backend() -> ModuleType | Folder:
    """Return where checkpoints are kept: in the database if other processes may need them, else in files."""
    return checkpoint_rows if settings.IS_SHARDED else FILES


def _sign(packed: bytes) -> bytes:
    return hmac.digest(settings.SECRET_KEY.encode(), release().encode() + LAYOUT + packed, sha256)
