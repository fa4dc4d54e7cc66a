"""Keeps two pods that need the same port of the node apart.

Source: pkg/scheduler/framework/plugins/nodeports.
"""

from ...api.pod_spec import EVERY_ADDRESS
from ...kernel.cost import charge
from ..framework import Cycle, Plugin, Refusal
from ..snapshot import NodeInfo, PodInfo

REFUSAL = Refusal(("node(s) didn't have free ports for the requested pod ports",), is_resolvable=True)


class NodePorts(Plugin):
    """Refuses a node where another pod has a port that this one needs."""

    name = "NodePorts"
    looks_at_one_node = True
    retry_on = ("node added", "pod left")

    def may_help(self, pod: PodInfo, other: PodInfo, cycle: Cycle) -> bool:
        return not {port[1:] for port in pod.host_ports}.isdisjoint(port[1:] for port in other.host_ports)

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool:
        wanted: dict[tuple[str, int], dict[str, None]] = {}  # (protocol, port) → addresses
        for address, protocol, port in pod.host_ports:
            wanted.setdefault((protocol, port), {})[address] = None
        cycle.prepared["host ports"] = wanted
        return bool(wanted)

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        wanted = cycle.prepared["host ports"]
        for other in node.pods.values():
            charge(len(other.host_ports) // 5)
            for address, protocol, port in other.host_ports:
                addresses = wanted.get((protocol, port))
                if addresses and (
                    address == EVERY_ADDRESS or address in addresses or EVERY_ADDRESS in addresses
                ):
                    return REFUSAL
        return None
