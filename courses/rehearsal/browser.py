"""A headless browser: cookies, pages, forms and WebSockets of this site, over plain HTTP.

It knows the site only by its URLs, forms and sockets, and uses no database and no module of the server.
Requests share one connection and run one after the other. Raises OSError when the server does not respond or
hangs up, and Refused for an error status.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from http import HTTPStatus
from typing import TYPE_CHECKING
from urllib.parse import urlencode, urljoin, urlsplit

from websockets.asyncio.client import ClientConnection, connect
from websockets.typing import Origin

if TYPE_CHECKING:
    import aiohttp

TOKEN = re.compile(rb'name="csrfmiddlewaretoken" value="([^"]+)"')
ASSET = re.compile(
    rb'<(?:link\s+rel="(?:stylesheet|icon|modulepreload)"\s+href|script[^>]*\ssrc)="(/static/[^"]+)"'
)
JS_IMPORT = re.compile(rb"""\b(?:from|import) ?["'](\.[^"']+\.js)["']""")
MESSAGE_BYTES_MAX = 8 * 1024 * 1024
TIMEOUT = 60.0  # real seconds for one response
REDIRECTS_MAX = 5
REDIRECT_STATUSES = (301, 302, 303, 308)


class Refused(Exception):
    """The site responded with an error status. The message names it and the path."""


@dataclass(frozen=True, slots=True)
class Page:
    """A response: its path, status, body and headers. The names of the headers ignore case."""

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
        # A cookie jar would withhold the secure cookies from a site that only pretends to use TLS.
        self.cookies: dict[str, str] = {}
        self.token = ""
        self.fetched: set[str] = set()
        self._session: aiohttp.ClientSession | None = None

    @property
    def origin(self) -> str:
        return f"{'https' if self.tls else 'http'}://{self.host}:{self.port}"

    # Pages

    async def get(self, path: str, *, htmx: bool = False) -> Page:
        """Get a page and follow redirects. Raises Refused."""
        return await self._follow_redirects(await self._request("GET", path, htmx=htmx))

    async def post(self, path: str, fields: Mapping[str, str | list[str]], *, htmx: bool = False) -> Page:
        """Send a form with the CSRF token of the last page, and follow redirects. Raises Refused."""
        body = urlencode({"csrfmiddlewaretoken": self.token, **fields}, doseq=True).encode()
        return await self._follow_redirects(await self._request("POST", path, body, htmx=htmx))

    async def fetch_assets(self, page: Page) -> int:
        """Fetch the page's styles and scripts that are not cached yet, with the modules that they import.
        Returns how many.
        """
        count_before, pending = len(self.fetched), [path.decode() for path in ASSET.findall(page.body)]
        while pending:
            path = pending.pop(0)
            if path not in self.fetched:
                self.fetched.add(path)
                asset = await self._request("GET", path)
                if path.endswith(".js"):
                    pending += [urljoin(path, match.decode()) for match in JS_IMPORT.findall(asset.body)]
        return len(self.fetched) - count_before

    async def _follow_redirects(self, page: Page) -> Page:
        """Return the page at the end of the redirects, and keep its CSRF token. Raises Refused."""
        for _ in range(REDIRECTS_MAX):
            if page.status not in REDIRECT_STATUSES:
                break
            location = urlsplit(page.headers["Location"])
            page = await self._request("GET", location._replace(scheme="", netloc="", fragment="").geturl())
        if page.status >= 400:
            raise Refused(f"{page.status} at {page.path}")
        if match := TOKEN.search(page.body):
            self.token = match[1].decode()
        return page

    async def _request(
        self, method: str, path: str, body: bytes | None = None, *, htmx: bool = False
    ) -> Page:
        """Send a request, and again if its class has just moved to another server. Raises Refused."""
        for _ in range(REDIRECTS_MAX):
            page = await self._send(method, path, body, htmx=htmx)
            if page.status != HTTPStatus.TEMPORARY_REDIRECT:
                return page
        raise Refused(f"{page.status} at {path}: another server serves this class")

    async def _send(self, method: str, path: str, body: bytes | None, *, htmx: bool) -> Page:
        """Send one request, as htmx does if `htmx` is true, and store the cookies of the response."""
        import aiohttp  # slow to import, and every command loads this module

        if self._session is None:
            self._session = aiohttp.ClientSession(
                connector=aiohttp.TCPConnector(limit=1),
                cookie_jar=aiohttp.DummyCookieJar(),
                timeout=aiohttp.ClientTimeout(total=TIMEOUT),
                auto_decompress=False,
            )
        headers = {
            **self._common_headers,
            "Origin": self.origin,
            "Referer": f"{self.origin}/",
            # Pages and scripts are searched for links, so they must not be compressed.
            "Accept-Encoding": "br" if path.endswith(".css") else "identity",
        }
        if htmx:
            headers["HX-Request"] = "true"
        if body is not None:
            headers["Content-Type"] = "application/x-www-form-urlencoded"
        url = f"http://{self.host}:{self.port}{path}"
        try:
            response = await self._session.request(
                method, url, data=body, headers=headers, allow_redirects=False
            )
            self.cookies.update({name: cookie.coded_value for name, cookie in response.cookies.items()})
            return Page(path, response.status, await response.read(), response.headers)
        except aiohttp.ClientError as error:
            raise ConnectionError(f"{self.host}:{self.port}: {error}") from error

    # Sockets

    async def socket(self, path: str) -> ClientConnection:
        """Open a WebSocket of the site with this browser's cookies."""
        return await connect(
            f"ws://{self.host}:{self.port}{path}",
            origin=Origin(self.origin),
            additional_headers=self._common_headers,
            compression=self.compression,
            max_size=MESSAGE_BYTES_MAX,
            open_timeout=TIMEOUT,
            ping_interval=None,
            proxy=None,
        )

    @property
    def _common_headers(self) -> dict[str, str]:
        """The headers of both requests and sockets."""
        cookies = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        headers = {"Cookie": cookies, "Accept-Language": "en"}
        if self.tls:
            headers["X-Forwarded-Proto"] = "https"
        return headers

    async def close(self) -> None:
        """Close the HTTP connection. The next request opens another."""
        session, self._session = self._session, None
        if session is not None:
            await session.close()
