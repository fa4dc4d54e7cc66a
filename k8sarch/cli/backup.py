"""`backup FILE`: saves all data in one file, while the server runs.

The file is a zip of the database, of the secret key (without it cookies and links to moments are invalid)
and of the demo password, if it still exists. SQLite's online backup copies the database as of one instant.
Everything else in the data folder is created again when needed. The file is as secret as the data folder.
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

# Files in the data folder
DATABASE = "k8sarch.sqlite3"
SECRET_KEY = "secret-key"  # noqa: S105 - the name of a file
DEMO_ACCOUNT = "demo-instructor.txt"
HISTORY = "backups.txt"  # the path of each backup, the newest last

SAVED_FILES = (DATABASE, SECRET_KEY, DEMO_ACCOUNT)
MANIFEST = "about.json"  # only in the archive
HISTORY_PATHS_MAX = 100


def find_data_dir() -> Path:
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
    data_dir = find_data_dir()
    if target.exists():
        sys.exit(f"{target} already exists. Nothing was written; choose another name.")
    temporary = target.with_name(f"{target.name}.{os.getpid()}")
    try:
        if not (data_dir / DATABASE).exists():
            exit_without_database(data_dir)
        with tempfile.TemporaryDirectory(dir=data_dir) as folder:
            copy = Path(folder) / DATABASE
            copy_database(data_dir / DATABASE, copy)
            if not has_data(copy, data_dir):
                exit_without_database(data_dir)
            write_archive(temporary, copy, data_dir)
        os.replace(temporary, target)
        add_to_history(data_dir, target)
    except (OSError, sqlite3.OperationalError) as error:
        reason = getattr(error, "strerror", None) or error
        sys.exit(f"{target} could not be written: {reason}. No backup was made.")
    except sqlite3.DatabaseError as error:
        sys.exit(f"No backup was made. {describe_damage(data_dir, error)}")
    finally:
        with suppress(OSError):
            temporary.unlink()
    size_kib = target.stat().st_size / 1024
    print(f"{target}: {size_kib:.0f} KiB. It contains the secret key, so keep it as safe as the server.")
    return 0


def exit_without_database(data_dir: Path) -> NoReturn:
    """Exit with the message that there is nothing to save."""
    sys.exit(
        f"There is no k8sarch database in {data_dir} yet. Nothing was written. If the server "
        "keeps its data elsewhere, set K8SARCH_DATA to that folder."
    )


def write_archive(target: Path, database: Path, data_dir: Path) -> None:
    """Write the zip file `target`, with the copy `database` and the other saved files. Raises OSError."""
    descriptor = os.open(target, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "wb") as file, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.write(database, DATABASE)
        for name in (SECRET_KEY, DEMO_ACCOUNT):
            if (data_dir / name).exists():
                archive.write(data_dir / name, name)
        archive.writestr(MANIFEST, json.dumps({"of": "k8sarch", "made": datetime.now(UTC).isoformat()}))


def check_integrity(database: Path) -> None:
    """Raise sqlite3.DatabaseError if the database is damaged."""
    with closing(sqlite3.connect(database)) as connection:
        result = connection.execute("PRAGMA quick_check(1)").fetchone()[0]
    if result != "ok":
        raise sqlite3.DatabaseError(" ".join(result.removeprefix("*** in database main ***").split()))


def has_data(database: Path, data_dir: Path) -> bool:
    """Whether the database has been used. Raises sqlite3.DatabaseError if it is damaged, or if it is empty
    although there is a backup of it: some file systems leave an empty file after a power cut."""
    check_integrity(database)
    if is_django_database(database):
        return True
    if find_newest_backup(data_dir) is not None:
        raise sqlite3.DatabaseError("it is empty")
    return False


def find_newest_backup(data_dir: Path) -> str | None:
    """Return the path of the newest backup that still exists."""
    return next((path for path in reversed(read_history(data_dir)) if Path(path).exists()), None)


def describe_damage(data_dir: Path, error: sqlite3.DatabaseError) -> str:
    """Return the message about a damaged database, with the command that restores the newest backup."""
    newest = find_newest_backup(data_dir)
    if newest is None:
        advice = f"No backup was found. If you have one, type: {PROGRAM} restore FILE"
    else:
        made_at = datetime.fromtimestamp(Path(newest).stat().st_mtime, UTC)
        advice = (
            f"The newest backup is from {made_at:%Y-%m-%d %H:%M} UTC. "
            f"To restore it, stop the server and type: {PROGRAM} restore {shlex.quote(newest)}"
        )
    return f"The database {data_dir / DATABASE} is damaged: {error}. {advice}"


def read_history(data_dir: Path) -> list[str]:
    """Return the paths of the earlier backups, the newest last."""
    history = data_dir / HISTORY
    return history.read_text().splitlines() if history.exists() else []


def add_to_history(data_dir: Path, backup: Path) -> None:
    """Record where a backup is, for `describe_damage`."""
    paths = [*read_history(data_dir), str(backup.resolve())]
    (data_dir / HISTORY).write_text("\n".join(paths[-HISTORY_PATHS_MAX:]) + "\n")


def is_django_database(database: Path) -> bool:
    """Whether the file is the database of a Django site, and not an empty one that SQLite created."""
    with closing(sqlite3.connect(database)) as connection:
        tables = connection.execute("SELECT name FROM sqlite_master WHERE name = 'django_migrations'")
        return tables.fetchone() is not None


def copy_database(source: Path, target: Path) -> None:
    """Copy the current state of the database. Other processes can write to it meanwhile, with short
    delays."""
    with closing(sqlite3.connect(source)) as reader, closing(sqlite3.connect(target)) as writer:
        reader.backup(writer)
