"""Saves the positions of the sandboxes every second, and checkpoints that make a restart fast."""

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
from k8sarch.sandbox.engine.core.approaches import identify_history
from k8sarch.sandbox.engine.core.cpu_shares import LONG_SLICE
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.storage.cache import cache, make_key
from k8sarch.sandbox.storage.writer import writing
from k8sarch.sandbox.timeline.branches import SNAPSHOT_SPACING, estimate_work
from k8sarch.sandbox.timeline.checkpoint import Checkpoint, take_checkpoint
from k8sarch.sandbox.timeline.snapshots import World

log = logging.getLogger(__name__)

# snapshots compressed in a second at most; a hundred clusters at x1 take one in that time
SNAPSHOTS_PACKED_PER_SECOND = 2
DORMANT_SAVE_PERIOD = 10.0  # real seconds between two saves of a dormant sandbox

CHECKPOINT_PERIOD = 30.0  # real seconds between two checkpoints of a sandbox, at least
# Work (estimate_work) between them, which is done again after a crash: a minute of a quiet cluster. A
# checkpoint is also a snapshot, so with this spacing a crowd needs no others.
CHECKPOINT_WORK = SNAPSHOT_SPACING * 3 // 4
# With more sandboxes than this, each gets its checkpoints sooner, because a failover replays all of them.
CHECKPOINTS_SOONER_FROM = 50
CHECKPOINTS_PER_SECOND = 4  # each takes 30 ms of computing

WRITERS = ThreadPoolExecutor(2, "checkpoints")  # each may keep a connection to the database


class CheckpointPosition(NamedTuple):
    """Where a sandbox was at its last checkpoint: on the real clock, in its history, and in cluster time.
    `work`: see `estimate_work`."""

    clock: float
    attempt: int
    branch: str
    at: int
    work: int


def _current_position(sandbox: Sandbox) -> CheckpointPosition:
    """Return the present position of the sandbox's cluster."""
    cluster = sandbox.timeline.computed
    return CheckpointPosition(
        time.monotonic(), sandbox.attempt, sandbox.branch.letter, cluster.now, estimate_work(cluster)
    )


def work_since(last: CheckpointPosition, sandbox: Sandbox) -> float:
    """Return how much work a new checkpoint would save. It is infinite if the `last` one does not lead to the
    position of the sandbox."""
    current = _current_position(sandbox)
    if last.at == current.at:
        return 0
    is_on_the_way = last[1:3] == current[1:3] and last.at < current.at
    return current.work - last.work if is_on_the_way else math.inf


