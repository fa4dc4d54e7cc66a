"""Proxies an HTTP request or a WebSocket to another process, and the responses back.

The other process sees the browser's own headers and authenticates the request itself. The proxy adds one
signed header with the address of the client.
"""

import asyncio
import re
from collections.abc import Awaitable
from typing import Any

import aiohttp
from django.core.signing import BadSignature, Signer
from yarl import URL

from k8sarch.sharding.limits import CONNECT_SECONDS_MAX
from k8sarch.site.asgi_types import Receive, Scope, Send
from k8sarch.site.limits import MOVED

# These must be the same in all releases, because two run side by side during an upgrade.
HEADER = b"x-k8sarch-pipe"
SIGNER = Signer(salt="k8sarch.sharding.proxy")
# These describe one connection (RFC 9110, section 7.6.1), or each server sets them itself.
HOP_BY_HOP = (b"connection", b"keep-alive", b"te", b"transfer-encoding", b"upgrade", b"expect", b"server")
CONTROL = re.compile(rb"[\x00-\x08\x0a-\x1f\x7f]")
CONNECTION_ERRORS = (aiohttp.ClientError, ConnectionError)


def unwrap_scope(scope: Scope) -> tuple[Scope, int]:
    """Return the scope with the address of the original client, and how often it has been proxied. A header
    that none of our processes signed is dropped."""
    signed = dict(scope["headers"]).get(HEADER)
    if signed is None:
        return scope, 0
    scope = {**scope, "headers": [pair for pair in scope["headers"] if pair[0] != HEADER]}
    try:
        hops, _, client = SIGNER.unsign(signed.decode("latin1")).partition(" ")
    except BadSignature:
        return scope, 0
    return {**scope, "client": [client, 0]}, int(hops)


def has_valid_headers(scope: Scope) -> bool:
    """Whether the headers have no control characters. Daphne accepts some that must not be forwarded."""
    return not any(CONTROL.search(value) for _name, value in scope["headers"])


def new_client() -> aiohttp.ClientSession:
    """Return an HTTP client that adds and changes nothing. Each request gets a new connection: on an old one,
    a failure would not tell whether the request had arrived."""
    return aiohttp.ClientSession(
        connector=aiohttp.TCPConnector(limit=0, force_close=True),
        cookie_jar=aiohttp.DummyCookieJar(),
        timeout=aiohttp.ClientTimeout(total=None, sock_connect=CONNECT_SECONDS_MAX),
        auto_decompress=False,
        skip_auto_headers=("Accept", "Accept-Encoding", "Content-Type", "User-Agent"),
        max_field_size=64 * 1024,
    )


class Proxy:
    """One attempt to forward a request. `has_responded`: the client has received the start of a response.
    `may_repeat`: trying again cannot do anything twice. `is_refused`: nothing listens at that address."""

    def __init__(
        self, client: aiohttp.ClientSession, scope: Scope, hops: int, receive: Receive, send: Send
    ) -> None:
        self.client, self.scope, self.receive, self.send = client, scope, receive, send
        self.has_responded = self.is_refused = False
        self.may_repeat = scope.get("method", "GET") in ("GET", "HEAD")
        signed = SIGNER.sign(f"{hops + 1} {(scope.get('client') or [''])[0]}")
        self.headers = [(HEADER.decode(), signed)] + [
            (name.decode("latin1"), value.decode("utf8", "replace"))
            for name, value in scope["headers"]
            if name not in HOP_BY_HOP and name != b"content-length" and not name.startswith(b"sec-websocket-")
        ]

    async def run(self, address: str, body: bytes) -> bool:
        """Proxy to the process at `address`. Returns False if that process failed."""
        path, query = self.scope["raw_path"].decode("latin1"), self.scope["query_string"].decode("latin1")
        url = URL.build(scheme="http", authority=address, path=path, query_string=query, encoded=True)
        try:
            if self.scope["type"] == "websocket":
                await self._forward_socket(url)
            else:
                await _first_of(
                    self._forward_request(url, body), self.receive()
                )  # or until the client leaves
        except (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError) as error:
            self.may_repeat = True  # nothing was sent
            self.is_refused = isinstance(error.__cause__, ConnectionRefusedError)
            return False
        except CONNECTION_ERRORS:
            return False
        return True

    async def _forward_request(self, url: URL, body: bytes) -> None:
        method = self.scope["method"]
        async with self.client.request(
            method, url, headers=self.headers, data=body or None, allow_redirects=False
        ) as response:
            headers = [
                (name, value) for name, value in response.raw_headers if name.lower() not in HOP_BY_HOP
            ]
            self.has_responded = True
            await self.send({"type": "http.response.start", "status": response.status, "headers": headers})
            if response.content_length is None:  # a watch may have no body yet, and Daphne would wait for one
                await self.send({"type": "http.response.body", "more_body": True})
            async for part in response.content.iter_any():
                await self.send({"type": "http.response.body", "body": part, "more_body": True})
            await self.send({"type": "http.response.body"})

    async def _forward_socket(self, url: URL) -> None:
        protocols = self.scope.get("subprotocols", ())
        try:
            socket = await self.client.ws_connect(
                url, headers=self.headers, protocols=protocols, max_msg_size=0
            )
        except aiohttp.WSServerHandshakeError:  # the owner has refused it
            await self.send({"type": "websocket.close"})
            return
        async with socket:
            self.has_responded = True
            await self.send({"type": "websocket.accept", "subprotocol": socket.protocol})
            await _first_of(self._forward_to_owner(socket), self._forward_to_client(socket))

    async def _forward_to_owner(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        while (message := await self.receive())["type"] == "websocket.receive":
            if message.get("text") is not None:
                await socket.send_str(message["text"])
            else:
                await socket.send_bytes(message["bytes"])

    async def _forward_to_client(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        while (message := await socket.receive()).type in (aiohttp.WSMsgType.TEXT, aiohttp.WSMsgType.BINARY):
            kind = "text" if message.type == aiohttp.WSMsgType.TEXT else "bytes"
            await self.send({"type": "websocket.send", kind: message.data})
        code = message.data if message.type == aiohttp.WSMsgType.CLOSE else 0
        is_allowed = code == 1000 or 3000 <= code < 5000  # Daphne sends no others
        await self.send({"type": "websocket.close", "code": code if is_allowed else MOVED})


async def _first_of(*awaitables: Awaitable[Any]) -> None:
    """Run the awaitables until one finishes, and cancel the others. Raises what the first one raises."""
    tasks = [asyncio.ensure_future(each) for each in awaitables]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        await asyncio.gather(*done)
    finally:
        for task in tasks:
            task.cancel()
