"""`test`: the quick tests, all tests, or the tests of some files.

    python3 manage.py test                               the quick tests, which need only Python
    python3 manage.py test --all                         also the slow tests, lint and PostgreSQL
    python3 manage.py test --slow                        only what --all adds
    python3 manage.py test --exhaustive                  like --all, with all cases instead of fixed samples
    python3 manage.py test --postgresql                  the tests that depend on the database, on PostgreSQL
    python3 manage.py test k8sarch/cluster/etcd/raft.py  the tests of a source file or folder

All other arguments go to pytest; with any of them, lint and the second run on PostgreSQL are left out.
`-k NAME` looks only among the quick tests, and `--all -k NAME` among all.
`--all`, `--slow` and `--exhaustive` first install missing programs, as far as this user may. Tests that need
a program which is still missing are skipped, and the last line says how to install it.
"""

import argparse
import ast
import os
import subprocess
import sys
import time
from functools import cache
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryFile

import pytest

from k8sarch import frontend
from k8sarch.cli import programs
from k8sarch.paths import PROGRAM, ROOT

MISSING = "not installed: "  # the reason for a skip starts with this, and lists the programs
CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
# Tests of sockets and pages often wait, so one more process than cores keeps all cores busy. The number is
# limited because each process collects all tests, and may start a browser and servers.
WORKERS = min(CORES + 1, 8)
PARALLEL = [
    f"--numprocesses={WORKERS}",
    "--dist=loadfile",
    "--no-loadscope-reorder",  # tests/conftest.py puts the longest files first
    "--quiet",
]
SLOW_FOLDERS = ("browser", "differential", "fuzz", "system")
QUICK = ["-m", "not slow", *(f"--ignore=tests/{folder}" for folder in SLOW_FOLDERS)]
OPTIONS_WITH_A_PATH = ("--basetemp", "--deselect", "--ignore", "--junitxml", "-k")
SELECTIONS = {"all": [], "slow": ["-m", "slow"], "exhaustive": ["--exhaustive"]}
POSTGRESQL_OPTIONS = [
    "--ds=tests.postgresql_settings",
    "--reuse-db",  # the whole server is removed at the end
    "--override-ini=cache_dir=.pytest_cache/postgresql",  # it has its own list of what failed last
]
# The tests in which the database can differ: locks, transactions, JSON, binary fields and raw SQL.
POSTGRESQL_TESTS = [
    "tests/project/test_access.py::test_pages_match_the_matrix",  # runs the queries of every page
    "tests/courses/accounts/test_join.py",
    "tests/courses/accounts/test_people.py",
    "tests/courses/accounts/test_retention.py",
    "tests/courses/classroom/recording/test_sessions.py",
    "tests/courses/classroom/test_class_cache.py",
    "tests/courses/exams/test_class_exams.py",
    "tests/courses/gradebook/test_gradebook.py",
    "tests/courses/insights/test_insights_pages.py",
    "tests/courses/learning/test_progress.py",
    "tests/courses/lti/test_score_delivery.py",
    "tests/courses/identity/test_browser_sessions.py",
    "tests/courses/term/test_assignments.py",
    "tests/courses/test_rights.py",
    "tests/database",
    "tests/gateway/test_sandbox_clients.py",
    "tests/postgresql",
    "tests/sandbox/engine/host/test_failed_commands.py",
    "tests/sandbox/engine/host/test_host.py",
    "tests/sandbox/protocol/test_manifest.py",
    "tests/sandbox/engine/actions/test_moments.py",
    "tests/sandbox/storage/test_store.py",
    "tests/sandbox/engine/host/test_upgrades.py",
    "tests/sandbox/engine/host/test_visitor_limits.py",
    "tests/sandbox/test_watchdog.py",
    "tests/sandbox/storage/test_writing.py",
]
STORY = "tests/cluster/test_stories.py::test_story_output_matches"


class NotRun:
    """A pytest plugin that counts the tests which are skipped because a program is missing."""

    def __init__(self) -> None:
        self.count = 0
        self.names: set[str] = set()
        self.other_skips: list[str] = []

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        # In CI the report is a failure by now, and its text ends with a remark in parentheses.
        text = report.longrepr[2] if isinstance(report.longrepr, tuple) else report.longrepr
        if report.when == "setup" and isinstance(text, str) and MISSING in text:
            self.count += 1
            self.names.update(text.partition(MISSING)[2].partition(" (")[0].split(", "))
        elif report.skipped and not hasattr(report, "wasxfail"):
            self.other_skips.append(f"{report.nodeid}: {text}")

    def print_summary(self, also: str = "") -> None:
        """Print the other skips, and then one line with the missing programs and how to install them."""
        for skip in self.other_skips:
            print(skip)
        missing = [program for name, program in programs.PROGRAMS.items() if name in self.names]
        if missing:
            tests = "1 test" if self.count == 1 else f"{self.count} tests"
            names = ", ".join(program.name for program in missing)
            print(f"Not run: {tests}{also} (missing: {names}); {programs.describe_installation(missing)}")


