"""Runs all sandboxes of this process in one asyncio task, and handles the requests of connections.

A command is saved before it is carried out, and acknowledged afterwards. While it is being saved, the clock
of its cluster does not run.
"""

import asyncio
import contextvars
import logging
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Generator
from contextlib import ExitStack, asynccontextmanager, nullcontext, suppress
from typing import Any, TypeVar
from uuid import UUID
from weakref import WeakValueDictionary

from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError, IntegrityError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.cluster import ApiCall, ByInstructor, Command, CommandError, HangUp, Tape, release
from k8sarch.database.transactions import CommitInDoubt
from k8sarch.sandbox.engine import collector, travel_requests
from k8sarch.sandbox.engine.collector import Collector
from k8sarch.sandbox.engine.component_views import ComponentViews
from k8sarch.sandbox.engine.connection import CLOSER, Connection
from k8sarch.sandbox.engine.connections import Connections
from k8sarch.sandbox.engine.frames import branches_of, comparison_of, projection_of
from k8sarch.sandbox.engine.guard import STOPPED, Broken, guarded
from k8sarch.sandbox.engine.queue import Queue, Room
from k8sarch.sandbox.engine.sandbox import Sandbox
from k8sarch.sandbox.engine.saving import Saver
from k8sarch.sandbox.engine.streams import Streams
from k8sarch.sandbox.engine.verdicts import Verdicts
from k8sarch.sandbox.engine.worker import Worker
from k8sarch.sandbox.limits import (
    ARRIVAL_MAX,
    BEGIN_AGAIN,
    CLOCK_PERIOD,
    DISMANTLED_AFTER,
    FRAME_PERIOD,
    IDLE_MAX,
    PLACE_KEPT,
    SANDBOXES_ALIVE_MAX,
    SLICE,
    START_OVER_PERIOD,
    TAPE_LINES_MAX,
    TICK_BUDGET,
    TICK_BUDGET_IN_FAILOVER,
    UNUSED_KEPT,
    UNUSED_MAX,
)
from k8sarch.sandbox.meter import COMMANDS, LATENESS, meter
from k8sarch.sandbox.requests import DropBranch, Go, Live, RequestError, Travel, encoded
from k8sarch.sandbox.storage import fault_rows, store
from k8sarch.sandbox.storage.writer import NOT_WRITTEN, writing
from k8sarch.sandbox.watchdog import TooMuchWork, watchdog
from k8sarch.sharding.limits import FAILOVER_SECONDS_MAX, FAILOVER_SECONDS_MIN
from k8sarch.sharding.process import process
from k8sarch.site.fair_queue import FairQueue
from k8sarch.site.limits import TRY_AGAIN

log = logging.getLogger(__name__)
Result = TypeVar("Result")
GONE_MESSAGE = gettext_noop("This sandbox no longer exists. Open one from My sandboxes.")
# After these errors, the tape may have a command that the cluster in memory has not run.
TAPE_MAY_DIFFER = (CommitInDoubt, IntegrityError)


class ServerFull(RequestError):
    """No more clusters can start now."""

    def __init__(self) -> None:
        message = _(
            "This server is already running {sandboxes_alive} clusters, the maximum. Your work is "
            "kept. Try again later."
        )
        super().__init__(message.format(sandboxes_alive=SANDBOXES_ALIVE_MAX))


