"""Workers that share their warm clusters. A warm-up takes half a second, and a clone a hundredth."""

from uuid import UUID

from k8sarch.cluster import Cluster, ClusterSpec, Tape, parse_command
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.jobs.trial import templates
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.storage.cache import Cache

# Each spec needs a warm-up of its own, so use one of these unless the size of the cluster matters.
SMALL = ClusterSpec(control_planes=1, workers=2, zones=1)
TINY = ClusterSpec(control_planes=1, workers=1, app="none")
ID = UUID(int=7)
SPEC = ClusterSpec(control_planes=3, workers=4, zones=2, seed=7)
WARM_UP = SPEC.arrival  # the instant at which a new sandbox opens
Replayed = tuple[Cluster, Projection]


def new_worker(cache: Cache | None = None) -> Worker:
    """Return a worker without sandboxes. What it clones from a warm cluster is exactly what it would play."""
    worker = Worker(cache)
    worker.templates = templates
    return worker


def clone_warm_cluster(spec: ClusterSpec) -> tuple[Cluster, Projection]:
    """Return a cluster at the end of its warm-up, and its projection."""
    sandbox = new_worker().open(UUID(int=1), Tape(spec), 0)
    return sandbox.cluster, sandbox.projection


def opened(spec=SPEC, lines=(), position=0):
    worker = new_worker()
    return worker, worker.open(ID, Tape(spec, tuple(lines)), position)


def act(worker, sandbox, line):
    return worker.execute(sandbox, parse_command(line))


def replay(tape: Tape, at: int, earlier: Replayed | None = None) -> Replayed:
    """Return the reference state: the tape played to `at`, from the end of the warm-up or from `earlier`."""
    before, projection = earlier or clone_warm_cluster(tape.spec)
    cluster = tape.play(at, before)
    for change in cluster.take_changes():
        projection.fold(change)
    return cluster, projection
