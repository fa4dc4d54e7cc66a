"""Django's PostgreSQL backend, for a process that must survive the database and obey its lease.

Every write is in a transaction, so that `transaction_begun` sees it. A connection that the server has closed
is replaced before its next use.

JSON is stored as text, as on SQLite. `jsonb` would sort the keys of a manifest, and a cluster that is built
from it would have another history. So queries cannot look inside JSON.
"""

import json
import selectors
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

from django.db import OperationalError, transaction
from django.db.backends.postgresql.base import DatabaseWrapper as PostgreSQL
from django.db.backends.postgresql.operations import DatabaseOperations

from k8sarch.database.changes import Tracker
from k8sarch.database.transactions import CommitInDoubt, Turn, transaction_begun

WRITES = ("INSERT", "UPDATE", "DELETE")
Selector = getattr(selectors, "PollSelector", selectors.SelectSelector)  # select() fails beyond 1,024 files


class Operations(DatabaseOperations):
    def adapt_json_value(self, value: Any, encoder: Any) -> str:
        return json.dumps(value, cls=encoder)


class DatabaseWrapper(PostgreSQL):
    """A connection that has the turn of this process while a transaction is open, unless `takes_turns` is
    false."""

    ops_class = Operations
    data_types = {**PostgreSQL.data_types, "JSONField": "text"}

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.turn = Turn()
        self.tracker = Tracker()
        self.execute_wrappers.append(self.tracker)
        self.takes_turns = True
        self.execute_wrappers.append(self.write_in_transaction)

    def write_in_transaction(self, execute: Callable[..., Any], sql: Any, *rest: Any) -> Any:
        if self.autocommit and str(sql).startswith(WRITES):
            with transaction.atomic(using=self.alias):
                return execute(sql, *rest)
        return execute(sql, *rest)

    def set_autocommit(self, autocommit: bool, *arguments: Any, **options: Any) -> None:
        """Django calls this with False to begin a transaction, and with True after it."""
        if not autocommit:
            self.begin()
            return
        self.turn.end()
        if self.connection is None or self.connection.closed:
            self.close()  # connecting again could fail, and that error would hide the first one
        else:
            super().set_autocommit(True)

    def begin(self) -> None:
        """Begin a transaction. Raises DatabaseError."""
        self.close_if_health_check_failed()
        self.ensure_connection()  # before the turn, because it can take seconds
        if self.takes_turns:
            self.turn.take()
        with ExitStack() as undo:
            undo.callback(self.turn.end)
            undo.callback(self.close)
            super().set_autocommit(False)
            if self.takes_turns and not self.turn.is_held:  # it had to connect again, which ended its turn
                self.turn.take()
            transaction_begun.send(type(self), connection=self)
            undo.pop_all()

    def close_if_health_check_failed(self) -> None:
        """Close the connection if the server has ended it. Django calls this before each query."""
        if self.connection is not None and self.autocommit and self.has_ended():
            self.close()

    def has_ended(self) -> bool:
        """Whether the server has ended this idle connection. It has no other reason to send something."""
        if self.connection.closed:
            return True
        with Selector() as selector:
            selector.register(self.connection.fileno(), selectors.EVENT_READ)
            return bool(selector.select(0))

    def _commit(self) -> None:
        try:
            super()._commit()
        except OperationalError as error:
            raise CommitInDoubt(*error.args) from error
        finally:
            self.tracker.publish_writes()

    def _close(self) -> None:
        try:
            super()._close()
        finally:
            self.turn.end()
