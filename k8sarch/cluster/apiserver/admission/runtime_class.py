"""RuntimeClass: refuses a pod whose class does not exist, and gives it the overhead, node selector and
tolerations of its class.

Source: `plugin/pkg/admission/runtimeclass/admission.go`.
"""

from ...api.document import Document, get
from ...api.errors import Forbidden
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("pods",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Copy the settings of the class to the pod."""
    document = attempt.document
    spec = document["spec"]
    name = spec.get("runtimeClassName")
    found = objects.find("runtimeclasses", name) if name else {}
    why = f'pod rejected: RuntimeClass "{name}" not found' if found is None else conflict(spec, found)
    if why:
        raise Forbidden("pods", attempt.name_so_far, why)
    if not found:
        return document
    own = spec.get("tolerations") or []
    settings = {
        "overhead": get(found, "overhead.podFixed"),
        "nodeSelector": {**get(found, "scheduling.nodeSelector", {}), **spec.get("nodeSelector", {})},
        "tolerations": [
            *own,
            *(each for each in get(found, "scheduling.tolerations", ()) if each not in own),
        ],
    }
    return {**document, "spec": {**spec, **{field: value for field, value in settings.items() if value}}}


def conflict(spec: Document, runtime_class: Document) -> str:
    """How a pod contradicts its class, or ""."""
    overhead = get(runtime_class, "overhead.podFixed")
    if spec.get("overhead") and not overhead:
        return "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
    if spec.get("overhead") and spec["overhead"] != overhead:
        return "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"
    for key, value in get(runtime_class, "scheduling.nodeSelector", {}).items():
        if (own := get(spec, ("nodeSelector", key), value)) != value:
            return (
                f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; "
                f"pod.spec.nodeSelector[{key}] = {own}"
            )
    return ""
