"""Runs the JavaScript tests (`npm test`) as part of the suite."""

import subprocess
from pathlib import Path

from k8sarch import frontend

HERE = Path(__file__).parent
FILES = sorted(HERE.glob("*.test.js"))


def test_javascript_tests_pass():
    result = subprocess.run(frontend.node("--test", *map(str, FILES)), capture_output=True, encoding="utf-8")

    assert FILES and result.returncode == 0, result.stdout + result.stderr


def test_every_file_with_javascript_tests_is_run():
    scripts = [path for path in HERE.parent.rglob("*.*js") if "node_modules" not in path.parts]

    assert {path for path in scripts if "'node:test'" in path.read_text(encoding="utf-8")} <= set(FILES)
