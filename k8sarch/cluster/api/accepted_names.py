"""Decides whether a CustomResourceDefinition gets its names. Within a group, the first that asks for a name
keeps it. A kind is served as soon as all its names were accepted once.

Source: apiextensions-apiserver `pkg/controller/status/naming_controller.go`, `pkg/controller/establish`.
"""

from collections.abc import Iterable

from .conditions import find_condition
from .document import Document, get
from .resources.customresourcedefinition import CustomResourceDefinition, condition

# field of the names → the reason of a conflict
REASONS = {
    "plural": "PluralConflict",
    "singular": "SingularConflict",
    "shortNames": "ShortNamesConflict",
    "kind": "KindConflict",
    "listKind": "ListKindConflict",
}


def with_accepted_names(document: Document, definitions: Iterable[Document], now: str) -> Document:
    """The definition with its `acceptedNames` and conditions; the same document if they are up to date."""
    own = CustomResourceDefinition(document)
    taken = {
        name
        for other in map(CustomResourceDefinition, definitions)
        if other.group_name == own.group_name and other.name != own.name
        for field in REASONS
        for name in listed(get(other.document, ("status", "acceptedNames", field)))
    }
    accepted = {"plural": "", "kind": "", **get(document, "status.acceptedNames", {})}
    accepted = {field: name for field, name in accepted.items() if field in own.names}
    naming = condition("NamesAccepted", "NoConflicts", "no conflicts found", now)
    for field in (*REASONS, "categories"):
        used = [f'"{name}" is already in use' for name in listed(own.names.get(field)) if name in taken]
        if used and field in REASONS:
            message = used[0] if len(used) == 1 else f"[{', '.join(used)}]"
            naming = condition("NamesAccepted", REASONS[field], message, now, "False")
        elif field in own.names:
            accepted[field] = own.names[field]
    if naming["status"] == "True" or own.is_true("Established"):
        serving = condition(
            "Established", "InitialNamesAccepted", "the initial names have been accepted", now
        )
    else:
        serving = condition("Established", "NotAccepted", "not all names are accepted", now, "False")
    others = [each for each in own.conditions if each["type"] not in ("NamesAccepted", "Established")]
    conditions = [*(unless_known(each, document) for each in (naming, serving)), *others]
    status = {**document["status"], "acceptedNames": accepted, "conditions": conditions}
    return document if status == document["status"] else {**document, "status": status}


def listed(names: str | list[str] | None) -> list[str]:
    return [names] if isinstance(names, str) else names or []


def unless_known(new: Document, document: Document) -> Document:
    """The condition, with the time of the present one if its status stays."""
    known = find_condition(document, new["type"]) or {}
    return (
        {**new, "lastTransitionTime": known.get("lastTransitionTime")}
        if known.get("status") == new["status"]
        else new
    )
