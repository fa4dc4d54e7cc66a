"""Keeps new pods off cordoned nodes (`kubectl cordon`).

Source: pkg/scheduler/framework/plugins/nodeunschedulable.
"""

from ...api.taints import Taint, is_tolerated
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo

CORDONED = Taint("node.kubernetes.io/unschedulable", "", "NoSchedule")
REFUSAL = Refusal(("node(s) were unschedulable",))


class NodeUnschedulable(Plugin):
    """Refuses a node with spec.unschedulable, unless the pod tolerates the taint of that name."""

    name = "NodeUnschedulable"
    looks_at_one_node = True
    retry_on = ("node added", "node taints changed")

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        if node.unschedulable and not is_tolerated(pod.tolerations, CORDONED):
            return REFUSAL
        return None
