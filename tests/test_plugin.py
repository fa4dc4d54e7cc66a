"""Where CI runs, a skip is a failure; elsewhere it is a skip."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.servers import ROOT

pytestmark = pytest.mark.slow

MODULES = {
    "in_a_test": "import pytest\ndef test_it(): pytest.skip('no browser')\n",
    "in_a_fixture": (
        "import pytest\n@pytest.fixture\ndef web(): pytest.skip('no browser')\ndef test_it(web): pass\n"
    ),
    "of_a_module": "import pytest\npytest.skip('no browser', allow_module_level=True)\n",
    "expected": "import pytest\n@pytest.mark.xfail\ndef test_it(): assert False\n",
}


def outcome(folder: Path, **variables: str) -> subprocess.CompletedProcess[str]:
    """What pytest says about MODULES under our rule."""
    for name, source in MODULES.items():
        (folder / f"test_{name}.py").write_text(source)
    (folder / "pytest.ini").write_text("[pytest]\naddopts = --continue-on-collection-errors -rfEsx\n")
    environ = {name: value for name, value in os.environ.items() if name != "CI" and "PYTEST" not in name}
    return subprocess.run(
        [
            sys.executable,
            "-m",
            "pytest",
            "-p",
            "tests.conftest",
            "-c",
            str(folder / "pytest.ini"),
            str(folder),
        ],
        cwd=ROOT,
        env={**environ, **variables},
        capture_output=True,
        text=True,
        timeout=60,
    )


def test_a_skip_fails_in_ci_with_its_reason_and_an_expected_failure_does_not(tmp_path):
    said = outcome(tmp_path, CI="true").stdout
    failed = set(re.findall(r"test_(\w+)\.py\S*: .*no browser \(in CI a skip is a failure\)", said))

    assert failed == MODULES.keys() - {"expected"}, said
    assert "1 failed, 1 xfailed, 2 errors" in said, said


def test_a_skip_is_a_skip_elsewhere(tmp_path):
    ended = outcome(tmp_path)

    assert ended.returncode == 0 and "3 skipped, 1 xfailed" in ended.stdout, ended.stdout
