"""The rows of the Network scene with the focus "routes": two workers, and the routes between their pods."""

from typing import TypedDict

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.cni.address_plan import node_address, pod_range

FOCUS = "routes"


class RoutesRow(TypedDict):
    """One of the two workers."""

    address: str
    range: str  # of its pods' addresses
    has_route: bool  # to the other worker
    has_agent: bool  # whether the network plugin runs on it


def build_route_rows(cluster: Cluster) -> dict[str, RoutesRow]:
    """Return two workers by name, or none. A pair between which a route is missing is preferred."""
    world = cluster.world
    missing = world.links.missing_routes
    workers = [name for name, machine in world.machines.items() if machine.role == "worker"]
    pair = next((list(ends) for ends in missing if all(name in workers for name in ends)), workers[:2])
    rows: dict[str, RoutesRow] = {
        node: {
            "address": node_address(node),
            "range": pod_range(node),
            "has_route": (node, other) not in missing,
            "has_agent": not world.is_down(f"{node}/network-plugin"),
        }
        for node, other in zip(pair, reversed(pair), strict=True)
    }
    return rows if len(rows) == 2 else {}
