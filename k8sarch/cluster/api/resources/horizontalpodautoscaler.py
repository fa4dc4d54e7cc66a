"""HorizontalPodAutoscaler: sets the replicas of a workload by what its pods use.

Source: `pkg/apis/autoscaling/v2/defaults.go`, `pkg/apis/autoscaling/v1/conversion.go`,
`pkg/apis/autoscaling/validation/validation.go`, `pkg/printers/internalversion/printers.go`
(formatHPAMetrics).
"""

from collections.abc import Iterator
from itertools import zip_longest

from ...kernel.clock import Instant
from ..document import Document, get
from ..errors import Problem, forbidden, invalid, required, unsupported
from ..quantity import thousandths
from ..resource import AGE, NAME, Column, Field, Resource, first_few

WINDOW_MAX, PERIOD_MAX = 3600, 1800  # seconds
TYPES = ("ContainerResource", "External", "Object", "Pods", "Resource")
CPU: Document = {
    "type": "Resource",
    "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 80}},
}
SCALE_UP: Document = {
    "stabilizationWindowSeconds": 0,
    "selectPolicy": "Max",
    "policies": [
        {"type": "Pods", "value": 4, "periodSeconds": 15},
        {"type": "Percent", "value": 100, "periodSeconds": 15},
    ],
}
SCALE_DOWN: Document = {
    "selectPolicy": "Max",
    "policies": [{"type": "Percent", "value": 100, "periodSeconds": 15}],
}


def source_of(metric: Document) -> Document:
    """The part of a metric, or of its status, for its type: `resource` for "Resource"."""
    kind = metric.get("type", "")
    return metric.get(kind[:1].lower() + kind[1:]) or {}


def targets_cell(scaler: "HorizontalPodAutoscaler", now: Instant) -> str:
    """Current and desired value of each metric: `cpu: 12%/70%`."""
    known = scaler.current_metrics[: len(scaler.metrics)]
    pairs: Iterator[tuple[Document, Document]] = zip_longest(scaler.metrics, known, fillvalue={})
    return first_few([target_text(metric, status) for metric, status in pairs], most=2, separator=", ")


def target_text(metric: Document, status: Document) -> str:
    """Current and desired value of one metric."""
    source, current = source_of(metric), source_of(status).get("current") or {}
    target = source.get("target") or {}
    name = f"{source['name']}: " if metric["type"] in ("Resource", "ContainerResource") else ""
    if target.get("averageUtilization") is not None:
        found = current.get("averageUtilization")
        return f"{name}{'<unknown>' if found is None else f'{found}%'}/{target['averageUtilization']}%"
    if target.get("averageValue") is not None:
        suffix = "" if metric["type"] in ("Resource", "ContainerResource", "Pods") else " (avg)"
        return f"{name}{current.get('averageValue', '<unknown>')}/{target['averageValue']}{suffix}"
    return f"{name}{current.get('value', '<unknown>')}/{target.get('value')}"


