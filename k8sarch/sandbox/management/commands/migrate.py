"""Django's `migrate`, which refuses a database that is too old, and prepares a new one in one transaction."""

from typing import Any

from django.core.management.commands import migrate
from django.db import connection, transaction

from k8sarch.database import schema


class Command(migrate.Command):
    def handle(self, *args: Any, **options: Any) -> None:
        applied = schema.load_applied_migrations()
        schema.refuse_older_database(applied)
        if not schema.is_new(applied):
            super().handle(*args, **options)
            return
        # Django records a first migration after it has committed its tables, one replaced migration at a
        # time. An interruption there would leave a database that looks too old.
        with connection.constraint_checks_disabled(), transaction.atomic():
            super().handle(*args, **options)
