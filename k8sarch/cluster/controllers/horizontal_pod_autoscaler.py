"""Scales workloads every 15 seconds according to the resource usage of their pods.

Source: pkg/controller/podautoscaler/horizontal.go, v1.34.

Simplified: an autoscaler can only use CPU and memory. No adapter for custom or external metrics can be
installed, so an autoscaler that asks for them reports that it cannot get them.
"""

from collections.abc import Generator, Iterator
from dataclasses import dataclass, field

from ..api.conditions import find_condition
from ..api.document import Document, get, key_of
from ..api.resources import HorizontalPodAutoscaler
from ..api.selectors import Selector, format_selector, selects
from ..api.times import timestamp
from ..kernel.clock import Instant, seconds
from ..kernel.cost import charge
from ..kernel.journal import merge
from .controller import Cache, Controller, Watch, own_key, transition_time
from .plan import AGAIN, Patch, Read, Requeue, Step, Update, Why, WriteEvent
from .replica_calculator import Proposal, Unknown, failure_messages, proposal_for
from .scales import NoScale, Scale, find_scale
from .scaling_rules import KEPT, READY, WITHIN, Change, Recommendation, stabilize_replicas

PERIOD = seconds(15)  # --horizontal-pod-autoscaler-sync-period
METRICS = "pods.metrics.k8s.io"


