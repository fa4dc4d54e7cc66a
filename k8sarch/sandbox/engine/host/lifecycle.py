"""Opens sandboxes from the database, and unloads them when they are no longer used.

A sandbox has two locks. `Lifecycle.lock` orders the tasks of this process. With PostgreSQL, its `SandboxLock`
keeps other processes from opening it; `failover.py` releases that one.
"""

import asyncio
import logging
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from functools import wraps
from typing import Any, ParamSpec, TypeVar
from uuid import UUID
from weakref import WeakValueDictionary

from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError, IntegrityError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.cluster import Cluster, release
from k8sarch.database.transactions import CommitInDoubt
from k8sarch.sandbox.engine.core import collector
from k8sarch.sandbox.engine.core.cpu_shares import choose_account
from k8sarch.sandbox.engine.core.guard import stop_reason_for
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.connections import Connections
from k8sarch.sandbox.engine.delivery.streams import Streams
from k8sarch.sandbox.engine.host import memory, upgrades
from k8sarch.sandbox.engine.host.saving import Saver
from k8sarch.sandbox.engine.host.slicer import Slicer
from k8sarch.sandbox.limits import IDLE_MAX, PLACE_KEPT, SANDBOXES_ALIVE_MAX
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.watchdog import StepFailed, watchdog
from k8sarch.sharding.process import process
from k8sarch.site.admission import Client, FairQueue, Priority, acting_as, current_client, release_slot
from k8sarch.site.limits import FULL

log = logging.getLogger(__name__)

UNUSED_MAX = 40  # sandboxes without a viewer that stay in memory; a busy one takes about 25 MiB
# real seconds without a viewer in which that limit does not apply: a class may be reloading
UNUSED_GRACE_PERIOD = 60.0

# Real seconds after which a closed sandbox is freed without a collection. Requests that wait for the database
# may still use it until then.
DISPOSED_AFTER = 5.0
DISPOSE_INTERVAL = 0.01  # real seconds between freeing two clusters; a large one takes a tenth of a second

GONE_MESSAGE = gettext_noop("This sandbox no longer exists. Open one from My sandboxes.")
NO_MEMORY = gettext_noop(
    "This cluster was closed, because the clusters of visitors need too much memory. Your work is saved. "
    "Close other sandboxes or join a class, then reload this page."
)
# After these errors, the tape may have a command that the cluster in memory has not run.
TAPE_MAY_DIFFER = (CommitInDoubt, IntegrityError)

Parameters = ParamSpec("Parameters")
Result = TypeVar("Result")


def shielded(
    function: Callable[Parameters, Awaitable[Result]],
) -> Callable[Parameters, Coroutine[Any, Any, Result]]:
    """Let a coroutine function finish even if its caller is cancelled, as the task of a closed socket is.
    Use it for whatever changes a sandbox both in the database and in memory."""

    @wraps(function)
    async def call(*arguments: Parameters.args, **options: Parameters.kwargs) -> Result:
        return await asyncio.shield(function(*arguments, **options))

    return call


class ServerFull(RequestError):
    """No more clusters can start now."""

    def __init__(self) -> None:
        message = _(
            "This server is already running {sandboxes_alive} clusters, the maximum. Your work is "
            "kept. Try again later."
        )
        super().__init__(message.format(sandboxes_alive=SANDBOXES_ALIVE_MAX))


