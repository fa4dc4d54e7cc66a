"""The fair queue: networks take queue, and a cancelled waiter gives up its turn."""

import asyncio

import pytest

from k8sarch.site.fair_queue import FairQueue, limit_connecting_sockets
from k8sarch.site.limits import SOCKETS_CONNECTING
from tests.support.communicators import WebsocketCommunicator
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.asyncio


async def begin(queue: FairQueue, networks: str, served: list[str]) -> list[asyncio.Task]:
    """Let a client of each network wait for its turn, in that order."""

    async def take(network: str) -> None:
        async with queue.acquire(network):
            served.append(network)
            await asyncio.sleep(0)

    tasks = [asyncio.create_task(take(network)) for network in networks]
    await asyncio.sleep(0)
    return tasks


async def test_busy_network_does_not_starve_others():
    queue, served = FairQueue(1), []
    tasks = await begin(queue, "aaaaaabbc", served)

    await asyncio.gather(*tasks)

    assert "".join(served) == "aabcabaaa"
    assert queue.free == 1


async def test_cancelled_waiter_passes_its_slot_on():
    queue, served = FairQueue(1), []
    async with queue.acquire("a"):
        tasks = await begin(queue, "abc", served)
        tasks[0].cancel()
    tasks[1].cancel()  # at the moment in which it is called

    await asyncio.gather(*tasks, return_exceptions=True)

    assert served == ["c"]
    assert queue.free == 1


async def test_socket_holds_its_slot_until_it_is_accepted():
    connecting, known = [], asyncio.Event()

    async def application(scope, receive, send):
        await receive()
        connecting.append(scope["path"])
        await known.wait()
        await send({"type": "websocket.accept"})
        await receive()

    application = limit_connecting_sockets(application)
    sockets = [WebsocketCommunicator(application, f"/{number}") for number in range(2 * SOCKETS_CONNECTING)]
    connected = [asyncio.create_task(socket.connect(timeout=TIMEOUT)) for socket in sockets]
    while len(connecting) < SOCKETS_CONNECTING:
        await asyncio.sleep(0)
    assert await sockets[-1].receive_nothing() and len(connecting) == SOCKETS_CONNECTING

    known.set()

    assert await asyncio.gather(*connected) == [(True, None)] * len(sockets)
    for socket in sockets:
        await socket.disconnect()
