"""Writes the files that are generated from the protocol. With `--check`, reports those that are outdated."""

import sys

from k8sarch.paths import PROGRAM, ROOT
from k8sarch.sandbox.protocol.reference import generate_reference
from k8sarch.sandbox.protocol.typescript import generate_declarations

GENERATORS = {
    "static/js/shared/protocol.d.ts": generate_declarations,
    "docs/reference/protocol.md": generate_reference,
}


def main(arguments: list[str]) -> int:
    """Return the exit status."""
    status = 0
    for name, generate in GENERATORS.items():
        path, text = ROOT / name, generate()
        if "--check" not in arguments:
            path.write_text(text, encoding="utf-8")
        elif path.read_text(encoding="utf-8") != text:
            print(f"{name} is out of date. Run `{PROGRAM} lint --fix protocol`.")
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
