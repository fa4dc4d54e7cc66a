"""Heartbeats on idle and waiting sockets, and replacement of abandoned sockets."""

import asyncio

import pytest

from k8sarch.sandbox.limits import EARLY_BYTES_MAX, SOCKETS_A_PERSON
from k8sarch.sandbox.web import heartbeat
from k8sarch.site.limits import TRY_AGAIN
from tests.support.communicators import WebsocketCommunicator
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]


async def test_idle_socket_gets_a_heartbeat_only_on_request(monkeypatch):
    monkeypatch.setattr(heartbeat, "BEAT_PERIOD", 0.05)
    record = await sandbox_of("a")
    url = f"/ws/sandboxes/{record.id}/"
    async with Viewer(f"{url}?beat=1", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "pause"})
        for _ in range(5):
            await viewer.receive("beat")
    async with Viewer(url, await cookie_of("a")) as viewer:  # one that asks for none
        assert await viewer.socket.receive_nothing(0.3)


@pytest.mark.parametrize("answer", ["websocket.accept", "websocket.close"])
async def test_socket_gets_a_heartbeat_while_waiting_to_be_served(monkeypatch, answer):
    monkeypatch.setattr(heartbeat, "BEAT_PERIOD", 0.05)
    has_turn = asyncio.Event()

    async def slow(scope, receive, send) -> None:
        await has_turn.wait()
        await send({"type": answer})
        await send({"type": "websocket.close", "code": 1000})

    socket = WebsocketCommunicator(heartbeat.with_early_heartbeat(slow), "/?beat=1")
    assert (await socket.connect(timeout=TIMEOUT))[0]
    assert await socket.receive_from(TIMEOUT) == heartbeat.BEAT
    has_turn.set()
    while "text" in (message := await socket.receive_output(TIMEOUT)):
        pass

    assert message == {"type": "websocket.close", "code": TRY_AGAIN if "close" in answer else 1000}


async def test_waiting_socket_is_closed_above_the_byte_limit(monkeypatch):
    monkeypatch.setattr(heartbeat, "BEAT_PERIOD", 0.05)
    has_turn, received = asyncio.Event(), []

    async def slow(scope, receive, send) -> None:
        await has_turn.wait()
        while (message := await receive())["type"] != "websocket.disconnect":
            received.append(message.get("text"))

    socket = WebsocketCommunicator(heartbeat.with_early_heartbeat(slow), "/?beat=1")
    await socket.connect(timeout=TIMEOUT)
    await socket.send_to(text_data="hello")
    await socket.send_to(text_data="x" * EARLY_BYTES_MAX)
    while "text" in (last := await socket.receive_output(TIMEOUT)):
        pass
    has_turn.set()
    await socket.disconnect()

    assert (last["code"], received) == (TRY_AGAIN, [None, "hello"])


async def test_abandoned_sockets_do_not_count_against_the_limit():
    record = await sandbox_of("a")
    cookie = await cookie_of("a")
    url = f"/ws/sandboxes/{record.id}/?beat=1&page=p1"
    abandoned = []
    for _ in range(SOCKETS_A_PERSON + 1):  # the network went each time, and the server has not noticed
        viewer = Viewer(url, cookie)
        await viewer.socket.connect(timeout=TIMEOUT)
        abandoned.append(viewer)
    await abandoned[-1].send({"do": "hello"})

    assert (await abandoned[-1].receive("projection"))["rights"] == "drive"
    assert (await abandoned[0].socket.receive_output(TIMEOUT))["type"] == "websocket.close"
    for viewer in abandoned:
        await viewer.socket.disconnect()
