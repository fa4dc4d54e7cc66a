"""A heartbeat for WebSockets whose page asks for it with `?beat=1`.

A paused or idle cluster sends nothing, and a browser does not tell its page when the network is gone. So a
socket that has been quiet for BEAT_PERIOD seconds gets BEAT. If the page
(static/js/shared/heartbeat.js) hears nothing for longer, it treats the connection as lost.
Heartbeats bypass the consumer and its count of unacknowledged messages.
"""

import asyncio
import time
from collections import deque
from contextlib import suppress

from k8sarch.sandbox.limits import ACCEPT_WAIT_MAX, EARLY_BYTES_MAX
from k8sarch.site.asgi_types import Application, Message, Receive, Scope, Send
from k8sarch.site.limits import TRY_AGAIN

BEAT_PERIOD = 3.0  # real seconds of silence on a socket before a heartbeat; a page gives up after eight

BEAT = '{"kind":"beat"}'


def _wants_heartbeat(scope: Scope) -> bool:
    return scope["type"] == "websocket" and b"beat=1" in scope["query_string"].split(b"&")


def with_early_heartbeat(application: Application) -> Application:
    """Wrap `application` so that sockets get heartbeats while they wait to be accepted: during a failover, or
    behind a whole class. Otherwise their pages would give up, and all would have to wait again. A browser
    also opens only one socket at a time."""

    async def waiting(scope: Scope, receive: Receive, send: Send) -> None:
        if not _wants_heartbeat(scope):
            await application(scope, receive, send)
            return
        pending = PendingSocket(await receive(), receive, send)
        try:
            await application(scope, pending.receive, pending.send)
        finally:
            pending.task.cancel()

    return waiting


class PendingSocket:
    """Accepts a socket if the application takes longer than BEAT_PERIOD to respond, and sends
    heartbeats until it does. Nothing else is sent before the application has checked the socket."""

    def __init__(self, opening: Message, receive: Receive, send: Send) -> None:
        self.received = deque([opening])  # messages that the application has not read yet
        self._receive, self._send = receive, send
        self._has_accepted = False
        self.task = asyncio.get_running_loop().create_task(self.wait())

    async def receive(self) -> Message:
        return self.received.popleft() if self.received else await self._receive()

    async def send(self, message: Message) -> None:
        self.task.cancel()
        if self._has_accepted and message["type"] == "websocket.accept":
            return
        if self._has_accepted and message["type"] == "websocket.close":
            message = {"code": TRY_AGAIN, **message}  # the page tries again, as after a refused handshake
        await self._send(message)

    async def wait(self) -> None:
        await asyncio.sleep(BEAT_PERIOD)
        self._has_accepted = True
        await self._send({"type": "websocket.accept"})
        size, ends = 0, time.monotonic() + ACCEPT_WAIT_MAX
        while size <= EARLY_BYTES_MAX and time.monotonic() < ends:
            await self._send({"type": "websocket.send", "text": BEAT})
            with suppress(TimeoutError):
                async with asyncio.timeout(BEAT_PERIOD):
                    message = await self._receive()
                if message["type"] == "websocket.disconnect":
                    self.received.append(message)
                    return
                size += len(message.get("text") or message.get("bytes") or "") + len(BEAT)
                if size <= EARLY_BYTES_MAX:
                    self.received.append(message)
        await self._send({"type": "websocket.close", "code": TRY_AGAIN})


def with_heartbeat(application: Application) -> Application:
    """Wrap `application` so that its quiet sockets get a heartbeat."""

    async def beating(scope: Scope, receive: Receive, send: Send) -> None:
        if not _wants_heartbeat(scope):
            await application(scope, receive, send)
            return
        heartbeat = Heartbeat(send)
        try:
            await application(scope, receive, heartbeat.send)
        finally:
            heartbeat.stop()

    return beating


class Heartbeat:
    """Passes on the messages of one socket, and sends heartbeats in between."""

    def __init__(self, send: Send) -> None:
        self._send = send
        self.sent_at = 0.0
        self.task: asyncio.Task[None] | None = None

    async def send(self, message: Message) -> None:
        if message["type"] == "websocket.close":
            self.stop()
        await self._send(message)
        self.sent_at = time.monotonic()
        if message["type"] == "websocket.accept":
            self.task = asyncio.get_running_loop().create_task(self.beat())

    async def beat(self) -> None:
        """Send a heartbeat whenever nothing else was sent for BEAT_PERIOD."""
        while True:
            quiet = time.monotonic() - self.sent_at
            if quiet >= BEAT_PERIOD:
                await self.send({"type": "websocket.send", "text": BEAT})
            else:
                await asyncio.sleep(BEAT_PERIOD - quiet)

    def stop(self) -> None:
        if self.task is not None:
            self.task.cancel()
