"""`test`: everything that CI runs, its fast part, or the tests of some files.

    python3 manage.py test                               lint, then all tests on all cores
    python3 manage.py test --fast                        no browser, no server process, no long simulation
    python3 manage.py test --postgresql                  the tests that use the database, on PostgreSQL
    python3 manage.py test k8sarch/cluster/etcd/raft.py  the tests of a source file or folder

All other arguments go to pytest.
"""

import ast
import os
import subprocess
import sys
from functools import cache
from pathlib import Path

from k8sarch.cli import lint
from k8sarch.cli.environment import ROOT

SLOWEST_SHOWN = 15  # the slowest tests to list at the end
# Tests of servers and pages often wait, so one more process than cores keeps all cores busy.
ALL_CORES = [
    "-n",
    str((os.cpu_count() or 1) + 1),
    "--dist=loadfile",
    "--no-loadscope-reorder",  # tests/conftest.py puts the longest files first
]
FAST = ["-m", "not (browser or server or slow)", "--nomigrations"]
# It has its own list of what failed last.
POSTGRESQL = ["--ds=tests.postgresql_settings", "-o", "cache_dir=.pytest_cache/postgresql"]
ON_POSTGRESQL = [
    "tests/sandbox",
    "tests/courses",
    "tests/gateway",
    "tests/test_access.py",
    "tests/database",
    "tests/postgresql",
]
STORY = "tests/test_stories.py::test_a_story_happens_as_it_is_told"


def run(arguments: list[str]) -> int:
    """Return the exit code of pytest, or 1 if only lint fails."""
    import pytest

    os.chdir(ROOT)
    # Tests start dozens of processes. Without compiled files, each of them would compile the project again.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    if not arguments:
        is_clean = lint.run([]) == 0
        code = int(pytest.main([*ALL_CORES, f"--durations={SLOWEST_SHOWN}"]))
        # A process can read only one module of settings.
        again = subprocess.run([sys.executable, str(ROOT / "manage.py"), "test", "--postgresql"]).returncode
        return code or again or int(not is_clean)
    if "--postgresql" in arguments:
        others = [each for each in arguments if each != "--postgresql"]
        paths = [] if any("/" in each for each in others) else ON_POSTGRESQL
        arguments = [*POSTGRESQL, *paths, *(others or ALL_CORES)]
    if "--fast" in arguments:
        arguments = [*FAST, *ALL_CORES, *(each for each in arguments if each != "--fast")]
    return int(pytest.main([found for each in arguments for found in with_tests_of(each)]))


def with_tests_of(argument: str) -> list[str]:
    """Return `argument`, or the tests of the source that it names. Exits if there are none."""
    path = Path(argument).resolve()
    if (
        "/" not in argument
        or not path.exists()
        or not path.is_relative_to(ROOT)
        or path.is_relative_to(ROOT / "tests")
    ):
        return [argument]
    source = path.relative_to(ROOT)
    found = tests_of(source)
    while not found and len(source.parts) > 1:  # a view has no test of its own, but its package has
        source = source.parent
        found = tests_of(source)
    return found or sys.exit(f"No test mirrors or imports {argument}.")


def tests_of(source: Path) -> list[str]:
    """Return the tests and stories at the mirrored path, and the test files that import the source. All paths
    are relative to the root of the project."""
    module = ".".join(part for part in source.with_suffix("").parts if part != "__init__")
    found = {path for path in mirrors_of(source) if (ROOT / path).exists()}
    for path in sorted((ROOT / "tests").rglob("test_*.py")):
        if any(name == module or name.startswith(f"{module}.") for name in imports_of(path)):
            found.add(path.relative_to(ROOT))
    stories = (ROOT / "tests" / "stories" / source.parent.name).glob(f"{source.stem}.story")
    return [
        *sorted(str(path) for path in found if not found.intersection(path.parents)),
        *(f"{STORY}[{path.stem}]" for path in stories),
    ]


def mirrors_of(source: Path) -> tuple[Path, ...]:
    """Return where the tests of a source file or folder are, if it has any of its own."""
    parts = source.parts[1:] if source.parts[0] == "k8sarch" else source.parts
    folder = Path("tests", *parts[:-1])
    return folder / f"test_{source.stem}.py", folder / source.stem


@cache
def imports_of(path: Path) -> set[str]:
    """Return the full names of what a file imports."""
    found = set()
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module:
            found |= {f"{node.module}.{alias.name}" for alias in node.names}
    return found
