"""Keeps checkpoints in PostgreSQL, where the process that takes a class over finds them.

It has the methods of a `Folder` as functions.
"""

from contextlib import suppress
from uuid import UUID

from django.db import IntegrityError, connection, transaction
from django.db.models import Sum, Window

from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.models import CheckpointRecord

SAVE = (
    "INSERT INTO sandbox_checkpointrecord (sandbox_id, content, size, written_at) VALUES (%s, %b, %s, now()) "
    "ON CONFLICT (sandbox_id) DO UPDATE SET content = excluded.content, size = excluded.size, "
    "written_at = now()"
)
CONTENT = Prepared(lambda sandbox: CheckpointRecord.objects.filter(pk=sandbox).values_list("content"))


def read(sandbox_id: UUID) -> bytes:
    return next((bytes(content) for (content,) in CONTENT.rows(sandbox=sandbox_id)), b"")


def save(sandbox_id: UUID, content: bytes) -> None:
    import psycopg  # slow to import, and a server on SQLite does not need it

    # IntegrityError: the sandbox was deleted in the meantime
    with suppress(IntegrityError), transaction.atomic(), connection.wrap_database_errors:
        # Django's cursor would put the content into the statement, as hexadecimal text.
        psycopg.Cursor(connection.connection).execute(SAVE, [sandbox_id, content, len(content)])


def remove(sandbox_ids: list[UUID]) -> None:
    CheckpointRecord.objects.filter(pk__in=sandbox_ids).delete()


def remove_surplus(bytes_max: int) -> None:
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1 FROM sandbox_checkpointrecord HAVING sum(size) > %s", [bytes_max])
        if cursor.fetchone() is None:
            return
    rows = CheckpointRecord.objects.annotate(with_later_ones=Window(Sum("size"), order_by="-written_at"))
    remove(list(rows.filter(with_later_ones__gt=bytes_max).values_list("pk", flat=True)))
