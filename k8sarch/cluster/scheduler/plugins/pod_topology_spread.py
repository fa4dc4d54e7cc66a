"""Spreads matching pods over nodes and zones.

A pod without constraints gets the default ones: maxSkew 3 over hostname and 5 over zone. They count the pods
that match the selectors of the pod's Services and ReplicaSet.

Source: pkg/scheduler/framework/plugins/podtopologyspread (filtering.go, scoring.go, common.go), v1.34.
"""

from math import log
from typing import NamedTuple

from ...api.node_selector import matches
from ...api.selectors import (
    NOTHING,
    Requirement,
    Selector,
    from_label_selector,
    from_map,
    has_labels,
    selects,
)
from ...kernel.cost import charge
from ..framework import SCORE_MAX, Cycle, Plugin, Refusal
from ..snapshot import ZONE, NodeInfo, PodInfo
from .taint_toleration import untolerated_taint

HOSTNAME = "kubernetes.io/hostname"
REASON = "node(s) didn't match pod topology spread constraints"
REFUSAL = Refusal((REASON,), is_resolvable=True)
REFUSAL_WITHOUT_LABEL = Refusal((f"{REASON} (missing required label)",))
# In whole thousandths, so that every machine computes the same score.
WEIGHTS = tuple(round(log(size + 2) * 1000) for size in range(5001))


class Constraint(NamedTuple):
    """One spread constraint: `key` is the topology label, `selector` selects the pods to count."""

    key: str
    skew_max: int
    selector: Selector
    domains_min: int = 1
    honors_affinity: bool = True
    honors_taints: bool = False


class Hard(NamedTuple):
    """A DoNotSchedule constraint. `counts`: domain → matching pods. `lowest`: the smallest count."""

    constraint: Constraint
    counts: dict[str, int]
    lowest: int
    matches_itself: int


class Soft(NamedTuple):
    """A ScheduleAnyway constraint, with the result of `present` and its weight in thousandths."""

    constraint: Constraint
    counts: dict[str, int]
    weight: int


def constraints_of(pod: PodInfo, when: str) -> list[Constraint]:
    """Return the pod's own constraints of one kind, DoNotSchedule or ScheduleAnyway."""
    return [
        Constraint(
            each["topologyKey"],
            each["maxSkew"],
            (*from_label_selector(each.get("labelSelector")), *own_labels(pod, each.get("matchLabelKeys"))),
            each.get("minDomains") or 1,
            each.get("nodeAffinityPolicy", "Honor") == "Honor",
            each.get("nodeTaintsPolicy") == "Honor",
        )
        for each in pod.spread_constraints
        if each["whenUnsatisfiable"] == when
    ]


def own_labels(pod: PodInfo, keys: list[str] | None) -> Selector:
    """Return a selector for the values that the pod's labels `keys` have."""
    return tuple(Requirement(key, "in", (pod.labels[key],)) for key in keys or () if key in pod.labels)


def default_constraints(pod: PodInfo, cycle: Cycle) -> list[Constraint]:
    """Return the default constraints, or none if no Service or ReplicaSet selects the pod."""
    found: dict[Requirement, None] = {}
    for service in cycle.services.values():
        if service["metadata"]["namespace"] == pod.namespace:
            wanted = service["spec"].get("selector")
            if wanted and has_labels(pod.labels, wanted):
                charge(len(wanted))
                found.update(dict.fromkeys(from_map(wanted)))
    for reference in pod.document["metadata"].get("ownerReferences") or ():
        owner = cycle.replica_sets.get(f"{pod.namespace}/{reference['name']}")
        if owner is not None and reference["kind"] == "ReplicaSet":
            found.update(dict.fromkeys(from_label_selector(owner["spec"].get("selector"))))
    selector = tuple(found)
    if not selector or selector == NOTHING:
        return []
    return [Constraint(HOSTNAME, 3, selector), Constraint(ZONE, 5, selector)]


def is_eligible(pod: PodInfo, node: NodeInfo, constraint: Constraint) -> bool:
    """Return whether pods on the node count for the constraint."""
    if constraint.honors_taints and untolerated_taint(pod, node) is not None:
        return False
    return not constraint.honors_affinity or matches(
        pod.node_selector, pod.required_affinity, node.name, node.labels
    )


def counted(pod: PodInfo, nodes: list[NodeInfo], constraint: Constraint, cycle: Cycle) -> dict[str, int]:
    """Return domain → number of matching pods, over the eligible `nodes` that have the topology label."""
    matching = cycle.snapshot.matching(pod.namespace, constraint.selector)
    counts: dict[str, int] = {}
    for node in nodes:
        domain = node.labels.get(constraint.key)
        if domain is not None and is_eligible(pod, node, constraint):
            counts[domain] = counts.get(domain, 0) + matching.get(node.name, 0)
    return counts


