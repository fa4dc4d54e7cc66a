"""Computes the outcome of a deletion: the object is removed at once, or marked and kept until its grace
period or its finalizers are done.

Source: apiserver `pkg/registry/rest/delete.go` (BeforeDelete), `pkg/registry/generic/registry/store.go`,
`pkg/registry/core/pod/strategy.go` (CheckGracefulDelete), `pkg/registry/core/namespace/storage`.
"""

from ..api.conditions import with_condition
from ..api.document import Document
from ..api.errors import BadRequest, Conflict, Forbidden, Invalid, NotFound, Problem
from ..api.resource import Resource
from ..api.resources import PodDisruptionBudget
from ..api.resources.priorityclass import SYSTEM_CLASSES, PriorityClass
from ..api.times import SECONDS_MAX, instant_of, timestamp
from ..kernel.clock import seconds
from . import admission
from .creation import subresource_body
from .disruption import check_budget
from .messages import Request
from .outcome import Context, Keep, Outcome, Remove, Reserve, Write

ORPHAN, FOREGROUND, BACKGROUND = "Orphan", "Foreground", "Background"
FINALIZERS = {ORPHAN: "orphan", FOREGROUND: "foregroundDeletion"}


def delete_options(request: Request) -> Document:
    """The options of a deletion: those of the query, overridden by those of a DeleteOptions body."""
    body = request.body
    if request.subresource == "eviction":
        body = (body or {}).get("deleteOptions") if isinstance(body, dict) else None
    if body is not None and not isinstance(body, dict):
        raise BadRequest("the object provided is unrecognized (must be of type DeleteOptions)")
    options = {**request.options, **(body or {})}
    grace = options.get("gracePeriodSeconds")
    if grace is not None and (not isinstance(grace, int) or isinstance(grace, bool)):
        raise BadRequest(f"gracePeriodSeconds is {grace!r}; it must be a whole number of seconds")
    if grace is not None and grace > SECONDS_MAX:
        raise BadRequest(f"gracePeriodSeconds is {grace}; it can be at most {SECONDS_MAX}")
    if (orphans := options.get("orphanDependents")) is not None:  # the deprecated form of the policy
        options.setdefault("propagationPolicy", ORPHAN if orphans in (True, "true") else BACKGROUND)
    policy = options.get("propagationPolicy")
    if policy not in (None, ORPHAN, FOREGROUND, BACKGROUND):
        problem = Problem(
            "Unsupported value",
            "propagationPolicy",
            policy,
            'supported values: "Background", "Foreground", "Orphan", "nil"',
        )
        raise Invalid("DeleteOptions.meta.k8s.io", "", [problem])
    return options


def deletion_outcome(
    request: Request, kind: type[Resource], current: Document | None, context: Context
) -> Outcome | Reserve:
    """The outcome of a DELETE or an Eviction."""
    if current is None:
        raise NotFound(kind.qualified(), request.name or "")
    if kind is PriorityClass and request.name in SYSTEM_CLASSES:
        raise Forbidden(
            kind.qualified(), request.name, "this is a system priority class and cannot be deleted"
        )
    options = delete_options(request)
    check_preconditions(kind, current["metadata"], options.get("preconditions"))
    if request.subresource != "eviction":
        admission.review(context.attempt("delete", request, kind, current, current), context.objects)
    else:
        eviction = subresource_body(request, "policy/v1", "Eviction")
        admission.review(context.attempt("create", request, kind, eviction, current), context.objects)
        if budget := check_budget(current, context.objects):
            return Reserve(
                PodDisruptionBudget, budget, removal_outcome(request, kind, current, options, context)
            )
    return removal_outcome(request, kind, current, options, context)


