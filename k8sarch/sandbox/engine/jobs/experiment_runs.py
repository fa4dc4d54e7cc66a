"""Plays experiments in the background, with the limits of every replay.

An experiment in a new cluster gives the same recording for everybody, so it is played once and kept.
"""

from dataclasses import dataclass, field
from uuid import NAMESPACE_OID, UUID, uuid5

from k8sarch.cluster import ClusterSpec, Tape
from k8sarch.sandbox.checks.experiments import Experiment, Recorder, Recording
from k8sarch.sandbox.engine.jobs.replays import CannotPlay, Play, plays
from k8sarch.sandbox.limits import EXPERIMENT_PATIENCE, RECORDINGS_KEPT

kept: dict[UUID, Recording] = {}


@dataclass(eq=False, kw_only=True)
class ExperimentRun(Play):
    """Replays a tape, and then plays the experiment."""

    experiment: Experiment
    recording: Recording = field(default_factory=Recording)
    is_recording: bool = False

    @property
    def per_cent(self) -> int:
        return 100 * max(0, self.reached - self.until) // (self._end - self.until)

    @property
    def _end(self) -> int:
        return max(self.until, self.tape.spec.arrival) + self.experiment.length

    async def go_on(self) -> None:
        recorder = Recorder(self.experiment, self.running_cluster)
        self.recording, self.is_recording = recorder.recording, True
        await self.take_all(recorder.playing())

    def absorb(self) -> None:
        if not self.is_recording:  # then the recorder takes the changes
            super().absorb()


@dataclass(frozen=True, slots=True)
class RunState:
    """The recording, or else how far the run is, or why it failed."""

    recording: Recording | None = None
    per_cent: int = 0
    refusal: str = ""


def kept_recording(spec: ClusterSpec, experiment: Experiment) -> Recording | None:
    """Return the recording of an experiment in a new cluster, if it was played already."""
    return kept.get(key_of(spec, experiment))


async def run_once(spec: ClusterSpec, experiment: Experiment, owner: str, network: str) -> RunState:
    """Begin an experiment in a new cluster unless somebody has, and wait a moment for its end. While this
    person has another replay, or the server is busy, nothing begins: ask again."""
    key = key_of(spec, experiment)
    if key in kept:
        return RunState(kept[key])
    play = plays.known.get(key)
    if play is None or play.ended:
        if play is not None and play.refusal:
            return RunState(refusal=plays.known.pop(key).refusal)
        try:
            play = plays.begin(
                ExperimentRun(Tape(spec), 0, owner, network, id=key, experiment=experiment), keep
            )
        except CannotPlay:
            return RunState()
    await plays.wait(play, patience=EXPERIMENT_PATIENCE)
    return RunState(kept.get(key), play.per_cent)


def key_of(spec: ClusterSpec, experiment: Experiment) -> UUID:
    return uuid5(NAMESPACE_OID, repr((spec, experiment)))


async def keep(play: Play) -> None:
    if isinstance(play, ExperimentRun) and not play.refusal:
        kept[play.id] = play.recording
        while len(kept) > RECORDINGS_KEPT:
            del kept[next(iter(kept))]
