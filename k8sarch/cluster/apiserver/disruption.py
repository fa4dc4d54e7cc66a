"""Refuses an eviction that would violate a PodDisruptionBudget, or subtracts it from what the budget allows.

Source: `pkg/registry/core/pod/storage/eviction.go`.
"""

from ..api.document import Document, get
from ..api.errors import StatusError, TooManyRequests
from ..api.pod_state import is_active, is_ready
from ..api.resources import PodDisruptionBudget
from ..api.selectors import from_label_selector, selects
from ..api.times import timestamp
from .admission import Objects

VIOLATION = "Cannot evict pod as it would violate the pod's disruption budget."
RETRY_WHEN_SEEN = 10  # seconds


def check_budget(pod: Document, objects: Objects) -> Document | None:
    """Return the budget with the eviction in its status, or None if no budget counts it. Raises
    TooManyRequests if the disruption budget does not allow the eviction of the pod now."""
    if not is_active(pod) or (pod.get("status") or {}).get("phase") == "Pending":
        return None
    namespace, labels = pod["metadata"]["namespace"], pod["metadata"].get("labels")
    budgets = [
        budget
        for budget in map(PodDisruptionBudget, objects.all("poddisruptionbudgets"))
        if budget.namespace == namespace and selects(from_label_selector(budget.selector), labels)
    ]
    if not budgets:
        return None
    if len(budgets) > 1:
        raise StatusError(
            "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
        )
    budget = budgets[0]
    needed = budget.desired_healthy
    if not is_ready(pod) and (
        budget.unhealthy_policy == "AlwaysAllow" or budget.current_healthy >= needed > 0
    ):
        return None
    name, disrupted = pod["metadata"]["name"], get(budget.document, "status.disruptedPods", {})
    if name in disrupted:  # an earlier attempt has counted it
        return None
    if budget.observed_generation < budget.generation:
        raise violation(
            f"The disruption budget {budget.name} is still being processed by the server.", RETRY_WHEN_SEEN
        )
    if budget.disruptions_allowed <= 0:
        why = f"needs {needed} healthy pods and has {budget.current_healthy} currently"
        raise violation(f"The disruption budget {budget.name} {why}", 0)
    status = {
        **budget.document["status"],
        "disruptionsAllowed": budget.disruptions_allowed - 1,
        "disruptedPods": {**disrupted, name: timestamp(objects.now)},
    }
    return {**budget.document, "status": status}


def violation(why: str, retry_after: int) -> TooManyRequests:
    """The error that tells the client to retry the eviction later."""
    error = TooManyRequests(VIOLATION, retry_after)
    error.details["causes"] = [{"reason": "DisruptionBudget", "message": why}]
    return error
