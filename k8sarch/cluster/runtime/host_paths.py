"""What exists in the file system of a machine, as far as hostPath volumes ask for it.

The files of the operating system are not simulated, so everything in its folders is assumed to exist. Any
other path exists only if a pod has created it.

Source: pkg/volume/hostpath/host_path.go (checkType).
"""

from collections.abc import Sequence

from .shell.files import Volume, is_within

HOST = "host "  # how the names of the volumes begin that are paths of the machine
SYSTEM = (
    "/bin", "/boot", "/dev", "/etc", "/lib", "/opt/cni", "/proc", "/run", "/sbin", "/sys", "/usr", "/var/lib",
    "/var/log", "/var/run",
)  # fmt: skip
FOLDERS = ("/home", "/media", "/mnt", "/root", "/srv", "/tmp", "/var/tmp")  # empty on a new machine
DIRECTORY, FILE = "directory", "file"
TYPES = {
    "Directory": DIRECTORY,
    "DirectoryOrCreate": DIRECTORY,
    "File": FILE,
    "FileOrCreate": FILE,
    "Socket": "socket file",
    "CharDevice": "character device",
    "BlockDevice": "block device",
}

Volumes = Sequence[tuple[str, Volume]]  # those of a machine, with their names


def enclosing(volumes: Volumes, path: str) -> tuple[Volume, str] | None:
    """Return the innermost volume of a machine in which a path exists, and the path within it."""
    found = [
        (folder, volume)
        for name, volume in volumes
        if name.startswith(HOST) and is_within(path, folder := name.removeprefix(HOST).rstrip("/"))
    ]
    if not found:
        return None
    folder, volume = max(found, key=lambda entry: len(entry[0]))
    name = path[len(folder) :].strip("/")
    return (volume, name) if name in volume.contents or volume.is_directory(name) else None


def kind_at(volumes: Volumes, path: str) -> str:
    """Return DIRECTORY or FILE, or "" if no such path is known."""
    if found := enclosing(volumes, path):
        volume, name = found
        return DIRECTORY if volume.contents.get(name) is None else FILE
    made = (name.removeprefix(HOST) for name, _ in volumes if name.startswith(HOST))
    return DIRECTORY if any(is_within(each, path) for each in (*SYSTEM, *FOLDERS, *made)) else ""


def type_error(volumes: Volumes, path: str, type_: str) -> str:
    """Return why a path cannot be mounted as a hostPath of this type, or ""."""
    path, wanted = path.rstrip("/"), TYPES.get(type_)
    if wanted is None or any(is_within(path, folder) for folder in SYSTEM):
        return ""
    found = kind_at(volumes, path)
    if found == wanted or (not found and type_.endswith("OrCreate")):
        return ""
    return f"hostPath type check failed: {path} is not a {wanted}"
