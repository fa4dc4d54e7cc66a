"""Answers the requests of a drawer: a record of the cluster, or its routine timers. Computed only on
request."""

from typing import Protocol

from k8sarch.cluster import Cluster, cost
from k8sarch.explain import HIDDEN_MESSAGE, records
from k8sarch.explain.replies import Record
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.timers import routine_rows
from k8sarch.sandbox.protocol.messages import ReadMessage, TimersRecord
from k8sarch.sandbox.protocol.requests import Read, RequestError


class Readable(Protocol):
    """What is read of a sandbox."""

    @property
    def cluster(self) -> Cluster: ...
    @property
    def projection(self) -> Projection: ...
    @property
    def hides(self) -> bool: ...


def answer_read(sandbox: Readable, request: Read) -> ReadMessage:
    """Read a record at the sandbox's instant. Raises RequestError."""
    cluster = sandbox.cluster
    if sandbox.hides and request.what == "timers":
        view: Record | TimersRecord = {"title": request.of, "absent": HIDDEN_MESSAGE}
    elif request.what == "timers":
        view = {"title": "Timers", "timers": routine_rows(cluster, sandbox.projection)}
    else:
        try:
            view = records.read(cluster, request.what, request.of, request.before, hides=sandbox.hides)
        except records.UnknownPlace as error:
            raise RequestError(str(error)) from error
        except cost.TooExpensive:
            view = {"title": request.of, "absent": "This is too large to be shown here. Use kubectl."}
    return {
        "kind": "read",
        "what": request.what,
        "of": request.of,
        "before": request.before,
        "at": cluster.now,
        "view": view,
    }
