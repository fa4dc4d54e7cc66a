"""`restore FILE`: restores the data folder from a file that `backup` has written. The server must be stopped.

FILE is not trusted: it must contain exactly the files that `backup` writes, with an intact database. The
earlier data are moved to a new folder, which can itself be used as a data folder. Either all files are
exchanged or none.
"""

import argparse
import os
import shutil
import sqlite3
import sys
import zipfile
from contextlib import suppress
from itertools import count
from pathlib import Path

from k8sarch.cli import running
from k8sarch.cli.backup import ABOUT, DATABASE, KEPT, SECRET, check, is_ours, sqlite_folder
from k8sarch.paths import PROGRAM

BYTES_MAX = 16 * 1024**3  # for one unpacked file of a backup; more than a school ever writes
# Belong only to the old database: SQLite's log, and clusters that may have continued since the backup.
OF_THE_OLD = (f"{DATABASE}-wal", f"{DATABASE}-shm", "checkpoints")


def run(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog=f"{PROGRAM} restore", description="Restore the data that `backup` saved in FILE."
    )
    parser.add_argument("file", type=Path)
    source: Path = parser.parse_args(arguments).file
    data = sqlite_folder()
    lock = running.hold(data)
    if lock is None:
        sys.exit(f"A server is using {data}. Nothing was changed; stop it first.")
    fresh = data / f"restoring.{os.getpid()}"
    before = place_for_the_old(data)
    try:
        fresh.mkdir(mode=0o700)
        before.mkdir(mode=0o700)
        unpack(source, fresh)
        check(fresh / DATABASE)
        if not is_ours(fresh / DATABASE):
            raise ValueError("its database does not belong to k8sarch")
        give_to_owner(data, [before, data / running.FILE, *fresh.iterdir()])
        exchange(fresh, data, before)
    except (zipfile.BadZipFile, ValueError, OSError, sqlite3.DatabaseError) as error:
        why = getattr(error, "strerror", None) or error
        sys.exit(f"{source} cannot be restored: {why}. Nothing was changed.")
    finally:
        shutil.rmtree(fresh, ignore_errors=True)
        with suppress(OSError):
            before.rmdir()  # if it is empty
        lock.close()
    print(f"{data} is restored from {source}.")
    if before.exists():
        print(f"The earlier data are in {before}. Delete that folder when you no longer need it.")
    return 0


def unpack(source: Path, folder: Path) -> None:
    """Unpack the files of the backup into `folder`. Raises ValueError if it is not a backup."""
    with zipfile.ZipFile(source) as packed:
        names = packed.namelist()
        if len(set(names)) != len(names) or not {DATABASE, SECRET, ABOUT} <= set(names) <= {*KEPT, ABOUT}:
            raise ValueError("it is not a backup of k8sarch")
        for name in names:
            if packed.getinfo(name).file_size > BYTES_MAX:
                raise ValueError(f"{name} in it is larger than {BYTES_MAX // 1024**3} GiB")
            descriptor = os.open(folder / name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
            with os.fdopen(descriptor, "wb") as file, packed.open(name) as stream:
                shutil.copyfileobj(stream, file)


def place_for_the_old(data: Path) -> Path:
    """Return a new folder in the data folder, so that no restore changes what an earlier one has moved
    there."""
    places = (data / f"before-restore-{number}" for number in count(1))
    return next(place for place in places if not place.exists())


def give_to_owner(data: Path, paths: list[Path]) -> None:
    """If root restores the data, give them to the user who runs the server."""
    if hasattr(os, "geteuid") and os.geteuid() == 0:
        for path in paths:
            os.chown(path, data.stat().st_uid, data.stat().st_gid)


def exchange(fresh: Path, data: Path, previous: Path) -> None:
    """Move the old files in `data` to `previous`, including those that the backup does not have, and then the
    files of `fresh` to `data`. Raises OSError after moving everything back."""
    moves = [(data / name, previous / name) for name in (*KEPT, *OF_THE_OLD)]
    moves += [(fresh / name, data / name) for name in KEPT]
    done = []
    try:
        for source, target in moves:
            if source.exists():
                os.replace(source, target)
                done.append((source, target))
    except OSError:
        for source, target in reversed(done):
            os.replace(target, source)
        raise
