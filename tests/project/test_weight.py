"""How many bytes a browser has to load for a sandbox and for a lesson, measured at a running server.

The measure: the page, every file that its HTML names, and every module that those import at once (what
import() loads when it is first needed does not count), each with `Accept-Encoding: br, gzip`.
"""

import gzip
import http.client
import re
from collections.abc import Iterator
from urllib.parse import urljoin, urlsplit

import brotli
import pytest

from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT

SCRIPTS_AND_STYLES_MAX = 60_000  # bytes; a guard: the whole page may have 140_000
ALL_MAX = 140_000
LESSON_MAX = 150_000
LESSON = "/lessons/a-worker-dies/node-failure-and-eviction/"
NAMED = re.compile(r"""<(?:script|link)[^>]*?(?:src|href)="([^"]+\.(?:js|css|svg)[^"]*)\"""")
IMPORTED = re.compile(r"""(?:\bfrom|\bimport)\s*["']([^"']+\.js)["']""")


class Browser:
    """Fetches with the headers of a browser, and remembers the cookies."""

    def __init__(self, address: str) -> None:
        self.address = address
        self.cookies: dict[str, str] = {}

    def fetch(self, path: str, form: str | None = None) -> tuple[int, bytes, http.client.HTTPMessage]:
        """Status, body as it came over the wire, headers."""
        connection = http.client.HTTPConnection(urlsplit(self.address).netloc, timeout=TIMEOUT)
        headers = {
            "Accept-Encoding": "br, gzip",
            "Cookie": "; ".join(f"{k}={v}" for k, v in self.cookies.items()),
        }
        if form is not None:
            headers["Content-Type"] = "application/x-www-form-urlencoded"
        connection.request("GET" if form is None else "POST", path, form, headers)
        answer = connection.getresponse()
        body = answer.read()
        for cookie in answer.headers.get_all("Set-Cookie") or ():
            name, _, value = cookie.split(";")[0].partition("=")
            self.cookies[name] = value
        return answer.status, body, answer.headers


def opened(body: bytes, headers: http.client.HTTPMessage) -> str:
    """The text of a body that may have come compressed. A tiny file can be smaller with gzip."""
    decompress = {"br": brotli.decompress, "gzip": gzip.decompress}.get(
        headers.get("Content-Encoding", ""), bytes
    )
    return decompress(body).decode()


def new_sandbox(browser: Browser) -> str:
    """The path of a sandbox that was just created."""
    _, body, _ = browser.fetch("/sandboxes/")
    token = re.search(rb'name="csrfmiddlewaretoken" value="([^"]+)"', body).group(1).decode()
    form = f"csrfmiddlewaretoken={token}&name=Shop&control_planes=3&workers=4&zones=2&seed=7&shop=on"
    status, body, headers = browser.fetch("/sandboxes/", form)
    assert status == 302, body.decode()[:2000]
    return headers["Location"]


def weights(browser: Browser, page: str) -> dict[str, int]:
    """Return the compressed size in bytes of a page and of each file that it loads at once, by path."""
    status, body, headers = browser.fetch(page)
    assert status == 200, page
    found = {"page": len(body)}
    waiting = [urljoin(page, each) for each in NAMED.findall(opened(body, headers))]
    while waiting:
        path = waiting.pop()
        if path in found:
            continue
        status, body, headers = browser.fetch(path)
        assert status == 200, path
        found[path] = len(body)
        if path.endswith(".js"):
            waiting += [urljoin(path, each) for each in IMPORTED.findall(opened(body, headers))]
    return found


@pytest.fixture(scope="module")
def browser(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Browser]:
    server = Server(tmp_path_factory.mktemp("weight")).start()
    yield Browser(server.address)
    server.stop()


@pytest.fixture(scope="module")
def loaded(browser: Browser) -> dict[str, int]:
    return weights(browser, new_sandbox(browser))


def heaviest(loaded: dict[str, int]) -> str:
    """For whoever must find what to load later."""
    most = sorted(loaded.items(), key=lambda item: -item[1])[:25]
    return "\n".join(
        [f"{sum(loaded.values())} bytes in {len(loaded)}:", *(f"{size:6} {path}" for path, size in most)]
    )


def test_scripts_and_styles_of_a_sandbox_page_are_light(loaded):
    parts = {path: size for path, size in loaded.items() if path.endswith((".js", ".css"))}

    assert any("main." in path for path in parts) and any("/chunks/" in path for path in parts)
    assert sum(parts.values()) <= SCRIPTS_AND_STYLES_MAX, heaviest(parts)


def test_sandbox_page_loads_the_map_in_one_chunk(loaded):
    assert len([path for path in loaded if "/chunks/" in path]) <= 2, "the map, and the helpers of esbuild"


def test_the_whole_sandbox_page_is_light(loaded):
    assert sum(loaded.values()) <= ALL_MAX, heaviest(loaded)


def test_a_lesson_page_is_light(browser):
    loaded = weights(browser, LESSON)

    assert sum(loaded.values()) <= LESSON_MAX, heaviest(loaded)
