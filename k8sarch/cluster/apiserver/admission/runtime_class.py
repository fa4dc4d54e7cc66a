"""RuntimeClass: gives a pod the overhead, the node selector and the tolerations of its runtime class.

Source: `plugin/pkg/admission/runtimeclass/admission.go`.
"""

from ...api.amounts import amounts_of
from ...api.document import Document, get
from ...api.errors import Forbidden
from ...kernel.cost import charge
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("pods",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Refuse a pod whose class does not exist or contradicts it."""
    spec = attempt.document["spec"]
    name = spec.get("runtimeClassName")
    if not name and not spec.get("overhead"):
        return attempt.document
    runtime_class = objects.find("runtimeclasses", name) if name else {}
    if runtime_class is None:
        raise Forbidden("pods", attempt.name_so_far, f'pod rejected: RuntimeClass "{name}" not found')
    if why := find_conflict(spec, runtime_class):
        raise Forbidden("pods", attempt.name_so_far, why)
    pod_tolerations, added = spec.get("tolerations") or [], get(runtime_class, "scheduling.tolerations", ())
    charge(len(pod_tolerations) * len(added) // 20)
    fields = {
        "overhead": get(runtime_class, "overhead.podFixed"),
        "nodeSelector": {
            **get(runtime_class, "scheduling.nodeSelector", {}),
            **get(spec, "nodeSelector", {}),
        },
        "tolerations": [
            *pod_tolerations,
            *(toleration for toleration in added if toleration not in pod_tolerations),
        ],
    }
    return {**attempt.document, "spec": {**spec, **{key: value for key, value in fields.items() if value}}}


def find_conflict(spec: Document, runtime_class: Document) -> str:
    """Return in what a pod contradicts its class, or an empty text."""
    overhead, fixed = spec.get("overhead"), get(runtime_class, "overhead.podFixed")
    if overhead and not fixed:
        return "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
    if overhead and sizes(overhead) != sizes(fixed):
        return "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"
    for key, value in get(runtime_class, "scheduling.nodeSelector", {}).items():
        if (pod_value := get(spec, ("nodeSelector", key), value)) != value:
            return (
                f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; "
                f"pod.spec.nodeSelector[{key}] = {pod_value}"
            )
    return ""


def sizes(quantities: Document) -> dict[str, int]:
    return {name: amount.size for name, amount in amounts_of(quantities).items()}
