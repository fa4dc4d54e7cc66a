"""FlowSchema and PriorityLevelConfiguration: the configuration of API Priority and Fairness.

Source: `pkg/apis/flowcontrol/validation/validation.go`, `pkg/apis/flowcontrol/v1/defaults.go`.
Simplified: the verbs, names and paths in the rules of a FlowSchema are not validated.
"""

from collections.abc import Iterator
from math import log2

from ...kernel.clock import Instant
from ..document import Document, get, replaced
from ..errors import Problem, forbidden, invalid, required, unsupported
from ..flow_defaults import CATCH_ALL, EXEMPT, LEVELS, MANDATORY, SCHEMAS
from ..resource import AGE, NAME, Column, Resource
from .stored import text

VERSION = "flowcontrol.apiserver.k8s.io/v1"
RESPONSE = "spec.limited.limitResponse"
QUEUING = f"{RESPONSE}.queuing"
QUEUING_DEFAULTS = {"queues": 64, "handSize": 8, "queueLengthLimit": 50}
PRECEDENCE_MAX, QUEUES_MAX, HASH_BITS = 10_000, 10_000_000, 60
METHODS = ("ByNamespace", "ByUser")
SUBJECTS = {"Group": "group", "ServiceAccount": "serviceAccount", "User": "user"}  # kind → its field
LISTS = {  # that must not be empty
    "resourceRules": {
        "verbs": "verbs must contain at least one value",
        "apiGroups": "resource rules must supply at least one api group",
        "resources": "resource rules must supply at least one resource",
        "namespaces": "resource rules that are not cluster scoped must supply at least one namespace",
    },
    "nonResourceRules": {
        "verbs": "verbs must contain at least one value",
        "nonResourceURLs": "nonResourceURLs must contain at least one value",
    },
}


def dangling_cell(schema: Resource, now: Instant) -> str:
    return next((each.get("status", "") for each in schema.conditions if each.get("type") == "Dangling"), "?")


