"""Finds the next turning point before the learner gets there, so that the clock can slow down in time.

A cluster is a pure function of its tape. So a copy that runs ahead shows exactly what will happen, unless
somebody gives a command. The copy records its way, so that the sandbox need not compute it again.
"""

import time
from collections.abc import Callable, Iterator
from copy import copy
from dataclasses import dataclass

from k8sarch.cluster import Change, Cluster, Tape, WorldSnapshot, cost
from k8sarch.sandbox.checks import Evidence
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX, SHARED_STRETCH_SNAPSHOT_FROM, SLOW_MOTION_SPAN
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.turning_points import COMMAND, Named, stops_in, timed_stops
from k8sarch.sandbox.timeline.branches import Branch, Snapshots
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK, play, play_in_steps
from k8sarch.sandbox.timeline.snapshot_file import restore, take_snapshot
from k8sarch.sandbox.timeline.stretch import Sampler, Stretch
from k8sarch.sandbox.timeline.timeline import Timeline


@dataclass(frozen=True, slots=True)
class Forecast:
    """From the changes that lie ahead and the cluster after them, `when_done` returns the instant at which
    the open part of a task is done, or None. The lesson expects nothing after the instant `expected_by`."""

    when_done: Callable[[list[Change], Cluster, Projection], int | None]
    expected_by: int


@dataclass(frozen=True, slots=True)
class Spare:
    """The copy that has found a turning point. The next look-ahead continues with it if it starts from the
    same `origin`. `changes` are those by which the copy has passed the turning point."""

    origin: tuple[Tape, int, tuple[Named, ...]]
    cluster: Cluster
    projection: Projection
    changes: list[Change]


