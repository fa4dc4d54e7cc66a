"""TaintNodesByCondition: a new node gets a taint, so that it receives no pods until it is ready.

Source: `plugin/pkg/admission/nodetaint/admission.go`.
"""

from ...api.document import Document
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("nodes",)
NOT_READY: Document = {"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Add the taint node.kubernetes.io/not-ready:NoSchedule."""
    document = attempt.document
    taints = document["spec"].get("taints") or []
    if any(taint.get("key") == NOT_READY["key"] and taint.get("effect") == "NoSchedule" for taint in taints):
        return document
    return {**document, "spec": {**document["spec"], "taints": [*taints, NOT_READY]}}
