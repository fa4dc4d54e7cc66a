"""A database of commit 05e1644a keeps its data, and one that this release cannot use stays unchanged."""

import json
import sqlite3
import zlib
from collections.abc import Iterator
from contextlib import closing
from importlib import import_module
from pathlib import Path

import pytest
from django.core.management import call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from k8sarch.cli.backup import DATABASE
from k8sarch.database import schema
from tests.support.servers import manage

OLD_SCHEMA = Path(__file__).parent / "schema_05e1644a.sql"
RENAMED_TABLES = {"courses_deed": "courses_learneraction", "courses_mockexam": "courses_sitting"}
RENAMED_COLUMNS = {
    **import_module("courses.migrations.0002_convert_old_tables").COLUMNS,
    **import_module("k8sarch.sandbox.migrations.0002_convert_old_tables").COLUMNS,
    "gateway_clientkey": {"expires": "expires_at"},
}
REMOVED_TABLES = {"courses_board", "courses_sessionframe", "sandbox_scheduledfaultrecord"}
REMOVED_COLUMNS = {
    "courses_classfault": {"at", "event", "shown", "shows_curves"},
    "courses_classroom": {"door_shown", "is_paused", "pace", "plan", "plan_step"},
    "courses_faultoutcome": {"arrived", "events"},
    "sandbox_sandboxrecord": {"halted", "held", "read_only"},
}
# By type of column. All keys of a type are equal, so every foreign key finds its row.
VALUES = {
    "char": "a" * 32,
    "varchar": "a" * 32,
    "text": "{}",
    "blob": b"x",
    "datetime": "2026-01-01 09:00:00",
}
OLD_JSON = [
    ("courses_certificate", "content"),
    ("courses_chainattempt", "cards"),
    ("courses_mastery", "judged"),
    ("courses_prediction", "measured"),
    ("courses_taskpass", "judged"),
    ("sandbox_branchrecord", "bands"),
    ("sandbox_moment", "outcome"),
]
OLD_MOMENT = zlib.compress(b'{"projection": {"tables": {"price": {"a": {"says": "x"}}}}}')
OLD_BLOCKS = {
    "tour": {"is_done": True},
    "point-a": {"is_done": False},
    "challenge-a": {"is_done": True, "best": {"score": 80}},
    "challenge-b": {"is_done": True, "done_at": "then", "records": [["then", 70]]},
}
OLD_VALUES = {
    **dict.fromkeys(OLD_JSON, '{"z": [{"says": "says"}], "a": 1}'),
    ("courses_chainattempt", "finished"): None,
    ("courses_classfault", "at"): 40_000_000,
    ("courses_classroom", "held_before"): 2,
    ("courses_classroom", "lesson"): "6.1",
    ("courses_faultoutcome", "state"): "waiting",
    ("courses_offer", "kind"): "pointer",
    ("courses_lessonprogress", "blocks"): json.dumps(OLD_BLOCKS),
    ("courses_lessonprogress", "finished"): "2026-02-02 09:00:00",
    ("courses_taskpass", "passed"): "2026-03-03 09:00:00",
    ("django_content_type", "app_label"): "homes",
    ("sandbox_moment", "shown"): OLD_MOMENT,
    ("sandbox_moment", "size"): len(OLD_MOMENT) + 5,
}
DIE_WHILE_RECORDING = """
import os
from django.core.management import call_command
from django.db import connection

def die(execute, sql, values, *rest):
    if "0020_changed_predictions" in (values or ()):
        os._exit(9)
    return execute(sql, values, *rest)

with connection.execute_wrapper(die):
    call_command("migrate")
"""


def list_tables(database: sqlite3.Connection) -> list[str]:
    query = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
    return [name for (name,) in database.execute(query)]


def create_old_database(database: sqlite3.Connection) -> dict[str, dict[str, object]]:
    """Create the tables of commit 05e1644a with one row in each. Return these rows by table."""
    database.executescript(f"BEGIN; {OLD_SCHEMA.read_text()}")
    rows = {}
    for table in list_tables(database):
        if table == "django_migrations" or table.startswith("homes_"):
            continue
        row = {}
        for column, kind in database.execute("SELECT name, lower(type) FROM pragma_table_info(?)", [table]):
            row[column] = OLD_VALUES.get((table, column), VALUES.get(kind.partition("(")[0], 1))
        database.execute(f"INSERT INTO {table} VALUES ({', '.join('?' * len(row))})", list(row.values()))
        rows[table] = row
    database.commit()
    return rows


