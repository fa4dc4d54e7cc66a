"""Priority: converts a pod's priority class to a number, and allows only one class to be the default.

Source: `plugin/pkg/admission/priority/admission.go`.
"""

from ...api.document import Document
from ...api.errors import Forbidden
from ...api.resources import PriorityClass
from .attempt import Attempt, Objects

VERBS = ("create", "update")
RESOURCES = ("pods", "priorityclasses")


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Fill in spec.priority and spec.preemptionPolicy of a new pod, or check a class."""
    if attempt.kind is PriorityClass:
        check_default(attempt, objects)
    elif attempt.verb == "create":
        return with_priority(attempt, objects)
    return attempt.document


def with_priority(attempt: Attempt, objects: Objects) -> Document:
    """The pod with the priority of its class, or of the default class."""
    document = attempt.document
    spec = document["spec"]
    name = spec.get("priorityClassName") or ""
    stored_class = objects.find("priorityclasses", name) if name else default_class(objects)
    if stored_class is None and name:
        raise Forbidden("pods", attempt.name_so_far, f"no PriorityClass with name {name} was found")
    chosen = PriorityClass(stored_class or {"metadata": {}})
    for field, noun, value in (
        ("priority", "integer value of priority", chosen.value),
        ("preemptionPolicy", "string value of PreemptionPolicy", chosen.preemption_policy),
    ):
        if spec.get(field, value) != value:
            raise Forbidden(
                "pods",
                attempt.name_so_far,
                f"the {noun} ({spec[field]}) must not be provided in pod spec; "
                f"priority admission controller computed {value} from the given PriorityClass name",
            )
    class_name = {"priorityClassName": chosen.name} if stored_class else {}
    return {
        **document,
        "spec": {
            "preemptionPolicy": chosen.preemption_policy,
            **spec,
            **class_name,
            "priority": chosen.value,
        },
    }


def default_class(objects: Objects) -> Document | None:
    """The class of pods that name none: among several defaults, the one with the lowest value."""
    defaults = [document for document in objects.all("priorityclasses") if document.get("globalDefault")]
    return min(defaults, key=PriorityClass.value.of, default=None)


def check_default(attempt: Attempt, objects: Objects) -> None:
    """Refuse a second default class."""
    default = default_class(objects)
    if attempt.document.get("globalDefault") and default and default["metadata"]["name"] != attempt.name:
        raise Forbidden(
            attempt.kind.qualified(),
            attempt.name,
            f"PriorityClass {default['metadata']['name']} is already marked as default. "
            "Only one default can exist",
        )
