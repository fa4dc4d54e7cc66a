"""The data of people: handing it over, exporting it, and removing it."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any
from uuid import UUID

from asgiref.sync import async_to_sync
from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from k8sarch.sandbox.api.clients import disconnect_clients
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import Moment, SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.storage import moments, owners, store
from k8sarch.sandbox.web import open_sockets
from k8sarch.sharding.models import SandboxLock
from k8sarch.sharding.process import reload_elsewhere


def hand_over(*, source: str, target: str) -> None:
    """Give all sandboxes and moments of the owner `source` to `target`. Programs that use them, such as
    kubectl, are disconnected."""
    sandbox_ids = list(SandboxRecord.objects.filter(owner=source).values_list("id", flat=True))
    _close_on_commit(owners.hand_over(source, target))
    reload_elsewhere(sandbox_ids)
    if sandbox_ids:
        transaction.on_commit(lambda: async_to_sync(disconnect_clients)(sandbox_ids))


def export_data(owner: str) -> dict[str, Any]:
    """Return all stored data about this owner's sandboxes and moments, as plain data."""
    return owners.export_data(owner)


def count_data(owner: str) -> dict[str, int]:
    """Count the sandboxes and moments of this owner."""
    return {
        "sandboxes": SandboxRecord.objects.filter(owner=owner).count(),
        "moments": Moment.objects.filter(owner=owner).count(),
    }


def remove(sandbox_ids: list[UUID]) -> None:
    """Remove these sandboxes and tell their viewers."""
    for sandbox_id in sandbox_ids:
        store.delete(sandbox_id)
    _close_on_commit(sandbox_ids)


def list_unused_since(before: datetime) -> list[SandboxRecord]:
    """Return the sandboxes that nobody has used since `before`, oldest first."""
    records = SandboxRecord.objects.filter(used_at__lt=before).order_by("used_at")
    return [record for record in records if not get_policy().export_refusal(record)]


def filter_untouched_since(before: datetime) -> QuerySet[SandboxRecord]:
    """Return sandboxes of the home page and of lessons that are not in memory, were not used since `before`
    and have no commands; oldest first. If their owners return, they get new ones."""
    lines = TapeLine.objects.filter(branch__sandbox=OuterRef("pk"))
    kinds = (SandboxRecord.HOME, SandboxRecord.LESSON, SandboxRecord.EXERCISE)
    records = SandboxRecord.objects.filter(~Exists(lines), kind__in=kinds, used_at__lt=before)
    return exclude_in_memory(records).order_by("used_at")


def exclude_in_memory(records: QuerySet[SandboxRecord]) -> QuerySet[SandboxRecord]:
    return records.exclude(_select_in_memory())


def _select_in_memory() -> Q:
    """Select the sandboxes that are in the memory of this process or of another one."""
    return Q(pk__in=list(host.worker.sandboxes)) | Q(pk__in=SandboxLock.objects.values("sandbox"))


def remove_unloaded(sandbox_ids: list[UUID]) -> None:
    """Remove these sandboxes, none of which is in memory."""
    store.delete_all(sandbox_ids)


def remove_all_unloaded(owner_ids: Iterable[str]) -> None:
    """Remove all sandboxes and moments of these owners, none of which is in memory."""
    owners.remove_all(owner_ids)


def count_in_memory() -> int:
    """Count the sandboxes in the memory of this process."""
    return len(host.worker.sandboxes)


def list_owners_in_memory() -> set[str]:
    """Return the owners of the sandboxes that are in memory."""
    return set(SandboxRecord.objects.filter(_select_in_memory()).values_list("owner", flat=True))


def has_used_since(owner: str, instant: datetime) -> bool:
    """Whether this owner used any sandbox since `instant`."""
    return SandboxRecord.objects.filter(owner=owner, used_at__gte=instant).exists()


def list_moments_before(before: datetime) -> list[Moment]:
    """Return the moments made before `before`, oldest first, without their content."""
    return list(Moment.objects.filter(created_at__lt=before).defer("shown", "prints").order_by("created_at"))


def remove_moment(moment: Moment) -> None:
    """Remove a moment. Its link stops working."""
    moments.delete(moment.id, moment.owner)


def remove_all(owner: str) -> None:
    """Remove all sandboxes and moments of this owner, and tell their viewers."""
    _close_on_commit(owners.remove(owner))


def recheck_watchers(owner_ids: Iterable[str]) -> None:
    """Check again who may watch these owners' sandboxes: closes the sockets of all watchers, which then
    reconnect."""
    open_sockets.end([open_sockets.watching_name(owner) for owner in owner_ids])


def _close_on_commit(sandbox_ids: list[UUID]) -> None:
    """Unload removed sandboxes once the transaction is committed."""

    async def close_all() -> None:
        for sandbox_id in sandbox_ids:
            await host.lifecycle.close_deleted(sandbox_id)

    if sandbox_ids:
        transaction.on_commit(lambda: async_to_sync(close_all)())
