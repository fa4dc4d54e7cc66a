"""StorageClass: how volumes are provisioned.

Source: `pkg/apis/storage/v1/defaults.go`, `pkg/apis/storage/validation/validation.go`.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..document import Document
from ..errors import Problem
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import immutable
from ..volumes import IS_DEFAULT

IMMEDIATE, WAIT = "Immediate", "WaitForFirstConsumer"
DELETE = "Delete"


def name_cell(storage: "StorageClass", now: Instant) -> str:
    """The name, marked if the class is the default."""
    return f"{storage.name} (default)" if storage.is_default else storage.name


class StorageClass(Resource):
    """Which provisioner creates the volumes, and when."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "storage.k8s.io/v1",
        "StorageClass",
        "storageclasses",
        "storageclass",
        ("sc",),
    )
    namespaced = False
    returns_deleted = True

    provisioner = Field("provisioner", str, default="")
    parameters = Field("parameters", dict, default={})
    reclaim_policy = Field("reclaimPolicy", str, default=DELETE)
    binding_mode = Field("volumeBindingMode", str, default=IMMEDIATE)
    allows_expansion = Field("allowVolumeExpansion", bool, default=False)

    columns = (
        Column(NAME.name, name_cell),
        Column("Provisioner", lambda storage, now: storage.provisioner),
        Column("ReclaimPolicy", lambda storage, now: storage.reclaim_policy),
        Column("VolumeBindingMode", lambda storage, now: storage.binding_mode),
        Column("AllowVolumeExpansion", lambda storage, now: str(storage.allows_expansion).lower()),
        AGE,
    )

    @property
    def is_default(self) -> bool:
        """Whether claims without a class get this one."""
        return self.annotations.get(IS_DEFAULT) == "true"

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        return {"reclaimPolicy": DELETE, "volumeBindingMode": IMMEDIATE, **document}

    def problems_of_update(self, old: "StorageClass") -> Iterator[Problem]:
        for field in ("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"):
            yield from immutable(field, self.document.get(field) or None, old.document.get(field) or None)
