"""Runs Django's own commands, and those of our apps (`simulate`, `runcluster`, `seed_demo`, …)."""

import os
import sys

from k8sarch.cli import COMMANDS
from k8sarch.paths import PROGRAM


def run(arguments: list[str]) -> int:
    """Run the Django command in `arguments`; `help` also lists our own commands."""
    if arguments[:1] == ["runserver"]:
        sys.exit(f"runserver does not support WebSockets; type: {PROGRAM} up")
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "k8sarch.settings")
    from django.core.management import execute_from_command_line
    from django.db import OperationalError

    if arguments in (["help"], ["--help"]):
        for name, command in COMMANDS.items():
            print(f"{name:10} {command.description}")
        print(flush=True)
    try:
        execute_from_command_line([PROGRAM, *arguments])
    except OperationalError as error:
        if "--traceback" in arguments:
            raise
        from django.conf import settings

        if settings.IS_SHARDED:
            sys.exit(f"PostgreSQL (DATABASE_URL) cannot be used: {str(error).splitlines()[0]}")
        sys.exit(
            f"The database in {settings.DATA_DIR} cannot be used: {error}. Check that this is the right data "
            "folder (K8SARCH_DATA), that the server ran since the last upgrade, and that you are its user."
        )
    return 0
