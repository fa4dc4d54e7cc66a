"""What `up` does when `DATABASE_URL` is set: it checks the services, and runs as one of several processes."""

import asyncio
import logging
import os
import signal
import sys
from collections.abc import Callable, Coroutine
from typing import Any, NoReturn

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

POSTGRESQL = "PostgreSQL (DATABASE_URL)"
REDIS = "Redis or Valkey (K8SARCH_CHANNELS)"
POSTGRESQL_VERSION_MIN = 15


def check_services() -> None:
    """Exit with one sentence unless PostgreSQL and Redis can be used. A later release may have migrated the
    database: during an update, both run."""
    if not settings.CHANNELS_URL:
        env.refuse("K8SARCH_CHANNELS", "", "the address of Redis or Valkey, such as redis://valkey:6379")
    if not settings.PROCESS_ADDRESS:
        env.refuse("K8SARCH_ADDRESS", "", env.ADDRESS_WANTED)
    try:
        connection.ensure_connection()
        if connection.get_database_version() < (POSTGRESQL_VERSION_MIN,):
            raise NotSupportedError(f"it is older than version {POSTGRESQL_VERSION_MIN}")
        needs_migrations = schema.has_pending_migrations()
    except DatabaseError as error:
        exit_unusable(POSTGRESQL, error)
    if needs_migrations:
        sys.exit(f"The database (DATABASE_URL) needs migrations; type: {PROGRAM} migrate")
    timeouts = {"socket_connect_timeout": CONNECT_SECONDS_MAX, "socket_timeout": CONNECT_SECONDS_MAX}
    try:
        with redis.Redis.from_url(settings.CHANNELS_URL, **timeouts) as client:
            client.ping()
    except (redis.RedisError, ValueError) as error:
        exit_unusable(REDIS, error)


def exit_unusable(service: str, error: Exception) -> NoReturn:
    """Exit with one line that says why `service` cannot be used."""
    reason = str(error).partition("\n")[0].rstrip(".")
    sys.exit(f"{service} cannot be used: {reason}. {env.NOTHING}")


def join(router: Router, loop: asyncio.AbstractEventLoop, stop: Callable[[], None]) -> None:
    """Take a lease and begin to serve shards. SIGTERM makes the process leave; a second one, or Ctrl-C, makes
    it hand over its shards at once. `stop` then ends the web server."""
    static_hash = getattr(staticfiles_storage, "manifest_hash", "")
    try:
        process.register(f"{release()[:6]}.{static_hash[:6]}", loop, router.local_shards.sockets)
    except DatabaseError as error:
        exit_unusable(POSTGRESQL, error)
    connection.close()  # from now on, the event loop runs in this thread

    tasks: set[asyncio.Task[None]] = set()

    def start_task(coroutine: Coroutine[Any, Any, None]) -> None:
        task = loop.create_task(coroutine)
        tasks.add(task)
        task.add_done_callback(exit_if_failed)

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
            start_task(leave(seconds))

    start_task(process.poll_ownership())
    start_task(router.local_shards.run())
    start_task(broadcast.run())
    loop.add_signal_handler(signal.SIGTERM, on_signal, settings.LEAVE_TIMEOUT)
    loop.add_signal_handler(signal.SIGINT, on_signal, 0)


def announce_ready() -> None:
    """Report that the process serves. With JSON logs, this is a log record, so that every line is JSON."""
    message = f"Ready. {settings.PROCESS_NAME} serves at {settings.PROCESS_ADDRESS}. Press Ctrl-C to stop."
    if settings.LOG_FORMAT == "json":
        logging.getLogger("k8sarch.sharding").info(message)
    else:
        print(message, flush=True)


def exit_at_once() -> NoReturn:
    """Exit without freeing the clusters, which leaves the CPU to the processes that open them."""
    logging.shutdown()
    os._exit(0)


def exit_if_failed(task: asyncio.Task[None]) -> None:
    """End the process if `task` has failed. It would otherwise keep its lease without doing its work."""
    if not task.cancelled() and task.exception() is not None:
        log.critical("This process cannot go on.", exc_info=task.exception())
        os._exit(1)
