"""`lint`: checks the style and the types of Python and JavaScript, the import rules, the format of CSS and
templates, the documentation, and the files that are generated from the protocol.

    python3 manage.py lint             all checks, at the same time
    python3 manage.py lint mypy tsc    only these
    python3 manage.py lint --fix       generate and format the files first, and apply ruff's safe fixes
"""

import argparse
import subprocess
import sys
from tempfile import TemporaryDirectory

from k8sarch import frontend
from k8sarch.paths import PROGRAM, ROOT

RUFF = [sys.executable, "-m", "ruff"]
DJLINT = [sys.executable, "-m", "djlint"]
MYPY = [sys.executable, "-m", "mypy"]
SPHINX = [sys.executable, "-m", "sphinx"]
IMPORT_LINTER_SCRIPT = (
    "from importlinter.cli import lint_imports_command; lint_imports_command(prog_name='lint-imports')"
)
PRETTIER = frontend.node(
    "node_modules/prettier/bin/prettier.cjs", "--log-level=warn", "{static,tests}/**/*.{css,js,ts}", "*.js"
)
PROTOCOL = [sys.executable, "-m", "k8sarch.sandbox.protocol"]
FIX_COMMANDS = {  # by the name of the check
    "ruff": [*RUFF, "check", "--quiet", "--fix-only", "."],
    "format": [*RUFF, "format", "--quiet", "."],
    "protocol": PROTOCOL,
    "prettier": [*PRETTIER, "--write"],
    "djlint": [*DJLINT, "--quiet", "--reformat", "templates"],
}


def build_checks(docs_output: str) -> dict[str, list[str]]:
    """Return the command line of each check. Sphinx writes into the folder `docs_output`."""
    return {
        "ruff": [*RUFF, "check", "."],
        "format": [*RUFF, "format", "--check", "."],
        "import-linter": [sys.executable, "-c", IMPORT_LINTER_SCRIPT],
        "js-layers": [sys.executable, "-m", "k8sarch.cli.js_layers"],
        "mypy": MYPY,
        "protocol": [*PROTOCOL, "--check"],
        "prettier": [*PRETTIER, "--check"],
        "tsc": frontend.npm("run", "--silent", "typecheck"),
        "djlint": [*DJLINT, "--lint", "--check", "templates"],
        "sphinx": [*SPHINX, "--quiet", "--fail-on-warning", "docs", docs_output],
    }


def run(arguments: list[str]) -> int:
    """Run the checks that `arguments` name, or all of them. Return 0 if they pass, and 1 otherwise."""
    parser = argparse.ArgumentParser(prog=f"{PROGRAM} lint", description="Check the project.")
    known_names = list(build_checks(docs_output=""))
    parser.add_argument("names", nargs="*", metavar="CHECK", help=f"{', '.join(known_names)} (default: all)")
    parser.add_argument("--fix", action="store_true", help="format the files first")
    options = parser.parse_args(arguments)
    if unknown := [name for name in options.names if name not in known_names]:
        parser.error(f"there is no check {unknown[0]!r}")
    frontend.install_packages(with_linters=True)
    names = options.names or known_names
    for name, command in FIX_COMMANDS.items():
        if options.fix and name in names:
            subprocess.run(command, cwd=ROOT)
    with TemporaryDirectory(prefix="k8sarch-docs-") as folder:
        commands = build_checks(folder)
        failed = _run_all({name: commands[name] for name in names})
    print(f"Not clean: {', '.join(failed)}" if failed else "Clean.")
    return 1 if failed else 0


def _run_all(commands: dict[str, list[str]]) -> list[str]:
    """Run the commands at the same time, print their output in order, and return the names of those that
    failed."""
    processes = {
        name: subprocess.Popen(
            command, cwd=ROOT, env=frontend.environment(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT
        )
        for name, command in commands.items()
    }
    for name, process in processes.items():
        print(f"── {name}", flush=True)
        output, _ = process.communicate()
        sys.stdout.buffer.write(output)
        sys.stdout.flush()
    return [name for name, process in processes.items() if process.returncode]
