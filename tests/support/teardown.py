"""Clean up the database after a test with transactions."""

from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import contextmanager

import pytest
from django.db import connection
from django.test import TransactionTestCase

from tests.support.timeouts import TIMEOUT

# Django would delete these and fill them again after each test, which takes 75 ms.
KEPT_TABLES = {"django_content_type", "auth_permission"}


@contextmanager
def database_teardown() -> Iterator[None]:
    """After each test, wait for the work that it left in thread pools, and then empty the tables.

    Cancelling a task does not stop the thread that works for it. If pytest-django blocked the database while
    that thread is in a transaction, the transaction would stay open, and later tests would read old rows.
    """
    unfinished: set[Future] = set()
    submit = ThreadPoolExecutor.submit

    def submit_and_track(*arguments, **options) -> Future:
        future = submit(*arguments, **options)
        unfinished.add(future)
        future.add_done_callback(unfinished.discard)
        return future

    def tear_down(_test_case: TransactionTestCase) -> None:
        still_running = wait(unfinished.copy(), TIMEOUT).not_done
        empty_tables()
        assert not still_running, "A thread that this test started does not finish."

    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(ThreadPoolExecutor, "submit", submit_and_track)
        patched.setattr(TransactionTestCase, "_fixture_teardown", tear_down)
        yield


def empty_tables() -> None:
    names = connection.introspection.django_table_names(only_existing=True)
    tables = [name for name in names if name not in KEPT_TABLES]
    # Django would use TRUNCATE on PostgreSQL, which makes new files for every table and index.
    connection.ops.execute_sql_flush([f"DELETE FROM {connection.ops.quote_name(name)}" for name in tables])
