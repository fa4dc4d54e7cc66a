"""ValidatingAdmissionPolicy: refuses writes that break the rules of a policy, which are written in CEL.

A policy applies where a ValidatingAdmissionPolicyBinding names it. The binding can pass parameters, and says
whether a broken rule refuses the write or only warns.
Source: apiserver `pkg/admission/plugin/policy/validating`.
As in a cluster from kubeadm, no audit policy logs the action Audit or `auditAnnotations`.
"""

from typing import Any

from ...api.cel import COST_MAX, Evaluation
from ...api.document import Document
from ...api.errors import DeniedByPolicy, shortened
from ...kernel.cost import budget, charge_bytes
from .attempt import Attempt, Objects
from .bound_policies import bound_policies, variable_scopes
from .request_matching import ExpressionError, evaluate

VERBS = ("create", "update", "delete", "connect")
RESOURCES = ("*/*",)
KINDS = ("validatingadmissionpolicies", "validatingadmissionpolicybindings")


def validate(attempt: Attempt, objects: Objects) -> None:
    """Check a write by all policies with a binding."""
    for policy, binding, matched in bound_policies(attempt, objects, *KINDS):
        name, actions = policy["metadata"]["name"], binding["spec"].get("validationActions") or ()
        for why, reason in find_violations(policy["spec"], binding["spec"], matched, objects):
            subject = f"'{name}' with binding '{binding['metadata']['name']}'"
            if "Warn" in actions:
                attempt.warnings.append(f"Validation failed for ValidatingAdmissionPolicy {subject}: {why}")
            if "Deny" in actions:
                why = f"ValidatingAdmissionPolicy {subject} denied request: {why}"
                raise DeniedByPolicy(attempt.kind.qualified(), attempt.name, why, reason)


def find_violations(
    policy: Document, binding: Document, attempt: Attempt, objects: Objects
) -> list[tuple[str, str]]:
    """Return what each broken rule says, and its reason. Raises TooExpensive."""
    evaluation, violations = Evaluation(), []
    try:
        with budget(COST_MAX):
            for variables in variable_scopes(policy, binding, attempt, objects, evaluation):
                for rule in policy.get("validations") or ():
                    if evaluate(rule["expression"], variables, evaluation) is not True:
                        violations.append(
                            (violation_message(rule, variables, evaluation), rule.get("reason") or "Invalid")
                        )
    except ExpressionError as error:
        if policy.get("failurePolicy") != "Ignore":
            violations.append((str(error), "Invalid"))
    return violations


def violation_message(rule: Document, variables: dict[str, Any], evaluation: Evaluation) -> str:
    """What a broken rule says. Raises TooExpensive."""
    why = shortened(rule.get("message") or f"failed expression: {shortened(rule['expression']).strip()}")
    charge_bytes(len(why))
    return evaluation.message(rule, variables) or why.strip()
