"""Reads the fields that all stored objects have in common."""

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources import RESOURCES

Stored = dict[str, dict[str, Document]]  # resource → "namespace/name" or "name" → object

ITEMS_MAX = 4  # of a list or a map in a row
PLURALS = {kind.kind: kind.plural for kind in RESOURCES}


def reference_of(resource: str, key: str) -> str:
    return f"services/{key}" if resource == "services" else f"object/{resource}/{key}"


def shorten(value: object, length: int = 60) -> str:
    """Return a user's value as one line of at most `length` characters."""
    text = str(value)
    line = " ".join(text[:length].split())
    return line if len(text) <= length else f"{line[: length - 1]}…"


def owner_of(document: Document) -> str:
    """Return the reference of the object that controls this one, or "" if none of a built-in kind does."""
    metadata = document["metadata"]
    for owner in metadata.get("ownerReferences") or ():
        if owner.get("controller") and owner["kind"] in PLURALS:
            return reference_of(
                PLURALS[owner["kind"]], f"{metadata.get('namespace')}/{shorten(owner['name'], 253)}"
            )
    return ""


def finalizers_of(document: Document) -> list[str]:
    return [shorten(finalizer) for finalizer in (document["metadata"].get("finalizers") or ())[:ITEMS_MAX]]