def removal_outcome(
    request: Request, kind: type[Resource], current: Document, options: Document, context: Context
) -> Outcome:
    """The outcome of a deletion that is allowed."""
    metadata = current["metadata"]
    default = ORPHAN if kind.orphans_by_default else None
    policy = (options.get("propagationPolicy") or default) if kind.is_collected(current) else None
    finalizers = finalizers_for(metadata.get("finalizers") or [], policy)
    grace = kind(current).grace_period(options.get("gracePeriodSeconds"))
    if metadata.get("deletionTimestamp"):
        return repeated_deletion_outcome(
            kind, current, finalizers, grace, options.get("gracePeriodSeconds") is not None, context
        )
    if kind.deletes_contents:
        marked = {**metadata, "deletionTimestamp": timestamp(context.now)}
        marked |= {"finalizers": finalizers} if finalizers else {}
        return Write(kind.prepare_for_delete({**current, "metadata": marked}))
    if not grace and not finalizers:
        return Remove(current, kind.claims(current))
    marked = {
        **metadata,
        "deletionTimestamp": timestamp(context.now + seconds(grace)),
        "deletionGracePeriodSeconds": grace,
    }
    if finalizers != (metadata.get("finalizers") or []):
        marked["finalizers"] = finalizers
    if "generation" in marked:
        marked["generation"] += 1
    document = kind.prepare_for_delete({**current, "metadata": marked})
    if request.subresource == "eviction":
        document = with_disruption(document, context)
    return Write(document)


def check_preconditions(kind: type[Resource], metadata: Document, preconditions: Document | None) -> None:
    """Raise Conflict when the object does not have the expected uid or version."""
    if not isinstance(preconditions, dict):
        return
    uid, version = preconditions.get("uid"), preconditions.get("resourceVersion")
    if uid and uid != metadata["uid"]:
        raise Conflict(
            kind.qualified(),
            metadata["name"],
            f"Precondition failed: UID in precondition: {uid}, UID in object meta: {metadata['uid']}",
        )
    if version and version != metadata["resourceVersion"]:
        raise Conflict(
            kind.qualified(),
            metadata["name"],
            f"Precondition failed: ResourceVersion in precondition: {version}, ResourceVersion in object "
            f"meta: "
            f"{metadata['resourceVersion']}",
        )


def finalizers_for(finalizers: list[str], policy: str | None) -> list[str]:
    """The finalizers after a deletion with this policy: at most one of orphan and foregroundDeletion."""
    if policy is None:
        return finalizers
    others = [finalizer for finalizer in finalizers if finalizer not in FINALIZERS.values()]
    return [*others, FINALIZERS[policy]] if policy in FINALIZERS else others


def repeated_deletion_outcome(
    kind: type[Resource], current: Document, finalizers: list[str], grace: int, asked: bool, context: Context
) -> Outcome:
    """The outcome of a repeated deletion. It can only shorten the grace period, or change the propagation
    policy."""
    metadata = current["metadata"]
    given = metadata.get("deletionGracePeriodSeconds") or 0
    if given and grace < given and (asked or grace == 0):
        if grace == 0 and not finalizers:
            return Remove(current)
        began = (instant_of(metadata["deletionTimestamp"]) or 0) - seconds(given)
        return Write(
            {
                **current,
                "metadata": {
                    **metadata,
                    "deletionTimestamp": timestamp(max(began + seconds(grace), context.now)),
                    "deletionGracePeriodSeconds": grace,
                    "finalizers": finalizers,
                },
            }
        )
    if given:
        return Keep(current)
    if not finalizers and not kind.has_own_finalizers(current):
        return Remove(current, kind.claims(current))
    if finalizers != metadata.get("finalizers", []):
        return Write({**current, "metadata": {**metadata, "finalizers": finalizers}})
    return Keep(current)


def with_disruption(pod: Document, context: Context) -> Document:
    """The pod with the condition that the eviction API terminated it."""
    status = pod.get("status") or {}
    condition = {
        "type": "DisruptionTarget",
        "status": "True",
        "reason": "EvictionByEvictionAPI",
        "message": "Eviction API: evicting",
        "lastProbeTime": None,
        "lastTransitionTime": timestamp(context.now),
    }
    return {**pod, "status": {**status, "conditions": with_condition(pod, condition)}}