@pytest.fixture(scope="module")
def upgrade(tmp_path_factory) -> Iterator[tuple[dict[str, dict[str, object]], sqlite3.Connection]]:
    """The rows of a database of commit 05e1644a, and that database after `migrate`."""
    data = tmp_path_factory.mktemp("upgrade")
    with closing(sqlite3.connect(data / DATABASE)) as database:
        rows = create_old_database(database)
    result = manage(data, "migrate", "--skip-checks")
    assert result.returncode == 0, result.stderr
    with closing(sqlite3.connect(data / DATABASE)) as database:
        yield rows, database


def read(database: sqlite3.Connection, table: str, column: str):
    return database.execute(f"SELECT {column} FROM {table} ORDER BY rowid").fetchone()[0]


@pytest.mark.slow
class TestUpgrade:
    @pytest.mark.django_db
    def test_columns_are_those_of_a_new_database(self, upgrade):
        _rows, database = upgrade

        assert set(list_tables(database)) == set(connection.introspection.table_names())
        for table in list_tables(database):
            query = f"SELECT * FROM {table} LIMIT 0"
            with connection.cursor() as cursor:
                cursor.execute(query)
                expected = {column[0] for column in cursor.description}
            assert {column[0] for column in database.execute(query).description} == expected

    def test_other_values_stay(self, upgrade):
        rows, database = upgrade

        for old_table in rows.keys() - REMOVED_TABLES:
            table = RENAMED_TABLES.get(old_table, old_table)
            for column, before in rows[old_table].items():
                if column not in REMOVED_COLUMNS.get(table, ()) and (table, column) not in OLD_VALUES:
                    name = RENAMED_COLUMNS.get(table, {}).get(column, column)
                    assert read(database, table, f"`{name}`") == before, (table, column)

    def test_live_class_gets_the_current_form(self, upgrade):
        _rows, database = upgrade

        assert read(database, "courses_faultoutcome", "at") == 40_000_000
        assert read(database, "courses_faultoutcome", "state") == "refused"
        assert read(database, "courses_offer", "kind") == "message"
        assert read(database, "courses_classroom", "lesson") == "", "its session has ended"
        assert read(database, "courses_classroom", "held_before") is None

    def test_json_keys_are_renamed(self, upgrade):
        _rows, database = upgrade

        for table, column in OLD_JSON:
            assert read(database, table, column) == '{"z": [{"message": "says"}], "a": 1}', table

    def test_moment_gets_the_current_form(self, upgrade):
        _rows, database = upgrade
        shown = read(database, "sandbox_moment", "shown")

        assert json.loads(zlib.decompress(shown)) == {
            "projection": {"tables": {"metrics": {"a": {"message": "x"}}}},
            "scene": ["cluster", ""],
            "scenes": {},
            "picture": "",
        }
        assert read(database, "sandbox_moment", "size") == len(shown) + 5

    def test_finished_work_gets_a_time(self, upgrade):
        _rows, database = upgrade
        finished = "2026-02-02T09:00:00+00:00"

        assert read(database, "courses_chainattempt", "finished_at") == "2026-03-03 09:00:00"
        assert json.loads(read(database, "courses_lessonprogress", "blocks")) == OLD_BLOCKS | {
            "tour": {"is_done": True, "done_at": finished},
            "challenge-a": OLD_BLOCKS["challenge-a"] | {"done_at": finished, "records": [[finished, 80]]},
        }

    def test_content_types_follow_the_label_of_their_app(self, upgrade):
        _rows, database = upgrade

        assert read(database, "django_content_type", "app_label") == "sharding"


@pytest.mark.slow
def test_interrupted_first_migration_leaves_no_tables(tmp_path):
    result = manage(tmp_path, "shell", "--no-imports", "-c", DIE_WHILE_RECORDING)

    assert result.returncode == 9, result.stderr
    with closing(sqlite3.connect(tmp_path / DATABASE)) as database:
        assert list_tables(database) == []


@pytest.mark.django_db
@pytest.mark.parametrize(
    "migrate", [schema.has_pending_migrations, lambda: call_command("migrate")], ids=["up", "migrate"]
)
def test_older_database_is_refused(migrate):
    MigrationRecorder(connection).record_unapplied("courses", "0044_reopenings")
    applied = schema.load_applied_migrations()

    with pytest.raises(SystemExit, match="Nothing was changed. Upgrade it with commit 05e1644a first"):
        migrate()

    assert schema.load_applied_migrations() == applied


@pytest.mark.django_db
def test_pending_migration_is_noticed():
    assert not schema.has_pending_migrations()
    assert schema.is_current(schema.load_applied_migrations())

    MigrationRecorder(connection).record_unapplied("gateway", "0002_convert_old_tables")

    assert schema.has_pending_migrations()
    assert not schema.is_current(schema.load_applied_migrations())


@pytest.mark.django_db
def test_no_migration_is_missing():
    call_command("makemigrations", check=True, dry_run=True, verbosity=0)
