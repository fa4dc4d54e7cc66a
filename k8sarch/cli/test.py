"""`test`: the quick tests, all tests, or the tests of some files.

    python3 manage.py test                               the quick tests, which need only Python
    python3 manage.py test --all                         also the slow tests, lint and PostgreSQL
    python3 manage.py test --slow                        only what --all adds
    python3 manage.py test --exhaustive                  like --all, with all cases instead of samples
    python3 manage.py test --postgresql                  the tests that depend on the database, on PostgreSQL
    python3 manage.py test k8sarch/cluster/etcd/raft.py  the tests of a source file or folder

All other arguments go to pytest; with any of them, lint and the second run on PostgreSQL are left out.
`-k NAME` looks only among the quick tests, and `--all -k NAME` among all.
`--exhaustive --part 2/6` runs the second of every six test files.
`--all`, `--slow` and `--exhaustive` first install missing programs, as far as this user may. Tests that need
a program which is still missing are skipped, and the last line says how to install it.
"""

import argparse
import ast
import os
import subprocess
import sys
import time
from collections import defaultdict
from contextlib import ExitStack
from functools import cache
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO

import pytest

from k8sarch import frontend
from k8sarch.cli import programs
from k8sarch.paths import PROGRAM, ROOT

SKIP_REASON_PREFIX = "not installed: "  # the reason for a skip starts with this, and lists the programs
CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
# Tests of sockets and pages often wait, so one more process than cores keeps all cores busy. The number is
# limited because each process collects all tests, and may start a browser and servers.
WORKERS = min(CORES + 1, 8)
PARALLEL_OPTIONS = [
    f"--numprocesses={WORKERS}",
    "--dist=loadfile",
    "--no-loadscope-reorder",  # tests/conftest.py puts the longest files first
    "--quiet",
]
# The first four need servers or programs. The others are the server's tests that take longest.
SLOW_FOLDERS = (
    *("browser", "differential", "fuzz", "system", "content", "sandbox/engine", "sandbox/timeline"),
    *("courses/accounts", "courses/authoring", "courses/classroom", "courses/exams", "courses/gradebook"),
    *("courses/identity", "courses/insights", "courses/lti", "courses/term"),
)
QUICK_OPTIONS = [
    *("-m", "not slow"),
    *(f"--ignore=tests/{folder}" for folder in SLOW_FOLDERS),
    "--sample-offset=0",  # the command of the README always runs the same cases
]
OPTIONS_WITH_A_PATH = ("--basetemp", "--deselect", "--ignore", "--junitxml", "--part", "-k")
SELECTIONS = {"all": [], "slow": ["-m", "slow"], "exhaustive": ["--exhaustive"]}
POSTGRESQL_OPTIONS = [
    "--ds=tests.postgresql_settings",
    "--override-ini=cache_dir=.pytest_cache/postgresql",  # it has its own list of what failed last
]
# The tests in which the database can differ: locks, transactions, JSON, binary fields and raw SQL.
POSTGRESQL_TESTS = [
    "tests/project/test_access.py::test_pages_match_the_matrix",  # runs the queries of every page
    "tests/courses/accounts/test_join.py",
    "tests/courses/accounts/test_people.py",
    "tests/courses/accounts/test_retention.py",
    "tests/courses/classroom/lectures/test_lectures.py",
    "tests/courses/classroom/test_live.py",
    "tests/courses/classroom/test_class_cache.py",
    "tests/courses/exams/test_class_exams.py",
    "tests/courses/exams/test_supervision.py::test_move_keeps_the_work_and_is_shown",
    "tests/courses/gradebook/test_gradebook.py",
    "tests/courses/insights/test_insights_pages.py",
    "tests/courses/learning/test_progress.py",
    "tests/courses/lti/test_score_delivery.py",
    "tests/courses/identity/test_browser_sessions.py",
    "tests/courses/practice/test_clocks.py",
    "tests/courses/term/test_assignments.py",
    "tests/courses/test_rights.py",
    "tests/database",
    "tests/gateway/test_sandbox_clients.py",
    "tests/postgresql",
    "tests/sandbox/engine/host/test_failed_commands.py",
    "tests/sandbox/engine/host/test_host.py",
    "tests/sandbox/protocol/test_manifest.py",
    "tests/sandbox/engine/actions/test_moments.py::test_moment_link_is_public_and_embeddable",
    "tests/sandbox/engine/actions/test_moments.py::test_total_size_of_moments_is_limited",
    "tests/sandbox/engine/actions/test_moments.py::test_moments_are_limited_per_person_and_per_day",
    "tests/sandbox/storage/test_store.py",
    "tests/sandbox/engine/host/test_upgrades.py::test_the_first_difference_is_told_until_the_next_command",
    "tests/sandbox/engine/host/test_visitor_limits.py",
    "tests/sandbox/test_watchdog.py",
    "tests/sandbox/storage/test_writing.py",
]
# A process can load only one settings module. With one process, the database is migrated once.
POSTGRESQL_COMMAND = ("test", "--postgresql", "--numprocesses=0")
STORY_TEST = "tests/cluster/test_stories.py::test_story_output_matches"


