"""Files that take seconds to make. The first process of a test run makes them, and the others copy them."""

import fcntl
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.db import connection

from k8sarch.cli import backup


@contextmanager
def lock_shared(name: str) -> Iterator[Path]:
    """Yield the path of a shared file or folder, which may not exist yet. Other processes wait for it."""
    path = Path(os.environ["TESTS_SHARED"], name)
    with path.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield path


@contextmanager
def shared_migrations() -> Iterator[None]:
    """Wrap the creation of the test database. On SQLite, only the first process finds migrations to apply."""
    if connection.vendor == "sqlite":
        database = Path(connection.settings_dict["TEST"]["NAME"])
        with lock_shared("migrated.sqlite3") as migrated:
            if not migrated.exists():
                yield
                backup.copy_database(database, migrated)
                return
        shutil.copy(migrated, database)
    yield
