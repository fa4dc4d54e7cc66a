"""A visitor of a real server, without a browser."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from http.cookiejar import CookieJar
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, Request, build_opener

from websockets.sync.client import ClientConnection, connect

from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT


class Visitor:
    """An HTTP and WebSocket client with cookies and a CSRF token."""

    def __init__(self, server: Server) -> None:
        self.server = server
        self.jar = CookieJar()
        self.opener = build_opener(HTTPCookieProcessor(self.jar))
        self.token = ""

    def get(self, path: str) -> str:
        """The page, whose token the next form carries."""
        text = self.opener.open(self.server.address + path).read().decode()
        found = re.search(r'name="csrfmiddlewaretoken" value="(\w+)"', text)
        self.token = found[1] if found else self.token
        return text

    def post(self, path: str, body: bytes | dict[str, object], **headers: str) -> tuple[int, str, str]:
        """Status, text, and where it led."""
        content = urlencode(body).encode() if isinstance(body, dict) else body
        request = Request(
            self.server.address + path,
            content,
            {"X-CSRFToken": self.token, "Origin": self.server.address, **headers},
        )
        try:
            response = self.opener.open(request)
        except HTTPError as error:
            return error.code, error.read().decode(errors="replace"), path
        return response.status, response.read().decode(), response.url

    @contextmanager
    def connect(self, path: str, origin: str = "") -> Iterator[ClientConnection]:
        cookies = "; ".join(f"{cookie.name}={cookie.value}" for cookie in self.jar)
        with connect(
            f"ws://127.0.0.1:{self.server.port}{path}",
            origin=origin or self.server.address,
            max_size=None,
            open_timeout=TIMEOUT,
            close_timeout=2,
            additional_headers={"Cookie": cookies} if cookies else None,
        ) as opened:
            yield opened
