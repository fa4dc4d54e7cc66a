"""Takes a sandbox to its next turning point, on a way that is computed once.

A look-ahead finds the turning point and records the stretch up to it. The sandbox plays that recording, and
then takes its cluster from the snapshot at the end. Whatever needs the cluster earlier gets it from the
nearest snapshot; see `Timeline.catch_up`.

Sandboxes with the same history share a look-ahead while it runs. The stretches of lessons and of the home
page are also cached, so that most learners only play them.
"""

import time
from uuid import UUID
from weakref import WeakValueDictionary

from k8sarch.cluster import Cluster
from k8sarch.sandbox.engine.core.guard import call_ignoring_bugs
from k8sarch.sandbox.engine.core.playback import Approach
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.projection.samples import Sampler
from k8sarch.sandbox.storage.cache import Cache, make_key
from k8sarch.sandbox.timeline.look_ahead import LookAhead, Recorder
from k8sarch.sandbox.timeline.stretch import Player, Stretch


def identify_history(cluster: Cluster) -> tuple[object, ...]:
    """Return what decides the future of a cluster. The digest covers all its commands."""
    return cluster.spec.plain(), cluster.digest, cluster.now


class Stretches:
    """Finds the stretch that lies ahead of a sandbox: in the cache, or with a look-ahead."""

    def __init__(self, cache: Cache | None) -> None:
        self._cache = cache
        self._running: WeakValueDictionary[UUID, LookAhead] = WeakValueDictionary()

    def look_ahead(self, sandbox: Sandbox, deadline: float) -> None:
        """Look for the end of the approach until the deadline. The first call may take a whole slice."""
        approach = sandbox.playback.approach
        assert approach is not None, "no turning point is approached"
        ahead = approach.look_ahead
        if ahead is None or ahead.has_failed:  # in the step of another sandbox
            self._begin(sandbox, approach)
            return
        ahead.run(deadline)
        if ahead.stretch is None:
            return
        if self._cache and approach.cache_key and self._running.pop(approach.cache_key, None):
            for snapshot in ahead.stretch.snapshots.kept:
                snapshot.is_shared = True
            self._cache.put(approach.cache_key, ahead.stretch, ahead.stretch.size, is_personal=False)
        _follow(sandbox, approach, ahead.stretch)

    def _begin(self, sandbox: Sandbox, approach: Approach) -> None:
        """Take the stretch from the cache, or else join or start a look-ahead."""
        sandbox.absorb()
        timeline, stops = sandbox.timeline, sandbox.turning_points
        if sandbox.is_past:  # commands that are already on the tape follow
            approach.look_ahead = LookAhead(Recorder(timeline, stops))
            return
        cluster, task = sandbox.cluster, sandbox.task
        command_due = task.find_next_command_instant(cluster, sandbox.projection) if task else None
        if task is not None and task.judge.is_passed:
            task = None
        open_parts = task and (task.asked.parts, task.judge.done)
        shown = sandbox.output.scenes, sandbox.hides
        key = make_key(identify_history(cluster), stops, open_parts, command_due, shown)
        if self._cache is not None and sandbox.is_shared:
            approach.cache_key = key
            if (stretch := self._cache.get(key)) is not None:
                _follow(sandbox, approach, stretch)
                return
        approach.look_ahead = self._running.get(key)
        if approach.look_ahead is None or approach.look_ahead.has_failed:
            recorder = Recorder(
                timeline,
                stops,
                sampler=_create_sampler(sandbox),
                forecast=task.forecast(cluster) if task is not None else None,
                command_due=command_due,
            )
            approach.look_ahead = self._running[key] = LookAhead(recorder)


def _create_sampler(sandbox: Sandbox) -> Sampler:
    return Sampler(sandbox.output.scenes, sandbox.output.timers, call_ignoring_bugs, hides=sandbox.hides)


def _follow(sandbox: Sandbox, approach: Approach, stretch: Stretch) -> None:
    """Let the clock run to the end of the stretch, or stop it if there is none."""
    playback, approach.look_ahead = sandbox.playback, None
    # A forecast comes last, so the clock may have passed it.
    if stretch.end is not None and stretch.end >= sandbox.now:
        approach.stretch, playback.target = stretch, min(playback.target, stretch.end)
        approach.seconds = 0 if stretch.is_jump else approach.seconds
        return
    sandbox.absorb()  # the part may have been done since the last frame
    # A part that will not be done by itself says so when it is overdue, so the clock runs until then.
    task = None if sandbox.is_past else sandbox.task
    due = task.due(sandbox.cluster, sandbox.projection) if task is not None else None
    if due is not None:
        playback.run_until(due, pauses=True)
        return
    playback.give_up(sandbox.now)
    if sandbox.is_stepped and sandbox.output.kubectl:  # a command has yet to print its output
        playback.let_answer(sandbox.now)


def _find_playable_stretch(sandbox: Sandbox) -> Stretch | None:
    """Return the stretch that the sandbox is on, if its recording has everything that is needed now."""
    playback, approach, output = sandbox.playback, sandbox.playback.approach, sandbox.output
    if approach is None or approach.stretch is None or playback.is_paused:
        return None
    if output.messages or sandbox.client_api or sandbox.timeline.comparison:
        return None
    samples = approach.stretch.samples
    return approach.stretch if samples and samples[-1].fits(output.scenes, sandbox.hides) else None


def start_playing(sandbox: Sandbox) -> bool:
    """Play the recording from here on, if that saves work. Returns whether playing has started."""
    stretch, cluster = _find_playable_stretch(sandbox), sandbox.cluster
    if stretch is None or stretch.end is None or stretch.shortcut(cluster, stretch.end) is None:
        return False
    sandbox.absorb()
    sample = stretch.samples[0]
    if sample.at != cluster.now:
        sample = _create_sampler(sandbox).take(cluster, sandbox.projection)
    sandbox.output.timers.detach()
    sandbox.timeline.play(Player(stretch, cluster.now, cluster.world.journal.count, sample))
    return True


def must_catch_up(sandbox: Sandbox) -> bool:
    """Whether the sandbox has played a recording, and needs its cluster again."""
    player = sandbox.timeline.player
    return player is not None and (player.is_finished or _find_playable_stretch(sandbox) is None)


def play(sandbox: Sandbox, deadline: float) -> None:
    """Run the clock through the recording, until the deadline."""
    player, wire = sandbox.timeline.player, sandbox.timeline.computed.world.wire
    assert player is not None, "see start_playing"
    target = max(sandbox.playback.target, player.now)
    while True:
        changes, messages = player.play(target)
        for change in changes:
            sandbox.projection.fold(change)
            sandbox.note(change)
        if wire is not None:
            wire += messages
        if player.now >= target or time.perf_counter() >= deadline:
            return
