"""What API clients, such as a real kubectl, need of a sandbox."""

import asyncio
from collections.abc import Iterable
from contextlib import AbstractAsyncContextManager, suppress
from uuid import UUID

from django.db import DatabaseError
from django.http import HttpRequest

from k8sarch.cluster import (
    ApiCall,
    Command,
    Fact,
)
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.actions import reads
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import DRIVE, right_to


def may_drive(request: HttpRequest, sandbox_id: UUID) -> bool:
    """Whether the sender of a request may change the sandbox with other means than its page."""
    right = right_to(sandbox_id, known_owner(request.session), request.user)
    return right == DRIVE and not store.find_export_refusal(sandbox_id)


def load_owner(sandbox_id: UUID) -> str:
    """Return the owner ID of a sandbox, or "" if it does not exist."""
    return store.load_owner(sandbox_id)


def get_watched_sandbox(sandbox_id: UUID) -> Sandbox | None:
    """Return the sandbox if a page of this process shows it."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    return sandbox if sandbox is not None and sandbox.viewers else None


def is_in_memory(sandbox_id: UUID) -> bool:
    """Whether this process has loaded the sandbox."""
    return sandbox_id in host.worker.sandboxes


def is_open(sandbox: Sandbox) -> bool:
    """Whether this object is still in use. It is replaced when the sandbox starts over or is loaded again."""
    return host.worker.is_open(sandbox)


async def wait_for_undo(sandbox_id: UUID) -> None:
    """If a command of the sandbox has failed, wait until it is undone."""
    with suppress(RequestError, DatabaseError):
        await asyncio.shield(host.undo_failed_command(sandbox_id))


async def execute(sandbox_id: UUID, command: Command) -> None:
    """Save a command and carry it out. Raises RequestError."""
    await host.execute(sandbox_id, command)


def execute_in_background(sandbox_id: UUID, command: Command) -> None:
    """Save a command and carry it out in a task that outlives the caller. A refusal is ignored."""

    async def run() -> None:
        with suppress(RequestError):
            await host.execute(sandbox_id, command)

    host.spawn_with_clocks(run())


async def read(sandbox: Sandbox, call: ApiCall, budget: limits.Budget) -> Fact | None:
    """Let a copy of the cluster respond to a read-only call (engine/actions/reads.py). Raises
    RequestError."""
    return await reads.read(host, sandbox, call, budget)


def take_turn(sandbox: Sandbox) -> AbstractAsyncContextManager[None]:
    """Wait for the sandbox's turn, and charge the block to it. The block must not wait for anything."""
    return host.worker.cpu.computing(sandbox.account)


async def disconnect_clients(sandbox_ids: Iterable[UUID]) -> None:
    """End the watches and WebSockets that API clients have open in these sandboxes."""
    for sandbox_id in sandbox_ids:
        sandbox = host.worker.sandboxes.get(sandbox_id)
        if sandbox is not None and sandbox.client_api is not None:
            sandbox.client_api.disconnect()
