"""`lint`: checks the style (ruff), the import rules (import-linter), the templates (djlint) and the types
(mypy)."""

import subprocess
import sys

from k8sarch.paths import ROOT

CHECKS = {
    "ruff": ["-m", "ruff", "check", "."],
    "format": ["-m", "ruff", "format", "--check", "."],
    "import-linter": [
        "-c",
        "import sys; from importlinter.cli import lint_imports_command; "
        "sys.argv[0] = 'lint-imports'; lint_imports_command()",
    ],
    "djlint": ["-m", "djlint", "--quiet", "--lint", "templates"],
    "mypy": ["-m", "mypy"],
}


def run(arguments: list[str]) -> int:
    """Run all checks at once, or those named in `arguments`. Returns 0 if they pass."""
    running = {
        name: subprocess.Popen(
            [sys.executable, *CHECKS[name]], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
        )
        for name in arguments or CHECKS
    }
    failed = []
    for name, check in running.items():
        print(f"── {name}", flush=True)
        said, _ = check.communicate()
        sys.stdout.buffer.write(said)
        sys.stdout.flush()
        if check.returncode:
            failed.append(name)
    print(f"Not clean: {', '.join(failed)}" if failed else "Clean.")
    return 1 if failed else 0
