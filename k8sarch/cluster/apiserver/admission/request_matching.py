"""Which writes an admission policy or a webhook applies to, and how its CEL expressions see them.

Source: apiserver `pkg/admission/plugin/policy/matching/matching.go`,
`pkg/admission/plugin/webhook/predicates`, `pkg/admission/plugin/cel/activation.go`.
Simplified: rules for subresources, such as `pods/exec`, never match. `matchPolicy` has no effect: a rule
matches only the version in the request.
"""

from typing import Any

from ...api.cel import Evaluation, Failure
from ...api.document import Document
from ...api.errors import shortened
from ...api.resources import Namespace
from ...api.selectors import Selector, from_label_selector, selects
from ...kernel.cost import TooExpensive, charge
from .attempt import Attempt, Objects

# These kinds are exempt, so that nobody locks themselves out.
EXEMPT = "admissionregistration.k8s.io"
OUT_OF_BUDGET = "validation failed due to running out of cost budget"


def matches(attempt: Attempt, objects: Objects, target: Document, rules: str = "resourceRules") -> bool:
    """Whether `target`, a webhook or the `matchResources` of a policy, covers a write. `rules`: the field
    with its rules. Without rules it covers everything."""
    if attempt.kind.group() == EXEMPT:
        return False
    charge(6)
    wanted = target.get(rules)
    if any(covers(rule, attempt) for rule in target.get("excludeResourceRules") or ()):
        return False
    if wanted and not any(covers(rule, attempt) for rule in wanted):
        return False
    return selects(from_selector(target, "namespaceSelector"), namespace_labels(attempt, objects)) and any(
        selects(from_selector(target, "objectSelector"), document["metadata"].get("labels"))
        for document in (attempt.document, attempt.old)
        if document is not None
    )


def from_selector(target: Document, field: str) -> Selector:
    """A selector of labels. Without one, everything matches."""
    return from_label_selector(target.get(field) or {}) or ()


def namespace_labels(attempt: Attempt, objects: Objects) -> Document:
    """The labels of the namespace of an object, or of the namespace that is written itself."""
    if attempt.kind is Namespace:
        return attempt.document["metadata"].get("labels") or {}
    found = objects.find("namespaces", attempt.namespace) if attempt.namespace else None
    return (found or {"metadata": {}})["metadata"].get("labels") or {}


def covers(rule: Document, attempt: Attempt) -> bool:
    """Whether a rule covers a write."""
    charge(4 + sum(map(len, rule.values())) // 4)
    kind = attempt.kind
    group, _, version = kind.api_version.rpartition("/")
    scope = "Namespaced" if kind.namespaced else "Cluster"
    names = rule.get("resourceNames")
    return (
        has(rule.get("operations"), attempt.verb.upper())
        and has(rule.get("apiGroups"), group)
        and has(rule.get("apiVersions"), version)
        and any(each in ("*", "*/*", kind.plural.partition(".")[0]) for each in rule.get("resources") or ())
        and rule.get("scope", "*") in ("*", scope)
        and (not names or attempt.name in names)
    )


def has(values: list[str] | None, wanted: str) -> bool:
    """Whether a list has a value, or the star that stands for all."""
    return any(each in ("*", wanted) for each in values or ())


# Expressions


def variables_for(attempt: Attempt, objects: Objects) -> dict[str, Any]:
    """The variables of the expressions."""
    kind = attempt.kind
    group, _, version = kind.api_version.rpartition("/")
    is_deleted = attempt.verb == "delete"
    charge(3 + len(attempt.user.groups) // 50)
    new, place = None if is_deleted else attempt.document, {"group": group, "version": version}
    request = {
        "kind": {**place, "kind": kind.kind},
        "resource": {**place, "resource": kind.plural.partition(".")[0]},
        "name": attempt.name,
        "namespace": attempt.namespace or "",
        "operation": attempt.verb.upper(),
        "userInfo": {"username": attempt.user.name, "groups": list(attempt.user.groups)},
        "object": new,
        "oldObject": attempt.old,
    }
    namespace = objects.find("namespaces", attempt.namespace) if attempt.namespace else None
    return {"object": new, "oldObject": attempt.old, "request": request, "namespaceObject": namespace}


class Broken(Exception):
    """An expression cannot be evaluated. The text says why."""


def computed(expression: str, names: dict[str, Any], evaluation: Evaluation) -> Any:
    """The value of an expression, as JSON has it. Raises Broken."""
    try:
        return evaluation.plain(evaluation.result(expression, names))
    except Failure as error:
        raise Broken(
            f"expression '{shortened(expression)}' resulted in error: {shortened(str(error))}"
        ) from error
    except TooExpensive as error:
        raise Broken(OUT_OF_BUDGET) from error


def conditions_hold(target: Document, names: dict[str, Any], evaluation: Evaluation) -> bool:
    """Whether all `matchConditions` hold. Raises Broken."""
    return all(
        computed(each["expression"], names, evaluation) is True
        for each in target.get("matchConditions") or ()
    )
