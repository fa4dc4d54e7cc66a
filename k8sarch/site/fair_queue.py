"""Lets clients take turns when there are more requests than the server can handle at once.

Otherwise a client that sends a thousand requests would make all others wait.
"""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Any

from k8sarch.site.limits import SOCKETS_CONNECTING
from k8sarch.site.proxies import network_in


class FairQueue:
    """At most `at_once` blocks run at the same time. The networks that wait take turns, and the blocks of one
    network run in order of arrival."""

    def __init__(self, at_once: int) -> None:
        self.free = at_once
        self.waiting: dict[str, deque[asyncio.Future[None]]] = {}  # by network; the next one comes first

    @asynccontextmanager
    async def turn(self, network: str) -> AsyncIterator[None]:
        """Run the block when it is the turn of this network."""
        if self.free:
            self.free -= 1
        else:
            called = asyncio.get_running_loop().create_future()
            self.waiting.setdefault(network, deque()).append(called)
            try:
                await called
            except asyncio.CancelledError:
                if not called.cancelled():  # it was called at the same time
                    self.call_next()
                raise
        try:
            yield
        finally:
            self.call_next()

    def call_next(self) -> None:
        """Pass a turn on to the next network, which then waits behind the others."""
        while self.waiting:
            network = next(iter(self.waiting))
            line = self.waiting.pop(network)
            called = line.popleft()
            if line:
                self.waiting[network] = line
            if not called.done():  # its client is still there
                called.set_result(None)
                return
        self.free += 1


Application = Callable[[dict[str, Any], Callable, Callable], Awaitable[None]]


def limit_connecting_sockets(application: Application) -> Application:
    """Wrap `application` so that only some WebSockets connect at the same time.

    To identify their users and find their clusters, all sockets use one thread for the database. The messages
    of open sockets would wait there for everybody who connects.
    """
    turns = FairQueue(SOCKETS_CONNECTING)

    async def connecting(scope: dict[str, Any], receive: Callable, send: Callable) -> None:
        received = 0

        async def receive_next() -> dict[str, Any]:
            nonlocal received
            received += 1
            if received == 2:  # the first message opened the socket, and the application has handled it
                await turn.aclose()
            return await receive()

        async with AsyncExitStack() as turn:
            await turn.enter_async_context(turns.turn(network_in(scope)))
            await application(scope, receive_next, send)

    return connecting
