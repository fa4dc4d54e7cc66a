"""Render live views in one thread of their own.

Only one view renders at a time. So a class that updates all its pages at once does not take the processor
from other requests and commands. If rendering fails, the socket ends and its page reconnects, instead of
showing stale content.
"""

import asyncio
from collections.abc import Callable, Coroutine
from concurrent.futures import ThreadPoolExecutor
from typing import Any, ParamSpec, TypeVar

from asgiref.sync import sync_to_async
from channels.generic.websocket import AsyncWebsocketConsumer

from k8sarch.site.background import spawn

P = ParamSpec("P")
R = TypeVar("R")

THREAD = ThreadPoolExecutor(1, "walls")


def in_render_thread(render: Callable[P, R]) -> Callable[P, Coroutine[Any, Any, R]]:
    """Make `render` awaitable, to run in the render thread."""
    return sync_to_async(render, thread_sensitive=False, executor=THREAD)


def start_rendering(
    consumer: AsyncWebsocketConsumer, updates: Coroutine[Any, Any, None]
) -> asyncio.Task[None]:
    """Run a view's update loop as a task. If it fails, the consumer gets the message `rendering.failed`."""

    def on_done(task: asyncio.Task[None]) -> None:
        if not task.cancelled() and task.exception() is not None:
            spawn(consumer.channel_layer.send(consumer.channel_name, {"type": "rendering.failed"}))

    task = asyncio.get_running_loop().create_task(updates)
    task.add_done_callback(on_done)
    return task


async def stop_rendering(task: asyncio.Task[None] | None) -> None:
    """Cancel the task and wait until it has ended."""
    if task is not None:
        task.cancel()
        await asyncio.wait([task])
