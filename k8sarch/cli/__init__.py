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
    says: str

    def load(self) -> Callable[[list[str]], int]:
        """Import the module and return its `run`."""
        return importlib.import_module(f"k8sarch.cli.{self.module}").run


COMMANDS = {
    "up": Command("up", (environment.RUNTIME,), "serve the site; --port N, --classroom"),
    "backup": Command("backup", (environment.RUNTIME,), "FILE: save all data while the site runs"),
    "restore": Command(
        "restore", (environment.RUNTIME,), "FILE: restore such a backup while the site is stopped"
    ),
    "test": Command(
        "test",
        (environment.RUNTIME, environment.TESTS),
        "run lint and all tests; --fast, or the tests of a PATH",
    ),
    "lint": Command("lint", (environment.RUNTIME, environment.TESTS), "style, imports, templates, types"),
    "fresh": Command("fresh", (), "clone HEAD elsewhere and run `up` and `test` there"),
    "lock": Command("lock", (), "update requirements.txt from requirements.in (needs uv)"),
}
