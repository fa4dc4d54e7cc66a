"""Track which tables this process changes, and which tables a piece of code reads.

Both backends look at the SQL of each statement. So unlike Django's signals, this also sees `update()`, bulk
operations and raw SQL with quoted table names. It does not see what other processes write.
"""

import re
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count
from typing import Any

from django.db import connections
from django.db.models import Model
from django.db.models.signals import post_save
from django.dispatch import receiver

WRITTEN_TABLE = re.compile(r'(?:INSERT (?:OR \w+ )?INTO|UPDATE|DELETE FROM) "(\w+)"')
READ_TABLE = re.compile(r'(?:FROM|JOIN) "(\w+)"')

Versions = dict[str, int]  # by the name of the table


class Reads(threading.local):
    tables: Versions | None = None


_versions: Versions = {}
_numbers = count(1)
_reads = Reads()


def version_of(table: str) -> int:
    """Return a number that changes after each committed write to the table."""
    return _versions.get(table, 0)


def are_current(tables: Versions) -> bool:
    return all(version_of(table) == version for table, version in tables.items())


@contextmanager
def recording_reads() -> Iterator[Versions]:
    """Collect the tables that this thread reads in the block, except in nested blocks. Each has its version
    from before the first read, so a concurrent write counts as a later change."""
    outer, _reads.tables = _reads.tables, {}
    try:
        yield _reads.tables
    finally:
        _reads.tables = outer


class Tracker:
    """The execute wrapper of one connection. Its backend calls `publish_writes` after each commit."""

    def __init__(self) -> None:
        self.written_tables: set[str] = set()

    def __call__(self, execute: Callable[..., Any], sql: Any, params: Any, many: bool, context: Any) -> Any:
        if _reads.tables is not None:
            for table in READ_TABLE.findall(str(sql)):
                _reads.tables.setdefault(table, version_of(table))
        if written := WRITTEN_TABLE.match(str(sql)):
            self.written_tables.add(written[1])
        result = execute(sql, params, many, context)
        if written and context["connection"].autocommit:
            self.publish_writes()
        return result

    def publish_writes(self) -> None:
        while self.written_tables:
            _versions[self.written_tables.pop()] = next(_numbers)


@receiver(post_save)
def publish_insert(sender: type[Model], created: bool, using: str, **kwargs: object) -> None:
    """Outside a transaction, SQLite commits an INSERT only when Django has fetched the new key, which is
    after the `Tracker` has returned."""
    if created and connections[using].autocommit:
        _versions[sender._meta.db_table] = next(_numbers)
