"""Places pods near other pods, or away from them.

Anti-affinity works both ways: a pod is also kept away from pods whose anti-affinity selects it.

Source: pkg/scheduler/framework/plugins/interpodaffinity (filtering.go, scoring.go).
"""

from collections.abc import Iterator

from ...kernel.cost import charge
from ..framework import SCORE_MAX, Cycle, Plugin, Refusal
from ..pod_terms import Term
from ..snapshot import NodeInfo, PodInfo

NOT_NEAR = Refusal(("node(s) didn't match pod affinity rules",))
NOT_APART = Refusal(("node(s) didn't match pod anti-affinity rules",), is_resolvable=True)
UNWANTED = Refusal(("node(s) didn't satisfy existing pods anti-affinity rules",), is_resolvable=True)
TERM_COST = 2  # of comparing one term with one pod
REQUIRED_WEIGHT = 1  # hardPodAffinityWeight: what a required affinity of another pod adds to the score

Domains = dict[tuple[str, str], int]  # (node label, value) → number or weight of the pods there


def add(domains: Domains, term: Term, node: NodeInfo, amount: int) -> None:
    """Add `amount` to the domain of a term in which `node` lies."""
    value = node.labels.get(term.key)
    if value is not None:
        domains[term.key, value] = domains.get((term.key, value), 0) + amount


def is_in(domains: Domains, term: Term, node: NodeInfo) -> bool:
    """Return whether `node` lies in one of the domains."""
    return domains.get((term.key, node.labels.get(term.key, "")), 0) > 0


def takes(term: Term, pod: PodInfo, cycle: Cycle) -> bool:
    return term.takes(pod.namespace, pod.labels, cycle.cached("namespaces"))


def placed_pods(cycle: Cycle) -> Iterator[tuple[PodInfo, NodeInfo]]:
    """Yield all pods on known nodes."""
    return ((other, node) for node in cycle.nodes for other in node.pods.values())


class InterPodAffinity(Plugin):
    """Filter: required affinity and anti-affinity. Score: preferred ones."""

    name = "InterPodAffinity"
    weight = 2
    retry_on = ("node added", "node labels changed", "pod came", "pod left", "pod labels changed")

    def may_help(self, pod: PodInfo, other: PodInfo, cycle: Cycle) -> bool:
        own = (*pod.terms.near, *pod.terms.apart) if pod.terms else ()
        theirs = other.terms.apart if other.terms else ()
        charge(TERM_COST * (len(own) + len(theirs)))
        return any(takes(term, other, cycle) for term in own) or any(
            takes(term, pod, cycle) for term in theirs
        )

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        terms, others = pod.terms, cycle.snapshot.with_terms
        if not others and (terms is None or not (terms.near or terms.apart)):
            return False
        near: Domains = {}
        apart: Domains = {}
        unwanted: Domains = {}
        for other, node in cycle.snapshot.pods_with_terms():
            for term in other.terms.apart if other.terms is not None else ():
                charge(TERM_COST)
                if takes(term, pod, cycle):
                    add(unwanted, term, node, 1)
        if terms is not None and (terms.near or terms.apart):
            charge(TERM_COST * len(terms.near + terms.apart) * len(cycle.snapshot.placed))
            for other, node in placed_pods(cycle):
                if terms.near and all(takes(term, other, cycle) for term in terms.near):
                    for term in terms.near:
                        add(near, term, node, 1)
                for term in terms.apart:
                    if takes(term, other, cycle):
                        add(apart, term, node, 1)
        cycle.prepared["pod affinity"] = near, apart, unwanted
        return True

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        near, apart, unwanted = cycle.prepared["pod affinity"]
        if pod.terms is not None:
            if not self.is_near(pod, pod.terms.near, node, near, cycle):
                return NOT_NEAR
            if any(is_in(apart, term, node) for term in pod.terms.apart):
                return NOT_APART
        if any(node.labels.get(key) == value for key, value in unwanted):
            return UNWANTED
        return None

    def is_near(
        self, pod: PodInfo, terms: tuple[Term, ...], node: NodeInfo, near: Domains, cycle: Cycle
    ) -> bool:
        """Return whether every term finds a pod in the domain of `node`.

        The first pod of a group that selects itself may run anywhere.
        """
        if any(term.key not in node.labels for term in terms):
            return False
        if all(is_in(near, term, node) for term in terms):
            return True
        return not near and all(takes(term, pod, cycle) for term in terms)

    def prepare_score(self, pod: PodInfo, nodes: list[NodeInfo], cycle: Cycle) -> bool:
        own = pod.terms.preferred if pod.terms is not None else ()
        if not own and not cycle.snapshot.with_terms:
            return False
        domains: Domains = {}
        for other, node in placed_pods(cycle) if own else ():
            for term in own:
                if takes(term, other, cycle):
                    add(domains, term, node, term.weight)
        for other, node in cycle.snapshot.pods_with_terms():
            assert other.terms is not None, "the snapshot found its terms"
            for term in (*other.terms.near, *other.terms.preferred):
                if takes(term, pod, cycle):
                    add(domains, term, node, term.weight or REQUIRED_WEIGHT)
        cycle.prepared["preferred domains"] = domains
        return bool(domains)

    def score(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> int:
        domains: Domains = cycle.prepared["preferred domains"]
        return sum(weight for (key, value), weight in domains.items() if node.labels.get(key) == value)

    def normalize(self, scores: list[int], cycle: Cycle) -> list[int]:
        least, most = min(scores), max(scores)
        return [SCORE_MAX * (score - least) // (most - least) if most > least else 0 for score in scores]
