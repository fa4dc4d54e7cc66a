"""The protocol between the processes, as transactions in PostgreSQL.

Every transaction of a server begins by locking the row of its process (`fence`). To take over from a process
is to delete that row. So a process that was declared dead can commit nothing, whatever it believes. Only the
database's clock decides whether a lease has ended.

Sources: PostgreSQL manual, "Explicit Locking"; Kleppmann, "How to do distributed locking".
"""

import logging
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import IntegrityError, OperationalError, ProgrammingError, connection, transaction
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models import Count, Expression, F, Q, QuerySet
from django.db.models.functions import Now

from k8sarch.database.prepared import Prepared
from k8sarch.sharding.limits import LEASE, LEASE_IF_REFUSING
from k8sarch.sharding.models import CLASS, Process, SandboxLock, Shard

log = logging.getLogger(__name__)

CLASS_LOAD = 30  # a class counts as this many people when a new shard is placed
NEW_CLASS_WEIGHT = 3  # a new class counts as three, which spreads a takeover over several processes
CLASS_OPENS_WITHIN = 5.0  # seconds that a new class keeps its process busy; no other moves there meanwhile

# Makes PostgreSQL abort a transaction that stays idle for longer than a lease.
SET_TIMEOUT = f"SELECT set_config('idle_in_transaction_session_timeout', '{LEASE:.0f}s', true)"
# FOR KEY SHARE blocks a DELETE of the row, but not the UPDATE of a heartbeat. The name lets other processes
# find the transaction.
FENCE = (
    f"{SET_TIMEOUT}, set_config('application_name', id::text, true) "
    "FROM sharding_process WHERE id = %s FOR KEY SHARE"
)
END_TRANSACTIONS = (
    "SELECT pg_terminate_backend(pid, 1000) FROM pg_stat_activity WHERE datname = current_database() "
    "AND application_name = ANY(%s) AND wait_event_type = 'Client' AND pid <> pg_backend_pid()"
)
# Takes a free lock, or else marks it as wanted if another process has it. Returns the holder.
LOCK = (
    "INSERT INTO sharding_sandboxlock AS held (sandbox, process_id, is_wanted) VALUES (%s, %s, false) "
    "ON CONFLICT (sandbox) DO UPDATE "
    "SET is_wanted = held.is_wanted OR held.process_id <> excluded.process_id RETURNING process_id"
)
# Classes are placed one at a time. Otherwise several lookups could choose the same process for all of them.
# The name of the lock must be the same in all releases.
LOCK_CLASS_PLACEMENT = "SELECT pg_advisory_xact_lock(hashtext('k8sarch.sharding'))"
OWNER = Prepared(lambda key: Process.objects.filter(shards__key=key))
RELEASES = Prepared(lambda: Process.objects.values_list("id", "release"))
SHARDS = Prepared(lambda me: Shard.objects.filter(process=me).values_list("key"))
LOCKS = Prepared(lambda me: SandboxLock.objects.filter(process=me).values_list("sandbox", "is_wanted"))


class LeaseLost(OperationalError):
    """Another process has declared this one dead."""


def fence(database: BaseDatabaseWrapper, me: UUID) -> None:
    """Lock the row of this process until the transaction ends. Raises LeaseLost if there is none."""
    with database.cursor() as cursor:
        cursor.execute(FENCE, [me])
        if cursor.fetchone() is None:
            raise LeaseLost("another process has taken over from this one")


def _end_transactions(processes: QuerySet[Process]) -> None:
    """Abort the stalled transactions of these processes, so that their locks cannot block a takeover.

    PostgreSQL's idle timeout is not enough. It does not fire if a process freezes after `executemany`.
    """
    with connection.cursor() as cursor:
        cursor.execute(END_TRANSACTIONS, [[str(each) for each in processes.values_list("id", flat=True)]])


def from_now(seconds: float) -> Expression:
    """Return an expression for an instant by the database's clock."""
    return Now() + timedelta(seconds=seconds)


# Processes


@transaction.atomic
def register(name: str, address: str, release: str) -> UUID:
    """Add a process and return its ID. An earlier process at that address is taken over at once: it must have
    ended, because the caller could get its port."""
    with connection.cursor() as cursor:
        cursor.execute(SET_TIMEOUT)  # this transaction has no fence yet
    _end_transactions(Process.objects.filter(address=address))
    for earlier in Process.objects.select_for_update().filter(address=address):
        earlier.delete()
    return Process.objects.create(name=name, address=address, release=release, expires_at=from_now(LEASE)).id


def renew(me: UUID, **fields: object) -> None:
    """Extend the lease of a process, and save other fields of its row. Raises LeaseLost through the fence."""
    Process.objects.filter(id=me).update(expires_at=from_now(LEASE), **fields)


def is_any_process_late() -> bool:
    """Whether a process has missed a heartbeat, so that its lease may soon end."""
    return Process.objects.filter(expires_at__lt=from_now(LEASE - LEASE_IF_REFUSING)).exists()


def take_over_expired(refusing: Iterable[UUID] = ()) -> list[str]:
    """Delete the processes whose lease has ended, with their shards and locks, and return their
    names. One whose statement is still running is left for the next call.

    Those in `refusing` have refused a connection. They need to miss only one heartbeat. If one of them is
    alive after all, the fence makes that mistake safe.
    """
    is_refusing = Q(id__in=list(refusing), expires_at__lt=from_now(LEASE - LEASE_IF_REFUSING))
    expired = Process.objects.filter(Q(expires_at__lt=Now()) | is_refusing)
    if not expired.exists():
        return []
    try:
        _end_transactions(expired)
    except ProgrammingError as error:  # the others can still be taken over
        log.warning("Cannot abort the transactions of a dead process: %s", str(error).partition("\n")[0])
    with transaction.atomic():
        dead = list(expired.select_for_update(skip_locked=True))
        Process.objects.filter(id__in=[process.id for process in dead]).delete()
    return [process.name for process in dead]


