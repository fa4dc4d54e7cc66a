"""PersistentVolumeClaimResize: a claim may only grow if its StorageClass allows that.

Source: `plugin/pkg/admission/storage/persistentvolume/resize/admission.go`.
"""

from ...api.errors import Forbidden
from ...api.resources import StorageClass
from ...api.volumes import storage_of
from .attempt import Attempt, Objects

VERBS = ("update",)
RESOURCES = ("persistentvolumeclaims",)
SIZE = "spec.resources.requests.storage"


def validate(attempt: Attempt, objects: Objects) -> None:
    """Refuse a larger request without such a class."""
    document = attempt.document
    assert attempt.old is not None, "an update has an old version"
    if storage_of(document, SIZE) > storage_of(attempt.old, SIZE):
        storage_class = objects.find("storageclasses", document["spec"].get("storageClassName") or "")
        if storage_class is None or not StorageClass(storage_class).allows_expansion:
            raise Forbidden(
                attempt.kind.qualified(),
                attempt.name,
                "only dynamically provisioned pvc can be resized and the storageclass that provisions the "
                "pvc must support resize",
            )
