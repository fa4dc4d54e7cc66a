"""Requests to the Kubernetes API over HTTP, as kubectl sends them, beside a bare Django view that answers the
same bytes. Both run under Daphne in a process of their own, and each request waits for the one before.
"""

import http.client
import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from tests.bench.sandbox.server import ROOT, Figure

REQUESTS = 500
READ = "/api/v1/namespaces/default/configmaps/kube-root-ca.crt"
TICK = os.sysconf("SC_CLK_TCK") if hasattr(os, "sysconf") else 100
START_TIMEOUT = 20  # real seconds for the start of a server

BARE_VIEW = """
from pathlib import Path
from django.conf import settings
settings.configure(SECRET_KEY="bench", ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], MIDDLEWARE=[])
from django.core.asgi import get_asgi_application
from django.http import HttpResponse
from django.urls import re_path
BODY = Path("body.json").read_bytes()
async def view(request):
    return HttpResponse(BODY, content_type="application/json")
urlpatterns = [re_path("", view)]
application = get_asgi_application()
"""


class Client:
    """One connection to a server, and the CPU time of its process."""

    def __init__(self, process: subprocess.Popen, port: int) -> None:
        self.process = process
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=START_TIMEOUT)

    def ask(self, method: str, path: str, body: str | None = None) -> bytes:
        """Send a request and return the response's body."""
        self.connection.request(method, path, body, {"Content-Type": "application/json"})
        answer = self.connection.getresponse()
        content = answer.read()
        assert answer.status < 300, f"{method} {path}: {content[:200]!r}"
        return content

    def cpu(self) -> float:
        """CPU seconds of the server so far."""
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / TICK

    def requests_a_second(self, method: str, path: str, body: str | None = None) -> float:
        """Requests that the server answers in a CPU second. `#` in the body stands for their number."""
        for number in range(REQUESTS // 10):
            self.ask(method, path, body and body.replace("#", f"warm-{number}"))
        begun = self.cpu()
        for number in range(REQUESTS):
            self.ask(method, path, body and body.replace("#", str(number)))
        return REQUESTS / (self.cpu() - begun)


@contextmanager
def gateway() -> Iterator[Client]:
    """A cluster behind the gateway."""
    command = [sys.executable, str(ROOT / "manage.py"), "runcluster", "--plain-http"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None, "it was asked for a pipe"
        address = urlsplit(process.stdout.readline().removeprefix("Ready ").strip())
        assert address.port, "the server says where it listens"
        yield Client(process, address.port)
        process.terminate()


@contextmanager
def bare_view(body: bytes) -> Iterator[Client]:
    """A Django view that answers every request with `body`."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "bare_view.py").write_text(BARE_VIEW)
        (Path(folder) / "body.json").write_bytes(body)
        command = [sys.executable, "-m", "daphne", "-v", "0", "-p", str(port), "bare_view:application"]
        with subprocess.Popen(command, cwd=folder, stderr=subprocess.DEVNULL) as process:
            last_try = time.monotonic() + START_TIMEOUT
            while True:
                try:
                    socket.create_connection(("127.0.0.1", port)).close()
                    break
                except OSError:
                    if time.monotonic() > last_try:
                        raise
                    time.sleep(0.05)
            yield Client(process, port)
            process.terminate()


def api_figures() -> Iterator[Figure]:
    """What reads and writes cost, each as a multiple of the bare view."""
    if not Path("/proc/self/stat").exists():
        return
    with gateway() as cluster:
        body = cluster.ask("GET", READ)
        with bare_view(body) as view:
            bare = view.requests_a_second("GET", READ)
        yield Figure("yardstick: a bare Django view", bare, "requests a CPU s", 1, "view")
        read = cluster.requests_a_second("GET", READ)
        yield Figure("reading an object through the gateway", read, "requests a CPU s", bare / read, "view")
        name = '{"metadata": {"name": "bench-#"}, "data": {"number": "#"}}'
        path = "/api/v1/namespaces/default/configmaps"
        write = cluster.requests_a_second("POST", path, name)
        yield Figure("creating one", write, "requests a CPU s", bare / write, "view")
