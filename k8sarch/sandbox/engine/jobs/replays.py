"""Replays tapes in slices, while the other sandboxes continue, and with a limit on computing time.

A replay is identified by a random ID, and forgotten some time after it has ended.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator
from contextvars import Context
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID, uuid4

from asgiref.sync import ThreadSensitiveContext
from django.utils.translation import activate, get_language
from django.utils.translation import gettext as _

from k8sarch.cluster import Change, Cluster, Command, CommandError, Tape, command_from
from k8sarch.sandbox.engine.core.guard import Broken
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import (
    LONG_SLICE,
    PLAY_KEPT,
    PLAY_PATIENCE,
    PLAY_SECONDS_MAX,
    PLAYS_A_NETWORK,
    PLAYS_AT_ONCE,
    PLAYS_WAITING_MAX,
    RESTS,
    SLICE,
    VISITORS_PLAYS_AT_ONCE,
)
from k8sarch.sandbox.projection.known import projection_for
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.storage.writer import NOT_WRITTEN
from k8sarch.sandbox.timeline.branches import FIRST
from k8sarch.sandbox.timeline.snapshot_file import self_disposing
from k8sarch.sandbox.watchdog import Place, StepFailed
from k8sarch.site.fair_queue import FairQueue


class CannotPlay(Exception):
    """The tape cannot be replayed. The text says how far it got and why it stopped."""


@dataclass(slots=True, eq=False)
class Play:
    """A tape that is being replayed up to `until`, from its beginning or from `cluster` and `projection`.
    `see` is called with every change, in order."""

    tape: Tape
    until: int
    owner: str
    network: str = ""  # only of a visitor who is in no class
    see: Callable[[Change], None] = lambda change: None
    id: UUID = field(default_factory=uuid4)
    cluster: Cluster | None = None  # None before the play and after it
    projection: Projection = field(default_factory=Projection)
    spent: float = 0.0  # CPU seconds
    begun: float = 0.0  # real clock at the start of the slice
    computed: float = 0.0  # CPU clock of this thread at the same time
    changes: int = 0  # at the end: number of changes, and their digest
    digest: str = ""
    address: str = ""  # page to open after success, and the message on it
    notice: str = ""
    refusal: str = ""  # why it failed
    ended: float = 0.0  # real clock

    @property
    def running_cluster(self) -> Cluster:
        """The cluster, for code that runs during the replay or in its callback."""
        assert self.cluster is not None
        return self.cluster

    @property
    def reached(self) -> int:
        """The instant that is reached (microseconds)."""
        return self.cluster.now if self.cluster else 0

    @property
    def per_cent(self) -> int:
        return 100 * self.reached // max(self.until, 1)

    async def run(self) -> None:
        """Replay to the end. Raises CannotPlay."""
        await host.lifecycle.start_watchdog()
        await self._wait_for_turn()
        try:
            if self.cluster is None:
                self.cluster = self_disposing(self.step(Cluster, self.tape.spec))
                self.projection = projection_for(self.cluster)
            for at, line in self.tape.lines[self.running_cluster.command_count :]:
                await self.run_to(at)
                self.step(self.running_cluster.execute, self.step(self.read, line))
                await self._pause_if_due()
            await self.run_to(self.until)
            await self.go_on()
            self.step(self.absorb)
            self.changes, self.digest = self.running_cluster.world.journal.count, self.running_cluster.digest
        except CommandError as error:
            raise CannotPlay(
                _("At {value:.1f} s this release refuses {value2}: {error}").format(
                    value=self.reached / 1_000_000, value2=repr(line[:80]), error=error
                )
            ) from error
        except Broken as error:
            raise CannotPlay(
                _("At {value:.1f} s a bug stopped the simulation.").format(value=self.reached / 1_000_000)
            ) from error
        except StepFailed as error:
            raise CannotPlay(
                _(
                    "At {value:.1f} s the cluster needs more computing than this server allows for one tape."
                ).format(value=self.reached / 1_000_000)
            ) from error

    async def go_on(self) -> None:
        """Do more at the end of the tape. For subclasses."""

    async def take_all(self, steps: Iterator[None]) -> None:
        """Take these steps in slices. Raises CannotPlay."""
        try:
            while not self.step(all, (time.perf_counter() < self.begun + SLICE for _ in steps)):
                await self._pause_if_due()
        except CommandError as error:
            raise CannotPlay(str(error)) from error

    def read(self, line: str) -> Command:
        """Return the command of a line. Raises CommandError."""
        return command_from(line)

    async def run_to(self, until: int) -> None:
        """Run the cluster up to `until`. Raises CannotPlay if its computing time is used up."""
        while not self.step(self.run_slice, until):
            await self._pause_if_due()

    def run_slice(self, until: int) -> bool:
        """Run the cluster until the slice is used up. Returns whether it has reached `until`. The clock is
        checked after each event, because a single one can take as long as a slice."""
        ends = self.begun + SLICE
        while self.running_cluster.run(until, 1):
            if time.perf_counter() >= ends:
                return False
        return True

    def step(self, act: Callable[..., Any], *arguments: Any) -> Any:
        """Call `act` as a step. Raises StepFailed, CommandError."""
        return host.worker.step(
            self.network or self.id, Place(self.id, FIRST, 0, self.reached), act, *arguments
        )

    async def _pause_if_due(self) -> None:
        """Pause for other work if the slice is used up. Raises CannotPlay if the computing time of the whole
        replay is used up."""
        if time.perf_counter() - self.begun < SLICE:
            return
        self.step(self.absorb)
        computed = time.thread_time() - self.computed
        self.spent += computed
        if self.spent > PLAY_SECONDS_MAX:
            raise CannotPlay(
                _(
                    "It needs more than {play_seconds:.0f} s of computing, the maximum, and got "
                    "as far as {value:.0f} s. To play it to the end, run this on your own machine: "
                    "manage.py simulate FILE."
                ).format(play_seconds=PLAY_SECONDS_MAX, value=self.reached / 1_000_000)
            )
        await asyncio.sleep(RESTS * computed if computed > LONG_SLICE else SLICE)
        await self._wait_for_turn()

    async def _wait_for_turn(self) -> None:
        """Wait until the next slice may begin."""
        await host.worker.cpu.turn(self.network or self.id)
        self.begun, self.computed = time.perf_counter(), time.thread_time()

    def absorb(self) -> None:
        """Apply the new changes to the projection, and pass them to `see`."""
        for change in self.running_cluster.take_changes():
            self.projection.fold(change)
            self.see(change)


class Plays:
    """All replays of this process. A few run at the same time; others wait. Visitors who are in no class wait
    in a line of their own, in which their networks take turns."""

    def __init__(self) -> None:
        self.known: dict[UUID, Play] = {}
        self._tasks: dict[UUID, asyncio.Task[None]] = {}
        self.members, self.visitors = FairQueue(PLAYS_AT_ONCE), FairQueue(VISITORS_PLAYS_AT_ONCE)
        self.loop: asyncio.AbstractEventLoop | None = None

    def begin(self, play: Play, then: Callable[[Play], Awaitable[None]]) -> Play:
        """Start a replay. `then` is called when it has ended; after a failure `refusal` is set. Raises
        CannotPlay if too many wait, or if this person's last replay still runs."""
        loop = asyncio.get_running_loop()
        if self.loop is not loop:  # a new event loop (tests): nothing of the old one can be used
            self.loop, self.known, self._tasks = loop, {}, {}
            self.members, self.visitors = FairQueue(PLAYS_AT_ONCE), FairQueue(VISITORS_PLAYS_AT_ONCE)
        for old in [
            each for each in self.known.values() if each.ended and time.monotonic() - each.ended > PLAY_KEPT
        ]:
            del self.known[old.id]
        if any(each.owner == play.owner and not each.ended for each in self.known.values()):
            raise CannotPlay(
                _("One of your tapes is already being replayed. Wait until it has ended, then try again.")
            )
        networks = [each.network for each in self.known.values() if not each.ended]
        alike = sum(bool(network) == bool(play.network) for network in networks)
        is_network_full = play.network and networks.count(play.network) >= PLAYS_A_NETWORK
        if alike >= PLAYS_WAITING_MAX or is_network_full:
            raise CannotPlay(
                _("{plays_waiting} tapes are already waiting, the maximum. Try again in a minute.").format(
                    plays_waiting=PLAYS_A_NETWORK if is_network_full else PLAYS_WAITING_MAX
                )
            )
        self.known[play.id] = play
        # Without the context of the request, except for its language: the request may be over long before the
        # replay.
        carried = self._carry(play, then, get_language())
        task = self._tasks[play.id] = loop.create_task(carried, context=Context())
        task.add_done_callback(lambda _: self._tasks.pop(play.id, None))
        return play

    async def _carry(
        self, play: Play, then: Callable[[Play], Awaitable[None]], language: str | None = None
    ) -> None:
        """Run the replay when it is its turn, and call `then` in the language of the person who started
        it."""
        if language is not None:
            activate(language)
        is_through = False
        try:
            async with (self.visitors if play.network else self.members).acquire(play.network):
                try:
                    await play.run()
                except CannotPlay as error:
                    play.refusal = str(error)
            async with ThreadSensitiveContext():  # its own thread: others wait in theirs for this replay
                await then(play)
            is_through = True
        finally:
            if not is_through and not play.refusal:  # a database error or a bug
                play.refusal = _(NOT_WRITTEN)
            play.cluster = None  # frees a megabyte each
            play.ended = time.monotonic()

    async def wait(self, play: Play, patience: float | None = PLAY_PATIENCE) -> None:
        """Return when the replay has ended, or after `patience` seconds."""
        task = self._tasks.get(play.id)
        if task is not None:
            await asyncio.wait([task], timeout=patience)

    def of(self, play_id: UUID, owner: str | None) -> Play | None:
        """Return the replay with that ID if it is this person's."""
        play = self.known.get(play_id)
        return play if play is not None and play.owner == owner else None


plays = Plays()
