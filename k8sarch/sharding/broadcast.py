"""Sends messages to the other processes, through Redis or Valkey.

A broadcast may be lost, so it only makes something happen sooner: pages read the database anyway, and open
sockets are identified again. Consumers keep the channel layer in memory. So no socket depends on Redis.
"""

import asyncio
import logging
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from channels.layers import BaseChannelLayer, get_channel_layer

from k8sarch.sharding.limits import BROADCASTS_WAITING_MAX
from k8sarch.sharding.process import POLL_PERIOD, process

log = logging.getLogger(__name__)
LAYER = GROUP = "processes"

handlers: dict[str, Callable[..., None]] = {}
outbox: asyncio.Queue[dict[str, Any]] = asyncio.Queue(BROADCASTS_WAITING_MAX)


def on(kind: str, handler: Callable[..., None]) -> None:
    """Call `handler` in the event loop with the arguments of each broadcast of that kind from another
    process."""
    handlers[kind] = handler


def send(kind: str, *arguments: object) -> None:
    """Send a message to the other processes, if there can be any. Never blocks, and can be called from any
    thread. The arguments are plain data."""
    if process.id is not None:
        message = {"type": kind, "from": process.id.hex, "arguments": arguments}
        process.loop.call_soon_threadsafe(_enqueue, message)


def _enqueue(message: dict[str, Any]) -> None:
    with suppress(asyncio.QueueFull):
        outbox.put_nowait(message)


async def run() -> None:
    """Send and receive broadcasts until cancelled."""
    layer = get_channel_layer(LAYER)
    await asyncio.gather(_send_loop(layer), _receive_loop(layer))


async def _send_loop(layer: BaseChannelLayer) -> None:
    from redis import RedisError  # slow to import, and a single server does not need it

    while True:
        message = await outbox.get()
        for is_last_try in (False, True):  # after a restart of Redis, the first try finds the old connection
            try:
                await layer.group_send(GROUP, message)
                break
            except (RedisError, OSError) as error:
                if is_last_try:
                    log.warning("A message to the other processes was lost: %s", error)


async def _receive_loop(layer: BaseChannelLayer) -> None:
    """Subscribe, and call the handlers. Once it has subscribed, the layer reconnects by itself."""
    from redis import RedisError

    while True:
        try:
            channel = await layer.new_channel()
            await layer.group_add(GROUP, channel)
            break
        except (RedisError, OSError):
            await asyncio.sleep(POLL_PERIOD)
    while True:
        message = await layer.receive(channel)
        # A later release may send types that have no handler here.
        if message["from"] != process.me.hex and message["type"] in handlers:
            # If it fails, the loop logs that, and this task continues.
            process.loop.call_soon(handlers[message["type"]], *message["arguments"])
