"""Reads and changes the SQLite database of a running server. Browser tests cannot use the ORM."""

import sqlite3
from contextlib import closing

from k8sarch.cli.backup import DATABASE
from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT


def run_sql(server: Server, statement: str, *values: object) -> list[tuple]:
    with closing(sqlite3.connect(server.data / DATABASE, timeout=TIMEOUT)) as database, database:
        return database.execute(statement, values).fetchall()
