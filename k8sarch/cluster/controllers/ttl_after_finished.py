"""Deletes Jobs some time after they have ended, if they ask for it.

Source: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go, v1.34.
"""

from collections.abc import Iterator

from ..api.resources import Job
from ..api.times import instant_of
from ..kernel.clock import seconds
from .controller import Cache, Controller, Watch, own_key
from .plan import Delete, Requeue, Step, Why


class TTLAfterFinishedController(Controller):
    """The keys are Jobs."""

    name = "ttl-after-finished"
    source = "ttl-after-finished-controller"
    watches = (Watch("jobs", own_key),)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("jobs", key)
        if document is None:
            return
        job = Job(document)
        if job.ttl_seconds is None or not job.is_finished or job.is_being_deleted:
            return
        end = job.condition("Complete") or job.condition("Failed") or {}
        left = (instant_of(end.get("lastTransitionTime")) or 0) + seconds(job.ttl_seconds) - cache.now
        if left > 0:
            yield Requeue(left, keeps_causes=True)
            return
        yield Why(f"Job {key} ended {job.ttl_seconds} s ago, so it is deleted with its pods")
        yield Delete("jobs", document, {"propagationPolicy": "Foreground"})