class HorizontalPodAutoscaler(Resource):
    """Sets the replicas of a workload by what its pods use."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "autoscaling/v2",
        "HorizontalPodAutoscaler",
        "horizontalpodautoscalers",
        "horizontalpodautoscaler",
        ("hpa",),
    )
    counts_generation = True
    subresources = ("status",)
    categories = ("all",)

    target_kind = Field("spec.scaleTargetRef.kind", str, default="")
    target_name = Field("spec.scaleTargetRef.name", str, default="")
    min_replicas = Field("spec.minReplicas", int, default=1)
    max_replicas = Field("spec.maxReplicas", int, default=0)
    metrics = Field("spec.metrics", list, default=())
    behavior = Field("spec.behavior", dict)
    current_metrics = Field("status.currentMetrics", list, default=())
    current_replicas = Field("status.currentReplicas", int, default=0)

    columns = (
        NAME,
        Column("Reference", lambda scaler, now: f"{scaler.target_kind}/{scaler.target_name}"),
        Column("Targets", targets_cell),
        Column("MinPods", lambda scaler, now: str(scaler.min_replicas)),
        Column("MaxPods", lambda scaler, now: scaler.max_replicas, type="integer"),
        Column("Replicas", lambda scaler, now: scaler.current_replicas, type="integer"),
        AGE,
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {"minReplicas": 1, **spec}
        if not spec.get("metrics"):
            filled["metrics"] = [CPU]
        if spec.get("behavior") is not None:
            behavior = spec["behavior"]
            filled["behavior"] = {
                "scaleUp": {**SCALE_UP, **(behavior.get("scaleUp") or {})},
                "scaleDown": {**SCALE_DOWN, **(behavior.get("scaleDown") or {})},
            }
        return document if filled == spec else {**document, "spec": filled}

    def problems(self) -> Iterator[Problem]:
        if self.min_replicas < 0:
            yield invalid("spec.minReplicas", self.min_replicas, "must be greater than or equal to 0")
        elif not self.min_replicas and not any(
            each["type"] in ("Object", "External") for each in self.metrics
        ):
            why = "must specify at least one Object or External metric to support scaling to zero replicas"
            yield forbidden("spec.metrics", why)
        if self.max_replicas < 1:
            yield invalid("spec.maxReplicas", self.max_replicas, "must be greater than 0")
        if self.max_replicas < self.min_replicas:
            yield invalid(
                "spec.maxReplicas", self.max_replicas, "must be greater than or equal to `minReplicas`"
            )
        for number, metric in enumerate(self.metrics):
            path = f"spec.metrics[{number}]"
            if metric.get("type") not in TYPES:
                yield unsupported(f"{path}.type", metric.get("type"), TYPES)
                continue
            field = metric["type"][:1].lower() + metric["type"][1:]
            target = source_of(metric).get("target")
            if not target:
                yield required(f"{path}.{field}", "must populate information for the given metric source")
            else:
                yield from target_problems(target, f"{path}.{field}.target", metric["type"])
        for direction in ("scaleUp", "scaleDown"):
            rules = get(self.document, f"spec.behavior.{direction}", {})
            yield from rules_problems(rules, f"spec.behavior.{direction}")


def target_problems(target: Document, path: str, type_: str) -> Iterator[Problem]:
    """Validate the target of a metric."""
    usable = ("averageUtilization", "averageValue", *(() if type_.endswith("Resource") else ("value",)))
    if all(target.get(field) is None for field in usable):
        why = "must set either a target raw value or a target utilization"
        yield required(f"{path}.averageUtilization", why)
    for field in usable:
        if target.get(field) is not None and thousandths(target[field]) <= 0:
            why = "must be greater than 0" if field == "averageUtilization" else "must be positive"
            yield invalid(f"{path}.{field}", target[field], why)


def rules_problems(rules: Document, path: str) -> Iterator[Problem]:
    """Validate the rules for one direction."""
    for number, policy in enumerate(rules.get("policies") or ()):
        for field in ("value", "periodSeconds"):
            if policy.get(field, 0) <= 0:
                here = f"{path}.policies[{number}].{field}"
                yield invalid(here, policy.get(field, 0), "must be greater than zero")
        if policy.get("periodSeconds", 0) > PERIOD_MAX:
            here = f"{path}.policies[{number}].periodSeconds"
            yield invalid(here, policy["periodSeconds"], f"must be less than or equal to {PERIOD_MAX}")
    window = rules.get("stabilizationWindowSeconds") or 0
    if window < 0:
        yield invalid(f"{path}.stabilizationWindowSeconds", window, "must be greater than or equal to zero")
    elif window > WINDOW_MAX:
        why = f"must be less than or equal to {WINDOW_MAX}"
        yield invalid(f"{path}.stabilizationWindowSeconds", window, why)


class HorizontalPodAutoscalerV1(HorizontalPodAutoscaler):
    """The older version of the kind."""

    __slots__ = ()
    api_version = "autoscaling/v1"


V1, V2 = HorizontalPodAutoscalerV1.api_version, HorizontalPodAutoscaler.api_version
SHARE = "targetCPUUtilizationPercentage"


def autoscaler_from_v1(body: Document) -> Document:
    """Convert an object of autoscaling/v1, or a merge patch for one, to v2. v1 has only the CPU as metric."""
    spec = body.get("spec") or {}
    body = {**body, "apiVersion": V2} if "apiVersion" in body else body
    if not isinstance(spec, dict) or SHARE not in spec:
        return body
    resource = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": spec[SHARE]}}
    kept = {key: value for key, value in spec.items() if key != SHARE}
    return {**body, "spec": {**kept, "metrics": [{"type": "Resource", "resource": resource}]}}


def autoscaler_to_v1(document: Document) -> Document:
    """Convert an autoscaler or a list of them to autoscaling/v1. Returns other documents unchanged."""
    if document.get("apiVersion") != V2:
        return document
    if "items" in document:
        return {**document, "apiVersion": V1, "items": list(map(autoscaler_to_v1, document["items"]))}
    scaler = HorizontalPodAutoscaler(document)
    spec = {key: value for key, value in document["spec"].items() if key not in ("metrics", "behavior")}
    status = {
        key: value
        for key, value in (document.get("status") or {}).items()
        if key in ("observedGeneration", "lastScaleTime", "currentReplicas", "desiredReplicas")
    }
    for metrics, part, name, path in (
        (scaler.metrics, spec, SHARE, "target.averageUtilization"),
        (scaler.current_metrics, status, "currentCPUUtilizationPercentage", "current.averageUtilization"),
    ):
        for metric in metrics:
            if get(metric, "resource.name") == "cpu" and get(metric, f"resource.{path}") is not None:
                part[name] = get(metric, f"resource.{path}")
    return {**document, "apiVersion": V1, "spec": spec, "status": status}
