"""`manage.py seed_demo`: create the demo instructor, and on a new site the demo class. It prints them as
JSON. Running it again changes nothing.
"""

import json
from typing import Any

from django.core.management.base import BaseCommand, CommandParser

from courses.rehearsal import demo_term


class Command(BaseCommand):
    help = "Create the demo instructor, and on a new site the demo class. Print them as JSON."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--empty-demo", action="store_true", help="leave the demo class empty")

    def handle(self, *args: object, **options: Any) -> None:
        login = demo_term.seed(has_term=not options["empty_demo"])
        demo_term.fill()
        self.stdout.write(json.dumps(login))
