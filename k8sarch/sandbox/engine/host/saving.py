"""Saves the positions of the sandboxes every few seconds, and checkpoints that make a restart fast."""

import asyncio
import logging
import math
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import NamedTuple
from uuid import UUID

from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError

from k8sarch.sandbox.engine.core import collector
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.limits import (
    CHECKPOINT_PERIOD,
    CHECKPOINT_WORK,
    CHECKPOINTS_A_SECOND,
    CHECKPOINTS_SOONER_FROM,
    CLOCKS_SAVED,
    CLOCKS_WAIT_MAX,
    LONG_SLICE,
    SNAPSHOTS_PACKED,
    USED_PERIOD,
)
from k8sarch.sandbox.meter import meter
from k8sarch.sandbox.requests import RequestError
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.storage.writer import writing
from k8sarch.sandbox.timeline.branches import work_of
from k8sarch.sandbox.timeline.checkpoint import Checkpoint, take_checkpoint
from k8sarch.sandbox.timeline.snapshot_file import SnapshotFile, World

log = logging.getLogger(__name__)
WRITERS = ThreadPoolExecutor(2, "checkpoints")  # each may keep a connection to the database


class Checkpointed(NamedTuple):
    """Where a sandbox was at its last checkpoint: on the real clock, in its history, and in cluster time.
    `work`: see `work_of`."""

    clock: float
    attempt: int
    branch: str
    at: int
    work: int


def _checkpointed(sandbox: Sandbox) -> Checkpointed:
    """Return the present position of the sandbox's cluster."""
    cluster = sandbox.timeline.computed
    return Checkpointed(
        time.monotonic(), sandbox.attempt, sandbox.branch.letter, cluster.now, work_of(cluster)
    )


def work_since(last: Checkpointed, sandbox: Sandbox) -> float:
    """Return how much work a new checkpoint would save. It is infinite if the `last` one does not lead to the
    position of the sandbox."""
    here = _checkpointed(sandbox)
    if last.at == here.at:
        return 0
    is_on_the_way = last[1:3] == here[1:3] and last.at < here.at
    return here.work - last.work if is_on_the_way else math.inf


