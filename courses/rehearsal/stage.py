"""A page's socket to its cluster, like socket.js and projection.js in the browser: applies rows, acknowledges
messages, sends requests.

One task reads. Each message wakes whoever waits in `until`. `closed` is the reason why the server closed the
socket, or "".
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import orjson
from websockets.asyncio.client import ClientConnection
from websockets.exceptions import ConnectionClosed

from courses.rehearsal.browser import Browser
from k8sarch.sandbox.web.heartbeat import BEAT

SEEN_EACH = 16
SEEN_AFTER = 5.0  # real seconds
Content = dict[str, Any]


class SocketClosed(Exception):
    """The socket closed before the expected message came."""


class Stage:
    """One open cluster. `on_message` is called with every message."""

    def __init__(self, on_message: Callable[[Content], None] = lambda content: None) -> None:
        self.on_message = on_message
        self.tables: dict[str, dict[str, Content]] = {}
        self.at = 0
        self.verdict: Content = {}
        self.role: Content = {}  # see k8sarch/explain/scenes/role.py; only after a request for a scene
        self.last_move = ""
        self.hello: Content = {}
        self.error = ""
        self.closed = ""
        self.number = self.acknowledged = 0
        self.unacknowledged_since = 0.0  # real time of the first message that is not acknowledged
        self.received_at = time.monotonic()  # of the last message or heartbeat
        self.websocket: ClientConnection | None = None
        self.changed = asyncio.Condition()
        self.reading: asyncio.Task[None] | None = None

    async def open(self, browser: Browser, path: str, since: int | None = None) -> None:
        """Connect and wait for the first projection. `since`: the last change that the page has shown. Raises
        SocketClosed."""
        self.websocket = await browser.socket(path)
        self.reading = asyncio.create_task(self.read())
        self.hello = {"do": "hello", "since": since}
        await self.send(self.hello)
        await self.until(lambda: bool(self.tables))

    async def send(self, content: Content) -> None:
        """Send a request. Raises SocketClosed."""
        assert self.websocket is not None, "open() has connected"
        try:
            await self.websocket.send(orjson.dumps(content).decode())
        except ConnectionClosed as error:
            raise SocketClosed(str(error)) from error

    async def until(self, condition: Callable[[], bool]) -> None:
        """Wait until `condition()` is true. Raises SocketClosed if the socket closes first."""
        async with self.changed:
            await self.changed.wait_for(lambda: condition() or bool(self.closed))
        if not condition():
            raise SocketClosed(self.closed)

    async def read(self) -> None:
        """Read messages until the socket closes."""
        assert self.websocket is not None, "open() has connected"
        try:
            while True:
                try:
                    async with asyncio.timeout(SEEN_AFTER):
                        text = await self.websocket.recv()
                except TimeoutError:
                    await self.acknowledge()
                    continue
                now = self.received_at = time.monotonic()
                if text == BEAT:
                    if now - self.unacknowledged_since >= SEEN_AFTER:  # heartbeats prevent the timeout
                        await self.acknowledge()
                    continue
                self.number += 1
                if self.number - self.acknowledged == 1:
                    self.unacknowledged_since = now
                if (
                    self.number - self.acknowledged >= SEEN_EACH
                    or now - self.unacknowledged_since >= SEEN_AFTER
                ):
                    await self.acknowledge()
                await self.apply(orjson.loads(text))
        except ConnectionClosed as error:
            self.closed = str(error)
            async with self.changed:
                self.changed.notify_all()

    async def acknowledge(self) -> None:
        """Tell the server how many messages have arrived."""
        if self.acknowledged != self.number and self.websocket is not None:
            self.acknowledged = self.number
            await self.websocket.send(f'{{"do":"seen","number":{self.number}}}')

    async def apply(self, content: Content) -> None:
        """Apply a message."""
        match content["kind"]:
            case "projection":
                self.tables, self.at = content["tables"], content["at"]
                self.verdict = content.get("verdict") or self.verdict
            case "frame":
                self.at = content["at"]
                self.verdict = content.get("verdict") or self.verdict
                for table, key, fields in content["rows"]:
                    rows = self.tables.setdefault(table, {})
                    if fields is None:
                        rows.pop(key, None)
                    else:
                        rows[key] = {**rows.get(key, {}), **fields}
            case "scene":
                for table, key, fields in content["rows"]:
                    if table == "role" and fields:
                        self.role = fields
                    elif table == "moves" and fields:
                        self.last_move = key
            case "error":
                self.error = content["message"]
            case "queue" if content["place"] == 0:  # a full server has a place now
                with suppress(SocketClosed):  # `read` notices it, too
                    await self.send(self.hello)
        self.on_message(content)
        async with self.changed:
            self.changed.notify_all()

    async def close(self) -> None:
        if self.websocket is not None:
            await self.websocket.close()
        if self.reading is not None:
            await self.reading
