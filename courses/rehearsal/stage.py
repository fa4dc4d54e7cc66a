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


class Ended(Exception):
    """The socket closed before the expected message came."""


class Stage:
    """One open cluster. `heard` is called with every message."""

    def __init__(self, heard: Callable[[Content], None] = lambda content: None) -> None:
        self.heard = heard
        self.tables: dict[str, dict[str, Content]] = {}
        self.at = 0
        self.verdict: Content = {}
        self.hello: Content = {}
        self.error = ""
        self.closed = ""
        self.number = self.told = 0
        self.unseen_since = 0.0  # real time of the first message that is not acknowledged
        self.heard_at = time.monotonic()  # of the last message or heartbeat
        self.wire: ClientConnection | None = None
        self.news = asyncio.Condition()
        self.reading: asyncio.Task[None] | None = None

    async def open(self, browser: Browser, path: str, since: int | None = None) -> None:
        """Connect and wait for the first projection. `since`: the last change that the page has shown. Raises
        Ended."""
        self.wire = await browser.socket(path)
        self.reading = asyncio.create_task(self.read())
        self.hello = {"do": "hello", "since": since}
        await self.say(self.hello)
        await self.until(lambda: bool(self.tables))

    async def say(self, content: Content) -> None:
        """Send a request. Raises Ended."""
        assert self.wire is not None, "open() has connected"
        try:
            await self.wire.send(orjson.dumps(content).decode())
        except ConnectionClosed as error:
            raise Ended(str(error)) from error

    async def until(self, is_so: Callable[[], bool]) -> None:
        """Wait until `is_so()` is true. Raises Ended if the socket closes first."""
        async with self.news:
            await self.news.wait_for(lambda: is_so() or bool(self.closed))
        if not is_so():
            raise Ended(self.closed)

    async def read(self) -> None:
        """Read messages until the socket closes."""
        assert self.wire is not None, "an open stage has its wire"
        try:
            while True:
                try:
                    async with asyncio.timeout(SEEN_AFTER):
                        text = await self.wire.recv()
                except TimeoutError:
                    await self.acknowledge()
                    continue
                now = self.heard_at = time.monotonic()
                if text == BEAT:
                    continue
                self.number += 1
                if self.number - self.told == 1:
                    self.unseen_since = now
                if self.number - self.told >= SEEN_EACH or now - self.unseen_since >= SEEN_AFTER:
                    await self.acknowledge()
                await self.take(orjson.loads(text))
        except ConnectionClosed as error:
            self.closed = str(error)
            async with self.news:
                self.news.notify_all()

    async def acknowledge(self) -> None:
        """Tell the server how many messages have arrived."""
        if self.told != self.number and self.wire is not None:
            self.told = self.number
            await self.wire.send(f'{{"do":"seen","number":{self.number}}}')

    async def take(self, content: Content) -> None:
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
            case "error":
                self.error = content["message"]
            case "queue" if content["place"] == 0:  # a full server has a place now
                with suppress(Ended):  # `read` notices it, too
                    await self.say(self.hello)
        self.heard(content)
        async with self.news:
            self.news.notify_all()

    async def close(self) -> None:
        if self.wire is not None:
            await self.wire.close()
        if self.reading is not None:
            await self.reading
