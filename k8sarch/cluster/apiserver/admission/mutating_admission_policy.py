"""MutatingAdmissionPolicy: changes objects with CEL expressions before they are stored.

An expression returns either a partial object, which is merged as in a server-side apply, or the operations of
a JSON patch.
Source: apiserver `pkg/admission/plugin/policy/mutating`.
"""

from typing import Any

from ...api.cel import COST_MAX, Evaluation
from ...api.document import Document
from ...api.errors import DeniedByPolicy, StatusError
from ...api.patches import json_patched
from ...kernel.cost import budget
from ..managed_fields import merge, shape_for
from .attempt import Attempt, Objects
from .bound_policies import bound_policies, variable_scopes
from .mutation import apply_mutation
from .request_matching import ExpressionError, evaluate, to_matched_version

VERBS = ("create", "update")
RESOURCES = ("*/*",)
KINDS = ("mutatingadmissionpolicies", "mutatingadmissionpolicybindings")


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Apply the mutations of all policies with a binding, one after the other."""
    for policy, binding, matched in bound_policies(attempt, objects, *KINDS):
        key, before = f"policy {binding['metadata']['name']}", attempt.document
        if attempt.is_repeated and key not in attempt.reinvoked:
            continue
        evaluation = Evaluation()
        matched = matched._replace(document=before)
        try:
            with budget(COST_MAX):
                for variables in variable_scopes(
                    policy["spec"], binding["spec"], matched, objects, evaluation
                ):
                    for mutation in policy["spec"].get("mutations") or ():
                        matched = matched._replace(
                            document=evaluate_mutation(matched, mutation, variables, evaluation)
                        )
                        variables["object"] = to_matched_version(matched)
        except (ExpressionError, StatusError) as error:
            if policy["spec"].get("failurePolicy") != "Ignore":
                subject = f"'{policy['metadata']['name']}' with binding '{binding['metadata']['name']}'"
                why = f"policy {subject} denied request: {error}"
                raise DeniedByPolicy(attempt.kind.qualified(), attempt.name, why, "Invalid") from error
        attempt.record_call(key, policy["spec"], matched.document != before)
        if matched.document != before:
            attempt = attempt._replace(document=matched.document)
    return attempt.document


def evaluate_mutation(
    attempt: Attempt, mutation: Document, variables: dict[str, Any], evaluation: Evaluation
) -> Document:
    """The object after one mutation. Raises ExpressionError and StatusError."""
    document = to_matched_version(attempt)
    if mutation.get("patchType") == "JSONPatch":
        operations = evaluate(mutation["jsonPatch"]["expression"], variables, evaluation)
        new = json_patched(document["kind"], document, operations)
    else:
        partial_object = evaluate(mutation["applyConfiguration"]["expression"], variables, evaluation)
        if not isinstance(partial_object, dict):
            raise ExpressionError("type mismatch: the expression must evaluate to an Object")
        new = merge(shape_for(attempt.kind), document, partial_object)
    return apply_mutation(attempt, new)