class Saver:
    """Saves the sandboxes of `worker` in the background. During a failover it saves only their positions."""

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self._saves = 0  # since all positions were last saved
        self._saved_at = 0.0  # real clock of the last save
        self._all_saved_at = 0.0  # and of the last one with all positions
        self._changed_at = 0.0  # and of the last one at which a sandbox had come or gone
        self._were_steady: dict[UUID, bool] = {}  # for each sandbox that was moving then
        self.snapshot_file = SnapshotFile(settings.DATA_DIR)
        self.checkpoints: dict[UUID, Checkpointed] = {}  # the last one of each sandbox
        self.task: asyncio.Task[None] | None = None
        # Held while positions are written, and while a new branch is. A position from before the branch would
        # otherwise lead back to the old one.
        self.one_write = asyncio.Lock()
        self.is_disk_refusing = False  # the last save failed

    def opened(self, sandbox: Sandbox) -> None:
        """Remember the snapshot that the sandbox was opened from: its checkpoint, or else its template."""
        start = sandbox.branch.snapshots.best(sandbox.now)
        at, work = (start.at, start.work) if start is not None else (0, 0)
        self.checkpoints[sandbox.id] = _checkpointed(sandbox)._replace(clock=0.0, at=at, work=work)

    def closed(self, sandbox_id: UUID) -> None:
        self.checkpoints.pop(sandbox_id, None)

    async def save_for_handover(self, sandbox: Sandbox, last: Checkpointed | None) -> None:
        """Save a closed sandbox that another process waits for. The positions of a class are written in
        one transaction. No checkpoint is written if the `last` one is recent."""
        async with self.one_write:  # wait for pending writes, which could overwrite this position
            pass
        await writing.written(store.remember_places, {sandbox.id: place_of(sandbox)})
        if last is None or work_since(last, sandbox) >= CHECKPOINT_WORK:
            await self.write_checkpoint(sandbox)

    async def begin(self, unload_idle: Callable[[], Awaitable[None]]) -> None:
        """Save everything in a separate task, unless the last one still runs. It ends with `unload_idle`."""
        if self.task is None or self.task.done():
            await self.finish()
            self.task = asyncio.get_running_loop().create_task(self.save(unload_idle))

    async def finish(self) -> None:
        """Wait for the task. If the disk is full, the clusters continue and the next save tries again."""
        task, self.task = self.task, None
        if task is None:
            return
        try:
            await task
            self.is_disk_refusing = False
        except (DatabaseError, OSError) as error:
            if not self.is_disk_refusing:  # only once, because the log may be on the same disk
                log.error("cannot save the clocks of the clusters; trying again every second: %s", error)
            self.is_disk_refusing = True

    async def save(self, unload_idle: Callable[[], Awaitable[None]]) -> None:
        await self._save_due_places()
        await self.save_checkpoints()
        await unload_idle()
        await self._pack_snapshots()

    def moving(self) -> list[Sandbox]:
        return [each for each in self.worker.sandboxes.values() if each.is_moving]

    async def _save_due_places(self) -> None:
        """Save the positions. In a crowd, those of quiet sandboxes wait for some seconds: after a crash they
        are soon computed again, up to what their pages have shown. While all sandboxes are dormant,
        only the time of their last use changes. All get the same one; see `store.owners_sandboxes`."""
        moving, earlier = self.moving(), self._were_steady
        self._were_steady = {each.id: each.is_steady for each in moving}
        since, self._saved_at = self._saved_at, time.perf_counter()
        if earlier.keys() != self._were_steady.keys():
            self._changed_at = self._saved_at
        changed_at = max([self._changed_at, *(each.dormant_since for each in moving)])
        if self._all_saved_at >= max(changed_at, self._saved_at - USED_PERIOD) and not self.is_disk_refusing:
            return
        self._saves += 1
        left = [self.worker.sandboxes.get(name) for name in earlier.keys() - self._were_steady.keys()]
        urgent = [each for each in left if each is not None and not each.stopped]
        if (
            self._saves * CLOCKS_SAVED >= len(moving)
            or self._saves >= CLOCKS_WAIT_MAX
            or self.is_disk_refusing
        ):
            await self.save_places(moving)
            self._saves, self._all_saved_at = 0, self._saved_at
        else:
            urgent += [
                each
                for each in moving
                if each.acted_at > since or not (each.is_steady and earlier.get(each.id))
            ]
        await self.save_places([each for each in urgent if self.worker.has(each)], are_used=False)

    async def save_clocks(self) -> None:
        """Save the position of every sandbox that somebody watches."""
        await self.save_places(self.moving())

    @staticmethod
    async def save_pace(sandbox: Sandbox) -> None:
        """Save the speed of its clock, and whether it is paused."""
        playback = sandbox.playback
        await sync_to_async(store.remember_pace)(sandbox.id, playback.speed, paused=playback.is_paused)

    async def save_places(self, sandboxes: list[Sandbox], *, are_used: bool = True) -> None:
        if sandboxes:
            async with self.one_write:
                branches = [each for sandbox in sandboxes for each in sandbox.timeline.branches.values()]
                unsaved = [branch for branch in branches if not branch.is_saved]
                places = {sandbox.id: place_of(sandbox) for sandbox in sandboxes}
                try:
                    await sync_to_async(store.remember_places)(places, are_used=are_used)
                except DatabaseError:
                    for branch in unsaved:
                        branch.is_saved = False
                    raise

    def due_checkpoints(self) -> list[Sandbox]:
        """Return the sandboxes that need a checkpoint, starting with the one that takes longest to replay."""
        now, sandboxes = time.monotonic(), self.worker.sandboxes
        crowding = max(1, len(sandboxes) / CHECKPOINTS_SOONER_FROM) if settings.IS_SHARDED else 1
        works = {
            sandbox_id: work_since(last, sandboxes[sandbox_id])
            for sandbox_id, last in self.checkpoints.items()
            if now - last.clock >= CHECKPOINT_PERIOD and sandbox_id in sandboxes
        }
        due = [sandboxes[name] for name, work in works.items() if work >= CHECKPOINT_WORK / crowding]
        due.sort(key=lambda each: works[each.id], reverse=True)
        return [each for each in due if not (each.stopped or each.timeline.player or self.worker.rests(each))]

    async def save_checkpoints(self) -> None:
        """Write the most urgent checkpoints, if any are due."""
        for sandbox in self.due_checkpoints()[:CHECKPOINTS_A_SECOND]:
            if (
                self.worker.has(sandbox)
                and sandbox.id in self.checkpoints
                and not self.worker.is_failing_over
            ):
                last, here = self.checkpoints[sandbox.id], _checkpointed(sandbox)
                self.checkpoints[sandbox.id] = tried = last._replace(clock=here.clock)
                await self.write_checkpoint(sandbox)
                if self.checkpoints.get(sandbox.id) is tried:  # it was not closed meanwhile
                    self.checkpoints[sandbox.id] = here

    async def write_checkpoint(self, sandbox: Sandbox) -> None:
        """Save a checkpoint and the position. The checkpoint is also a snapshot of the branch, because
        packing it is most of the work for both."""
        await self.worker.cpu.pause()
        if not sandbox.stopped:
            self.worker.run_guarded(sandbox, sandbox.absorb)
        if sandbox.stopped:  # perhaps in the middle of an event
            return
        state = sandbox.cluster, sandbox.projection, sandbox.tape
        try:
            with meter.span("checkpoint"), collector.disabled():
                taken = self.worker.answer(sandbox, take_checkpoint, *state, charged_from=LONG_SLICE)
        except RequestError:  # the tape is enough
            return
        snapshot = sandbox.branch.snapshots.add(sandbox.cluster, taken.world)
        self.worker.bound_snapshots()
        # A checkpoint beyond the saved position could not be opened.
        await self.save_places([sandbox], are_used=False)
        write = sync_to_async(self._write_both, thread_sensitive=False, executor=WRITERS)
        snapshot.world = await write(sandbox.id, taken)

    def _write_both(self, sandbox_id: UUID, taken: Checkpoint) -> World:
        """Write a checkpoint, and return its snapshot on the disk."""
        packed = taken.world.packed()
        checkpoints.write(sandbox_id, replace(taken, world=packed).pack())
        return self.snapshot_file.store(packed)

    async def _pack_snapshots(self) -> None:
        """Move some old snapshots to the disk. They would take most of the memory of a class."""
        for _snapshot in range(SNAPSHOTS_PACKED):
            snapshot = self.worker.snapshot_to_pack()
            if snapshot is None or self.worker.is_failing_over:
                return
            move = sync_to_async(self.snapshot_file.store, thread_sensitive=False)
            snapshot.world = await move(snapshot.world)


def place_of(sandbox: Sandbox) -> store.Place:
    """Return the position of the sandbox and the unsaved ends of its branches."""
    timeline, playback = sandbox.timeline, sandbox.playback
    ends: dict[str, store.End] = {}
    for branch in timeline.branches.values():
        if not branch.is_saved:
            ends[branch.letter] = store.End(branch.end, branch.digest, branch.digests, branch.bands)
            branch.is_saved = True
    if not timeline.is_past:
        branch = timeline.branch
        if not sandbox.stopped:  # perhaps in the middle of an event
            branch.note_digest(timeline.computed)
        bands = branch.bands if branch.letter in ends else None
        ends[branch.letter] = store.End(timeline.now, "", branch.digests, bands)
    other = timeline.comparison
    if other is not None and other.cluster.now > other.branch.end:
        ends[other.branch.letter] = store.End(
            other.cluster.now, "", other.branch.digests, other.projection.whole_bands()
        )
    return store.Place(
        sandbox.attempt,
        timeline.branch.letter,
        timeline.now,
        playback.speed,
        playback.is_paused or playback.approach is not None,  # which a restart forgets
        ends,
        sandbox.is_revealed,
    )
