"""Workers that share their warm clusters. A warm-up takes half a second, and a clone a hundredth."""

from uuid import UUID

from k8sarch.cluster import Cluster, ClusterSpec, Tape
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.web.trial import templates

# Each spec needs a warm-up of its own, so use one of these unless the size of the cluster matters.
SMALL = ClusterSpec(control_planes=1, workers=2, zones=1)
TINY = ClusterSpec(control_planes=1, workers=1, app="none")


def new_worker() -> Worker:
    """Return a worker without sandboxes. What it clones from a warm cluster is exactly what it would play."""
    worker = Worker()
    worker.templates = templates
    return worker


def clone_warm_cluster(spec: ClusterSpec) -> tuple[Cluster, Projection]:
    """Return a cluster at the end of its warm-up, and its projection."""
    sandbox = new_worker().open(UUID(int=1), Tape(spec), 0)
    return sandbox.cluster, sandbox.projection
