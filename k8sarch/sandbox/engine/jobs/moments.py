"""Jobs that replay the tape of a moment: to compare it with what was saved, and to record it for an embed."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

import brotli

from k8sarch.cluster import Change, Cluster, Command, CommandError, Tape
from k8sarch.explain.scenes import SCENES
from k8sarch.explain.script import Runner
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.core.playback import Playback
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.engine.jobs.replays import replay
from k8sarch.sandbox.engine.jobs.worker_process import track_progress
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX, MOMENT_BYTES_MAX, MOMENT_JSON_BYTES_MAX, RECORDED_POINTS
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.turning_points import stops_in
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import ShowScene
from k8sarch.sandbox.timeline.branches import FIRST, Branch
from k8sarch.sandbox.timeline.digests import hash_change
from k8sarch.sandbox.timeline.timeline import Timeline


def compare_moment(tape: Tape, change_count: int, hashes: Mapping[int, bytes]) -> dict[str, Any]:
    """Replay the tape of a moment, which had `change_count` changes, the last of them with these `hashes`.

    Returns {same: true}, {differs: number, at, message} for the first change with another hash, or
    {differs: number} if the difference lies before all of them. Raises CommandError.
    """
    differing: list[Change] = []

    def compare(change: Change) -> None:
        if not differing and change.number in hashes and hashes[change.number] != hash_change(change):
            differing.append(change)

    cluster, projection = replay(tape, tape.end, b"", compare, track_progress(0, tape.end))
    if cluster.digest == tape.digest:
        return {"same": True}
    if differing:
        [first] = differing
        return {
            "differs": first.number,
            "at": first.at,
            "message": projection.insert_pod_names(first.fact.describe()),
        }
    return {"differs": min(cluster.world.journal.count, change_count, *hashes)}


def record_moment(tape: Tape, start: int, focuses: Mapping[str, str]) -> bytes:
    """Record the turning points from the instant `start` until some time after the tape's end.

    Returns a compressed JSON list of frames, each {projection, scenes}. `focuses` has the focus of each
    scene. Raises CommandError if a command is refused before the first frame.
    """
    recorder = MomentRecorder(tape, start, focuses)
    try:
        recorder.replay(tape, tape.end + LOOK_AHEAD_MAX)
    except CommandError:
        if not recorder.frames:
            raise
    return pack_frames(recorder.frames)


def pack_frames(frames: list[str]) -> bytes:
    """Return frames as a compressed JSON list. If it is too large, the last frames are left out."""
    # Frames repeat each other at a distance that is too long for zlib.
    content: bytes = brotli.compress(f"[{','.join(frames)}]".encode(), quality=5)
    return content if len(content) <= MOMENT_BYTES_MAX else pack_frames(frames[: len(frames) // 2])


class MomentRecorder(Runner):
    """Adds a frame before the first command, and at each turning point."""

    events_per_batch = 1

    def __init__(self, tape: Tape, start: int, focuses: Mapping[str, str]) -> None:
        cluster = Cluster(tape.spec)
        self._projection = create_projection(cluster)
        super().__init__(cluster, self._projection.fold)
        self.frames: list[str] = []
        self._tape = tape
        self._start = start
        self._focuses = focuses
        self._newest_stop = ""

    def execute(self, command: Command) -> list[Change]:
        if not self.frames:
            self._add_frame()
        return super().execute(command)

    def notify_observers(self) -> list[Change]:
        changes = super().notify_observers()
        if changes:
            newest_stop = next(reversed(stops_in(self._projection.turning_points.rows, ())), "")
            if newest_stop != self._newest_stop:
                self._newest_stop = newest_stop
                self._add_frame()
        return changes

    def _add_frame(self) -> None:
        is_full = len(self.frames) > 2 * RECORDED_POINTS or sum(map(len, self.frames)) > MOMENT_JSON_BYTES_MAX
        if is_full or self.cluster.now < self._start:
            return
        timeline = Timeline(Branch(FIRST, self._tape), self.cluster, self._projection)
        sandbox = Sandbox(UUID(int=1), timeline, Playback(self.cluster.now, is_paused=True), is_revealed=True)
        scenes = {name: build_scene_tables(sandbox, ShowScene(name, self._focuses[name])) for name in SCENES}
        self.frames.append(
            encode({"projection": build_projection(sandbox) | {"faults": []}, "scenes": scenes})
        )
