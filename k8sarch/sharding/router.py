"""ASGI middleware that lets a process serve only the shards that it owns.

A shard can move after Caddy has looked up its owner (`lookup.py`). Its request is then sent back, and looked
up again. The router decides only where a request is served. The application checks all rights.
"""

import asyncio
from collections.abc import Callable
from typing import Any, TypeVar

from django.db import DatabaseError, DataError
from prometheus_client import Counter

from k8sarch.sharding import leases
from k8sarch.sharding.limits import TAKEOVER_WAIT_MAX
from k8sarch.sharding.local_shards import LocalShards
from k8sarch.sharding.process import POLL_PERIOD, process
from k8sarch.sharding.resolver import Route, resolve
from k8sarch.site.asgi_types import Application, Receive, Scope, Send
from k8sarch.site.entrance import create_arrival_queue
from k8sarch.site.limits import MOVED
from k8sarch.site.monitoring import send_text

Result = TypeVar("Result")

ROUTED = Counter(
    "k8sarch_router_requests", "Requests and sockets, by what the router did with them", ["result"]
)
NO_SERVER = b"No server can answer right now. Nothing was changed. Try again in a moment.\n"
NOT_READABLE = b"This request has a character that is not allowed. Nothing was changed.\n"
NOT_THE_OWNER = b"Another server serves this request, and Caddy finds it. Nothing was changed.\n"

routing_queue = create_arrival_queue()


class Router:
    """Passes requests to `application`, with the key of their shard in `scope["shard"]`.

    `is_static` returns whether this process has a static file with that path.
    """

    def __init__(self, application: Application, is_static: Callable[[str], bool]) -> None:
        self._application, self._is_static = application, is_static
        self.local_shards = LocalShards()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if self._is_static(scope["path"]):
            await self._application(scope, receive, send)
            return
        try:
            async with asyncio.timeout(TAKEOVER_WAIT_MAX):
                route = await run_routing_query(_find_local_route, scope)
        except DataError:
            await _refuse(scope, send, 400, NOT_READABLE)
            return
        except TimeoutError:
            await _refuse(scope, send, 503, NO_SERVER, (b"retry-after", b"5"))
            return
        if route is None:
            await _refuse(scope, send, 307, NOT_THE_OWNER, (b"location", _format_own_url(scope)))
            return
        ROUTED.labels("served").inc()
        with self.local_shards.track(route, scope, send) as connection:
            await self._application({**scope, "shard": route.shard}, receive, connection.send)


async def run_routing_query(query: Callable[..., Result], *arguments: Any) -> Result:
    """Run a query for the current client, by the rule of admission. While the database cannot be reached,
    wait without a slot. Raises DataError and Overloaded."""
    while True:
        try:
            async with routing_queue.acquire():
                return await process.run_query(query, *arguments)
        except DataError:
            raise
        except DatabaseError:
            await asyncio.sleep(2 * POLL_PERIOD)


def _find_local_route(scope: Scope) -> Route | None:
    """Return the route of a request, or None if this process may not serve it.

    A shard has no owner only if the request has bypassed Caddy, as those of a rehearsal do, or if it has just
    been released. This process then takes it.
    """
    route = resolve(scope)
    if not route.shard:
        return route
    owner = leases.find_owner(route.shard)
    if owner is None and not process.is_handing_over:
        leases.claim(process.me, route.shard)
        owner = leases.find_owner(route.shard)
    return route if owner is not None and owner.id == process.id else None


def _format_own_url(scope: Scope) -> bytes:
    """Return the relative URL of a request. Without the dot, a path that begins with two slashes would lead
    to another host."""
    url = b"/." + scope["raw_path"]
    return b"%b?%b" % (url, scope["query_string"]) if scope["query_string"] else url


async def _refuse(scope: Scope, send: Send, status: int, text: bytes, *headers: tuple[bytes, bytes]) -> None:
    ROUTED.labels("moved" if status == 307 else "refused").inc()
    if scope["type"] == "websocket":
        await send({"type": "websocket.accept"})  # otherwise the page does not get the code
        await send({"type": "websocket.close", "code": MOVED})
    else:
        await send_text(send, status, text, *headers)
