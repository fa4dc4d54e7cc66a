"""What the two kinds of admission policies share: their bindings, parameters and variables.

Source: apiserver `pkg/admission/plugin/policy/generic`.
"""

from collections.abc import Iterator
from typing import Any

from ...api.cel import Evaluation
from ...api.document import Document, get
from ...api.resources import BY_KIND
from ...api.selectors import from_label_selector, selects
from ...kernel.cost import TooExpensive, charge
from .attempt import Attempt, Objects
from .request_matching import OUT_OF_BUDGET, ExpressionError, conditions_hold, match_attempt, variables_for


def bound_policies(
    attempt: Attempt, objects: Objects, policies: str, bindings: str
) -> Iterator[tuple[Document, Document, Attempt]]:
    """Yield the policies for a write, each with its binding and the write as it sees it. `policies` and
    `bindings`: their resources."""
    for binding in objects.all(bindings):
        spec = binding["spec"]
        policy = objects.find(policies, spec.get("policyName") or "")
        matched = policy and match_attempt(attempt, objects, policy["spec"].get("matchConstraints") or {})
        if policy and matched and match_attempt(attempt, objects, spec.get("matchResources") or {}):
            yield policy, binding, matched


def variable_scopes(
    policy: Document, binding: Document, attempt: Attempt, objects: Objects, evaluation: Evaluation
) -> Iterator[dict[str, Any]]:
    """Yield the variables for the rules of a policy, once for each of its parameters. Both are specs. Raises
    ExpressionError."""
    for params in find_parameters(policy, binding, attempt, objects):
        charge(10)
        variables = {**variables_for(attempt, objects), "params": params, "variables": {}}
        if conditions_hold(policy, variables, evaluation):
            try:
                evaluation.define(policy.get("variables") or (), variables)
            except TooExpensive as error:
                raise ExpressionError(OUT_OF_BUDGET) from error
            yield variables


def find_parameters(
    policy: Document, binding: Document, attempt: Attempt, objects: Objects
) -> list[Document | None]:
    """Return the objects that the binding passes to the policy, or [None] if it has no parameters. Raises
    ExpressionError."""
    kind, reference = policy.get("paramKind"), binding.get("paramRef")
    if not kind or not reference:
        return [None]
    plural, is_namespaced = resolve_param_kind(kind, objects)
    namespace = (reference.get("namespace") or attempt.namespace or "") if is_namespaced else None
    if namespace == "":
        why = "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources"
        raise ExpressionError(f"failed to configure binding: {why}")
    selector = from_label_selector(reference.get("selector") or {})
    params = [
        document
        for document in objects.all(plural)
        if document["metadata"].get("namespace") == namespace
        and reference.get("name") in (None, "", document["metadata"]["name"])
        and selects(selector, document["metadata"].get("labels"))
    ]
    if not params and reference.get("parameterNotFoundAction") == "Deny":
        why = "no params found for policy binding with `Deny` parameterNotFoundAction"
        raise ExpressionError(f"failed to configure binding: {why}")
    return [*params]


def resolve_param_kind(kind: Document, objects: Objects) -> tuple[str, bool]:
    """The resource of the kind of the parameters, and whether it is namespaced. Raises ExpressionError."""
    group, _, _version = kind.get("apiVersion", "").rpartition("/")
    built_in = BY_KIND.get(kind.get("kind", ""))
    if built_in is not None and built_in.group() == group:
        return built_in.plural, built_in.namespaced
    for definition in objects.all("customresourcedefinitions"):
        spec = definition["spec"]
        if spec["group"] == group and get(spec, "names.kind") == kind.get("kind"):
            return definition["metadata"]["name"], spec["scope"] == "Namespaced"
    text = f"{kind.get('apiVersion')}, Kind={kind.get('kind')}"
    raise ExpressionError(
        f"failed to configure policy: failed to find resource referenced by paramKind: '{text}'"
    )
