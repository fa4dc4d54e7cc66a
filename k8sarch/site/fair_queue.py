"""A semaphore that serves the waiting networks round-robin.

Otherwise a client that sends a thousand requests would make all others wait.
"""

import asyncio
from collections import deque
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager

from k8sarch.site.asgi_types import Application, Message, Receive, Scope, Send
from k8sarch.site.limits import SOCKETS_CONNECTING
from k8sarch.site.proxies import network_in


class FairQueue:
    """Networks get the slots round-robin, and the requests of one network in order of arrival."""

    def __init__(self, slots: int) -> None:
        self.free = slots
        self.waiting: dict[str, deque[asyncio.Future[None]]] = {}  # by network; the next one comes first

    @asynccontextmanager
    async def acquire(self, network: str) -> AsyncIterator[None]:
        """Wait for a slot, and hold it during the block."""
        if self.free:
            self.free -= 1
        else:
            waiter = asyncio.get_running_loop().create_future()
            self.waiting.setdefault(network, deque()).append(waiter)
            try:
                await waiter
            except asyncio.CancelledError:
                if not waiter.cancelled():  # it got the slot at the same time
                    self.release()
                raise
        try:
            yield
        finally:
            self.release()

    def release(self) -> None:
        """Give a slot to the next network, which then moves to the end of the queue."""
        while self.waiting:
            network = next(iter(self.waiting))
            waiters = self.waiting.pop(network)
            waiter = waiters.popleft()
            if waiters:
                self.waiting[network] = waiters
            if not waiter.done():  # its client is still there
                waiter.set_result(None)
                return
        self.free += 1


def limit_connecting_sockets(application: Application) -> Application:
    """Wrap `application` so that only some WebSockets connect at the same time.

    To identify their users and find their clusters, all sockets use one thread for the database. The messages
    of open sockets would wait there for everybody who connects.
    """
    queue = FairQueue(SOCKETS_CONNECTING)

    async def connecting(scope: Scope, receive: Receive, send: Send) -> None:
        received = 0

        async def receive_next() -> Message:
            nonlocal received
            received += 1
            if received == 2:  # the first message opened the socket, and the application has handled it
                await slot.aclose()
            return await receive()

        async with AsyncExitStack() as slot:
            await slot.enter_async_context(queue.acquire(network_in(scope)))
            await application(scope, receive_next, send)

    return connecting