def run(arguments: list[str]) -> int:
    """Run the tests that `arguments` select, and return the exit code."""
    parser = argparse.ArgumentParser(prog=f"{PROGRAM} test", add_help=False, allow_abbrev=False)
    group = parser.add_mutually_exclusive_group()
    for name in SELECTIONS:
        group.add_argument(f"--{name}", dest="selection", action="store_const", const=name)
    parser.add_argument("--postgresql", action="store_true")
    options, pytest_arguments = parser.parse_known_args(arguments)
    if {"-h", "--help"}.intersection(pytest_arguments):
        print(__doc__)
        return 0
    os.chdir(ROOT)
    # Tests start dozens of processes. Without compiled files, each of them would compile the project again.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    # Now, because several test servers start at the same time, and later lint runs beside them.
    frontend.install_packages(with_linters=options.selection is not None)
    selection = SELECTIONS.get(options.selection, [])
    missing = []
    if options.selection is not None:
        frontend.install_packages(frontend.OIDC_PROVIDER)
        missing = programs.install(programs.PROGRAMS.values())
    if options.postgresql:
        selection = [*POSTGRESQL_OPTIONS, *selection]
    if names_files(pytest_arguments):
        expanded = [test for argument in pytest_arguments for test in with_tests_of(argument)]
        return run_pytest([*selection, *expanded])
    if options.postgresql:
        return run_pytest([*POSTGRESQL_TESTS, "-m", "database", *selection, *PARALLEL, *pytest_arguments])
    if options.selection is None:
        return run_quick_tests(pytest_arguments)
    selection = [*selection, *PARALLEL, "--durations=10"]
    if pytest_arguments:
        return run_pytest([*selection, *pytest_arguments])
    return run_everything(selection, has_postgresql=programs.POSTGRESQL not in missing)


def names_files(arguments: list[str]) -> bool:
    """Whether the arguments name what to test, such as `tests/js` or `tests/test_x.py::test_y`."""
    return any(
        "/" in argument or argument.endswith(".py")
        for previous, argument in pairwise(["", *arguments])
        if not argument.startswith("-") and previous not in OPTIONS_WITH_A_PATH
    )


def run_pytest(arguments: list[str]) -> int:
    """Run pytest in this process, say what it has skipped, and return its exit code."""
    not_run = NotRun()
    code = pytest.main(arguments, plugins=[not_run])
    not_run.print_summary()
    return int(code)


def run_quick_tests(arguments: list[str]) -> int:
    """Run the tests that are not marked `slow`, and return the exit code."""
    print("Running the quick tests, which take up to five minutes on two cores …", flush=True)
    code = run_pytest([*QUICK, *PARALLEL, "--durations=5", *arguments])
    print(
        f"For browsers, PostgreSQL, every lesson and lint: {PROGRAM} test --all. "
        f"Before a release: {PROGRAM} test --exhaustive"
    )
    return code


def run_everything(arguments: list[str], *, has_postgresql: bool) -> int:
    """Run the tests on SQLite, and then lint beside the tests on PostgreSQL. Returns the exit code."""
    started_at = time.monotonic()
    environment = dict(os.environ)  # before the settings of the tests change it
    not_run = NotRun()
    code = pytest.main(arguments, plugins=[not_run])
    if code == pytest.ExitCode.INTERRUPTED:
        return int(code)
    codes = {"the tests on SQLite": int(code)}
    with TemporaryFile("w+", encoding="utf-8") as output:
        lint = subprocess.Popen([sys.executable, "manage.py", "lint"], env=environment, stdout=output)
        if has_postgresql:
            print("── Tests on PostgreSQL", flush=True)
            # A process can load only one settings module.
            command = [sys.executable, "manage.py", "test", "--postgresql"]
            codes["the tests on PostgreSQL"] = subprocess.run(command, env=environment).returncode
        codes["lint"] = lint.wait()
        output.seek(0)
        print(output.read(), end="")
    failed = [name for name, code in codes.items() if code]
    minutes = (time.monotonic() - started_at) / 60
    print(f"Failed: {', '.join(failed)}." if failed else f"Passed in {minutes:.1f} minutes.")
    not_run.print_summary("" if has_postgresql else " and the second run on PostgreSQL")
    return int(bool(failed))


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
