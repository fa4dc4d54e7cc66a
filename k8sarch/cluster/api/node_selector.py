"""Matches nodes against a nodeSelector and a required node affinity.

A node must match one of the terms, and all expressions of that term. An empty term matches nothing.
matchFields supports only metadata.name.

Source: component-helpers, scheduling/corev1/nodeaffinity/nodeaffinity.go.
"""

import re
from collections.abc import Mapping

from ..kernel.cost import charge
from .document import Document

INT64 = re.compile(r"[+-]?[0-9]{1,19}")


def holds(expression: Document, labels: Mapping[str, str]) -> bool:
    """Return whether `labels` satisfy one expression {key, operator, values}."""
    value = labels.get(expression["key"])
    values: list[str] = expression.get("values") or []
    charge(len(values) // 40)
    match expression["operator"]:
        case "In":
            return value in values
        case "NotIn":
            return value not in values
        case "Exists":
            return value is not None
        case "DoesNotExist":
            return value is None
        case "Gt" | "Lt":
            found, limit = whole(value), whole(values[0])
            if found is None or limit is None:
                return False
            return found > limit if expression["operator"] == "Gt" else found < limit
    return False


def whole(text: str | None) -> int | None:
    """Return the integer in a label value, or None if it is not an int64."""
    return int(text) if text is not None and INT64.fullmatch(text) else None


def term_matches(term: Document, name: str, labels: Mapping[str, str]) -> bool:
    """Return whether the node `name` with `labels` satisfies all expressions of a term."""
    expressions, fields = term.get("matchExpressions") or (), term.get("matchFields") or ()
    charge(1 + (len(expressions) + len(fields)) // 3)
    if not expressions and not fields:
        return False
    for expression in expressions:
        if not holds(expression, labels):
            return False
    return all(holds(expression, {"metadata.name": name}) for expression in fields)


def named_nodes(required: Document | None) -> tuple[str, ...] | None:
    """Return the only nodes that a required node affinity can match, or None if a term names no node."""
    names: list[str] = []
    for term in (required or {}).get("nodeSelectorTerms") or [{}]:
        lists = [
            each.get("values") or () for each in term.get("matchFields") or () if each["operator"] == "In"
        ]
        if not lists:
            return None
        names += [name for name in lists[0] if all(name in other for other in lists)]
    return tuple(names)


def matches(
    node_selector: Mapping[str, str], required: Document | None, name: str, labels: Mapping[str, str]
) -> bool:
    """Return whether a node satisfies both the nodeSelector and the required node affinity."""
    charge(len(node_selector) // 20)
    for key, value in node_selector.items():
        if labels.get(key) != value:
            return False
    if required is None:
        return True
    return any(term_matches(term, name, labels) for term in required.get("nodeSelectorTerms") or ())
