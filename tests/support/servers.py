"""The real server as a child process, for tests that must not share a process with it.

Contract: `Server` runs `manage.py up` on a port of its own choice, with a data folder that the test gives.
It can be killed at any moment and started again on the same folder and port.
"""

import os
import shutil
import socket
import subprocess
import sys
from pathlib import Path

import psutil

from k8sarch.cli import backup
from tests.support.shared_files import lock_shared
from tests.support.timeouts import TIMEOUT

ROOT = Path(__file__).resolve().parents[2]

FIRST_START_MEMORY = "first-start-memory"  # a file in TESTS_SHARED


def answer_to(port: int, head: str, body: bytes = b"") -> bytes:
    """What a server answers to a request that is sent as it is written and may be incomplete."""
    with socket.create_connection(("127.0.0.1", port), timeout=TIMEOUT) as connection:
        connection.sendall(head.encode() + b"\r\n" + body)
        received = b""
        while part := connection.recv(65536):
            received += part
    return received


def fill(data: Path) -> None:
    """Put into a new data folder what the first start of a server makes: a database with the demo class,
    secrets, collected static files. That takes ten seconds of computing, so one process makes it for all."""
    with lock_shared("data-folder") as made:
        if not made.exists():
            server = Server(made.with_name("first-start")).launch()
            made.with_name(FIRST_START_MEMORY).write_text(str(server.memory))
            server.stop()
            server.data.rename(made)
    shutil.copytree(made, data, dirs_exist_ok=True)


class Server:
    """`manage.py up`, from `start` to `stop`; `output` holds the lines that it printed until it was ready."""

    def __init__(self, data: Path, *options: str, warm_up: bool = False, demo_term: bool = False) -> None:
        self.data = data
        # The warm-up takes CPU time for a lesson that most tests never open.
        self.options = options if warm_up else (*options, "--no-warm-up")
        if not demo_term:
            self.options += ("--empty-demo",)
        self.port = 0
        self.output: list[str] = []
        self.process: subprocess.Popen[str] | None = None

    @property
    def address(self) -> str:
        """Where it listens, without a slash at the end."""
        return f"http://127.0.0.1:{self.port}"

    @property
    def memory(self) -> int:
        """Its resident bytes."""
        return psutil.Process(self.process.pid).memory_info().rss

    def start(self) -> "Server":
        """Return when it listens. Raises AssertionError with what it printed when it ends instead."""
        if not (self.data / backup.DATABASE).exists():
            fill(self.data)
        return self.launch()

    def launch(self) -> "Server":
        """Start it on its folder as it is."""
        self.process = subprocess.Popen(
            [sys.executable, str(ROOT / "manage.py"), "up", "--port", str(self.port), *self.options],
            env={**os.environ, "K8SARCH_DATA": str(self.data), "K8SARCH_NO_VENV": "1"},
            stdout=subprocess.PIPE,
            text=True,
        )
        self.output = []
        for line in self.process.stdout:
            self.output.append(line.rstrip())
            if line.startswith("Ready."):
                self.port = int(line.split("127.0.0.1:")[1].split("/")[0])
            if "Ctrl-C" in line:
                return self
        raise AssertionError("\n".join(["`up` ended without being ready:", *self.output]))

    def stop(self) -> None:
        """Shut it down gracefully."""
        self.process.terminate()
        self.process.wait(timeout=TIMEOUT)
        self.process.stdout.close()

    def kill(self) -> None:
        """Kill it, so that it saves nothing and notifies no client."""
        self.process.kill()
        self.process.wait(timeout=TIMEOUT)
        self.process.stdout.close()

    def login(self) -> tuple[str, str]:
        """User name and password of the demo class's instructor, as printed."""
        line = next(line for line in self.output if "sign in as" in line)
        name, password = line.split("sign in as ")[1].split(", password ")
        return name, password

    def join_code(self) -> str:
        """The join code of the demo class, as printed."""
        return next(line for line in self.output if "join code" in line).split("join code ")[1]


def manage(data: Path, *arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run `manage.py` with the production settings and the data folder `data`."""
    defaults = {
        "K8SARCH_DATA": str(data),
        "K8SARCH_NO_VENV": "1",
        "DJANGO_SETTINGS_MODULE": "k8sarch.settings",
    }
    return subprocess.run(
        [sys.executable, "manage.py", *arguments],
        cwd=ROOT,
        env={**os.environ, **defaults, **environment},
        capture_output=True,
        text=True,
        timeout=3 * TIMEOUT,
    )
