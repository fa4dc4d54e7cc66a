"""Finds and installs the programs that do not come from a Python package.

The site needs only the system libraries of Graphviz. The tests need all of `PROGRAMS`.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from k8sarch.cli import debian
from k8sarch.cli.environment import OPEN_EDX, UNPACKED, install_separately, separate_folder

# The headless shell uses about a third less CPU time than a Chromium that can open windows.
CHROMIUM_NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
# The kubectl of Debian 12 (1.20) cannot read the kustomizations in deploy/. That of Debian 13 can.
KUBECTL_MINOR_MIN = 27
KUBECTL_RELEASE = "trixie"
FONT = "fonts-dejavu-core"


class Program(NamedTuple):
    """A program and the ways to get it.

    `packages` are for apt-get, and need root. `download` needs no root, and is tried if the program is still
    missing afterwards.
    """

    name: str
    is_installed: Callable[[], bool]
    packages: tuple[str, ...] = ()
    download: Callable[[], object] | None = None


def find_chromium() -> str | None:
    """Return the path that K8SARCH_CHROMIUM names, or that of a Chromium on the PATH. Exits if the variable
    names no program."""
    name = os.environ.get("K8SARCH_CHROMIUM")
    if not name:
        return _find_first(CHROMIUM_NAMES)
    path = shutil.which(name)
    if path is None:
        sys.exit(f"K8SARCH_CHROMIUM is {name!r}, which is not a program.")
    return path


def find_postgresql(name: str) -> str | None:
    """Return the path of a program of the PostgreSQL server. Debian keeps these out of the PATH."""
    debian_paths = sorted(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"), reverse=True)
    return _find_first([name, *debian_paths])


def find_valkey() -> str | None:
    """Return the path of the Valkey server, or else that of Redis."""
    return _find_first(["valkey-server", "redis-server"])


def find_kubectl() -> str | None:
    """Return the path of a kubectl that is recent enough for the tests."""
    path = _find_first([UNPACKED / "usr/bin/kubectl", "kubectl"])
    if path is None:
        return None
    version = subprocess.run([path, "version", "--client", "--output=json"], capture_output=True, text=True)
    try:
        minor = int(re.sub(r"\D", "", json.loads(version.stdout)["clientVersion"]["minor"]))
    except (ValueError, KeyError):
        return None
    return path if minor >= KUBECTL_MINOR_MIN else None


def _find_first(names: Iterable[str | Path]) -> str | None:
    """Return the path of the first of these programs that exists."""
    for name in names:
        if path := shutil.which(str(name)):
            return path
    return None


def _has_font() -> bool:
    """Whether a font is installed. On systems without apt, we assume so."""
    return not debian.has_apt() or any(Path("/usr/share/fonts").rglob("*.[ot]t[fc]"))


def _has_graphviz() -> bool:
    try:
        import pygraphviz  # noqa: F401
    except ImportError:  # its wheel contains Graphviz, but not the libraries that Graphviz links to
        return shutil.which("dot") is not None
    return _has_font()


def _has_chromium() -> bool:
    # Only a launch is proof: Playwright's own Chromium can lack libraries, and Ubuntu's can be a stub.
    launch = (
        "from playwright.sync_api import sync_playwright\n"
        f"with sync_playwright() as driver: driver.chromium.launch(executable_path={find_chromium()!r})"
    )
    return _has_font() and subprocess.run([sys.executable, "-c", launch], capture_output=True).returncode == 0


def _download_chromium() -> None:
    if find_chromium() is not None or not _has_font():  # the download would not be used
        return
    print("Downloading Playwright's Chromium …", flush=True)
    command = [sys.executable, "-m", "playwright", "install", "chromium-headless-shell"]
    if subprocess.run(command, capture_output=True).returncode:
        print(f"That failed. To see why, type: {shlex.join(command)}", file=sys.stderr, flush=True)


def _download_kubectl() -> None:
    debian.unpack(["kubectl"], UNPACKED, release=KUBECTL_RELEASE)


GRAPHVIZ = Program(
    "Graphviz", _has_graphviz, ("libglib2.0-0", "libx11-6", "libxext6", "libxrender1", "libexpat1", FONT)
)
# Ubuntu has Chromium only as a snap, which does not run in a container. There, install the libraries that
# Playwright's own Chromium needs.
CHROMIUM_LIBRARIES = (
    *("libnss3", "libatk-bridge2.0-0", "libgbm1", "libasound2-plugins"),
    *("libxcomposite1", "libxdamage1", "libxfixes3", "libxkbcommon0", "libxrandr2"),
)
CHROMIUM_PACKAGES = ("chromium-headless-shell",) if debian.is_debian() else CHROMIUM_LIBRARIES
CHROMIUM = Program("Chromium", _has_chromium, (*CHROMIUM_PACKAGES, FONT), _download_chromium)
POSTGRESQL = Program("PostgreSQL", lambda: find_postgresql("initdb") is not None, ("postgresql",))
REDIS = Program("Redis", lambda: find_valkey() is not None, ("redis-server",))
CADDY = Program("Caddy", lambda: shutil.which("caddy") is not None, ("caddy",))
KUBECTL = Program("kubectl", lambda: find_kubectl() is not None, download=_download_kubectl)
LMS = Program(
    "Open edX", lambda: separate_folder(OPEN_EDX).exists(), download=lambda: install_separately(OPEN_EDX)
)
PROGRAMS = {program.name: program for program in (GRAPHVIZ, CHROMIUM, POSTGRESQL, REDIS, CADDY, KUBECTL, LMS)}


def install(programs: Iterable[Program]) -> list[Program]:
    """Install those `programs` that are missing, as far as this user may. Return those still missing.

    With K8SARCH_NO_VENV=1, somebody else has prepared the environment, so nothing is installed.
    """
    missing = [program for program in programs if not program.is_installed()]
    if os.environ.get("K8SARCH_NO_VENV") == "1":
        return missing
    if debian.install(_list_packages(missing)):
        missing = [program for program in missing if not program.is_installed()]
    for program in missing:
        if program.download is not None:
            program.download()
    return [program for program in missing if not program.is_installed()]


def describe_installation(programs: Sequence[Program]) -> str:
    """Return the end of a sentence that says how to get `programs`, such as "install kubectl"."""
    packaged = [program for program in programs if program.packages and debian.has_apt()]
    unpackaged_names = [program.name for program in programs if program not in packaged]
    steps = [f"install {', '.join(unpackaged_names)}"] if unpackaged_names else []
    if packaged:
        steps.append(f"type: {debian.format_install_command(_list_packages(packaged))}")
    return ", and ".join(steps)


def _list_packages(programs: Iterable[Program]) -> list[str]:
    """Return the Debian packages of `programs`, without duplicates."""
    return list(dict.fromkeys(package for program in programs for package in program.packages))
