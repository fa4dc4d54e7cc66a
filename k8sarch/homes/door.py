"""The door stands before the site. It serves a request if this process owns its home, and pipes it to
the owner otherwise.

If the owner has died, the request waits until another process has the home. The door decides only where a
request is served. The site behind it checks all rights.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress

from django.conf import settings
from django.db import DatabaseError, DataError
from django.utils.module_loading import import_string
from prometheus_client import Counter, Gauge

from k8sarch.homes import leases, pipe
from k8sarch.homes.leases import Look
from k8sarch.homes.limits import HOPS_MAX, LOOK_PERIOD, LOOKUPS_AT_ONCE, RETRY_PERIOD, TAKEOVER_WAIT_MAX
from k8sarch.homes.models import Process
from k8sarch.homes.own_homes import OwnHomes, Visitor
from k8sarch.homes.pipe import Message, Pipe, Receive, Scope, Send
from k8sarch.homes.process import process
from k8sarch.site.limits import MOVED
from k8sarch.site.proxies import network_in
from k8sarch.site.turns import Turns

Application = Callable[[Scope, Receive, Send], Awaitable[None]]

ROUTED = Counter("k8sarch_door_requests", "Requests and sockets, by what the door did with them", ["result"])
PIPES = Gauge("k8sarch_pipes", "Requests and sockets that are being piped to other processes")
NO_SERVER = b"No server can answer right now. Nothing was changed. Try again in a moment.\n"
NOT_READABLE = b"This request has a character that is not allowed. Nothing was changed.\n"
OWNER_FAILED = b"The server failed while it handled your request. Go back and check whether it took effect.\n"


class Door:
    """An ASGI application. `is_static` says whether this process has a static file with that path.
    `application` finds the key of the home in its scope, as `home`."""

    def __init__(self, application: Application, is_static: Callable[[str], bool]) -> None:
        self.application, self.is_static = application, is_static
        self.identify: Callable[[Scope], Visitor] = import_string(settings.HOMES_IDENTIFY)
        self.own_homes = OwnHomes(self.identify)
        self.turns = Turns(LOOKUPS_AT_ONCE)
        self.pipes: dict[asyncio.Timeout, tuple[Process, float, str]] = {}  # → owner, since, type of scope
        process.on_look.append(self.break_dead_pipes)
        process.counts = self.count_sockets
        PIPES.set_function(lambda: len(self.pipes))

    async def run(self) -> None:
        """Do the work beside the requests, for ever."""
        async with pipe.new_client() as self.client:
            await asyncio.gather(process.keep_looking(), self.own_homes.run())

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        scope, hops = pipe.arrived(scope)
        # During an update, a page needs the static files of the process that rendered it.
        if self.is_static(scope["path"]) and len(set(process.look.releases.values())) <= 1:
            await self.application(scope, receive, send)
            return
        if not pipe.is_valid(scope):
            await refuse(scope, send, 400, NOT_READABLE)
            return
        opening = await opening_of(receive)
        ends = time.monotonic() + TAKEOVER_WAIT_MAX
        known = None
        while hops < HOPS_MAX and time.monotonic() < ends:
            try:
                async with self.turns.turn(network_in(scope)):
                    visitor, owner = await process.ask(self.find_owner, scope, known)
            except DataError:
                await refuse(scope, send, 400, NOT_READABLE)
                return
            except DatabaseError:
                await asyncio.sleep(2 * LOOK_PERIOD)
                continue
            known = visitor
            if not visitor.home or (owner is not None and owner.id == process.id):
                ROUTED.labels("served").inc()
                with self.own_homes.visit(visitor, scope, send) as visit:
                    await self.application(
                        {**scope, "home": visitor.home}, beginning_with(opening, receive), visit.send
                    )
                return
            if owner is not None:
                way = Pipe(self.client, scope, hops, receive, send)
                if await self.pipe_to(owner, way, opening.get("body", b"")):
                    ROUTED.labels("piped").inc()
                    return
                if way.is_refused:
                    process.note_refusal(owner.id)
                if way.has_answered or not way.may_repeat:
                    ROUTED.labels("broken").inc()
                    await break_off(way)
                    return
            await wait_for_takeover(owner)
        ROUTED.labels("refused").inc()
        await refuse(scope, send, 503, NO_SERVER)

    def find_owner(self, scope: Scope, known: Visitor | None) -> tuple[Visitor, Process | None]:
        visitor = known or self.identify(scope)
        return visitor, leases.owner_of(visitor.home, process.me) if visitor.home else None

    async def pipe_to(self, owner: Process, way: Pipe, body: bytes) -> bool:
        """Pipe until the request ends. Returns False if the owner fails before that."""
        with suppress(TimeoutError):
            async with asyncio.timeout(None) as breaker:
                self.pipes[breaker] = owner, time.monotonic(), way.scope["type"]
                try:
                    return await way.run(owner.address, body)
                finally:
                    del self.pipes[breaker]
        return False

    def break_dead_pipes(self, look: Look, begun: float) -> None:
        """A process that hangs, or whose machine is gone, does not close its connections."""
        for breaker, (owner, since, _type) in self.pipes.items():
            if owner.id not in look.releases and since < begun and not breaker.expired():
                breaker.reschedule(0)
                process.note_failure(owner.id)

    def count_sockets(self) -> dict[str, int]:
        """Called in the thread of the heartbeat."""
        piped = sum(kind == "websocket" for _owner, _since, kind in list(self.pipes.values()))
        return {"sockets": len(self.own_homes.sockets), "piped": piped}


async def opening_of(receive: Receive) -> Message:
    """Return the first message of a socket, or a request with its whole body. The web server limits that."""
    message = await receive()
    parts = [message.get("body", b"")]
    while message.get("more_body"):
        message = await receive()
        parts.append(message.get("body", b""))
    return {**message, "body": b"".join(parts)} if message["type"] == "http.request" else message


def beginning_with(opening: Message, receive: Receive) -> Receive:
    waiting = [opening]

    async def receive_next() -> Message:
        return waiting.pop() if waiting else await receive()

    return receive_next


async def wait_for_takeover(owner: Process | None) -> None:
    """Wait until the process is gone, or until it is worth another try."""
    for _ in range(8):
        await asyncio.sleep(RETRY_PERIOD)
        if owner is not None and owner.id not in process.look.releases:
            return


async def break_off(way: Pipe) -> None:
    """Tell the client that the owner has failed."""
    if way.scope["type"] == "websocket":
        await way.send({"type": "websocket.close", "code": MOVED})
    elif way.has_answered:
        raise ConnectionError("the owner of a home failed during its answer")  # Daphne drops the connection
    else:
        await refuse(way.scope, way.send, 502, OWNER_FAILED)


async def refuse(scope: Scope, send: Send, status: int, text: bytes) -> None:
    if scope["type"] == "websocket":
        await send({"type": "websocket.accept"})  # otherwise the page does not get the code
        await send({"type": "websocket.close", "code": MOVED})
        return
    headers = [(b"content-type", b"text/plain; charset=utf-8"), (b"retry-after", b"5")]
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": text})
