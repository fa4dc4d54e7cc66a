"""Compares two versions of a document field by field.

Items of a list are matched by their type, name, uid or ip if all have one and it is unique, else by index. So
conditions, containers and addresses are compared as people read them.
"""

from collections.abc import Iterator
from typing import Any

from k8sarch.cluster.kernel.cost import charge

NAMES = ("type", "name", "uid", "ip")
FIELD_COST = 4  # units of the cost meter
MISSING = object()
UNTOLD = ("metadata.resourceVersion",)  # every write changes it, and the revision is shown anyway


def differences(old: Any, new: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yield (path, before, now) for each field that differs; None stands for a missing value. Raises
    TooExpensive."""
    if old == new or path in UNTOLD:
        return
    if old is MISSING and isinstance(new, dict) and new:
        old = {}  # compare the fields of a new object one by one
    if isinstance(old, dict) and isinstance(new, dict):
        charge(FIELD_COST * max(len(old), len(new)))
        for name in dict.fromkeys([*old, *new]):
            yield from differences(old.get(name, MISSING), new.get(name, MISSING), joined(path, name))
    elif isinstance(old, (list, tuple)) and isinstance(new, (list, tuple)):
        charge(FIELD_COST * max(len(old), len(new)))
        before, now = named(old), named(new)
        for name in dict.fromkeys([*before, *now]):
            yield from differences(before.get(name, MISSING), now.get(name, MISSING), f"{path}[{name}]")
    else:
        yield path, None if old is MISSING else old, None if new is MISSING else new


def joined(path: str, name: str) -> str:
    """Add a name to a path. A name with dots or slashes is put in brackets."""
    if any(letter in name for letter in "./ "):
        return f"{path}[{name}]"
    return f"{path}.{name}" if path else name


def named(items: Any) -> dict[str, Any]:
    """Map the items of a list to what identifies them."""
    for key in NAMES:
        if items and all(isinstance(item, dict) and isinstance(item.get(key), str) for item in items):
            found = {item[key]: item for item in items}
            if len(found) == len(items):
                return found
    return {str(index): item for index, item in enumerate(items)}
