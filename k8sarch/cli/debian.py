"""Gets Debian packages: installs them as root, or unpacks one into a folder as any user.

Uses only the standard library.
"""

import os
import platform
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def read_os_release() -> dict[str, str]:
    """Return the fields of /etc/os-release, or {} on a system without that file."""
    try:
        return platform.freedesktop_os_release()
    except OSError:
        return {}


def is_debian() -> bool:
    """Whether this is Debian itself, and not a derivative such as Ubuntu."""
    return read_os_release().get("ID") == "debian"


def has_apt() -> bool:
    """Whether this is Debian or one of its derivatives, and has apt-get."""
    release = read_os_release()
    is_like_debian = "debian" in release.get("ID", "") or "debian" in release.get("ID_LIKE", "")
    return is_like_debian and shutil.which("apt-get") is not None


def format_install_command(packages: Sequence[str]) -> str:
    """Return what a user types to install `packages`."""
    sudo = "" if os.geteuid() == 0 else "sudo "
    return f"{sudo}apt update && {sudo}apt install {' '.join(packages)}"


def install(packages: Sequence[str]) -> bool:
    """Install `packages` if this process is root, and return whether that succeeded. In a terminal, ask
    first, unless CI=true."""
    if not packages or not has_apt() or os.geteuid() != 0:
        return False
    names = " ".join(packages)
    is_interactive = sys.stdin is not None and sys.stdin.isatty() and os.environ.get("CI") != "true"
    if is_interactive and not _confirm(f"Install {names} with apt-get?"):
        return False
    print(f"Installing {names} …", flush=True)
    # One unreachable source makes `update` fail, although the others may have the packages.
    _run(["apt-get", "update"])
    return _run(["apt-get", "install", "--yes", "--no-install-recommends", *packages])


def unpack(packages: Sequence[str], target: Path, *, release: str = "") -> bool:
    """Unpack `packages` into `target`, without their dependencies, and return whether that succeeded.

    This needs no root, and changes neither the packages nor the sources of the system. `release` is the code
    name of another release of Debian; by default the sources of this system are used.
    """
    mirror = _find_mirror() if release else ""
    if not has_apt() or (release and not mirror):
        return False
    print(f"Downloading {' '.join(packages)} …", flush=True)
    with tempfile.TemporaryDirectory(prefix="k8sarch-apt-") as name:
        folder = Path(name)
        (folder / "lists" / "partial").mkdir(parents=True)
        options = {
            "Dir::State::Lists": folder / "lists",
            "Dir::State::Status": os.devnull,
            "Dir::Cache": folder,
            "Acquire::Languages": "none",
        }
        if release:
            (folder / "sources.list").write_text(f"deb [signed-by={KEYRING}] {mirror} {release} main\n")
            options |= {"Dir::Etc::SourceList": folder / "sources.list", "Dir::Etc::SourceParts": "-"}
        apt = ["apt-get", *(f"--option={option}={value}" for option, value in options.items())]
        _run([*apt, "update"])  # as in `install`, one unreachable source does not matter
        if not _run([*apt, "download", *packages], cwd=folder):
            return False
        target.mkdir(parents=True, exist_ok=True)
        return all(_run(["dpkg", "--extract", str(path), str(target)]) for path in folder.glob("*.deb"))


def _find_mirror() -> str:
    """Return the URL from which this system gets Debian's packages, or "" if it is not Debian."""
    if not is_debian():
        return ""
    query = ["apt-get", "indextargets", "--no-release-info", "--format", "$(REPO_URI)"]
    release = f"Release: {read_os_release().get('VERSION_CODENAME')}"
    mirrors = subprocess.run([*query, release], capture_output=True, text=True).stdout
    return mirrors.partition("\n")[0]


def _confirm(question: str) -> bool:
    """Ask a question in the terminal. An empty answer means yes, and the end of the input means no."""
    try:
        return input(f"{question} [Y/n] ").strip().lower() in ("", "y", "yes")
    except EOFError:
        return False


def _run(command: list[str], cwd: Path | None = None) -> bool:
    """Run `command`, and return whether it succeeded. Its output is shown only if it failed."""
    # dpkg refuses to work unless ldconfig is on the PATH.
    path = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
    result = subprocess.run(
        command,
        cwd=cwd,
        env={**os.environ, "DEBIAN_FRONTEND": "noninteractive", "PATH": path},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
    )
    if result.returncode:
        print(*result.stdout.splitlines()[-10:], sep="\n", file=sys.stderr, flush=True)
    return result.returncode == 0
