"""LimitRanger: adds the default resources of the namespace to new pods, and refuses pods and claims that
exceed its limits.

Source: `plugin/pkg/admission/limitranger/admission.go`.
"""

from collections.abc import Iterator

from ...api.amounts import Amounts, amounts_of, pod_amounts
from ...api.document import Document
from ...api.errors import Forbidden
from ...api.pod_spec import quality_of_service
from ...api.quantity import canonical, thousandths
from ...api.resources.limitrange import CLAIM, CONTAINER, PARTS, POD, LimitRange
from ...kernel.cost import charge
from .attempt import Attempt, Objects

VERBS = ("create", "update")
RESOURCES = ("pods", "pods/resize", "persistentvolumeclaims")
ANNOTATION = "kubernetes.io/limit-ranger"


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Apply the defaults of all LimitRanges in the namespace."""
    document = attempt.document
    if attempt.kind.plural == "pods":
        for limit in limits_for(attempt, objects):
            if limit["type"] == CONTAINER:
                document = with_defaults(document, limit)
    return document


def validate(attempt: Attempt, objects: Objects) -> None:
    """Check the object against all LimitRanges in the namespace."""
    find_violations = pod_violations if attempt.kind.plural == "pods" else claim_violations
    spec = attempt.document.get("spec") or {}
    violations = [text for limit in limits_for(attempt, objects) for text in find_violations(spec, limit)]
    if violations := list(dict.fromkeys(violations)):
        message = violations[0] if len(violations) == 1 else f"[{', '.join(violations)}]"
        raise Forbidden(attempt.kind.qualified(), attempt.name, message)


def limits_for(attempt: Attempt, objects: Objects) -> list[Document]:
    """The limits that apply to a write. Only a resize can change the resources of an existing pod."""
    is_pod_update = attempt.kind.plural == "pods" and attempt.verb == "update" and not attempt.subresource
    if is_pod_update or "deletionTimestamp" in attempt.document["metadata"]:
        return []
    limits = [
        limit
        for limit_range in objects.all("limitranges")
        if limit_range["metadata"]["namespace"] == attempt.namespace
        for limit in LimitRange(limit_range).limits
    ]
    spec = attempt.document.get("spec") or {}
    containers = max(1, len(spec.get("containers", ())) + len(spec.get("initContainers", ())))
    for limit in limits:
        bounds = [name for part in PARTS for name in limit.get(part, ())]
        charge(containers * (15 + 3 * len(bounds) + sum(map(len, bounds)) // 50))
    return limits


def with_defaults(pod: Document, limit: Document) -> Document:
    """Add the default requests and limits to containers without them, and an annotation that lists them."""
    spec, notes = dict(pod["spec"]), []
    for key in ("containers", "initContainers"):
        filled = []
        for container in spec.get(key) or ():
            resources = dict(container.get("resources") or {})
            kind = "" if key == "containers" else "init "
            for part, defaults in (("requests", "defaultRequest"), ("limits", "default")):
                explicit = resources.get(part) or {}
                missing = {
                    name: value for name, value in (limit.get(defaults) or {}).items() if name not in explicit
                }
                if missing:
                    charge((len(explicit) + len(container["name"])) // 50)
                    resources[part] = {**explicit, **missing}
                    notes.append(
                        f"{', '.join(sorted(missing))} {part[:-1]} for {kind}container {container['name']}"
                    )
            filled.append({**container, "resources": resources})
        if filled:
            spec[key] = filled
    if not notes:
        return pod
    metadata = pod["metadata"]
    annotations = {
        **(metadata.get("annotations") or {}),
        ANNOTATION: f"LimitRanger plugin set: {'; '.join(notes)}",
    }
    return {
        **pod,
        "metadata": {**metadata, "annotations": annotations},
        "spec": spec,
        "status": {**pod["status"], "qosClass": quality_of_service(spec)},
    }


def pod_violations(spec: Document, limit: Document) -> Iterator[str]:
    """How a pod or its containers violate a limit."""
    if limit["type"] == POD:
        yield from violations_of(limit, pod_amounts(spec, "requests"), pod_amounts(spec, "limits"))
    if limit["type"] == CONTAINER:
        for container in [*(spec.get("containers") or ()), *(spec.get("initContainers") or ())]:
            resources = container.get("resources") or {}
            yield from violations_of(
                limit, amounts_of(resources.get("requests")), amounts_of(resources.get("limits"))
            )


def violations_of(limit: Document, requests: Amounts, limits: Amounts) -> Iterator[str]:
    """How these requests and limits violate a limit, in the words of upstream."""
    kind = limit["type"]
    for name, bound in (limit.get("min") or {}).items():
        minimum, prefix = thousandths(bound), f"minimum {name} usage per {kind} is {canonical(bound)}"
        if name not in requests:
            yield f"{prefix}.  No request is specified"
        elif requests[name].size < minimum:
            yield f"{prefix}, but request is {requests[name]}"
        elif name in limits and limits[name].size < minimum:
            yield f"{prefix}, but limit is {limits[name]}"
    for name, bound in (limit.get("max") or {}).items():
        maximum, prefix = thousandths(bound), f"maximum {name} usage per {kind} is {canonical(bound)}"
        if name not in limits:
            yield f"{prefix}.  No limit is specified"
        elif limits[name].size > maximum:
            yield f"{prefix}, but limit is {limits[name]}"
        elif name in requests and requests[name].size > maximum:
            yield f"{prefix}, but request is {requests[name]}"
    for name, bound in (limit.get("maxLimitRequestRatio") or {}).items():
        prefix = f"{name} max limit to request ratio per {kind} is {canonical(bound)}"
        if not (name in requests and requests[name].size):
            yield f"{prefix}, but no request is specified or request is 0"
        elif not (name in limits and limits[name].size):
            yield f"{prefix}, but no limit is specified or limit is 0"
        elif limits[name].size * 1000 > thousandths(bound) * requests[name].size:
            yield f"{prefix}, but provided ratio is {limits[name].size / requests[name].size:f}"


def claim_violations(spec: Document, limit: Document) -> Iterator[str]:
    """How a claim violates a limit."""
    if limit["type"] != CLAIM:
        return
    requests = amounts_of((spec.get("resources") or {}).get("requests"))
    yield from violations_of({"type": CLAIM, "min": limit.get("min")}, requests, {})
    for name, bound in (limit.get("max") or {}).items():
        prefix = f"maximum {name} usage per {CLAIM} is {canonical(bound)}"
        if name not in requests:
            yield f"{prefix}.  No request is specified"
        elif requests[name].size > thousandths(bound):
            yield f"{prefix}, but request is {requests[name]}"
