"""A server whose disk takes nothing more shows its pages read-only, and goes on when there is room."""

import re
import resource
from collections.abc import Iterator
from http.cookiejar import CookieJar
from time import monotonic
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, build_opener

import orjson
import pytest
from websockets.sync.client import connect

from tests.support.patience import PATIENCE
from tests.support.servers import Server

LESSON = "/lessons/a-worker-dies/the-long-wait/"


class Visitor:
    """A browser with cookies of its own."""

    def __init__(self, server: Server) -> None:
        self.server = server
        self.opener = build_opener(HTTPCookieProcessor(CookieJar()))

    def ask(self, path: str, **fields: str) -> tuple[int, str]:
        """Status and page; with fields it is a form that is posted."""
        data = urlencode(fields).encode() if fields else None
        try:
            with self.opener.open(f"{self.server.address}{path}", data, timeout=PATIENCE) as response:
                return response.status, response.read().decode()
        except HTTPError as refusal:
            return refusal.code, refusal.read().decode()


@pytest.fixture
def server(tmp_path) -> Iterator[Server]:
    server = Server(tmp_path / "data").start()
    yield server
    server.stop()


def home_page(server: Server, *, is_read_only: bool) -> tuple[int, str]:
    """What a newcomer is shown, as soon as it says, or says no more, that the disk is full."""
    ends = monotonic() + PATIENCE
    while monotonic() < ends:
        status, page = Visitor(server).ask("/")
        if ("data-read-only" in page) == is_read_only:
            return status, page
    raise AssertionError(
        f"after {PATIENCE} s the home page says {'no' if is_read_only else 'still'} word of a full disk"
    )


def test_site_is_read_only_while_the_disk_is_full(server: Server):
    first = Visitor(server)
    token = re.search(r'name="csrfmiddlewaretoken" value="(\w+)"', first.ask("/join/")[1])[1]
    joining = {"csrfmiddlewaretoken": token, "code": server.join_code(), "nickname": "Amara"}
    _, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    with connect(f"ws://127.0.0.1:{server.port}/ws/home/", origin=server.address) as socket:
        socket.send('{"do": "hello", "since": null}')
        while orjson.loads(socket.recv(timeout=PATIENCE))["kind"] != "projection":
            pass

        # no file can grow, as on a full disk
        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (0, hard))
        home_page(server, is_read_only=True)  # once the clock of that cluster is saved
        pages = [Visitor(server).ask(path) for path in ("/", "/lessons/", LESSON)]
        refused = first.ask("/join/", **joining)
        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (hard, hard))
        again = home_page(server, is_read_only=False)
        joined = first.ask("/join/", **joining)

    assert [status for status, _ in pages] == [200, 200, 200]
    assert all("data-read-only" in page and "disk is full" in page for _, page in pages)
    assert refused[0] == 503 and "so nothing was changed" in refused[1]
    assert again[0] == 200
    assert joined[0] == 200 and "Amara" in joined[1]
