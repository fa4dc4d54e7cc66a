"""`restore FILE`: restores the data folder from a file that `backup` has written. The server must be stopped.

FILE is not trusted: it must contain exactly the files that `backup` writes, with an intact database that
this release can upgrade. The earlier data are moved to a new folder, which can itself be used as a data
folder. Either all files are exchanged or none.
"""

import argparse
import os
import shutil
import sqlite3
import sys
import zipfile
from contextlib import closing, suppress
from itertools import count
from pathlib import Path

from k8sarch.cli import running
from k8sarch.cli.backup import (
    DATABASE,
    MANIFEST,
    SAVED_FILES,
    SECRET_KEY,
    check_integrity,
    find_data_dir,
    is_django_database,
)
from k8sarch.paths import PROGRAM

FILE_BYTES_MAX = 16 * 1024**3  # for one unpacked file of a backup; more than a school ever writes
REQUIRED_FILES = {DATABASE, SECRET_KEY, MANIFEST}
# These belong only to the old database: SQLite's log, and clusters that may have continued since the backup.
STALE_FILES = (f"{DATABASE}-wal", f"{DATABASE}-shm", "checkpoints")


def run(arguments: list[str]) -> int:
    """Restore the data and return 0. After an error, exit without changing anything."""
    parser = argparse.ArgumentParser(
        prog=f"{PROGRAM} restore", description="Restore the data that `backup` saved in FILE."
    )
    parser.add_argument("file", type=Path)
    source: Path = parser.parse_args(arguments).file
    data_dir = find_data_dir()
    lock = running.lock_data_dir(data_dir)
    if lock is None:
        sys.exit(f"A server is using {data_dir}. Nothing was changed; stop it first.")
    unpacked_dir = data_dir / f"restoring.{os.getpid()}"
    previous_dir = choose_previous_dir(data_dir)
    try:
        unpacked_dir.mkdir(mode=0o700)
        previous_dir.mkdir(mode=0o700)
        unpack_archive(source, unpacked_dir)
        check_integrity(unpacked_dir / DATABASE)
        if not is_django_database(unpacked_dir / DATABASE):
            raise ValueError("its database does not belong to k8sarch")
        refuse_older_backup(source, unpacked_dir / DATABASE)
        copy_owner(data_dir, [previous_dir, data_dir / running.LOCK_FILE, *unpacked_dir.iterdir()])
        swap_files(unpacked_dir, data_dir, previous_dir)
    except (zipfile.BadZipFile, ValueError, OSError, sqlite3.DatabaseError) as error:
        reason = getattr(error, "strerror", None) or error
        sys.exit(f"{source} cannot be restored: {reason}. Nothing was changed.")
    finally:
        shutil.rmtree(unpacked_dir, ignore_errors=True)
        with suppress(OSError):
            previous_dir.rmdir()  # if it is empty
        lock.close()
    print(f"{data_dir} is restored from {source}.")
    if previous_dir.exists():
        print(f"The earlier data are in {previous_dir}. Delete that folder when you no longer need it.")
    return 0


def unpack_archive(source: Path, folder: Path) -> None:
    """Unpack the files of the backup into `folder`. Raises ValueError if it is not a backup."""
    with zipfile.ZipFile(source) as archive:
        names = archive.namelist()
        has_duplicates = len(set(names)) != len(names)
        if has_duplicates or not REQUIRED_FILES <= set(names) <= {*SAVED_FILES, MANIFEST}:
            raise ValueError("it is not a backup of k8sarch")
        for name in names:
            if archive.getinfo(name).file_size > FILE_BYTES_MAX:
                raise ValueError(f"{name} in it is larger than {FILE_BYTES_MAX // 1024**3} GiB")
            descriptor = os.open(folder / name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
            with os.fdopen(descriptor, "wb") as file, archive.open(name) as stream:
                shutil.copyfileobj(stream, file)


def refuse_older_backup(source: Path, database: Path) -> None:
    """Exit if this release cannot upgrade `database`, which was unpacked from the backup `source`."""
    os.environ["DJANGO_SETTINGS_MODULE"] = "k8sarch.settings"
    import django

    django.setup()
    from k8sarch.database import schema

    with closing(sqlite3.connect(database)) as connection:
        applied = set(connection.execute("SELECT app, name FROM django_migrations"))
    if schema.is_too_old(applied):
        sys.exit(
            f"{source} is too old for this release. Nothing was changed. Upgrade it with commit "
            f"{schema.OLDEST_COMMIT} first: check out that commit, and run `restore` and `migrate`. "
            "Then return to this release."
        )


def choose_previous_dir(data_dir: Path) -> Path:
    """Return an unused path for the old files, so that no restore overwrites those of an earlier one."""
    folders = (data_dir / f"before-restore-{number}" for number in count(1))
    return next(folder for folder in folders if not folder.exists())


def copy_owner(data_dir: Path, paths: list[Path]) -> None:
    """If this process is root, give `paths` to the owner of the data folder, who runs the server."""
    if hasattr(os, "geteuid") and os.geteuid() == 0:
        for path in paths:
            os.chown(path, data_dir.stat().st_uid, data_dir.stat().st_gid)


def swap_files(unpacked_dir: Path, data_dir: Path, previous_dir: Path) -> None:
    """Move the files of `data_dir` to `previous_dir`, and those of `unpacked_dir` into their place.

    Old files that the backup does not have are moved, too. Raises OSError after moving everything back.
    """
    moves = [(data_dir / name, previous_dir / name) for name in (*SAVED_FILES, *STALE_FILES)]
    moves += [(unpacked_dir / name, data_dir / name) for name in SAVED_FILES]
    completed_moves = []
    try:
        for source, target in moves:
            if source.exists():
                os.replace(source, target)
                completed_moves.append((source, target))
    except OSError:
        for source, target in reversed(completed_moves):
            os.replace(target, source)
        raise
