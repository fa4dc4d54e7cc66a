"""Owns the sandboxes in memory and runs their clocks in fair slices. No database, no event loop."""

import gc
import logging
import time
from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import suppress
from itertools import groupby, takewhile
from math import ceil
from typing import Any, TypeVar
from uuid import UUID

from django.utils.translation import gettext as _

from k8sarch.cluster import (
    Change,
    Cluster,
    ClusterSpec,
    Command,
    CommandError,
    Move,
    Tape,
    TerminalPrinted,
    TerminalWrote,
    cost,
)
from k8sarch.sandbox.checks import Evidence
from k8sarch.sandbox.engine.core import approaches, collector, dormancy, frames
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from k8sarch.sandbox.engine.core.cpu_shares import LONG_SLICE, Account, CpuShares, choose_account
from k8sarch.sandbox.engine.core.guard import NOT_ANSWERED, UNDOING, call_guarded, stop_reason_for
from k8sarch.sandbox.engine.core.playback import Playback
from k8sarch.sandbox.engine.core.sandbox import FRAME_PERIOD, LEFT_BRANCH, QUIET_AFTER, Sandbox
from k8sarch.sandbox.engine.core.tasks import OpenTask, TaskSpec
from k8sarch.sandbox.engine.core.template import Template, identify
from k8sarch.sandbox.limits import ANSWER_COST_MAX, HISTORY_REPLAY_PERIOD
from k8sarch.sandbox.projection import why
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.protocol.messages import BecauseMessage, CausedMessage, ProjectionMessage
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage.cache import Cache
from k8sarch.sandbox.timeline.branches import FIRST, Branch, Snapshot
from k8sarch.sandbox.timeline.playing import (
    EVENTS_PER_CHECK,
    execute_saved,
    play,
    play_in_steps,
    play_through,
)
from k8sarch.sandbox.timeline.snapshots import World, restore, self_disposing
from k8sarch.sandbox.timeline.timeline import LIVE, PAST, Timeline
from k8sarch.sandbox.watchdog import Place, StepFailed, watchdog
from k8sarch.site.admission import Priority, current_client, get_visitor_slowdown

log = logging.getLogger(__name__)

SLICE = 0.005  # real seconds that one sandbox may compute without a break while others wait
TICK_BUDGET = 0.035  # real seconds of computing in one frame period, for all sandboxes together
TICK_WEIGHT = 3  # a priority gets this many times as much of TICK_BUDGET as the next, so that no clock stops
REST_FACTOR = 4  # times the length of a long slice, so one sandbox takes a fifth of a core at most
# A sandbox is busy for BUSY_DURATION real seconds after a long slice. The busy sandboxes of members also rest
# together, for BUSY_REST_FACTOR times the length of the slice. So they never take more than a third of a
# core, however many there are.
BUSY_REST_FACTOR = 2
BUSY_DURATION = 60.0

# Clusters that run in every tick; if there are more, the quiet ones take turns. A turn costs as much as a
# third of a second of a quiet cluster, because the processor's caches have none of its data.
CROWD_SIZE = 10
# The most ticks between two turns of a quiet cluster in a crowd or a failover. This is usually one second.
QUIET_TURN_MAX = 20
FAST_FRAME_MAX = 4  # in a crowd, a fast cluster gets a frame at least every fourth tick
QUIET_CHECK_TURNS = 4  # in a crowd, the timers and the task of a quiet cluster are checked every fourth turn

SNAPSHOTS_BYTES_MAX = 256 * 1024 * 1024  # all snapshots in the memory of this process
TEMPLATES_KEPT = 24  # warmed-up clusters kept for cloning, one for each spec
# Recorded changes in all of them together: about 100 MB. Most have a few hundred, but the cluster of an
# uploaded tape can have thousands.
TEMPLATES_CHANGES = 30_000

# After a restart: microseconds to run at most, up to the last change that a page has shown.
CATCH_UP_MAX = 600_000_000
# CPU seconds that catching up may take; not real seconds, as the machine may be busy.
CATCH_UP_CPU_SECONDS_MAX = 0.25

Result = TypeVar("Result")
UNFOLDED_MAX = 100  # changes that wait for the next frame; each takes up to a millisecond there
EVENTS_PER_FOLD = 4_000  # so few that the journal cannot overflow between two folds


