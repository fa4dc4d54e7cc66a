"""APIService: a group and version of the API that a server behind a Service provides.

Source: kube-aggregator `pkg/apis/apiregistration/validation`, `pkg/registry/apiservice/strategy.go`.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..document import Document, get, replaced
from ..errors import Problem, invalid
from ..resource import AGE, NAME, Column, Field, Resource

METRICS = "v1beta1.metrics.k8s.io"  # the API server answers these requests in place of metrics-server


def available_cell(service: Resource, now: Instant) -> str:
    """Whether an extension API server is available, and if not, why."""
    condition = service.condition("Available") or {}
    return condition.get("status", "Unknown") + (
        f" ({condition['reason']})" if condition.get("status") == "False" and condition.get("reason") else ""
    )


def served_by_cell(service: Resource, now: Instant) -> str:
    """The Service of an extension API server; Local for the built-in groups."""
    found = get(service.document, "spec.service")
    return f"{found.get('namespace', '')}/{found.get('name', '')}" if found else "Local"


class APIService(Resource):
    """A group and version of the API, and the Service that provides it."""

    __slots__ = ()
    api_version, kind, plural, singular = (
        "apiregistration.k8s.io/v1",
        "APIService",
        "apiservices",
        "apiservice",
    )
    namespaced = False
    name_rule = "path"
    subresources = ("status",)
    categories = ("api-extensions",)

    group_name = Field("spec.group", str, default="")
    version = Field("spec.version", str, default="")
    service = Field("spec.service", dict)

    columns = (NAME, Column("Service", served_by_cell), Column("Available", available_cell), AGE)

    @property
    def is_unavailable(self) -> bool:
        """Whether the API server cannot reach the server behind it."""
        return self.service is not None and not self.is_true("Available")

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        service = cls.service.of(document)
        return (
            document if service is None or "port" in service else replaced(document, "spec.service.port", 443)
        )

    def problems(self) -> Iterator[Problem]:
        if self.name != (wanted := f"{self.version}.{self.group_name}"):
            yield invalid("metadata.name", self.name, f'must be `spec.version+"."+spec.group`: "{wanted}"')
        for field, most in (("groupPriorityMinimum", 20_000), ("versionPriority", 1_000)):
            if not 0 < (value := get(self.document, ("spec", field), 0)) <= most:
                yield invalid(f"spec.{field}", value, f"must be positive and less than {most}")

    def warnings(self) -> Iterator[str]:
        if self.service is not None and self.name != METRICS:
            yield "this cluster checks whether an APIService is available, but forwards no requests to it"
