"""Which writes an admission policy or a webhook applies to, and how its CEL expressions see them.

Source: apiserver `pkg/admission/plugin/policy/matching/matching.go`,
`pkg/admission/plugin/webhook/predicates`, `pkg/admission/plugin/cel/activation.go`.
"""

from collections.abc import Sequence
from functools import partial
from typing import Any

from ...api.cel import Authorizer, Decision, Evaluation, Failure
from ...api.custom_kinds import CustomResource
from ...api.document import Document, get
from ...api.errors import shortened
from ...api.other_versions import OTHER_VERSIONS, find_kind_version
from ...api.resource import Resource
from ...api.resources import Namespace
from ...api.selectors import Selector, from_label_selector, selects
from ...kernel.cost import TooExpensive, charge
from ..authentication import ACCOUNT_PREFIX, authenticated
from ..authorization import decide
from ..rbac import Asked
from .attempt import Attempt, Objects

# These kinds are exempt, so that nobody locks themselves out.
EXEMPT_GROUP = "admissionregistration.k8s.io"
ATTRIBUTES = ("verb", "group", "resource", "subresource", "namespace", "name", "path")
OUT_OF_BUDGET = "validation failed due to running out of cost budget"


def match_attempt(
    attempt: Attempt, objects: Objects, target: Document, rules: str = "resourceRules"
) -> Attempt | None:
    """Return the write as `target` sees it, or None if `target` does not cover it.

    `target` is a webhook or the `matchResources` of a policy, and `rules` the field with its rules. Without
    rules it covers everything.
    """
    if attempt.kind.group() == EXEMPT_GROUP:
        return None
    charge(6)
    if covered_version(target.get("excludeResourceRules") or (), attempt, target):
        return None
    version = (
        covered_version(target[rules], attempt, target) if target.get(rules) else attempt.kind.api_version
    )
    if not version or not is_selected(attempt, objects, target):
        return None
    return attempt if version == attempt.kind.api_version else attempt._replace(matched_version=version)


def covered_version(rules: Sequence[Document], attempt: Attempt, target: Document) -> str:
    """The apiVersion in which one of the rules covers a write, or "". That of the request is preferred."""
    versions = [attempt.kind.api_version]
    if rules and target.get("matchPolicy") != "Exact":
        versions += equivalent_versions(attempt.kind)
    return next(
        (version for version in versions if any(covers(rule, attempt, version) for rule in rules)), ""
    )


def equivalent_versions(kind: type[Resource]) -> list[str]:
    """The other apiVersions in which the objects of a kind are served."""
    if issubclass(kind, CustomResource):
        served = [version["name"] for version in kind.definition["spec"]["versions"] if version.get("served")]
        versions = [f"{kind.group()}/{name}" for name in served]
    else:
        versions = [other.kind.api_version for other in OTHER_VERSIONS if other.kind.plural == kind.plural]
    return [version for version in versions if version != kind.api_version]


def is_selected(attempt: Attempt, objects: Objects, target: Document) -> bool:
    """Whether both selectors match. `namespaceSelector` ignores objects outside namespaces."""
    has_namespace = attempt.kind.namespaced or attempt.kind is Namespace
    if has_namespace:
        selector = read_selector(target, "namespaceSelector")
        if not selects(selector, namespace_labels(attempt, objects)):
            return False
    selector = read_selector(target, "objectSelector")
    return any(
        selects(selector, get(document, "metadata.labels")) for document in new_and_old(attempt) if document
    )


def new_and_old(attempt: Attempt) -> tuple[Document | None, Document | None]:
    """The new and the old object of a request. A deletion has no new one, and a creation no old one."""
    return (
        None if attempt.verb == "delete" else attempt.document,
        attempt.old if attempt.verb in ("update", "delete") else None,
    )


def to_matched_version(attempt: Attempt, document: Document | None = None) -> Document:
    """Convert a document, by default the new object, to the version that a policy or a webhook asks for."""
    document = document or attempt.document
    if not attempt.matched_version or document["kind"] != attempt.kind.kind:
        return document
    other = find_kind_version(attempt.kind, attempt.matched_version)
    return other.served(document) if other else {**document, "apiVersion": attempt.matched_version}


def read_selector(target: Document, field: str) -> Selector:
    """A selector of labels. Without one, everything matches."""
    return from_label_selector(target.get(field) or {}) or ()


def namespace_labels(attempt: Attempt, objects: Objects) -> Document:
    """The labels of the namespace of an object, or of the namespace that is written itself."""
    if attempt.kind is Namespace:
        return attempt.document["metadata"].get("labels") or {}
    namespace = objects.find("namespaces", attempt.namespace) if attempt.namespace else None
    return (namespace or {"metadata": {}})["metadata"].get("labels") or {}


