"""Jobs that replay a tape, and then save or check the cluster.

A `checkpoint` is packed and shortens the replay, or is b"". All raise CommandError if this release refuses a
command of the tape.
"""

from typing import NamedTuple

from k8sarch.cluster import Cluster, Tape
from k8sarch.explain.script import Observer, Runner
from k8sarch.sandbox.checks.exercises import Assessment, Criteria
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.engine.jobs.worker_process import track_progress
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.timeline.checkpoint import restore_checkpoint, take_checkpoint


class Replay(NamedTuple):
    """The end of a replay: a packed checkpoint, and the digest of the history."""

    checkpoint: bytes
    digest: str


def replay(tape: Tape, until: int, checkpoint: bytes, *observers: Observer) -> tuple[Cluster, Projection]:
    """Return the cluster of a tape at the instant `until`, and its projection."""
    if restored := restore_checkpoint(checkpoint, tape, until):
        cluster, projection = restored.cluster, restored.projection
    else:
        cluster = Cluster(tape.spec)
        projection = create_projection(cluster)
    Runner(cluster, projection.fold, *observers).replay(tape, until)
    return cluster, projection


def replay_to_checkpoint(tape: Tape, until: int) -> Replay:
    """Replay a tape, so that a sandbox can open at the instant `until` at once."""
    cluster, projection = replay(tape, until, b"", track_progress(0, until))
    projection.take_patch()
    return Replay(take_checkpoint(cluster, projection, tape).pack(), cluster.digest)


def assess_tape(tape: Tape, checkpoint: bytes, criteria: Criteria) -> Assessment:
    """Run the checks of an exercise at the end of a tape whose commands all follow the arrival."""
    restored = restore_checkpoint(checkpoint, tape, tape.end)
    # Checks read the whole history, and a journal drops its first decision first.
    if restored is None or restored.cluster.world.journal.find(1) is None:
        headless = HeadlessCluster.prepare(tape.spec.plain())
    else:
        headless = HeadlessCluster(
            restored.cluster, restored.projection, restored.cluster.world.journal.recent()
        )
    headless.watch(criteria)
    headless.runner.replay(tape, tape.end)
    return headless.assess(criteria)