class Host:
    """The sandboxes in memory, their connections, and the task that runs their clocks."""

    def __init__(self) -> None:
        self.worker = Worker()
        self.connections = Connections(self.leave)
        self.verdicts = Verdicts(self.worker)
        self.views = ComponentViews()
        self.saver = Saver(self.worker)
        self.collector = Collector()
        self.queue = Queue()  # sandboxes that wait for a place on a full server
        self.left: dict[UUID, float] = {}  # sandbox -> when its last connection closed (real clock)
        self.opening: set[UUID] = set()  # sandboxes that are being opened, which takes a while
        self.unloading: set[UUID] = set()  # sandboxes that are closed, but not saved yet
        self.background_tasks: set[asyncio.Task] = set()  # see run_in_background()
        self.on_tick: list[Callable[[], None]] = []  # called after each tick of the clock
        self.is_watched = False  # the watchdog runs
        self.loop: asyncio.AbstractEventLoop | None = None
        self.task: asyncio.Task | None = None
        self.forget_loop()

    def know_loop(self) -> None:
        """Drop everything that belongs to an earlier event loop. Tests use several, one after the other."""
        loop = asyncio.get_running_loop()
        if self.loop is not loop:
            self.loop = loop
            self.forget_loop()

    def forget_loop(self) -> None:
        self.task = None
        self.locks: WeakValueDictionary[UUID, asyncio.Lock] = WeakValueDictionary()  # those in use
        self.first_opening, self.one_fault = asyncio.Lock(), asyncio.Lock()
        self.one_moment = FairQueue(1)
        self.one_slice = asyncio.Lock()  # see in_slices()
        self.opening, self.queue, self.background_tasks = set(), Queue(), set()
        self.visitors: dict[Connection, tuple[UUID, str]] = {}  # those in no class -> sandbox, network
        self.verdicts.forget_loop()
        self.saver.forget_loop()

    # Connections

    async def join(self, sandbox_id: UUID, connection: Connection, since: int | None = None) -> Sandbox:
        """Connect a page to the sandbox, which is opened if necessary. Raises RequestError if it does not
        exist any more, and ServerFull if it has to wait for a place."""
        self.know_loop()
        if not self.connections.of(sandbox_id):
            if self.queue:
                await self.call_waiting()  # the queue comes first
            if not self.has_place_for(sandbox_id, connection.network):
                raise ServerFull
        with ExitStack() as undo:
            if connection.network:
                self.visitors[connection] = sandbox_id, connection.network
                undo.callback(self.visitors.pop, connection, None)
            sandbox = await self.open(sandbox_id, since)
            undo.pop_all()
        self.queue.remove(sandbox_id)
        self.connections.add(sandbox_id, connection)
        sandbox.viewers = len(self.connections.of(sandbox_id))
        self.left.pop(sandbox_id, None)
        self.begin()
        return sandbox

    def leave(self, sandbox_id: UUID, connection: Connection) -> None:
        self.queue.leave(sandbox_id, connection, time.monotonic())
        self.visitors.pop(connection, None)
        self.connections.remove(sandbox_id, connection)
        self.verdicts.leave(sandbox_id, connection)
        others = self.connections.of(sandbox_id)
        sandbox = self.worker.sandboxes.get(sandbox_id)
        if sandbox is not None:
            sandbox.viewers = len(others)
            self.views.close(sandbox, connection)
            if not others:
                self.left[sandbox_id] = time.monotonic()

    async def attend(self, sandbox_id: UUID, connection: Connection, level: str) -> None:
        """Change the level of detail of a connection."""
        if level == CLOSER and sandbox_id in self.worker.sandboxes:
            self.worker.sandboxes[sandbox_id].output.has_chatter = True  # a paused cluster has no next frame
        await self.connections.attend(sandbox_id, connection, level)

    # Opening and closing

    @asynccontextmanager
    async def lock_of(self, sandbox_id: UUID) -> AsyncIterator[None]:
        """Hold this while a sandbox is opened or changed. If it is not certain that a change was saved, the
        sandbox is closed, and its pages open it again from the tape."""
        self.know_loop()
        async with self.locks.setdefault(sandbox_id, asyncio.Lock()):
            try:
                yield
            except TAPE_MAY_DIFFER:
                self.dispose_later(self.worker.close(sandbox_id))
                await self.disconnect_all(sandbox_id)
                self.forget_parts(sandbox_id)
                raise

    async def disconnect_all(self, sandbox_id: UUID) -> None:
        """Close the sockets of a sandbox. Its pages connect again."""
        connections = list(self.connections.of(sandbox_id))
        for connection in connections:
            self.leave(sandbox_id, connection)
        for connection in connections:
            with suppress(RuntimeError):  # it closed in the meantime
                await connection.close(TRY_AGAIN)

    async def open(self, sandbox_id: UUID, since: int | None = None) -> Sandbox:
        """Return the sandbox, opened if necessary and run up to the change `since` that a page has shown.
        Raises RequestError."""
        async with self.lock_of(sandbox_id):
            return await self.open_locked(sandbox_id, since)

    async def open_locked(self, sandbox_id: UUID, since: int | None = None) -> Sandbox:
        """The same for a caller that holds the lock. The sandbox may have started over while the caller
        waited."""
        sandbox = self.worker.sandboxes.get(sandbox_id)
        if sandbox is None:
            await self.start_watchdog()
            await self.make_room()
            self.opening.add(sandbox_id)
            try:
                if not await process.lock_sandbox(sandbox_id):
                    raise RequestError(
                        _("Another server still has this cluster open. Try again in a moment.")
                    )
                while sandbox is None:
                    sandbox = await self.load(sandbox_id, since)
                with ExitStack() as undo:
                    undo.callback(self.worker.close, sandbox_id)  # it must not stay half open
                    fault = await sync_to_async(fault_rows.fault_of)(sandbox_id)
                    undo.pop_all()
            finally:
                self.opening.discard(sandbox_id)
            sandbox.schedule(fault)
            self.saver.opened(sandbox)
            self.connections.streams[sandbox_id] = Streams()
            # Unless a page joins, it was opened for one answer, and its place is free at once.
            self.left[sandbox_id] = time.monotonic() - PLACE_KEPT
        return sandbox

    async def load(self, sandbox_id: UUID, since: int | None) -> Sandbox | None:
        """Load a sandbox from the database. Returns None if one of its commands took too long; that command
        is now undone. Raises RequestError."""
        if settings.IS_SHARDED and await sync_to_async(store.undo_stuck_command)(sandbox_id):
            log.error("a process hung in a command of sandbox %s; it is undone", sandbox_id)
        saved = await sync_to_async(load_and_freeze)(sandbox_id)
        if saved is None:
            raise RequestError(_(GONE_MESSAGE))
        try:
            with meter.span("open"):
                return self.worker.add(await self.replay(sandbox_id, saved), since)
        except TooMuchWork as error:
            if not await sync_to_async(store.undo_command)(error.place):
                raise RequestError(_(STOPPED)) from error
            return None

    async def replay(self, sandbox_id: UUID, saved: store.SavedSandbox) -> Sandbox:
        """Play a saved sandbox up to its position. Raises TooMuchWork."""
        steps = self.worker.opening(
            sandbox_id,
            saved.tape,
            saved.position,
            saved.checkpoint,
            saved.speed,
            saved.paused,
            saved.branches,
            saved.letter,
            saved.held,
            saved.halted,
        )
        sandbox = await self.in_slices(steps)
        sandbox.attempt, sandbox.undone = saved.attempt, saved.undone
        return sandbox

    async def in_slices(self, steps: Generator[None, None, Result]) -> Result:
        """Run `steps` in slices, and return the result. If several sandboxes are opened at once, they take
        turns, so other work waits for one slice at most."""
        while True:
            async with self.one_slice:
                ends = time.perf_counter() + SLICE
                try:
                    next(steps)
                    while time.perf_counter() < ends:
                        next(steps)
                except StopIteration as end:
                    return end.value
                await asyncio.sleep(0 if self.worker.is_failing_over else SLICE)  # time for other work

    async def start_watchdog(self) -> None:
        """Start the watchdog before the first sandbox is opened. If the last process died while it carried
        out a command, undo that command, because it would end this process, too."""
        async with self.first_opening:
            if self.is_watched:
                return
            place = watchdog.open(settings.DATA_DIR)
            self.is_watched = True
            if place is not None and settings.IS_SHARDED:
                is_ours = await process.lock_sandbox(place.sandbox_id)
                if not is_ours or await sync_to_async(store.has_gone_past)(place):
                    return  # another process could carry it out
            if place is not None and await sync_to_async(store.undo_command)(place):
                log.error("the last process died in a command of sandbox %s; it is undone", place.sandbox_id)

    async def undo_command(self, sandbox_id: UUID) -> None:
        """Undo the command in which a sandbox was interrupted, and show the instant before it."""
        async with self.lock_of(sandbox_id):
            sandbox = self.worker.sandboxes.get(sandbox_id)
            if sandbox is None or sandbox.overworked is None:
                return
            place, sandbox.overworked = sandbox.overworked, None
            if not await sync_to_async(store.undo_command)(place):
                return
            self.dispose_later(self.worker.close(sandbox_id))
            fresh = await self.open_locked(sandbox_id)
            fresh.rests_until = sandbox.rests_until
            fresh.viewers = len(self.connections.of(sandbox_id))
            if fresh.viewers:
                self.left.pop(sandbox_id, None)
            if sandbox.task is not None:
                self.worker.watch_task(fresh, sandbox.task.asked)
        await self.show_all(sandbox_id)

    async def make_room(self) -> None:
        """Unload the sandbox that has been unwatched longest if there are too many. Raises ServerFull if all
        are in use."""
        await self.unload_idle()
        while self.places_taken() >= SANDBOXES_ALIVE_MAX:
            unused = self.unused()
            if not unused:
                raise ServerFull
            await self.unload(min(unused, key=self.left.__getitem__))

    def unused(self) -> list[UUID]:
        """Return the sandboxes that nobody watches and whose clock does not run."""
        sandboxes = self.worker.sandboxes
        return [name for name in self.left if name in sandboxes and not sandboxes[name].is_moving]

    async def unload_idle(self) -> None:
        """Unload the sandboxes that nobody has watched for long; sooner when there are many."""
        now = time.monotonic()
        latest = sorted(self.unused(), key=self.left.__getitem__, reverse=True)
        surplus = [name for name in latest[UNUSED_MAX:] if now - self.left[name] >= UNUSED_KEPT]
        idle = [name for name, since in self.left.items() if now - since >= IDLE_MAX]
        for sandbox_id in dict.fromkeys(idle + surplus):
            if sandbox_id in self.left:  # nobody joined while another one was being saved
                await self.unload(sandbox_id)

    async def unload(self, sandbox_id: UUID, *, is_wanted: bool = False) -> None:
        """Save the position of the sandbox and a checkpoint, and free its memory. `is_wanted`: another
        process waits for it, and the caller holds its lock."""
        sandbox, last = self.worker.close(sandbox_id), self.saver.checkpoints.get(sandbox_id)
        self.forget_parts(sandbox_id)
        if sandbox is not None and not sandbox.stopped:
            self.unloading.add(sandbox_id)
            try:
                if is_wanted:
                    await self.saver.save_wanted(sandbox, last)
                else:
                    await self.saver.save_places([sandbox])
                    await self.saver.write_checkpoint(sandbox)
            finally:
                self.unloading.discard(sandbox_id)
            if not sandbox.is_moving and not process.is_handing_over:
                self.dispose(sandbox)

    async def forget(self, sandbox_id: UUID) -> None:
        """Close a deleted sandbox, and tell its connections."""
        self.dispose_later(self.worker.close(sandbox_id))
        await self.connections.send_all(sandbox_id, encoded({"kind": "stopped", "message": GONE_MESSAGE}))
        self.connections.by_sandbox.pop(sandbox_id, None)
        self.forget_parts(sandbox_id)

    def dispose_later(self, sandbox: Sandbox | None) -> None:
        """Free the memory of a closed sandbox that requests may still use."""
        if sandbox is not None:
            asyncio.get_running_loop().call_later(DISMANTLED_AFTER, self.dispose, sandbox)

    def dispose(self, sandbox: Sandbox) -> None:
        """Free the memory of a closed sandbox now, so that no full collection has to."""
        sandbox.timeline.dispose()
        self.worker.closed -= 1

    def forget_parts(self, sandbox_id: UUID) -> None:
        self.left.pop(sandbox_id, None)
        self.saver.closed(sandbox_id)
        self.connections.streams.pop(sandbox_id, None)

    # The queue of a full server

    def places_taken(self) -> int:
        """Count the sandboxes that are open or being opened. For a moment, a sandbox is both."""
        return len(self.worker.sandboxes.keys() | self.opening)

    def free_places(self) -> int:
        """Return how many more clusters may start. A sandbox that was left a moment ago keeps its place."""
        now = time.monotonic()
        left = sum(now - self.left[name] >= PLACE_KEPT for name in self.unused())
        return SANDBOXES_ALIVE_MAX - self.places_taken() + left

    def room(self) -> Room:
        """The free places, and how many clusters the visitors of each network watch."""
        visitors = Counter(network for _, network in set(self.visitors.values()))
        return Room(self.free_places(), visitors, self.opening)

    def has_place_for(self, sandbox_id: UUID, network: str) -> bool:
        """Whether somebody of that network may open the sandbox now."""
        if self.queue.is_called(sandbox_id):
            return True
        room = self.queue.without_called(self.room())
        if sandbox_id in self.worker.sandboxes or sandbox_id in self.opening:  # it has its place
            room.free = max(room.free, 1)
        return room.is_for(network)

    async def wait_for_place(
        self, sandbox_id: UUID, connection: Connection, tell: Callable[[int], Awaitable[None]]
    ) -> bool:
        """Put the sandbox into the queue; False if the queue is full. `tell` is called with its place in the
        queue, and with 0 when the page may join."""
        if not self.queue.enter(sandbox_id, connection, tell, connection.network):
            return False
        await self.call_waiting()
        self.begin()
        return True

    async def call_waiting(self) -> None:
        """Call as many waiting sandboxes as there are places, and tell the others their place in the
        queue."""
        for tell, place in self.queue.due(self.room(), time.monotonic()):
            with suppress(RuntimeError):  # the socket closed in the meantime
                await tell(place)

    # Commands

    async def act(self, sandbox_id: UUID, command: Command, request_id: str = "") -> int:
        """Save the command and carry it out; in the past this opens a new branch. The output of kubectl
        carries `request_id`. Returns the number of the command's change. Raises RequestError."""
        # A closing socket cancels its task. A command that is saved must be carried out all the same.
        try:
            return await asyncio.shield(self.carry_out(sandbox_id, command, request_id))
        except TAPE_MAY_DIFFER as error:
            log.warning("a command of sandbox %s may not be saved: %s", sandbox_id, error)
            message = _("The database did not confirm your change. Check whether it took effect.")
            raise RequestError(message) from error

    async def carry_out(self, sandbox_id: UUID, command: Command, request_id: str) -> int:
        """Save a command and carry it out. Called by act(), which protects it from cancellation."""
        async with self.lock_of(sandbox_id):
            sandbox = await self.open_locked(sandbox_id)
            await self.wait_for_arrival(sandbox)
            await self.wait_for_rest(sandbox)
            if sandbox.stopped:
                raise RequestError(_(sandbox.stopped))
            if isinstance(command, ApiCall | HangUp):
                check_client(sandbox)
            if len(sandbox.tape.lines) >= TAPE_LINES_MAX:
                raise RequestError(
                    _(
                        "This sandbox has had {tape_lines} commands, the maximum. Start over to continue."
                    ).format(tape_lines=TAPE_LINES_MAX)
                )
            try:
                command.check(sandbox.cluster)
            except CommandError as error:
                raise RequestError(str(error)) from error
            fork = travel_requests.fork_of(sandbox) if sandbox.is_past else None
            sandbox.is_saving = True
            try:
                await self.settle(sandbox)
                guarded(self.worker.leave_output, sandbox)
                async with self.saver.one_write if fork is not None else nullcontext():
                    await writing.written(
                        store.append,
                        sandbox_id,
                        fork or sandbox.branch,
                        sandbox.cluster.now,
                        command.line(),
                        is_new=fork is not None,
                    )
                if fork is not None:
                    sandbox.timeline.enter(fork)
                    sandbox.playback.leave_past()
                if sandbox.undone:  # the clock was stopped only because of that command
                    sandbox.undone = ""
                    sandbox.playback.play(sandbox.cluster.now)
                number = guarded(self.worker.give, sandbox, command, request_id)
            except store.TooMany as error:
                raise RequestError(str(error)) from error
            except TAPE_MAY_DIFFER:
                raise
            except DatabaseError as error:
                log.warning("a command of sandbox %s was not saved", sandbox_id, exc_info=True)
                raise RequestError(_(NOT_WRITTEN)) from error
            except TooMuchWork as error:
                sandbox.stopped, sandbox.overworked = STOPPED, error.place
                raise RequestError(
                    _("This server could not finish that command, so it was undone.")
                ) from error
            except Broken as error:
                sandbox.stopped = STOPPED
                raise RequestError(_(STOPPED)) from error
            finally:
                sandbox.is_saving = False
            COMMANDS.inc()
            await self.show_now(sandbox)
            return number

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

    async def pace(self, sandbox_id: UUID, speed: float | None, is_paused: bool | None) -> None:
        """Change the speed, pause or play, and save it."""
        sandbox = await self.open(sandbox_id)
        now, playback = sandbox.cluster.now, sandbox.playback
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
            await self.wait_for_arrival(sandbox)  # a step starts where the last seek ends
        async with self.lock_of(sandbox_id):
            sandbox = await self.open_locked(sandbox_id)
            if not isinstance(request, Go | Live):
                await self.wait_for_rest(sandbox)
            if sandbox.stopped:
                raise RequestError(_(sandbox.stopped))
            was_paused, branch = sandbox.playback.is_paused, sandbox.branch
            travel_requests.carry_out(self.worker, sandbox, request)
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

    async def wait_for_arrival(self, sandbox: Sandbox, seconds_max: float = ARRIVAL_MAX) -> None:
        """Wait until the sandbox shows the instant that it is on its way to. Raises RequestError if that
        takes too long."""
        ends = time.monotonic() + seconds_max
        while sandbox.timeline.seek is not None:
            if time.monotonic() > ends:
                raise RequestError(
                    _("The cluster is still moving to another moment. Try again when it has arrived.")
                )
            await asyncio.sleep(FRAME_PERIOD)

    async def settle(self, sandbox: Sandbox) -> None:
        """Process all events that are due now, with pauses. Otherwise the next command would process them
        without a pause, and a hundred answers of kubectl can be among them."""
        while not guarded(self.worker.settle, sandbox):
            sandbox.absorb()
            await self.wait_for_rest(sandbox)

    @staticmethod
    async def wait_for_rest(sandbox: Sandbox) -> None:
        """Let other work run, for longer if the last computation for this sandbox took long."""
        await asyncio.sleep(max(0.0, sandbox.rests_until - time.perf_counter()))

    async def start_over(self, sandbox_id: UUID) -> None:
        """Restart with the same machines and seed, and an empty tape."""
        async with self.lock_of(sandbox_id):
            sandbox = await self.open_locked(sandbox_id)
            await self.wait_for_rest(sandbox)
            await asyncio.sleep(max(0.0, sandbox.opened_at + START_OVER_PERIOD - time.monotonic()))
            attempt = await sync_to_async(store.start_over)(sandbox_id)
            await self.in_slices(self.worker.warming_up(sandbox_id, sandbox.tape.spec))
            self.dispose_later(self.worker.close(sandbox_id))
            playback, tape = sandbox.playback, Tape(sandbox.tape.spec, (), release())
            fresh = self.worker.open(sandbox_id, tape, 0, is_held=playback.is_held)
            fresh.attempt, fresh.viewers = attempt, len(self.connections.of(sandbox_id))
            if playback.is_held:  # the instructor keeps holding the clock
                fresh.playback.hold(fresh.cluster.now, is_halted=playback.is_halted, speed=playback.speed)
            fresh.schedule(sandbox.fault)
            fresh.turning_points = sandbox.turning_points
            if sandbox.task is not None:
                self.worker.watch_task(fresh, sandbox.task.asked)
            self.saver.opened(fresh)
        await self.show_all(sandbox_id)

    # Showing

    async def show_all(self, sandbox_id: UUID) -> None:
        """Send the whole projection and all branches to every connection."""
        sandbox, connections = self.worker.sandboxes[sandbox_id], self.connections
        await connections.send_projection(sandbox_id, projection_of(sandbox))
        await connections.send_all(sandbox_id, encoded(branches_of(sandbox)))
        await connections.send_all(sandbox_id, encoded(comparison_of(sandbox)))

    async def show(self, sandbox_id: UUID, frame: dict[str, Any], now: float) -> None:
        """Send a frame of the worker, or a projection after a jump, with the notices and the verdict that
        belong to it."""
        if sandbox_id not in self.connections.streams:  # deleted in the meantime
            return
        if frame["kind"] == "projection":
            judged = frame["verdict"]
            await self.connections.send_projection(sandbox_id, frame)
        else:
            judged = frame.pop("judged", None)
            if judged is not None and not self.verdicts.has_listener(sandbox_id):
                frame["verdict"] = judged
            self.connections.add_frame(sandbox_id, frame, now)
        sandbox = self.worker.sandboxes.get(sandbox_id)
        if sandbox is None:  # deleted in the meantime
            return
        sandbox.output.has_chatter = CLOSER in self.connections.levels_of(sandbox_id)
        notices, sandbox.output.notices = sandbox.output.notices, []
        await self.connections.send_notices(sandbox_id, notices, now)
        if judged is not None:
            self.verdicts.add(sandbox_id, judged)

    async def show_now(self, sandbox: Sandbox) -> None:
        """Show the result of a command at once."""
        if sandbox.viewers and not sandbox.timeline.has_jumped and sandbox.timeline.seek is None:
            frame = self.worker.framed(sandbox, time.perf_counter())
            if frame is not None:
                now = time.monotonic()
                await self.show(sandbox.id, frame, now)
                await self.connections.send_frames(sandbox.id, now)

    async def show_views(self) -> None:
        """Send what is new in the component views."""
        for sandbox_id, text, connections in self.views.due(self.worker.sandboxes):
            for connection in connections:
                await self.connections.send(sandbox_id, connection, text)

    # The clock of all clusters

    @property
    def is_failing_over(self) -> bool:
        return process.seconds_since_failover < (
            FAILOVER_SECONDS_MAX if self.opening else FAILOVER_SECONDS_MIN
        )

    def begin(self) -> None:
        """Start the task that runs the clocks, unless it runs."""
        if self.task is None or self.task.done():
            self.task = asyncio.get_running_loop().create_task(self.run(), context=contextvars.Context())
            self.task.add_done_callback(self.ended)

    def ended(self, task: asyncio.Task) -> None:
        """Restart the task after a bug or a database error, or if a page joined during the last save."""
        if task.cancelled():
            return
        if (error := task.exception()) is not None:
            log.error("the clock of all clusters stopped; restarting it", exc_info=error)
            task.get_loop().call_later(BEGIN_AGAIN, self.begin)
        elif self.is_needed:
            self.begin()

    @property
    def is_needed(self) -> bool:
        """Whether the clocks have to run: somebody watches or waits, or a fault is scheduled."""
        is_moving = any(sandbox.is_moving for sandbox in self.worker.sandboxes.values())
        return is_moving or bool(self.connections) or bool(self.queue) or bool(self.background_tasks)

    def run_in_background(self, work: Coroutine[Any, Any, None]) -> None:
        """Run `work` in a separate task, so that the clocks continue. It may outlive the request that started
        it."""
        self.know_loop()
        task = asyncio.get_running_loop().create_task(work, context=contextvars.Context())
        self.background_tasks.add(task)
        task.add_done_callback(self.background_tasks.discard)
        task.add_done_callback(log_failure)
        self.begin()

    async def run(self) -> None:
        """Run the clocks until nobody needs them: frames at each tick, and saves once a second."""
        last = last_second = time.monotonic()
        while self.is_needed:
            due = max(time.monotonic(), last + FRAME_PERIOD)
            await asyncio.sleep(due - time.monotonic())
            now = time.monotonic()
            meter.note("late", now - due)
            LATENESS.observe(now - due)
            self.worker.is_failing_over = self.is_failing_over
            budget = (
                TICK_BUDGET_IN_FAILOVER if self.worker.is_failing_over else TICK_BUDGET - self.views.spent
            )
            for sent in self.worker.ticking(now - last, budget):
                if sent is not None:
                    await self.show(*sent, now)
                else:
                    await asyncio.sleep(0)
            for sandbox_id in [each.id for each in self.worker.sandboxes.values() if each.overworked]:
                self.run_in_background(self.undo_command(sandbox_id))
            for listener in self.on_tick:
                listener()
            last = now
            meter.note("tick", time.monotonic() - now)
            for sandbox_id in self.connections.with_due_frames(now):
                await self.connections.send_frames(sandbox_id, now)
            await self.show_views()
            if now - last_second >= CLOCK_PERIOD:
                last_second = now
                await self.each_second(now)
        self.worker.is_failing_over = False
        await self.saver.finish()
        await self.saver.save_clocks()
        await self.unload_idle()
        if not process.is_handing_over:
            self.collector.collect(self.worker.closed, is_idle=True)

    async def each_second(self, now: float) -> None:
        meter.say()
        if self.is_failing_over or process.is_handing_over:  # a full collection would take seconds
            collector.freeze()
        else:
            self.collector.collect(self.worker.closed, is_idle=False)
        await self.connections.close_silent(now)
        await self.call_waiting()
        await self.saver.begin(self.unload_idle)


def load_and_freeze(sandbox_id: UUID) -> store.SavedSandbox | None:
    """Load a sandbox, and hide its objects from Python's garbage collector. They contain no garbage."""
    with collector.disabled():
        kept = store.load(sandbox_id)
        collector.freeze()
    return kept


def check_client(sandbox: Sandbox) -> None:
    """Refuse what a program outside asks while nobody could answer it, or where it would open a branch that
    nobody wanted. Raises RequestError."""
    if sandbox.is_past:
        raise RequestError(
            _("The page shows the past, where programs outside can only read. Go back to now.")
        )
    if sandbox.playback.is_halted:
        raise RequestError(_("The instructor has paused the clock of this cluster. Until then, only read."))


def log_failure(task: asyncio.Task) -> None:
    if not task.cancelled() and (error := task.exception()) is not None:
        log.error("a task beside the clock failed", exc_info=error)


host = Host()
