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


def is_in_application(tables: Tables, key: str) -> bool:
    """Whether the object with this "namespace/name" belongs to the application."""
    if get_own_service(tables) is None:
        return key.startswith("shop/")
    return not WITHOUT_SYSTEM_PODS.omits_object(key)


def list_counted_pods(tables: Tables) -> list[tuple[str, PodRow]]:
    """Return the keys and rows of the pods that count."""
    pods = tables["pods"].items()
    if get_own_service(tables) is None:
        return [
            (key, row)
            for key, row in pods
            if key.startswith("shop/") and row["owner"].startswith("ReplicaSet ")
        ]
    return [
        (key, row)
        for key, row in pods
        if row["owner"].startswith(("ReplicaSet ", "StatefulSet ", "DaemonSet "))
        and not WITHOUT_SYSTEM_PODS.omits_object(key)
    ]
