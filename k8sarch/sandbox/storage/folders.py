"""Folders beside the database, for files that can be computed again."""

from contextlib import suppress
from pathlib import Path
from uuid import UUID

from django.conf import settings


class Folder:
    """The folder `name` in the data folder. It has one file for each key, which ends in `suffix`."""

    def __init__(self, name: str, suffix: str) -> None:
        self.name, self.suffix = name, suffix

    @property
    def path(self) -> Path:
        return settings.DATA_DIR / self.name

    def path_of(self, key: UUID) -> Path:
        return self.path / f"{key.hex}{self.suffix}"

    def read(self, key: UUID) -> bytes:
        """Return the content of a file; b"" if it cannot be read."""
        with suppress(OSError):
            return self.path_of(key).read_bytes()
        return b""

    def save(self, key: UUID, content: bytes) -> None:
        """Replace a file at once, so that it is never incomplete. Raises OSError."""
        self.path.mkdir(mode=0o700, exist_ok=True)
        temporary = self.path_of(key).with_suffix(".new")
        try:
            temporary.write_bytes(content)
            temporary.replace(self.path_of(key))
        finally:
            temporary.unlink(missing_ok=True)  # a part of it would keep a full disk full

    def remove(self, keys: list[UUID]) -> None:
        for key in keys:
            self.path_of(key).unlink(missing_ok=True)

    def remove_surplus(self, bytes_max: int, size_min: int = 0) -> None:
        """Remove the oldest files until the rest has at most `bytes_max`. Each counts `size_min` at least."""
        files = []
        for path in self.path.glob(f"*{self.suffix}"):
            with suppress(FileNotFoundError):  # it was removed in the meantime
                status = path.stat()
                files.append((status.st_mtime_ns, max(status.st_size, size_min), path))
        total = sum(size for _, size, _ in files)
        for _, size, path in sorted(files):
            if total <= bytes_max:
                return
            path.unlink(missing_ok=True)
            total -= size
