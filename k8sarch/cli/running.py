"""A lock that shows whether a server uses a data folder. It ends with its process, even if that is killed.

It is SQLite's lock on a separate empty file, because that works on every platform.
"""

import os
import sqlite3
from pathlib import Path

from k8sarch.site import env

LOCK_FILE = "running.sqlite3"


def lock_data_dir(data_dir: Path) -> sqlite3.Connection | None:
    """Lock the data folder until the returned connection is closed. Returns None if another process
    has it."""
    connection = sqlite3.connect(
        data_dir / LOCK_FILE, timeout=0, isolation_level=None, check_same_thread=False
    )
    env.check_access(data_dir / LOCK_FILE, os.W_OK)  # otherwise a missing right would look like a taken lock
    try:
        connection.execute("BEGIN EXCLUSIVE")
    except sqlite3.OperationalError:
        connection.close()
        return None
    return connection
