"""ResourceClaim: a request for devices, such as GPUs. ResourceClaimTemplate: one such claim for each pod.

Source: `pkg/apis/resource/v1/defaults.go`, `pkg/apis/resource/validation/validation.go`.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..document import Document, get, replaced
from ..errors import Problem
from ..resource import AGE, NAME, Column, Resource
from ..validation import immutable

GROUP = "resource.k8s.io/v1"


def claim_name(pod: Document, entry: Document) -> str | None:
    """The claim behind an entry of a pod's `resourceClaims`; None until it was created from its template."""
    statuses = (
        each for each in get(pod, "status.resourceClaimStatuses", ()) if each["name"] == entry["name"]
    )
    return entry.get("resourceClaimName") or next((each.get("resourceClaimName") for each in statuses), None)


def state_cell(claim: Resource, now: Instant) -> str:
    """The state of a claim: "allocated,reserved", "pending"."""
    status: Document = claim.document.get("status") or {}
    words = [
        *(["deleted"] if claim.is_being_deleted else []),
        *(["allocated"] if status.get("allocation") else []),
        *(["reserved"] if status.get("reservedFor") else []),
    ]
    return ",".join(words) or "pending"


def with_counts(document: Document, path: str) -> Document:
    """The object in which the requests at `path` ask for one device, unless they say otherwise."""

    def counted(request: Document) -> Document:
        mode = request.get("allocationMode", "ExactCount")
        return {"allocationMode": mode, **({"count": 1} if mode == "ExactCount" else {}), **request}

    requests = []
    for request in get(document, path, ()):
        if "exactly" in request:
            request = {**request, "exactly": counted(request["exactly"])}
        if "firstAvailable" in request:
            request = {**request, "firstAvailable": list(map(counted, request["firstAvailable"]))}
        requests.append(request)
    return replaced(document, path, requests) if requests != get(document, path, []) else document


class ResourceClaim(Resource):
    """A request for devices."""

    __slots__ = ()
    api_version, kind, plural, singular = GROUP, "ResourceClaim", "resourceclaims", "resourceclaim"
    subresources = ("status",)
    returns_deleted = True

    columns = (NAME, Column("State", state_cell), AGE)

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        return {**document, "status": {}}

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        return with_counts(document, "spec.devices.requests")

    def problems_of_update(self, old: "ResourceClaim") -> Iterator[Problem]:
        yield from immutable("spec", self.document.get("spec"), old.document.get("spec"))


class ResourceClaimTemplate(Resource):
    """The claim that each pod gets which names the template."""

    __slots__ = ()
    api_version, kind = GROUP, "ResourceClaimTemplate"
    plural, singular = "resourceclaimtemplates", "resourceclaimtemplate"
    returns_deleted = True

    columns = (NAME, AGE)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        return with_counts(document, "spec.spec.devices.requests")

    def problems_of_update(self, old: "ResourceClaimTemplate") -> Iterator[Problem]:
        yield from immutable("spec", self.document.get("spec"), old.document.get("spec"))
