"""ResourceQuota: limits for what all objects of a namespace use together.

Source: `pkg/apis/core/validation/validation.go` (ValidateResourceQuota).
"""

import re
from collections.abc import Callable, Iterator

from ...kernel.clock import Instant
from ..errors import Problem, invalid, unsupported
from ..quantity import thousandths
from ..resource import AGE, NAME, Column, Field, Resource

SCOPES = (
    "BestEffort",
    "CrossNamespacePodAffinity",
    "NotBestEffort",
    "NotTerminating",
    "PriorityClass",
    "Terminating",
)
OPERATORS = ("DoesNotExist", "Exists", "In", "NotIn")
# the resources that a quota can name without a prefix such as count/
STANDARD = re.compile(
    r"((requests|limits)\.)?(cpu|memory|ephemeral-storage)|(requests\.)?hugepages-.*|requests\.storage|pods"
    r"|services(\.nodeports|\.loadbalancers)?|configmaps|secrets|persistentvolumeclaims"
    r"|replicationcontrollers|resourcequotas"
)


def usage_cell(of_limits: bool) -> Callable[["ResourceQuota", Instant], str]:
    """A cell with used and allowed amounts: of the resources limits.*, or of all others."""

    def cell(quota: "ResourceQuota", now: Instant) -> str:
        return ", ".join(
            f"{name}: {quota.used.get(name, 0)}/{quota.status_hard[name]}"
            for name in sorted(quota.status_hard)
            if name.startswith("limits.") == of_limits
        )

    return cell


class ResourceQuota(Resource):
    """Limits what all objects of a namespace use together."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "v1",
        "ResourceQuota",
        "resourcequotas",
        "resourcequota",
        ("quota",),
    )
    subresources = ("status",)
    returns_deleted = True

    hard = Field("spec.hard", dict, default={})
    scopes = Field("spec.scopes", list, default=())
    status_hard = Field("status.hard", dict, default={})
    used = Field("status.used", dict, default={})

    columns = (
        NAME,
        Column("Request", usage_cell(of_limits=False)),
        Column("Limit", usage_cell(of_limits=True)),
        AGE,
    )

    def problems(self) -> Iterator[Problem]:
        for name, quantity in self.hard.items():
            path = f"spec.hard[{name}]"
            if "/" not in name and not STANDARD.fullmatch(name):
                yield invalid(path, name, "must be a standard resource for quota")
            amount = thousandths(quantity)
            if amount < 0:
                yield invalid(path, quantity, "must be greater than or equal to 0")
            if amount % 1000 and "cpu" not in name:
                yield invalid(path, quantity, "must be an integer")
        for scope in self.scopes:
            if scope not in SCOPES:
                yield unsupported("spec.scopes", scope, SCOPES)
        expressions = (self.document.get("spec") or {}).get("scopeSelector", {}).get("matchExpressions") or ()
        for number, expression in enumerate(expressions):
            path = f"spec.scopeSelector.matchExpressions[{number}]"
            if expression["scopeName"] not in SCOPES:
                yield unsupported(f"{path}.scopeName", expression["scopeName"], SCOPES)
            if expression["operator"] not in OPERATORS:
                yield unsupported(f"{path}.operator", expression["operator"], OPERATORS)

    def problems_of_update(self, old: "ResourceQuota") -> Iterator[Problem]:
        if set(self.scopes) != set(old.scopes):
            yield invalid("spec.scopes", list(self.scopes), "field is immutable")
