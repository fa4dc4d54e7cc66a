"""PersistentVolume: a piece of storage in the cluster.

Source: `pkg/apis/core/v1/defaults.go`, `pkg/apis/core/validation/validation.go` (ValidatePersistentVolume).
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..document import Document, get, replaced
from ..errors import Problem, forbidden, required
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import immutable
from ..volumes import modes_text

# the fields of the spec that are not the source of the volume
NO_SOURCES = (
    "accessModes",
    "capacity",
    "claimRef",
    "mountOptions",
    "nodeAffinity",
    "persistentVolumeReclaimPolicy",
    "storageClassName",
    "volumeAttributesClassName",
    "volumeMode",
)


# columns of volumes and claims
ATTRIBUTES_CLASS = Column(
    "VolumeAttributesClass",
    lambda view, now: get(view.document, "spec.volumeAttributesClassName", "<unset>"),
)
VOLUME_MODE = Column("VolumeMode", lambda view, now: view.volume_mode, wide=True)


def claim_cell(volume: "PersistentVolume", now: Instant) -> str:
    """The claim to which the volume is bound."""
    claim = volume.claim
    return f"{claim.get('namespace', '')}/{claim.get('name', '')}" if claim else ""


class PersistentVolume(Resource):
    """A piece of storage in the cluster."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "v1",
        "PersistentVolume",
        "persistentvolumes",
        "persistentvolume",
        ("pv",),
    )
    namespaced = False
    subresources = ("status",)
    returns_deleted = True

    capacity = Field("spec.capacity.storage", object, default=0)
    access_modes = Field("spec.accessModes", list, default=())
    reclaim_policy = Field("spec.persistentVolumeReclaimPolicy", str, default="Retain")
    claim = Field("spec.claimRef", dict, default={})
    storage_class = Field("spec.storageClassName", str, default="")
    volume_mode = Field("spec.volumeMode", str, default="Filesystem")
    phase = Field("status.phase", str, default="Pending")
    reason = Field("status.reason", str, default="")

    columns = (
        NAME,
        Column("Capacity", lambda volume, now: str(volume.capacity)),
        Column("Access Modes", lambda volume, now: modes_text(volume.access_modes)),
        Column("Reclaim Policy", lambda volume, now: volume.reclaim_policy),
        Column("Status", lambda volume, now: "Terminating" if volume.is_being_deleted else volume.phase),
        Column("Claim", claim_cell),
        Column("StorageClass", lambda volume, now: volume.storage_class),
        ATTRIBUTES_CLASS,
        Column("Reason", lambda volume, now: volume.reason),
        AGE,
        VOLUME_MODE,
    )

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        return {**document, "status": {"phase": "Pending"}}

    @classmethod
    def with_times(cls, document: Document, current: Document | None, now: str) -> Document:
        path = "status.lastPhaseTransitionTime"
        before = get(current or {}, path)
        if get(document, path) not in (None, before):
            return document
        has_changed = current is None or cls.phase.of(document) != cls.phase.of(current)
        return replaced(document, path, now if has_changed else before or now)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        defaults = {"persistentVolumeReclaimPolicy": "Retain", "volumeMode": "Filesystem"}
        spec = document.get("spec") or {}
        filled = {**defaults, **spec}
        if "hostPath" in spec:
            filled["hostPath"] = {"type": "", **spec["hostPath"]}
        return document if filled == spec else {**document, "spec": filled}

    def problems(self) -> Iterator[Problem]:
        spec = self.document["spec"]
        sources = [field for field in spec if field not in NO_SOURCES]
        if not sources:
            yield required("spec", "must specify a volume type")
        for source in sources[1:]:
            yield forbidden(f"spec.{source}", "may not specify more than 1 volume type")
        if "local" in spec and "nodeAffinity" not in spec:
            yield required("spec.nodeAffinity", "Local volume requires node affinity")

    def problems_of_update(self, old: "PersistentVolume") -> Iterator[Problem]:
        new_spec, old_spec = self.document["spec"], old.document["spec"]
        if "nodeAffinity" in old_spec:
            yield from immutable("nodeAffinity", new_spec.get("nodeAffinity"), old_spec["nodeAffinity"])
        yield from immutable("volumeMode", new_spec.get("volumeMode"), old_spec.get("volumeMode"))
        for field in old_spec:
            if field not in NO_SOURCES and new_spec.get(field) != old_spec[field]:
                yield forbidden(
                    "spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation"
                )
