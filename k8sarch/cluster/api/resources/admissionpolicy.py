"""The policies of admission with their bindings, and the configurations of webhooks.

Source: `pkg/apis/admissionregistration/v1/defaults.go`, `pkg/apis/admissionregistration/validation`.
"""

from collections.abc import Iterator
from typing import ClassVar

from ...kernel.clock import Instant
from ..cel import CelError, parse_expression
from ..cel.checker import DYN, STRING, Type, checked
from ..document import Document, get
from ..errors import Problem, invalid, required, unsupported
from ..resource import AGE, NAME, Column, Resource
from .stored import count, text

GROUP = "admissionregistration.k8s.io/v1"
ACTIONS = ("Audit", "Deny", "Warn")
REINVOCATIONS = ("Never", "IfNeeded")
PATCH_FIELDS = {"ApplyConfiguration": "applyConfiguration", "JSONPatch": "jsonPatch"}  # type → its field
REASONS = ("Forbidden", "Invalid", "RequestEntityTooLarge", "Unauthorized")
GROUP_VERSION_TYPE = Type("map", STRING)
REQUEST = Type(
    "object",
    None,
    {
        **dict.fromkeys(
            ("uid", "subResource", "requestSubResource", "name", "namespace", "operation"), STRING
        ),
        **dict.fromkeys(("kind", "resource", "requestKind", "requestResource"), GROUP_VERSION_TYPE),
        **dict.fromkeys(("userInfo", "object", "oldObject", "dryRun", "options"), DYN),
    },
)
VARIABLES = {
    "object": DYN,
    "oldObject": DYN,
    "request": REQUEST,
    "namespaceObject": DYN,
    "authorizer": Type("authorizer"),
}


def param_kind_cell(policy: Resource, now: Instant) -> str:
    """The kind of the parameters of a policy."""
    param_kind = get(policy.document, "spec.paramKind")
    return f"{param_kind.get('apiVersion', '')}/{param_kind.get('kind', '')}" if param_kind else "<unset>"


def param_cell(binding: Resource, now: Instant) -> str:
    """The parameters that a binding passes to its policy."""
    reference = get(binding.document, "spec.paramRef") or {}
    prefix = f"{reference['namespace']}/" if reference.get("namespace") else ""
    return f"{prefix}{reference.get('name') or '*'}" if reference else "<unset>"


def with_match_defaults(target: Document) -> Document:
    """What a policy or a webhook covers, with the default values."""
    filled = {"matchPolicy": "Equivalent", "namespaceSelector": {}, "objectSelector": {}, **target}
    for field in ("rules", "resourceRules", "excludeResourceRules"):
        if target.get(field):
            filled[field] = [{"scope": "*", **rule} for rule in target[field]]
    return filled


