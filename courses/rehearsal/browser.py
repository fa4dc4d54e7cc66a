"""A headless browser: cookies, pages, forms and WebSockets of this site, over plain HTTP/1.1.

It knows the site only by its URLs, forms and sockets, and uses no database and no module of the server.
Requests share one connection and run one after the other. Raises OSError when the server does not respond or
hangs up, and Refused for an error status.
"""

import asyncio
import re
from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import urlencode, urljoin, urlsplit

from websockets.asyncio.client import ClientConnection, connect
from websockets.typing import Origin

TOKEN = re.compile(rb'name="csrfmiddlewaretoken" value="([^"]+)"')
ASSET = re.compile(
    rb'<(?:link\s+rel="(?:stylesheet|icon|modulepreload)"\s+href|script[^>]*\ssrc)="(/static/[^"]+)"'
)
IMPORTED = re.compile(rb"""\b(?:from|import) ?["'](\.[^"']+\.js)["']""")
HEADER_BYTES_MAX = 64 * 1024
MESSAGE_BYTES_MAX = 8 * 1024 * 1024
TIMEOUT = 60.0  # real seconds for one response
REDIRECTS_MAX = 5


class Refused(Exception):
    """The site responded with an error status. The message names it and the path."""


@dataclass(frozen=True, slots=True)
class Page:
    """A response: its final path, status, body, and headers with names in lower case."""

    path: str
    status: int
    body: bytes
    headers: Mapping[str, str]

    @property
    def text(self) -> str:
        return self.body.decode()


