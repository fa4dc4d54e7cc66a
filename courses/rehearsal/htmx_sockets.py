"""The WebSockets that htmx opens on a page: a console, a projector, a learner's class bar. They only
receive.
"""

import asyncio
import re
import time
from collections.abc import Callable
from contextlib import suppress
from html import unescape

from websockets.asyncio.client import ClientConnection
from websockets.exceptions import ConnectionClosed

from courses.rehearsal.browser import Browser, Page
from k8sarch.sandbox.web.heartbeat import BEAT

CONSOLE = re.compile(r"/ws/classes/\d+/(\?.*)?")  # it acknowledges messages
CONNECTS = re.compile(r'ws-connect="(/ws/[^"]+)"')


class HtmxSocket:
    """One socket. `received` has the real time (monotonic) and size in bytes of each message, `last` the
    latest text. `received_at` is the time of the last message or heartbeat. `on_message` is called with each
    text.
    """

    def __init__(self, on_message: Callable[[str], None] = lambda text: None) -> None:
        self.on_message = on_message
        self.received: list[tuple[float, int]] = []
        self.received_at = time.monotonic()
        self.last = ""
        self.closed = ""
        self.acknowledges = False
        self.websocket: ClientConnection | None = None
        self.reading: asyncio.Task[None] | None = None

    async def open(self, browser: Browser, path: str) -> None:
        """Connect and start to read."""
        self.websocket = await browser.socket(path)
        self.acknowledges = CONSOLE.fullmatch(path) is not None
        self.reading = asyncio.create_task(self.read())

    async def read(self) -> None:
        """Read messages until the socket closes."""
        assert self.websocket is not None, "open() has connected"
        try:
            async for text in self.websocket:
                self.received_at = time.monotonic()
                if text == BEAT:
                    continue
                self.received.append((time.monotonic(), len(text)))
                self.last = text if isinstance(text, str) else ""
                self.on_message(self.last)
                if self.acknowledges:
                    await self.websocket.send('{"seen":1}')
        except ConnectionClosed as error:
            self.closed = str(error)

    async def close(self) -> None:
        if self.websocket is not None:
            await self.websocket.close()
        if self.reading is not None:
            with suppress(asyncio.CancelledError):
                await self.reading


async def open_htmx_sockets(
    browser: Browser, page: Page, on_message: Callable[[str], None] = lambda text: None
) -> list[HtmxSocket]:
    """Open the sockets that htmx opens on this page."""
    sockets = []
    for path in dict.fromkeys(CONNECTS.findall(page.text)):
        socket = HtmxSocket(on_message)
        await socket.open(browser, unescape(path))
        sockets.append(socket)
    return sockets
