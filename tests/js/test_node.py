"""Runs the JavaScript tests (`npm test`) as part of the suite."""

import subprocess
from pathlib import Path

from k8sarch import frontend


def test_javascript_tests_pass():
    files = sorted(map(str, Path(__file__).parent.glob("*.test.js")))

    result = subprocess.run(frontend.node("--test", *files), capture_output=True, encoding="utf-8")

    assert files and result.returncode == 0, result.stdout + result.stderr
