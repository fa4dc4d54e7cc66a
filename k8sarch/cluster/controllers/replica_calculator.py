"""Computes how many replicas a workload needs from the resource usage of its pods.

Source: pkg/controller/podautoscaler/replica_calculator.go, metrics/utilization.go, v1.34.
"""

from typing import NamedTuple

from ..api.conditions import find_condition
from ..api.document import Document, get
from ..api.quantity import quantity_text, thousandths
from ..api.resources import Pod
from ..api.resources.horizontalpodautoscaler import source_of
from ..api.times import instant_of
from ..kernel.clock import Instant, minutes, seconds
from ..kernel.cost import charge

POD_COST = 20  # of one pod, for one metric
START_OF_CPU = minutes(5)  # --horizontal-pod-autoscaler-cpu-initialization-period
FIRST_READY = seconds(30)  # --horizontal-pod-autoscaler-initial-readiness-delay
WINDOW = seconds(15)
NO_ADAPTER = (
    "unable to fetch metrics from {api} metrics API: no {api} metrics API ({api}.metrics.k8s.io) registered"
)


class Unknown(Exception):
    """A metric has no value now. The text says why."""


class Proposal(NamedTuple):
    """The replicas that one metric asks for, its status, and its name in messages."""

    replicas: int
    status: Document
    name: str


def proposal_for(
    metric: Document,
    current: int,
    pods: list[Document],
    measured: dict[str, Document],
    now: Instant,
    behavior: Document,
) -> Proposal:
    """Return the proposal of one metric. `measured`: pod name → its PodMetrics. Raises Unknown."""
    charge(POD_COST * len(pods))
    source = source_of(metric)
    if metric["type"] not in ("Resource", "ContainerResource"):
        raise Unknown(NO_ADAPTER.format(api="external" if metric["type"] == "External" else "custom"))
    resource, only, target = source["name"], source.get("container"), source["target"]
    if not measured:
        raise Unknown(
            f"unable to get metrics for resource {resource}: no metrics returned from resource metrics API"
        )
    share = target.get("averageUtilization")
    wanted = thousandths(target.get("averageValue") or 0) if share is None else share
    requests = {} if share is None else {Pod(pod).name: request_of(pod, resource, only) for pod in pods}
    usage: dict[str, int] = {}
    idle: list[str] = []  # not ready yet, so their usage is not representative
    missing: list[str] = []
    for pod in pods:
        view = Pod(pod)
        if view.is_being_deleted or view.phase == "Failed":
            continue
        if view.phase == "Pending":
            idle.append(view.name)
        elif view.name not in measured:
            missing.append(view.name)
        elif resource == "cpu" and is_starting(pod, measured[view.name], now):
            idle.append(view.name)
        else:
            usage[view.name] = usage_of(measured[view.name], resource, only)
    if not usage:
        raise Unknown("did not receive metrics for targeted pods (pods might be unready)")
    value = level(usage, requests)
    status = status_of(metric, usage, None if share is None else value)
    what = f"{resource} resource" + (f" of container {only}" if only else "")
    name = f"{what} {'utilization (percentage of request)' if share is not None else ''}".strip()
    if not missing and not (idle and value > wanted):
        size = current if is_near(value, wanted, behavior) else -(-value * len(usage) // wanted)
        return Proposal(size, status, name)
    if missing and value != wanted:
        # pods without metrics count with their full target when scaling down, and with 0 when scaling up
        full = {pod: requests[pod] * max(100, wanted) // 100 if requests else wanted for pod in missing}
        usage |= full if value < wanted else dict.fromkeys(missing, 0)
    if idle and value > wanted:
        usage |= dict.fromkeys(idle, 0)
    again = level(usage, requests)
    size = -(-again * len(usage) // wanted)
    if (
        is_near(again, wanted, behavior)
        or (value > wanted) != (again > wanted)
        or (size > current) != (again > wanted)
    ):
        size = current
    return Proposal(size, status, name)


def failure_messages(metric: Document, unknown: Unknown) -> tuple[str, str]:
    """Return the message about a metric without a value, and the longer one that summaries quote."""
    source, type_ = source_of(metric), metric["type"]
    if type_ not in ("Resource", "ContainerResource"):
        message = f"unable to get metric {get(source, 'metric.name')}: {unknown}"
        return message, f"failed to get {type_.lower()} metric value: {message}"
    measure = "utilization" if "averageUtilization" in source["target"] else "usage"
    message = f"failed to get {source['name']} {measure}: {unknown}"
    scope = "resource" if type_ == "Resource" else "container"
    return message, f"failed to get {source['name']} {scope} metric value: {message}"


def is_near(value: int, wanted: int, behavior: Document) -> bool:
    """Return whether a value is within the tolerance that `behavior` sets for its direction, or else 10 %."""
    tolerance = get(behavior, "scaleUp.tolerance" if value > wanted else "scaleDown.tolerance", "100m")
    return abs(value - wanted) * 1000 <= wanted * thousandths(tolerance)


def level(usage: dict[str, int], requests: dict[str, int]) -> int:
    """Return the usage as a percentage of the requests, or the average without requests. Raises Unknown."""
    total = sum(usage.values())
    if not requests:
        return total // len(usage)
    requested = sum(requests[pod] for pod in usage)
    if not requested:
        raise Unknown("no metrics returned matched known pods")
    return total * 100 // requested


def request_of(pod: Document, resource: str, only: str | None) -> int:
    """Return what the containers of a pod request. Raises Unknown if one requests nothing."""
    total = 0
    sidecars = [each for each in Pod.init_containers.of(pod) if each.get("restartPolicy") == "Always"]
    for container in (*pod["spec"]["containers"], *sidecars):
        if only in (None, container["name"]):
            request = ((container.get("resources") or {}).get("requests") or {}).get(resource)
            if not request:
                name = pod["metadata"]["name"]
                raise Unknown(
                    f"missing request for {resource} in container {container['name']} of Pod {name}"
                )
            total += thousandths(request)
    return total


def usage_of(metrics: Document, resource: str, only: str | None) -> int:
    """Return what the containers of a pod use."""
    return sum(
        thousandths(container["usage"].get(resource, 0))
        for container in metrics["containers"]
        if only in (None, container["name"])
    )


def is_starting(pod: Document, metrics: Document, now: Instant) -> bool:
    """Return whether the CPU usage of a pod must be ignored because the pod is still starting."""
    ready, started = find_condition(pod, "Ready"), instant_of((pod.get("status") or {}).get("startTime"))
    if ready is None or started is None:
        return True
    turned = instant_of(ready.get("lastTransitionTime")) or 0
    if started + START_OF_CPU > now:
        return ready["status"] == "False" or (instant_of(metrics["timestamp"]) or 0) < turned + WINDOW
    return ready["status"] == "False" and started + FIRST_READY > turned


def status_of(metric: Document, usage: dict[str, int], share: int | None) -> Document:
    """Return the status of a metric: its current value."""
    average = sum(usage.values()) // len(usage)
    current: Document = {"averageValue": quantity_text(average)}
    if share is not None:
        current["averageUtilization"] = share
    kept = {key: value for key, value in source_of(metric).items() if key in ("name", "container")}
    field = metric["type"][:1].lower() + metric["type"][1:]
    return {"type": metric["type"], field: {**kept, "current": current}}
