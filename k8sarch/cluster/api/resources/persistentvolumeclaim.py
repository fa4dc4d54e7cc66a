"""PersistentVolumeClaim: a request for storage, which is bound to one PersistentVolume.

Source: `pkg/apis/core/v1/defaults.go`, `pkg/apis/core/validation/validation.go`
(ValidatePersistentVolumeClaim).
"""

from collections.abc import Iterator

from ..document import Document, without
from ..errors import Problem, forbidden
from ..quantity import thousandths
from ..resource import AGE, NAME, Column, Field, Resource
from ..volumes import modes_text
from .persistentvolume import ATTRIBUTES_CLASS, VOLUME_MODE

IMMUTABLE = (
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound "
    "claims"
)


class PersistentVolumeClaim(Resource):
    """A request for storage."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "v1",
        "PersistentVolumeClaim",
        "persistentvolumeclaims",
        "persistentvolumeclaim",
        ("pvc",),
    )
    subresources = ("status",)
    returns_deleted = True

    volume = Field("spec.volumeName", str, default="")
    requested = Field("spec.resources.requests.storage", object, default=0)
    access_modes = Field("spec.accessModes", list, default=())
    storage_class = Field("spec.storageClassName", str, default="")
    volume_mode = Field("spec.volumeMode", str, default="Filesystem")
    phase = Field("status.phase", str, default="Pending")
    capacity = Field("status.capacity.storage", object, default=0)
    status_modes = Field("status.accessModes", list, default=())

    columns = (
        NAME,
        Column("Status", lambda claim, now: "Terminating" if claim.is_being_deleted else claim.phase),
        Column("Volume", lambda claim, now: claim.volume),
        Column("Capacity", lambda claim, now: str(claim.capacity) if claim.volume else ""),
        Column("Access Modes", lambda claim, now: modes_text(claim.status_modes) if claim.volume else ""),
        Column("StorageClass", lambda claim, now: claim.storage_class),
        ATTRIBUTES_CLASS,
        AGE,
        VOLUME_MODE,
    )

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        return {**document, "status": {"phase": "Pending"}}

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        if "volumeMode" in spec:
            return document
        return {**document, "spec": {**spec, "volumeMode": "Filesystem"}}

    def problems_of_update(self, old: "PersistentVolumeClaim") -> Iterator[Problem]:
        new_spec, old_spec = fixed_part(self.document["spec"], old), fixed_part(old.document["spec"], old)
        if new_spec != old_spec:
            yield forbidden("spec", IMMUTABLE)
        elif thousandths(self.requested) < thousandths(old.requested):
            yield forbidden("spec.resources.requests.storage", "field can not be less than status.capacity")


def fixed_part(spec: Document, old: PersistentVolumeClaim) -> Document:
    """The part of a claim's spec that an update must keep. The volume may be set once, the size of a bound
    claim may grow, and a class may be added to a claim without one."""
    if not old.volume:
        spec = without(spec, "volumeName")
    if old.phase == "Bound":
        spec = without(spec, "resources.requests")
    if "storageClassName" not in old.document["spec"]:
        spec = without(spec, "storageClassName")
    return spec
