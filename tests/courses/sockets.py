"""Helpers for tests of WebSockets."""

import asyncio

from asgiref.sync import sync_to_async
from channels.layers import get_channel_layer
from django.test import Client

from courses import notices
from courses.models import Membership
from courses.notices import learners_group_of, member_group_of
from k8sarch.asgi import application
from k8sarch.site import background
from tests.support.communicators import WebsocketCommunicator
from tests.support.timeouts import TIMEOUT


async def open_socket(path: str, client: Client) -> WebsocketCommunicator:
    names = [name for name in ("k8sarch_session", "k8sarch_device") if name in client.cookies]
    cookie = "; ".join(f"{name}={client.cookies[name].value}" for name in names)
    headers = [(b"cookie", cookie.encode()), (b"origin", b"http://testserver"), (b"host", b"testserver")]
    socket = WebsocketCommunicator(application, path, headers=headers)
    connected, _ = await socket.connect(timeout=TIMEOUT)
    assert connected
    return socket


async def close_code(socket: WebsocketCommunicator) -> int:
    """The close code, after any earlier messages."""
    while True:
        message = await socket.receive_output(TIMEOUT)
        if message["type"] == "websocket.close":
            return message["code"]


async def receive_kind(socket: WebsocketCommunicator, kind: str) -> dict:
    """The next message of that kind."""
    others: dict[str, None] = {}
    try:
        async with asyncio.timeout(TIMEOUT):
            while (message := await socket.receive_json_from(TIMEOUT))["kind"] != kind:
                others[message.get("message") or message["kind"]] = None
    except TimeoutError:
        raise AssertionError(f"no {kind!r} came within {TIMEOUT} s, only {list(others)}") from None
    return message


async def open_lesson(client, lesson):
    socket = await open_socket(f"/ws/lessons/{lesson.module_slug}/{lesson.slug}/", client)
    await socket.send_json_to({"do": "hello", "since": None})
    return socket, await receive_kind(socket, "projection")


async def count_notices(act) -> dict[str, int]:
    """How many notices `act` sends to each member's class bar, by nickname."""
    layer, told = get_channel_layer(), {}
    members = [member async for member in Membership.objects.all()]
    for member in members:
        await notices.listen(member_group_of(member.pk), member.nickname)
        await notices.listen(learners_group_of(member.classroom_id), member.nickname)
    earlier_tasks = set(background.tasks)
    await sync_to_async(act)()
    await asyncio.gather(*(background.tasks - earlier_tasks))
    for member in members:
        await layer.send(member.nickname, {"type": "nothing.more"})
        told[member.nickname] = 0
        while (await layer.receive(member.nickname))["type"] != "nothing.more":
            told[member.nickname] += 1
    return told