class ValidatingAdmissionPolicy(Resource):
    """Rules in CEL that all writes must obey."""

    __slots__ = ()
    api_version, kind = GROUP, "ValidatingAdmissionPolicy"
    categories = ("api-extensions",)
    plural, singular = "validatingadmissionpolicies", "validatingadmissionpolicy"
    namespaced = False
    subresources: ClassVar[tuple[str, ...]] = ("status",)
    counts_generation = True

    columns = (
        NAME,
        Column("Validations", count("spec.validations"), type="integer"),
        Column("ParamKind", param_kind_cell),
        AGE,
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = {"failurePolicy": "Fail", **(document.get("spec") or {})}
        if spec.get("matchConstraints") is not None:
            spec["matchConstraints"] = with_match_defaults(spec["matchConstraints"])
        return {**document, "spec": spec}

    def problems(self) -> Iterator[Problem]:
        spec = self.document["spec"]
        if not get(spec, "matchConstraints.resourceRules"):
            yield required("spec.matchConstraints" + (".resourceRules" if "matchConstraints" in spec else ""))
        names = {**VARIABLES, **({"params": DYN} if spec.get("paramKind") else {})}
        for index, condition in enumerate(spec.get("matchConditions") or ()):
            path = f"spec.matchConditions[{index}]"
            yield from expression_problems(condition, "expression", names, path, "bool")
        variables: dict[str, Type] = {}
        names["variables"] = Type("object", None, variables)  # each expression sees the earlier ones
        for index, variable in enumerate(spec.get("variables") or ()):
            yield from expression_problems(variable, "expression", names, f"spec.variables[{index}]")
            variables[variable.get("name", "")] = DYN
        yield from self.rule_problems(names)

    def rule_problems(self, names: dict[str, Type]) -> Iterator[Problem]:
        """Validate the rules. `names`: the types of their variables."""
        spec = self.document["spec"]
        if not spec.get("validations") and not spec.get("auditAnnotations"):
            why = "validations or auditAnnotations must contain at least one item"
            yield required("spec.validations", why)
        for index, rule in enumerate(spec.get("validations") or ()):
            path = f"spec.validations[{index}]"
            yield from expression_problems(rule, "expression", names, path, "bool")
            if rule.get("messageExpression"):
                yield from expression_problems(rule, "messageExpression", names, path, "string")
            if rule.get("reason") not in (None, *REASONS):
                yield unsupported(f"{path}.reason", rule["reason"], REASONS)


class MutatingAdmissionPolicy(ValidatingAdmissionPolicy):
    """Expressions in CEL that change objects before they are stored."""

    __slots__ = ()
    kind = "MutatingAdmissionPolicy"
    plural, singular = "mutatingadmissionpolicies", "mutatingadmissionpolicy"
    subresources = ()

    columns = (
        NAME,
        Column("Mutations", count("spec.mutations"), type="integer"),
        Column("ParamKind", param_kind_cell),
        AGE,
    )

    def rule_problems(self, names: dict[str, Type]) -> Iterator[Problem]:
        spec = self.document["spec"]
        if not spec.get("mutations"):
            yield required("spec.mutations", "mutations must contain at least one item")
        if spec.get("reinvocationPolicy") not in REINVOCATIONS:
            yield unsupported("spec.reinvocationPolicy", spec.get("reinvocationPolicy", ""), REINVOCATIONS)
        for index, mutation in enumerate(spec.get("mutations") or ()):
            path, kind = f"spec.mutations[{index}]", mutation.get("patchType", "")
            if kind not in PATCH_FIELDS:
                yield unsupported(f"{path}.patchType", kind, PATCH_FIELDS)
            elif not mutation.get(PATCH_FIELDS[kind]):
                yield required(f"{path}.{PATCH_FIELDS[kind]}", f"must be specified when patchType is {kind}")
            else:
                patch_path, expected_type = (
                    f"{path}.{PATCH_FIELDS[kind]}",
                    "list" if kind == "JSONPatch" else "dyn",
                )
                yield from expression_problems(
                    mutation[PATCH_FIELDS[kind]], "expression", names, patch_path, expected_type
                )


def expression_problems(
    rule: Document, field: str, names: dict[str, Type], path: str, wanted: str = ""
) -> Iterator[Problem]:
    """Validate an expression, whose value must be of the type `wanted`."""
    text = rule.get(field) or ""
    if not text.strip():
        yield required(f"{path}.{field}", f"{field} is not specified")
        return
    try:
        result_type = checked(parse_expression(text).root, names)
    except CelError as error:
        yield invalid(f"{path}.{field}", text, f"compilation failed: {error.shown(text)}")
        return
    if wanted and result_type.kind not in (wanted, "dyn"):
        yield invalid(f"{path}.{field}", text, f"must evaluate to {wanted}")


class ValidatingAdmissionPolicyBinding(Resource):
    """Where a policy applies, its parameters, and what happens if a rule is broken."""

    __slots__ = ()
    api_version, kind = GROUP, "ValidatingAdmissionPolicyBinding"
    categories = ("api-extensions",)
    plural, singular = "validatingadmissionpolicybindings", "validatingadmissionpolicybinding"
    namespaced = False
    counts_generation = True

    has_actions: ClassVar[bool] = True

    columns = (NAME, text("PolicyName", "spec.policyName"), Column("ParamRef", param_cell), AGE)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        if spec.get("matchResources") is None:
            return document
        return {**document, "spec": {**spec, "matchResources": with_match_defaults(spec["matchResources"])}}

    def problems(self) -> Iterator[Problem]:
        spec = self.document.get("spec") or {}
        if not spec.get("policyName"):
            yield required("spec.policyName")
        actions = spec.get("validationActions") or ()
        if self.has_actions and not actions:
            yield required("spec.validationActions", "at least one validation action is required")
        for index, action in enumerate(actions):
            if action not in ACTIONS:
                yield unsupported(f"spec.validationActions[{index}]", action, ACTIONS)
        if "Deny" in actions and "Warn" in actions:
            why = (
                "must not contain both Deny and Warn (repeating the same validation failure information in "
                "the API response and headers serves no purpose)"
            )
            yield invalid("spec.validationActions", actions, why)
        reference = spec.get("paramRef")
        if reference is not None and bool(reference.get("name")) == (reference.get("selector") is not None):
            yield required("spec.paramRef.name", "one of name or selector must be specified")


class MutatingAdmissionPolicyBinding(ValidatingAdmissionPolicyBinding):
    """Where a mutating policy applies, and with which parameters."""

    __slots__ = ()
    kind = "MutatingAdmissionPolicyBinding"
    plural, singular = "mutatingadmissionpolicybindings", "mutatingadmissionpolicybinding"
    has_actions = False


class ValidatingWebhookConfiguration(Resource):
    """Servers that are asked before an object is stored."""

    __slots__ = ()
    api_version, kind = GROUP, "ValidatingWebhookConfiguration"
    categories = ("api-extensions",)
    plural, singular = "validatingwebhookconfigurations", "validatingwebhookconfiguration"
    namespaced = False
    counts_generation = True

    columns = (NAME, Column("Webhooks", count("webhooks"), type="integer"), AGE)

    own_defaults: ClassVar[Document] = {}  # those that only one of the two kinds has

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        filled = [with_defaults(webhook, cls.own_defaults) for webhook in document.get("webhooks") or ()]
        return {**document, "webhooks": filled} if filled else document

    def problems(self) -> Iterator[Problem]:
        for index, webhook in enumerate(self.document.get("webhooks") or ()):
            path, client = f"webhooks[{index}]", webhook.get("clientConfig") or {}
            if (webhook.get("name") or "").count(".") < 2:
                why = "should be a domain with at least three segments separated by dots"
                yield invalid(f"{path}.name", webhook.get("name") or "", why)
            if ("url" in client) == ("service" in client):
                yield required(f"{path}.clientConfig", "exactly one of url or service is required")
            if webhook.get("sideEffects") not in ("None", "NoneOnDryRun"):
                yield unsupported(f"{path}.sideEffects", webhook.get("sideEffects"), ("None", "NoneOnDryRun"))
            if not webhook.get("admissionReviewVersions"):
                yield required(f"{path}.admissionReviewVersions", "must specify one of v1, v1beta1")
            names = dict(VARIABLES)
            for number, condition in enumerate(webhook.get("matchConditions") or ()):
                condition_path = f"{path}.matchConditions[{number}]"
                yield from expression_problems(condition, "expression", names, condition_path, "bool")


class MutatingWebhookConfiguration(ValidatingWebhookConfiguration):
    """Servers that may change an object before it is stored."""

    __slots__ = ()
    kind = "MutatingWebhookConfiguration"
    plural, singular = "mutatingwebhookconfigurations", "mutatingwebhookconfiguration"
    own_defaults = {"reinvocationPolicy": "Never"}


def with_defaults(webhook: Document, others: Document) -> Document:
    """A webhook with all default values."""
    filled = with_match_defaults({"failurePolicy": "Fail", "timeoutSeconds": 10, **others, **webhook})
    service = get(filled, "clientConfig.service")
    if service:
        filled["clientConfig"] = {**filled["clientConfig"], "service": {"port": 443, **service}}
    return filled
