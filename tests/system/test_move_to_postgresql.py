"""`move_to_postgresql` copies every row of every table, or nothing."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from uuid import uuid4

import pytest
from django.apps import apps
from django.conf import settings
from django.db import connection, models, transaction

from k8sarch.cli import backup
from tests.support.servers import manage
from tests.support.services import PostgreSQL

pytestmark = [pytest.mark.needs("PostgreSQL"), pytest.mark.django_db(transaction=True)]

# Prints all rows as Django reads them, on either database.
ALL_ROWS = """
from django.apps import apps
for model in apps.get_models(include_auto_created=True):
    for row in sorted(model._base_manager.values_list("pk", *[each.attname for each in model._meta.fields])):
        print(model._meta.db_table, [bytes(each) if isinstance(each, memoryview) else each for each in row])
"""
AWKWARD = "\\N\t'\"é\n🙂"
VALUES = {
    models.GenericIPAddressField: "2001:db8::1",
    models.JSONField: {"z": [1.5, None], "a": AWKWARD, "message": 2**60},  # the order of keys matters
    models.BinaryField: bytes(range(256)),
    models.BooleanField: True,
    models.DateTimeField: datetime(2026, 3, 29, 1, 30, 0, 123456, tzinfo=UTC),
    models.DateField: datetime(2026, 3, 29, tzinfo=UTC).date(),
    models.DurationField: timedelta(days=1, microseconds=5),
    models.BigIntegerField: 2**53 + 1,
    models.IntegerField: 3,
    models.FloatField: 0.1 + 0.2,
    models.DecimalField: Decimal("7.67"),
}


def a_row(model: type[models.Model]) -> models.Model:
    """A row of the model. If it has none, one is made with an awkward value in each field."""
    if (row := model._base_manager.first()) is not None:
        return row
    values = {}
    for field in model._meta.fields:
        if field.is_relation:
            values[field.name] = None if field.related_model is model else a_row(field.related_model)
        elif isinstance(field, models.UUIDField):
            values[field.name] = uuid4()
        elif not field.auto_created:
            known = (value for kind, value in VALUES.items() if isinstance(field, kind))
            values[field.name] = next(known, AWKWARD[: field.max_length])
    return model._base_manager.bulk_create([model(**values)])[0]


@pytest.fixture
def old_data(tmp_path) -> Path:
    """A data folder in which no table is empty."""
    with transaction.atomic():
        for model in apps.get_models(include_auto_created=True):
            a_row(model)
    apps.get_model("auth", "Group").objects.create(pk=41, name="deleted").delete()
    backup.copy_database(connection.settings_dict["NAME"], tmp_path / backup.DATABASE)
    (tmp_path / backup.SECRET_KEY).write_text(settings.SECRET_KEY)
    return tmp_path


@pytest.fixture
def postgresql(tmp_path) -> Iterator[PostgreSQL]:
    server = PostgreSQL(tmp_path / "postgresql.log").start()
    yield server
    server.remove()


def set_line(data: Path, line: str) -> None:
    with closing(sqlite3.connect(data / backup.DATABASE)) as database, database:
        database.execute("UPDATE sandbox_tapeline SET line = ?", [line])


def test_all_rows_arrive_or_none(old_data, postgresql):
    target = {"DATABASE_URL": postgresql.url, "K8SARCH_SECRET_KEY": settings.SECRET_KEY}

    other_key = manage(old_data, "move_to_postgresql", **{**target, "K8SARCH_SECRET_KEY": "x" * 60})
    set_line(old_data, "PostgreSQL cannot store \0")
    failed = manage(old_data, "move_to_postgresql", **target)
    set_line(old_data, AWKWARD * 100_000)
    moved = manage(old_data, "move_to_postgresql", **target)  # it would refuse anything that was left
    again = manage(old_data, "move_to_postgresql", **target)

    assert other_key.returncode == 1 and "K8SARCH_SECRET_KEY" in other_key.stderr
    assert failed.returncode == 1 and "the row of sandbox_tapeline" in failed.stderr, failed.stderr
    assert (moved.returncode, moved.stderr) == (0, "")
    assert again.returncode == 1 and "has data" in again.stderr
    before, after = (
        manage(old_data, "shell", "-v0", "-c", ALL_ROWS, **environment).stdout.splitlines()
        for environment in ({}, target)
    )
    tables = set(connection.introspection.table_names()) - {"django_migrations"}
    assert {line.partition(" ")[0] for line in before} == tables
    assert [line[:300] for line in set(before) ^ set(after)] == [] and len(before) == len(after)
    assert postgresql.rows("INSERT INTO auth_group (name) VALUES ('new') RETURNING id") == [(42,)]
