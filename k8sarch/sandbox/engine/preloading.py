"""Preloads the sandboxes of an unresponsive process while its lease runs out.

That is half the work of a takeover, and it only reads. A preloaded sandbox does not run, and nobody sees it.
After taking its lock, this process reads its rows again, and discards the sandbox if they have changed.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import DatabaseError
from django.db.models import QuerySet
from django.utils import timezone

from k8sarch.sandbox.engine.host import Host, Preloaded, load_and_freeze
from k8sarch.sandbox.limits import SANDBOXES_ALIVE_MAX, TAKEOVER_WITHIN
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.watchdog import TooMuchWork
from k8sarch.sharding.models import SandboxLock


async def preload(host: Host, owners: QuerySet, is_expected: Callable[[], bool]) -> None:
    """Preload the sandboxes that these people use elsewhere. Stops when they are no longer expected, when
    pages wait for other sandboxes, or when this process is full."""

    async def take_turn(sandbox_id: UUID) -> None:
        async with host.preloading_turns:
            count = host.places_taken() + len(host.preloaded) + host.takeover.preloading
            if not is_expected() or host.takeover.awaited or count >= SANDBOXES_ALIVE_MAX:
                return
            host.takeover.preloading += 1
            try:
                with suppress(DatabaseError, TooMuchWork):  # the page that opens it gets the error
                    await preload_one(host, sandbox_id)
            finally:
                host.takeover.preloading -= 1

    with suppress(DatabaseError):
        await host.start_watchdog()
        await asyncio.gather(*map(take_turn, await sync_to_async(in_use)(owners)))


def in_use(owners: QuerySet) -> list[UUID]:
    """Return the IDs of these owners' sandboxes that are locked and were used recently."""
    records = SandboxRecord.objects.filter(
        owner__in=owners,
        id__in=SandboxLock.objects.values("sandbox"),
        used__gt=timezone.now() - timedelta(seconds=TAKEOVER_WITHIN),
    )
    return list(records.values_list("id", flat=True))


async def preload_one(host: Host, sandbox_id: UUID) -> None:
    async with host.lock_of(sandbox_id):
        if sandbox_id in host.worker.sandboxes:
            return
        host.drop_preloaded(sandbox_id)  # from an earlier false alarm
        saved = await sync_to_async(load_and_freeze)(sandbox_id)
        # If nothing was saved after the last command, its process may hang in it. So would this one.
        if saved is None or any(at == saved.position for at, _line in saved.tape.lines[-1:]):
            return
        # Copy the branches, because replaying changes them.
        rows = replace(saved, branches={letter: replace(each) for letter, each in saved.branches.items()})
        sandbox = await host.replay(sandbox_id, saved, is_urgent=True)
        expiry = asyncio.get_running_loop().call_later(TAKEOVER_WITHIN, host.drop_preloaded, sandbox_id)
        host.preloaded[sandbox_id] = Preloaded(rows, sandbox, expiry)
