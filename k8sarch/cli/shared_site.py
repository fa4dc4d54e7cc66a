"""What `up` does when `DATABASE_URL` is set: it checks the services, and runs as one of several processes."""

import asyncio
import logging
import os
import signal
import sys
from collections.abc import Callable, Coroutine
from typing import Any

import redis
from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage
from django.db import DatabaseError, NotSupportedError, connection

from k8sarch.cluster import release
from k8sarch.database import schema
from k8sarch.paths import PROGRAM
from k8sarch.sharding import broadcast
from k8sarch.sharding.limits import CONNECT_SECONDS_MAX
from k8sarch.sharding.process import process
from k8sarch.sharding.router import Router
from k8sarch.site import env

log = logging.getLogger(__name__)
OLDEST_POSTGRESQL = 15
tasks: set[asyncio.Task[None]] = set()  # an event loop keeps only weak references to its tasks


def check_services() -> None:
    """Exit with one sentence unless PostgreSQL and Redis can be used. A later release may have migrated the
    database: during an update, both run."""
    if not settings.CHANNELS_URL:
        env.refuse("K8SARCH_CHANNELS", "", "the address of Redis or Valkey, such as redis://valkey:6379")
    if not settings.PROCESS_ADDRESS:
        env.refuse("K8SARCH_ADDRESS", "", env.ADDRESS_WANTED)
    try:
        connection.ensure_connection()
        if connection.get_database_version() < (OLDEST_POSTGRESQL,):
            raise NotSupportedError(f"it is older than version {OLDEST_POSTGRESQL}")
        needs_migrations = schema.has_pending_migrations()
    except DatabaseError as error:
        sys.exit(f"PostgreSQL (DATABASE_URL) cannot be used: {first_line(error)}. {env.NOTHING}")
    if needs_migrations:
        sys.exit(f"The database (DATABASE_URL) needs migrations; type: {PROGRAM} migrate")
    waits = {"socket_connect_timeout": CONNECT_SECONDS_MAX, "socket_timeout": CONNECT_SECONDS_MAX}
    try:
        with redis.Redis.from_url(settings.CHANNELS_URL, **waits) as client:
            client.ping()
    except (redis.RedisError, ValueError) as error:
        sys.exit(f"Redis or Valkey (K8SARCH_CHANNELS) cannot be used: {first_line(error)}. {env.NOTHING}")


def first_line(error: Exception) -> str:
    return str(error).partition("\n")[0].rstrip(".")


def join(router: Router, loop: asyncio.AbstractEventLoop, stop: Callable[[], None]) -> None:
    """Take a lease and begin to serve shards. SIGTERM makes the process leave; a second one, or Ctrl-C, makes
    it hand over its shards at once. `stop` then ends the web server."""
    static = getattr(staticfiles_storage, "manifest_hash", "")
    try:
        process.register(f"{release()[:6]}.{static[:6]}", loop, router)
    except DatabaseError as error:
        sys.exit(f"PostgreSQL (DATABASE_URL) cannot be used: {first_line(error)}. {env.NOTHING}")
    connection.close()  # from now on, the event loop runs in this thread

    def begin(work: Coroutine[Any, Any, None]) -> None:
        task = loop.create_task(work)
        tasks.add(task)
        task.add_done_callback(exit_after_error)

    async def leave(seconds: float) -> None:
        await router.local_shards.leave(seconds)
        for task in tasks - {asyncio.current_task()}:
            task.cancel()
        stop()

    def on_signal(seconds: float) -> None:
        if process.is_leaving:
            router.local_shards.hurry()
        else:
            process.is_leaving = True
            begin(leave(seconds))

    begin(router.run())
    begin(broadcast.run())
    for number, seconds in ((signal.SIGTERM, settings.LEAVES_WITHIN), (signal.SIGINT, 0)):
        loop.add_signal_handler(number, on_signal, seconds)


def say_ready() -> None:
    """Log it as JSON if that is the format, because every line of a container should have the same one."""
    message = f"Ready. {settings.PROCESS_NAME} serves at {settings.PROCESS_ADDRESS}. Press Ctrl-C to stop."
    if settings.LOG_FORMAT == "json":
        logging.getLogger("k8sarch.sharding").info(message)
    else:
        print(message, flush=True)


def exit_at_once() -> None:
    """Exit without freeing the clusters, which leaves the CPU to the processes that open them."""
    logging.shutdown()
    os._exit(0)


def exit_after_error(task: asyncio.Task[None]) -> None:
    """Without these tasks a process would keep its lease but not do its work. So let others take over."""
    if not task.cancelled() and task.exception() is not None:
        log.critical("This process cannot go on.", exc_info=task.exception())
        os._exit(1)
