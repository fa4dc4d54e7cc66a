"""`lock`: creates the lock files from their `.in` files, for every platform, with hashes."""

import subprocess
import sys

from k8sarch.cli.environment import BUILD, OPEN_EDX, RUNTIME, TESTS, VENV, create_venv
from k8sarch.cli.installer import UV_LOCK, Installer
from k8sarch.paths import ROOT

COMPILE_OPTIONS = [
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
    """Write each lock file, and return uv's exit code. `arguments` are passed to uv (`--upgrade`)."""
    create_venv(VENV)
    uv = Installer(VENV).uv
    if uv is None:
        sys.exit("lock needs uv, which could not be downloaded.")
    for lock_file in (UV_LOCK, RUNTIME, BUILD, TESTS, OPEN_EDX):
        target = lock_file.relative_to(ROOT)
        command = [uv, "pip", "compile", *COMPILE_OPTIONS]
        if lock_file in (TESTS, OPEN_EDX):  # the tests must use the same versions as the site
            command += ["-c", RUNTIME.name]
        command += [*arguments, str(target.with_suffix(".in")), "-o", str(target)]
        if exit_code := subprocess.run(command, cwd=ROOT).returncode:
            return exit_code
    return 0
