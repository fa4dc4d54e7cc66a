"""A whole site on one machine: several servers, PostgreSQL, Valkey and Caddy.

Tests, `manage.py bench` and `manage.py runsite` use it.
"""

import asyncio
import json
import os
import secrets
import shutil
import signal
import subprocess
import sys
from collections import Counter
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Self
from urllib.request import Request, urlopen

from prometheus_client.parser import text_string_to_metric_families

from k8sarch.cli import programs
from k8sarch.cluster import load_release
from tests.support import services
from tests.support.services import Caddy, PostgreSQL, Service, Valkey
from tests.support.timeouts import TIMEOUT

ROOT = Path(__file__).resolve().parents[2]
METRICS_TOKEN = "metrics"
READY_TIMEOUT = 2.0  # real seconds
COLLECTS = "import django; django.setup(); from k8sarch.cli import up; up.collect_static_files()"


@cache
def release_stamp() -> bytes:
    """What saves each server a second of computing at its first start."""
    return load_release(b"")


class SiteServer(Service):
    """One `manage.py up` of the site. Change `environment`, `options` or `source` before `start`."""

    def __init__(self, name: str, folder: Path, environment: dict[str, str]) -> None:
        super().__init__(folder / f"{name}.log")
        self.name, self.data, self.source = name, folder / name, ROOT
        self.options: list[str] = []
        self.environment = {
            **environment,
            "K8SARCH_NAME": name,
            "K8SARCH_DATA": str(self.data),
            "K8SARCH_ADDRESS": f"127.0.0.1:{self.port}",
        }

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def start(self) -> Self:
        command = [sys.executable, self.source / "manage.py", "up", "--port", self.port, *self.options]
        return self.launch(command, "Ready.", env=self.environment)

    def is_ready(self) -> bool:
        """Whether it answers, and is not leaving."""
        try:
            with urlopen(f"{self.address}/readyz", timeout=READY_TIMEOUT):
                return True
        except OSError:
            return False

    def freeze(self) -> None:
        self.process.send_signal(signal.SIGSTOP)

    def thaw(self) -> None:
        self.process.send_signal(signal.SIGCONT)

    def metric(self, name: str) -> float:
        """The sum of the samples with that name."""
        asked = Request(f"{self.address}/metrics", headers={"Authorization": f"Bearer {METRICS_TOKEN}"})
        with urlopen(asked, timeout=TIMEOUT) as answer:
            families = text_string_to_metric_families(answer.read().decode())
        return sum(sample.value for family in families for sample in family.samples if sample.name == name)


class SharedSite:
    """Use it in a `with` block. `demo` has the `instructor`, `password` and `join_code` of the demo class.
    `static`: a data folder whose collected static files can be copied. `port` is that of Caddy."""

    def __init__(
        self, folder: Path, count: int, *, static: Path | None = None, fsync: bool = False, port: int = 0
    ) -> None:
        services.require(programs.POSTGRESQL, programs.REDIS, programs.CADDY)
        self.folder, self.static = folder, static
        self.valkey = Valkey(folder / "valkey.log")
        self.postgresql = PostgreSQL(folder / "postgresql.log", fsync=fsync)
        self.environment = {
            **os.environ,
            "DJANGO_SETTINGS_MODULE": "k8sarch.settings",
            "DATABASE_URL": self.postgresql.url,
            "K8SARCH_CHANNELS": self.valkey.url,
            "K8SARCH_SECRET_KEY": secrets.token_urlsafe(50),
            "K8SARCH_PROXIES": "127.0.0.1",
            "K8SARCH_METRICS_TOKEN": METRICS_TOKEN,
            "K8SARCH_DATA": str(folder / "commands"),
            "K8SARCH_NO_VENV": "1",
        }
        self.servers = [SiteServer(f"server-{n + 1}", folder, self.environment) for n in range(count)]
        self.caddy = Caddy(folder / "caddy.log", [server.port for server in self.servers], port)

    @property
    def address(self) -> str:
        """The URL of the site. A server's own address serves only the shards that it owns."""
        return self.caddy.address

    def __enter__(self) -> Self:
        """Start the services and prepare the servers. The caller starts these."""
        try:
            self.caddy.start()
            self.valkey.start()
            self.postgresql.start()
            self.python("manage.py", "migrate", "--skip-checks")
            self.demo = json.loads(self.python("manage.py", "seed_demo", "--empty-demo", "--skip-checks"))
            if self.static is None:
                self.python("-c", COLLECTS)
            static = self.static or self.folder / "commands"
            for server in self.servers:
                shutil.copytree(static / "static", server.data / "static")
                shutil.copy(static / "static-stamp", server.data)
                (server.data / "release-stamp").write_bytes(release_stamp())
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_error: object) -> None:
        for service in (self.caddy, *self.servers, self.valkey):
            service.stop()
        self.postgresql.remove()

    def python(self, *arguments: str, **environment: str) -> str:
        """Run Python with the settings of the site, and return what it prints."""
        command = [sys.executable, *arguments]
        return subprocess.check_output(command, cwd=ROOT, env=self.environment | environment, text=True)

    async def revive(self) -> None:
        """Start the servers that are not running."""
        ended = [server for server in self.servers if not server.is_running]
        await asyncio.gather(*(asyncio.to_thread(server.start) for server in ended))

    async def keep_running(self, back_off: float = 0.0) -> None:
        """Restart each server that ends, forever, after `back_off` real seconds."""

        async def keep(server: SiteServer) -> None:
            while True:
                if not server.is_running:
                    await asyncio.sleep(back_off)
                    with suppress(RuntimeError):  # a service is down
                        await asyncio.to_thread(server.start)
                await asyncio.sleep(1)

        await asyncio.gather(*map(keep, self.servers))

    def errors(self) -> Counter[str]:
        """The errors that the servers have logged, without their tracebacks and instants."""
        lines = [line for server in self.servers for line in server.log.read_text().splitlines()]
        return Counter(line.partition(" ERROR ")[2][:150] for line in lines if " ERROR " in line)

    def place(self, shard: str, server: SiteServer) -> None:
        """Decide who owns a shard."""
        insert = """insert into sharding_shard (key, process_id)
            select %s, id from sharding_process where name = %s
            on conflict (key) do update set process_id = excluded.process_id"""
        self.postgresql.rows(insert, shard, server.name)

    def owner_of(self, shard: str) -> SiteServer | None:
        query = "select name from sharding_shard join sharding_process on id = process_id where key = %s"
        names = [name for (name,) in self.postgresql.rows(query, shard)]
        return next((server for server in self.servers if server.name in names), None)
