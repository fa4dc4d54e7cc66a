"""The memory limit for the bodies of pending requests."""

import asyncio

from asgiref.testing import ApplicationCommunicator

from k8sarch.site.held_bodies import limit_held_bodies
from k8sarch.site.limits import HELD_BYTES_A_NETWORK, HELD_BYTES_MAX, SMALL_BODY_BYTES
from tests.support.timeouts import TIMEOUT


async def test_large_bodies_are_refused_while_too_many_are_held():
    may_end = asyncio.Event()

    async def slow(scope, receive, send):
        await send({"type": "http.response.start", "status": 200, "size": len((await receive())["body"])})
        await may_end.wait()

    application, requests = limit_held_bodies(slow), []

    async def status_of(network: int, size: int) -> int:
        scope = {"type": "http", "client": (f"10.0.{network}.1", 1), "headers": []}
        requests.append(request := ApplicationCommunicator(application, scope))
        await request.send_input({"type": "http.request", "body": bytes(size)})
        start = await request.receive_output(TIMEOUT)
        assert start.get("size", size) == size
        return start["status"]

    assert await status_of(0, HELD_BYTES_A_NETWORK) == 200
    assert await status_of(0, SMALL_BODY_BYTES + 1) == 503
    for network in range(1, HELD_BYTES_MAX // HELD_BYTES_A_NETWORK):
        assert await status_of(network, HELD_BYTES_A_NETWORK) == 200
    assert await status_of(99, SMALL_BODY_BYTES + 1) == 503
    assert await status_of(0, SMALL_BODY_BYTES) == 200

    may_end.set()
    for request in requests:
        await request.wait(TIMEOUT)

    assert await status_of(0, HELD_BYTES_A_NETWORK) == 200