class LookAhead:
    """A copy of a cluster that runs ahead, up to the next turning point. Clusters with the same history can
    share it.

    `found` is the instant of the turning point once it is known. Until then, the cluster can run up to
    `clear_until` without missing it. If none has come when the `forecast` expects it, the instant at which
    the task is done takes its place. Without either within LOOK_AHEAD_MAX, `is_over` is set.

    With a `sampler`, the way is recorded in `stretch`, unless that becomes too large.
    """

    def __init__(
        self,
        timeline: Timeline,
        named: tuple[Named, ...],
        *,
        sampler: Sampler | None = None,
        forecast: Forecast | None = None,
        spare: Spare | None = None,
    ) -> None:
        cluster, snapshots = timeline.cluster, timeline.branch.snapshots
        self.branch = copy(timeline.branch)  # without the commands that somebody gives from now on
        self.named = named
        self.forecast = forecast
        # Keeps the changes for the forecast, within its limits.
        self.evidence = Evidence({}, 0, scope=timeline.projection.scope)
        self.begun = self.clear_until = cluster.now
        self.after = cluster.world.journal.count
        rows = timeline.projection.turning_points.rows
        self.known = set(rows)
        coming = (row["at"] for row in timed_stops(rows, named).values() if row["at"] > self.begun)
        self.last = min(coming, default=None)  # a turning point in time
        self._until = self.last or self.begun + LOOK_AHEAD_MAX
        if forecast is not None and self.last is None:
            self._until = min(self._until, forecast.expected_by)
        self.found: int | None = None
        self.is_over = False
        self.is_shared = False
        self.has_failed = False  # the copy may be in the middle of an event
        self.copy: tuple[Cluster, Projection] | None = None
        self._start: tuple[WorldSnapshot, tuple[Change, ...]] | None = None  # until the copy is restored
        self._finishing: Iterator[None] = iter(())

        if spare is not None and spare.origin == (timeline.tape, cluster.now, named):
            self.copy, passed = (spare.cluster, spare.projection), spare.changes
        else:
            world, passed = take_snapshot(cluster, timeline.projection), []
            self._start = world, cluster.world.journal.recent()
            if snapshots.wants(cluster):
                snapshots.add(cluster, world)
        self.stretch = Stretch(cluster, snapshots.best(cluster.now), sampler) if sampler else None
        self._note(passed)
        self._candidate = self._find_new_turning_point(self.copy[1]) if self.copy else None

    def run(self, ends: float) -> None:
        """Continue until the turning point is found, at most up to the deadline `ends`. Restoring the copy
        takes a whole call. After an exception, `has_failed` stays set."""
        self.has_failed = True
        self._run(ends)
        self.has_failed = False

    def _run(self, deadline: float) -> None:
        if self._start is not None:
            world, recent = self._start
            cluster, projection = restore(world)
            cluster.world.journal.recall(recent)
            self.copy, self._start = (cluster, projection), None
            return
        if self._candidate is None and not self.is_over:
            self._search(deadline)
        for _ in self._finishing:
            if time.perf_counter() >= deadline:
                return
        self.found = self._candidate

    def take_spare(self, timeline: Timeline) -> Spare | None:
        """Hand the copy over to the first timeline that has arrived at the turning point."""
        if self.copy is None or self.stretch is None:
            return None
        (cluster, projection), self.copy = self.copy, None
        passed = self.stretch.between(timeline.number, cluster.world.journal.count)
        return Spare((timeline.tape, timeline.now, self.named), cluster, projection, passed)

    def _search(self, deadline: float) -> None:
        assert self.copy is not None, "the copy is kept until the search has ended"
        cluster, projection = self.copy
        stop_at, has_arrived = None, False
        while stop_at is None and not has_arrived and time.perf_counter() < deadline:
            has_arrived = self._step(cluster, projection, self._until)
            stop_at = self._find_new_turning_point(projection)
        if stop_at is None and has_arrived:
            stop_at = self.last
        # More can happen at the last instant of the copy.
        self.clear_until = max(self.begun, (cluster.now if stop_at is None else stop_at) - 1)
        if stop_at is None and has_arrived:
            stop_at = self._fall_back_to_forecast(cluster, projection)
        elif stop_at is not None and self.stretch is None:
            self.copy = None
        elif (
            stop_at is not None
            and self.stretch
            and self.is_shared
            and stop_at - self.begun >= SHARED_STRETCH_SNAPSHOT_FROM
        ):
            self._finishing = _add_snapshot_in_steps(
                self.stretch.snapshots, self.branch, stop_at - SLOW_MOTION_SPAN
            )
        self._candidate = stop_at

    def _fall_back_to_forecast(self, cluster: Cluster, projection: Projection) -> int | None:
        """Return the instant of the forecast. If there is none, extend the search or end it."""
        forecast, last = self.forecast, self.begun + LOOK_AHEAD_MAX
        stop_at = forecast.when_done(self.evidence.changes, cluster, projection) if forecast else None
        if stop_at is None and self._until < last:
            self._until, self.stretch = last, None  # a recording would probably go unused
        else:
            self.is_over, self.copy = stop_at is None, None
        return stop_at

    def _step(self, cluster: Cluster, projection: Projection, until: int) -> bool:
        """Run and record a few events. Returns whether the copy has reached the instant `until`."""
        stretch, before = self.stretch, cost.meter.spent
        stop = until if stretch is None else min(until, stretch.sample_due)
        has_stopped = play(cluster, self.branch, stop, 4 * EVENTS_PER_CHECK)
        spent, changes = cost.meter.spent - before, cluster.take_changes()
        for change in changes:
            projection.fold(change)
        self._note(changes)
        if stretch is not None:
            stretch.cost += spent
            if stretch.is_too_large:
                self.stretch = None
            elif has_stopped and stop < until:
                stretch.take_sample(cluster, projection)
            elif stretch.snapshots.wants(cluster):
                stretch.take_snapshot(cluster, projection)
        return has_stopped and stop == until

    def _note(self, changes: list[Change]) -> None:
        for change in changes:
            if change.number > self.after:  # a spare may not have finished the instant of its turning point
                if self.forecast is not None:
                    self.evidence.take(change)
                if self.stretch is not None:
                    self.stretch.add(change)

    def _find_new_turning_point(self, projection: Projection) -> int | None:
        """Return the instant of the first turning point since the last call, or None."""
        rows = projection.turning_points.rows
        new = rows.keys() - self.known
        if not new:
            return None
        self.known.update(rows)
        stops = (rows[number] for number in new & stops_in(rows, self.named).keys())
        return min(
            (row["at"] for row in stops if row["at"] > self.begun and row["event"] != COMMAND), default=None
        )


def _add_snapshot_in_steps(snapshots: Snapshots, branch: Branch, at: int) -> Iterator[None]:
    """Add a snapshot of the instant `at`, in steps. Otherwise each cluster that shares the look-ahead would
    compute the way from the last snapshot to there."""
    snapshot = snapshots.best(at)
    if snapshot is not None:
        yield
        cluster, projection = restore(snapshot.world)
        yield from play_in_steps(cluster, projection, branch, at)
        snapshots.take(cluster, projection)