def unregister(me: UUID) -> None:
    """Delete a process that exits cleanly, so that nobody has to wait for its lease."""
    with transaction.atomic():
        Process.objects.select_for_update().get(id=me).delete()


@dataclass(frozen=True, slots=True)
class Ownership:
    """The live processes, and the shards and locks that this one holds.

    `releases` maps each live process to its release. `sandboxes` maps each sandbox that this process has
    locked to whether another process wants it.
    """

    releases: dict[UUID, str]
    shards: frozenset[str]
    sandboxes: dict[UUID, bool]


def read_ownership(me: UUID) -> Ownership:
    return Ownership(
        dict(RELEASES.rows()), frozenset(key for (key,) in SHARDS.rows(me=me)), dict(LOCKS.rows(me=me))
    )


# Shards


def find_owner(key: str) -> Process | None:
    """Return the process that owns a shard, or None."""
    return OWNER.first(key=key)


def owner_of(key: str) -> Process | None:
    """Return the process that owns a shard. A shard without an owner goes to the process with the least load.
    Returns None if that is not possible right now."""
    if (owner := find_owner(key)) is not None:
        return owner
    # IntegrityError: the chosen process was taken over just now
    with suppress(IntegrityError), transaction.atomic():
        if key.startswith(CLASS):
            _lock_class_placement()
        if (chosen := _find_least_loaded()) is not None:
            claim(chosen.id, key)
    return find_owner(key)


def _lock_class_placement() -> None:
    """Take the lock for placing a class, until the transaction ends."""
    with connection.cursor() as cursor:
        cursor.execute(LOCK_CLASS_PLACEMENT)


def claim(process_id: UUID, key: str) -> None:
    """Give a shard to a process, unless it has an owner."""
    Shard.objects.bulk_create([Shard(key=key, process_id=process_id)], ignore_conflicts=True)


def _available_processes() -> QuerySet[Process]:
    """Return the processes that can take a shard: they are not leaving, and have not missed heartbeats."""
    return Process.objects.filter(is_leaving=False, expires_at__gt=from_now(LEASE / 2))


def _with_load(processes: QuerySet[Process]) -> QuerySet[Any]:
    """Add the number of `new_classes`, whose clusters are being opened, and the `load` in people."""
    is_class = Q(shards__key__startswith=CLASS)
    is_new = is_class & Q(shards__claimed_at__gt=from_now(-CLASS_OPENS_WITHIN))
    return processes.annotate(
        new_classes=Count("shards", filter=is_new),
        load=Count("shards")
        + (CLASS_LOAD - 1) * Count("shards", filter=is_class)
        + (NEW_CLASS_WEIGHT - 1) * CLASS_LOAD * F("new_classes"),
    )


def _find_least_loaded() -> Process | None:
    return _with_load(_available_processes()).order_by("load").first()


def find_replacement(me: UUID) -> Process | None:
    """Return a process for the requests without a shard, while `me` is leaving. That is `me` if no other one
    is available."""
    return _find_least_loaded() or Process.objects.filter(id=me).first()


def find_other_release(me: UUID) -> Process | None:
    """Return a process that runs another release than `me`, or else `me`."""
    own = Process.objects.filter(id=me)
    return (
        Process.objects.exclude(release__in=own.values("release")).order_by("-expires_at").first()
        or own.first()
    )


def move_class(me: UUID, key: str, sockets_max: int) -> str:
    """Give a class to the process with the fewest sockets. It must run the same release, have at most
    `sockets_max` sockets, and not be opening another class. Returns its name, or "" if there is none."""
    release = Process.objects.filter(id=me).values("release")
    others = _available_processes().filter(release__in=release, sockets__lte=sockets_max).exclude(id=me)
    if not others.exists():  # the usual case needs no lock
        return ""
    with transaction.atomic():
        _lock_class_placement()
        chosen = _with_load(others).filter(new_classes=0).order_by("sockets").first()
        if chosen and Shard.objects.filter(key=key, process=me).update(process=chosen, claimed_at=Now()):
            return chosen.name
    return ""


def release(me: UUID, keys: Iterable[str]) -> None:
    """Give up shards. The next request for one of them finds a new owner."""
    Shard.objects.filter(process=me, key__in=list(keys)).delete()


# Sandboxes


@transaction.atomic
def lock_sandbox(me: UUID, sandbox_id: UUID) -> bool:
    """Lock a sandbox for this process. If another process has it, ask that one to close it, and return
    False."""
    with connection.cursor() as cursor:
        cursor.execute(LOCK, [sandbox_id, me])
        return cursor.fetchone() == (me,)


def unlock_sandbox(me: UUID, sandbox_id: UUID) -> None:
    SandboxLock.objects.filter(sandbox=sandbox_id, process=me).delete()


def request_close(sandbox_ids: Iterable[UUID], me: UUID | None) -> None:
    """Ask the processes other than `me` to close these sandboxes."""
    locks = SandboxLock.objects.filter(sandbox__in=list(sandbox_ids), is_wanted=False)
    locks.exclude(process=me).update(is_wanted=True)


def request_close_all(me: UUID) -> None:
    """Mark all sandboxes of this process as wanted, so that it closes them."""
    SandboxLock.objects.filter(process=me).update(is_wanted=True)
