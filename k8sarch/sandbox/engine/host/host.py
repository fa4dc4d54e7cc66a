"""Runs all sandboxes of this process in one asyncio task, and handles the requests of connections.

A command is saved before it is carried out, and acknowledged afterwards. While it is being saved, the clock
of its cluster does not run.
"""

import asyncio
import contextvars
import logging
import time
from collections.abc import AsyncIterator, Coroutine, Iterator
from contextlib import asynccontextmanager, contextmanager, nullcontext, suppress
from typing import Any, cast
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import DatabaseError
from django.utils.functional import SimpleLazyObject
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.cluster import ApiCall, ByInstructor, Command, HangUp, Tape, release
from k8sarch.sandbox.engine.core import dormancy
from k8sarch.sandbox.engine.core.collector import Collector
from k8sarch.sandbox.engine.core.guard import STOPPED, UNDOING, stop_reason_for
from k8sarch.sandbox.engine.core.sandbox import FRAME_PERIOD, QUIET_AFTER, Sandbox
from k8sarch.sandbox.engine.core.worker import SLICE, TICK_BUDGET, Worker
from k8sarch.sandbox.engine.delivery.connection import CLOSER, Connection
from k8sarch.sandbox.engine.delivery.connections import Connections
from k8sarch.sandbox.engine.delivery.publisher import Publisher
from k8sarch.sandbox.engine.delivery.verdicts import Verdicts
from k8sarch.sandbox.engine.delivery.views import Views
from k8sarch.sandbox.engine.host import memory, travel_requests
from k8sarch.sandbox.engine.host.admission import Admission, Notify
from k8sarch.sandbox.engine.host.failover import Failover
from k8sarch.sandbox.engine.host.lifecycle import TAPE_MAY_DIFFER, Lifecycle, ServerFull, shielded
from k8sarch.sandbox.engine.host.saving import Saver
from k8sarch.sandbox.engine.host.slicer import Slicer
from k8sarch.sandbox.limits import MOMENT_QUEUE_TIMEOUT, START_OVER_PERIOD, TAPE_LINES_MAX
from k8sarch.sandbox.metrics import COMMANDS, LATENESS
from k8sarch.sandbox.protocol.requests import (
    DetailLevel,
    DropBranch,
    Go,
    LimitReached,
    Live,
    Pace,
    Pause,
    Play,
    PlaybackRequest,
    RequestError,
    Step,
    ToBranch,
    TravelRequest,
)
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.cache import cache
from k8sarch.sandbox.storage.writer import NOT_WRITTEN, WriterFailed, writing
from k8sarch.sandbox.timeline.branches import Branch
from k8sarch.sandbox.watchdog import StepFailed
from k8sarch.site.admission import SERVER, FairQueue, Priority, current_client, exam_writers
from k8sarch.site.background import spawn

log = logging.getLogger(__name__)

IDLE_TICK_PERIOD = 0.5  # real seconds between two ticks while all sandboxes are dormant
# Replaces TICK_BUDGET during a failover. If the running clusters need more, their clocks slow down.
TICK_BUDGET_IN_FAILOVER = 0.008
RESTART_DELAY = 1.0  # real seconds until the clock task restarts after an error
CLOCK_PERIOD = 1.0  # real seconds between two saves of the clocks

STARTED_OVER = gettext_noop("The cluster was started over before the command ended.")


