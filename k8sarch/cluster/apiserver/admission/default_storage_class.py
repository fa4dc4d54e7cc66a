"""DefaultStorageClass: a claim that names no StorageClass gets the default one.

Source: `plugin/pkg/admission/storage/storageclass/setdefault/admission.go`.
"""

from ...api.document import Document
from ...api.volumes import default_class
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("persistentvolumeclaims",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Set spec.storageClassName. An empty name asks for no class, and is kept."""
    document = attempt.document
    default = default_class(objects.all("storageclasses"))
    if default is None or "storageClassName" in document["spec"]:
        return document
    return {**document, "spec": {**document["spec"], "storageClassName": default["metadata"]["name"]}}
