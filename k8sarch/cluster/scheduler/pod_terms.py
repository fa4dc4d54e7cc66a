"""The terms of pod affinity and anti-affinity: which pods they select, and in which domain.

Source: pkg/scheduler/framework/types.go (AffinityTerm).
"""

from typing import NamedTuple

from ..api.document import Document, get
from ..api.selectors import Requirement, Selector, from_label_selector, selects

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


class Term(NamedTuple):
    """Selects pods in the same domain, which is the value of the node label `key`. `weight` is negative for a
    preference to stay away."""

    key: str
    selector: Selector
    namespaces: tuple[str, ...]
    namespace_selector: Selector | None
    weight: int = 0

    def takes(self, namespace: str, labels: dict[str, str], namespaces: dict[str, Document]) -> bool:
        """Return whether the term selects a pod with these labels in `namespace`."""
        is_in = namespace in self.namespaces or (
            self.namespace_selector is not None
            and selects(self.namespace_selector, get(namespaces.get(namespace) or {}, "metadata.labels"))
        )
        return is_in and selects(self.selector, labels)


class Terms(NamedTuple):
    """All terms of a pod: required affinity (`near`), required anti-affinity (`apart`), and preferences."""

    near: tuple[Term, ...]
    apart: tuple[Term, ...]
    preferred: tuple[Term, ...]

    @property
    def need_namespaces(self) -> bool:
        """Whether a term selects namespaces by their labels."""
        return any(term.namespace_selector for term in (*self.near, *self.apart, *self.preferred))


def term_of(term: Document, namespace: str, labels: dict[str, str], weight: int = 0) -> Term:
    """Return a term of a pod with these labels in `namespace`."""
    selector = from_label_selector(term.get("labelSelector"))
    for field, operator in (("matchLabelKeys", "in"), ("mismatchLabelKeys", "notin")):
        selector += tuple(
            Requirement(key, operator, (labels[key],)) for key in term.get(field) or () if key in labels
        )
    namespaces, chosen = tuple(term.get("namespaces") or ()), term.get("namespaceSelector")
    return Term(
        term["topologyKey"],
        selector,
        namespaces or (() if chosen is not None else (namespace,)),
        None if chosen is None else from_label_selector(chosen),
        weight,
    )


def terms_of(affinity: Document, namespace: str, labels: dict[str, str]) -> Terms | None:
    """Return the terms in the affinity of a pod, or None if there are none."""
    near, apart = affinity.get("podAffinity") or {}, affinity.get("podAntiAffinity") or {}
    if not near and not apart:
        return None
    return Terms(
        tuple(term_of(term, namespace, labels) for term in near.get(REQUIRED) or ()),
        tuple(term_of(term, namespace, labels) for term in apart.get(REQUIRED) or ()),
        tuple(
            term_of(each["podAffinityTerm"], namespace, labels, sign * each["weight"])
            for side, sign in ((near, 1), (apart, -1))
            for each in side.get(PREFERRED) or ()
        ),
    )
