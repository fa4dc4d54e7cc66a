"""ResourceQuota: refuses new and changed objects that would exceed a quota of their namespace.

Source: apiserver `pkg/admission/plugin/resourcequota/controller.go` (CheckRequest).
"""

from collections.abc import Iterable

from ...api.amounts import ZERO, Amounts, amounts_of, largest, total
from ...api.document import Document, get
from ...api.errors import Forbidden
from ...api.quota_usage import SPECIAL, counted_plural, in_scope, missing_resources, usage, used_by
from ...api.resources import Pod, ResourceQuota
from ...kernel.cost import charge
from .attempt import Attempt, Objects

VERBS = ("create", "update")
RESOURCES = ("*", "pods/resize")


def validate(attempt: Attempt, objects: Objects) -> None:
    """Check the object against all quotas of its namespace. A quota applies as soon as it has a status."""
    if attempt.old is not None and not can_grow(attempt, attempt.old):
        return
    usage_by_scope: dict[str, Amounts] = {}
    for quota in objects.all("resourcequotas"):
        if quota["metadata"]["namespace"] == attempt.namespace:
            check(quota, attempt, objects, usage_by_scope)


def can_grow(attempt: Attempt, old: Document) -> bool:
    """Whether an update can change what an object uses, or move a pod into another scope."""
    if attempt.kind is Pod:
        deadlines = Pod.active_deadline.of(old), Pod.active_deadline.of(attempt.document)
        return attempt.subresource == "resize" or deadlines.count(None) == 1
    return attempt.kind.plural in SPECIAL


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
            details = "; ".join(f"{key} for: {','.join(sorted(missing[key]))}" for key in sorted(missing))
            raise Forbidden(kind.qualified(), attempt.name, f"failed quota: {name}: must specify {details}")
    old = attempt.old
    before = usage(kind, old) if old is not None and in_scope(quota, kind, old) else {}
    requested = {
        resource: amount._replace(size=growth)
        for resource, amount in usage(kind, document).items()
        if resource in hard and (growth := amount.size - before.get(resource, ZERO).size) > 0
    }
    if not requested:
        return
    scopes = str([get(quota, "spec.scopes"), get(quota, "spec.scopeSelector")])
    if scopes not in counted:
        all_objects = objects.newest(kind.plural)
        existing = [other for other in all_objects if other["metadata"]["namespace"] == attempt.namespace]
        charge(len(existing))
        counted[scopes] = used_by(kind, existing, quota, objects.now)
    # Only the controller frees what a deleted object has used. It may not have seen the newest objects yet.
    used = largest(counted[scopes], amounts_of(ResourceQuota.used.of(quota)))
    after = total(used, requested)
    exceeded = [resource for resource in requested if after[resource].size > hard[resource].size]
    if exceeded:
        parts = {"requested": requested, "used": used, "limited": hard}
        details = ", ".join(
            f"{title}: {format_amounts(amounts, exceeded)}" for title, amounts in parts.items()
        )
        raise Forbidden(kind.qualified(), attempt.name, f"exceeded quota: {name}, {details}")


def format_amounts(amounts: Amounts, names: Iterable[str]) -> str:
    """The amounts of these names: "pods=1,requests.cpu=500m"."""
    return ",".join(f"{name}={amounts.get(name, ZERO)}" for name in sorted(names))
