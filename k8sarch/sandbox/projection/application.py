"""Says which pods the figures of a page count.

Usually they are those of the shop's Deployments. Once visitors call any other Service, they are those of all
Deployments, StatefulSets and DaemonSets, except the system pods.
"""

from k8sarch.explain import Scope
from k8sarch.sandbox.protocol.rows import PodRow, Tables

WITHOUT_SYSTEM_PODS = Scope()


def get_own_service(tables: Tables) -> str | None:
    """Return the Service that visitors call, or "" without visitors. None if the figures are of the shop."""
    return tables["metrics"].get("shop", {}).get("service")


def is_counted(tables: Tables, kind: str, key: str) -> bool:
    """Whether the pods of a workload count. `key` is its own or that of a pod."""
    if get_own_service(tables) is None:
        return kind == "Deployment" and key.startswith("shop/")
    return kind in ("Deployment", "StatefulSet", "DaemonSet") and not WITHOUT_SYSTEM_PODS.omits_object(key)


def list_counted_pods(tables: Tables) -> list[tuple[str, PodRow]]:
    """Return the keys and rows of the pods that count."""
    return [
        (key, row)
        for key, row in tables["pods"].items()
        if is_counted(tables, row["owner"].partition(" ")[0].replace("ReplicaSet", "Deployment"), key)
    ]
