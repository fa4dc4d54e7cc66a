"""The command line of manage.py and of the `k8sarch` script: our own commands, and then Django's.

Each command in `COMMANDS` has its own module with `run(arguments: list[str]) -> int`, which returns the exit
code. The module is imported only after its packages are installed.
"""

import importlib
import sys
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from k8sarch import __version__
from k8sarch.cli import environment
from k8sarch.paths import IS_PREBUILT


class Command(NamedTuple):
    """A command: its module, the lock files of the packages that it needs, and its description."""

    module: str
    lock_files: tuple[Path, ...]
    description: str

    def load(self) -> Callable[[list[str]], int]:
        """Import the module and return its `run`."""
        return importlib.import_module(self.module).run


RUNTIME_ONLY = (environment.RUNTIME,)
WITH_BUILD = (*RUNTIME_ONLY, environment.BUILD)
WITH_TESTS = (*WITH_BUILD, environment.TESTS)
SITE_COMMANDS = {
    "up": Command("k8sarch.cli.up", WITH_BUILD, "serve the site; --port N, --classroom"),
    "whatif": Command("k8sarch.cli.whatif", RUNTIME_ONLY, "FILE...: play failures against your manifests"),
    "backup": Command("k8sarch.cli.backup", WITH_BUILD, "FILE: save all data while the site runs"),
    "restore": Command(
        "k8sarch.cli.restore", RUNTIME_ONLY, "FILE: restore such a backup while the site is stopped"
    ),
    "move_to_postgresql": Command(
        "k8sarch.cli.move_to_postgresql", RUNTIME_ONLY, "copy all data from SQLite to DATABASE_URL"
    ),
}
DEVELOPMENT_COMMANDS = {
    "test": Command("k8sarch.cli.test", WITH_TESTS, "run the quick tests; --all, or the tests of a PATH"),
    "lint": Command("k8sarch.cli.lint", WITH_TESTS, "check style, imports, types and documentation; --fix"),
    "bench": Command("tests.bench.command", WITH_BUILD, "measure this installation; class, failover"),
    "runsite": Command(
        "tests.support.runsite", WITH_BUILD, "run several servers with PostgreSQL, Valkey and Caddy"
    ),
    "fresh": Command("k8sarch.cli.fresh", (), "clone HEAD elsewhere and run `up` and `test` there"),
    "lock": Command("k8sarch.cli.lock", (), "update the lock files from requirements*.in"),
}
COMMANDS = SITE_COMMANDS if IS_PREBUILT else SITE_COMMANDS | DEVELOPMENT_COMMANDS


def main(*, use_venv: bool = False) -> int:
    """Run the command in `sys.argv` and return its exit code.

    With `use_venv`, missing packages are first installed into `.venv`, and the process restarts there.
    """
    name, *arguments = sys.argv[1:] or ["help"]
    if name in ("--version", "version"):
        print(__version__)
        return 0
    if name in COMMANDS:
        command = COMMANDS[name]
    elif name in DEVELOPMENT_COMMANDS:
        sys.exit(f"`{name}` exists only in a clone of the repository, not in the wheel or the image.")
    else:
        lock_files = WITH_BUILD if name == "collectstatic" else RUNTIME_ONLY
        command = Command("k8sarch.cli.django_commands", lock_files, description="")
        arguments = [name, *arguments]
    try:
        if use_venv and command.lock_files:
            environment.ensure_packages(*command.lock_files)
        return command.load()(arguments)
    except KeyboardInterrupt:
        return 130  # the exit code that shells use for Ctrl-C
