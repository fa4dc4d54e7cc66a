"""`backup FILE`: saves all data in one file, while the server runs.

The file is a zip of the database, of the secret key (without it cookies, links to moments and certificates
are invalid) and of the demo password, if it still exists. SQLite's online backup copies the database as of
one instant. Everything else in the data folder is created again when needed. The file is as secret as the
data folder.
"""

import argparse
import json
import os
import shlex
import sqlite3
import sys
import tempfile
import zipfile
from contextlib import closing, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import NoReturn

from k8sarch.paths import PROGRAM

MADE = "backups.txt"  # in the data folder: the path of each backup, the newest last
MADE_MAX = 100  # paths that are remembered
DATABASE, SECRET, DEMO, ABOUT = "k8sarch.sqlite3", "secret-key", "demo-instructor.txt", "about.json"
KEPT = (DATABASE, SECRET, DEMO)


def sqlite_folder() -> Path:
    """Return the data folder. Exits if the data is in PostgreSQL instead."""
    from k8sarch.settings import DATA_DIR, IS_SHARDED

    if IS_SHARDED:
        sys.exit("The data is in PostgreSQL (DATABASE_URL). Use pg_dump and pg_restore.")
    return DATA_DIR


def run(arguments: list[str]) -> int:
    """Write the backup, readable only by its owner. The file gets its name only when it is complete."""
    parser = argparse.ArgumentParser(prog=f"{PROGRAM} backup", description="Save all data in FILE.")
    parser.add_argument("file", type=Path)
    target: Path = parser.parse_args(arguments).file
    data = sqlite_folder()
    if target.exists():
        sys.exit(f"{target} already exists. Nothing was written; choose another name.")
    temporary = target.with_name(f"{target.name}.{os.getpid()}")
    try:
        if not (data / DATABASE).exists():
            no_database(data)
        with tempfile.TemporaryDirectory(dir=data) as folder:
            copy = Path(folder) / DATABASE
            copy_database(data / DATABASE, copy)
            if not has_data(copy, data):
                no_database(data)
            pack(temporary, copy, data)
        os.replace(temporary, target)
        remember(data, target)
    except (OSError, sqlite3.OperationalError) as error:
        why = getattr(error, "strerror", None) or error
        sys.exit(f"{target} could not be written: {why}. No backup was made.")
    except sqlite3.DatabaseError as error:
        sys.exit(f"No backup was made. {damaged(data, error)}")
    finally:
        with suppress(OSError):
            temporary.unlink()
    size = target.stat().st_size / 1024
    print(f"{target}: {size:.0f} KiB. It contains the secret key, so keep it as safe as the server.")
    return 0


def no_database(data: Path) -> NoReturn:
    """Exit, because there is no database."""
    sys.exit(
        f"There is no k8sarch database in {data} yet. Nothing was written. If the server "
        "keeps its data elsewhere, set K8SARCH_DATA to that folder."
    )


def pack(target: Path, database: Path, data: Path) -> None:
    """Write the zip file."""
    descriptor = os.open(target, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "wb") as file, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.write(database, DATABASE)
        for name in (SECRET, DEMO):
            if (data / name).exists():
                packed.write(data / name, name)
        packed.writestr(ABOUT, json.dumps({"of": "k8sarch", "made": datetime.now(UTC).isoformat()}))


def check(database: Path) -> None:
    """Raises sqlite3.DatabaseError if the database is damaged."""
    with closing(sqlite3.connect(database)) as connection:
        found = connection.execute("PRAGMA quick_check(1)").fetchone()[0]
    if found != "ok":
        raise sqlite3.DatabaseError(" ".join(found.removeprefix("*** in database main ***").split()))


def has_data(database: Path, data: Path) -> bool:
    """Whether the database has been used. Raises sqlite3.DatabaseError if it is damaged, or if it is empty
    although there is a backup of it: some file systems leave an empty file after a power cut."""
    check(database)
    if is_ours(database):
        return True
    if newest_backup(data) is not None:
        raise sqlite3.DatabaseError("it is empty")
    return False


def newest_backup(data: Path) -> str | None:
    """Return the path of the newest backup that still exists."""
    paths = (data / MADE).read_text().splitlines() if (data / MADE).exists() else []
    return next((path for path in reversed(paths) if Path(path).exists()), None)


def damaged(data: Path, error: sqlite3.DatabaseError) -> str:
    """Return what to do about a damaged database."""
    newest = newest_backup(data)
    if newest is None:
        advice = f"No backup was found. If you have one, type: {PROGRAM} restore FILE"
    else:
        made = datetime.fromtimestamp(Path(newest).stat().st_mtime, UTC)
        advice = (
            f"The newest backup is from {made:%Y-%m-%d %H:%M} UTC. To restore it, stop the server and type: "
        )
        advice += f"{PROGRAM} restore {shlex.quote(newest)}"
    return f"The database {data / DATABASE} is damaged: {error}. {advice}"


def remember(data: Path, backup: Path) -> None:
    """Record where a backup is, for `damaged`."""
    paths = (data / MADE).read_text().splitlines() if (data / MADE).exists() else []
    (data / MADE).write_text("\n".join([*paths, str(backup.resolve())][-MADE_MAX:]) + "\n")


def is_ours(database: Path) -> bool:
    """Whether the file is the database of a Django site, and not an empty one that SQLite created."""
    connection = sqlite3.connect(database)
    try:
        tables = connection.execute("SELECT name FROM sqlite_master WHERE name = 'django_migrations'")
        return tables.fetchone() is not None
    finally:
        connection.close()


def copy_database(source: Path, target: Path) -> None:
    """Copy the current state of the database. Other processes can write to it meanwhile, with short
    delays."""
    with sqlite3.connect(source) as reading, sqlite3.connect(target) as writing:
        reading.backup(writing)
    reading.close()
    writing.close()