class SkipReporter:
    """A pytest plugin that counts the tests which are skipped because a program is missing."""

    def __init__(self) -> None:
        self.count = 0
        self.missing_programs: set[str] = set()
        self.other_skips: list[str] = []

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        # In CI the report is a failure by now, and its text ends with a remark in parentheses.
        text = report.longrepr[2] if isinstance(report.longrepr, tuple) else report.longrepr
        if report.when == "setup" and isinstance(text, str) and SKIP_REASON_PREFIX in text:
            self.count += 1
            names = text.partition(SKIP_REASON_PREFIX)[2].partition(" (")[0]
            self.missing_programs.update(names.split(", "))
        elif report.skipped and not hasattr(report, "wasxfail"):
            self.other_skips.append(f"{report.nodeid}: {text}")

    def print_summary(self, also_skipped: str = "") -> None:
        """Print the other skips, and then one line with the missing programs and how to install them."""
        for skip in self.other_skips:
            print(skip)
        missing = [program for name, program in programs.PROGRAMS.items() if name in self.missing_programs]
        if missing:
            tests = "1 test" if self.count == 1 else f"{self.count} tests"
            names = ", ".join(program.name for program in missing)
            advice = programs.describe_installation(missing)
            print(f"Not run: {tests}{also_skipped} (missing: {names}); {advice}")


class FolderTimer:
    """A pytest plugin that prints how long the tests in each folder of tests/ took, with their fixtures."""

    def __init__(self) -> None:
        self.seconds: defaultdict[str, float] = defaultdict(float)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        folder = report.nodeid.removeprefix("tests/").partition("/")[0]
        self.seconds[folder] += report.duration

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if len(self.seconds) < 2:
            return
        terminalreporter.section("seconds of each folder, summed over all processes")
        for folder, seconds in sorted(self.seconds.items(), key=lambda entry: entry[1], reverse=True):
            terminalreporter.line(f"{seconds:6.0f} {folder}")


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
    # Install these now, because several test servers start at the same time, and lint runs beside them.
    frontend.install_packages(with_linters=options.selection is not None)
    selection = SELECTIONS.get(options.selection, [])
    if options.selection is not None:
        if not options.postgresql and not pytest_arguments:
            return run_everything([*selection, *PARALLEL_OPTIONS])
        if "--collect-only" not in pytest_arguments:
            install_programs()
    if options.postgresql:
        selection = [*POSTGRESQL_OPTIONS, *selection]
    if selects_files(pytest_arguments):
        expanded = [test for argument in pytest_arguments for test in expand_source_path(argument)]
        return run_pytest([*selection, *expanded])
    if options.postgresql:
        return run_pytest(
            [*POSTGRESQL_TESTS, "-m", "database", *selection, *PARALLEL_OPTIONS, *pytest_arguments]
        )
    if options.selection is None:
        return run_quick_tests(pytest_arguments)
    return run_pytest([*selection, *PARALLEL_OPTIONS, *pytest_arguments])


def install_programs() -> list[programs.Program]:
    """Install what the slow tests need. Return the programs that are still missing."""
    frontend.install_packages(frontend.OIDC_PROVIDER)
    return programs.install(programs.PROGRAMS.values())


def selects_files(arguments: list[str]) -> bool:
    """Whether the arguments name what to test, such as `tests/js` or `tests/test_x.py::test_y`."""
    return any(
        "/" in argument or argument.endswith(".py")
        for previous, argument in pairwise(["", *arguments])
        if not argument.startswith("-") and previous not in OPTIONS_WITH_A_PATH
    )


