"""Finds the next turning point before the learner gets there, and records the way.

A cluster is a pure function of its tape. So a copy that runs ahead shows exactly what will happen, unless
somebody gives a command. Only the end tells which part of the way is shown slowly, so that part is run a
second time, and recorded in detail.
"""

import time
from collections.abc import Callable, Generator, Iterator
from copy import copy
from dataclasses import dataclass

from k8sarch.cluster import Change, Cluster, cost
from k8sarch.sandbox.checks import Evidence
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.samples import Sampler
from k8sarch.sandbox.projection.turning_points import COMMAND, Named, stops_in, timed_stops
from k8sarch.sandbox.protocol.requests import APPROACH_SECONDS
from k8sarch.sandbox.timeline.branches import SNAPSHOT_USUAL_BYTES, Snapshot, Snapshots, estimate_work
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK, play, play_in_steps
from k8sarch.sandbox.timeline.snapshots import restore
from k8sarch.sandbox.timeline.stretch import RESTORE_WORK, Stretch, arrival_of
from k8sarch.sandbox.timeline.timeline import Timeline

SLOW_MOTION_SPAN = 1_000_000  # microseconds before a turning point
SHOWN_SPEED_MAX = 10  # cluster seconds a second; nobody could follow a message at a higher speed
FIRST_FORECAST_AFTER = 5_000_000  # microseconds until the first check whether a part of a task is done
# The look-ahead records its way (timeline/stretch.py), up to this size, and up to this many units of the cost
# meter between two snapshots.
STRETCH_BYTES_MAX = 12 * 1024 * 1024
STRETCH_REPLAY_COST_MAX = 150_000
# Samples are at least SAMPLE_SPACING microseconds apart. A long stretch has at least SAMPLES_PER_STRETCH of
# them, so its page is updated about as often as that of a running cluster.
SAMPLE_SPACING = 4_000_000
SAMPLES_PER_STRETCH = 12
SLOW_MOTION_SAMPLES = 6

# Microseconds. A stretch up to this length is played slowly enough to show all its messages.
SLOW_STRETCH_MAX = SHOWN_SPEED_MAX * max(APPROACH_SECONDS) * 1_000_000 + SLOW_MOTION_SPAN
EVENTS_PER_STEP = 4 * EVENTS_PER_CHECK
SHARED_BYTES = 2 * 1024 * 1024  # the objects that the snapshots of a stretch share
MESSAGE_BYTES = 400  # in memory, without the documents that it shares


@dataclass(frozen=True, slots=True)
class Forecast:
    """From the changes that lie ahead and the cluster after them, `when_done` returns the instant at which
    the open part of a task is done, or None. The lesson expects nothing after the instant `expected_by`."""

    when_done: Callable[[list[Change], Cluster, Projection], int | None]
    expected_by: int


