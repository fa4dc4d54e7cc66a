"""Tells Caddy which process serves a request. Its side is deploy/kubernetes/base/Caddyfile.

Caddy cannot send a form a second time. So a lookup names another process only after that one has answered a
ping. Otherwise it waits for the takeover, until Caddy hangs up and asks again.
"""

import asyncio
import re
from collections.abc import Callable
from contextlib import closing
from functools import partial
from urllib.parse import unquote, urlsplit
from uuid import UUID

from django.conf import settings
from django.db import DataError

from k8sarch.sharding import leases
from k8sarch.sharding.limits import LEASE
from k8sarch.sharding.models import Process
from k8sarch.sharding.process import RETRY_PERIOD, process
from k8sarch.sharding.resolver import resolve
from k8sarch.sharding.router import NOT_READABLE, run_routing_query
from k8sarch.site.asgi_types import Application, Receive, Scope, Send
from k8sarch.site.monitoring import send_text
from k8sarch.site.proxies import is_trusted

# These must be the same in all releases, because two run side by side during an update.
LOOKUP_PATH, PING_PATH = "/internal/owner", "/internal/ping"
OWNER_HEADER = b"k8sarch-owner"
HASHED_NAME = re.compile(settings.WHITENOISE_IMMUTABLE_FILE_TEST)
NOT_TRUSTED = b"Only a proxy in K8SARCH_PROXIES may ask which server serves a request.\n"


def with_ping(application: Application) -> Application:
    """Wrap `application` so that pings wait in no queue. The lookups of all clients wait for them."""

    async def answering(scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and scope["path"] == PING_PATH:
            await send_text(send, 200, b"ok\n")
        else:
            await application(scope, receive, send)

    return answering


class Lookup:
    """ASGI middleware that answers lookups. A lookup has the headers of the request that it is about, and its
    URL in `X-Forwarded-Uri`. `is_static` returns whether this process has a static file with that path."""

    def __init__(self, application: Application, is_static: Callable[[str], bool]) -> None:
        self._application, self._is_static = application, is_static
        self._pings: dict[UUID, asyncio.Task[bool]] = {}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["path"] != LOOKUP_PATH:
            await self._application(scope, receive, send)
            return
        uri = dict(scope["headers"]).get(b"x-forwarded-uri")
        if uri is None or not is_trusted(scope["client"][0]):
            await send_text(send, 403, NOT_TRUSTED)
            return
        request = {**scope, "path": unquote(uri.partition(b"?")[0])}
        search = asyncio.create_task(self._find_address(request))
        hang_up = asyncio.create_task(_wait_for_disconnect(receive))
        try:
            await asyncio.wait([search, hang_up], return_when=asyncio.FIRST_COMPLETED)
            if search.done():
                await send_text(send, 200, b"", (OWNER_HEADER, search.result().encode()))
        except DataError:
            await send_text(send, 400, NOT_READABLE)
        finally:
            search.cancel()
            hang_up.cancel()

    async def _find_address(self, request: Scope) -> str:
        """Return the address of a running process that can serve the request. Waits until there is one.
        Raises DataError and Overloaded."""
        path = request["path"]
        # During an update, a page needs the static files of the release that rendered it.
        is_updating = len(set(process.ownership.releases.values())) > 1
        if self._is_static(path) and (_has_hash(path) or not is_updating):
            return settings.PROCESS_ADDRESS
        if _has_hash(path):
            choose = partial(leases.find_other_release, process.me)
        elif shard := (await run_routing_query(resolve, request)).shard:
            choose = partial(leases.owner_of, shard)
        elif process.is_leaving:
            choose = partial(leases.find_replacement, process.me)
        else:
            return settings.PROCESS_ADDRESS
        while True:
            chosen = await run_routing_query(choose)
            if chosen is not None and (chosen.id == process.id or await self._is_running(chosen)):
                return chosen.address
            await asyncio.sleep(RETRY_PERIOD)

    async def _is_running(self, other: Process) -> bool:
        """Whether a process answers before it is taken over. Lookups share a ping that is under way."""
        ping = self._pings.get(other.id)
        if ping is None:
            ping = self._pings[other.id] = asyncio.create_task(_ping(other))
            ping.add_done_callback(lambda _task: self._pings.pop(other.id))
        while True:
            await asyncio.wait([ping], timeout=RETRY_PERIOD)
            if ping.done():
                return ping.result()
            if other.id not in process.ownership.releases:
                return False


def _has_hash(path: str) -> bool:
    """Whether this is the path of a static file whose name depends on its content."""
    return path.startswith(settings.STATIC_URL) and HASHED_NAME.search(path) is not None


async def _wait_for_disconnect(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


async def _ping(other: Process) -> bool:
    """Return whether the event loop of a process answers."""
    url = urlsplit(f"//{other.address}")
    try:
        async with asyncio.timeout(LEASE):
            reader, writer = await asyncio.open_connection(url.hostname, url.port)
            with closing(writer):
                writer.write(f"GET {PING_PATH} HTTP/1.0\r\n\r\n".encode())
                return b" 200 " in await reader.readline()
    except OSError as error:  # includes the timeout
        if isinstance(error, ConnectionRefusedError):
            process.note_refusal(other.id)
        return False
