"""Matches a pod's nodeSelector and node affinity against the labels of a node.

Source: pkg/scheduler/framework/plugins/nodeaffinity.
"""

from ...api.node_selector import matches, term_matches
from ..framework import SCORE_MAX, Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo

REFUSAL = Refusal(("node(s) didn't match Pod's node affinity/selector",))
CONFLICT = Refusal(("pod affinity terms conflict",))


class NodeAffinity(Plugin):
    """Filter: the nodeSelector and the required affinity must match. Score: the sum of the weights of the
    preferred terms that match."""

    name = "NodeAffinity"
    weight = 2
    looks_at_one_node = True
    retry_on = ("node added", "node labels changed")

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool | Refusal:
        if pod.named_nodes == ():
            return CONFLICT
        return bool(pod.node_selector) or pod.required_affinity is not None

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        return None if matches(pod.node_selector, pod.required_affinity, node.name, node.labels) else REFUSAL

    def prepare_score(self, pod: PodInfo, nodes: list[NodeInfo], cycle: Cycle) -> bool:
        return bool(pod.preferred_affinity)

    def score(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> int:
        return sum(
            preferred["weight"]
            for preferred in pod.preferred_affinity
            if term_matches(preferred.get("preference") or {}, node.name, node.labels)
        )

    def normalize(self, scores: list[int], cycle: Cycle) -> list[int]:
        most = max(scores)
        return [score * SCORE_MAX // most if most else 0 for score in scores]