def present(pod: PodInfo, constraint: Constraint, cycle: Cycle) -> dict[str, int]:
    """Return domain → number of matching pods. For hostnames, the domain is the name of the node.

    Unlike `counted`, it looks only at the nodes where such pods run, which are few in a large cluster.
    """
    matching = cycle.snapshot.matching(pod.namespace, constraint.selector)
    if constraint.key == HOSTNAME:
        return matching
    # without these, every node is eligible
    is_selective = constraint.honors_taints or pod.node_selector or pod.required_affinity
    counts: dict[str, int] = {}
    for name, number in matching.items():
        node = cycle.snapshot.nodes.get(name)
        if not number or node is None or not node.is_known:
            continue
        domain = node.labels.get(constraint.key)
        if domain is not None and (not is_selective or is_eligible(pod, node, constraint)):
            counts[domain] = counts.get(domain, 0) + number
    return counts


class PodTopologySpread(Plugin):
    """Filter: DoNotSchedule constraints. Score: ScheduleAnyway and default constraints; fewer matching pods
    are better."""

    name = "PodTopologySpread"
    weight = 2
    retry_on = (
        "node added",
        "node left",
        "node labels changed",
        "node taints changed",
        "pod came",
        "pod left",
        "pod labels changed",
    )

    def may_help(self, pod: PodInfo, other: PodInfo, cycle: Cycle) -> bool:
        return other.namespace == pod.namespace and any(
            selects(each.selector, other.labels) for each in constraints_of(pod, "DoNotSchedule")
        )

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        constraints = constraints_of(pod, "DoNotSchedule") if pod.spread_constraints else []
        if not constraints:
            return False
        keys = [constraint.key for constraint in constraints]
        nodes = [node for node in cycle.nodes if all(key in node.labels for key in keys)]
        prepared = []
        for constraint in constraints:
            counts = counted(pod, nodes, constraint, cycle)
            lowest = min(counts.values(), default=0) if len(counts) >= constraint.domains_min else 0
            prepared.append(Hard(constraint, counts, lowest, int(selects(constraint.selector, pod.labels))))
        cycle.prepared["hard spread"] = prepared
        return True

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        for constraint, counts, lowest, matches_itself in cycle.prepared["hard spread"]:
            domain = node.labels.get(constraint.key)
            if domain is None:
                return REFUSAL_WITHOUT_LABEL
            if counts.get(domain, 0) + matches_itself - lowest > constraint.skew_max:
                return REFUSAL
        return None

    def prepare_score(self, pod: PodInfo, nodes: list[NodeInfo], cycle: Cycle) -> bool:
        is_own = bool(pod.spread_constraints)
        constraints = constraints_of(pod, "ScheduleAnyway") if is_own else default_constraints(pod, cycle)
        if not constraints:
            return False
        ignored = {
            node.name: True
            for node in nodes
            if is_own and not all(constraint.key in node.labels for constraint in constraints)
        }
        kept = [node for node in nodes if node.name not in ignored]
        prepared = []
        for constraint in constraints:
            if constraint.key == HOSTNAME:
                size = len(kept)
            else:
                size = len(
                    dict.fromkeys(
                        node.labels[constraint.key] for node in kept if constraint.key in node.labels
                    )
                )
            prepared.append(Soft(constraint, present(pod, constraint, cycle), WEIGHTS[size]))
        cycle.prepared["soft spread"] = prepared
        cycle.prepared["ignored"] = [node.name in ignored for node in nodes]
        return True

    def score(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> int:
        total = 0
        for constraint, counts, weight in cycle.prepared["soft spread"]:
            domain = node.labels.get(constraint.key)
            if domain is not None:
                place = node.name if constraint.key == HOSTNAME else domain
                total += counts.get(place, 0) * weight + (constraint.skew_max - 1) * 1000
        return (total + 500) // 1000

    def normalize(self, scores: list[int], cycle: Cycle) -> list[int]:
        ignored = cycle.prepared["ignored"]
        kept = [score for score, is_ignored in zip(scores, ignored, strict=True) if not is_ignored]
        most, least = max(kept, default=0), min(kept, default=0)
        return [
            0 if is_ignored else SCORE_MAX * (most + least - score) // most if most else SCORE_MAX
            for score, is_ignored in zip(scores, ignored, strict=True)
        ]