class Saver:
    """Saves the sandboxes of `worker` in the background. During a failover it saves only their positions."""

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self._saved_at = 0.0  # real clock of the last save
        self._all_saved_at = 0.0  # and of the last one with all positions
        self._were_moving: set[UUID] = set()  # at the last save
        self.checkpoints: dict[UUID, CheckpointPosition] = {}  # the last one of each sandbox
        self.task: asyncio.Task[None] | None = None
        # Held while positions are written, and while a new branch is. A position from before the branch would
        # otherwise lead back to the old one.
        self.one_write = asyncio.Lock()
        self.is_disk_refusing = False  # the last save failed

    def opened(self, sandbox: Sandbox) -> None:
        """Remember the snapshot that the sandbox was opened from: its checkpoint, or else its template."""
        start = sandbox.branch.snapshots.best(sandbox.now)
        at, work = (start.at, start.work) if start is not None else (0, 0)
        self.checkpoints[sandbox.id] = _current_position(sandbox)._replace(clock=0.0, at=at, work=work)

    def closed(self, sandbox_id: UUID) -> None:
        self.checkpoints.pop(sandbox_id, None)

    async def save_for_handover(self, sandbox: Sandbox, last: CheckpointPosition | None) -> None:
        """Save a closed sandbox that another process waits for. The positions of a class are written in
        one transaction. No checkpoint is written if the `last` one is recent."""
        async with self.one_write:  # wait for pending writes, which could overwrite this position
            pass
        await writing.written(store.save_positions, {sandbox.id: take_position(sandbox)})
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
        await self._save_due_positions()
        await self.save_checkpoints()
        await unload_idle()
        await self._pack_snapshots()

    def moving(self) -> list[Sandbox]:
        return [sandbox for sandbox in self.worker.sandboxes.values() if sandbox.is_moving]

    async def _save_due_positions(self) -> None:
        """Save the positions that may have changed. Now and then, and when a sandbox is opened, save all of
        them with the same time of use; see `store.load_latest_sandboxes`."""
        moving, now = self.moving(), time.perf_counter()
        moving_ids = {sandbox.id for sandbox in moving}
        is_due = now - self._all_saved_at >= DORMANT_SAVE_PERIOD or self.is_disk_refusing
        if is_due or moving_ids - self._were_moving:
            await self.save_positions(moving)
            self._all_saved_at, moving = now, []
        left = filter(None, map(self.worker.sandboxes.get, self._were_moving - moving_ids))
        changed = [sandbox for sandbox in (*moving, *left) if sandbox.dormant_since > self._saved_at]
        await self.save_positions([sandbox for sandbox in changed if not sandbox.stopped], are_used=False)
        self._were_moving, self._saved_at = moving_ids, now

    async def save_clocks(self) -> None:
        """Save the position of every sandbox that somebody watches."""
        await self.save_positions(self.moving())

    @staticmethod
    async def save_pace(sandbox: Sandbox) -> None:
        """Save the speed of its clock, and whether it is paused."""
        playback = sandbox.playback
        await sync_to_async(store.save_pace)(sandbox.id, playback.speed, paused=playback.is_paused)

    async def save_positions(self, sandboxes: list[Sandbox], *, are_used: bool = True) -> None:
        if sandboxes:
            async with self.one_write:
                branches = [branch for sandbox in sandboxes for branch in sandbox.timeline.branches.values()]
                unsaved = [branch for branch in branches if not branch.is_saved]
                positions = {sandbox.id: take_position(sandbox) for sandbox in sandboxes}
                try:
                    await sync_to_async(store.save_positions)(positions, are_used=are_used)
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
        due = [sandboxes[id_] for id_, work in works.items() if work >= CHECKPOINT_WORK / crowding]
        due.sort(key=lambda sandbox: works[sandbox.id], reverse=True)
        return [
            sandbox
            for sandbox in due
            if not (sandbox.stopped or sandbox.playback.approach or self.worker.is_resting(sandbox))
        ]

    async def save_checkpoints(self) -> None:
        """Write the most urgent checkpoints, if any are due."""
        for sandbox in self.due_checkpoints()[:CHECKPOINTS_PER_SECOND]:
            if (
                self.worker.is_open(sandbox)
                and sandbox.id in self.checkpoints
                and not self.worker.is_failing_over
            ):
                last, current = self.checkpoints[sandbox.id], _current_position(sandbox)
                self.checkpoints[sandbox.id] = tried = last._replace(clock=current.clock)
                await self.write_checkpoint(sandbox)
                if self.checkpoints.get(sandbox.id) is tried:  # it was not closed meanwhile
                    self.checkpoints[sandbox.id] = current

    async def write_checkpoint(self, sandbox: Sandbox) -> None:
        """Save a checkpoint and the position. The checkpoint is also a snapshot of the branch, because
        packing it is most of the work for both."""
        await self.worker.cpu.pause()
        if not sandbox.stopped:
            self.worker.run_guarded(sandbox, sandbox.absorb)
        if sandbox.stopped:  # perhaps in the middle of an event
            return
        is_at_step = sandbox.is_shared and sandbox.is_stepped and sandbox.playback.is_paused
        key = make_key("checkpoint", identify_history(sandbox.cluster)) if is_at_step else None
        if key is not None and (content := cache.get(key)) is not None:  # another learner was here
            await self.save_positions([sandbox], are_used=False)
            await sync_to_async(checkpoints.write, thread_sensitive=False, executor=WRITERS)(
                sandbox.id, content
            )
            return
        state = sandbox.cluster, sandbox.projection, sandbox.tape
        try:
            with collector.disabled():
                checkpoint = self.worker.answer(sandbox, take_checkpoint, *state, charged_from=LONG_SLICE)
        except RequestError:  # the tape is enough
            return
        snapshot = sandbox.branch.snapshots.add(sandbox.cluster, checkpoint.world)
        # A checkpoint beyond the saved position could not be opened.
        await self.save_positions([sandbox], are_used=False)
        write = sync_to_async(self._write_both, thread_sensitive=False, executor=WRITERS)
        content, snapshot.world = await write(sandbox.id, checkpoint)
        if key is not None:
            cache.put(key, content, len(content), is_personal=False)

    def _write_both(self, sandbox_id: UUID, checkpoint: Checkpoint) -> tuple[bytes, World]:
        """Write a checkpoint. Returns its content, and its snapshot in packed form."""
        packed = checkpoint.world.packed()
        content = replace(checkpoint, world=packed).pack()
        checkpoints.write(sandbox_id, content)
        return content, packed

    async def _pack_snapshots(self) -> None:
        """Compress some old snapshots. They would take most of the memory of a class."""
        for _snapshot in range(SNAPSHOTS_PACKED_PER_SECOND):
            snapshot = self.worker.find_snapshot_to_pack()
            if snapshot is None or self.worker.is_failing_over:
                return
            snapshot.world = await sync_to_async(snapshot.world.packed, thread_sensitive=False)()


def take_position(sandbox: Sandbox) -> store.SandboxPosition:
    """Return the position of the sandbox and the unsaved ends of its branches."""
    timeline, playback = sandbox.timeline, sandbox.playback
    ends: dict[str, store.BranchEnd] = {}
    for branch in timeline.branches.values():
        if not branch.is_saved:
            ends[branch.letter] = store.BranchEnd(branch.end, branch.digest, branch.digests, branch.bands)
            branch.is_saved = True
    if not timeline.is_past:
        branch = timeline.branch
        if not sandbox.stopped:  # perhaps in the middle of an event
            branch.note_digest(timeline.computed)
        bands = branch.bands if branch.letter in ends else None
        ends[branch.letter] = store.BranchEnd(timeline.now, "", branch.digests, bands)
    comparison = timeline.comparison
    if comparison is not None and comparison.cluster.now > comparison.branch.end:
        ends[comparison.branch.letter] = store.BranchEnd(
            comparison.cluster.now, "", comparison.branch.digests, comparison.projection.collect_bands()
        )
    return store.SandboxPosition(
        sandbox.attempt,
        timeline.branch.letter,
        timeline.now,
        playback.speed,
        playback.is_paused or playback.approach is not None,  # which a restart forgets
        ends,
        sandbox.is_revealed,
    )
