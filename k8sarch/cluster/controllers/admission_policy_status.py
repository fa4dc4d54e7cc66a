"""Checks the expressions of a ValidatingAdmissionPolicy against the types of the kinds that it covers, and
lists the errors in its status. They are only warnings: the policy applies anyway.

Source: pkg/controller/validatingadmissionpolicystatus; apiserver
`pkg/admission/plugin/policy/validating/typechecking.go`.
"""

from collections.abc import Iterator
from contextlib import suppress
from functools import cache

from ..api.cel import COST_MAX, CelError, parse_expression
from ..api.cel.checker import BOOL, DYN, INT, STRING, Type, checked
from ..api.document import Document, get
from ..api.errors import shortened
from ..api.resource import Resource
from ..api.resources import BY_PLURAL
from ..api.resources.admissionpolicy import VARIABLES
from ..api.schema import Shape, shapes
from ..kernel.cost import TooExpensive, budget, charge
from .controller import DEFINITIONS, Cache, Controller, Watch, own_key
from .plan import Patch, Step, Why

POLICIES = "validatingadmissionpolicies"
KINDS_MAX = 10  # maxTypesToCheck
SCALAR_TYPES = {"string": STRING, "bool": BOOL, "int": INT, "time": Type("timestamp")}


@cache
def type_of_shape(shape: Shape) -> Type:
    """Return the CEL type of the values of a Shape that does not contain itself."""
    if shape.kind == "struct":
        return Type("object", None, {name: type_of_shape(inner) for name, inner in shape.fields.items()})
    if shape.item is not None:
        return Type(shape.kind, type_of_shape(shape.item))
    return SCALAR_TYPES.get(shape.kind, DYN)


def covered_kinds(spec: Document) -> list[type[Resource]]:
    """Return the built-in kinds that the rules of a policy name without wildcards."""
    kinds = {}
    for rule in get(spec, "matchConstraints.resourceRules", ()):
        for name in rule["resources"]:
            charge(1 + len(rule["apiGroups"]) // 20 + len(rule["apiVersions"]) // 20)
            kind = BY_PLURAL.get(name)
            if kind is not None and name != DEFINITIONS:
                group, _, version = kind.api_version.rpartition("/")
                if group in rule["apiGroups"] and version in rule["apiVersions"]:
                    kinds[group, version, kind.kind] = kind
    return [kinds[key] for key in sorted(kinds)][:KINDS_MAX]


def type_errors(expression: str, kinds: list[type[Resource]]) -> Iterator[str]:
    """Yield the errors of an expression, for each kind with which it has some."""
    for kind in kinds:
        objects = dict.fromkeys(("object", "oldObject"), type_of_shape(shapes()[kind.kind]))
        try:
            checked(
                parse_expression(expression).root, {**VARIABLES, **objects, "params": DYN, "variables": DYN}
            )
        except CelError as error:
            version = kind.api_version if kind.group() else f"/{kind.api_version}"
            yield f"{version}, Kind={kind.kind}: {shortened(error.shown(expression))}\n"


def expression_warnings(spec: Document) -> list[Document]:
    """Return the warnings about the expressions of a policy, as far as a budget lasts."""
    warnings = []
    with suppress(TooExpensive), budget(COST_MAX // 2):
        kinds = covered_kinds(spec)
        for index, rule in enumerate(spec.get("validations") or ()):
            for field in filter(rule.get, ("expression", "messageExpression")):
                if warning := "\n".join(type_errors(rule[field], kinds)):
                    charge(len(warning) // 10)
                    warnings.append({"fieldRef": f"spec.validations[{index}].{field}", "warning": warning})
    return warnings


class AdmissionPolicyStatusController(Controller):
    """The keys are ValidatingAdmissionPolicies."""

    name = "validatingadmissionpolicy-status"
    watches = (Watch(POLICIES, own_key),)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        policy = cache.find(POLICIES, key)
        if policy is None or get(policy, "status.observedGeneration") == policy["metadata"]["generation"]:
            return
        type_checking = {"expressionWarnings": expression_warnings(policy["spec"]) or None}
        status = {"observedGeneration": policy["metadata"]["generation"], "typeChecking": type_checking}
        yield Why(f"The expressions of ValidatingAdmissionPolicy {key} were checked")
        yield Patch(POLICIES, key, {"status": status}, "status")
