"""Runs all sandboxes of this process in one asyncio task, and handles the requests of connections.

A command is saved before it is carried out, and acknowledged afterwards. While it is being saved, the clock
of its cluster does not run.
"""

import asyncio
import contextvars
import logging
import time
from collections.abc import Coroutine
from contextlib import nullcontext, suppress
from typing import Any, cast
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import DatabaseError
from django.dispatch import Signal
from django.utils.functional import SimpleLazyObject
from django.utils.translation import gettext as _

from k8sarch.cluster import ApiCall, ByInstructor, Command, HangUp, Tape, release
from k8sarch.sandbox.engine.core import collector, dormancy
from k8sarch.sandbox.engine.core.collector import Collector
from k8sarch.sandbox.engine.core.guard import STOPPED, UNDOING, reason_of
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.connection import CLOSER, Connection
from k8sarch.sandbox.engine.delivery.connections import Connections
from k8sarch.sandbox.engine.delivery.publisher import Publisher
from k8sarch.sandbox.engine.delivery.verdicts import Verdicts
from k8sarch.sandbox.engine.delivery.views import Views
from k8sarch.sandbox.engine.host import memory, travel_requests
from k8sarch.sandbox.engine.host.admission import Admission, Notify
from k8sarch.sandbox.engine.host.failover import Failover
from k8sarch.sandbox.engine.host.lifecycle import TAPE_MAY_DIFFER, Lifecycle, ServerFull
from k8sarch.sandbox.engine.host.saving import Saver
from k8sarch.sandbox.engine.host.slicer import Slicer
from k8sarch.sandbox.limits import (
    APPROACH_SECONDS,
    CLOCK_PERIOD,
    FRAME_PERIOD,
    IDLE_TICK_PERIOD,
    QUIET_AFTER,
    RESTART_DELAY,
    SLICE,
    START_OVER_PERIOD,
    TAPE_LINES_MAX,
    TICK_BUDGET,
    TICK_BUDGET_IN_FAILOVER,
)
from k8sarch.sandbox.meter import COMMANDS, LATENESS, meter
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.requests import (
    DropBranch,
    Go,
    LimitReached,
    Live,
    RequestError,
    Step,
    ToBranch,
    Travel,
    encoded,
)
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.writer import NOT_WRITTEN, WriterFailed, writing
from k8sarch.sandbox.watchdog import StepFailed
from k8sarch.site.background import spawn
from k8sarch.site.fair_queue import FairQueue

log = logging.getLogger(__name__)

ticked = Signal()
"""Sent in the event loop after each tick of the clocks. The sender is the host."""


