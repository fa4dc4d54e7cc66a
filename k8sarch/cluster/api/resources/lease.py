"""Lease: a lock that its holder must renew."""

from collections.abc import Iterator
from typing import Any

from ..document import Document
from ..errors import Problem, invalid
from ..resource import AGE, NAME, Column, Field, Resource

# These change every two seconds, and no controller needs them. So the controller manager does not watch them.
UNWATCHED = ("kube-controller-manager", "kube-scheduler")


class Lease(Resource):
    """The heartbeat of a node (in kube-node-lease), or the leader lock of a component (in kube-system)."""

    __slots__ = ()
    api_version, kind, plural, singular = "coordination.k8s.io/v1", "Lease", "leases", "lease"

    holder = Field("spec.holderIdentity", str, default="")
    duration_seconds = Field("spec.leaseDurationSeconds", int, default=0)
    transitions = Field("spec.leaseTransitions", int, default=0)

    columns = (NAME, Column("Holder", lambda lease, now: lease.holder), AGE)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """Add the spec. Go always writes it because it is not a pointer."""
        return document if "spec" in document else {**document, "spec": {}}

    @classmethod
    def is_renewal(cls, body: Any, current: Document) -> bool:
        """Whether a PUT changes only renewTime, which is the most common write in a cluster."""
        if not isinstance(body, dict) or body.get("metadata") != current["metadata"]:
            return False
        spec, was = body.get("spec"), current["spec"]
        if not isinstance(spec, dict) or len(spec) != len(was) or not isinstance(spec.get("renewTime"), str):
            return False
        return {**spec, "renewTime": was.get("renewTime")} == was

    @classmethod
    def is_collected(cls, document: Document) -> bool:
        return document["metadata"]["name"] not in UNWATCHED

    def problems(self) -> Iterator[Problem]:
        duration = Lease.duration_seconds.of(self.document)
        if "leaseDurationSeconds" in self.document.get("spec", {}) and duration <= 0:
            yield invalid("spec.leaseDurationSeconds", duration, "must be greater than 0")
        if self.transitions < 0:
            yield invalid("spec.leaseTransitions", self.transitions, "must be greater than or equal to 0")


def holder_address(lease: Document) -> str:
    """The address of the process that holds a leader's Lease: `cp-1/scheduler` for the holder identity
    `cp-1_5f0c…` in the Lease kube-scheduler. Any other identity, such as a node's name, is returned
    unchanged."""
    host, separator, _ = Lease.holder.of(lease).partition("_")
    if not separator or lease["metadata"].get("namespace") != "kube-system":
        return Lease.holder.of(lease)
    return f"{host}/{lease['metadata']['name'].removeprefix('kube-')}"