def covers(rule: Document, attempt: Attempt, api_version: str) -> bool:
    """Whether a rule covers a write in this version."""
    charge(4 + sum(map(len, rule.values())) // 4)
    kind = attempt.kind
    group, _, version = api_version.rpartition("/")
    scope = "Namespaced" if kind.namespaced else "Cluster"
    names = rule.get("resourceNames")
    return (
        allows(rule.get("operations"), attempt.verb.upper())
        and allows(rule.get("apiGroups"), group)
        and allows(rule.get("apiVersions"), version)
        and any(matches_resource(pattern, attempt) for pattern in rule.get("resources") or ())
        and rule.get("scope", "*") in ("*", scope)
        and (not names or attempt.name in names)
    )


def matches_resource(pattern: str, attempt: Attempt) -> bool:
    """Whether an entry of `resources` names the resource of a write. "*" covers no subresources."""
    resource, _, subresource = pattern.partition("/")
    plural = attempt.kind.plural.partition(".")[0]
    return resource in ("*", plural) and subresource in ("*", attempt.subresource or "")


def allows(values: list[str] | None, wanted: str) -> bool:
    """Whether a list has a value, or the star that stands for all."""
    return any(value in ("*", wanted) for value in values or ())


# Expressions


def variables_for(attempt: Attempt, objects: Objects) -> dict[str, Any]:
    """The variables of the expressions."""
    kind, sent = attempt.kind, attempt.document
    charge(3 + len(attempt.user.groups) // 50)
    new, old = (document and to_matched_version(attempt, document) for document in new_and_old(attempt))
    plural = kind.plural.partition(".")[0]
    options = {"kind": f"{attempt.verb.title()}Options", "apiVersion": "meta.k8s.io/v1"}
    request = {
        "kind": group_version(to_matched_version(attempt)["apiVersion"], kind=sent["kind"]),
        "resource": group_version(attempt.matched_version or kind.api_version, resource=plural),
        "requestKind": group_version(sent["apiVersion"], kind=sent["kind"]),
        "requestResource": group_version(kind.api_version, resource=plural),
        **dict.fromkeys(
            ("subResource", "requestSubResource") if attempt.subresource else (), attempt.subresource
        ),
        "name": attempt.name,
        "namespace": attempt.namespace or "",
        "operation": attempt.verb.upper(),
        "userInfo": {"username": attempt.user.name, "groups": list(attempt.user.groups)},
        "object": new,
        "oldObject": old,
        "dryRun": attempt.is_dry_run,
        "options": None if attempt.verb == "connect" else options,
    }
    namespace = objects.find("namespaces", attempt.namespace) if attempt.namespace else None
    return {
        "object": new,
        "oldObject": old,
        "request": request,
        "namespaceObject": namespace,
        "authorizer": Authorizer(partial(authorize_check, attempt, objects), {}),
    }


def authorize_check(attempt: Attempt, objects: Objects, attributes: dict[str, str]) -> Decision:
    """The answer to `authorizer.check()`, for the sender of the request or for a service account."""
    charge(20)
    user = attempt.user
    if "account" in attributes:
        user = authenticated(f"{ACCOUNT_PREFIX}{attributes['accountNamespace']}:{attributes['account']}")
    if "requestResource" in attributes:
        request_attributes = {
            "group": attempt.kind.group(),
            "resource": attempt.kind.plural.partition(".")[0],
            "subresource": attempt.subresource or "",
            "namespace": attempt.namespace or "",
            "name": attempt.name,
        }
        attributes = request_attributes | attributes
    verb, group, resource, subresource, namespace, name, path = (
        attributes.get(key, "") for key in ATTRIBUTES
    )
    access = Asked(
        verb, group, f"{resource}/{subresource}" if subresource else resource, namespace, name, path
    )
    return Decision(*decide(user, access, objects)[:2])


def group_version(api_version: str, **name: str) -> dict[str, str]:
    """The group and version of a kind or a resource, with its name."""
    group, _, version = api_version.rpartition("/")
    return {"group": group, "version": version, **name}


class ExpressionError(Exception):
    """An expression cannot be evaluated. The text says why."""


def evaluate(expression: str, variables: dict[str, Any], evaluation: Evaluation) -> Any:
    """Evaluate an expression, and return its value as data that JSON can hold. Raises ExpressionError."""
    try:
        return evaluation.plain(evaluation.result(expression, variables))
    except Failure as error:
        raise ExpressionError(
            f"expression '{shortened(expression)}' resulted in error: {shortened(str(error))}"
        ) from error
    except TooExpensive as error:
        raise ExpressionError(OUT_OF_BUDGET) from error


def conditions_hold(target: Document, variables: dict[str, Any], evaluation: Evaluation) -> bool:
    """Whether all `matchConditions` hold. Raises ExpressionError if one cannot be evaluated, and no other is
    false."""
    failure = None
    for condition in target.get("matchConditions") or ():
        try:
            if evaluate(condition["expression"], variables, evaluation) is not True:
                return False
        except ExpressionError as error:
            failure = failure or error
    if failure is not None:
        raise failure
    return True
