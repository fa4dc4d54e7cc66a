"""Scales workloads every 15 seconds according to the resource usage of their pods.

Source: pkg/controller/podautoscaler/horizontal.go, v1.34.

Simplified: there are no custom and no external metrics. A custom resource cannot be the target. Two
autoscalers for the same pods both act; upstream, both stop with the reason AmbiguousSelector.
"""

from collections.abc import Generator, Iterator
from dataclasses import dataclass, field

from ..api.conditions import find_condition
from ..api.document import Document, get
from ..api.resources import BY_KIND, HorizontalPodAutoscaler
from ..api.selectors import format_selector, selector_of
from ..api.times import timestamp
from ..kernel.clock import Instant, seconds
from ..kernel.journal import merge
from .controller import Cache, Controller, Watch, itself, transition_time
from .ownership import is_selected
from .plan import Patch, Read, Requeue, Step, Update, Why, WriteEvent
from .replica_calculator import Proposal, Unknown, proposal_for
from .scaling_rules import KEPT, READY, WITHIN, Change, Recommendation, stabilize_replicas

PERIOD = seconds(15)  # --horizontal-pod-autoscaler-sync-period
METRICS = "pods.metrics.k8s.io"
TARGETS = ("deployments", "replicasets", "statefulsets", "replicationcontrollers")


@dataclass(slots=True)
class Memory:
    """What the controller remembers about one autoscaler. `due`: when it next reads the metrics.
    `measured`: pod name → PodMetrics, between their arrival and the decision."""

    due: Instant
    measured: dict[str, Document] | None = None
    recommended: list[Recommendation] = field(default_factory=list)
    changes: list[Change] = field(default_factory=list)

    def forget_old(self, now: Instant) -> None:
        """Drop the entries that are older than the longest window."""
        self.recommended = [each for each in self.recommended if each.at > now - KEPT]
        self.changes = [each for each in self.changes if each.at > now - KEPT]


class Conditions:
    """The new conditions of an autoscaler."""

    def __init__(self, scaler: HorizontalPodAutoscaler, now: Instant) -> None:
        self.document = scaler.document
        self.now = now
        self.new: dict[str, Document] = {each["type"]: each for each in scaler.conditions}

    def set(self, type_: str, is_true: bool, why: tuple[str, str]) -> None:
        """Set a condition. Its transition time changes only with its status."""
        status = "True" if is_true else "False"
        old = find_condition(self.document, type_) or {}
        turned = transition_time(old, status, self.now)
        self.new[type_] = {
            "type": type_,
            "status": status,
            "reason": why[0],
            "message": why[1],
            "lastTransitionTime": turned,
        }


