"""PodDisruptionBudget: how many pods of an application may be evicted at the same time.

Source: `pkg/apis/policy/validation/validation.go`.
"""

from collections.abc import Iterator

from ..document import Document
from ..errors import Problem, invalid, unsupported
from ..resource import AGE, NAME, Column, Field, Resource
from .deployment import share_problems

POLICIES = ("AlwaysAllow", "IfHealthyBudget")


class PodDisruptionBudget(Resource):
    """How many pods of an application may be evicted at the same time."""

    __slots__ = ()
    name_rule = "path"
    api_version, kind, plural, singular, short = (
        "policy/v1",
        "PodDisruptionBudget",
        "poddisruptionbudgets",
        "poddisruptionbudget",
        ("pdb",),
    )
    subresources = ("status",)
    counts_generation = True

    selector = Field("spec.selector", dict)
    min_available = Field("spec.minAvailable")
    max_unavailable = Field("spec.maxUnavailable")
    unhealthy_policy = Field("spec.unhealthyPodEvictionPolicy", str, default="IfHealthyBudget")
    observed_generation = Field("status.observedGeneration", int, default=0)
    disruptions_allowed = Field("status.disruptionsAllowed", int, default=0)
    current_healthy = Field("status.currentHealthy", int, default=0)
    desired_healthy = Field("status.desiredHealthy", int, default=0)

    columns = (
        NAME,
        Column("Min Available", lambda budget, now: or_not(budget.min_available)),
        Column("Max Unavailable", lambda budget, now: or_not(budget.max_unavailable)),
        Column("Allowed Disruptions", lambda budget, now: budget.disruptions_allowed, type="integer"),
        AGE,
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """Add the spec. Go always writes it because it is not a pointer."""
        return document if "spec" in document else {**document, "spec": {}}

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        counts = ("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")
        return {**document, "status": dict.fromkeys(counts, 0)}

    def problems(self) -> Iterator[Problem]:
        if self.min_available is not None and self.max_unavailable is not None:
            yield invalid("spec", self.document["spec"], "minAvailable and maxUnavailable cannot be both set")
        for field in ("minAvailable", "maxUnavailable"):
            value = self.document["spec"].get(field)
            if value is not None:
                yield from share_problems(value, f"spec.{field}")
        if self.unhealthy_policy not in POLICIES:
            yield unsupported("spec.unhealthyPodEvictionPolicy", self.unhealthy_policy, POLICIES)


def or_not(value: int | str | None) -> str:
    """The cell of an optional field."""
    return "N/A" if value is None else str(value)
