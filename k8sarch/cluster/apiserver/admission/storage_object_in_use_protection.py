"""StorageObjectInUseProtection: adds the finalizer that keeps claims and volumes while they are in use.

Source: `plugin/pkg/admission/storage/storageobjectinuseprotection/admission.go`.
"""

from ...api.document import Document
from ...api.volumes import PROTECTION
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("persistentvolumes", "persistentvolumeclaims")


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Add the finalizer."""
    document, finalizer = attempt.document, PROTECTION[attempt.kind.plural]
    metadata = document["metadata"]
    finalizers = metadata.get("finalizers") or []
    if finalizer in finalizers:
        return document
    return {**document, "metadata": {**metadata, "finalizers": [*finalizers, finalizer]}}
