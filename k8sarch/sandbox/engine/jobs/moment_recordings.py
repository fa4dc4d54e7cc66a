"""Records the turning points before and after a moment, so that an embed plays them without a cluster."""

import time
from dataclasses import dataclass, field

from asgiref.sync import sync_to_async

from k8sarch.cluster import Command
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.core.frames import projection_of
from k8sarch.sandbox.engine.core.playback import Playback
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.scene_feed import tables_of
from k8sarch.sandbox.engine.jobs.replays import Play
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX, MOMENT_JSON_BYTES_MAX, RECORDED_POINTS, SLICE
from k8sarch.sandbox.models import Moment
from k8sarch.sandbox.projection.turning_points import stops_in
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import ShowScene
from k8sarch.sandbox.storage import moments
from k8sarch.sandbox.timeline.branches import FIRST, Branch
from k8sarch.sandbox.timeline.timeline import Timeline


@dataclass(eq=False, kw_only=True)
class Recorder(Play):
    """Replays the tape of a moment, and lets the cluster run on. A frame is {projection, scenes} as JSON."""

    moment: Moment
    start: int  # no frame is earlier
    focuses: dict[str, str]  # by scene
    frames: list[str] = field(default_factory=list)
    _newest_point: str = ""
    _absorbed: int = 0  # changes

    @classmethod
    def of(cls, moment: Moment, network: str) -> "Recorder":
        """Raises SpecError."""
        shown = moments.shown_of(moment)
        points = shown["projection"]["tables"].get("turning_points", {}).values()
        instants = sorted(point["at"] for point in points)[-RECORDED_POINTS:]
        scene, focus = shown["scene"]
        return cls(
            moments.tape_of(moment),
            moment.at,
            moment.id.hex,
            network,
            id=moment.id,
            moment=moment,
            start=min(instants, default=moment.at),
            focuses=dict.fromkeys(SCENES, shown["of"] or "") | {scene: focus},
        )

    def read(self, line: str) -> Command:
        if not self.frames:  # the cluster before the first command
            self.absorb()
            self._add_frame()
        return super().read(line)

    def run_slice(self, until: int) -> bool:
        self._record_turning_point()
        while self.running_cluster.run(until, 1):
            self._record_turning_point()
            if time.perf_counter() >= self.begun + SLICE:
                return False
        return True

    async def go_on(self) -> None:
        await self.run_to(self.until + LOOK_AHEAD_MAX)

    async def save(self, _play: Play) -> None:
        """Save the frames, also those of a replay that has stopped early."""
        if self.frames or not self.refusal:
            packed = await sync_to_async(moments.packed_recording, thread_sensitive=False)(self.frames)
            await sync_to_async(moments.save_recording)(self.moment, packed)
        self.frames = []

    def _record_turning_point(self) -> None:
        count = self.running_cluster.world.journal.count
        if count == self._absorbed:
            return
        self._absorbed = count
        self.absorb()
        rows = self.projection.turning_points.rows
        newest = next(reversed(stops_in(rows, ())), "")
        if newest != self._newest_point:
            self._newest_point = newest
            self._add_frame()

    def _add_frame(self) -> None:
        is_full = len(self.frames) > 2 * RECORDED_POINTS or sum(map(len, self.frames)) > MOMENT_JSON_BYTES_MAX
        if is_full or self.reached < self.start:
            return
        timeline = Timeline(Branch(FIRST, self.tape), self.running_cluster, self.projection)
        sandbox = Sandbox(self.id, timeline, Playback(self.reached, is_paused=True), is_revealed=True)
        scenes = {name: tables_of(sandbox, ShowScene(name, self.focuses[name])) for name in SCENES}
        self.frames.append(encode({"projection": projection_of(sandbox) | {"faults": []}, "scenes": scenes}))