class Host:
    """Carries out requests for sandboxes, and runs their clocks. It belongs to one event loop."""

    def __init__(self) -> None:
        self.worker = Worker()
        self.connections = Connections(self.leave)
        self.verdicts = Verdicts(self.worker)
        self.views = Views(self.worker)
        self._publisher = Publisher(self.worker, self.connections, self.verdicts, self.views)
        self.saver = Saver(self.worker)
        self.slicer = Slicer(self.worker)
        self.lifecycle = Lifecycle(self.worker, self.saver, self.connections, self.slicer)
        self.admission = Admission(self.worker, self.lifecycle)
        self.failover = Failover(self.worker, self.lifecycle, self.spawn_with_clocks)
        self.collector = Collector()
        self.fault_lock = asyncio.Lock()  # scheduled faults compute one at a time
        self.moment_queue = FairQueue(1)  # so do moments
        self.drawing_queue = FairQueue(1)  # and the drawings of visitors
        self.background_tasks: set[asyncio.Task[None]] = set()
        self._unloading: asyncio.Task[None] | None = None
        self._memory_checked_at = 0.0  # real clock
        self._requested_at = 0.0  # real clock
        self._requested = asyncio.Event()
        self._undoing: dict[UUID, asyncio.Task[None]] = {}
        self.task: asyncio.Task[None] | None = None  # runs the clocks

    async def open(self, sandbox_id: UUID, since: int | None = None, network: str = "") -> Sandbox:
        """Return the sandbox, opened if necessary and run up to the change `since` that a page has shown.
        `network`: only of a visitor who is in no class. Raises RequestError."""
        self.wake()
        if network and sandbox_id not in self.worker.sandboxes and not self._is_running:
            await self.lifecycle.unload_surplus()  # nothing else checks the memory while the clocks stand
        async with self.lifecycle.locked(sandbox_id, since, network) as sandbox:
            await self._catch_up(sandbox)
            return sandbox

    async def turn(self, sandbox: Sandbox) -> None:
        """Wait until a request may compute for this sandbox: after its rest, when its account has time, and
        when its cluster has caught up with a recording."""
        if (rest := sandbox.rests_until - time.perf_counter()) > 0:
            await asyncio.sleep(rest)
        await self.worker.cpu.turn(sandbox.account)
        self.wake()
        await self._catch_up(sandbox)

    async def _catch_up(self, sandbox: Sandbox) -> None:
        """If the sandbox plays a recording, compute its cluster in slices. Reading it would do so at once."""
        while sandbox.timeline.player is not None and self.worker.has(sandbox) and not sandbox.stopped:
            self.worker.run_guarded(sandbox, sandbox.timeline.catch_up, time.perf_counter() + SLICE)
            await asyncio.sleep(0)

    # Connections

    async def join(self, sandbox_id: UUID, connection: Connection, since: int | None = None) -> Sandbox:
        """Connect a page to the sandbox, which is opened if necessary. Raises RequestError if it does not
        exist any more, and ServerFull if it has to wait for a place."""
        if not self.connections.of(sandbox_id):
            await self.admission.call_waiting()  # the queue comes first
            if not self.admission.has_place_for(sandbox_id, connection.network):
                raise ServerFull
        with self.admission.admit(sandbox_id, connection):
            sandbox = await self.open(sandbox_id, since, connection.network)
        sandbox.network = connection.network
        self.connections.add(sandbox_id, connection)
        sandbox.viewers = len(self.connections.of(sandbox_id))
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
        others = self.connections.of(sandbox_id)
        sandbox = self.worker.sandboxes.get(sandbox_id)
        if sandbox is not None:
            sandbox.viewers = len(others)
            self.views.close(sandbox, connection)
            if not others:
                sandbox.drop_copies()
                self.lifecycle.unwatched_since[sandbox_id] = time.monotonic()
        if not others:
            self.failover.release_if_moved(sandbox_id, shard)

    async def attend(self, sandbox_id: UUID, connection: Connection, level: str) -> None:
        """Change the level of detail of a connection."""
        if level == CLOSER and sandbox_id in self.worker.sandboxes:
            self.worker.sandboxes[sandbox_id].output.has_chatter = True  # a paused cluster has no next frame
        await self.connections.attend(sandbox_id, connection, level)

    # Commands

    async def act(self, sandbox_id: UUID, command: Command, request_id: str = "") -> int:
        """Save the command and carry it out; in the past this opens a new branch. The output of kubectl
        carries `request_id`. Returns the number of the command's change. Raises RequestError."""
        # A closing socket cancels its task. A command that is saved must be carried out all the same.
        try:
            return await asyncio.shield(self._carry_out(sandbox_id, command, request_id))
        except TAPE_MAY_DIFFER as error:
            log.warning("a command of sandbox %s may not be saved: %s", sandbox_id, error)
            message = _("The database did not confirm your change. Check whether it took effect.")
            raise RequestError(message) from error

    async def _carry_out(self, sandbox_id: UUID, command: Command, request_id: str) -> int:
        """Save a command and carry it out. Called by act(), which protects it from cancellation."""
        async with self.lifecycle.locked(sandbox_id) as sandbox:
            await sandbox.wait_for_arrival()
            await self.turn(sandbox)
            if sandbox.stopped:
                raise RequestError(_(sandbox.stopped))
            if isinstance(command, ApiCall | HangUp):
                _check_client(sandbox)
            is_change = not is_read_only(command.line())
            if is_change:
                _check_writable(sandbox)
            if len(sandbox.tape.lines) >= TAPE_LINES_MAX:
                raise LimitReached(
                    _(
                        "This sandbox has had {tape_lines} commands, the maximum. Start over to continue."
                    ).format(tape_lines=TAPE_LINES_MAX)
                )
            self.worker.answer(sandbox, command.check, sandbox.cluster)
            fork = travel_requests.fork_of(sandbox) if sandbox.is_past else None
            sandbox.is_saving = True
            try:
                await self.settle(sandbox)
                self.worker.change(sandbox, self.worker.leave_output, sandbox)
                await self.settle(sandbox)
                async with self.saver.one_write if fork is not None else nullcontext():
                    await writing.written(
                        store.append,
                        sandbox_id,
                        fork or sandbox.branch,
                        sandbox.now,
                        command.line(),
                        is_new=fork is not None,
                    )
                if fork is not None:
                    sandbox.timeline.enter(fork)
                    sandbox.playback.leave_past()
                if sandbox.undone:  # the clock was stopped only because of that command
                    sandbox.undone = ""
                    sandbox.playback.play(sandbox.now)
                await self.turn(
                    sandbox
                )  # again: the commands of a whole network may have been saved together
                number = self.worker.change(sandbox, self.worker.give, sandbox, command, request_id)
            except WriterFailed as error:
                raise RequestError(str(error)) from error
            except store.TooMany as error:
                raise LimitReached(str(error)) from error
            except TAPE_MAY_DIFFER:
                raise
            except DatabaseError as error:
                log.warning("a command of sandbox %s was not saved", sandbox_id, exc_info=True)
                raise RequestError(_(NOT_WRITTEN)) from error
            finally:
                sandbox.is_saving = False
            if is_change and sandbox.playback.is_held and not isinstance(command, ApiCall):
                # The page may not ask for this, and the first events would be over before the class goes on.
                sandbox.playback.run_to_next(sandbox.now, APPROACH_SECONDS[0], is_for_class=True)
            COMMANDS.inc()
            await self._publisher.send_result(sandbox)
            return number

    async def undo_failed_command(self, sandbox_id: UUID) -> None:
        """If a step of the sandbox has failed, undo its last command and show the instant before it. Returns
        when the sandbox can be used again."""
        async with self.lifecycle.lock(sandbox_id):
            sandbox = self.worker.sandboxes.get(sandbox_id)
            if sandbox is None or sandbox.failed_at is None:
                return
            # An undo in the past costs all later commands, and they have worked before. So try again first.
            branch = sandbox.timeline.branches.get(sandbox.failed_at.branch, sandbox.branch)
            tries_again = sandbox.failed_at.commands < len(branch.tape.lines) and not sandbox.is_second_try
            try:
                async with self.saver.one_write:  # an earlier position must not be written later
                    is_undone = tries_again or await sync_to_async(store.undo_command)(sandbox.failed_at)
            except DatabaseError:
                await asyncio.sleep(CLOCK_PERIOD)  # the next tick tries again
                raise
            if not is_undone:
                sandbox.failed_at, sandbox.stopped, sandbox.is_mute = None, STOPPED, False
                return
            for request_id in sandbox.output.kubectl.values():  # the terminal waits for their output
                refusal = {"kind": "error", "message": _(UNDOING), "id": request_id}
                await self.connections.send_all(sandbox_id, encoded(refusal))
            try:
                fresh = await self.lifecycle.reopen(sandbox)
            except (RequestError, DatabaseError):
                await self.connections.close_all(sandbox_id)  # the pages learn the reason when they reconnect
                raise
            fresh.is_second_try = tries_again
            fresh.rests_until, fresh.turning_points = sandbox.rests_until, sandbox.turning_points
            fresh.viewers, fresh.is_revealed = len(self.connections.of(sandbox_id)), sandbox.is_revealed
            if fresh.viewers:
                self.lifecycle.unwatched_since.pop(sandbox_id, None)
            if sandbox.task is not None:
                self.worker.watch_task(fresh, sandbox.task.asked)
            await self._publisher.send_everything(sandbox_id)

    def _undo_failed_commands(self) -> None:
        """Start a task for each sandbox whose step has failed, unless it has one."""
        for sandbox in self.worker.sandboxes.values():
            if sandbox.failed_at is not None and sandbox.id not in self._undoing:
                self._undoing[sandbox.id] = self.spawn_with_clocks(self.undo_failed_command(sandbox.id))
        self._undoing = {name: task for name, task in self._undoing.items() if not task.done()}

    async def new_worker_name(self, sandbox_id: UUID) -> str:
        """Return a name for a new worker. Its number is one higher than any on this branch's tape."""
        sandbox = await self.open(sandbox_id)
        numbers = [0, sandbox.tape.spec.workers]
        numbers += [
            int(words[2].removeprefix("worker-"))
            for _, line in sandbox.tape.lines
            if (words := line.removeprefix(f"{ByInstructor.verb} ").split())[:2] == ["machine", "add"]
        ]
        return f"worker-{max(numbers) + 1}"

    async def pace(self, sandbox_id: UUID, speed: float | None, *, is_paused: bool | None) -> None:
        """Change the speed, pause or play, and save it."""
        sandbox = await self.open(sandbox_id)
        now, playback = sandbox.now, sandbox.playback
        sandbox.acted_at = time.perf_counter()
        if speed is not None:
            playback.set_speed(now, speed)
        if is_paused:
            playback.pause(now)
        elif is_paused is not None:
            playback.play(now)
            sandbox.undone = ""
        with suppress(DatabaseError):  # the clocks are saved every few seconds, too
            await self.saver.save_pace(sandbox)

    async def travel(self, sandbox_id: UUID, request: Travel) -> None:
        """Move in time or between branches. Raises RequestError."""
        sandbox = await self.open(sandbox_id)
        if not isinstance(request, Go | Live):
            await sandbox.wait_for_arrival()  # a step starts where the last seek ends
        async with self.lifecycle.locked(sandbox_id) as sandbox:
            if not isinstance(request, Go | Live):
                await self.turn(sandbox)
            if sandbox.stopped:
                raise RequestError(_(sandbox.stopped))
            if isinstance(request, Go | Step | ToBranch) and sandbox.timeline.is_live:
                await self.settle(sandbox)  # the end of a branch is kept with all events of its instant
            was_paused, branch = sandbox.playback.is_paused, sandbox.branch
            self.worker.change(sandbox, travel_requests.carry_out, self.worker, sandbox, request)
            sandbox.acted_at = time.perf_counter()
            if isinstance(request, DropBranch):
                await sync_to_async(store.drop_branch)(sandbox_id, request.letter)
            if sandbox.branch is not branch:
                await self.saver.save_places([sandbox])
            if sandbox.playback.is_paused != was_paused:
                await self.saver.save_pace(sandbox)
        seek = sandbox.timeline.seek
        if seek is not None:
            await self.connections.send_all(sandbox_id, encoded({"kind": "seek", "at": seek.at}))

    async def settle(self, sandbox: Sandbox) -> None:
        """Process all events that are due now, with pauses. Otherwise the next command would process them
        without a pause, and a hundred answers of kubectl can be among them. Raises RequestError."""
        was_saving, sandbox.is_saving = sandbox.is_saving, True  # or the clock would bring more
        try:
            while not sandbox.stopped and not self.worker.change(sandbox, self.worker.settle, sandbox):
                await asyncio.sleep(0)
                await self.turn(sandbox)
        finally:
            sandbox.is_saving = was_saving
        if sandbox.stopped:
            raise RequestError(_(sandbox.stopped))

    async def start_over(self, sandbox_id: UUID) -> None:
        """Restart with the same machines and seed, and an empty tape."""
        async with self.lifecycle.locked(sandbox_id) as sandbox:
            _check_writable(sandbox)
            await self.turn(sandbox)
            await asyncio.sleep(max(0.0, sandbox.opened_at + START_OVER_PERIOD - time.monotonic()))
            attempt, network = await sync_to_async(store.start_over)(sandbox_id), sandbox.network
            try:
                await self.slicer.run(self.worker.warming_up(sandbox_id, sandbox.tape.spec, network), network)
            except StepFailed as error:
                self.lifecycle.discard(sandbox_id)
                await self.connections.close_all(sandbox_id)
                raise RequestError(_(reason_of(error))) from error
            self.lifecycle.discard(sandbox_id)
            playback, tape = sandbox.playback, Tape(sandbox.tape.spec, (), release())
            fresh = self.worker.open(sandbox_id, tape, 0, is_held=playback.is_held, network=network)
            fresh.attempt, fresh.viewers = attempt, len(self.connections.of(sandbox_id))
            if playback.is_held:  # the instructor keeps holding the clock
                fresh.playback.hold(fresh.now, is_halted=playback.is_halted, speed=playback.speed)
            fresh.schedule(sandbox.fault)
            fresh.turning_points = sandbox.turning_points
            if sandbox.task is not None:
                self.worker.watch_task(fresh, sandbox.task.asked)
            self.saver.opened(fresh)
        await self._publisher.send_everything(sandbox_id)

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
            each.is_dormant or not (each.is_moving or self.worker.lags(each))
            for each in self.worker.sandboxes.values()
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
        """Whether the clocks have to run: somebody watches or waits, or a fault is scheduled."""
        is_moving = any(sandbox.is_moving or sandbox.failed_at for sandbox in self.worker.sandboxes.values())
        return (
            is_moving or bool(self.connections) or self.admission.has_waiting or bool(self.background_tasks)
        )

    def spawn_with_clocks(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Spawn `work`, and keep the clocks running until it ends, even if no page is connected."""
        task = spawn(work)
        self.background_tasks.add(task)
        task.add_done_callback(self.background_tasks.discard)
        self.start()
        return task

    async def run(self) -> None:
        """Run the clocks until nobody needs them: frames at each tick, and saves once a second."""
        last = last_second = time.monotonic()
        while self._is_needed:
            if self._requested_at < last and self.is_idle:  # a tick follows each request
                await self._wait_for_request()
                last = max(last, time.monotonic() - FRAME_PERIOD)  # no clock ran in the meantime
            due = max(time.monotonic(), last + FRAME_PERIOD)
            await asyncio.sleep(due - time.monotonic())
            await self.worker.cpu.pause()
            now = time.monotonic()
            meter.note("late", now - due)
            LATENESS.observe(now - due)
            self.worker.is_failing_over = self.failover.is_under_way
            budget = (
                TICK_BUDGET_IN_FAILOVER if self.worker.is_failing_over else TICK_BUDGET - self.views.spent
            )
            for sent in self.worker.ticking(now - last, budget):
                if sent is not None:
                    await self._publisher.send_frame(*sent, now)
                else:
                    await asyncio.sleep(0)
                    await self.worker.cpu.pause()
            self._undo_failed_commands()
            ticked.send(self)
            last = now
            meter.note("tick", time.monotonic() - now)
            await self._publisher.send_due(now)
            if now - last_second >= CLOCK_PERIOD:
                last_second = now
                await self._each_second(now)
        self.worker.is_failing_over = False
        await self.saver.finish()
        await self.saver.save_clocks()
        await self.lifecycle.unload_idle()
        await self.lifecycle.unload_surplus()
        if not self.failover.postpones_collection:
            self.collector.collect(self.worker.closed, is_idle=True)

    async def _each_second(self, now: float) -> None:
        meter.flush()
        self.worker.cpu.forget_idle()
        if self.failover.postpones_collection:
            collector.freeze()
        else:
            self.collector.collect(self.worker.closed, is_idle=False)
        self._bound_memory()
        await self.connections.close_silent(now)
        await self.admission.call_waiting()
        await self.saver.begin(self.lifecycle.unload_idle)

    def _bound_memory(self) -> None:
        """Stop the clusters that are too large, and start to close the sandboxes that do not fit."""
        since, self._memory_checked_at = self._memory_checked_at, time.perf_counter()
        for sandbox in self.worker.sandboxes.values():
            if sandbox.dormant_since > since and sandbox.is_moving and not sandbox.is_saving:
                self.worker.run_guarded(sandbox, memory.check, sandbox)
        if (self._unloading is None or self._unloading.done()) and memory.surplus(
            self.worker.sandboxes.values()
        ):
            self._unloading = self.spawn_with_clocks(self.lifecycle.unload_surplus())


def _check_writable(sandbox: Sandbox) -> None:
    """Raise RequestError if an instructor has made the sandbox read-only."""
    if sandbox.playback.is_read_only:
        raise RequestError(_("Your instructor asks the class to wait. Until then, you can only look."))


def _check_client(sandbox: Sandbox) -> None:
    """Raise RequestError if the command of an API client would open a branch, or could get no response."""
    if sandbox.is_past:
        raise RequestError(
            _("The page shows the past, where programs outside can only read. Go back to now.")
        )
    if sandbox.playback.is_halted:
        raise RequestError(_("The instructor has paused the clock of this cluster. Until then, only read."))


# A proxy, like Django's `default_storage`, so that each test can put a new host behind it.
host = cast(Host, SimpleLazyObject(Host))
