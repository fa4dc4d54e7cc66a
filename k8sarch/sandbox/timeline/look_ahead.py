"""Finds the next turning point before the learner gets there, so that the clock can slow down in time.

A cluster is a pure function of its tape. So a copy that runs ahead shows exactly what will happen, unless
somebody gives a command.
"""

import time
from collections.abc import Callable
from copy import copy

from k8sarch.cluster import Change, Cluster, WorldSnapshot
from k8sarch.sandbox.checks import Evidence
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.turning_points import COMMAND, Named, stops_in, timed
from k8sarch.sandbox.timeline.branches import Snapshot, Snapshots
from k8sarch.sandbox.timeline.playing import EVENTS_A_CHECK, play
from k8sarch.sandbox.timeline.snapshot_file import restore, take_snapshot
from k8sarch.sandbox.timeline.timeline import Timeline, fold

# From the changes that lie ahead and the cluster after them: when the open part of a task is done, or None
Forecast = Callable[[list[Change], Cluster, Projection], int | None]


class LookAhead:
    """A copy of a cluster that runs ahead, up to the next turning point. Clusters with the same history can
    share it.

    `found` is the instant of the turning point once it is known. Until then, the cluster can run up to
    `clear_until` without missing it. If there is none within LOOK_AHEAD_MAX, the instant that `forecast`
    returns takes its place. Without either, `is_over` is set.

    With `keeps_way`, a cluster that is too slow can take a later state from here: see `state_at`. `changes`
    are those up to there.
    """

    cluster: Cluster
    projection: Projection

    def __init__(
        self,
        timeline: Timeline,
        named: tuple[Named, ...],
        *,
        keeps_way: bool = False,
        forecast: Forecast | None = None,
    ) -> None:
        self.branch = copy(timeline.branch)  # without the commands that somebody gives from now on
        self.named = named
        self.forecast = forecast
        # Keeps the changes for the forecast, within its limits.
        self.ahead = Evidence({}, 0, scope=timeline.projection.scope)
        self.begun = self.clear_until = timeline.now
        self.start: WorldSnapshot | None = take_snapshot(timeline.cluster, timeline.projection)
        rows = timeline.projection.turning_points.rows
        self.known = set(rows)
        coming = (row["at"] for row in timed(rows, named).values() if row["at"] > self.begun)
        self.last = min(coming, default=None)  # a turning point in time
        self.found: int | None = None
        self.is_over = False
        self.keeps_way = keeps_way
        self.snapshots = Snapshots()
        self.changes: tuple[Change, ...] = ()
        self.follower: tuple[Cluster, Projection] | None = None  # see state_at()
        if keeps_way:
            self.snapshots.add(timeline.cluster, self.start)

    @property
    def is_done(self) -> bool:
        return self.found is not None or self.is_over

    def run(self, ends: float) -> None:
        """Continue until the turning point is found, at most up to the deadline `ends`. The first call
        only restores the copy, which takes a whole slice."""
        if self.start is not None:
            self.cluster, self.projection = restore(self.start)
            self.start = None
            return
        if self.is_done:
            return
        has_arrived = False
        until = self.last or self.begun + LOOK_AHEAD_MAX
        while not self.is_done and not has_arrived and time.perf_counter() < ends:
            has_arrived = play(self.cluster, self.branch, until, EVENTS_A_CHECK)
            for change in self.cluster.take_changes():
                self.projection.fold(change)
                if self.forecast is not None:
                    self.ahead.take(change)
            self.found = self._first_new()
            if self.keeps_way and self.snapshots.wants(self.cluster):
                self.snapshots.take(self.cluster, self.projection)
        self.clear_until = max(self.begun, self.cluster.now - 1)  # more can happen at its last instant
        if has_arrived and self.found is None:
            self.found = self.last
            if self.found is None and self.forecast is not None:
                self.found = self.forecast(self.ahead.changes, self.cluster, self.projection)
            self.is_over = self.found is None
        if self.is_done:
            self.changes = self.cluster.world.journal.recent() if self.keeps_way else ()
            self.cluster.dispose()

    def state_at(self, at: int, ends: float) -> Snapshot | None:
        """Return the cluster at the instant `at` before the turning point, or None if that takes longer than
        the deadline `ends`: then call it again."""
        snapshot = self.snapshots.best(at)
        assert snapshot is not None, "the way is kept from its beginning"
        if snapshot.at == at:
            return snapshot
        if self.follower is None:
            self.follower = restore(snapshot.world)
            return None
        cluster, projection = self.follower
        has_arrived = False
        while not has_arrived and time.perf_counter() < ends:
            has_arrived = play(cluster, self.branch, at, EVENTS_A_CHECK)
            fold(cluster, projection)
        if has_arrived:
            self.snapshots.take(cluster, projection)
            cluster.dispose()
            self.follower = None
        return None

    def _first_new(self) -> int | None:
        """Return the instant of the first turning point since the last call, or None."""
        rows = self.projection.turning_points.rows
        new = rows.keys() - self.known
        if not new:
            return None
        self.known.update(rows)
        stops = (rows[number] for number in new & stops_in(rows, self.named).keys())
        return min(
            (row["at"] for row in stops if row["at"] > self.begun and row["event"] != COMMAND), default=None
        )
