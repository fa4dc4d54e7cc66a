"""A server whose disk takes nothing more shows its pages read-only, and goes on when there is room."""

import os
import re
import resource
import subprocess
import sys
from collections.abc import Iterator
from http.cookiejar import CookieJar
from time import monotonic
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, build_opener

import orjson
import pytest
from websockets.sync.client import ClientConnection, connect

from tests.support.servers import ROOT, Server
from tests.support.timeouts import TIMEOUT

LESSON = "/lessons/a-worker-dies/node-failure-and-eviction/"


class Visitor:
    """A browser with cookies of its own."""

    def __init__(self, server: Server) -> None:
        self.server = server
        self.cookies = CookieJar()
        self.opener = build_opener(HTTPCookieProcessor(self.cookies))

    def ask(self, path: str, **fields: str) -> tuple[int, str]:
        """Status and page; with fields it is a form that is posted."""
        data = urlencode(fields).encode() if fields else None
        try:
            with self.opener.open(f"{self.server.address}{path}", data, timeout=TIMEOUT) as response:
                return response.status, response.read().decode()
        except HTTPError as refusal:
            return refusal.code, refusal.read().decode()


@pytest.fixture(scope="module")
def server(tmp_path_factory) -> Iterator[Server]:
    server = Server(tmp_path_factory.mktemp("data")).start()
    yield server
    server.stop()


def set_full(server: Server, is_full: bool) -> None:
    """Let no write to any file succeed, as on a full disk: database, snapshots, checkpoints and the log."""
    _, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (0 if is_full else hard, hard))


def home_page(server: Server, *, is_read_only: bool) -> tuple[int, str]:
    """What a newcomer is shown, as soon as it says, or says no more, that the disk is full."""
    ends = monotonic() + TIMEOUT
    while monotonic() < ends:
        status, page = Visitor(server).ask("/")
        if ("data-read-only" in page) == is_read_only:
            return status, page
    raise AssertionError(
        f"after {TIMEOUT} s the home page says {'no' if is_read_only else 'still'} word of a full disk"
    )


def reply(socket: ClientConnection, request: dict, *kinds: str, **having: object) -> dict:
    """Send a request, and return the next message of one of these kinds that has these values."""
    socket.send(orjson.dumps(request).decode())
    ends = monotonic() + TIMEOUT
    while True:
        message = orjson.loads(socket.recv(timeout=ends - monotonic()))
        if message["kind"] in kinds and having.items() <= message.items():
            return message


def test_no_confirmed_command_is_lost_and_no_refused_one_is_kept(server: Server):
    """It is the first test, because it needs a server that has not opened a cluster yet."""
    visitor = Visitor(server)
    token = re.search(r'name="csrfmiddlewaretoken" value="(\w+)"', visitor.ask("/sandboxes/")[1])[1]
    shape = {"name": "Mine", "control_planes": "1", "workers": "2", "zones": "1", "seed": "1", "shop": "on"}
    page = visitor.ask("/sandboxes/", csrfmiddlewaretoken=token, **shape)[1]
    path = re.search(r"/sandboxes/[0-9a-f-]{36}/", page)[0]
    cookie = {"Cookie": "; ".join(f"{each.name}={each.value}" for each in visitor.cookies)}
    results = {}

    set_full(server, True)  # before the first cluster of the process, which makes the file of the watchdog
    with connect(
        f"ws://127.0.0.1:{server.port}/ws{path}", origin=server.address, additional_headers=cookie
    ) as socket:

        def create(name: str) -> None:
            request = {"do": "kubectl", "line": f"create namespace {name}", "id": name}
            results[name] = reply(socket, request, "printed", "error")

        reply(socket, {"do": "hello", "since": None}, "projection")
        create("refused-1")
        set_full(server, False)
        create("confirmed-1")
        set_full(server, True)
        create("refused-2")
        # Time passes, with snapshots that stay in memory, and the past can be visited.
        reply(socket, {"do": "run_until", "what": "instant", "at": 200_000_000}, "frame", at=200_000_000)
        reply(socket, {"do": "go", "at": 100_000_000}, "projection", at=100_000_000)
        reply(socket, {"do": "live"}, "projection", past=False)
        set_full(server, False)
        create("confirmed-2")
        set_full(server, True)
        create("refused-3")
    server.kill()
    refused_start = start_on_full_disk(server)
    server.start()

    for name, result in results.items():
        assert ("could not be saved" if "refused" in name else "created") in str(result)
    assert refused_start.returncode == 1 and "is full. Nothing was lost" in refused_start.stderr
    assert re.findall(r"namespace ([\w-]+)", visitor.ask(f"{path}tape/")[1]) == ["confirmed-1", "confirmed-2"]


def start_on_full_disk(server: Server) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, ROOT / "manage.py", "up", "--port", "0"],
        env={**os.environ, "K8SARCH_DATA": str(server.data), "K8SARCH_NO_VENV": "1"},
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0)),
        capture_output=True,
        text=True,
        timeout=TIMEOUT,
    )


def test_site_is_read_only_while_the_disk_is_full(server: Server):
    first = Visitor(server)
    token = re.search(r'name="csrfmiddlewaretoken" value="(\w+)"', first.ask("/join/")[1])[1]
    joining = {"csrfmiddlewaretoken": token, "code": server.join_code(), "nickname": "Amara"}
    with connect(f"ws://127.0.0.1:{server.port}/ws/home/", origin=server.address) as socket:
        socket.send('{"do": "hello", "since": null}')
        while orjson.loads(socket.recv(timeout=TIMEOUT))["kind"] != "projection":
            pass

        set_full(server, True)
        home_page(server, is_read_only=True)  # once the clock of that cluster is saved
        pages = [Visitor(server).ask(path) for path in ("/", "/lessons/", LESSON)]
        refused = first.ask("/join/", **joining)
        set_full(server, False)
        again = home_page(server, is_read_only=False)
        joined = first.ask("/join/", **joining)

    assert [status for status, _ in pages] == [200, 200, 200]
    assert all("data-read-only" in page and "disk is full" in page for _, page in pages)
    assert refused[0] == 503 and "so nothing was changed" in refused[1]
    assert again[0] == 200
    assert joined[0] == 200 and "Amara" in joined[1]
