"""`move_to_postgresql [FOLDER]`: copies all rows of a site that used SQLite into PostgreSQL.

Both have the same tables, and store JSON as text. So the rows pass as SQLite has them, one at a time, through
COPY. Either all of them arrive or none. The SQLite database is only read.
"""

import argparse
import os
import sqlite3
import sys
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from typing import Any

from k8sarch.cli import backup, running
from k8sarch.paths import PROGRAM

# `migrate` fills these in a database that nobody has used.
FILLED_BY_MIGRATE = ("django_migrations", "django_content_type", "auth_permission")
NOTHING_COPIED = "Nothing was copied."

DURATION_COLUMNS = (
    "SELECT column_name FROM information_schema.columns WHERE table_name = %s AND data_type = 'interval'"
)


def run(arguments: list[str]) -> int:
    """Copy the site and return 0. After an error, exit without copying anything."""
    parser = argparse.ArgumentParser(
        prog=f"{PROGRAM} move_to_postgresql", description="Copy a site from SQLite to DATABASE_URL."
    )
    parser.add_argument("folder", type=Path, nargs="?", help="the old data folder (default: K8SARCH_DATA)")
    folder = parser.parse_args(arguments).folder
    os.environ["DJANGO_SETTINGS_MODULE"] = "k8sarch.settings"
    import django
    import psycopg

    django.setup()
    from django.conf import settings
    from django.db import DatabaseError

    data_dir: Path = folder or settings.DATA_DIR
    if not settings.IS_SHARDED:
        sys.exit(f"Set DATABASE_URL to the PostgreSQL database. {NOTHING_COPIED}")
    if not (data_dir / backup.DATABASE).exists() or not (data_dir / backup.SECRET_KEY).exists():
        sys.exit(f"There is no k8sarch database in {data_dir}. {NOTHING_COPIED}")
    if (data_dir / backup.SECRET_KEY).read_text() != settings.SECRET_KEY:
        sys.exit(
            f"Set K8SARCH_SECRET_KEY to the content of {data_dir / backup.SECRET_KEY}: "
            f"sessions, personal codes and links depend on it. {NOTHING_COPIED}"
        )
    lock = running.lock_data_dir(data_dir)
    if lock is None:
        sys.exit(f"A server is using {data_dir}. Stop it first. {NOTHING_COPIED}")
    try:
        backup.check_integrity(data_dir / backup.DATABASE)
        with closing(lock), closing(sqlite3.connect(data_dir / backup.DATABASE)) as source:
            source.execute("BEGIN")  # all tables as of one instant
            row_counts = copy_tables(source)
    except sqlite3.DatabaseError as error:
        sys.exit(f"{backup.describe_damage(data_dir, error)} {NOTHING_COPIED}")
    except (DatabaseError, psycopg.Error) as error:
        notes = "".join(f"{note}\n" for note in getattr(error, "__notes__", ()))
        sys.exit(f"PostgreSQL (DATABASE_URL) refused: {error}\n{notes}{NOTHING_COPIED}")
    print(
        f"{sum(row_counts)} rows of {len(row_counts)} tables are in PostgreSQL. {data_dir} was not changed."
    )
    return 0


def copy_tables(source: sqlite3.Connection) -> list[int]:
    """Create the tables in PostgreSQL, fill them, and return the number of rows in each.

    Exits if `source` is of another release, or if PostgreSQL already has data.
    """
    from django.core.management import call_command
    from django.db import connection, transaction

    from k8sarch.database import schema

    applied_migrations = set(source.execute("SELECT app, name FROM django_migrations"))
    schema.refuse_older_database(applied_migrations)
    if not schema.is_current(applied_migrations):
        sys.exit(f"The SQLite database is of another release. Upgrade that site first. {NOTHING_COPIED}")
    check_empty(connection)
    call_command("migrate", verbosity=0, interactive=False)
    names = source.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'")
    tables = [name for (name,) in names]
    quoted_tables = ", ".join(map(connection.ops.quote_name, tables))
    with transaction.atomic(), connection.cursor() as cursor:  # foreign keys are checked at its end
        cursor.execute(f"LOCK TABLE {quoted_tables}")
        check_empty(connection)  # a server may have started meanwhile
        cursor.execute(f"TRUNCATE {quoted_tables}")
        row_counts = [copy_table(source, cursor, table) for table in tables]
        # The IDs of deleted rows must not be used again, because links may still name them.
        for table, last_id in source.execute("SELECT name, seq FROM sqlite_sequence WHERE seq > 0"):
            cursor.execute("SELECT setval(pg_get_serial_sequence(%s, 'id'), %s)", [table, last_id])
    return row_counts


def check_empty(connection: Any) -> None:
    """Exit if any table of the PostgreSQL database has rows that `migrate` did not make."""
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f"SELECT 1 FROM {connection.ops.quote_name(table)} LIMIT 1")  # noqa: S608
            if cursor.fetchone() and table not in FILLED_BY_MIGRATE:
                sys.exit(f"The PostgreSQL database has data in {table}. Use an empty one. {NOTHING_COPIED}")


def copy_table(source: sqlite3.Connection, cursor: Any, table: str) -> int:
    """Copy the rows of a table, and return their number. Raises psycopg.Error."""
    import psycopg

    cursor.execute(DURATION_COLUMNS, [table])
    duration_names = {name for (name,) in cursor.fetchall()}
    rows = source.execute(f'SELECT * FROM "{table}"')  # noqa: S608 - a name from the schema
    columns = ", ".join(f'"{name}"' for name, *_rest in rows.description)
    durations = [index for index, (name, *_rest) in enumerate(rows.description) if name in duration_names]
    count = 0
    with cursor.copy(f'COPY "{table}" ({columns}) FROM STDIN') as copy:
        for row in map(list, rows):
            for index in durations:  # SQLite has microseconds, and PostgreSQL would take them for seconds
                row[index] = None if row[index] is None else timedelta(microseconds=row[index])
            try:
                copy.write_row(row)
            except psycopg.DataError as error:  # such as a zero byte in a text; the server names its own rows
                error.add_note(f"It is the row of {table} with {rows.description[0][0]} {row[0]}.")
                raise
            count += 1
    return count
