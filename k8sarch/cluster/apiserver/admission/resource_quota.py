"""ResourceQuota: refuses new objects that would exceed a quota of their namespace.

Source: apiserver `pkg/admission/plugin/resourcequota/controller.go` (CheckRequest).

Simplified: the objects are counted instead of reserved in the status of the quota, and updates are not
checked.
"""

from collections.abc import Iterable

from ...api.amounts import ZERO, Amounts, amounts_of, total
from ...api.document import Document, get
from ...api.errors import Forbidden
from ...api.quota_usage import counted_plural, in_scope, missing_resources, usage, used_by
from ...api.resources import ResourceQuota
from ...kernel.cost import charge
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("*",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Check the object against all quotas of its namespace. A quota applies as soon as it has a status."""
    counted: dict[str, Amounts] = {}
    for quota in objects.all("resourcequotas"):
        if quota["metadata"]["namespace"] == attempt.namespace:
            check(quota, attempt, objects, counted)
    return attempt.document


def check(quota: Document, attempt: Attempt, objects: Objects, counted: dict[str, Amounts]) -> None:
    """Raise Forbidden when the object exceeds the quota, or does not specify a resource that the quota
    limits. `counted` caches what the namespace uses, by the scopes of the quotas."""
    kind, document = attempt.kind, attempt.document
    charge(20)
    hard = {
        name: amount
        for name, amount in amounts_of(ResourceQuota.status_hard.of(quota)).items()
        if counted_plural(name) == kind.plural
    }
    if not hard or not in_scope(quota, kind, document):
        return
    name = quota["metadata"]["name"]
    if kind.plural == "pods":
        missing = missing_resources(document["spec"], hard)
        if missing:
            details = "; ".join(f"{each} for: {','.join(sorted(missing[each]))}" for each in sorted(missing))
            raise Forbidden(kind.qualified(), attempt.name, f"failed quota: {name}: must specify {details}")
    asked = {each: amount for each, amount in usage(kind, document).items() if each in hard and amount.size}
    if not asked:
        return
    scopes = str([get(quota, "spec.scopes"), get(quota, "spec.scopeSelector")])
    if scopes not in counted:
        there = objects.newest(kind.plural)
        there = [each for each in there if each["metadata"]["namespace"] == attempt.namespace]
        charge(len(there))
        counted[scopes] = used_by(kind, there, quota)
    used = counted[scopes]
    after = total(used, asked)
    exceeded = [each for each in asked if after[each].size > hard[each].size]
    if exceeded:
        raise Forbidden(
            kind.qualified(),
            attempt.name,
            f"exceeded quota: {name}, requested: {listed(asked, exceeded)}, used: {listed(used, exceeded)}, "
            f"limited: {listed(hard, exceeded)}",
        )


def listed(amounts: Amounts, names: Iterable[str]) -> str:
    """The amounts of these names: "pods=1,requests.cpu=500m"."""
    return ",".join(f"{name}={amounts.get(name, ZERO)}" for name in sorted(names))
