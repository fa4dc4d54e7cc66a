"""`fresh`: checks that a new clone works without further installation steps.

Clones HEAD into a temporary folder and runs `up` and `test` there, with the base interpreter and without
variables that refer to this work tree.
"""

import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from k8sarch.cli.installer import BASE_PYTHON
from k8sarch.paths import ROOT

WORK_TREE_VARIABLES = ("VIRTUAL_ENV", "PYTHONPATH", "PYTHONHOME", "DJANGO_SETTINGS_MODULE")
PAGE_TIMEOUT = 60.0  # seconds


def run(arguments: list[str]) -> int:
    """Return 0 if the site started twice and all tests passed. `arguments` are passed to `test`."""
    variables = {
        name: value
        for name, value in os.environ.items()
        if name not in WORK_TREE_VARIABLES and not name.startswith("K8SARCH_")
    }
    with tempfile.TemporaryDirectory(prefix="k8sarch-fresh-") as folder:
        clone = Path(folder) / "clone"
        subprocess.run(["git", "clone", "--quiet", str(ROOT), str(clone)], check=True)
        command = [BASE_PYTHON, str(clone / "manage.py")]
        for start in ("first", "warm"):
            seconds = time_startup([*command, "up", "--port", "0"], variables)
            print(f"{start} up: {seconds:.1f} s", flush=True)
        started_at = time.monotonic()
        exit_code = subprocess.run([*command, "test", *arguments], env=variables, cwd=clone).returncode
        print(f"test: {time.monotonic() - started_at:.1f} s, exit code {exit_code}")
        return exit_code


def time_startup(command: list[str], variables: dict[str, str]) -> float:
    """Start `command`, request a page from the URL that it prints, and stop it. Returns the seconds until
    the page arrived."""
    started_at = time.monotonic()
    server = subprocess.Popen(command, env=variables, stdout=subprocess.PIPE, text=True)
    try:
        assert server.stdout is not None
        for line in server.stdout:
            print("   ", line, end="", flush=True)
            if line.startswith("Ready."):
                address = line.split()[2]
                with urllib.request.urlopen(address, timeout=PAGE_TIMEOUT) as page:
                    assert page.status == 200, f"{address} answered {page.status}"
                return time.monotonic() - started_at
        sys.exit("`up` ended without being ready")
    finally:
        server.terminate()
        server.wait()
