"""A database of the oldest supported commit keeps its data, and an older one stays unchanged."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from django.core.management import call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from k8sarch.cli.backup import DATABASE, SECRET_KEY
from k8sarch.database import schema
from tests.support.servers import manage

OLDEST_SCHEMA = Path(__file__).parent / "oldest_schema.sql"
REFUSAL = f"too old for this release. Nothing was changed. Upgrade it with commit {schema.OLDEST_COMMIT}"
# By type of column. All keys of a type are equal, so every foreign key finds its row.
VALUES = {
    "char": "a" * 32,
    "varchar": "a" * 32,
    "text": "{}",
    "blob": b"x",
    "datetime": "2026-01-01 09:00:00",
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

Rows = dict[str, dict[str, object]]  # one row of each table, by column


def list_tables(database: sqlite3.Connection) -> list[str]:
    query = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
    return [name for (name,) in database.execute(query)]


def create_oldest_database(data: Path) -> Rows:
    """Create the tables of the oldest supported commit with one row in each, and return these rows."""
    rows = {}
    with closing(sqlite3.connect(data / DATABASE)) as database, database:
        database.executescript(f"PRAGMA journal_mode=WAL; BEGIN; {OLDEST_SCHEMA.read_text()}")
        for table in set(list_tables(database)) - {"django_migrations"}:
            columns = database.execute("SELECT name, lower(type) FROM pragma_table_info(?)", [table])
            row = {column: VALUES.get(kind.partition("(")[0], 1) for column, kind in columns}
            database.execute(f"INSERT INTO {table} VALUES ({', '.join('?' * len(row))})", list(row.values()))
            rows[table] = row
    return rows


def read_files(data: Path) -> dict[str, bytes]:
    return {name: (data / name).read_bytes() for name in (DATABASE, SECRET_KEY)}


@pytest.fixture(scope="module")
def upgrade(tmp_path_factory) -> Iterator[tuple[Rows, sqlite3.Connection]]:
    """The rows of a database of the oldest supported commit, and that database after `migrate`."""
    data = tmp_path_factory.mktemp("upgrade")
    rows = create_oldest_database(data)
    result = manage(data, "migrate", "--skip-checks")
    assert result.returncode == 0, result.stderr
    with closing(sqlite3.connect(data / DATABASE)) as database:
        yield rows, database


@pytest.fixture
def older_data(tmp_path) -> Path:
    """A data folder that lacks one migration of the oldest supported commit."""
    data = tmp_path / "older"
    data.mkdir()
    create_oldest_database(data)
    with closing(sqlite3.connect(data / DATABASE)) as database, database:
        database.execute("DELETE FROM django_migrations WHERE name = '0011_exam_clocks'")
    (data / SECRET_KEY).write_text("older" * 12)
    return data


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

    def test_remaining_columns_keep_their_values(self, upgrade):
        rows, database = upgrade

        for table in rows.keys() & list_tables(database):
            cursor = database.execute(f"SELECT * FROM {table} ORDER BY rowid")
            after = dict(zip([column[0] for column in cursor.description], cursor.fetchone(), strict=True))
            for column in after.keys() & rows[table].keys():
                assert after[column] == rows[table][column], (table, column)

    def test_no_migration_looks_like_one_of_a_later_release(self, upgrade):
        _rows, database = upgrade
        applied = set(database.execute("SELECT app, name FROM django_migrations"))

        assert schema.find_unknown_migrations(applied) == set()


@pytest.mark.slow
def test_interrupted_first_migration_leaves_no_tables(tmp_path):
    result = manage(tmp_path, "shell", "--no-imports", "-c", DIE_WHILE_RECORDING)

    assert result.returncode == 9, result.stderr
    with closing(sqlite3.connect(tmp_path / DATABASE)) as database:
        assert list_tables(database) == []


@pytest.mark.slow
@pytest.mark.parametrize("command", ["up --port 0", "migrate"])
def test_older_data_folder_is_refused_unchanged(older_data, command):
    before = read_files(older_data)

    result = manage(older_data, *command.split())

    assert result.returncode == 1 and REFUSAL in result.stderr, result.stderr
    assert read_files(older_data) == before


@pytest.mark.slow
def test_older_backup_is_not_restored(older_data, tmp_path):
    file, data = tmp_path / "older.zip", tmp_path / "data"
    assert manage(older_data, "backup", str(file)).returncode == 0
    data.mkdir()
    create_oldest_database(data)
    (data / SECRET_KEY).write_text("newer" * 12)
    before = read_files(data), file.read_bytes()

    result = manage(data, "restore", str(file))

    assert result.returncode == 1 and REFUSAL in result.stderr, result.stderr
    assert (read_files(data), file.read_bytes()) == before


@pytest.mark.django_db
@pytest.mark.parametrize(
    "migrate", [schema.has_pending_migrations, lambda: call_command("migrate")], ids=["up", "migrate"]
)
@pytest.mark.parametrize("missing", [("courses", "0044_reopenings"), ("sandbox", "0004_run_copies")], ids=str)
def test_database_that_lacks_a_replaced_migration_is_refused(migrate, missing):
    MigrationRecorder(connection).record_unapplied(*missing)
    applied = schema.load_applied_migrations()

    with pytest.raises(SystemExit, match=REFUSAL):
        migrate()

    assert schema.load_applied_migrations() == applied


@pytest.mark.django_db
def test_pending_migration_is_noticed():
    assert not schema.has_pending_migrations()
    assert schema.is_current(schema.load_applied_migrations())

    MigrationRecorder(connection).record_unapplied("sessions", "0001_initial")

    assert schema.has_pending_migrations()
    assert not schema.is_current(schema.load_applied_migrations())


@pytest.mark.django_db
def test_no_migration_is_missing():
    call_command("makemigrations", check=True, dry_run=True, verbosity=0)
