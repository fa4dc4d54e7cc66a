"""What `kubectl rollout status` says about a workload.

Source: `k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go`.
"""

from collections.abc import Callable

from ..api.document import Document, get

NOT_ROLLING = "rollout status is only available for RollingUpdate strategy type"


class Failed(Exception):
    """The rollout has failed, or has no status. The text is kubectl's."""


def of_deployment(document: Document) -> tuple[str, bool]:
    """Return the status of a Deployment, and whether the rollout is complete. Raises Failed."""
    name, status = document["metadata"]["name"], document.get("status") or {}
    waiting = f'Waiting for deployment "{name}" rollout to finish: '
    if document["metadata"].get("generation", 0) > status.get("observedGeneration", 0):
        return "Waiting for deployment spec update to be observed...", False
    reasons = [each.get("reason") for each in status.get("conditions") or () if each["type"] == "Progressing"]
    if "ProgressDeadlineExceeded" in reasons:
        raise Failed(f'deployment "{name}" exceeded its progress deadline')
    wanted, total = get(document, "spec.replicas"), status.get("replicas", 0)
    updated, available = status.get("updatedReplicas", 0), status.get("availableReplicas", 0)
    if updated < (1 if wanted is None else wanted):
        return f"{waiting}{updated} out of {wanted} new replicas have been updated...", False
    if total > updated:
        return f"{waiting}{total - updated} old replicas are pending termination...", False
    if available < updated:
        return f"{waiting}{available} of {updated} updated replicas are available...", False
    return f'deployment "{name}" successfully rolled out', True


def of_daemon_set(document: Document) -> tuple[str, bool]:
    """Return the status of a DaemonSet, and whether the rollout is complete. Raises Failed."""
    name, status = document["metadata"]["name"], document.get("status") or {}
    waiting = f'Waiting for daemon set "{name}" rollout to finish: '
    if get(document, "spec.updateStrategy.type") != "RollingUpdate":
        raise Failed(NOT_ROLLING)
    if document["metadata"].get("generation", 0) > status.get("observedGeneration", 0):
        return "Waiting for daemon set spec update to be observed...", False
    wanted, updated = status.get("desiredNumberScheduled", 0), status.get("updatedNumberScheduled", 0)
    available = status.get("numberAvailable", 0)
    if updated < wanted:
        return f"{waiting}{updated} out of {wanted} new pods have been updated...", False
    if available < wanted:
        return f"{waiting}{available} of {wanted} updated pods are available...", False
    return f'daemon set "{name}" successfully rolled out', True


def of_stateful_set(document: Document) -> tuple[str, bool]:
    """Return the status of a StatefulSet, and whether the rollout is complete. Raises Failed."""
    status, strategy = document.get("status") or {}, get(document, "spec.updateStrategy") or {}
    if strategy.get("type") != "RollingUpdate":
        raise Failed(NOT_ROLLING)
    seen = status.get("observedGeneration", 0)
    if not seen or document["metadata"].get("generation", 0) > seen:
        return "Waiting for statefulset spec update to be observed...", False
    wanted, updated = get(document, "spec.replicas") or 0, status.get("updatedReplicas", 0)
    missing = wanted - status.get("readyReplicas", 0)
    if missing > 0:
        return f"Waiting for {missing} pods to be ready...", False
    if strategy.get("rollingUpdate") is not None:
        part = wanted - (get(strategy, "rollingUpdate.partition") or 0)
        if updated < part:
            message = f"{updated} out of {part} new pods have been updated..."
            return f"Waiting for partitioned roll out to finish: {message}", False
        return f"partitioned roll out complete: {updated} new pods have been updated...", True
    current, update = status.get("currentRevision"), status.get("updateRevision")
    if update != current:
        message = f"{updated} pods at revision {update}..."
        return f"waiting for statefulset rolling update to complete {message}", False
    pods = status.get("currentReplicas", 0)
    return f"statefulset rolling update complete {pods} pods at revision {current}...", True


VIEWERS: dict[str, Callable[[Document], tuple[str, bool]]] = {
    "Deployment": of_deployment,
    "DaemonSet": of_daemon_set,
    "StatefulSet": of_stateful_set,
}
