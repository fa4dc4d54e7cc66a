"""ASGI middleware that routes each request to the process that owns its shard.

If the owner has died, the request waits until another process has the shard. The router decides only where a
request is served. The application checks all rights.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress

from django.db import DatabaseError, DataError
from prometheus_client import Counter, Gauge

from k8sarch.sharding import leases, proxy
from k8sarch.sharding.leases import Ownership
from k8sarch.sharding.limits import HOPS_MAX, LOOKUPS_AT_ONCE, POLL_PERIOD, RETRY_PERIOD, TAKEOVER_WAIT_MAX
from k8sarch.sharding.local_shards import LocalShards
from k8sarch.sharding.models import Process
from k8sarch.sharding.process import SocketCounts, ownership_polled, process
from k8sarch.sharding.proxy import Proxy
from k8sarch.sharding.resolver import Route, resolve
from k8sarch.site.admission import FairQueue
from k8sarch.site.asgi_types import Application, Message, Receive, Scope, Send
from k8sarch.site.limits import MOVED

ROUTED = Counter(
    "k8sarch_router_requests", "Requests and sockets, by what the router did with them", ["result"]
)
PROXIED = Gauge(
    "k8sarch_proxied_connections", "Requests and sockets that are being proxied to other processes"
)
NO_SERVER = b"No server can answer right now. Nothing was changed. Try again in a moment.\n"
NOT_READABLE = b"This request has a character that is not allowed. Nothing was changed.\n"
OWNER_FAILED = b"The server failed while it handled your request. Go back and check whether it took effect.\n"


class Router:
    """Passes local requests to `application`, with the key of their shard in `scope["shard"]`.

    `is_static` returns whether this process has a static file with that path.
    """

    def __init__(self, application: Application, is_static: Callable[[str], bool]) -> None:
        self.application, self._is_static = application, is_static
        self.local_shards = LocalShards()
        self._lookups = FairQueue(LOOKUPS_AT_ONCE, is_public=True)
        self.proxies: dict[asyncio.Timeout, tuple[Process, float, str]] = {}  # → owner, since, type of scope
        ownership_polled.connect(self._abort_dead_proxies)
        PROXIED.set_function(lambda: len(self.proxies))

    async def run(self) -> None:
        """Run the background tasks until cancelled."""
        async with proxy.new_client() as self.client:
            await asyncio.gather(process.poll_ownership(), self.local_shards.run())

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        scope, hops = proxy.unwrap_scope(scope)
        # During an update, a page needs the static files of the process that rendered it.
        if self._is_static(scope["path"]) and len(set(process.ownership.releases.values())) <= 1:
            await self.application(scope, receive, send)
            return
        if not proxy.has_valid_headers(scope):
            await _send_error(scope, send, 400, NOT_READABLE)
            return
        first = await _receive_first_message(receive)
        deadline = time.monotonic() + TAKEOVER_WAIT_MAX
        known = None
        while hops < HOPS_MAX and time.monotonic() < deadline:
            try:
                async with self._lookups.acquire():
                    route, owner = await process.run_query(self._find_owner, scope, known)
            except DataError:
                await _send_error(scope, send, 400, NOT_READABLE)
                return
            except DatabaseError:
                await asyncio.sleep(2 * POLL_PERIOD)
                continue
            known = route
            if not route.shard or (owner is not None and owner.id == process.id):
                ROUTED.labels("served").inc()
                with self.local_shards.track(route, scope, send) as connection:
                    await self.application(
                        {**scope, "shard": route.shard}, _prepend_message(first, receive), connection.send
                    )
                return
            if owner is not None:
                attempt = Proxy(self.client, scope, hops, receive, send)
                if await self._proxy_to(owner, attempt, first.get("body", b"")):
                    ROUTED.labels("proxied").inc()
                    return
                if attempt.is_refused:
                    process.note_refusal(owner.id)
                if attempt.has_responded or not attempt.may_repeat:
                    ROUTED.labels("broken").inc()
                    await _report_owner_failure(attempt)
                    return
            await _wait_for_takeover(owner)
        ROUTED.labels("refused").inc()
        await _send_error(scope, send, 503, NO_SERVER)

    def _find_owner(self, scope: Scope, known: Route | None) -> tuple[Route, Process | None]:
        route = known or resolve(scope)
        return route, leases.owner_of(route.shard, process.me) if route.shard else None

    async def _proxy_to(self, owner: Process, attempt: Proxy, body: bytes) -> bool:
        """Proxy until the request ends. Returns False if the owner fails before that."""
        with suppress(TimeoutError):
            async with asyncio.timeout(None) as timeout:
                self.proxies[timeout] = owner, time.monotonic(), attempt.scope["type"]
                try:
                    return await attempt.run(owner.address, body)
                finally:
                    del self.proxies[timeout]
        return False

    def _abort_dead_proxies(self, ownership: Ownership, polled_at: float, **kwargs: object) -> None:
        """Abort the requests to dead processes. One that hangs, or whose machine is gone, closes nothing."""
        for timeout, (owner, since, _type) in self.proxies.items():
            if owner.id not in ownership.releases and since < polled_at and not timeout.expired():
                timeout.reschedule(0)
                process.note_failure(owner.id)

    def socket_counts(self) -> SocketCounts:
        """Implements `Load`."""
        proxied = sum(kind == "websocket" for _owner, _since, kind in list(self.proxies.values()))
        return SocketCounts(len(self.local_shards.sockets), proxied)


async def _receive_first_message(receive: Receive) -> Message:
    """Return the first message of a socket, or a request with its whole body. The web server limits that."""
    message = await receive()
    parts = [message.get("body", b"")]
    while message.get("more_body"):
        message = await receive()
        parts.append(message.get("body", b""))
    return {**message, "body": b"".join(parts)} if message["type"] == "http.request" else message


def _prepend_message(first: Message, receive: Receive) -> Receive:
    waiting = [first]

    async def receive_next() -> Message:
        return waiting.pop() if waiting else await receive()

    return receive_next


async def _wait_for_takeover(owner: Process | None) -> None:
    """Wait until the process is gone, or until the next retry is due."""
    for _ in range(8):
        await asyncio.sleep(RETRY_PERIOD)
        if owner is not None and owner.id not in process.ownership.releases:
            return


async def _report_owner_failure(attempt: Proxy) -> None:
    if attempt.scope["type"] == "websocket":
        await attempt.send({"type": "websocket.close", "code": MOVED})
    elif attempt.has_responded:
        raise ConnectionError("the owner of a shard failed mid-response")  # Daphne drops the connection
    else:
        await _send_error(attempt.scope, attempt.send, 502, OWNER_FAILED)


async def _send_error(scope: Scope, send: Send, status: int, text: bytes) -> None:
    if scope["type"] == "websocket":
        await send({"type": "websocket.accept"})  # otherwise the page does not get the code
        await send({"type": "websocket.close", "code": MOVED})
        return
    headers = [(b"content-type", b"text/plain; charset=utf-8"), (b"retry-after", b"5")]
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": text})
