"""Plays the lines of a guided tour in a new cluster, and keeps what a scene needs to draw each instant.

A recording depends only on the lesson, so a process makes it once, for its first learner.
"""

import asyncio
from collections.abc import Generator, Mapping, Sequence
from fnmatch import fnmatchcase
from itertools import islice
from typing import Any
from uuid import UUID

import orjson

from k8sarch.cluster import (
    Change,
    Tape,
    TerminalPrinted,
    command_from,
    command_typed,
    parse_duration,
    parse_spec,
    seconds,
)
from k8sarch.explain import ClusterView
from k8sarch.explain.story import PLACEHOLDER, sentences
from k8sarch.sandbox.checks.detours import RUN
from k8sarch.sandbox.checks.exercises import finish
from k8sarch.sandbox.engine.core.frames import projection_of
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.scene_feed import tables_of
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.requests import RequestError, ShowScene, encoded
from k8sarch.sandbox.web.tour_shots import TYPED, Shot

UNTIL = "until "
WAIT_MAX = seconds(400)
EVENTS_PER_STEP = 100
UNDRAWN = ("events", "turning_points")  # tables of the projection

Recording = list[dict[str, Any]]
"""For each step: its `frames`, and the commands and outputs of its `terminal`."""

_recordings: dict[bytes, bytes] = {}
_in_progress: dict[bytes, asyncio.Task[Recording]] = {}


async def recorded_tour(spec: Mapping[str, Any], setup: Sequence[str], shots: Sequence[Shot]) -> bytes:
    """Return the recording as JSON. Raises RequestError, CommandError and LookupError for a wrong line."""
    key = orjson.dumps([spec, setup, [tuple(shot) for shot in shots]])
    if key not in _recordings:
        if key not in _in_progress:
            _in_progress[key] = asyncio.create_task(host.slicer.run(recording(spec, setup, shots)))
            _in_progress[key].add_done_callback(lambda task: _keep(key, task))
        await asyncio.shield(_in_progress[key])
    return _recordings[key]


def _keep(key: bytes, task: asyncio.Task[Recording]) -> None:
    """Keep the result even if nobody waits for it any more, so that nobody can have it computed twice."""
    del _in_progress[key]
    if not task.cancelled() and task.exception() is None:
        _recordings[key] = orjson.dumps(task.result())


def record(spec: Mapping[str, Any], setup: Sequence[str], shots: Sequence[Shot]) -> Recording:
    """Make a recording without a pause."""
    return finish(recording(spec, setup, shots))


def recording(
    spec: Mapping[str, Any], setup: Sequence[str], shots: Sequence[Shot]
) -> Generator[None, None, Recording]:
    """Make a recording in steps of some milliseconds. Each wait ends in a frame, and so does each shot."""
    worker = Worker()
    worker.templates = host.worker.templates
    recorder = TourRecorder(worker, (yield from worker.opening(UUID(int=1), Tape(parse_spec(dict(spec))), 0)))
    for line in setup:
        yield from recorder.play(line)
    steps = []
    for shot in shots:
        frames, recorder.terminal = [], []
        for number, line in enumerate(shot.lines, 1):
            yield from recorder.play(line)
            if line.startswith((RUN, UNTIL)) and number < len(shot.lines):
                frames.append(recorder.frame(shot))
        steps.append({"frames": [*frames, recorder.frame(shot)], "terminal": recorder.terminal})
    return steps


class TourRecorder:
    def __init__(self, worker: Worker, sandbox: Sandbox) -> None:
        self.worker, self.sandbox, self.cluster = worker, sandbox, sandbox.cluster
        self.terminal: list[tuple[str, str]] = []
        self.said: list[str] = []  # the sentences since the last command

    def play(self, line: str) -> Generator[None, None, None]:
        cluster = self.cluster
        line = PLACEHOLDER.sub(lambda match: ClusterView(cluster).word(match[1]), line)
        if line.startswith(RUN):
            end = cluster.now + parse_duration(line.removeprefix(RUN))
            while cluster.run(end, events_max=EVENTS_PER_STEP) == EVENTS_PER_STEP:
                self.sandbox.absorb()
                yield
        elif line.startswith(UNTIL):
            yield from self._wait_for(line.removeprefix(UNTIL))
        else:
            yield from self._give(line)
        self.sandbox.absorb()
        yield

    def _give(self, line: str) -> Generator[None, None, None]:
        """A typed line runs until it has printed its answer."""
        self.said, typed, seen = [], line.removeprefix(TYPED), self.cluster.world.journal.count
        self.worker.give(self.sandbox, command_from(line) if line == typed else command_typed(typed))
        for changes in self._events(line, seen) if line != typed else ():
            for change in changes:
                if isinstance(change.fact, TerminalPrinted):
                    self.terminal.append((typed, change.fact.text.rstrip()))
                    return
            yield

    def _wait_for(self, pattern: str) -> Generator[None, None, None]:
        checked = 0
        for _changes in self._events(pattern, self.cluster.world.journal.count):
            for index in range(checked, len(self.said)):
                if fnmatchcase(self.said[index], pattern):
                    del self.said[: index + 1]
                    return
            checked = len(self.said)
            yield

    def _events(self, awaited: str, seen: int) -> Generator[list[Change], None, None]:
        """Run one event at a time, and yield its changes, beginning with those after the change `seen`."""
        journal, end = self.cluster.world.journal, self.cluster.now + WAIT_MAX
        while True:
            changes = list(islice(journal.backwards(), journal.count - seen))[::-1]
            if changes:
                seen = journal.count
                self.said += [sentence for change in changes for sentence in sentences(change.fact)]
                self.sandbox.absorb()
            yield changes
            if not self.cluster.run(end, events_max=1):
                first = "\n".join(self.said[:30])
                raise RequestError(f"The tour waits in vain for {awaited!r}. This happened first:\n{first}")

    def frame(self, shot: Shot) -> dict[str, Any]:
        """The input of a scene, without its size. It shares nothing with the running cluster."""
        sandbox = self.sandbox
        sandbox.output.timers.look(self.cluster, sandbox.projection, sandbox.hides)
        message = projection_of(sandbox)
        tables = {name: rows for name, rows in message["tables"].items() if name not in UNDRAWN}
        return {
            "scene": shot.scene,
            "focus": shot.focus,
            "now": message["at"],
            "projection": orjson.loads(
                encoded({"tables": tables, "at": message["at"], "number": message["number"]})
            ),
            "tables": tables_of(sandbox, ShowScene(shot.scene, shot.focus)),
        }