class HorizontalPodAutoscalerController(Controller):
    """Scales workloads up and down."""

    name = "horizontal-pod-autoscaler"
    source = "horizontal-pod-autoscaler"
    watches = (Watch("horizontalpodautoscalers", itself),)

    def __init__(self) -> None:
        self.known: dict[str, Memory] = {}

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document, now = cache.find("horizontalpodautoscalers", key), cache.now
        if document is None or "deletionTimestamp" in document["metadata"]:
            self.known.pop(key, None)
            return
        scaler = HorizontalPodAutoscaler(document)
        memory = self.known.setdefault(key, Memory(now + PERIOD))
        resource = getattr(BY_KIND.get(scaler.target_kind), "plural", "")
        place = f"{scaler.namespace}/{scaler.target_name}"
        target = cache.find(resource, place) if resource in TARGETS else None
        if memory.measured is None and now < memory.due:
            yield Requeue(memory.due - now, keeps_causes=True)
            return
        if memory.measured is None and target is not None:
            selector = format_selector(selector_of(target))
            yield Read(METRICS, key, scaler.namespace or "", selector)
            yield Requeue(0, keeps_causes=True)
            return
        measured, memory.measured, memory.due = memory.measured or {}, None, now + PERIOD
        memory.forget_old(now)
        conditions = Conditions(scaler, now)
        status = dict(document.get("status") or {})
        if target is None:
            message = (
                f"the HPA controller was unable to get the target's current scale: "
                f'{resource or scaler.target_kind} "{scaler.target_name}" not found'
            )
            conditions.set("AbleToScale", False, ("FailedGetScale", message))
            yield WriteEvent(document, "Warning", "FailedGetScale", message.partition(": ")[2])
        else:
            current = get(target, "spec.replicas", 1)
            pods = [
                pod
                for pod in cache.group("pods", "namespace", scaler.namespace or "").values()
                if is_selected(target, pod)
            ]
            able = "SucceededGetScale", "the HPA controller was able to get the target's current scale"
            conditions.set("AbleToScale", True, able)
            status["currentReplicas"] = current
            size, why = yield from self.size_for(scaler, current, pods, measured, memory, conditions, status)
            status["desiredReplicas"] = size
            if size != current:
                because = cache.because_of_spec("horizontalpodautoscalers", key)
                if not because or not scaler.min_replicas <= current <= scaler.max_replicas:
                    because = merge(because, cache.because(resource, place))  # somebody may have scaled it
                yield Why(
                    f"HorizontalPodAutoscaler {key} sets {scaler.target_kind} {scaler.target_name} from "
                    f"{current} to {size} replicas: {why}",
                    because,
                    compared=(("replicas", str(size), str(current)),),
                )
                yield Patch(resource, place, {"spec": {"replicas": size}}, "scale")
                yield WriteEvent(document, "Normal", "SuccessfulRescale", f"New size: {size}; reason: {why}")
                memory.changes.append(Change(now, size - current))
                scaled = f"the HPA controller was able to update the target scale to {size}"
                conditions.set("AbleToScale", True, ("SucceededRescale", scaled))
                status["lastScaleTime"] = timestamp(now)
        status["conditions"] = list(conditions.new.values())
        if status != document.get("status"):
            yield Update("horizontalpodautoscalers", {**document, "status": status}, "status")
        yield Requeue(PERIOD, keeps_causes=True)

    def size_for(
        self,
        scaler: HorizontalPodAutoscaler,
        current: int,
        pods: list[Document],
        measured: dict[str, Document],
        memory: Memory,
        conditions: Conditions,
        status: Document,
    ) -> Generator[Step, None, tuple[int, str]]:
        """Return the number of replicas that the workload should have now, and why."""
        if current == 0:
            why = "ScalingDisabled", "scaling is disabled since the replica count of the target is zero"
            conditions.set("ScalingActive", False, why)
            return 0, ""
        if current > scaler.max_replicas:
            return scaler.max_replicas, "Current number of replicas above Spec.MaxReplicas"
        if current < scaler.min_replicas:
            return scaler.min_replicas, "Current number of replicas below Spec.MinReplicas"
        proposals: list[Proposal] = []
        failure, behavior = "", get(scaler.document, "spec.behavior", {})
        for metric in scaler.metrics:
            try:
                proposals.append(proposal_for(metric, current, pods, measured, conditions.now, behavior))
            except Unknown as unknown:
                source = get(metric, "resource.name") or get(metric, "containerResource.name") or "metric"
                reason = f"FailedGet{metric['type']}Metric"
                failure = failure or f"failed to get {source} utilization: {unknown}"
                yield WriteEvent(scaler.document, "Warning", reason, failure)
                message = f"the HPA was unable to compute the replica count: {failure}"
                conditions.set("ScalingActive", False, (reason, message))
        best = max(proposals, key=lambda each: each.replicas, default=None)
        status["currentMetrics"] = [proposal.status for proposal in proposals] or None
        if not proposals:
            del status["currentMetrics"]
        if best is None or (failure and best.replicas <= current):
            yield WriteEvent(
                scaler.document,
                "Warning",
                "FailedComputeMetricsReplicas",
                f"invalid metrics ({len(scaler.metrics) - len(proposals)} invalid out of "
                f"{len(scaler.metrics)}), first error is: {failure}",
            )
            return current, ""
        found = f"the HPA was able to successfully calculate a replica count from {best.name}"
        conditions.set("ScalingActive", True, ("ValidMetricFound", found))
        decision = stabilize_replicas(
            scaler, current, best.replicas, memory.recommended, memory.changes, conditions.now
        )
        memory.recommended.append(Recommendation(conditions.now, best.replicas))
        if decision.able is not READY or decision.replicas == current:
            conditions.set("AbleToScale", True, decision.able)
        conditions.set("ScalingLimited", decision.limited is not WITHIN, decision.limited)
        is_growing = decision.replicas > current
        return decision.replicas, f"{best.name} above target" if is_growing else "All metrics below target"

    def on_read(self, step: Read, items: list[Document]) -> None:
        """Remember the metrics of the pods until the next decision."""
        memory = self.known.get(step.key)
        if memory is not None:
            memory.measured = {each["metadata"]["name"]: each for each in items}