class Lifecycle:
    """Decides which sandboxes are in the memory of `worker`."""

    def __init__(self, worker: Worker, saver: Saver, connections: Connections, slicer: Slicer) -> None:
        self._worker, self._saver, self._connections, self._slicer = worker, saver, connections, slicer
        self.opening: set[UUID] = set()  # sandboxes that are being loaded, which takes a while
        self.unwatched_since: dict[UUID, float] = {}  # when the last connection closed (monotonic)
        self._unloading: set[UUID] = set()  # sandboxes that are closed, but not saved yet
        self._closed_clusters: list[Cluster] = []  # those that are still in memory
        self._locks: WeakValueDictionary[UUID, asyncio.Lock] = WeakValueDictionary()  # those in use
        self._watchdog_lock = asyncio.Lock()
        self._loading = FairQueue(2)  # the commands of everybody wait for the same thread

    # Locks

    @asynccontextmanager
    async def lock(self, sandbox_id: UUID) -> AsyncIterator[None]:
        """Hold this while a sandbox is opened or changed. If it is not certain that a change was saved, the
        sandbox is closed, and its pages open it again from the tape."""
        await release_slot()
        async with self._locks.setdefault(sandbox_id, asyncio.Lock()):
            try:
                yield
            except TAPE_MAY_DIFFER:
                self.discard(sandbox_id)
                await self._connections.close_all(sandbox_id)
                self._drop_state(sandbox_id)
                raise

    @asynccontextmanager
    async def locked(self, sandbox_id: UUID, since: int | None = None) -> AsyncIterator[Sandbox]:
        """Take the lock and yield the sandbox. It is a new object if it started over while the caller waited.

        If it has to be opened, it runs up to the change `since` that a page has shown, at the expense of
        the current client. Raises RequestError.
        """
        async with self.lock(sandbox_id):
            yield self._worker.sandboxes.get(sandbox_id) or await self._open(sandbox_id, since)

    # Opening

    async def reopen(self, sandbox: Sandbox) -> Sandbox:
        """Discard the sandbox and load it again. The caller must hold its lock. Raises RequestError."""
        self.discard(sandbox.id)
        with acting_as(sandbox.client):
            return await self._open(sandbox.id, None)

    async def _open(self, sandbox_id: UUID, since: int | None) -> Sandbox:
        """Open a sandbox that is not in memory. The caller must hold its lock."""
        await self.start_watchdog()
        await self._make_room()
        self.opening.add(sandbox_id)
        try:
            if not await process.lock_sandbox(sandbox_id):
                raise RequestError(_("Another server still has this cluster open. Try again in a moment."))
            sandbox = None
            while sandbox is None:
                sandbox = await self._load(sandbox_id, since)
        finally:
            self.opening.discard(sandbox_id)
        self._saver.opened(sandbox)
        self._connections.streams[sandbox_id] = Streams()
        # Unless a page joins, it was opened for one response, and its place is free at once.
        self.unwatched_since[sandbox_id] = time.monotonic() - PLACE_KEPT
        return sandbox

    async def _load(self, sandbox_id: UUID, since: int | None) -> Sandbox | None:
        """Load a sandbox from the database. Returns None if one of its commands failed; that command
        is now undone. Raises RequestError."""
        if settings.IS_SHARDED and await sync_to_async(store.undo_stuck_command)(sandbox_id):
            log.error("a process hung in a command of sandbox %s; it is undone", sandbox_id)
        client = current_client.get()
        async with self._worker.cpu.slot(self._loading, client):
            saved, cpu_seconds = await sync_to_async(_load_and_freeze)(sandbox_id)
            self._worker.cpu.charge(choose_account(client, sandbox_id), cpu_seconds)
        if saved is None:
            raise RequestError(_(GONE_MESSAGE))
        try:
            sandbox = await self._replay(sandbox_id, saved)
            await self._worker.cpu.turn(sandbox.account)
            return self._worker.add(sandbox, since)
        except StepFailed as error:
            if error.place is None or not await sync_to_async(store.undo_command)(error.place):
                raise RequestError(_(stop_reason_for(error))) from error
            return None

    async def _replay(self, sandbox_id: UUID, saved: store.SavedSandbox) -> Sandbox:
        """Play a saved sandbox up to its position. Raises StepFailed."""
        steps = self._worker.open_in_steps(
            sandbox_id,
            saved.tape,
            saved.position,
            saved.checkpoint,
            saved.speed,
            is_paused=saved.paused,
            branches=saved.branches,
            letter=saved.letter,
        )
        sandbox = await self._slicer.run(steps, current_client.get())
        sandbox.attempt, sandbox.undone = saved.attempt, saved.undone
        sandbox.is_revealed, sandbox.differs = saved.is_revealed, saved.differs
        if saved.tape.release != release():
            sandbox.differs = (
                await self._slicer.run(upgrades.compare(sandbox), sandbox.client) or saved.differs
            )
            with suppress(DatabaseError):  # on a full disk it is compared again the next time
                branches = list(sandbox.timeline.branches.values())
                await sync_to_async(store.adopt_release)(sandbox_id, branches, sandbox.differs)
        return sandbox

    async def start_watchdog(self) -> None:
        """Start the watchdog before the first sandbox is opened. If the last process died while it carried
        out a command, undo that command, because it would end this process, too."""
        async with self._watchdog_lock:
            if watchdog.is_open:
                return
            place = watchdog.open(settings.DATA_DIR)
            if place is not None and settings.IS_SHARDED:
                is_ours = await process.lock_sandbox(place.sandbox_id)
                if not is_ours or await sync_to_async(store.has_gone_past)(place):
                    return  # another process could carry it out
            if place is not None and await sync_to_async(store.undo_command)(place):
                log.error("the last process died in a command of sandbox %s; it is undone", place.sandbox_id)

    # Capacity

    def _places_taken(self) -> int:
        """Count the sandboxes that are open or being opened. For a moment, a sandbox is both."""
        return len(self._worker.sandboxes.keys() | self.opening)

    def free_places(self) -> int:
        """Return how many more clusters may start. A sandbox that was left a moment ago keeps its place."""
        now = time.monotonic()
        reclaimable = sum(now - self.unwatched_since[id_] >= PLACE_KEPT for id_ in self._unused())
        return SANDBOXES_ALIVE_MAX - self._places_taken() + reclaimable

    async def _make_room(self) -> None:
        """Unload the sandbox that has been unwatched longest if there are too many. If all are in use, only
        an exam gets a place. Raises ServerFull."""
        await self.unload_idle()
        while self._places_taken() >= SANDBOXES_ALIVE_MAX:
            if unused := self._unused():
                await self.unload(min(unused, key=self.unwatched_since.__getitem__))
            elif victim := self.find_victim(current_client.get()):
                async with self.lock(victim.id):
                    await self._connections.close_all(victim.id)  # its pages reconnect, and join the queue
                    await self.unload(victim.id)
            else:
                raise ServerFull

    def find_victim(self, client: Client) -> Sandbox | None:
        """Return the sandbox that has to give its place to this client on a full server, or None."""
        if client.priority is not Priority.EXAM:
            return None
        sandboxes = self._worker.sandboxes.values()
        return max(
            (sandbox for sandbox in sandboxes if sandbox.client.priority is not Priority.EXAM),
            key=lambda sandbox: (sandbox.id not in self._locks, sandbox.client.priority, sandbox.opened_at),
            default=None,
        )

    def _unused(self) -> list[UUID]:
        """Return the sandboxes that nobody watches and whose clock does not run."""
        sandboxes = self._worker.sandboxes
        return [id_ for id_ in self.unwatched_since if id_ in sandboxes and not sandboxes[id_].is_moving]

    # Closing

    async def unload_idle(self) -> None:
        """Unload the sandboxes that nobody has watched for long; sooner when there are many."""
        now = time.monotonic()
        latest = sorted(self._unused(), key=self.unwatched_since.__getitem__, reverse=True)
        surplus = [
            id_ for id_ in latest[UNUSED_MAX:] if now - self.unwatched_since[id_] >= UNUSED_GRACE_PERIOD
        ]
        idle = [id_ for id_, since in self.unwatched_since.items() if now - since >= IDLE_MAX]
        for sandbox_id in dict.fromkeys(idle + surplus):
            if sandbox_id in self.unwatched_since:  # nobody joined while another one was being saved
                await self.unload(sandbox_id)

    async def unload_surplus(self) -> None:
        """Close the sandboxes of visitors that are beyond the limits on memory, and tell their pages."""
        for sandbox in memory.find_surplus(self._worker.sandboxes.values()):
            async with self.lock(sandbox.id):
                if not self._worker.is_open(sandbox):
                    continue
                await self._connections.broadcast(sandbox.id, {"kind": "error", "message": _(NO_MEMORY)})
                await self._connections.close_all(sandbox.id, FULL)
                async with self._closing(sandbox.id) as closed:
                    if closed is not None:
                        await self._saver.save_positions([closed])

    async def unload(self, sandbox_id: UUID) -> None:
        """Save the position of the sandbox and a checkpoint, and free its memory."""
        async with self._closing(sandbox_id) as sandbox:
            if sandbox is not None:
                await self._saver.save_positions([sandbox])
                await self._saver.write_checkpoint(sandbox)

    async def hand_over(self, sandbox_id: UUID) -> None:
        """Disconnect, save and close a sandbox for another process. The caller must hold its lock."""
        await self._connections.close_all(sandbox_id)
        last = self._saver.checkpoints.get(sandbox_id)
        async with self._closing(sandbox_id) as sandbox:
            if sandbox is not None:
                await self._saver.save_for_handover(sandbox, last)

    @asynccontextmanager
    async def _closing(self, sandbox_id: UUID) -> AsyncIterator[Sandbox | None]:
        """Close the sandbox, yield it to be saved, and free it. Yields None if there is nothing to save."""
        sandbox = self._worker.close(sandbox_id)
        self._drop_state(sandbox_id)
        if sandbox is None or sandbox.stopped:
            yield None
            if sandbox is not None:
                self._dispose_later(sandbox)
            return
        self._unloading.add(sandbox_id)
        try:
            yield sandbox
        finally:
            self._unloading.discard(sandbox_id)
        if sandbox.is_moving or process.is_handing_over:
            self._dispose_later(sandbox)
        else:
            self._dispose(sandbox)

    def is_closed(self, sandbox_id: UUID) -> bool:
        """Whether this process has finished with the sandbox. The caller must hold its lock."""
        return sandbox_id not in self._worker.sandboxes and sandbox_id not in self._unloading

    async def wait_for_watchdog(self) -> None:
        """Wait while the watchdog starts: it may take a `SandboxLock` to undo the last command."""
        async with self._watchdog_lock:
            pass

    async def close_deleted(self, sandbox_id: UUID) -> None:
        """Close a sandbox whose rows were deleted, and notify its connections."""
        self.discard(sandbox_id)
        await self._connections.broadcast(sandbox_id, {"kind": "stopped", "message": GONE_MESSAGE})
        self._connections.by_sandbox.pop(sandbox_id, None)
        self._drop_state(sandbox_id)

    def discard(self, sandbox_id: UUID) -> None:
        """Close a sandbox without saving it. Its memory is freed later, because requests may still use it."""
        if (sandbox := self._worker.close(sandbox_id)) is not None:
            self._dispose_later(sandbox)

    def _dispose_later(self, sandbox: Sandbox) -> None:
        asyncio.get_running_loop().call_later(DISPOSED_AFTER, self._dispose, sandbox)

    def _dispose(self, sandbox: Sandbox) -> None:
        """Free the clusters of a closed sandbox, so that no full collection has to. They take their turn with
        those of other sandboxes, because many can be closed at once."""
        if not self._closed_clusters:
            asyncio.get_running_loop().call_soon(self._dispose_next)
        self._closed_clusters.extend(sandbox.timeline.clusters())

    def _dispose_next(self) -> None:
        cluster = self._closed_clusters.pop()
        try:
            cluster.dispose()
        finally:
            if self._closed_clusters:
                asyncio.get_running_loop().call_later(DISPOSE_INTERVAL, self._dispose_next)

    def _drop_state(self, sandbox_id: UUID) -> None:
        self.unwatched_since.pop(sandbox_id, None)
        self._saver.closed(sandbox_id)
        self._connections.streams.pop(sandbox_id, None)


def _load_and_freeze(sandbox_id: UUID) -> tuple[store.SavedSandbox | None, float]:
    """Load a sandbox, and hide its objects from Python's garbage collector. They contain no garbage. Also
    returns the CPU seconds that this took."""
    begun = time.thread_time()
    with collector.disabled():
        saved = store.load(sandbox_id)
        collector.freeze()
    return saved, time.thread_time() - begun
