"""Keeps pods off nodes with taints that they do not tolerate.

Source: pkg/scheduler/framework/plugins/tainttoleration; component-helpers scheduling/corev1/helpers.go.
"""

from ...api.taints import Taint, is_tolerated
from ...kernel.cost import charge
from ..framework import SCORE_MAX, Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo

REFUSAL = Refusal(("node(s) had untolerated taint(s)",))


def untolerated_taint(pod: PodInfo, node: NodeInfo) -> Taint | None:
    """Return the first taint that keeps the pod off the node, or None."""
    charge(len(node.taints) // 10)
    for taint in node.taints:
        if taint.effect != "PreferNoSchedule" and not is_tolerated(pod.tolerations, taint):
            return taint
    return None


class TaintToleration(Plugin):
    """Filter: untolerated NoSchedule and NoExecute taints. Score: fewer untolerated PreferNoSchedule taints
    are better."""

    name = "TaintToleration"
    weight = 3
    looks_at_one_node = True
    retry_on = ("node added", "node taints changed")

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        return None if untolerated_taint(pod, node) is None else REFUSAL

    def score(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> int:
        return sum(
            1
            for taint in node.taints
            if taint.effect == "PreferNoSchedule" and not is_tolerated(pod.tolerations, taint)
        )

    def normalize(self, scores: list[int], cycle: Cycle) -> list[int]:
        most = max(scores)
        if not most:
            return [SCORE_MAX] * len(scores)
        return [SCORE_MAX - score * SCORE_MAX // most for score in scores]