class FlowSchema(Resource):
    """Assigns requests to a priority level."""

    __slots__ = ()
    api_version, kind, plural, singular = VERSION, "FlowSchema", "flowschemas", "flowschema"
    namespaced, counts_generation, subresources = False, True, ("status",)
    columns = (
        NAME,
        text("PriorityLevel", "spec.priorityLevelConfiguration.name"),
        text("MatchingPrecedence", "spec.matchingPrecedence"),
        text("DistinguisherMethod", "spec.distinguisherMethod.type"),
        AGE,
        Column("MissingPL", dangling_cell),
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        return {**document, "spec": {**spec, "matchingPrecedence": spec.get("matchingPrecedence") or 1000}}

    def problems(self) -> Iterator[Problem]:
        spec = self.document["spec"]
        precedence, path = spec["matchingPrecedence"], "spec.matchingPrecedence"
        if precedence < 0:
            yield invalid(path, precedence, "must be a positive value")
        elif precedence > PRECEDENCE_MAX:
            yield invalid(path, precedence, f"must not be greater than {PRECEDENCE_MAX}")
        elif precedence == 1 and self.name != EXEMPT:
            yield invalid(path, 1, "only the schema named 'exempt' may have matchingPrecedence 1")
        method = spec.get("distinguisherMethod")
        if method is not None and method.get("type") not in METHODS:
            yield unsupported("spec.distinguisherMethod.type", {"Type": method.get("type", "")}, METHODS)
        if not get(spec, "priorityLevelConfiguration.name"):
            yield required("spec.priorityLevelConfiguration.name", "must reference a priority level")
        for place, rule in enumerate(spec.get("rules") or ()):
            yield from rule_problems(rule, f"spec.rules[{place}]")
        if self.name in MANDATORY and spec != SCHEMAS[self.name]:
            yield invalid("spec", spec, f"spec of '{self.name}' must equal the fixed value")


def rule_problems(rule: Document, path: str) -> Iterator[Problem]:
    if not rule.get("subjects"):
        yield required(f"{path}.subjects", "subjects must contain at least one value")
    for place, subject in enumerate(rule.get("subjects") or ()):
        kind, at = subject.get("kind", ""), f"{path}.subjects[{place}]"
        field = SUBJECTS.get(kind)
        if field is None:
            yield unsupported(f"{at}.kind", kind, tuple(SUBJECTS))
        elif subject.get(field) is None:
            yield required(f"{at}.{field}", f"{field} is required when subject kind is '{kind}'")
        elif not subject[field].get("name"):
            yield required(f"{at}.{field}.name")
        elif kind == "ServiceAccount" and not subject[field].get("namespace"):
            yield required(f"{at}.{field}.namespace", "must specify namespace for service account")
    if not any(map(rule.get, LISTS)):
        yield required(path, "at least one of resourceRules and nonResourceRules has to be non-empty")
    for group, fields in LISTS.items():
        for place, each in enumerate(rule.get(group) or ()):
            for name, detail in fields.items():
                if not each.get(name) and not (name == "namespaces" and each.get("clusterScope")):
                    yield required(f"{path}.{group}[{place}].{name}", detail)


class PriorityLevelConfiguration(Resource):
    """A share of the requests that an API server executes at once."""

    __slots__ = ()
    api_version, kind = VERSION, "PriorityLevelConfiguration"
    plural, singular = "prioritylevelconfigurations", "prioritylevelconfiguration"
    namespaced, counts_generation, subresources = False, True, ("status",)
    columns = (
        NAME,
        text("Type", "spec.type"),
        text("NominalConcurrencyShares", "spec.limited.nominalConcurrencyShares"),
        text("Queues", f"{QUEUING}.queues"),
        text("HandSize", f"{QUEUING}.handSize"),
        text("QueueLengthLimit", f"{QUEUING}.queueLengthLimit"),
        AGE,
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        for path, shares in (("spec.limited", 30), ("spec.exempt", 0)):
            if (given := get(document, path)) is not None:
                defaults = {"nominalConcurrencyShares": shares, "lendablePercent": 0}
                document = replaced(document, path, {**defaults, **given})
        if (given := get(document, QUEUING)) is not None:
            queuing = {name: given.get(name) or value for name, value in QUEUING_DEFAULTS.items()}
            document = replaced(document, QUEUING, queuing)
        return document

    def problems(self) -> Iterator[Problem]:
        spec = self.document.get("spec") or {}
        type_ = spec.get("type", "")
        if (type_ == "Exempt") != (self.name == EXEMPT):
            yield invalid("spec.type", type_, "must be 'Exempt' if and only if `name` is 'exempt'")
        if type_ == "Exempt":
            if "limited" in spec:
                yield forbidden("spec.limited", "must be nil if the type is not Limited")
            yield from share_problems(spec.get("exempt") or {}, "spec.exempt")
        elif type_ != "Limited":
            yield unsupported("spec.type", type_, ("Exempt", "Limited"))
        elif spec.get("limited") is None:
            yield required("spec.limited", "must not be empty when type is Limited")
        else:
            yield from share_problems(spec["limited"], "spec.limited")
            yield from response_problems(spec["limited"].get("limitResponse") or {})
        if self.name == CATCH_ALL and spec != LEVELS[CATCH_ALL]:
            yield invalid("spec", spec, "spec of 'catch-all' must equal the fixed value")


def share_problems(limits: Document, path: str) -> Iterator[Problem]:
    if (shares := limits.get("nominalConcurrencyShares", 0)) < 0:
        yield invalid(f"{path}.nominalConcurrencyShares", shares, "must be a non-negative integer")
    if not 0 <= (percent := limits.get("lendablePercent", 0)) <= 100:
        yield invalid(f"{path}.lendablePercent", percent, "must be between 0 and 100, inclusive")
    if (percent := limits.get("borrowingLimitPercent", 0)) < 0:
        yield invalid(
            f"{path}.borrowingLimitPercent", percent, "if specified, must be a non-negative integer"
        )


def response_problems(response: Document) -> Iterator[Problem]:
    type_, queuing = response.get("type", ""), response.get("queuing")
    if type_ == "Reject":
        if queuing:
            yield forbidden(QUEUING, "must be nil if limited.limitResponse.type is not Limited")
    elif type_ != "Queue":
        yield unsupported(f"{RESPONSE}.type", type_, ("Queue", "Reject"))
    elif not queuing:
        yield required(QUEUING, "must not be empty if limited.limitResponse.type is Limited")
    elif negative := [name for name in queuing if queuing[name] < 0]:
        yield from (invalid(f"{QUEUING}.{name}", queuing[name], "must be positive") for name in negative)
    else:
        queues, hand = queuing["queues"], queuing["handSize"]
        if queues > QUEUES_MAX:
            yield invalid(f"{QUEUING}.queues", queues, f"must not be greater than {QUEUES_MAX}")
        if hand > queues:
            yield invalid(f"{QUEUING}.handSize", hand, f"should not be greater than queues ({queues})")
        elif log2(queues) * hand > HASH_BITS:
            bits = f"required entropy bits of deckSize {queues} and handSize {hand}"
            yield invalid(f"{QUEUING}.handSize", hand, f"{bits} should not be greater than {HASH_BITS}")
