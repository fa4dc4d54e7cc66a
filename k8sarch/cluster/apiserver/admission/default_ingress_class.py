"""DefaultIngressClass: gives an Ingress without a class the default one. Among several, the newest wins.

Source: `plugin/pkg/admission/network/defaultingressclass/admission.go`.
"""

from ...api.document import Document
from ...api.resources import IngressClass
from ...api.resources.ingress import CLASS_ANNOTATION
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("ingresses",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Fill in spec.ingressClassName."""
    document = attempt.document
    spec = document["spec"]
    if "ingressClassName" in spec or CLASS_ANNOTATION in (document["metadata"].get("annotations") or {}):
        return document
    defaults = [view for view in map(IngressClass, objects.all("ingressclasses")) if view.is_default]
    if not defaults:
        return document
    newest = min(defaults, key=lambda view: (-view.created, view.name))
    return {**document, "spec": {**spec, "ingressClassName": newest.name}}
