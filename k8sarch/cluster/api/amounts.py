"""Amounts of resources by name, such as {"cpu": 500m, "memory": 1Gi}, and the totals of a pod.

Source: component-helpers `resource/helpers.go` (PodRequests, PodLimits).
"""

from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from ..kernel.cost import charge
from .document import Document
from .quantity import is_binary, quantity_text, thousandths


class Amount(NamedTuple):
    """An amount in thousandths of its unit. `is_binary`: written with suffixes such as Mi instead of M."""

    size: int
    is_binary: bool = False

    def __str__(self) -> str:
        return quantity_text(self.size, self.is_binary)


Amounts = dict[str, Amount]
ZERO = Amount(0)
FEW = 8  # resources; usual objects have no more, and are not worth charging for


def amounts_of(quantities: Mapping[str, str | int] | None) -> Amounts:
    """Parse the quantities of a document, such as the `limits` of a container. Malformed ones are skipped;
    the validation reports them."""
    found = Amounts()
    if quantities and len(quantities) > FEW:
        charge(3 * len(quantities))
    for name, quantity in (quantities or {}).items():
        with suppress(ValueError):
            found[name] = Amount(thousandths(quantity), is_binary(quantity))
    return found


def total(first: Amounts, second: Amounts) -> Amounts:
    """Add two sets of amounts. A sum keeps the kind of suffix of the first amount that is not zero."""
    if len(first) > FEW:
        charge(len(first) // 50)
    found = dict(first)
    for name, (size, binary) in second.items():
        there = found.get(name, ZERO)
        found[name] = Amount(there.size + size, there.is_binary if there.size else binary)
    return found


def largest(first: Amounts, second: Amounts) -> Amounts:
    """The larger amount for each name."""
    if len(second) > FEW:
        charge(len(second))
    return {**first, **{name: max(amount, first.get(name, ZERO)) for name, amount in second.items()}}


def pod_amounts(spec: Document, part: str) -> Amounts:
    """The total requests or limits of a pod; `part` is "requests" or "limits".

    Init containers run one after the other, so only the largest of them counts, together with the sidecars
    that started before it. The total is that or the sum of all containers and sidecars, whichever is larger.
    """
    containers, sidecars, initial = Amounts(), Amounts(), Amounts()
    for container in spec.get("containers") or ():
        containers = total(containers, amounts_of((container.get("resources") or {}).get(part)))
    for container in spec.get("initContainers") or ():
        needed = total(sidecars, amounts_of((container.get("resources") or {}).get(part)))
        initial = largest(initial, needed)
        if container.get("restartPolicy") == "Always":
            sidecars = needed
    found = largest(total(containers, sidecars), initial)
    overhead = amounts_of(spec.get("overhead"))
    if part == "limits":
        overhead = {name: amount for name, amount in overhead.items() if name in found}
    return total(found, overhead)
