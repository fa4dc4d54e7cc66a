"""Jobs that play the experiment of a slider or a challenge, and keep frames of it as a tour does."""

import gzip
from collections.abc import Collection, Iterable
from itertools import accumulate
from typing import NamedTuple

import orjson

from k8sarch.cluster import Cluster, Tape, seconds
from k8sarch.explain.script import parse_script, sum_waits
from k8sarch.sandbox.checks.exercises import Assessment, Criteria
from k8sarch.sandbox.checks.experiments import Recording, RunPlan, find_first_failure
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.engine.jobs.replays import replay
from k8sarch.sandbox.engine.jobs.tours import make_frame
from k8sarch.sandbox.engine.jobs.worker_process import track_progress
from k8sarch.sandbox.limits import RUN_FRAMES_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.protocol.requests import ShowScene

QUIET_SECONDS_MAX = 10  # between two frames while no series changes


class Run(NamedTuple):
    """The values of an experiment, and its frames as gzipped JSON. Those have the form of a tour with one
    step, and each has its `second`."""

    recording: Recording
    frames: bytes


def record_run(tape: Tape, until: int, plan: RunPlan) -> Run:
    """Play an experiment in the cluster of a tape, from the instant `until`. Raises CommandError."""
    return _record(*replay(tape, until, b""), plan)


def assess_design(
    tape: Tape, until: int, checkpoint: bytes, rules: Criteria, plan: RunPlan
) -> tuple[Assessment, Run | None]:
    """Check the rules in a copy of a learner's cluster. If it meets them, play the experiment in the cluster
    itself. Raises CommandError."""
    cluster, projection = replay(tape, until, checkpoint)
    assessment = HeadlessCluster(cluster, projection, cluster.world.journal.recent()).copy().assess(rules)
    return assessment, _record(cluster, projection, plan) if assessment.is_passed else None


def _record(cluster: Cluster, projection: Projection, plan: RunPlan) -> Run:
    end = max(cluster.now, cluster.spec.arrival) + plan.experiment.length
    steps = plan.experiment.play(cluster, projection.fold, track_progress(cluster.now, end))
    # Commands and marks come at these seconds, and the run ends at the last.
    pauses = set(accumulate(sum_waits([step]) // seconds(1) for step in parse_script(plan.experiment.run)))
    timers = Timers()
    frames: dict[int, bytes] = {}
    for second, recording in enumerate(steps):
        if second in pauses or _is_worth_a_frame(second, recording):
            frame = make_frame(cluster, projection, timers, ShowScene(plan.scene, plan.focus))
            frames[second] = orjson.dumps(frame | {"second": second})
    essential = {at + 1 for at, _label in recording.marks}
    if failure := find_first_failure(plan.metrics, recording):
        essential.add(max(second for second in frames if second <= failure.second))
    kept = [orjson.Fragment(frames[second]) for second in thin_out(frames, essential)]
    return Run(recording, gzip.compress(orjson.dumps([{"frames": kept}]), mtime=0))


def _is_worth_a_frame(second: int, recording: Recording) -> bool:
    has_changed = any(values[-1:] != values[-2:-1] for values in recording.series.values())
    follows_mark = any(0 < second - at <= 3 for at, _label in recording.marks)
    return has_changed or follows_mark or second % QUIET_SECONDS_MAX == 0


def thin_out(candidates: Iterable[int], essential: Collection[int]) -> list[int]:
    """Drop seconds where they are closest together, until RUN_FRAMES_MAX are left. The first, the last and
    the `essential` ones stay."""
    kept = sorted(candidates)
    while len(kept) > RUN_FRAMES_MAX:
        optional = [index for index in range(1, len(kept) - 1) if kept[index] not in essential]
        if not optional:
            break
        del kept[min(optional, key=lambda index: kept[index + 1] - kept[index - 1])]
    return kept
