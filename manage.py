#!/usr/bin/env python3
"""Runs Django's commands and those of `k8sarch.cli`: `python3 manage.py up`, `python3 manage.py test` and
others.

It needs only Python itself. Commands run in a virtual environment with their packages, which is created if
necessary.
"""

import sys

if sys.version_info < (3, 11):  # noqa: UP036 -- this file, unlike the others, is read by older ones too
    sys.exit(
        "k8sarch needs Python 3.11 or newer and this is {}.{}; install one (macOS: brew install python; "
        "Debian, Ubuntu: apt install python3; else python.org), then type: python3.11 manage.py {}".format(
            sys.version_info[0], sys.version_info[1], " ".join(sys.argv[1:])
        )
    )

from k8sarch.cli import main  # noqa: E402

if __name__ == "__main__":
    sys.exit(main(use_venv=True))
