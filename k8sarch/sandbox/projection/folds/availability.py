"""Whether the control plane accepts writes. The facts of several components affect this."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change
from k8sarch.sandbox.projection.folds.copies import update_copies
from k8sarch.sandbox.protocol.rows import ComponentStatus

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def update_writable(projection: Projection, change: Change) -> None:
    """Compute whether clients can write: they need an API server that is in use and reaches its own etcd
    member, and an etcd leader with a majority and space. Also updates the state of the API servers, and the
    copies of the members."""
    components = projection.tables["components"]
    is_full = projection.tables["metrics"].get("shop", {}).get("full", False)
    members = [key for key, row in components.items() if row["program"] == "etcd"]
    voters = [key for key in members if projection.responds(key)]
    has_majority = 2 * len(voters) > len(members)
    leading = [key for key in voters if components[key]["leads"]] if has_majority else []
    leader = max(leading, key=lambda key: components[key]["term"] or 0, default=None)
    servers = [
        key for key, row in components.items() if row["program"] == "api-server" and projection.responds(key)
    ]
    serving = 0
    for key in servers:
        status: ComponentStatus = "serving"
        if f"{key.partition('/')[0]}/etcd" not in voters:
            status = "no etcd"
        elif components[key].get("left_out"):
            status = "unhealthy"
        elif leader is None or is_full:
            status = "no writes"
        serving += status == "serving"
        projection.set("components", key, word=status)
    projection.set(
        "metrics",
        "shop",
        writable=serving > 0,
        servers=len(servers),
        voters=len(voters),
        members=len(members),
    )
    projection.tables["metrics"]["shop"].setdefault("success", None)
    update_copies(projection)
