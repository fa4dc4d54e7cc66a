"""Updates the status of PodDisruptionBudgets: how many pods may be evicted now.

Source: pkg/controller/disruption/disruption.go, v1.34.
"""

from collections.abc import Iterable, Iterator

from ..api.conditions import find_condition, with_condition
from ..api.document import Document, get
from ..api.pod_state import is_active, is_ready
from ..api.resource import Resource
from ..api.resources import PodDisruptionBudget
from ..api.resources.deployment import resolve_int_or_percent
from ..api.selectors import document_selects, from_label_selector, selects
from ..api.times import instant_of
from ..client.informer import Event
from ..kernel.clock import minutes
from .controller import Cache, Controller, Watch, controller_of, controller_uid, own_key, transition_time
from .facts import counted_in_words
from .plan import Patch, Requeue, Step, Why, WriteEvent
from .scales import NoObject, NoScale, NotScalable, Scale, find_scale

BUDGETS = "poddisruptionbudgets"
DELETION_TIMEOUT = minutes(2)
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
    watches = (Watch(BUDGETS, own_key), Watch("pods", budgets_of_pod))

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
        if not pods:
            yield WriteEvent(document, "Normal", "NoPods", "No matching pods found")
        try:
            expected, desired, unmanaged = expectation(budget, pods, cache)
        except NoScale as error:
            yield from forbid_evictions(budget, str(error), cache)
            return
        if unmanaged:
            message = UNMANAGED.format(go_text(budget.selector or {}))
            yield WriteEvent(document, "Warning", "UnmanagedPods", message)
        evicted = get(document, "status.disruptedPods", {})
        # The API server has allowed these evictions, and the pods do not show it yet.
        pending = {
            name
            for pod in filter(is_active, pods)
            if (name := pod["metadata"]["name"]) in evicted
            and cache.now < (instant_of(evicted[name]) or 0) + DELETION_TIMEOUT
        }
        if pending:
            yield Requeue(DELETION_TIMEOUT)
        healthy = sum(
            is_active(pod) and is_ready(pod) and pod["metadata"]["name"] not in pending for pod in pods
        )
        allowed = max(healthy - desired, 0) if expected > 0 else 0
        status: Document = {
            "observedGeneration": budget.generation,
            "disruptionsAllowed": allowed,
            "currentHealthy": healthy,
            "desiredHealthy": desired,
            "expectedPods": expected,
        }
        known = document.get("status") or {}
        reason = "SufficientPods" if allowed else "InsufficientPods"
        condition = {**allowance(document, reason, "", cache), "observedGeneration": budget.generation}
        is_known = {field: known.get(field) for field in status} == status and condition in budget.conditions
        if is_known and len(pending) == len(evicted):
            return
        if evicted:
            status["disruptedPods"] = (
                {name: None for name in evicted if name not in pending} if pending else None
            )
        yield Why(f"PodDisruptionBudget {key} allows {counted_in_words(allowed, 'eviction')} now")
        conditions = with_condition(document, condition)
        # With the version, the patch cannot undo an eviction that the cache has not seen.
        version = {"resourceVersion": budget.resource_version}
        yield Patch(
            BUDGETS, key, {"metadata": version, "status": {**status, "conditions": conditions}}, "status"
        )


def forbid_evictions(budget: PodDisruptionBudget, error: str, cache: Cache) -> Iterator[Step]:
    """Allow no eviction while it is unknown how many pods there should be."""
    message = f"Failed to calculate the number of expected pods: {error}"
    yield WriteEvent(budget.document, "Warning", "CalculateExpectedPodCountFailed", message)
    condition = allowance(budget.document, "SyncFailed", error, cache)
    if budget.observed_generation:
        condition["observedGeneration"] = budget.observed_generation
    if condition not in budget.conditions:
        yield Why(f"PodDisruptionBudget {budget.key} allows no eviction: {error}")
        status = {"disruptionsAllowed": 0, "conditions": with_condition(budget.document, condition)}
        yield Patch(BUDGETS, budget.key, {"status": status}, "status")


def go_text(selector: Document) -> str:
    """Return a label selector as Go prints it."""
    labels = "".join(f"{key}: {value}," for key, value in sorted((selector.get("matchLabels") or {}).items()))
    expressions = "".join(
        f"LabelSelectorRequirement{{Key:{each['key']},Operator:{each['operator']},"
        f"Values:[{' '.join(each.get('values') or ())}],}},"
        for each in selector.get("matchExpressions") or ()
    )
    return (
        f"&LabelSelector{{MatchLabels:map[string]string{{{labels}}},"
        f"MatchExpressions:[]LabelSelectorRequirement{{{expressions}}},}}"
    )


def expectation(budget: PodDisruptionBudget, pods: list[Document], cache: Cache) -> tuple[int, int, bool]:
    """Return how many pods are expected, how many of them must be healthy, and whether pods without a
    controller make these numbers unreliable. Raises NoScale."""
    least, most = budget.min_available, budget.max_unavailable
    if least is most is None:
        return 0, 0, False
    if isinstance(least, int):
        return len(pods), least, False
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
    for pod in map(Resource, pods):
        if pod.controller is not None:
            scale = workload_of(pod, cache)
            scales[scale.document["metadata"]["uid"]] = scale.replicas
    return sum(scales.values()), not all(map(controller_uid, pods))


def workload_of(pod: Resource, cache: Cache) -> Scale:
    """Return the Scale of the controller of a pod, or of that one's Deployment. Raises NoScale."""
    reference, missing = pod.controller or {}, NoScale(f'found no controllers for pod "{pod.name}"')
    try:
        scale = find_scale(reference, pod.namespace or "", cache)
        if scale.document["metadata"]["uid"] != reference["uid"]:
            raise missing
        if scale.resource == "replicasets" and controller_of(scale.document, "Deployment"):
            scale = find_scale(Resource(scale.document).controller or {}, pod.namespace or "", cache)
    except NotScalable as error:
        raise NoScale(f"{error.resource} does not implement the scale subresource") from None
    except NoObject:
        raise missing from None
    return scale


def allowance(budget: Document, reason: str, message: str, cache: Cache) -> Document:
    """Return the condition DisruptionAllowed."""
    status = "True" if reason == "SufficientPods" else "False"
    known = find_condition(budget, "DisruptionAllowed") or {}
    return {
        "type": "DisruptionAllowed",
        "status": status,
        "reason": reason,
        "message": message,
        "lastTransitionTime": transition_time(known, status, cache.now),
    }
