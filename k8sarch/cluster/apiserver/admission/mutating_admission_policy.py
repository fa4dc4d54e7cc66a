"""MutatingAdmissionPolicy: changes objects with CEL expressions before they are stored.

An expression returns either a partial object, which is merged as in a server-side apply, or the operations of
a JSON patch.
Source: apiserver `pkg/admission/plugin/policy/mutating`.
Simplified: a policy with the reinvocationPolicy IfNeeded is applied again only after a webhook has changed
the object.
"""

from typing import Any

from ...api.cel import COST_MAX, Evaluation
from ...api.document import Document
from ...api.errors import DeniedByPolicy, StatusError
from ...api.patches import json_patched
from ...api.resource import Resource
from ...kernel.cost import budget
from ..managed_fields import merge, shape_for
from .attempt import Attempt, Objects
from .bound_policies import bound_policies, scopes
from .mutation import accepted
from .request_matching import Broken, computed

VERBS = ("create", "update")
RESOURCES = ("*",)
KINDS = ("mutatingadmissionpolicies", "mutatingadmissionpolicybindings")


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Apply the mutations of all policies with a binding, one after the other."""
    for policy, binding in bound_policies(attempt, objects, *KINDS):
        if attempt.is_repeated and policy["spec"].get("reinvocationPolicy") != "IfNeeded":
            continue
        evaluation = Evaluation()
        try:
            with budget(COST_MAX):
                for names in scopes(policy["spec"], binding["spec"], attempt, objects, evaluation):
                    for mutation in policy["spec"].get("mutations") or ():
                        document = mutated(attempt.kind, attempt.document, mutation, names, evaluation)
                        attempt = attempt._replace(document=document)
                        names["object"] = document
        except (Broken, StatusError) as error:
            if policy["spec"].get("failurePolicy") != "Ignore":
                named = f"'{policy['metadata']['name']}' with binding '{binding['metadata']['name']}'"
                why = f"policy {named} denied request: {error}"
                raise DeniedByPolicy(attempt.kind.qualified(), attempt.name, why, "Invalid") from error
    return attempt.document


def mutated(
    kind: type[Resource],
    document: Document,
    mutation: Document,
    names: dict[str, Any],
    evaluation: Evaluation,
) -> Document:
    """The object after one mutation. Raises Broken and StatusError."""
    if mutation.get("patchType") == "JSONPatch":
        operations = computed(mutation["jsonPatch"]["expression"], names, evaluation)
        new = json_patched(kind.kind, document, operations)
    else:
        part = computed(mutation["applyConfiguration"]["expression"], names, evaluation)
        if not isinstance(part, dict):
            raise Broken("type mismatch: the expression must evaluate to an Object")
        new = merge(shape_for(kind), document, part)
    return accepted(kind, document, new)