class Host:
    """Carries out requests for sandboxes, and runs their clocks. It belongs to one event loop."""

    def __init__(self) -> None:
        self.worker = Worker(cache)
        self.connections = Connections(self.leave)
        self.verdicts = Verdicts(self.worker)
        self.views = Views(self.worker)
        self.publisher = Publisher(self.worker, self.connections, self.verdicts, self.views)
        self.saver = Saver(self.worker)
        self.slicer = Slicer(self.worker)
        self.lifecycle = Lifecycle(self.worker, self.saver, self.connections, self.slicer)
        self.admission = Admission(self.worker, self.lifecycle)
        self.failover = Failover(self.worker, self.lifecycle, self.spawn_with_clocks)
        self.collector = Collector()
        self.moment_queue = FairQueue(1, timeout=MOMENT_QUEUE_TIMEOUT)
        self.drawing_queue = FairQueue(1)
        self.background_tasks: set[asyncio.Task[None]] = set()
        self._unloading: asyncio.Task[None] | None = None
        self._memory_checked_at = 0.0  # real clock
        self._requested_at = 0.0  # real clock
        self._requested = asyncio.Event()
        self._undoing: dict[UUID, asyncio.Task[None]] = {}
        self.task: asyncio.Task[None] | None = None  # runs the clocks

    async def open(self, sandbox_id: UUID, since: int | None = None) -> Sandbox:
        """Return the sandbox, opened if necessary and run up to the change `since` that a page has shown.
        Raises RequestError."""
        self.wake()
        is_new = sandbox_id not in self.worker.sandboxes
        if is_new and current_client.get().is_visitor and not self._is_running:
            await self.lifecycle.unload_surplus()  # nothing else checks the memory while the clocks stand
        async with self.lifecycle.locked(sandbox_id, since) as sandbox:
            await self._catch_up(sandbox)
            return sandbox

    @asynccontextmanager
    async def locked_after_arrival(self, sandbox_id: UUID) -> AsyncIterator[Sandbox]:
        """Lock the sandbox for work at the instant that it shows. The block begins when a seek has ended, and
        no other can start before the block ends. Raises RequestError."""
        try:
            async with self.lifecycle.locked(sandbox_id) as sandbox:
                self.wake()
                await sandbox.wait_for_arrival()
                await self.wait_for_turn(sandbox)
                sandbox.check_running()
                yield sandbox
        except TAPE_MAY_DIFFER as error:
            log.warning("a change of sandbox %s may not be saved: %s", sandbox_id, error)
            message = _("The database did not confirm your change. Check whether it took effect.")
            raise RequestError(message) from error

    async def wait_for_turn(self, sandbox: Sandbox) -> None:
        """Wait until a request may compute for this sandbox: after its rest, when its account has time, and
        when its cluster has caught up with a recording."""
        rest_seconds = sandbox.rests_until - time.perf_counter()
        if rest_seconds > 0:
            await asyncio.sleep(rest_seconds)
        await self.worker.cpu.turn(sandbox.account)
        self.wake()
        await self._catch_up(sandbox)

    async def _catch_up(self, sandbox: Sandbox) -> None:
        """If the sandbox plays a recording, compute its cluster in slices. Reading it would do so at once."""
        while sandbox.timeline.player is not None and self.worker.is_open(sandbox) and not sandbox.stopped:
            self.worker.run_guarded(sandbox, sandbox.timeline.catch_up, time.perf_counter() + SLICE)
            await asyncio.sleep(0)

    # Connections

    async def join(self, sandbox_id: UUID, connection: Connection, since: int | None = None) -> Sandbox:
        """Connect a page to the sandbox, which is opened if necessary. Raises RequestError if it does not
        exist any more, and ServerFull if it has to wait for a place."""
        if not self.connections.get_viewers(sandbox_id):
            await self.admission.call_waiting()  # the queue comes first
            if not self.admission.has_place_for(sandbox_id, connection.client):
                raise ServerFull
        with self.admission.admit(sandbox_id, connection):
            sandbox = await self.open(sandbox_id, since)
        is_others = sandbox.client.name not in (SERVER.name, connection.client.name)
        if not is_others or connection.client.priority <= sandbox.client.priority:  # watching never lowers it
            sandbox.client = connection.client
        self.connections.add(sandbox_id, connection)
        sandbox.viewers = len(self.connections.get_viewers(sandbox_id))
        self.lifecycle.unwatched_since.pop(sandbox_id, None)
        self.start()
        return sandbox

    async def wait_for_place(self, sandbox_id: UUID, connection: Connection, notify: Notify) -> bool:
        """Put the sandbox into the queue of a full server. Returns False if the queue is full, too."""
        if not self.admission.enqueue(sandbox_id, connection, notify):
            return False
        await self.admission.call_waiting()
        self.start()
        return True

    def leave(self, sandbox_id: UUID, connection: Connection, shard: str = "") -> None:
        """Remove a connection. `shard` is the one that the router chose for its socket."""
        self.admission.leave(sandbox_id, connection)
        self.connections.remove(sandbox_id, connection)
        self.verdicts.leave(sandbox_id, connection)
        remaining = self.connections.get_viewers(sandbox_id)
        sandbox = self.worker.sandboxes.get(sandbox_id)
        if sandbox is not None:
            sandbox.viewers = len(remaining)
            self.views.close(sandbox, connection)
            if not remaining:
                self.lifecycle.unwatched_since[sandbox_id] = time.monotonic()
        if not remaining:
            self.failover.release_if_moved(sandbox_id, shard)

    async def set_detail_level(self, sandbox_id: UUID, connection: Connection, level: DetailLevel) -> None:
        """Change the level of detail of a connection."""
        if level == CLOSER and sandbox_id in self.worker.sandboxes:
            self.worker.sandboxes[sandbox_id].output.has_chatter = True  # a paused cluster has no next frame
        await self.connections.set_detail_level(sandbox_id, connection, level)

    # Commands

    @shielded
    async def execute(
        self, sandbox_id: UUID, command: Command, request_id: str = "", approach: int | None = None
    ) -> int:
        """Save the command and carry it out; in the past this opens a new branch. The output of kubectl
        carries `request_id`. With `approach`, the clock then runs to the next turning point in so many real
        seconds. Returns the number of the command's change. Raises RequestError."""
        async with self.locked_after_arrival(sandbox_id) as sandbox:
            return await self.save_and_execute(sandbox, command, request_id, approach)

    async def save_and_execute(
        self, sandbox: Sandbox, command: Command, request_id: str = "", approach: int | None = None
    ) -> int:
        """Do the work of `execute`. The caller is `shielded`, and has the sandbox `locked_after_arrival`."""
        with sandbox.holding_clock():
            self._check_command(sandbox, command)
            fork = travel_requests.make_fork(sandbox) if sandbox.is_past else None
            await self._move_to_command_instant(sandbox, is_approaching=approach is not None)
            self._check_command(sandbox, command)  # its target may have gone meanwhile
            await self._save_command(sandbox, command, fork)
            number = await self._execute_saved_command(sandbox, command, fork, request_id)
        await self._show_result(sandbox, approach)
        return number

    def _check_command(self, sandbox: Sandbox, command: Command) -> None:
        """Raise RequestError unless the command can be saved and carried out at the instant that is shown."""
        if isinstance(command, ApiCall | HangUp):
            _check_client(sandbox)
        _check_tape_length(sandbox)
        self.worker.answer(sandbox, command.check, sandbox.cluster)

    async def _move_to_command_instant(self, sandbox: Sandbox, *, is_approaching: bool) -> None:
        """Run the cluster to the instant at which the command is given, and through all its events."""
        await self.settle(sandbox, until=sandbox.choose_command_instant() if is_approaching else 0)
        self.worker.change(sandbox, self.worker.step_past_output, sandbox)
        await self.settle(sandbox)

    async def _save_command(self, sandbox: Sandbox, command: Command, fork: Branch | None) -> None:
        """Append a command to the tape on disk. `fork` is the branch that it opens, if any.

        Raises RequestError if it was not saved, and one of TAPE_MAY_DIFFER if that is not known.
        """
        is_fork = fork is not None
        branch = fork or sandbox.branch
        try:
            async with self.saver.one_write if is_fork else nullcontext():
                await writing.written(
                    store.append, sandbox.id, branch, sandbox.now, command.line(), is_new=is_fork
                )
        except WriterFailed as error:
            raise RequestError(str(error)) from error
        except TAPE_MAY_DIFFER:
            raise
        except DatabaseError as error:
            log.warning("a command of sandbox %s was not saved", sandbox.id, exc_info=True)
            raise RequestError(_(NOT_WRITTEN)) from error

    async def _execute_saved_command(
        self, sandbox: Sandbox, command: Command, fork: Branch | None, request_id: str
    ) -> int:
        """Bring the sandbox in line with its tape on disk. If that fails, the command is undone."""
        if fork is not None:
            sandbox.enter(fork)
        if sandbox.undone:  # the clock was stopped only because of that command
            sandbox.undone = ""
            sandbox.playback.play(sandbox.now)
        await self.wait_for_turn(sandbox)  # the commands of a whole network may have been saved together
        try:
            number = self.worker.change(sandbox, self.worker.execute, sandbox, command, request_id)
        except RequestError:
            sandbox.withdraw_answer(request_id)  # the page gets this error, and must not get two answers
            raise
        COMMANDS.inc()
        return number

    async def _show_result(self, sandbox: Sandbox, approach: int | None) -> None:
        if approach is not None:
            sandbox.playback.run_to_next(sandbox.now, approach)
        await self.publisher.send_result(sandbox)

    async def undo_failed_command(self, sandbox_id: UUID) -> None:
        """If a step of the sandbox has failed, undo its last command and show the instant before it. Returns
        when the sandbox can be used again."""
        async with self.lifecycle.lock(sandbox_id):
            sandbox = self.worker.sandboxes.get(sandbox_id)
            if sandbox is None or sandbox.failed_at is None:
                return
            # An undo in the past costs all later commands, and they have worked before. So try again first.
            branch = sandbox.timeline.branches.get(sandbox.failed_at.branch, sandbox.branch)
            has_later_commands = sandbox.failed_at.commands < len(branch.tape.lines)
            is_retry = has_later_commands and not sandbox.is_second_try
            try:
                async with self.saver.one_write:  # an earlier position must not be written later
                    can_reopen = is_retry or await sync_to_async(store.undo_command)(sandbox.failed_at)
            except DatabaseError:
                await asyncio.sleep(CLOCK_PERIOD)  # the next tick tries again
                raise
            if can_reopen:
                await self._reopen_after_failure(sandbox, is_retry=is_retry)
            else:
                sandbox.failed_at = None
                sandbox.stopped = STOPPED
                sandbox.is_mute = False

    async def _reopen_after_failure(self, failed: Sandbox, *, is_retry: bool) -> None:
        """Replace a sandbox by what the database has of it, and show that to its viewers."""
        await self.publisher.send_last_output(failed, _(UNDOING))
        try:
            reopened = await self.lifecycle.reopen(failed)
        except (RequestError, DatabaseError):
            await self.connections.close_all(failed.id)  # the pages learn the reason when they reconnect
            raise
        reopened.is_second_try = is_retry
        reopened.rests_until = failed.rests_until
        reopened.is_revealed = failed.is_revealed
        self._transfer_viewers(failed, reopened)
        if reopened.viewers:
            self.lifecycle.unwatched_since.pop(reopened.id, None)
        await self.publisher.send_everything(reopened.id)

    def _transfer_viewers(self, old: Sandbox, new: Sandbox) -> None:
        """Give a sandbox the viewers of the one that it replaces, with their turning points and task."""
        new.viewers = len(self.connections.get_viewers(new.id))
        new.client = old.client
        new.turning_points, new.offered = old.turning_points, old.offered
        if old.task is not None:
            self.worker.watch_task(new, old.task.asked)

    def _undo_failed_commands(self) -> None:
        """Start a task for each sandbox whose step has failed, unless it has one."""
        for sandbox in self.worker.sandboxes.values():
            if sandbox.failed_at is not None and sandbox.id not in self._undoing:
                self._undoing[sandbox.id] = self.spawn_with_clocks(self.undo_failed_command(sandbox.id))
        self._undoing = {sandbox_id: task for sandbox_id, task in self._undoing.items() if not task.done()}

    async def choose_worker_name(self, sandbox_id: UUID) -> str:
        """Return a name for a new worker. Its number is one higher than any on this branch's tape."""
        sandbox = await self.open(sandbox_id)
        numbers = [sandbox.tape.spec.workers]
        for _at, line in sandbox.tape.lines:
            match line.removeprefix(f"{ByInstructor.verb} ").split(maxsplit=3):
                case ["machine", "add", name, _zone]:
                    numbers.append(int(name.removeprefix("worker-")))
        return f"worker-{max(numbers) + 1}"

    # Time

    async def change_playback(self, sandbox_id: UUID, request: PlaybackRequest) -> None:
        """Change the speed, pause or play, and save it."""
        sandbox = await self.open(sandbox_id)
        now, playback = sandbox.now, sandbox.playback
        sandbox.acted_at = time.perf_counter()
        match request:
            case Pace(speed):
                playback.set_speed(now, speed)
            case Pause():
                playback.pause(now)
            case Play():
                playback.play(now)
                sandbox.undone = ""
        with suppress(DatabaseError):  # the clocks are saved every few seconds, too
            await self.saver.save_pace(sandbox)

    @shielded
    async def travel(self, sandbox_id: UUID, request: TravelRequest) -> None:
        """Move in time or between branches. Raises RequestError."""
        await self.open(sandbox_id)
        # These name their destination, so they replace a seek. The others start where it ends.
        lock = self.lifecycle.locked if isinstance(request, Go | Live) else self.locked_after_arrival
        async with lock(sandbox_id) as sandbox:
            sandbox.check_running()
            if isinstance(request, Go | Step | ToBranch) and not sandbox.is_past:
                await self.settle(sandbox)  # the end of a branch is kept with all events of its instant
            if isinstance(request, DropBranch):
                travel_requests.check_droppable(sandbox, request.branch)
                await sync_to_async(store.drop_branch)(sandbox_id, request.branch)
            was_paused, branch_before = sandbox.playback.is_paused, sandbox.branch
            self.worker.change(sandbox, travel_requests.carry_out, self.worker, sandbox, request)
            sandbox.acted_at = time.perf_counter()
            if sandbox.branch is not branch_before:
                await self.saver.save_positions([sandbox])
            if sandbox.playback.is_paused != was_paused:
                await self.saver.save_pace(sandbox)
        seek = sandbox.timeline.seek
        if seek is not None:
            await self.connections.broadcast(sandbox_id, {"kind": "seek", "at": seek.at})

    async def settle(self, sandbox: Sandbox, until: int = 0) -> None:
        """Process all events that are due now, or by the instant `until`, with pauses. Otherwise the next
        command would process them without a pause, and a hundred answers of kubectl can be among them. Raises
        RequestError."""
        with sandbox.holding_clock():  # the clock would bring more events
            while not sandbox.stopped and not self.worker.change(sandbox, self.worker.settle, sandbox, until):
                await asyncio.sleep(0)
                await self.wait_for_turn(sandbox)
        sandbox.check_running()

    @shielded
    async def start_over(self, sandbox_id: UUID) -> None:
        """Restart with the same machines and seed, and an empty tape."""
        async with self.lifecycle.locked(sandbox_id) as sandbox:
            await self.wait_for_turn(sandbox)
            await asyncio.sleep(max(0.0, sandbox.opened_at + START_OVER_PERIOD - time.monotonic()))
            attempt = await sync_to_async(store.start_over)(sandbox_id)
            await self.publisher.send_last_output(sandbox, _(STARTED_OVER))
            spec = sandbox.tape.spec
            try:
                await self.slicer.run(self.worker.warm_up_in_steps(sandbox_id, spec), sandbox.client)
            except StepFailed as error:
                self.lifecycle.discard(sandbox_id)
                await self.connections.close_all(sandbox_id)
                raise RequestError(_(stop_reason_for(error))) from error
            self.lifecycle.discard(sandbox_id)
            empty_tape = Tape(spec, lines=(), release=release())
            restarted = self.worker.open(sandbox_id, empty_tape, position=0)
            restarted.attempt = attempt
            self._transfer_viewers(sandbox, restarted)
            self.saver.opened(restarted)
        await self.publisher.send_everything(sandbox_id)

    # The clocks

    def start(self) -> None:
        """Start the task that runs the clocks, unless it runs."""
        self.wake()
        if not self._is_running:
            self.task = asyncio.get_running_loop().create_task(self.run(), context=contextvars.Context())
            self.task.add_done_callback(self._restart_if_needed)

    def wake(self) -> None:
        """Tick at the full rate for a moment, because a sandbox is about to change. Without this call, an
        idle host notices the change within IDLE_TICK_PERIOD."""
        self._requested_at = time.monotonic()
        self._requested.set()

    @property
    def is_idle(self) -> bool:
        """Whether ticks have nothing to do, and no request has come lately."""
        return time.monotonic() - self._requested_at > QUIET_AFTER and all(
            sandbox.is_dormant or not (sandbox.is_moving or self.worker.has_work(sandbox))
            for sandbox in self.worker.sandboxes.values()
        )

    async def _wait_for_request(self) -> None:
        self._requested = asyncio.Event()
        with suppress(TimeoutError):
            async with asyncio.timeout(IDLE_TICK_PERIOD):
                await self._requested.wait()
        for sandbox in self.worker.sandboxes.values():  # in a crowd, a tick checks only some
            dormancy.wake_if_changed(sandbox)

    @property
    def _is_running(self) -> bool:
        return self.task is not None and not self.task.done()

    def _restart_if_needed(self, task: asyncio.Task[None]) -> None:
        """Restart the task after a bug or a database error, or if a page joined during the last save."""
        if task.cancelled():
            return
        if (error := task.exception()) is not None:
            log.error("the clock of all clusters stopped; restarting it", exc_info=error)
            task.get_loop().call_later(RESTART_DELAY, self.start)
        elif self._is_needed:
            self.start()

    @property
    def _is_needed(self) -> bool:
        """Whether the clocks have to run: somebody watches or waits."""
        has_work = any(
            sandbox.is_moving or sandbox.failed_at or sandbox.timeline.seek
            for sandbox in self.worker.sandboxes.values()
        )
        return has_work or bool(self.connections) or self.admission.has_waiting or bool(self.background_tasks)

    def spawn_with_clocks(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Spawn `work`, and keep the clocks running until it ends, even if no page is connected."""
        task = spawn(work)
        self.background_tasks.add(task)
        task.add_done_callback(self.background_tasks.discard)
        self.start()
        return task

    @contextmanager
    def running_clocks(self) -> Iterator[None]:
        """Keep the clocks running until the block ends, even if no page is connected."""
        task = asyncio.current_task()
        assert task is not None, "a coroutine runs in a task"
        self.background_tasks.add(task)
        self.start()
        try:
            yield
        finally:
            self.background_tasks.discard(task)

    async def run(self) -> None:
        """Run the clocks until nobody needs them: frames at each tick, and saves once a second."""
        last_tick = last_upkeep = time.monotonic()
        while self._is_needed:
            if self._requested_at < last_tick and self.is_idle:  # a tick follows each request
                await self._wait_for_request()
                last_tick = max(last_tick, time.monotonic() - FRAME_PERIOD)  # no clock ran in the meantime
            due = max(time.monotonic(), last_tick + FRAME_PERIOD)
            await asyncio.sleep(due - time.monotonic())
            await self.worker.cpu.pause()
            now = time.monotonic()
            LATENESS.observe(now - due)
            await self._tick(now, elapsed=now - last_tick)
            last_tick = now
            if now - last_upkeep >= CLOCK_PERIOD:
                last_upkeep = now
                await self._do_upkeep(now)
        await self._wind_down()

    async def _tick(self, now: float, elapsed: float) -> None:
        """Let `elapsed` real seconds pass for all sandboxes, and send what has changed."""
        self.worker.is_failing_over = self.failover.is_under_way
        budget = TICK_BUDGET_IN_FAILOVER if self.worker.is_failing_over else TICK_BUDGET - self.views.spent
        for result in self.worker.tick_in_steps(elapsed, budget):
            if result is None:  # other work may run here
                await asyncio.sleep(0)
                await self.worker.cpu.pause()
            else:
                sandbox_id, update = result
                await self.publisher.send_frame(sandbox_id, update, now)
        self._undo_failed_commands()
        await self.publisher.send_due(now)

    async def _wind_down(self) -> None:
        """Save the clocks, and free memory, when nobody needs them any more."""
        self.worker.is_failing_over = False
        await self.saver.finish()
        await self.saver.save_clocks()
        await self.lifecycle.unload_idle()
        await self.lifecycle.unload_surplus()
        self._collect_garbage()

    def _collect_garbage(self) -> None:
        watched = (sandbox for sandbox in self.worker.sandboxes.values() if sandbox.viewers)
        priority = min((sandbox.client.priority for sandbox in watched), default=Priority.VISITOR)
        is_urgent = self.failover.postpones_collection or len(exam_writers) > 0
        self.collector.collect(Priority.EXAM if is_urgent else priority)

    async def _do_upkeep(self, now: float) -> None:
        """Do what is due once a second: free memory, close silent sockets, admit waiting pages, and save."""
        self.worker.cpu.forget_idle()
        self._collect_garbage()
        self.worker.bound_snapshots()
        self._bound_memory()
        await self.connections.close_silent(now)
        await self.admission.call_waiting()
        await self.saver.begin(self.lifecycle.unload_idle)

    def _bound_memory(self) -> None:
        """Stop the clusters that are too large, and start to close the sandboxes that do not fit."""
        last_check = self._memory_checked_at
        self._memory_checked_at = time.perf_counter()
        for sandbox in self.worker.sandboxes.values():
            if sandbox.dormant_since > last_check and sandbox.is_moving and not sandbox.is_held:
                self.worker.run_guarded(sandbox, memory.check, sandbox)
        is_unloading = self._unloading is not None and not self._unloading.done()
        if not is_unloading and memory.find_surplus(self.worker.sandboxes.values()):
            self._unloading = self.spawn_with_clocks(self.lifecycle.unload_surplus())


def _check_tape_length(sandbox: Sandbox) -> None:
    if len(sandbox.tape.lines) >= TAPE_LINES_MAX:
        message = _("This sandbox has had {count} commands, the maximum. Start over to continue.")
        raise LimitReached(message.format(count=TAPE_LINES_MAX))


def _check_client(sandbox: Sandbox) -> None:
    """Raise RequestError if the command of an API client would open a branch."""
    if sandbox.is_past:
        raise RequestError(
            _("The page shows the past, where programs outside can only read. Go back to now.")
        )


# A proxy, like Django's `default_storage`, so that each test can put a new host behind it.
host = cast(Host, SimpleLazyObject(Host))
