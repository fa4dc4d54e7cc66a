"""Updates the status of PodDisruptionBudgets: how many pods may be evicted now.

Source: pkg/controller/disruption/disruption.go, v1.34.

Simplified: pods whose controller is a custom resource, or cannot be scaled, count as pods without a
controller.
"""

from collections.abc import Iterable, Iterator

from ..api.conditions import find_condition, with_condition
from ..api.document import Document
from ..api.pod_state import is_active, is_ready
from ..api.resource import Resource
from ..api.resources import BY_KIND, PodDisruptionBudget
from ..api.resources.deployment import resolve_int_or_percent
from ..api.selectors import document_selects, format_selector, from_label_selector, selects
from ..client.informer import Event
from .controller import Cache, Controller, Watch, itself, transition_time
from .facts import counted_in_words
from .plan import Patch, Step, Why, WriteEvent

BUDGETS = "poddisruptionbudgets"
UNMANAGED = (
    "Pods selected by this PodDisruptionBudget (selector: {}) were found to be unmanaged. As a result, the "
    "status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account "
    'for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
)


def budgets_of_pod(event: Event, cache: Cache) -> Iterable[str]:
    """Return the budgets that select the pod, before or after the change."""
    namespace = event.key.partition("/")[0]
    versions = [version["metadata"].get("labels") for version in (event.old, event.new) if version]
    return [
        key
        for key, budget in cache.group(BUDGETS, "namespace", namespace).items()
        if any(document_selects(budget["spec"].get("selector"), labels) for labels in versions)
    ]


class DisruptionController(Controller):
    """The keys are PodDisruptionBudgets."""

    name = "disruption"
    source = "controllermanager"
    workers = 1
    watches = (Watch(BUDGETS, itself), Watch("pods", budgets_of_pod))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find(BUDGETS, key)
        if document is None:
            return
        budget = PodDisruptionBudget(document)
        selector = from_label_selector(budget.selector)
        pods = [
            pod
            for pod in cache.group("pods", "namespace", budget.namespace).values()
            if selects(selector, pod["metadata"].get("labels"))
        ]
        expected, desired, unmanaged = expectation(budget, pods, cache)
        if unmanaged:
            yield WriteEvent(
                document,
                "Warning",
                "UnmanagedPods",
                UNMANAGED.format(format_selector(selector)),
            )
        healthy = sum(is_active(pod) and is_ready(pod) for pod in pods)
        allowed = max(healthy - desired, 0) if expected > 0 else 0
        status = {
            "observedGeneration": budget.generation,
            "disruptionsAllowed": allowed,
            "currentHealthy": healthy,
            "desiredHealthy": desired,
            "expectedPods": expected,
        }
        known = document.get("status") or {}
        if {field: known.get(field) for field in status} == status:
            return
        yield Why(f"PodDisruptionBudget {key} allows {counted_in_words(allowed, 'eviction')} now")
        conditions = with_condition(document, allowance(document, allowed, cache))
        yield Patch(BUDGETS, key, {"status": {**status, "conditions": conditions}}, "status")


def expectation(budget: PodDisruptionBudget, pods: list[Document], cache: Cache) -> tuple[int, int, bool]:
    """Return how many pods are expected, how many of them must be healthy, and whether pods without a
    controller make these numbers unreliable."""
    least, most = budget.min_available, budget.max_unavailable
    if isinstance(least, int) or least is most is None:
        return len(pods), least or 0, False
    expected, unmanaged = wanted_replicas(pods, cache)
    if least is not None:
        return expected, resolve_int_or_percent(least, expected, rounded_up=True) or 0, unmanaged
    return (
        expected,
        max(expected - (resolve_int_or_percent(most, expected, rounded_up=True) or 0), 0),
        unmanaged,
    )


def wanted_replicas(pods: list[Document], cache: Cache) -> tuple[int, bool]:
    """Return how many replicas the controllers of these pods want together, and whether a pod has none."""
    scales: dict[str, int] = {}
    unmanaged = False
    for pod in pods:
        owner = workload_of(pod, cache)
        if owner is not None and owner["metadata"]["uid"] not in scales:
            above = workload_of(owner, cache) or owner
            scales[above["metadata"]["uid"]] = above["spec"].get("replicas", 1)
        unmanaged = unmanaged or owner is None
    return sum(scales.values()), unmanaged


def workload_of(document: Document, cache: Cache) -> Document | None:
    """Return the workload that controls a pod or a ReplicaSet, or None."""
    reference = Resource(document).controller or {}
    kind = BY_KIND.get(reference.get("kind", ""))
    if kind is None or "scale" not in kind.subresources:
        return None
    owner = cache.find(kind.plural, f"{document['metadata']['namespace']}/{reference['name']}")
    return owner if owner is not None and owner["metadata"]["uid"] == reference["uid"] else None


def allowance(budget: Document, allowed: int, cache: Cache) -> Document:
    """Return the condition DisruptionAllowed."""
    status = "True" if allowed else "False"
    known = find_condition(budget, "DisruptionAllowed") or {}
    return {
        "type": "DisruptionAllowed",
        "status": status,
        "reason": "SufficientPods" if allowed else "InsufficientPods",
        "message": "",
        "observedGeneration": budget["metadata"].get("generation", 1),
        "lastTransitionTime": transition_time(known, status, cache.now),
    }
