"""`manage.py seed_demo`: create a demo instructor and a demo class, and print them as JSON. Running it again
changes nothing.
"""

import json
import os
import secrets
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import transaction

from courses.classroom import classes
from courses.errors import Refused
from courses.identity import users
from courses.models import Classroom
from courses.rehearsal import demo_term

CLASS_NAME = "Demo class"
PASSWORD_FILE = "demo-instructor.txt"
"""In the data folder, readable only by its owner. `up` prints the password from it until you delete the file.
"""


class Command(BaseCommand):
    help = "Create a demo instructor and a demo class if they do not exist, and print them as JSON."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--term",
            type=int,
            nargs="?",
            const=30,
            default=0,
            metavar="LEARNERS",
            help="also create a class in the middle of its term, with invented learners (default: 30)",
        )

    def handle(self, *args: object, **options: Any) -> None:
        path = Path(settings.DATA_DIR) / PASSWORD_FILE
        with transaction.atomic():
            instructor, is_new = get_user_model().objects.get_or_create(username=users.DEMO_INSTRUCTOR)
            if is_new:
                password = secrets.token_urlsafe(9)
                instructor.set_password(password)
                instructor.save()
                save_password(path, password)
                users.allow_creating_classes(instructor)
            classroom = Classroom.objects.filter(instructors=instructor).order_by("pk").first()
            classroom = classroom or classes.create(instructor=instructor, name=CLASS_NAME)
        if options["term"] and not instructor.classrooms.filter(name=demo_term.CLASS_NAME).exists():
            try:
                demo_term.create(instructor=instructor, learners=options["term"])
            except Refused as error:
                raise CommandError(str(error)) from error
        result = {
            "instructor": users.DEMO_INSTRUCTOR if instructor.is_active else None,
            "password": path.read_text().strip() if path.exists() else None,
            "class": classroom.name,
            "join_code": classroom.join_code_shown,
        }
        self.stdout.write(json.dumps(result))


def save_password(path: Path, password: str) -> None:
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(descriptor, "w") as file:
        file.write(password + "\n")
