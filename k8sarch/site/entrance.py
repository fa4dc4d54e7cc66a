"""ASGI middleware that applies the rule of `admission.py` before Django sees a request or a socket."""

import asyncio
import time
from collections import Counter, deque
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, contextmanager, nullcontext, suppress
from functools import cache

from cachetools import LRUCache
from django.conf import settings
from django.db import DatabaseError
from django.http import parse_cookie
from django.template.loader import render_to_string

from k8sarch.site import limits
from k8sarch.site.admission import (
    KNOWN_CLIENTS_MAX,
    Client,
    FairQueue,
    Overloaded,
    Priority,
    Quota,
    acting_as,
    current_client,
    exam_writers,
    slot_releaser,
)
from k8sarch.site.asgi_types import Application, Message, Receive, Scope, Send
from k8sarch.site.monitoring import RESPONSES
from k8sarch.site.proxies import network_in

ARRIVALS_AT_ONCE = 4  # requests that are being identified, or that begin in one iteration of the event loop
# How many sockets can connect at once. They share one database thread with open sockets, so a higher limit
# delays those. A lower limit leaves the thread idle while the event loop is busy.
SOCKETS_CONNECTING = 16
KNOWN_CLIENT_TTL = 30.0  # seconds until the priority of a session is looked up again

EXAM_ENTRANCE = "/exams/"  # a whole class opens this page at once, just before it writes


def identify_visitor(scope: Scope) -> Client:
    """Return the client of a request whose cookie does not count."""
    return Client(Priority.VISITOR, network_in(scope))


def create_arrival_queue() -> FairQueue:
    """Return a queue for the short work that precedes a request, such as finding out who sent it."""
    return FairQueue(
        ARRIVALS_AT_ONCE,
        timeout=limits.SIGN_IN_TIMEOUT,
        length=limits.ARRIVALS_WAITING_MAX,
        is_public=True,
    )


class Entrance:
    """Sets the current client, and answers the requests that a queue refuses.

    `load_client` runs in a thread, and returns the client with that session key, or None for a visitor. It is
    called only for requests that `needs_session`. Its result decides the order of service, and never a right.

    `scope["arrived_at"]` is the monotonic time of arrival. It is missing if an earlier request of the client
    is still pending, because they would wait for themselves.
    """

    def __init__(
        self,
        application: Application,
        load_client: Callable[[str], Client | None],
        needs_session: Callable[[Scope], bool],
    ) -> None:
        self._application = application
        self._load_client = load_client
        self._needs_session = needs_session
        self._known: LRUCache[str, tuple[Client, float]] = LRUCache(KNOWN_CLIENTS_MAX)  # with expiry
        self._arrivals = create_arrival_queue()
        self._lookups = create_arrival_queue()
        self._thread = ThreadPoolExecutor(1, "entrance")
        self._pending: Counter[Client] = Counter()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        arrived_at = time.monotonic()
        try:
            client = await self._identify(scope)
            if client not in self._pending:
                scope = {**scope, "arrived_at": arrived_at}
            if client.priority is Priority.EXAM:
                exam_writers[client] = None
            is_page = scope["type"] == "http" and self._needs_session(scope)
            with acting_as(client), self._count_pending(client) if is_page else nullcontext():
                # Even the cheapest requests make an iteration of the event loop long if hundreds are in it.
                async with self._arrivals.acquire():
                    await asyncio.sleep(0)
                await self._application(scope, receive, send)
        except Overloaded:
            await _refuse(scope, send)

    @contextmanager
    def _count_pending(self, client: Client) -> Iterator[None]:
        self._pending[client] += 1
        try:
            yield
        finally:
            self._pending[client] -= 1
            if not self._pending[client]:
                del self._pending[client]

    async def _identify(self, scope: Scope) -> Client:
        cookies = parse_cookie(dict(scope["headers"]).get(b"cookie", b"").decode("latin1"))
        key = cookies.get(settings.SESSION_COOKIE_NAME, "")
        client, expires_at = self._known.get(key) or (identify_visitor(scope), 0.0)
        is_stored = key.isalnum()  # the cookie of most visitors is signed instead
        is_due = scope["type"] == "websocket" or expires_at < time.monotonic()  # a socket keeps its client
        if is_stored and is_due and self._needs_session(scope):
            with suppress(DatabaseError):  # the application reports that the database is down
                async with self._lookups.acquire(client):
                    client = await self._look_up(key) or identify_visitor(scope)
        if client.priority is Priority.MEMBER and scope["path"].startswith(EXAM_ENTRANCE):
            client = client._replace(priority=Priority.EXAM)
            self._known[key] = client, 0.0  # the next page finds out whether they have begun
        return client

    async def _look_up(self, key: str) -> Client | None:
        client = await asyncio.get_running_loop().run_in_executor(self._thread, self._load_client, key)
        if client is None:
            self._known.pop(key, None)
        else:
            self._known[key] = client, time.monotonic() + KNOWN_CLIENT_TTL
        return client


async def _refuse(scope: Scope, send: Send) -> None:
    if scope["type"] == "websocket":
        await send({"type": "websocket.accept"})  # otherwise the page does not get the code
        await send({"type": "websocket.close", "code": limits.TRY_AGAIN})
        return
    if b"text/html" in dict(scope["headers"]).get(b"accept", b""):
        content_type, body = b"text/html", _render_busy_page()
    else:
        content_type, body = b"text/plain", b"The server is busy. Nothing was changed. Try again later.\n"
    headers = [(b"content-type", content_type + b"; charset=utf-8"), (b"retry-after", b"10")]
    RESPONSES.labels(429).inc()
    await send({"type": "http.response.start", "status": 429, "headers": headers})
    await send({"type": "http.response.body", "body": body})


@cache
def _render_busy_page() -> bytes:
    return render_to_string("429.html").encode()


def limit_sockets(application: Application) -> Application:
    """Wrap `application` so that only some WebSockets are open, and only some connect at the same time.

    To identify their users and find their clusters, all sockets use one thread for the database. The messages
    of open sockets would wait there for everybody who connects.
    """
    open_sockets = Quota(limits.SOCKETS_MAX, per_client=limits.SOCKETS_PER_CLIENT)
    connecting = FairQueue(SOCKETS_CONNECTING, timeout=limits.VISITOR_TIMEOUT)

    async def limited(scope: Scope, receive: Receive, send: Send) -> None:
        received = 0

        async def receive_next() -> Message:
            nonlocal received
            received += 1
            if received == 2:  # the first message opened the socket, and the application has handled it
                await slot.aclose()
            return await receive()

        with open_sockets.hold(current_client.get()):
            async with AsyncExitStack() as slot:
                await slot.enter_async_context(connecting.acquire())
                slot_releaser.set(slot.aclose)
                await application(scope, receive_next, send)

    return limited


def limit_held_bodies(application: Application) -> Application:
    """Wrap `application` so that a large body is refused while too many others are in memory.

    A request can stay pending for seconds, even after its client disconnects. Bodies that are still arriving
    are limited in web_server.py.
    """
    memory = Quota(limits.HELD_BYTES_MAX)

    async def limited(scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await application(scope, receive, send)
            return
        messages = deque([await receive()])
        while messages[-1].get("more_body"):
            messages.append(await receive())
        size = sum(len(message.get("body", b"")) for message in messages)

        async def receive_again() -> Message:
            return messages.popleft() if messages else await receive()

        with memory.hold(current_client.get(), size) if size > limits.SMALL_BODY_BYTES else nullcontext():
            await application(scope, receive_again, send)

    return limited
