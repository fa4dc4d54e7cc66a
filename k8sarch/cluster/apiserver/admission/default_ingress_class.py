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
    defaults = [each for each in map(IngressClass, objects.all("ingressclasses")) if each.is_default]
    if not defaults:
        return document
    newest = min(defaults, key=lambda each: (-each.created, each.name))
    return {**document, "spec": {**spec, "ingressClassName": newest.name}}
