"""The checks of hostPath volumes.

Most files of the operating system are not simulated, so everything in its folders is assumed to exist.

Source: pkg/volume/hostpath/host_path.go (checkType).
"""

import posixpath

from ..kernel.files import FileFault, Files, is_within

HOST = "host "  # how the names of the volumes begin that are paths of the machine
SYSTEM = (
    "/bin", "/boot", "/dev", "/etc", "/lib", "/opt/cni", "/proc", "/run", "/sbin", "/sys", "/usr", "/var/lib",
    "/var/log", "/var/run",
)  # fmt: skip
SIMULATED = ("/etc/kubernetes", "/var/lib/etcd")  # how paths begin of which nothing is assumed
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


def check_host_path(files: Files, path: str, type_: str) -> str:
    """Return why a path cannot be mounted as a hostPath of this type, or "". Creates it if the type asks for
    that. Without a type, a missing path becomes a directory."""
    path, wanted = posixpath.normpath(f"/{path.strip('/')}"), TYPES.get(type_)
    found = FILE if files.is_file(path) else DIRECTORY if files.is_directory(path) else ""
    is_assumed = not path.startswith(SIMULATED) and any(is_within(path, folder) for folder in SYSTEM)
    if not found and (type_.endswith("OrCreate") or not (wanted or is_assumed)):
        try:
            files.make_directory(posixpath.dirname(path) if wanted == FILE else path, with_parents=True)
            if wanted == FILE:
                files.write(path, "")
        except FileFault as error:
            return f"mkdir {path}: {str(error).lower()}"
        return ""
    if wanted in (None, found) or (not found and is_assumed):
        return ""
    return f"hostPath type check failed: {path} is not a {wanted}"
