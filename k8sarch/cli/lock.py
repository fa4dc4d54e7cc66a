"""`lock`: creates the lock files from their source lists, for every platform, with hashes."""

import subprocess
import sys

from k8sarch.cli.environment import BUILD, OPEN_EDX, RUNTIME, TESTS, VENV, make
from k8sarch.cli.installer import UV_LOCK, Installer
from k8sarch.paths import ROOT

OPTIONS = [
    "--universal",
    "--generate-hashes",
    "--python-version",
    "3.11",
    "--quiet",
    "--no-emit-index-url",
    "--no-emit-find-links",
    "--custom-compile-command",
    "python manage.py lock",
]


def run(arguments: list[str]) -> int:
    """Return uv's exit code. `arguments` are passed to uv (`--upgrade`)."""
    make(VENV)
    uv = Installer(VENV).uv
    if uv is None:
        sys.exit("lock needs uv, which could not be downloaded.")
    # The tests must use the same versions as the site.
    as_site = ["-c", RUNTIME.name]
    for lock, limits in ((UV_LOCK, []), (RUNTIME, []), (BUILD, []), (TESTS, as_site), (OPEN_EDX, as_site)):
        names = [str(path.relative_to(ROOT)) for path in (lock.with_suffix(".in"), lock)]
        command = [uv, "pip", "compile", *OPTIONS, *limits, *arguments, names[0], "-o", names[1]]
        code = subprocess.run(command, cwd=ROOT).returncode
        if code:
            return code
    return 0