class Recorder:
    """Runs a copy of a cluster up to the next of the turning points `named`.

    The way ends at the instant `command_due` at the latest. If no turning point has come when the `forecast`
    expects it, it ends where the task is done. With a `sampler`, the way is recorded. Meanwhile the cluster
    can run up to `clear_until` without passing the end.
    """

    def __init__(
        self,
        timeline: Timeline,
        named: tuple[Named, ...],
        *,
        sampler: Sampler | None = None,
        forecast: Forecast | None = None,
        command_due: int | None = None,
    ) -> None:
        cluster = timeline.cluster
        self.clear_until = cluster.now
        self._branch = copy(timeline.branch)  # without the commands that somebody gives from now on
        self._named, self._sampler, self._forecast = named, sampler, forecast
        self._command_due = command_due
        self._evidence = Evidence(0, scope=timeline.projection.scope)  # the changes, for the forecast
        self._known_rows = set(timeline.projection.turning_points.rows)
        self._recent = cluster.world.journal.recent()
        self._start = Snapshots().take(cluster, timeline.projection)
        self._draft = Stretch(self._start.number, snapshots=Snapshots((self._start,)))
        self._clock_limit = cluster.now + LOOK_AHEAD_MAX
        self._replay_cost = 0  # units of the cost meter since the last snapshot

    def run_in_steps(self) -> Generator[None, None, Stretch]:
        """Return the stretch, after steps of some milliseconds."""
        cluster, projection = self._restore(self._start)
        yield
        end = yield from self._find_end(cluster, projection)
        is_jump = self._command_due is not None and (end is None or end > self._command_due)
        end = self._command_due if is_jump else end
        is_long = estimate_work(cluster) - self._start.work > RESTORE_WORK
        if end is None or end > cluster.now or self._sampler is None or not is_long:
            return Stretch(self._start.number, end, is_jump)
        self._draft.end, self._draft.is_jump = end, is_jump
        yield from self._record_slow_part(self._sampler, end)
        return self._draft

    def _restore(self, snapshot: Snapshot) -> tuple[Cluster, Projection]:
        """Return the cluster of a snapshot on the way, with its recent changes."""
        cluster, projection = restore(snapshot.world)
        cluster.world.journal.recall(
            (*self._recent, *self._draft.between(self._start.number, snapshot.number))
        )
        return cluster, projection

    def _find_end(self, cluster: Cluster, projection: Projection) -> Generator[None, None, int | None]:
        """Return the instant of the next turning point or of the forecast. Returns None if there is none
        within LOOK_AHEAD_MAX, or before the next command is due."""
        begun, forecast = self._start.at, self._forecast
        timed_rows = timed_stops(projection.turning_points.rows, self._named).values()
        timed_stop = min((row["at"] for row in timed_rows if row["at"] > begun), default=None)
        horizon = timed_stop or begun + LOOK_AHEAD_MAX
        horizon = min(horizon, self._command_due or horizon)
        if forecast is None or timed_stop is not None:
            return (yield from self._search(cluster, projection, horizon)) or timed_stop
        # Hold the clock until the first forecast, so that all learners stop at the same instant.
        self._clock_limit = begun
        if end := (yield from self._search(cluster, projection, min(begun + FIRST_FORECAST_AFTER, horizon))):
            return end
        self._clock_limit = forecast.when_done(self._evidence.changes, cluster, projection) or horizon
        for until in (forecast.expected_by, begun + LOOK_AHEAD_MAX):
            end = yield from self._search(cluster, projection, min(until, horizon))
            if end is None and until <= horizon:
                end = forecast.when_done(self._evidence.changes, cluster, projection)
            if end is not None or until >= horizon:
                break
            self._stop_recording()  # probably nothing comes
        return end

    def _search(
        self, cluster: Cluster, projection: Projection, until: int
    ) -> Generator[None, None, int | None]:
        """Run and record up to the next turning point, and return its instant. Returns None at the instant
        `until`."""
        sample_due, has_arrived = cluster.now, False
        while not has_arrived:
            stop = until if self._sampler is None else min(until, sample_due)
            has_stopped = self._step(cluster, projection, stop)
            end = self._find_new_turning_point(projection)
            # More can happen at the last instant of the copy.
            self.clear_until = max(self._start.at, min((end or cluster.now) - 1, self._clock_limit))
            if end is not None:
                # Record the remaining changes of this instant, because the sandbox will run them too.
                while cluster.now == end and not self._step(cluster, projection, end):
                    yield
                return end
            has_arrived = has_stopped and stop == until
            if self._sampler is not None and has_stopped:
                self._take_sample(self._sampler, cluster, projection)
                # The longer the stretch, the faster it is played, and the fewer samples it needs.
                sample_due += max(SAMPLE_SPACING, (cluster.now - self._start.at) // SAMPLES_PER_STRETCH)
            elif self._sampler is not None and self._draft.snapshots.wants(cluster):
                self._take_snapshot(cluster, projection)
            yield
        return None

    def _step(self, cluster: Cluster, projection: Projection, until: int) -> bool:
        """Run and record a few events. Returns whether the copy has reached the instant `until`."""
        draft, spent_before = self._draft, cost.meter.spent
        has_arrived = play(cluster, self._branch, until, EVENTS_PER_STEP)
        self._replay_cost += cost.meter.spent - spent_before
        for change in cluster.take_changes():
            projection.fold(change)
            if self._forecast is not None:
                self._evidence.take(change)
            if self._sampler is not None:
                draft.changes.append(change)
                draft.size += change.size
        # A larger recording would take too much memory, or too long to catch up with.
        if self._sampler is not None and (
            draft.size > STRETCH_BYTES_MAX
            or draft.snapshots.kept[-1].pickled > 2 * SNAPSHOT_USUAL_BYTES
            or self._replay_cost > STRETCH_REPLAY_COST_MAX
        ):
            self._stop_recording()
        return has_arrived

    def _stop_recording(self) -> None:
        self._sampler, self._draft = None, Stretch(self._start.number)

    def _record_slow_part(self, sampler: Sampler, end: int) -> Iterator[None]:
        """Record the slow part again, with messages, frequent samples and a final snapshot."""
        draft, begun = self._draft, self._start.at
        slowly_from = max(begun, end - SLOW_MOTION_SPAN)
        shown_from = begun if end - begun <= SLOW_STRETCH_MAX else slowly_from
        draft.samples = [sample for sample in draft.samples if sample.at < shown_from] or draft.samples[:1]
        sampler.continue_from(draft.samples[-1])
        cluster, projection = self._restore(draft.snapshots.best(shown_from) or self._start)
        yield from play_in_steps(cluster, projection, self._branch, shown_from)
        cluster.world.wire = draft.messages
        instants = (
            *_divide(shown_from, slowly_from, SAMPLES_PER_STRETCH),
            *_divide(slowly_from, end, SLOW_MOTION_SAMPLES),
        )
        for instant in instants:
            yield from play_in_steps(cluster, projection, self._branch, instant)
            self._take_sample(sampler, cluster, projection)
        draft.messages.sort(key=arrival_of)
        draft.size += SHARED_BYTES + MESSAGE_BYTES * len(draft.messages)
        draft.changes = draft.between(draft.after, cluster.world.journal.count)
        draft.snapshots = Snapshots(
            tuple(snapshot for snapshot in draft.snapshots.kept[1:] if snapshot.at < end)
        )
        self._take_snapshot(cluster, projection)

    def _take_sample(self, sampler: Sampler, cluster: Cluster, projection: Projection) -> None:
        self._draft.samples.append(sampler.take(cluster, projection))
        self._draft.size += self._draft.samples[-1].size

    def _take_snapshot(self, cluster: Cluster, projection: Projection) -> None:
        projection.take_patch()
        self._draft.size += self._draft.snapshots.take(cluster, projection).pickled
        self._replay_cost = 0

    def _find_new_turning_point(self, projection: Projection) -> int | None:
        """Return the instant of the first turning point since the last call, or None."""
        rows = projection.turning_points.rows
        new = rows.keys() - self._known_rows
        if not new:
            return None
        self._known_rows.update(rows)
        stops = (rows[number] for number in new & stops_in(rows, self._named).keys())
        return min(
            (row["at"] for row in stops if row["at"] > self._start.at and row["event"] != COMMAND),
            default=None,
        )


class LookAhead:
    """A recorder at work. Sandboxes with the same history take turns to run it. `stretch` is its result."""

    def __init__(self, recorder: Recorder) -> None:
        self.recorder = recorder
        self.stretch: Stretch | None = None
        self.has_failed = False  # an exception has left the recorder unusable
        self._steps = recorder.run_in_steps()

    def run(self, deadline: float) -> None:
        """Continue until `stretch` is there, at most up to the deadline. After an exception, `has_failed`
        stays set."""
        self.has_failed = True
        while self.stretch is None:
            try:
                next(self._steps)
            except StopIteration as stop:
                self.stretch = stop.value
            if time.perf_counter() >= deadline:
                break
        self.has_failed = False


def _divide(start: int, end: int, count: int) -> list[int]:
    """Return up to `count` evenly spaced instants after `start`. The last one is `end`."""
    return sorted({start + (end - start) * part // count for part in range(1, count + 1)} - {start})