def run_pytest(arguments: list[str]) -> int:
    """Run pytest in this process, say what it has skipped, and return its exit code."""
    skips = SkipReporter()
    exit_code = pytest.main(arguments, plugins=[skips, FolderTimer()])
    skips.print_summary()
    return int(exit_code)


def run_quick_tests(arguments: list[str]) -> int:
    """Run the tests that are not marked `slow`, and return the exit code."""
    print("Running the quick tests, which take up to five minutes on two cores …", flush=True)
    exit_code = run_pytest([*QUICK_OPTIONS, *PARALLEL_OPTIONS, *arguments])
    print(
        f"For browsers, PostgreSQL, every lesson and lint: {PROGRAM} test --all. "
        f"Before a release: {PROGRAM} test --exhaustive"
    )
    return exit_code


def run_everything(arguments: list[str]) -> int:
    """Run lint, the tests on SQLite, and those on PostgreSQL side by side. Returns the exit code."""
    started_at = time.monotonic()
    environment = dict(os.environ)  # before the settings of the tests change it
    skips = SkipReporter()
    with ExitStack() as stack:

        def start(*command: str) -> tuple[subprocess.Popen[bytes], IO[str]]:
            output = stack.enter_context(TemporaryFile("w+", encoding="utf-8"))
            process = subprocess.Popen(
                [sys.executable, "manage.py", *command], env=environment, stdout=output
            )
            return stack.enter_context(process), output

        # Lint uses the cores while the installation waits for the network and the disk.
        others = {"lint": start("lint")}
        has_postgresql = programs.POSTGRESQL not in install_programs()
        if has_postgresql:
            others["the tests on PostgreSQL"] = start(*POSTGRESQL_COMMAND)
        exit_codes = {"the tests on SQLite": int(pytest.main(arguments, plugins=[skips, FolderTimer()]))}
        if exit_codes["the tests on SQLite"] == pytest.ExitCode.INTERRUPTED:
            return int(pytest.ExitCode.INTERRUPTED)
        for name, (process, output) in others.items():
            exit_codes[name] = process.wait()
            output.seek(0)
            print(f"── Output of {name}\n{output.read()}", end="")
    failed = [name for name, exit_code in exit_codes.items() if exit_code]
    minutes = (time.monotonic() - started_at) / 60
    print(f"Failed: {', '.join(failed)}." if failed else f"Passed in {minutes:.1f} minutes.")
    skips.print_summary("" if has_postgresql else " and the second run on PostgreSQL")
    return 1 if failed else 0


def expand_source_path(argument: str) -> list[str]:
    """Return `argument`, or the tests of the source that it names. Exits if there are none."""
    path = Path(argument).resolve()
    is_source = path.is_relative_to(ROOT) and not path.is_relative_to(ROOT / "tests")
    if "/" not in argument or not path.exists() or not is_source:
        return [argument]
    source = path.relative_to(ROOT)
    tests = find_tests(source)
    while not tests and len(source.parts) > 1:  # a view has no test of its own, but its package has
        source = source.parent
        tests = find_tests(source)
    if not tests:
        sys.exit(f"No test mirrors or imports {argument}.")
    return tests


def find_tests(source: Path) -> list[str]:
    """Return the tests and stories at the mirrored path, and the test files that import the source. All paths
    are relative to the root of the project."""
    module = ".".join(part for part in source.with_suffix("").parts if part != "__init__")
    test_paths = {path for path in list_mirror_paths(source) if (ROOT / path).exists()}
    for path in sorted((ROOT / "tests").rglob("test_*.py")):
        if any(name == module or name.startswith(f"{module}.") for name in read_imports(path)):
            test_paths.add(path.relative_to(ROOT))
    stories = (ROOT / "tests" / "stories" / source.parent.name).glob(f"{source.stem}.story")
    outermost_paths = [str(path) for path in test_paths if not test_paths.intersection(path.parents)]
    return [*sorted(outermost_paths), *(f"{STORY_TEST}[{path.stem}]" for path in stories)]


def list_mirror_paths(source: Path) -> tuple[Path, ...]:
    """Return where the tests of a source file or folder are, if it has any of its own."""
    parts = source.parts[1:] if source.parts[0] == "k8sarch" else source.parts
    folder = Path("tests", *parts[:-1])
    return folder / f"test_{source.stem}.py", folder / source.stem


@cache
def read_imports(path: Path) -> set[str]:
    """Return the full names of what a file imports."""
    names = set()
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module:
            names |= {f"{node.module}.{alias.name}" for alias in node.names}
    return names
