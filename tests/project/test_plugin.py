"""Which tests may be skipped or repeated: see support/plugin.py."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.servers import ROOT
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.slow

SKIPS = {
    "in_a_test": "def test_it(): pytest.skip('no browser')",
    "in_a_fixture": "@pytest.fixture\ndef web(): pytest.skip('no browser')\ndef test_it(web): pass",
    "of_a_module": "pytest.skip('no browser', allow_module_level=True)",
    "expected": "@pytest.mark.xfail\ndef test_it(): assert False",
}
FAILS_ONCE = "def test_it(runs=[]):\n    runs.append(1)\n    assert len(runs) > 1"
BROWSER, FLAKY = "@pytest.mark.browser\n", "@pytest.mark.flaky(reason='a known race')\n"


def run_tests(folder: Path, modules: dict[str, str], *options: str, **variables: str):
    """Run `manage.py test` on these modules, with our plugin and our options but without Django."""
    for name, source in modules.items():
        (folder / f"test_{name}.py").write_text(f"import pytest\n{source}\n")
    plugins = ["-p", "no:django", "-p", "no:hypothesispytest", "-p", "tests.support.plugin"]
    options = (*options, "--continue-on-collection-errors", "-c", "pyproject.toml", "-p", "no:cacheprovider")
    inherited = {name: value for name, value in os.environ.items() if name != "CI" and "PYTEST" not in name}
    return subprocess.run(
        [sys.executable, "manage.py", "test", *plugins, *options, f"--rootdir={folder}", str(folder)],
        cwd=ROOT,
        env={**inherited, "K8SARCH_NO_VENV": "1", **variables},
        capture_output=True,
        text=True,
        timeout=TIMEOUT,
    )


def test_skip_fails_in_ci(tmp_path):
    output = run_tests(tmp_path, SKIPS, CI="true").stdout
    failed = set(re.findall(r"test_(\w+)\.py\S*: .*no browser \(in CI a skip is a failure\)", output))

    assert failed == SKIPS.keys() - {"expected"}, output
    assert re.search(r"1 failed, 1 xfailed, .*2 errors", output), output


def test_skip_passes_outside_ci(tmp_path):
    result = run_tests(tmp_path, SKIPS)

    assert result.returncode == 0 and "3 skipped, 1 xfailed" in result.stdout, result.stdout


@pytest.mark.parametrize(("ci", "code"), [("", 0), ("true", 1)])
def test_last_line_names_a_missing_program(tmp_path, ci, code):
    modules = {"needs": "@pytest.mark.needs('Redis')\ndef test_it(): pass\ndef test_other(): pass"}

    result = run_tests(tmp_path, modules, PATH="", CI=ci)

    assert result.returncode == code
    assert result.stdout.splitlines()[-1] == "Not run: 1 test (missing: Redis); install Redis"


def test_only_a_flaky_browser_test_is_repeated(tmp_path):
    modules = {
        "plain": FAILS_ONCE,
        "browser": BROWSER + FAILS_ONCE,
        "flaky_browser": BROWSER + FLAKY + FAILS_ONCE,
        "flaky_plain": FLAKY + FAILS_ONCE,
        "without_reason": BROWSER + "@pytest.mark.flaky\n" + FAILS_ONCE,
        "repeated_often": BROWSER + "@pytest.mark.flaky(reruns=5, reason='a race')\n" + FAILS_ONCE,
    }

    result = run_tests(tmp_path, modules)

    failed = set(re.findall(r"^(?:FAILED|ERROR) \S*test_(\w+)\.py", result.stdout, re.MULTILINE))
    assert result.returncode == 1
    assert failed == modules.keys() - {"flaky_browser"}, result.stdout
    assert re.search(r"^RERUN \S*test_flaky_browser\.py::test_it", result.stdout, re.MULTILINE)


def test_repeating_all_tests_is_refused(tmp_path):
    result = run_tests(tmp_path, {"plain": FAILS_ONCE}, "--reruns=1")

    assert result.returncode == pytest.ExitCode.USAGE_ERROR
