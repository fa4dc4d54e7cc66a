"""Taints of nodes, and which pods tolerate them.

Source: api/core/v1/toleration.go; pkg/apis/core/v1/helper/helpers.go.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ..kernel.cost import charge
from .document import Document

TOLERATION_SECONDS_MAX = 2**31  # seconds; the instant of an eviction must fit in 64 bits


class Taint(NamedTuple):
    """A taint of a node. `effect` is NoSchedule, PreferNoSchedule or NoExecute."""

    key: str
    value: str
    effect: str


def taint_of(document: Document) -> Taint:
    """Return an entry of spec.taints as a Taint."""
    return Taint(document["key"], document.get("value") or "", document["effect"])


def tolerates(toleration: Document, taint: Taint) -> bool:
    """Return whether one toleration of a pod matches `taint`."""
    effect, key = toleration.get("effect"), toleration.get("key")
    if effect and effect != taint.effect:
        return False
    if key and key != taint.key:
        return False
    if toleration.get("operator", "Equal") == "Exists":
        return True
    return bool(key) and (toleration.get("value") or "") == taint.value


def is_tolerated(tolerations: Sequence[Document], taint: Taint) -> bool:
    """Return whether any toleration matches `taint`. Raises TooExpensive."""
    charge(1 + len(tolerations) // 6)
    return any(tolerates(toleration, taint) for toleration in tolerations)


def toleration_seconds(tolerations: Sequence[Document], taints: Sequence[Document]) -> int | None:
    """Return for how many seconds all taints are tolerated: 0 if one is not tolerated, None for no limit.

    If several tolerations match a taint, the first one counts (`GetMatchingTolerations`).
    """
    # An index, because all pods of a node are checked in one event: key → (value, effect) → first position.
    by_key: dict[str, dict[tuple[str | None, str], int]] = {}
    for index, toleration in enumerate(tolerations):
        value = None if toleration.get("operator") == "Exists" else toleration.get("value") or ""
        by_key.setdefault(toleration.get("key") or "", {}).setdefault(
            (value, toleration.get("effect") or ""), index
        )
    shortest: int | None = None
    for taint in taints:
        effect, value = taint["effect"], taint.get("value") or ""
        first = len(tolerations)
        for key, wanted_value in (("", None), (taint["key"], None), (taint["key"], value)):
            if indexes := by_key.get(key):
                first = min(
                    first, indexes.get((wanted_value, ""), first), indexes.get((wanted_value, effect), first)
                )
        if first == len(tolerations):
            return 0
        wait = tolerations[first].get("tolerationSeconds")
        if wait is not None and (shortest is None or wait < shortest):
            shortest = min(max(wait, 0), TOLERATION_SECONDS_MAX)
    return shortest