class Browser:
    """One person's browser on the site at `base_url` (http://HOST:PORT). `tls` pretends that a proxy in front
    of the site speaks TLS. With `compression="deflate"`, sockets are compressed as in a real browser.
    """

    def __init__(self, base_url: str, *, tls: bool = False, compression: str | None = None) -> None:
        split = urlsplit(base_url)
        assert split.hostname is not None, "a URL names its host"
        self.host, self.port, self.tls = split.hostname, split.port or 80, tls
        self.compression = compression
        self.cookies: dict[str, str] = {}
        self.token = ""
        self.fetched: set[str] = set()
        self.reader: asyncio.StreamReader | None = None
        self.writer: asyncio.StreamWriter | None = None

    @property
    def origin(self) -> str:
        return f"{'https' if self.tls else 'http'}://{self.host}:{self.port}"

    # Pages

    async def get(self, path: str, *, htmx: bool = False) -> Page:
        """Get a page and follow redirects. Raises Refused."""
        return await self.follow_redirects(await self.request("GET", path, htmx=htmx))

    async def post(self, path: str, fields: Mapping[str, str | list[str]], *, htmx: bool = False) -> Page:
        """Send a form with the CSRF token of the last page, and follow redirects. Raises Refused."""
        body = urlencode({"csrfmiddlewaretoken": self.token, **fields}, doseq=True).encode()
        return await self.follow_redirects(await self.request("POST", path, body, htmx=htmx))

    async def assets(self, page: Page) -> int:
        """Fetch the page's styles and scripts that are not cached yet, with the modules that they import.
        Returns how many.
        """
        before, wanted = len(self.fetched), [path.decode() for path in ASSET.findall(page.body)]
        while wanted:
            path = wanted.pop(0)
            if path not in self.fetched:
                self.fetched.add(path)
                _status, _head, body, _path = await self.request("GET", path)
                if path.endswith(".js"):
                    wanted += [urljoin(path, match.decode()) for match in IMPORTED.findall(body)]
        return len(self.fetched) - before

    async def follow_redirects(self, response: tuple[int, dict[str, str], bytes, str]) -> Page:
        """Follow the redirects of a response."""
        for _ in range(REDIRECTS_MAX):
            status, headers, body, path = response
            if status not in (301, 302, 303, 307, 308):
                break
            location = urlsplit(headers["location"])
            response = await self.request(
                "GET", location.path + (f"?{location.query}" if location.query else "")
            )
        status, headers, body, path = response
        if status >= 400:
            raise Refused(f"{status} at {path}")
        match = TOKEN.search(body)
        if match:
            self.token = match[1].decode()
        return Page(path, status, body, headers)

    async def request(
        self, method: str, path: str, body: bytes = b"", *, htmx: bool = False
    ) -> tuple[int, dict[str, str], bytes, str]:
        """Send one request, as htmx does if `htmx` is true. Returns status, headers, body and path."""
        lines = [
            f"{method} {path} HTTP/1.1",
            f"Host: {self.host}:{self.port}",
            f"Cookie: {self.cookie}",
            f"Origin: {self.origin}",
            f"Referer: {self.origin}/",
            "Accept-Language: en",
            # Pages and scripts are searched for links, so they must not be compressed.
            "Accept-Encoding: br" if path.endswith(".css") else "Accept-Encoding: identity",
            *(["X-Forwarded-Proto: https"] if self.tls else []),
            *(["HX-Request: true"] if htmx else []),
        ]
        if method == "POST":
            lines += [f"Content-Length: {len(body)}", "Content-Type: application/x-www-form-urlencoded"]
        request = "\r\n".join([*lines, "", ""]).encode() + body
        async with asyncio.timeout(TIMEOUT):
            for is_last_try in (False, True):
                is_fresh = self.writer is None or self.writer.is_closing()
                if is_fresh:
                    self.reader, self.writer = await asyncio.open_connection(
                        self.host, self.port, limit=HEADER_BYTES_MAX
                    )
                assert self.reader is not None and self.writer is not None, "it was just opened"
                try:
                    self.writer.write(request)
                    raw_headers = await self.reader.readuntil(b"\r\n\r\n")
                except (asyncio.IncompleteReadError, ConnectionError):
                    self.writer.close()
                    self.writer = None
                    if is_fresh or is_last_try:  # the server may have closed the idle connection
                        raise
                    continue
                return await self.read_response(raw_headers, path)
        raise ConnectionError(f"{self.host}:{self.port} hangs up")

    async def read_response(self, raw_headers: bytes, path: str) -> tuple[int, dict[str, str], bytes, str]:
        """Read the rest of a response after its headers, and store its cookies."""
        assert self.reader is not None, "something was read from it"
        first, *rest = raw_headers.decode("latin1").split("\r\n")
        status, headers = int(first.split()[1]), {}
        for line in rest:
            name, _, value = line.partition(":")
            name, value = name.strip().lower(), value.strip()
            if name == "set-cookie":
                key, _, cookie = value.partition(";")[0].partition("=")
                self.cookies[key] = cookie
            else:
                headers[name] = value
        body = b""
        if headers.get("transfer-encoding") == "chunked":
            while size := int((await self.reader.readline()).split(b";")[0], 16):
                body += await self.reader.readexactly(size)
                await self.reader.readexactly(2)
            await self.reader.readexactly(2)
        elif status not in (204, 304):
            body = await self.reader.readexactly(int(headers.get("content-length", 0)))
        return status, headers, body, path

    # Sockets

    async def socket(self, path: str) -> ClientConnection:
        """Open a WebSocket of the site with this browser's cookies."""
        return await connect(
            f"ws://{self.host}:{self.port}{path}",
            origin=Origin(self.origin),
            additional_headers={
                "Cookie": self.cookie,
                "Accept-Language": "en",
                **({"X-Forwarded-Proto": "https"} if self.tls else {}),
            },
            compression=self.compression,
            max_size=MESSAGE_BYTES_MAX,
            open_timeout=TIMEOUT,
            ping_interval=None,
            proxy=None,
        )

    @property
    def cookie(self) -> str:
        return "; ".join(f"{name}={value}" for name, value in self.cookies.items())

    async def close(self) -> None:
        if self.writer is not None:
            self.writer.close()
            self.writer = None
