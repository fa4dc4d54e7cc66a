"""Lets one process at a time install packages, because `up` and `test` may be started together.

Uses only the standard library. The lock is SQLite's, which works on every platform and ends with its process.
"""

import sqlite3
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

FILE = ".install.lock"
POLL_PERIOD = 0.1  # seconds; Ctrl-C could not interrupt a wait inside SQLite


@contextmanager
def install_lock(folder: Path) -> Iterator[None]:
    """Hold the lock of the project in `folder`, and wait for it if another process or thread has it."""
    try:
        connection = sqlite3.connect(folder / FILE, timeout=0)
    except sqlite3.OperationalError:
        sys.exit(f"Packages must be installed in {folder}, but you have no right to write there.")
    with closing(connection):
        while not _try_to_lock(connection):
            time.sleep(POLL_PERIOD)
        yield


def _try_to_lock(connection: sqlite3.Connection) -> bool:
    try:
        connection.execute("BEGIN EXCLUSIVE")
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
            raise
        return False
    return True
