"""ResourceQuota: limits for what all objects of a namespace use together.

Source: `pkg/apis/core/validation/validation.go` (ValidateResourceQuota).
"""

import re
from collections.abc import Callable, Iterator

from ...kernel.clock import Instant
from ..document import get
from ..errors import Problem, invalid
from ..quantity import thousandths
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import qualified_name_problems

SCOPES = (
    "BestEffort",
    "CrossNamespacePodAffinity",
    "NotBestEffort",
    "NotTerminating",
    "PriorityClass",
    "Terminating",
    "VolumeAttributesClass",
)
OPPOSITES = (("BestEffort", "NotBestEffort"), ("Terminating", "NotTerminating"))
OF_PODS = ("pods", "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory")
# scope → the standard resources that a quota with it can limit, if they are not OF_PODS
SCOPED = {"BestEffort": ("pods",), "VolumeAttributesClass": ("persistentvolumeclaims", "requests.storage")}
EXISTS_ONLY = (
    "ResourceQuotaScopeTerminating",
    "ResourceQuotaScopeNotTerminating",
    "ResourceQuotaScopeBestEffort",
    "ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
)
DIVISIBLE = re.compile(r"cpu|memory|storage$|hugepages-")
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
            yield from qualified_name_problems(name, path)
            if "/" not in name and not STANDARD.fullmatch(name):
                yield invalid(path, name, "must be a standard resource type or fully qualified")
                yield invalid(path, name, "must be a standard resource for quota")
            amount = thousandths(quantity)
            if amount < 0:
                yield invalid(path, quantity, "must be greater than or equal to 0")
            if amount % 1000 and not DIVISIBLE.search(name):
                yield invalid(path, quantity, "must be an integer")
        yield from self.scope_problems(list(self.scopes), "spec.scopes", list(self.scopes))
        selector, path = get(self.document, "spec.scopeSelector", {}), "spec.scopeSelector.matchExpressions"
        expressions = selector.get("matchExpressions") or ()
        yield from self.scope_problems([each["scopeName"] for each in expressions], path, selector)
        for expression in expressions:
            scope, operator = expression["scopeName"], expression["operator"]
            if scope in SCOPES and not scope.endswith("Class") and operator != "Exists":
                why = f"must be 'Exists' when scope is any of {', '.join(EXISTS_ONLY)}"
                yield invalid(f"{path}.operator", operator, why)
            if operator not in OPERATORS:
                yield invalid(f"{path}.operator", operator, "not a valid selector operator")
            elif operator.endswith(("Exists", "Exist")) and expression.get("values"):
                why = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
                yield invalid(f"{path}.values", expression["values"], why)

    def scope_problems(self, scopes: list[str], path: str, value: object) -> Iterator[Problem]:
        """Check that the scopes exist, suit the limited resources, and do not exclude each other."""
        standard = [name for name in self.hard if STANDARD.fullmatch(name)]
        for scope in dict.fromkeys(scopes):
            if scope not in SCOPES:
                yield invalid(path, value, "unsupported scope")
            elif any(name not in SCOPED.get(scope, OF_PODS) for name in standard):
                yield invalid(path, value, "unsupported scope applied to resource")
        if any(one in scopes and other in scopes for one, other in OPPOSITES):
            yield invalid(path, value, "conflicting scopes")

    def problems_of_update(self, old: "ResourceQuota") -> Iterator[Problem]:
        if set(self.scopes) != set(old.scopes):
            yield invalid("spec.scopes", list(self.scopes), "field is immutable")
