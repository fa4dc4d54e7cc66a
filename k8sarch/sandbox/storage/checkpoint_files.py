"""Keeps checkpoints in files beside the SQLite database."""

from contextlib import suppress
from pathlib import Path
from uuid import UUID

from django.conf import settings


def folder() -> Path:
    path = settings.DATA_DIR / "checkpoints"
    path.mkdir(mode=0o700, exist_ok=True)
    return path


def path_of(sandbox_id: UUID) -> Path:
    return folder() / f"{sandbox_id.hex}.checkpoint"


def read(sandbox_id: UUID) -> bytes:
    """Return the sandbox's checkpoint; empty if it has none."""
    path = path_of(sandbox_id)
    return path.read_bytes() if path.exists() else b""


def save(sandbox_id: UUID, content: bytes) -> None:
    """Replace the sandbox's file at once, so that it is never incomplete. Raises OSError."""
    path = path_of(sandbox_id)
    temporary = path.with_suffix(".new")
    try:
        temporary.write_bytes(content)
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)  # a part of it would keep a full disk full


def remove(sandbox_ids: list[UUID]) -> None:
    for sandbox_id in sandbox_ids:
        path_of(sandbox_id).unlink(missing_ok=True)


def remove_surplus(bytes_max: int) -> None:
    """Remove the oldest checkpoints until the others have at most `bytes_max` together."""
    files = []
    for path in folder().glob("*.checkpoint"):
        with suppress(FileNotFoundError):  # a sandbox was deleted in the meantime
            found = path.stat()
            files.append((found.st_mtime_ns, found.st_size, path))
    total = sum(size for _, size, _ in files)
    for _, size, path in sorted(files):
        if total <= bytes_max:
            return
        path.unlink(missing_ok=True)
        total -= size
