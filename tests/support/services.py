"""PostgreSQL, Valkey (or Redis) and Caddy as child processes, on free ports of the loopback address."""

import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Self

import psycopg

from k8sarch.cli import programs
from tests.support.timeouts import TIMEOUT

CADDYFILE = Path(__file__).resolve().parents[2] / "deploy/kubernetes/base/Caddyfile"
# PostgreSQL refuses to run as root.
AS_USER: dict = {"user": "nobody"} if hasattr(os, "geteuid") and os.geteuid() == 0 else {}


def require(*needed: programs.Program) -> None:
    """Install these programs if they are missing, or else exit with what to type."""
    if missing := programs.install(needed):
        names = " and ".join(program.name for program in missing)
        sys.exit(f"This needs {names}; {programs.describe_installation(missing)}")


def free_port() -> int:
    """A port below those that the system gives to outgoing connections. So it stays free while its server
    restarts."""
    while True:
        port = 20_000 + int.from_bytes(os.urandom(2)) % 12_000
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        return port


class Service:
    """A program that logs to a file and says there when it is ready."""

    process: subprocess.Popen  # from its first start on

    def __init__(self, log: Path, port: int = 0) -> None:
        self.log, self.port = log, port or free_port()

    @property
    def is_running(self) -> bool:
        return hasattr(self, "process") and self.process.poll() is None

    def launch(self, command: list, ready: str, **options) -> Self:
        """Start it, and return when its output contains `ready`. Raises RuntimeError if it ends instead."""
        with self.log.open("ab") as log:
            begin = log.tell()
            self.process = subprocess.Popen(
                [str(each) for each in command],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,  # Ctrl-C reaches only the parent, which stops its children in order
                **options,
            )
        for _ in range(TIMEOUT * 20):
            has_ended = self.has_ended_within(0.05)
            if ready.encode() in (output := self.log.read_bytes()[begin:]):
                return self
            if has_ended:
                break
        self.stop(signal.SIGKILL)
        raise RuntimeError(f"{command[0]} did not become ready:\n{output.decode(errors='replace')}")

    def has_ended_within(self, seconds: float) -> bool:
        try:
            self.process.wait(seconds)
        except subprocess.TimeoutExpired:
            return False
        return True

    def stop(self, how: int = signal.SIGKILL) -> None:
        """Send the signal, and wait for the end."""
        if self.is_running:
            self.process.send_signal(how)
            self.process.wait(TIMEOUT)


class PostgreSQL(Service):
    """An empty database. Its files are in a folder that `remove` deletes. Without `fsync`, data survives the
    death of the process, but not that of the machine."""

    def __init__(self, log: Path, *, fsync: bool = False) -> None:
        super().__init__(log)
        self.fsync = fsync
        self.folder = tempfile.mkdtemp(prefix="k8sarch-postgresql-")
        if AS_USER:
            shutil.chown(self.folder, AS_USER["user"])
        options = ["--no-sync", "--auth=trust", "--username=k8sarch", "--encoding=UTF8", "--locale=C.UTF-8"]
        initdb = [programs.find_postgresql("initdb"), *options, self.folder]
        subprocess.run(initdb, check=True, stdout=subprocess.DEVNULL, cwd=self.folder, **AS_USER)

    @property
    def url(self) -> str:
        return f"postgres://k8sarch@127.0.0.1:{self.port}/postgres"

    def start(self) -> Self:
        settings = {
            "listen_addresses": "127.0.0.1",
            "port": self.port,
            "unix_socket_directories": "",
            "max_connections": 300,
            "fsync": self.fsync,
            # Only a transaction that asks for it waits for this standby, which never comes.
            "synchronous_standby_names": "nobody",
            "synchronous_commit": "local",
        }
        options = [f"--{name}={value}" for name, value in settings.items()]
        command = [programs.find_postgresql("postgres"), "-D", self.folder, *options]
        return self.launch(command, "ready to accept connections", cwd=self.folder, **AS_USER)

    def stop(self, how: int = signal.SIGQUIT) -> None:
        """SIGQUIT is the immediate shutdown: the next start recovers as after a crash."""
        super().stop(how)

    def remove(self) -> None:
        self.stop()
        shutil.rmtree(self.folder, ignore_errors=True)

    def rows(self, query: str, *values) -> list[tuple]:
        with psycopg.connect(self.url) as connection:
            cursor = connection.execute(query, values)
            return cursor.fetchall() if cursor.description else []


class Valkey(Service):
    """Valkey, or else Redis. It saves nothing."""

    @property
    def url(self) -> str:
        return f"redis://127.0.0.1:{self.port}"

    def start(self) -> Self:
        options = ["--bind", "127.0.0.1", "--port", self.port, "--save", ""]
        return self.launch(
            [programs.find_valkey(), *options], "Ready to accept connections", cwd=self.log.parent
        )


class Caddy(Service):
    """Caddy with the Caddyfile of deploy/, in front of the servers on `server_ports`. Its state is beside its
    log."""

    def __init__(self, log: Path, server_ports: list[int], port: int = 0) -> None:
        super().__init__(log, port)
        self.environment = {
            "SITE": f"http://:{self.port}",
            "BIND": "127.0.0.1",
            "SERVERS": " ".join(f"127.0.0.1:{port}" for port in server_ports),
            "HOME": str(log.parent),
        }

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def start(self) -> Self:
        command = [shutil.which("caddy"), "run", "--config", CADDYFILE]
        return self.launch(command, "serving initial configuration", env=self.environment)
