"""`kubectl autoscale`: creates a HorizontalPodAutoscaler for a workload.

Source: `k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go`.
"""

from ...api.document import Document
from ...api.quantity import thousandths
from ...api.resource import Resource
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..parser import UsageError, resolve_kind
from ..verb import FILE_FLAGS

UNITS = {"cpu": "m", "memory": "Mi"}  # of a number without a unit
DEPRECATED = (
    "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., "
    "'70%' for utilization or '500m' for milliCPU)."
)


class Autoscale(CreatingVerb):
    """Creates a HorizontalPodAutoscaler."""

    usage = "kubectl autoscale deployment NAME --max=N [--min=N] [--cpu=70%] [--memory=70%]"
    flags = ("min", "max", "cpu", "memory", "cpu-percent", "name", *CREATE_FLAGS, *FILE_FLAGS)

    def check(self) -> None:
        self.bounds = [self.arguments.number(flag) for flag in ("min", "max", "cpu-percent")]
        low, high, percent = self.bounds
        if high is None:
            raise UsageError('error: required flag(s) "max" not set')
        if high < 1:
            raise UsageError(f"error: --max=MAXPODS is required and must be at least 1, max: {high}")
        if low is not None and high < low:
            raise UsageError(
                f"error: --max=MAXPODS must be larger or equal to --min=MINPODS, max: {high}, min: {low}"
            )
        if percent is not None and "cpu" in self.arguments.flags:
            raise UsageError("error: --cpu-percent and --cpu are mutually exclusive")
        self.metrics = [] if percent is None else [metric("cpu", f"{percent}%")]
        self.metrics += [
            metric(name, self.arguments.flags[name]) for name in UNITS if name in self.arguments.flags
        ]
        self.set_targets(self.arguments.words)
        if percent is not None:
            self.notice(DEPRECATED)

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        if "scale" not in kind.subresources:
            version = kind.api_version if kind.group() else f"/{kind.api_version}"
            self.print_error(
                f"error: cannot autoscale a {kind.qualified_kind()}: could not find scale subresource for "
                f"{version}, Resource={kind.plural.partition('.')[0]} in discovery information"
            )
            return
        low, high, _ = self.bounds
        spec: Document = {
            "scaleTargetRef": {"apiVersion": kind.api_version, "kind": kind.kind, "name": name},
            "maxReplicas": high,
        }
        if self.metrics:
            spec["metrics"] = self.metrics
        if low is not None:
            spec["minReplicas"] = low
        scaler = resolve_kind("HorizontalPodAutoscaler")
        made = {
            "apiVersion": scaler.api_version,
            "kind": scaler.kind,
            "metadata": {"name": self.arguments.flags.get("name") or name},
            "spec": spec,
        }
        self.make(scaler, made, "autoscaled")


def metric(name: str, target: str) -> Document:
    """Return the metric for a target such as 70%, 500m or 500. Raises UsageError."""
    share = target.removesuffix("%")
    if share != target:
        if not (share.isascii() and share.isdigit() and len(share) < 10):
            raise UsageError(f"error: invalid percentage value: {share}")
        wanted: Document = {"type": "Utilization", "averageUtilization": int(share)}
    else:
        amount = f"{target}{UNITS[name]}" if target.replace(".", "", 1).isdigit() else target
        try:
            thousandths(amount)
        except ValueError as error:
            raise UsageError(f"error: invalid resource {name} value: {target}") from error
        wanted = {"type": "AverageValue", "averageValue": amount}
    return {"type": "Resource", "resource": {"name": name, "target": wanted}}
