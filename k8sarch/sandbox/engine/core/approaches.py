"""Takes a sandbox to its next turning point, without computing long stretches of history twice.

A look-ahead finds the turning point and records the way. Where the clock runs too fast to show messages, the
sandbox plays that recording, and then takes its cluster from a snapshot in it. It runs the rest of the way
itself, which always includes the last second.
"""

import time
from contextlib import suppress
from weakref import WeakValueDictionary

import orjson

from k8sarch.cluster import Cluster, cost
from k8sarch.explain import SavedObjects
from k8sarch.explain.scenes import Tables
from k8sarch.sandbox.engine.core.guard import Broken, call_guarded
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.shown_messages import SHOWN_SPEED_MAX
from k8sarch.sandbox.limits import ANSWER_COST_MAX, SCENES_SAMPLED, SLOW_MOTION_SPAN
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.samples import Sample, scene_tables
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.protocol.requests import ShowScene
from k8sarch.sandbox.timeline.look_ahead import LookAhead
from k8sarch.sandbox.timeline.stretch import Player, Stretch


class PageSampler:
    """Takes samples of what the pages of a sandbox show now, from a cluster with the same history."""

    def __init__(self, sandbox: Sandbox) -> None:
        self.hides = sandbox.hides
        self.scenes: list[ShowScene] = []
        self.timers = Timers.copy_of(sandbox.output.timers)
        self.add_scenes_of(sandbox)

    def add_scenes_of(self, sandbox: Sandbox) -> None:
        self.scenes = list(dict.fromkeys((*self.scenes, *sandbox.output.scenes)))[:SCENES_SAMPLED]

    def __call__(self, cluster: Cluster, projection: Projection) -> Sample:
        self.timers.look(cluster, projection, self.hides)
        self.timers.detach()
        scenes: dict[ShowScene, Tables] = {}
        with suppress(Broken), cost.budget(ANSWER_COST_MAX):  # a bug in a scene stops no cluster
            call_guarded(self._read_scenes, cluster, projection, scenes)
        self.scenes = list(scenes)
        return Sample(cluster.now, self.hides, Timers.copy_of(self.timers), scenes, SavedObjects(cluster))

    def _read_scenes(self, cluster: Cluster, projection: Projection, scenes: dict[ShowScene, Tables]) -> None:
        with suppress(cost.TooExpensive):
            for request in self.scenes:
                scenes[request] = scene_tables(cluster, projection, request, self.hides)


class LookAheads:
    """The look-aheads of a process. After a fault for a whole class most clusters have the same history, and
    so the same future: these share one."""

    def __init__(self) -> None:
        self._running: WeakValueDictionary[tuple[object, ...], LookAhead] = WeakValueDictionary()
        self._samplers: WeakValueDictionary[tuple[object, ...], PageSampler] = WeakValueDictionary()

    def run(self, sandbox: Sandbox, ends: float) -> None:
        """Look for the next turning point until the deadline `ends`. The first call only creates the
        look-ahead, which may take a whole slice."""
        playback, approach = sandbox.playback, sandbox.playback.approach
        assert approach is not None, "no turning point is approached"
        task = None if sandbox.is_past or approach.is_for_class else sandbox.task
        if sandbox.look_ahead is None or sandbox.look_ahead.has_failed:  # in the step of another sandbox
            sandbox.absorb()
            if task is not None and sandbox.is_stepped:
                approach.last = task.find_next_command_instant(sandbox.cluster, sandbox.projection)
            sandbox.look_ahead = self._begin(sandbox, is_for_class=approach.is_for_class)
            sandbox.spare = None
            return
        ahead = sandbox.look_ahead
        ahead.run(ends)
        approach.to, approach.clear_until = ahead.found, ahead.clear_until
        if approach.last is not None and _is_clear_until(ahead, approach.last):
            sandbox.look_ahead = None
            playback.run_until(approach.last, pauses=True)
            return
        # A forecast comes last, so the clock may have passed it.
        if not ahead.is_over and (ahead.found is None or ahead.found >= sandbox.now):
            return
        sandbox.look_ahead = None
        sandbox.absorb()  # the part may have been done since the last frame
        # A part that will not be done by itself says so when it is overdue, so the clock runs until then.
        due = task.due(sandbox.cluster, sandbox.projection) if task is not None else None
        if due is None:
            playback.give_up(sandbox.now)
            if sandbox.is_stepped and sandbox.output.kubectl:  # a command has yet to print its output
                playback.let_answer(sandbox.now)
        else:
            playback.run_until(due, pauses=True)

    def _begin(self, sandbox: Sandbox, *, is_for_class: bool) -> LookAhead:
        stops, tape = sandbox.turning_points, sandbox.tape
        if sandbox.is_past:  # commands that are already on the tape follow
            return LookAhead(sandbox.timeline, stops)
        history = orjson.dumps(tape.spec.plain()), tape.lines, sandbox.cluster.digest, sandbox.now
        key = (history, stops, sandbox.hides, is_for_class)
        if (ahead := self._running.get(key)) is not None and not ahead.has_failed:
            ahead.is_shared = True
            if (sampler := self._samplers.get(key)) is not None:
                sampler.add_scenes_of(sandbox)
            return ahead
        task = None if is_for_class else sandbox.task  # a class goes from event to event together
        forecast = task.forecast(sandbox.cluster) if task is not None and not task.judge.is_passed else None
        sampler = self._samplers[key] = PageSampler(sandbox)
        ahead = self._running[key] = LookAhead(
            sandbox.timeline, stops, sampler=sampler, forecast=forecast, spare=sandbox.spare
        )
        return ahead


