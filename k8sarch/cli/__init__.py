"""The commands of manage.py that are not Django's, and what they need before Django can be imported.

Each command in `COMMANDS` has its own module with `run(arguments: list[str]) -> int`, which returns the exit
code. The module is imported only after its packages are installed.
"""

import importlib
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from k8sarch.cli import environment


class Command(NamedTuple):
    """A command: its module, the lists of packages that it needs, and its description."""

    module: str
    packages: tuple[Path, ...]
    description: str

    def load(self) -> Callable[[list[str]], int]:
        """Import the module and return its `run`."""
        return importlib.import_module(self.module).run


RUNTIME_ONLY = (environment.RUNTIME,)
WITH_BUILD = (*RUNTIME_ONLY, environment.BUILD)
WITH_TESTS = (*WITH_BUILD, environment.TESTS)
COMMANDS = {
    "up": Command("k8sarch.cli.up", WITH_BUILD, "serve the site; --port N, --classroom"),
    "backup": Command("k8sarch.cli.backup", WITH_BUILD, "FILE: save all data while the site runs"),
    "restore": Command(
        "k8sarch.cli.restore", RUNTIME_ONLY, "FILE: restore such a backup while the site is stopped"
    ),
    "test": Command("k8sarch.cli.test", WITH_TESTS, "run lint and all tests; --fast, or the tests of a PATH"),
    "lint": Command("k8sarch.cli.lint", WITH_TESTS, "style, imports, templates, types"),
    "bench": Command("tests.bench.command", WITH_BUILD, "measure this installation; class, failover"),
    "runsite": Command("tests.support.runsite", WITH_BUILD, "run several servers with PostgreSQL and Valkey"),
    "fresh": Command("k8sarch.cli.fresh", (), "clone HEAD elsewhere and run `up` and `test` there"),
    "lock": Command("k8sarch.cli.lock", (), "update requirements.txt from requirements.in (needs uv)"),
}
