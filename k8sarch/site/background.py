"""Work that no request waits for: single tasks (`spawn`) and periodic jobs (`every`).

An app connects a receiver to `server_started` in its `ready()`, and calls `every` there. Only a server sends
that signal, so management commands and tests start no periodic work.
"""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from contextvars import Context
from inspect import iscoroutinefunction
from typing import Any, TypeVar

from django.db import DatabaseError, connection
from django.dispatch import Signal

log = logging.getLogger(__name__)
T = TypeVar("T")

server_started = Signal()
"""Sent once, in the event loop, when the server listens."""

tasks: set[asyncio.Task[Any]] = set()  # an event loop keeps only weak references to its tasks


def spawn(coroutine: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
    """Run `coroutine` in a task, and log its exception if it raises one. Call this in the event loop.

    The task may outlive the request that started it, so it does not inherit that request's context, such as
    its language or its thread for synchronous code.
    """
    task = asyncio.get_running_loop().create_task(coroutine, context=Context())
    tasks.add(task)
    task.add_done_callback(_on_task_done)
    return task


def _on_task_done(task: asyncio.Task[Any]) -> None:
    tasks.discard(task)
    if not task.cancelled() and (error := task.exception()) is not None:
        log.error("A background task failed.", exc_info=error)


def every(seconds: float, job: Callable[[], object]) -> asyncio.Task[None]:
    """Call `job` repeatedly until the returned task is cancelled. Call this in the event loop.

    A pause of `seconds` precedes each call, so calls never overlap. A coroutine function runs in the event
    loop, and any other function in a thread. An exception is logged, and does not end the repetition.
    """
    return spawn(_repeat(seconds, job))


async def _repeat(seconds: float, job: Callable[[], object]) -> None:
    is_outage_logged = False

    async def call_once() -> None:
        nonlocal is_outage_logged
        try:
            if iscoroutinefunction(job):
                await job()
            else:
                await asyncio.to_thread(_call_and_disconnect, job)
            is_outage_logged = False
        except DatabaseError as error:
            if not is_outage_logged:
                log.warning("The job %s waits for the database: %s", job.__qualname__, error)
            is_outage_logged = True

    while True:
        await asyncio.sleep(seconds)
        await asyncio.gather(spawn(call_once()), return_exceptions=True)  # `spawn` logs the exception


def _call_and_disconnect(job: Callable[[], object]) -> None:
    """Call `job`. Without the disconnect, each thread of the pool would keep a database connection."""
    try:
        job()
    finally:
        connection.close()
