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
from ...api.other_versions import OTHER_VERSIONS, converters
from ...api.resource import Resource
from ...api.resources import Namespace
from ...api.selectors import Selector, from_label_selector, selects
from ...kernel.cost import TooExpensive, charge
from ..authentication import ACCOUNT_PREFIX, authenticated
from ..authorization import decide
from ..rbac import Asked
from .attempt import Attempt, Objects

# These kinds are exempt, so that nobody locks themselves out.
EXEMPT = "admissionregistration.k8s.io"
ATTRIBUTES = ("verb", "group", "resource", "subresource", "namespace", "name", "path")
OUT_OF_BUDGET = "validation failed due to running out of cost budget"


def matching(
    attempt: Attempt, objects: Objects, target: Document, rules: str = "resourceRules"
) -> Attempt | None:
    """The write as `target` sees it, or None if `target` does not cover it. `target` is a webhook or the
    `matchResources` of a policy, and `rules` the field with its rules. Without rules it covers everything."""
    if attempt.kind.group() == EXEMPT:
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
    return next((each for each in versions if any(covers(rule, attempt, each) for rule in rules)), "")


def equivalent_versions(kind: type[Resource]) -> list[str]:
    """The other apiVersions in which the objects of a kind are served."""
    if issubclass(kind, CustomResource):
        served = [each["name"] for each in kind.definition["spec"]["versions"] if each.get("served")]
        versions = [f"{kind.group()}/{name}" for name in served]
    else:
        versions = [each.kind.api_version for each in OTHER_VERSIONS if each.kind.plural == kind.plural]
    return [each for each in versions if each != kind.api_version]


def is_selected(attempt: Attempt, objects: Objects, target: Document) -> bool:
    """Whether both selectors match. `namespaceSelector` ignores objects outside namespaces."""
    has_namespace = attempt.kind.namespaced or attempt.kind is Namespace
    if has_namespace and not selects(
        from_selector(target, "namespaceSelector"), namespace_labels(attempt, objects)
    ):
        return False
    selector = from_selector(target, "objectSelector")
    return any(selects(selector, get(each, "metadata.labels")) for each in reviewed(attempt) if each)


def reviewed(attempt: Attempt) -> tuple[Document | None, Document | None]:
    """The new and the old object of a request. A deletion has no new one, and a creation no old one."""
    return (
        None if attempt.verb == "delete" else attempt.document,
        attempt.old if attempt.verb in ("update", "delete") else None,
    )


def shown(attempt: Attempt, document: Document | None = None) -> Document:
    """A document, by default the new object, in the version that a policy or a webhook has asked for."""
    document = document or attempt.document
    if not attempt.matched_version or document["kind"] != attempt.kind.kind:
        return document
    other = converters(attempt.kind, attempt.matched_version)
    return other.served(document) if other else {**document, "apiVersion": attempt.matched_version}


def from_selector(target: Document, field: str) -> Selector:
    """A selector of labels. Without one, everything matches."""
    return from_label_selector(target.get(field) or {}) or ()


def namespace_labels(attempt: Attempt, objects: Objects) -> Document:
    """The labels of the namespace of an object, or of the namespace that is written itself."""
    if attempt.kind is Namespace:
        return attempt.document["metadata"].get("labels") or {}
    found = objects.find("namespaces", attempt.namespace) if attempt.namespace else None
    return (found or {"metadata": {}})["metadata"].get("labels") or {}


def covers(rule: Document, attempt: Attempt, api_version: str) -> bool:
    """Whether a rule covers a write in this version."""
    charge(4 + sum(map(len, rule.values())) // 4)
    kind = attempt.kind
    group, _, version = api_version.rpartition("/")
    scope = "Namespaced" if kind.namespaced else "Cluster"
    names = rule.get("resourceNames")
    return (
        has(rule.get("operations"), attempt.verb.upper())
        and has(rule.get("apiGroups"), group)
        and has(rule.get("apiVersions"), version)
        and any(names_resource(each, attempt) for each in rule.get("resources") or ())
        and rule.get("scope", "*") in ("*", scope)
        and (not names or attempt.name in names)
    )


def names_resource(pattern: str, attempt: Attempt) -> bool:
    """Whether an entry of `resources` names the resource of a write. "*" covers no subresources."""
    resource, _, subresource = pattern.partition("/")
    plural = attempt.kind.plural.partition(".")[0]
    return resource in ("*", plural) and subresource in ("*", attempt.subresource or "")


def has(values: list[str] | None, wanted: str) -> bool:
    """Whether a list has a value, or the star that stands for all."""
    return any(each in ("*", wanted) for each in values or ())


# Expressions


def variables_for(attempt: Attempt, objects: Objects) -> dict[str, Any]:
    """The variables of the expressions."""
    kind, asked = attempt.kind, attempt.document
    charge(3 + len(attempt.user.groups) // 50)
    new, old = (each and shown(attempt, each) for each in reviewed(attempt))
    plural = kind.plural.partition(".")[0]
    options = {"kind": f"{attempt.verb.title()}Options", "apiVersion": "meta.k8s.io/v1"}
    request = {
        "kind": place(shown(attempt)["apiVersion"], kind=asked["kind"]),
        "resource": place(attempt.matched_version or kind.api_version, resource=plural),
        "requestKind": place(asked["apiVersion"], kind=asked["kind"]),
        "requestResource": place(kind.api_version, resource=plural),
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
        "authorizer": Authorizer(partial(decision, attempt, objects), {}),
    }


def decision(attempt: Attempt, objects: Objects, attributes: dict[str, str]) -> Decision:
    """The answer to `authorizer.check()`, for the sender of the request or for a service account."""
    charge(20)
    user = attempt.user
    if "account" in attributes:
        user = authenticated(f"{ACCOUNT_PREFIX}{attributes['accountNamespace']}:{attributes['account']}")
    if "requestResource" in attributes:
        own = {
            "group": attempt.kind.group(),
            "resource": attempt.kind.plural.partition(".")[0],
            "subresource": attempt.subresource or "",
            "namespace": attempt.namespace or "",
            "name": attempt.name,
        }
        attributes = own | attributes
    verb, group, resource, part, namespace, name, path = (attributes.get(each, "") for each in ATTRIBUTES)
    asked = Asked(verb, group, f"{resource}/{part}" if part else resource, namespace, name, path)
    return Decision(*decide(user, asked, objects)[:2])


def place(api_version: str, **name: str) -> dict[str, str]:
    """The group and version of a kind or a resource, with its name."""
    group, _, version = api_version.rpartition("/")
    return {"group": group, "version": version, **name}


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
    """Whether all `matchConditions` hold. Raises Broken if one cannot be evaluated, and no other is false."""
    failure = None
    for condition in target.get("matchConditions") or ():
        try:
            if computed(condition["expression"], names, evaluation) is not True:
                return False
        except Broken as error:
            failure = failure or error
    if failure is not None:
        raise failure
    return True
