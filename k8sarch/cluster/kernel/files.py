"""The file system of a machine, or of a container with its writable layer and its mounted volumes.

Simplified: files have no owner, mode or date of their own; a link is a copy. A process that does not run as
root cannot write to the folders of the system. Only the size of a large file exists, not its content. A path
has at most 1,024 characters and 40 parts.
"""

import posixpath
from collections.abc import Callable, Container
from typing import NamedTuple

from .cost import charge, charge_bytes, charge_copy
from .impairments import DISK_FULL

VOLUME_BYTES_MAX = 262_144
VOLUME_FILES_MAX = 1_000
SPACE_MAX = 1_048_576  # bytes on one machine
ENTRY_BYTES = 64  # what a file takes of that space besides its name and its content
PATH_MAX, DEPTH_MAX = 1_024, 40
FULL_DISK = 100 * 1_024**3  # bytes on the disk of a machine
CONTENT_MAX = 4_096  # stored of a large file
ROOT_ONLY_FOLDERS = ("", "bin", "etc", "lib", "opt", "root", "run", "sbin", "srv", "usr", "var")


class FileFault(Exception):
    """An operation failed. The message is that of the C library."""


class Volume:
    """A set of files, by relative path. The content of a directory is None. Parents of a file need no
    entry."""

    __slots__ = ("contents", "size", "image_bytes", "extra_bytes", "entry_bytes", "watcher", "capacity")

    def __init__(self) -> None:
        self.contents: dict[str, str | None] = {}
        self.size = 0  # bytes of all contents
        self.capacity = VOLUME_BYTES_MAX  # the limit of `size`
        self.image_bytes = 0  # the part of `size` that comes from an image
        self.entry_bytes = 0  # taken by the directory entries that programs have added
        self.extra_bytes: dict[str, int] = {}  # path of a large file → its size beyond the stored content
        self.watcher: Callable[[str], None] | None = None  # called with each path that is changed or removed

    @property
    def used(self) -> int:
        """The bytes that programs have written."""
        return self.size - self.image_bytes + sum(self.extra_bytes.values())

    @property
    def space(self) -> int:
        """The bytes that count towards SPACE_MAX."""
        return self.size + self.entry_bytes

    def put(self, path: str, content: str | None, space: "Space") -> None:
        """Write a whole file, or make a directory. Raises FileFault."""
        growth = len(content or "") - len(self.contents.get(path) or "")
        entry_size = 0 if path in self.contents else ENTRY_BYTES + len(path)
        if (
            self.size + growth > self.capacity
            or len(content or "") > VOLUME_BYTES_MAX
            or (entry_size and len(self.contents) >= VOLUME_FILES_MAX)
            or space.used + growth + entry_size > SPACE_MAX
            or (growth + entry_size > 0 and DISK_FULL in space.impairments)
        ):
            raise FileFault("No space left on device")
        if self.watcher is not None and content != self.contents.get(path):
            self.watcher(path)
        self.contents[path] = content
        self.size += growth
        self.entry_bytes += entry_size
        space.used += growth + entry_size
        self.extra_bytes.pop(path, None)

    def drop(self, path: str, space: "Space") -> None:
        """Remove a file, or a directory with its contents."""
        names = [path]
        if self.contents.get(path) is None:
            charge(len(self.contents) // 2)
            names = [name for name in self.contents if is_within(name, path)]
        if self.watcher is not None:
            self.watcher(path)
        space_before = self.space
        for name in names:
            self.size -= len(self.contents.pop(name) or "")
            self.entry_bytes = max(self.entry_bytes - ENTRY_BYTES - len(name), 0)
            self.extra_bytes.pop(name, None)
        space.used = max(space.used - space_before + self.space, 0)

    def is_directory(self, path: str) -> bool:
        """Return whether a directory exists, with or without an entry."""
        if path in self.contents:
            return self.contents[path] is None
        charge(len(self.contents) // 10)
        prefix = path + "/"
        return not path or any(name.startswith(prefix) for name in self.contents)


def is_within(path: str, folder: str) -> bool:
    """Return whether `path` is `folder` or below it."""
    return path == folder or not folder or path.startswith(folder + "/")


def check_length(path: str) -> None:
    """Raise FileFault if a path is too long. This also bounds the recursion through a tree."""
    if len(path) > PATH_MAX or path.count("/") > DEPTH_MAX:
        raise FileFault("File name too long")


class Space:
    """The bytes written on one machine. `has_large`: whether there may be files of which only the size
    exists. `impairments`: those of the machine."""

    __slots__ = ("used", "has_large", "impairments")

    def __init__(self, impairments: Container[str] = ()) -> None:
        self.impairments = impairments
        self.used = 0
        self.has_large = False


class MountedVolume(NamedTuple):
    """A mounted volume. `folder`: the mounted part of the volume (subPath), which may be a single file."""

    path: str
    volume: Volume
    folder: str = ""
    is_read_only: bool = False
    is_executable: bool = True


class Files:
    """The directory tree of a machine or a container. `mounts` are sorted so that the innermost comes
    first."""

    __slots__ = ("mounts", "space", "runs_as_root", "misses", "removals")

    def __init__(
        self,
        root: Volume,
        mounts: list[MountedVolume],
        space: Space,
        *,
        runs_as_root: bool = True,
        is_read_only: bool = False,
    ) -> None:
        """`root` holds everything outside of `mounts`. `is_read_only` applies only to `root`."""
        self.space = space
        self.runs_as_root = runs_as_root
        self.misses = 0  # how often a file was looked for in vain
        self.removals = 0
        self.mounts = sorted(mounts, key=lambda mount: -len(mount.path))
        self.mounts.append(MountedVolume("", root, is_read_only=is_read_only))

    def find(self, path: str) -> tuple[MountedVolume, str]:
        """Return the mount of an absolute path, and the path within its volume."""
        charge(4 + len(self.mounts) // 2 + len(path) // 100)
        path = path.rstrip("/")
        mount = next(mount for mount in self.mounts if is_within(path, mount.path))
        return mount, posixpath.join(mount.folder, path[len(mount.path) :].lstrip("/")).rstrip("/")

    def read(self, path: str) -> str:
        """Return the content of a file. Raises FileFault."""
        content = self.content(path)
        if content is None:
            raise FileFault("Is a directory" if self.is_directory(path) else "No such file or directory")
        charge_bytes(len(content))
        return content

    def content(self, path: str) -> str | None:
        """Return the content of a regular file, or None. The caller pays for what it reads of it."""
        mount, name = self.find(path)
        content = mount.volume.contents.get(name)
        self.misses += content is None
        return content

    def is_file(self, path: str) -> bool:
        """Return whether the path is a regular file."""
        return self.content(path) is not None

    def is_directory(self, path: str) -> bool:
        """Return whether the path is a directory."""
        mount, name = self.find(path)
        path = path.rstrip("/")
        is_mount_point = mount.path == path and mount.volume.contents.get(name) is None
        return (
            is_mount_point
            or mount.volume.is_directory(name)
            or any(other.path.startswith(path + "/") for other in self.mounts if other.path)
        )

    def is_executable(self, path: str) -> bool:
        """Return whether the mode of a file lets it run as a program."""
        return self.find(path)[0].is_executable

    def exists(self, path: str) -> bool:
        """Return whether the path exists."""
        return self.is_file(path) or self.is_directory(path)

    def find_writable(self, path: str) -> tuple[Volume, str]:
        """Return the volume of a writable path, and the path within it. Raises FileFault."""
        check_length(path)
        mount, name = self.find(path)
        if mount.is_read_only and not (mount.path == "" and path.startswith("/dev/")):
            raise FileFault("Read-only file system")
        if not self.is_directory(posixpath.dirname(path) or "/"):
            raise FileFault("No such file or directory")
        is_guarded = not self.runs_as_root and mount.path == "" and not path.startswith("/var/tmp/")
        if is_guarded and posixpath.dirname(path).split("/")[1] in ROOT_ONLY_FOLDERS:
            raise FileFault("Permission denied")
        return mount.volume, name

    def write(self, path: str, content: str) -> None:
        """Write a whole file. Raises FileFault."""
        volume, name = self.find_writable(path)
        if self.is_directory(path):
            raise FileFault("Is a directory")
        volume.put(name, content, self.space)

    def size(self, path: str) -> int:
        """Return the size of a file in bytes. Raises FileFault."""
        mount, name = self.find(path)
        content = self.content(path)
        if content is None or not content.isascii():
            return len(self.read(path).encode(errors="replace"))
        return len(content) + mount.volume.extra_bytes.get(name, 0)

    def enlarge(self, path: str, size: int, header: str = "") -> None:
        """Write a file of this size, of which only the beginning is stored. Raises FileFault."""
        self.write(path, header.ljust(min(size, CONTENT_MAX), "\0"))
        volume, name = self.find_writable(path)
        if size > CONTENT_MAX:
            volume.extra_bytes[name] = size - CONTENT_MAX
            self.space.has_large = True

    def append(self, path: str, text: str) -> None:
        """Add to the end of a file. Raises FileFault."""
        content = self.content(path) or ""
        charge_copy(len(content))
        self.write(path, content + text)

    def make_directory(self, path: str, with_parents: bool = False) -> None:
        """Make a directory. Raises FileFault."""
        if self.exists(path):
            if with_parents and self.is_directory(path):
                return
            raise FileFault("File exists")
        check_length(path)
        parent = posixpath.dirname(path)
        if with_parents and not self.is_directory(parent or "/"):
            self.make_directory(parent, with_parents=True)
        volume, name = self.find_writable(path)
        volume.put(name, None, self.space)

    def remove(self, path: str) -> None:
        """Remove a file or a tree. Raises FileFault."""
        mount, _ = self.find(path)
        if mount.path == path.rstrip("/"):
            raise FileFault("Device or resource busy")
        volume, name = self.find_writable(path)
        parent = posixpath.dirname(name)
        volume.drop(name, self.space)
        self.removals += 1
        if parent and parent not in volume.contents:
            volume.contents[parent] = None  # a directory remains when its last file is removed

    def names(self, path: str) -> list[str]:
        """Return the names in a directory, sorted. Raises FileFault."""
        check_length(path)
        mount, folder = self.find(path)
        charge(len(mount.volume.contents) // 3)
        prefix = folder + "/" if folder else ""
        names = [
            name[len(prefix) :].partition("/")[0] for name in mount.volume.contents if name.startswith(prefix)
        ]
        path = path.rstrip("/") + "/"
        names += [
            other.path[len(path) :].partition("/")[0] for other in self.mounts if other.path.startswith(path)
        ]
        return sorted({name: None for name in names if name})
