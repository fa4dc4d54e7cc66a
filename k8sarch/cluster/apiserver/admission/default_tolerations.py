"""DefaultTolerationSeconds: by default, a pod stays on a node for 300 s after the node is not ready or
unreachable.

Source: `plugin/pkg/admission/defaulttolerationseconds/admission.go`.
"""

from ...api.document import Document
from ..settings import TOLERATION_SECONDS
from .attempt import Attempt, Objects

VERBS = ("create", "update")
RESOURCES = ("pods",)
NOT_READY, UNREACHABLE = "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"
DEFAULTS: tuple[Document, ...] = tuple(
    {"key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": TOLERATION_SECONDS}
    for key in (NOT_READY, UNREACHABLE)
)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Add the missing tolerations."""
    document = attempt.document
    tolerations = document["spec"].get("tolerations") or []
    missing = [
        default if seconds == TOLERATION_SECONDS else {**default, "tolerationSeconds": seconds}
        for default, seconds in zip(DEFAULTS, objects.settings.toleration_seconds, strict=True)
        if not any(tolerates(toleration, default["key"]) for toleration in tolerations)
    ]
    if not missing:
        return document
    return {**document, "spec": {**document["spec"], "tolerations": [*tolerations, *missing]}}


def tolerates(toleration: Document, key: str) -> bool:
    """Whether the toleration applies to the NoExecute taint with that key."""
    return toleration.get("key") in (key, None, "") and toleration.get("effect") in ("NoExecute", None, "")
