"""Django's SQLite backend with a queue for the writers of this process.

Without it, a writer that finds the database locked would sleep and try again, up to a tenth of a second each
time and in no order; when a whole class connects, some would wait for seconds. SQLite's own lock still
applies to other processes.
"""

import os
from contextlib import suppress
from typing import Any

from django.db.backends.sqlite3.base import DatabaseWrapper as SQLite

from k8sarch.database.changes import Tracker
from k8sarch.database.transactions import Turn


class DatabaseWrapper(SQLite):
    """A connection that has the turn of this process while a transaction is open."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.turn = Turn()
        self.tracker = Tracker()
        self.execute_wrappers.append(self.tracker)

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """Connect. A new database is readable only by its owner. SQLite gives `-wal` and `-shm` the same
        mode."""
        with suppress(FileExistsError):
            os.close(os.open(conn_params["database"], os.O_CREAT | os.O_EXCL, 0o600))
        return super().get_new_connection(conn_params)

    def _start_transaction_under_autocommit(self) -> None:
        self.turn.take()
        has_begun = False
        try:
            super()._start_transaction_under_autocommit()
            has_begun = True
        finally:
            if not has_begun:
                self.turn.end()

    def _commit(self) -> None:
        super()._commit()
        self.tracker.publish_writes()
        self.turn.end()  # after a failed commit the transaction is still open, and will be rolled back

    def _rollback(self) -> None:
        try:
            super()._rollback()
        finally:
            self.turn.end()

    def _close(self) -> None:
        try:
            super()._close()
        finally:
            self.turn.end()
