"""The two kinds of site on which `bench exam` runs. `stack` stops what they start."""

import os
import signal
import sqlite3
from collections import Counter
from contextlib import AsyncExitStack, closing, suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from tests.bench.classroom.server import cpu_of, list_family, serve
from tests.support.shared_site import SharedSite


class SingleServer:
    """One process with SQLite."""

    def __init__(self, folder: Path, stack: AsyncExitStack) -> None:
        self.folder, self.stack = folder, stack
        self.environment = os.environ | {"K8SARCH_DATA": str(folder), "K8SARCH_NO_VENV": "1"}
        self.address = ""

    async def start(self) -> None:
        port = urlsplit(self.address).port or 0
        self.served = await self.stack.enter_async_context(serve(self.folder, port))
        self.address = self.served.address

    async def kill(self, shard: str) -> None:
        """Kill the server with its workers, and start it again."""
        kill_family(self.served.pid)
        await self.start()

    def measure_cpu(self) -> float:
        return cpu_of(self.served.pid)

    def query(self, sql: str) -> list[tuple[Any, ...]]:
        with closing(sqlite3.connect(self.folder / "k8sarch.sqlite3")) as database:
            return database.execute(sql).fetchall()

    def count_errors(self) -> Counter[str]:
        return Counter(self.served.errors())


class SeveralServers:
    """Some processes behind Caddy, with PostgreSQL and Valkey."""

    def __init__(self, folder: Path, stack: AsyncExitStack, count: int) -> None:
        self.site = stack.enter_context(SharedSite(folder, count, fsync=True))
        self.environment, self.address = self.site.environment, self.site.address
        self.start, self.count_errors = self.site.revive, self.site.errors
        self.query = self.site.postgresql.rows

    async def kill(self, shard: str) -> None:
        """Kill the owner of that shard with its workers. Another server has to take over."""
        owner = self.site.owner_of(shard)
        assert owner is not None, "the class is at work"
        kill_family(owner.process.pid)

    def measure_cpu(self) -> float:
        return sum(cpu_of(server.process.pid) for server in self.site.servers)


def kill_family(pid: int) -> None:
    for member in list_family(pid):
        with suppress(ProcessLookupError):
            os.kill(member, signal.SIGKILL)
