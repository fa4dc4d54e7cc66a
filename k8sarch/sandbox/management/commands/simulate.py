"""`manage.py simulate FILE [--json] [--until 10m]`: the same as `python -m k8sarch.explain`."""

import sys

from django.core.management.base import BaseCommand

from k8sarch.explain.__main__ import main


class Command(BaseCommand):
    help = "Play a scenario, story or tape on virtual time."

    def run_from_argv(self, argv: list[str]) -> None:
        sys.exit(main(argv[2:]))
