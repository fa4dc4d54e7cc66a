"""Every test function has at least one case in CI."""

import ast
import os
import re
import subprocess
import sys
from collections.abc import Iterator

import pytest

from k8sarch.cli.test import POSTGRESQL_COMMAND
from tests.support.servers import ROOT
from tests.support.timeouts import TIMEOUT


def list_commands_of_ci() -> list[tuple[str, ...]]:
    """Return the arguments of `manage.py` for each run of pytest that .ci/run leads to."""
    script = (ROOT / ".ci" / "run").read_text()
    lines = re.findall(r'^"\$python" manage\.py (test[^|\n]*)', script, re.MULTILINE)
    commands = [tuple(line.split()) for line in lines]
    if ("test", "--slow") in commands:
        commands.append(POSTGRESQL_COMMAND)
    return commands


def collect_tests(command: tuple[str, ...]) -> set[str]:
    """Return the IDs of the tests that a command would run, without their parameters."""
    environment = {name: value for name, value in os.environ.items() if "PYTEST" not in name}
    result = subprocess.run(
        [sys.executable, "manage.py", *command, "--collect-only", "-p", "no:cacheprovider"],
        cwd=ROOT,
        env={**environment, "K8SARCH_NO_VENV": "1"},
        capture_output=True,
        text=True,
        timeout=3 * TIMEOUT,
    )
    assert result.returncode == 0, result.stdout[-3000:] + result.stderr
    test_ids = re.findall(r"^tests/[\w/]+\.py(?:::\w+)+", result.stdout, re.MULTILINE)
    return {test_id.removesuffix("::runTest") for test_id in test_ids}  # the only method of a state machine


def find_tests(statements: list[ast.stmt], parent_id: str) -> Iterator[str]:
    """Yield the ID of each test function and each state machine's TestCase in a module or class."""
    for statement in statements:
        match statement:
            case ast.FunctionDef(name) | ast.AsyncFunctionDef(name) if name.startswith("test_"):
                yield f"{parent_id}::{name}"
            case ast.Assign([ast.Name(name)], ast.Attribute(attr="TestCase")):
                yield f"{parent_id}::{name}"
            case ast.ClassDef(name, body=body):
                yield from find_tests(body, f"{parent_id}::{name}")
            case ast.If(body=body, orelse=orelse):
                yield from find_tests(body + orelse, parent_id)


def test_functions_methods_and_state_machines_are_found():
    source = """
def helper(): pass
async def test_function(): pass
class Misnamed:
    def test_method(self): pass
test_machine = Machine.TestCase
if False:
    def test_hidden(): pass
"""

    test_ids = list(find_tests(ast.parse(source).body, "a"))

    assert test_ids == ["a::test_function", "a::Misnamed::test_method", "a::test_machine", "a::test_hidden"]


@pytest.mark.needs("PostgreSQL")
def test_every_test_function_has_a_case_in_ci():
    written = set()
    for path in (ROOT / "tests").rglob("*.py"):
        if "node_modules" not in path.parts:
            module = ast.parse(path.read_text(encoding="utf-8"))
            written.update(find_tests(module.body, path.relative_to(ROOT).as_posix()))

    collected = {test_id for command in list_commands_of_ci() for test_id in collect_tests(command)}

    assert written
    assert written <= collected, "\n".join(["CI does not run these:", *sorted(written - collected)])