class Worker:
    """All sandboxes of this process.

    `now` and `deadline` are the real clock of `time.perf_counter`. `at`, `until` and `position` are instants
    of a cluster, in microseconds.
    """

    def __init__(self, cache: Cache | None = None) -> None:
        gc.set_threshold(*GC_THRESHOLDS)
        self.sandboxes: dict[UUID, Sandbox] = {}
        self.cpu = CpuShares()
        self.slice_count = 0
        self.tick_count = 0
        self.is_failing_over = False  # see `Failover.is_under_way`
        self.ticks_per_quiet_turn = 1  # every quiet sandbox has a turn once in so many ticks
        self._busy_rest_until = 0.0  # real clock; after a long slice all busy sandboxes of members rest
        self.templates: dict[UUID, Template] = {}  # the one used last is the last
        self._cache = cache
        self.stretches = approaches.Stretches(cache)

    # Opening and closing

    def open(self, *arguments: Any, since: int | None = None, **options: Any) -> Sandbox:
        """Open a sandbox without a pause; see `open_in_steps` and `add`."""
        steps = self.open_in_steps(*arguments, **options)
        while True:
            try:
                next(steps)
            except StopIteration as stop:
                return self.add(stop.value, since)

    def open_in_steps(
        self,
        sandbox_id: UUID,
        tape: Tape,
        position: int,
        checkpoint: tuple[Cluster, Projection, World] | None = None,
        speed: float = 1,
        *,
        is_paused: bool = False,
        branches: dict[str, Branch] | None = None,
        letter: str = FIRST,
    ) -> Generator[None, None, Sandbox]:
        """Replay a sandbox in steps of some milliseconds, and return it. It starts from the checkpoint, or
        from the beginning of its tape, and is played up to `position`. `branches` are all its branches, and
        `letter` the one that is shown; without them `tape` is the only one. Raises StepFailed."""
        branches = branches or {FIRST: Branch(FIRST, tape)}
        branch = branches[letter]
        spec, account = branch.tape.spec, choose_account(current_client.get(), sandbox_id)
        last_command_at = branch.tape.lines[-1][0] if branch.tape.lines else 0
        branch.end = max(branch.end, position, last_command_at)
        is_past = position < branch.end
        if not is_past:
            branch.end = position = max(position, spec.arrival)
        template = yield from self.warm_up_in_steps(sandbox_id, spec)
        for any_branch in branches.values():
            any_branch.snapshots = template.snapshots_for(any_branch)
        if checkpoint is None:
            start = Place(sandbox_id, letter, commands=0, at=0)
            cluster, projection = self.run_step(
                account, start, self._create_start_state, branch, position, template
            )
        else:
            cluster, projection, world = checkpoint
            branch.snapshots.add(self_disposing(cluster), world)
        timeline = Timeline(branch, cluster, projection, branches, PAST if is_past else LIVE)
        has_just_arrived = not is_past and position == spec.arrival
        is_paused = is_paused or (spec.waits_for_learner and has_just_arrived)
        playback = Playback(position, speed, is_paused)
        sandbox = Sandbox(sandbox_id, timeline, playback)
        steps = play_in_steps(cluster, projection, branch, position)
        has_arrived: bool | None = False
        while not has_arrived:
            has_arrived = self.run_sandbox_step(sandbox, lambda: next(steps, True))
            yield
        return sandbox

    def add(self, sandbox: Sandbox, since: int | None = None) -> Sandbox:
        """Let a sandbox from `open_in_steps` run. It is first played up to the change `since`, which a page
        has shown already. Raises StepFailed."""
        if since is not None and not sandbox.is_past:
            self.run_sandbox_step(sandbox, self._run_to_change, sandbox, since)
        sandbox.playback.jump(sandbox.now)
        sandbox.projection.take_patch()
        self.sandboxes[sandbox.id] = sandbox
        return sandbox

    @staticmethod
    def _run_to_change(sandbox: Sandbox, since: int) -> None:
        """Run up to the change `since`, within limits, because any page can send that number."""
        cluster = sandbox.cluster
        until = cluster.now + CATCH_UP_MAX
        cpu_limit = time.thread_time() + CATCH_UP_CPU_SECONDS_MAX
        while cluster.world.journal.count < since and cluster.now < until and time.thread_time() < cpu_limit:
            cluster.run(until, events_max=1)
            sandbox.absorb()

    def get_template(self, spec: ClusterSpec) -> Template:
        """Return the template of that spec. It may not be ready yet; see `warm_up_in_steps`."""
        key = identify(spec)
        template = self.templates.pop(key, None) or (self._cache and self._cache.get(key)) or Template(spec)
        self.templates[key] = template  # the last one is the latest used
        changes = sum(len(template.changes) for template in self.templates.values())
        for oldest in list(self.templates)[:-1]:
            if len(self.templates) <= TEMPLATES_KEPT and changes <= TEMPLATES_CHANGES:
                break
            changes -= len(self.templates.pop(oldest).changes)
        return template

    def warm_up_in_steps(self, sandbox_id: UUID, spec: ClusterSpec) -> Generator[None, None, Template]:
        """Prepare the template of that spec for a sandbox, in steps of some milliseconds, and return it."""
        template = self.get_template(spec)
        while not template.is_ready:
            start = Place(sandbox_id, FIRST, commands=0, at=0)
            self.run_step(choose_account(current_client.get(), sandbox_id), start, template.warm_up)
            yield
        return template

    def _create_start_state(
        self, branch: Branch, at: int, template: Template | None = None
    ) -> tuple[Cluster, Projection]:
        """Return the cluster from which a branch without a snapshot before the instant `at` is replayed: a
        clone of its template, or a new one."""
        snapshot = template.snapshots_for(branch).best(at) if template is not None else None
        if template is None or snapshot is None:
            cluster = self_disposing(Cluster(branch.tape.spec))
            projection = create_projection(cluster)
            play_through(cluster, projection, Branch(FIRST, Tape(branch.tape.spec)), 0)
            return cluster, projection
        with collector.disabled():
            cluster, projection = restore(snapshot.world)
            collector.freeze()
        cluster.world.journal.recall(template.changes)
        return cluster, projection

    def restore_nearest_snapshot(
        self, sandbox_id: UUID, attempt: int, letter: str, at: int
    ) -> tuple[Cluster, Projection] | None:
        """Restore the last snapshot of a branch before the instant `at`, with the changes that are still
        known. Returns None if the branch is not in memory or has no such snapshot."""
        sandbox = self.sandboxes.get(sandbox_id)
        if sandbox is None or sandbox.attempt != attempt or letter not in sandbox.timeline.branches:
            return None
        branch = sandbox.timeline.branches[letter]
        snapshot = branch.snapshots.best(at)
        if snapshot is None:
            return None
        cluster, projection = restore(snapshot.world)
        sandbox.timeline.recall(branch, cluster)
        return cluster, projection

    @staticmethod
    def run_until(sandbox: Sandbox, until: int) -> None:
        """Run up to the instant `until` without pauses, and bring the projection up to date."""
        while sandbox.cluster.run(until, events_max=EVENTS_PER_FOLD) == EVENTS_PER_FOLD:
            sandbox.absorb()
        sandbox.absorb()

    def close(self, sandbox_id: UUID) -> Sandbox | None:
        """Remove a sandbox from memory and return it."""
        return self.sandboxes.pop(sandbox_id, None)

    # Commands and questions

    def execute(self, sandbox: Sandbox, command: Command, request_id: str = "") -> int:
        """Carry out a command that is already saved, and return the number of its change."""
        assert not sandbox.is_past, "the past does not change: fork a branch first"
        branch, cluster = sandbox.branch, sandbox.cluster
        branch.note_digest(cluster)
        sandbox.differs = None
        number = execute_saved(cluster, branch, command)
        if request_id:
            sandbox.output.kubectl[number] = request_id
        branch.tape = branch.tape.with_line(cluster.now, command.line())
        branch.end = cluster.now
        if len(branch.tape.lines) == branch.own_from + 1:  # a branch is named after its first command
            sandbox.output.notices.append(frames.describe_branches(sandbox))
        sandbox.acted_at = time.perf_counter()
        sandbox.absorb()
        sandbox.playback.start_again(cluster.now)
        if number in sandbox.output.kubectl and is_read_only(command.line()):  # it still runs
            sandbox.playback.let_answer(cluster.now)
        elif isinstance(command, Move):
            sandbox.playback.run_to_turn(cluster.now)
        return number

    def settle(self, sandbox: Sandbox, until: int = 0) -> bool:
        """Process events that are due now, or by the instant `until`, for one slice. Returns whether all of
        them are processed."""
        cluster, deadline = sandbox.cluster, time.perf_counter() + SLICE
        while cluster.run(max(cluster.now, until), events_max=1):
            if time.perf_counter() >= deadline:
                sandbox.absorb()
                return False
        sandbox.absorb()
        return True

    def step_past_output(self, sandbox: Sandbox) -> None:
        """Move a paused clock by a microsecond if something was printed at this instant. Otherwise the next
        command could print at the same instant, and the parts of a task compare instants. In a lesson it
        always moves, so that Back and Undo can show a step without its command."""
        cluster, playback = sandbox.cluster, sandbox.playback
        if not playback.is_paused or sandbox.is_past:
            return
        changes = takewhile(lambda change: change.at == cluster.now, cluster.world.journal.backwards())
        has_printed = any(isinstance(change.fact, TerminalPrinted | TerminalWrote) for change in changes)
        if has_printed or sandbox.is_stepped:
            cluster.run(cluster.now + 1, events_max=1)

    def watch_task(self, sandbox: Sandbox, asked: TaskSpec) -> OpenTask:
        """Judge a task from now on. The whole tape so far is evidence."""
        sandbox.task = OpenTask(asked, Evidence.opening(sandbox.cluster, sandbox.projection))
        sandbox.turning_points, sandbox.offered = asked.turning_points, asked.offered
        sandbox.wait_for_first_command()
        return sandbox.task

    def build_chain_cards(self, sandbox_id: UUID, seed: str) -> list[dict[str, Any]] | None:
        """Return the cards for the question about causes of the open task, or None if there is no chain."""
        sandbox = self.sandboxes.get(sandbox_id)
        if sandbox is None or sandbox.task is None:
            return None
        with suppress(RequestError):
            return self.answer(sandbox, sandbox.task.cards, sandbox.cluster, sandbox.projection, seed)
        return None

    def explain_state(self, sandbox: Sandbox, of: str, history: why.History | None = None) -> BecauseMessage:
        """Explain the state of something at the instant that is shown. Changes that the journal no longer
        has come from `history`."""
        return why.explain_state(sandbox.cluster, sandbox.projection, of, history, hides=sandbox.hides)

    def reserve_replay(self, sandbox: Sandbox) -> bool:
        """Whether history may be replayed for this sandbox now. If so, the next time is HISTORY_REPLAY_PERIOD
        later."""
        now = time.perf_counter()
        if now - sandbox.replayed_at < HISTORY_REPLAY_PERIOD or self.is_resting(sandbox):
            return False
        sandbox.replayed_at = now
        return True

    def replay(self, sandbox: Sandbox, first: int, last: int) -> Iterator[list[Change]]:
        """Replay the changes `first` to `last` in steps of about a millisecond. This takes some tenths of a
        second. Raises RequestError."""
        steps = sandbox.timeline.history(first, last, lambda: self._create_start_state(sandbox.branch, 0))
        while True:
            changes = self.answer(sandbox, lambda: next(steps, None), charged_from=LONG_SLICE)
            if changes is None:
                return
            yield changes

    def list_consequences(self, sandbox: Sandbox, of: str) -> CausedMessage:
        return why.list_consequences(sandbox.cluster, sandbox.projection, of, hides=sandbox.hides)

    # Timeline

    def seek(self, sandbox: Sandbox, at: int, letter: str | None = None) -> None:
        """Start a seek to the instant `at` of a branch, at most to its end. It takes one or more ticks."""
        timeline = sandbox.timeline
        branch = timeline.branches[letter] if letter else timeline.destination
        self.run_guarded(sandbox, self._start_seek, sandbox, branch, at)

    def _start_seek(self, sandbox: Sandbox, branch: Branch, at: int) -> None:
        if not sandbox.is_past:
            sandbox.absorb()  # the next changes belong to another history
        if branch is not sandbox.branch:
            sandbox.abandon_lines(_(LEFT_BRANCH))
        sandbox.output.timers.cluster = sandbox.cluster  # so that they notice when it is replaced
        sandbox.playback.jump(sandbox.now)
        if sandbox.timeline.depart(branch, at):
            self._finish_seek(sandbox)

    @staticmethod
    def _finish_seek(sandbox: Sandbox) -> None:
        """Continue the clock and the evidence from the instant that is shown now."""
        sandbox.playback.jump(sandbox.now)
        if sandbox.task is not None:
            sandbox.task.begin_again(sandbox.cluster.world.journal.recent())

    def compare(self, sandbox: Sandbox, branch: Branch | None) -> None:
        """Show `branch` beside the current one; None ends the comparison."""
        timeline = sandbox.timeline
        timeline.end_comparison()
        if branch is None:
            sandbox.output.notices.append(frames.describe_comparison(sandbox))
        else:
            now = sandbox.now
            self.run_guarded(sandbox, timeline.compare, branch, lambda: self._create_start_state(branch, now))

    # Time

    def tick(self, real_seconds: float, budget: float = TICK_BUDGET) -> dict[UUID, frames.Update]:
        """Let real time pass for all sandboxes without pauses; returns the new frames."""
        return dict(filter(None, self.tick_in_steps(real_seconds, budget)))

    def tick_in_steps(
        self, real_seconds: float, budget: float = TICK_BUDGET
    ) -> Iterator[tuple[UUID, frames.Update] | None]:
        """Let real time pass for all sandboxes, in pieces of some milliseconds. Yields the new frames, and
        None where other work may run; sandboxes may be changed or closed there. `budget`: real seconds in
        which their clocks may run."""
        now = time.perf_counter()
        turns = self.choose_sandboxes_to_run(real_seconds, now)
        for sandbox in turns:
            sandbox.playback.grant(sandbox.now, sandbox.waited, is_moving=sandbox.is_moving)
            sandbox.waited = 0.0
            dormancy.wake_if_changed(sandbox)
        awake = [sandbox for sandbox in turns if not sandbox.is_dormant]
        # Decided now, or a neighbour in the network could use up the budget before each frame.
        ready = [sandbox for sandbox in awake if sandbox.stopped or not self.is_resting(sandbox)]
        ready.sort(key=lambda sandbox: sandbox.client.priority)
        yield from self.run_in_slices(ready, budget)
        yield from self._take_updates(ready, now)

    def _take_updates(
        self, sandboxes: list[Sandbox], now: float
    ) -> Iterator[tuple[UUID, frames.Update] | None]:
        """Yield the frames of these sandboxes, and None where other work may run."""
        since_pause = 0.0
        for sandbox in sandboxes:
            if not self.is_open(sandbox) or (
                self.ticks_per_quiet_turn > 1 and not self._is_frame_due(sandbox, now)
            ):
                continue
            begun = time.perf_counter()
            frame = None
            if (begun < sandbox.rests_until or approaches.must_catch_up(sandbox)) and not sandbox.stopped:
                continue
            if sandbox.timeline.has_jumped or (sandbox.viewers and sandbox.timeline.seek is None):
                frame = self.take_update(sandbox, now)
                if frame is None:
                    dormancy.note_empty_frame(sandbox, now)
            since_pause += time.perf_counter() - begun
            if frame is not None:
                yield sandbox.id, frame
            if since_pause >= SLICE:
                yield None
                since_pause = 0.0

    def choose_sandboxes_to_run(self, real_seconds: float, now: float) -> list[Sandbox]:
        """Return the sandboxes that run in this tick: all, or in a crowd those that are in use or behind,
        and a share of the quiet ones. Each gets the time that has passed since its last turn."""
        self.tick_count += 1
        moving_count = sum(sandbox.is_moving for sandbox in self.sandboxes.values())
        if self.is_failing_over:
            self.ticks_per_quiet_turn = QUIET_TURN_MAX
        else:
            self.ticks_per_quiet_turn = min(QUIET_TURN_MAX, ceil(moving_count / CROWD_SIZE)) or 1
        turns = []
        for index, sandbox in enumerate(self.sandboxes.values()):
            sandbox.waited += real_seconds
            is_in_use = now - sandbox.acted_at <= QUIET_AFTER
            is_due = (index + self.tick_count) % self.ticks_per_quiet_turn == 0
            if (
                is_due
                or is_in_use
                or not sandbox.is_steady
                or (sandbox.is_behind and not self.is_failing_over)
            ):
                turns.append(sandbox)
        return turns

    def _is_frame_due(self, sandbox: Sandbox, now: float) -> bool:
        """Whether a sandbox that has a turn gets a frame in this tick of a crowd. One that runs fast towards
        a scheduled fault gets few frames, because it would never arrive otherwise."""
        is_changing = bool(sandbox.output.notices) or sandbox.timeline.has_jumped
        is_in_use = now - sandbox.acted_at <= QUIET_AFTER or is_changing
        is_due = (sandbox.id.int + self.tick_count) % min(self.ticks_per_quiet_turn, FAST_FRAME_MAX) == 0
        return is_in_use or is_due or (sandbox.is_steady and not sandbox.is_behind)

    def build_projection(self, sandbox: Sandbox) -> ProjectionMessage:
        """Return the whole projection. If that fails, the sandbox stops, and the projection says so."""
        with suppress(RequestError):
            return self.change(sandbox, frames.build_projection, sandbox)
        return self.answer(sandbox, frames.build_projection, sandbox)

    def take_update(self, sandbox: Sandbox, now: float) -> frames.Update | None:
        """Return its frame, or its projection after a jump. If the sandbox has stopped, its viewers get one
        last frame."""
        if not sandbox.stopped:
            quiet_period = QUIET_CHECK_TURNS * self.ticks_per_quiet_turn * FRAME_PERIOD
            period = quiet_period if sandbox.is_quiet(now) else 0.0
            with suppress(RequestError):
                if sandbox.timeline.has_jumped:
                    return self.change(sandbox, frames.take_projection_after_jump, sandbox)
                return self.change(sandbox, frames.take_frame, sandbox, now, period, charged_from=SLICE)
        if sandbox.is_mute:
            return None
        sandbox.is_mute = True
        return frames.build_empty_frame(sandbox, frames.read_clock_state(sandbox))

    def run_in_slices(self, sandboxes: Iterable[Sandbox], budget: float) -> Iterator[None]:
        """Run sandboxes in turn, slice by slice, until all are done or `budget` real seconds are used up,
        with pauses in between. Each priority gets TICK_WEIGHT times as much as the next if all need more."""
        waiting = [sandbox for sandbox in sandboxes if self.has_work(sandbox)]
        waiting.sort(key=lambda sandbox: sandbox.client.priority)
        groups = groupby(waiting, key=lambda sandbox: sandbox.client.priority)
        turns = {priority: self._take_turns(list(group)) for priority, group in groups}
        spent_on = dict.fromkeys(Priority, 0.0)
        since_pause = spent = 0.0
        while turns:
            priority = min(turns, key=lambda priority: spent_on[priority] * TICK_WEIGHT**priority)
            sandbox = next(turns[priority], None)
            share = budget / get_visitor_slowdown() if priority is Priority.VISITOR else budget
            if sandbox is None or spent_on[priority] > share:
                del turns[priority]
                continue
            self.slice_count += 1
            sandbox.last_turn = self.slice_count
            with collector.disabled():  # the collector runs between two slices
                begun = time.perf_counter()
                self.run_slice(sandbox, begun + min(budget - spent, share, SLICE))
                duration = time.perf_counter() - begun
            spent += duration
            since_pause += duration
            spent_on[priority] += duration
            if since_pause >= SLICE:
                yield
                since_pause = 0.0
            if spent >= budget:
                return

    def _take_turns(self, sandboxes: Iterable[Sandbox]) -> Iterator[Sandbox]:
        """Yield the sandboxes again and again, until they have nothing to do. Accounts take turns, and so do
        the sandboxes of one account. Those that have waited longest come first."""
        by_account: dict[Account, deque[Sandbox]] = {}
        for sandbox in sorted(sandboxes, key=lambda sandbox: sandbox.last_turn):
            by_account.setdefault(sandbox.account, deque()).append(sandbox)
        queues = deque(sorted(by_account.values(), key=lambda queue: queue[-1].last_turn))
        while queues:
            queue = queues.popleft()
            sandbox = queue.popleft()
            if self.has_work(sandbox):  # it may have been changed in a pause
                yield sandbox
                queue.append(sandbox)
            if queue:
                queues.append(queue)

    def is_open(self, sandbox: Sandbox) -> bool:
        return self.sandboxes.get(sandbox.id) is sandbox

    def has_work(self, sandbox: Sandbox) -> bool:
        """Whether it may run and has something left to do."""
        if sandbox.stopped or sandbox.is_held or not self.is_open(sandbox):
            return False
        if self.is_resting(sandbox):
            return False
        if (
            sandbox.timeline.seek is not None
            or sandbox.timeline.comparison_lags
            or approaches.must_catch_up(sandbox)
        ):
            return True
        return sandbox.playback.has_time(sandbox.now) or self._looks_ahead(sandbox)

    @staticmethod
    def _looks_ahead(sandbox: Sandbox) -> bool:
        """Whether it approaches a turning point that is not known yet."""
        approach = sandbox.playback.approach
        return approach is not None and approach.to is None and sandbox.is_moving

    # Steps. Whatever reads a user's text or cluster in the event loop runs in one.

    def run_step(
        self,
        account: Account,
        place: Place,
        function: Callable[..., Result],
        *arguments: Any,
        charged_from: float = LONG_SLICE,
        sandbox: Sandbox | None = None,
    ) -> Result:
        """Call `function`, watched and guarded. Its CPU time is charged to `account` if it is more than
        `charged_from` seconds, and `sandbox` rests after a long step. Raises StepFailed, and the refusals of
        `function`: CommandError, RequestError.

        This runs forty times a second for each sandbox, so it avoids context managers, which take twice as
        long.
        """
        begun, cpu_begun = time.perf_counter(), time.thread_time()
        if not watchdog.begin(*place):
            return call_guarded(function, *arguments)
        try:
            return call_guarded(function, *arguments)
        finally:
            watchdog.end()
            now = time.perf_counter()
            self.cpu.note_step(now - begun)
            # CPU time is never longer than real time, and slow to read.
            if now - begun > charged_from and (cpu_seconds := time.thread_time() - cpu_begun) > charged_from:
                self.cpu.charge(account, cpu_seconds)
                if sandbox is not None and cpu_seconds > LONG_SLICE:
                    sandbox.rests_until = now + REST_FACTOR * cpu_seconds
                    if not sandbox.client.is_visitor:
                        self._busy_rest_until = now + BUSY_REST_FACTOR * cpu_seconds

    def run_sandbox_step(
        self,
        sandbox: Sandbox,
        function: Callable[..., Result],
        *arguments: Any,
        charged_from: float = LONG_SLICE,
    ) -> Result:
        """Call `function` as a step of this sandbox; see `run_step`."""
        place = Place(sandbox.id, sandbox.branch.letter, sandbox.timeline.computed.command_count, sandbox.now)
        return self.run_step(
            sandbox.account, place, function, *arguments, charged_from=charged_from, sandbox=sandbox
        )

    def answer(
        self, sandbox: Sandbox, function: Callable[..., Result], *arguments: Any, charged_from: float = 0.0
    ) -> Result:
        """Call `function`, which only reads the sandbox, as a step. Raises RequestError; the sandbox goes
        on."""
        try:
            return self.run_sandbox_step(sandbox, function, *arguments, charged_from=charged_from)
        except CommandError as error:
            raise RequestError(str(error)) from error
        except StepFailed as error:
            raise RequestError(_(NOT_ANSWERED)) from error

    def answer_within_budget(
        self, sandbox: Sandbox, function: Callable[..., Result], *arguments: Any, charged_from: float = 0.0
    ) -> Result:
        """Like `answer`, and within ANSWER_COST_MAX. `function` must not run a cluster: a budget would change
        its history."""

        def call_within_budget() -> Result:
            try:
                with cost.budget(ANSWER_COST_MAX):
                    return function(*arguments)
            except cost.TooExpensive:
                raise RequestError(_("This is too large to be shown here.")) from None

        return self.answer(sandbox, call_within_budget, charged_from=charged_from)

    def change(
        self, sandbox: Sandbox, function: Callable[..., Result], *arguments: Any, charged_from: float = 0.0
    ) -> Result:
        """Call `function`, which changes the sandbox, as a step. If that fails, the sandbox stops until the
        host has undone the command that is to blame, and this raises RequestError."""
        try:
            return self.run_sandbox_step(sandbox, function, *arguments, charged_from=charged_from)
        except (StepFailed, CommandError) as error:
            log.error("sandbox %s stopped at %s: %r", sandbox.id, sandbox.now, error)
            place = error.place if isinstance(error, StepFailed) else None
            if place is not None and place.commands:
                # If the cluster fails right where an undo has left it, its commands are not the cause.
                has_moved = max(place.at, sandbox.now) > sandbox.branch.forked_at
                sandbox.failed_at = place if has_moved or not sandbox.undone else None
            sandbox.stopped = UNDOING if sandbox.failed_at else stop_reason_for(error)
            sandbox.timeline.abandon_seek()
            sandbox.abandon_lines(_(sandbox.stopped))
            raise RequestError(_(sandbox.stopped)) from error

    def run_guarded(self, sandbox: Sandbox, function: Callable[..., Any], *arguments: Any) -> None:
        """Like `change`, for work that no request waits for."""
        try:  # noqa: SIM105 - see `run_step`
            self.change(sandbox, function, *arguments, charged_from=LONG_SLICE)
        except RequestError:
            pass

    def is_resting(self, sandbox: Sandbox) -> bool:
        """Whether the sandbox has to wait: it had a long slice, shares its rest with other busy sandboxes, or
        its account has no time left."""
        now = time.perf_counter()
        if now < sandbox.rests_until or (now < self._busy_rest_until and self.is_busy(sandbox)):
            return True
        return self.cpu.delay(sandbox.account) > 0

    @staticmethod
    def is_busy(sandbox: Sandbox) -> bool:
        """Whether the sandbox had a long slice lately."""
        return sandbox.rests_until > 0 and time.perf_counter() - sandbox.rests_until < BUSY_DURATION

    def run_slice(self, sandbox: Sandbox, deadline: float) -> None:
        """Run one sandbox until the deadline. Taking a snapshot uses a slice of its own, because
        it is as much work."""
        timeline = sandbox.timeline
        if timeline.seek is not None:
            self.run_guarded(sandbox, self.continue_seek, sandbox, deadline)
        elif approaches.must_catch_up(sandbox):
            self.run_guarded(sandbox, timeline.catch_up, deadline)
        elif timeline.comparison is not None and timeline.comparison_lags:
            branch = timeline.comparison.branch
            self.run_guarded(
                sandbox, timeline.follow, deadline, lambda: self._create_start_state(branch, sandbox.now)
            )
        elif self._looks_ahead(sandbox) and (
            self.slice_count % 2 or not sandbox.playback.has_time(timeline.now)
        ):
            self.run_guarded(sandbox, self.stretches.look_ahead, sandbox, deadline)
        elif self.wants_snapshot(sandbox):
            self.run_guarded(sandbox, self._take_snapshot, sandbox)
        else:
            self.run_guarded(sandbox, self.advance, sandbox, deadline)

    def wants_snapshot(self, sandbox: Sandbox) -> bool:
        approach = sandbox.playback.approach
        if approach is not None and (approach.stretch is None or approach.stretch.snapshots.kept):
            return False  # it gets those of the look-ahead
        return not self.is_failing_over and sandbox.branch.snapshots.wants(sandbox.cluster)

    def continue_seek(self, sandbox: Sandbox, deadline: float) -> None:
        """Continue the seek of a sandbox until the deadline."""
        seek = sandbox.timeline.seek
        assert seek is not None, "there is no seek"
        is_restoring = seek.cluster is None
        with collector.disabled():
            has_arrived = sandbox.timeline.travel(
                deadline, lambda: self._create_start_state(seek.branch, seek.at)
            )
            if is_restoring:  # checking the new objects would take half as long as restoring them
                collector.freeze()
        if has_arrived:
            self._finish_seek(sandbox)

    def _take_snapshot(self, sandbox: Sandbox) -> None:
        sandbox.absorb()
        sandbox.branch.snapshots.take(sandbox.cluster, sandbox.projection)

    def bound_snapshots(self) -> None:
        """Keep the snapshots of all sandboxes within SNAPSHOTS_BYTES_MAX. Unwatched sandboxes lose theirs
        first, then those with the largest snapshots lose every second one."""
        all_snapshots = [
            (sandbox.viewers > 0, branch.snapshots.size(), branch.snapshots)
            for sandbox in self.sandboxes.values()
            for branch in sandbox.timeline.branches.values()
        ]
        distinct = {snapshot for _, _, snapshots in all_snapshots for snapshot in snapshots.kept}
        total = sum(snapshot.world.size for snapshot in distinct)
        for is_watched, size, snapshots in sorted(all_snapshots, key=lambda entry: (entry[0], -entry[1])):
            if total <= SNAPSHOTS_BYTES_MAX:
                return
            snapshots.kept = snapshots.kept[::2] if is_watched else snapshots.kept[:1]
            total -= size - snapshots.size()

    def find_snapshot_to_pack(self) -> Snapshot | None:
        """Return a snapshot that should be compressed, or None."""
        branches = (
            branch for sandbox in self.sandboxes.values() for branch in sandbox.timeline.branches.values()
        )
        return next(filter(None, (branch.snapshots.find_next_to_pack() for branch in branches)), None)

    def advance(self, sandbox: Sandbox, deadline: float) -> None:
        """Run the clock in the branch that is shown, past or live."""
        timeline, playback = sandbox.timeline, sandbox.playback
        stretch = playback.approach.stretch if playback.approach is not None else None
        if stretch is not None:
            timeline.branch.snapshots.adopt(stretch.snapshots, timeline.now)
        if timeline.player is not None or approaches.start_playing(sandbox):
            approaches.play(sandbox, deadline)
            return
        cluster, branch = timeline.cluster, timeline.branch
        has_condition = playback.search is not None and playback.search.condition is not None
        events = 1 if has_condition or self.is_busy(sandbox) else EVENTS_PER_CHECK  # its events may be long
        target = min(playback.target, branch.end) if timeline.is_past else playback.target
        has_arrived = False
        while not has_arrived:
            has_arrived = play(cluster, branch, target, events)
            if has_condition and cluster.world.journal.fresh and sandbox.absorb():
                playback.finish(cluster.now)
                return
            if time.perf_counter() >= deadline:
                break
        if not sandbox.viewers or len(cluster.world.journal.fresh) > UNFOLDED_MAX:
            sandbox.absorb()
        if has_arrived and timeline.is_past and cluster.now >= branch.end:
            sandbox.absorb()  # while it is the past, whose output is not printed again
            timeline.reach_end()
            sandbox.output.notices.append(frames.describe_branches(sandbox))
        elif has_arrived and playback.search is not None:
            if playback.is_search_granted:
                playback.finish(cluster.now)
        elif has_arrived and stretch is not None and cluster.now == stretch.end:
            sandbox.absorb()
            branch.snapshots.adopt(stretch.snapshots, cluster.now + 1)
            playback.pause(cluster.now)