@dataclass(slots=True)
class Memory:
    """What the controller remembers about one autoscaler. `due`: when it next reads the metrics.
    `measured`: pod name → PodMetrics, between their arrival and the decision. `selector`: that of its
    target."""

    due: Instant
    has_begun: bool = False
    selector: Selector | None = None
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
    watches = (Watch("horizontalpodautoscalers", own_key),)

    def __init__(self) -> None:
        self.known: dict[str, Memory] = {}

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document, now = cache.find("horizontalpodautoscalers", key), cache.now
        if document is None or "deletionTimestamp" in document["metadata"]:
            self.known.pop(key, None)
            return
        scaler = HorizontalPodAutoscaler(document)
        memory = self.known.setdefault(key, Memory(now + PERIOD))
        if memory.measured is None and now < memory.due:
            yield Requeue(memory.due - now, keeps_causes=True)
            return
        conditions = Conditions(scaler, now)
        status = {"desiredReplicas": 0, **(document.get("status") or {})}
        try:
            target = find_scale(document["spec"]["scaleTargetRef"], scaler.namespace or "", cache)
        except NoScale as error:
            message = f"the HPA controller was unable to get the target's current scale: {error}"
            conditions.set("AbleToScale", False, ("FailedGetScale", message))
            yield WriteEvent(document, "Warning", "FailedGetScale", str(error))
        else:
            memory.selector = target.selector
            if memory.measured is None and target.selector is not None:
                yield Read(METRICS, key, scaler.namespace or "", format_selector(target.selector))
                yield AGAIN
                return
            yield from self.scale(scaler, target, conditions, status, cache)
        memory.measured, memory.due = None, now + PERIOD
        status["conditions"] = list(conditions.new.values())
        status = {name: value for name, value in status.items() if value or name == "desiredReplicas"}
        if status != document.get("status"):
            yield Update("horizontalpodautoscalers", {**document, "status": status}, "status")
        yield Requeue(PERIOD, keeps_causes=True)

    def scale(
        self,
        scaler: HorizontalPodAutoscaler,
        target: Scale,
        conditions: Conditions,
        status: Document,
        cache: Cache,
    ) -> Iterator[Step]:
        """Change the replicas of the target if necessary. Updates `conditions` and `status`."""
        key, current, now = scaler.key, target.replicas, cache.now
        memory, place = self.known[key], key_of(target.document)
        if not memory.has_begun:  # so a new autoscaler does not scale down within the stabilization window
            memory.has_begun = True
            memory.recommended.append(Recommendation(now, current))
        memory.forget_old(now)
        able = "SucceededGetScale", "the HPA controller was able to get the target's current scale"
        conditions.set("AbleToScale", True, able)
        status["currentReplicas"], status["currentMetrics"] = current, []
        if current == 0:
            disabled = "ScalingDisabled", "scaling is disabled since the replica count of the target is zero"
            conditions.set("ScalingActive", False, disabled)
            size, why = 0, ""
        elif current > scaler.max_replicas:
            size, why = scaler.max_replicas, "Current number of replicas above Spec.MaxReplicas"
        elif current < scaler.min_replicas:
            size, why = scaler.min_replicas, "Current number of replicas below Spec.MinReplicas"
        else:
            best = yield from self.best_proposal(scaler, target, conditions, status, cache)
            if best is None:
                return
            size = stabilized(scaler, current, best, memory, conditions)
            why = f"{best.name} above target" if size > current else "All metrics below target"
        status["desiredReplicas"] = size
        if size == current:
            return
        because = cache.because_of_spec("horizontalpodautoscalers", key)
        if not because or not scaler.min_replicas <= current <= scaler.max_replicas:
            because = merge(because, cache.because(target.resource, place))  # somebody may have scaled it
        yield Why(
            f"HorizontalPodAutoscaler {key} sets {scaler.target_kind} {scaler.target_name} from "
            f"{current} to {size} replicas: {why}",
            because,
            compared=(("replicas", str(size), str(current)),),
        )
        yield Patch(target.resource, place, {"spec": {"replicas": size}}, "scale")
        yield WriteEvent(scaler.document, "Normal", "SuccessfulRescale", f"New size: {size}; reason: {why}")
        memory.changes.append(Change(now, size - current))
        scaled = f"the HPA controller was able to update the target scale to {size}"
        conditions.set("AbleToScale", True, ("SucceededRescale", scaled))
        status["lastScaleTime"] = timestamp(now)

    def selector_problem(
        self, scaler: HorizontalPodAutoscaler, target: Scale, pods: list[Document]
    ) -> tuple[str, str] | None:
        """Return reason and message if the target has no selector, or shares pods with another autoscaler."""
        if target.selector is None:
            return "InvalidSelector", "the HPA target's scale is missing a selector"
        charge(len(self.known) * (1 + len(pods)) // 10)
        rivals = sorted(
            key
            for key, other in self.known.items()
            if key.startswith(f"{scaler.namespace}/")
            and other.selector is not None
            and any(selects(other.selector, pod["metadata"].get("labels")) for pod in pods)
        )
        if len(rivals) < 2:
            return None
        selector, names = format_selector(target.selector), " ".join(rivals)
        return "AmbiguousSelector", f"pods by selector {selector} are controlled by multiple HPAs: [{names}]"

    def best_proposal(
        self,
        scaler: HorizontalPodAutoscaler,
        target: Scale,
        conditions: Conditions,
        status: Document,
        cache: Cache,
    ) -> Generator[Step, None, Proposal | None]:
        """Return the proposal of the metric that needs the most replicas, or None if nothing may change."""
        document, measured = scaler.document, self.known[scaler.key].measured or {}
        pods = [
            pod
            for pod in cache.group("pods", "namespace", scaler.namespace or "").values()
            if target.selector is not None and selects(target.selector, pod["metadata"].get("labels"))
        ]
        if problem := self.selector_problem(scaler, target, pods):
            conditions.set("ScalingActive", False, problem)
            yield WriteEvent(document, "Warning", *problem)
            yield WriteEvent(document, "Warning", "FailedComputeMetricsReplicas", problem[1])
            return None
        proposals: list[Proposal] = []
        failures: list[tuple[str, str, str]] = []  # reason, message, longer message
        behavior = get(document, "spec.behavior", {})
        for metric in scaler.metrics:
            try:
                proposals.append(proposal_for(metric, target.replicas, pods, measured, cache.now, behavior))
                status["currentMetrics"].append(proposals[-1].status)
            except Unknown as unknown:
                failures.append((f"FailedGet{metric['type']}Metric", *failure_messages(metric, unknown)))
                status["currentMetrics"].append({"type": ""})
                yield WriteEvent(document, "Warning", *failures[-1][:2])
        best = max(proposals, key=lambda each: each.replicas, default=None)
        if not failures:
            return best
        reason, message, longer = failures[0]
        share = f"{len(failures)} invalid out of {len(scaler.metrics)}"
        summary = f"invalid metrics ({share}), first error is: {longer}"
        yield WriteEvent(document, "Warning", "FailedComputeMetricsReplicas", summary)
        if best is not None and best.replicas >= target.replicas:
            return best  # the missing metric could only ask for more
        message = f"the HPA was unable to compute the replica count: {message}"
        conditions.set("ScalingActive", False, (reason, message))
        return None

    def on_read(self, step: Read, items: list[Document]) -> None:
        """Remember the metrics of the pods until the next decision."""
        memory = self.known.get(step.key)
        if memory is not None:
            memory.measured = {each["metadata"]["name"]: each for each in items}


def stabilized(
    scaler: HorizontalPodAutoscaler, current: int, best: Proposal, memory: Memory, conditions: Conditions
) -> int:
    """Return the size that the windows, policies and bounds allow. Updates `memory` and `conditions`."""
    found = f"the HPA was able to successfully calculate a replica count from {best.name}"
    conditions.set("ScalingActive", True, ("ValidMetricFound", found))
    decision = stabilize_replicas(
        scaler, current, best.replicas, memory.recommended, memory.changes, conditions.now
    )
    memory.recommended.append(Recommendation(conditions.now, best.replicas))
    if decision.able is not READY or decision.replicas == current:
        conditions.set("AbleToScale", True, decision.able)
    conditions.set("ScalingLimited", decision.limited is not WITHIN, decision.limited)
    return decision.replicas