def _is_clear_until(ahead: LookAhead, instant: int) -> bool:
    """Whether it is known that no turning point comes up to that instant."""
    if ahead.found is not None:
        return ahead.found > instant
    return ahead.is_over or ahead.clear_until > instant


def recorded_stretch(sandbox: Sandbox) -> Stretch | None:
    """Return the recording of the way that the sandbox is on, if there is one."""
    ahead = sandbox.look_ahead
    return ahead.stretch if ahead is not None and sandbox.playback.approach is not None else None


def may_play(sandbox: Sandbox) -> bool:
    """Whether a recording has everything that the sandbox needs now. It lacks the messages between
    components."""
    playback, approach = sandbox.playback, sandbox.playback.approach
    if approach is None or approach.to is None or playback.stands or playback.limit is not None:
        return False
    if sandbox.output.messages or sandbox.client_api or sandbox.timeline.comparison:
        return False
    is_fast = not approach.seconds or approach.speed(sandbox.now) > SHOWN_SPEED_MAX
    return is_fast or approach.is_late(sandbox.now)


def start_playing(sandbox: Sandbox) -> bool:
    """Play the recording from here on, if that saves work. Returns whether playing has started.

    It starts at most once in an approach, because a page that polls the cluster would keep interrupting it.
    """
    stretch, approach = recorded_stretch(sandbox), sandbox.playback.approach
    if stretch is None or approach is None or approach.to is None or approach.has_played:
        return False
    cluster, scenes = sandbox.cluster, sandbox.output.scenes
    snapshot = stretch.shortcut(cluster, approach.to - SLOW_MOTION_SPAN)
    if snapshot is None or not may_play(sandbox):
        return False
    if not all(
        recorded.fits(scenes, sandbox.hides) for recorded in stretch.samples if recorded.at > cluster.now
    ):
        return False
    approach.has_played = True
    sandbox.absorb()
    sandbox.output.timers.detach()
    sample = PageSampler(sandbox)(cluster, sandbox.projection)
    sandbox.timeline.player = Player(stretch, cluster.now, cluster.world.journal.count, sample, snapshot.at)
    return True


def must_catch_up(sandbox: Sandbox) -> bool:
    """Whether the sandbox has played a recording, and needs its cluster again."""
    player = sandbox.timeline.player
    return player is not None and (player.is_finished or not may_play(sandbox))


def play(sandbox: Sandbox, ends: float) -> None:
    """Run the clock through the recording, until the deadline `ends`. If the server is late, it skips to the
    end."""
    player, approach = sandbox.timeline.player, sandbox.playback.approach
    assert player is not None and approach is not None, "see must_catch_up"
    target = player.end if approach.is_late(player.now) else min(player.end, sandbox.playback.target)
    while True:
        for change in player.play(max(target, player.now)):
            sandbox.projection.fold(change)
            sandbox.note(change)
        if player.now >= target or time.perf_counter() >= ends:
            return


def arrive(sandbox: Sandbox) -> None:
    """End the approach at its turning point."""
    sandbox.absorb()
    ahead, sandbox.look_ahead = sandbox.look_ahead, None
    if ahead is not None and sandbox.viewers:
        sandbox.spare = ahead.take_spare(sandbox.timeline)
    sandbox.playback.arrive(sandbox.now)
