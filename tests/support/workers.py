"""Workers that share their warm clusters, so that each test does not warm up its own."""

from k8sarch.sandbox.engine.template import Template
from k8sarch.sandbox.engine.worker import Worker

templates: dict[bytes, Template] = {}


def new_worker() -> Worker:
    """Return a worker without sandboxes. What it clones from a warm cluster is exactly what it would play."""
    worker = Worker()
    worker.templates = templates
    return worker
