"""NamespaceLifecycle: refuses new objects in a namespace that does not exist or is being deleted, and
protects the three system namespaces from deletion.

Source: `plugin/namespace/lifecycle/admission.go` of apiserver.
"""

from ...api.document import Document
from ...api.errors import Forbidden, NotFound
from ...api.resources.namespace import IMMORTAL, Namespace
from .attempt import Attempt, Objects

VERBS = ("create", "delete")
RESOURCES = ("*",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    kind = attempt.kind
    if attempt.verb == "delete":
        if kind is Namespace and attempt.name in IMMORTAL:
            raise Forbidden(kind.qualified(), attempt.name, "this namespace may not be deleted")
    elif kind.namespaced:
        namespace = objects.find("namespaces", attempt.namespace or "")
        if namespace is None:
            raise NotFound("namespaces", attempt.namespace or "")
        if Namespace(namespace).is_being_deleted:
            why = (
                f"unable to create new content in namespace {attempt.namespace} because it is being "
                f"terminated"
            )
            cause = {
                "reason": "NamespaceTerminating",
                "message": f"namespace {attempt.namespace} is being terminated",
                "field": "metadata.namespace",
            }
            raise Forbidden(kind.qualified(), attempt.name, why, [cause])
    return attempt.document
