"""CustomResourceDefinition: a kind that the users of a cluster add to its API.

Source: apiextensions-apiserver `pkg/apis/apiextensions/v1/defaults.go`, `validation/validation.go`,
`pkg/controller/status/naming_controller.go`, `establish`.
Simplified: a conversion webhook is not called; conversion between versions changes only the apiVersion. A
definition has at most 16 versions, each with at most 50 columns.
"""

import re
from collections.abc import Iterator
from typing import Any

from ...kernel.clock import Instant
from ...kernel.cost import charge
from ..cel import Evaluation
from ..custom_rules import rule_problems
from ..document import Document, get, replaced
from ..errors import OMITTED, Problem, first_problems, forbidden, invalid, required, too_many, unsupported
from ..jsonpath import Invalid, parse_path
from ..resource import NAME, Column, Field, Resource
from ..structural import PRESERVES, schema_problems
from ..validation import immutable, name_problem

CLEANUP = "customresourcecleanup.apiextensions.k8s.io"
PROTECTED = re.compile(r"(^|\.)(k8s|kubernetes)\.io$")  # groups that belong to the Kubernetes project
APPROVAL, APPROVAL_POLICY = (
    "api-approved.kubernetes.io",
    "https://github.com/kubernetes/enhancements/pull/1111",
)
VERSIONS_MAX = 16
COLUMNS_MAX = 50
PATH_MAX = 1_000  # characters of the JSONPath of a column
SCOPES = ("Cluster", "Namespaced")


def versions_cell(definition: "CustomResourceDefinition", now: Instant) -> str:
    """The served versions: "v1(storage),v2"."""
    served = [each for each in definition.versions if each.get("served")]
    return ",".join(sorted(each["name"] + "(storage)" * bool(each.get("storage")) for each in served))


class CustomResourceDefinition(Resource):
    """The names, scope, versions and schemas of a kind."""

    __slots__ = ()
    api_version, kind = "apiextensions.k8s.io/v1", "CustomResourceDefinition"
    plural, singular = "customresourcedefinitions", "customresourcedefinition"
    categories = ("api-extensions",)
    short = ("crd", "crds")
    namespaced = False
    subresources = ("status",)
    counts_generation = deletes_contents = True
    values_max = 35_000  # the largest definition of Argo CD has 24,000

    group_name = Field("spec.group", str, default="")
    names = Field("spec.names", dict, default={})
    versions = Field("spec.versions", list, default=())

    columns = (
        NAME,
        Column("Scope", lambda view, now: get(view.document, "spec.scope", "")),
        Column("Versions", versions_cell),
        Column("Created At", lambda view, now: view.creation_timestamp or "<unknown>", type="date"),
        Column("Group", lambda view, now: view.group_name, wide=True),
        Column("Kind", lambda view, now: view.names.get("kind", ""), wide=True),
        Column("ShortNames", lambda view, now: ",".join(view.names.get("shortNames") or ()), wide=True),
        Column("Established", lambda view, now: str(view.is_true("Established")).lower(), wide=True),
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        names = spec.get("names") or {}
        kind = str(names.get("kind") or "")
        filled = {"singular": kind.lower(), "listKind": f"{kind}List", **names}
        return {**document, "spec": {"conversion": {"strategy": "None"}, **spec, "names": filled}}

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        """The API server adds the conditions when it has compared the names with those of other kinds."""
        return {**document, "status": {"storedVersions": [stored_version(document)]}}

    @classmethod
    def prepare_for_update(cls, document: Document, current: Document) -> Document:
        """Remember each version in which objects may be stored."""
        known = get(current, "status.storedVersions", [])
        if stored_version(document) in known:
            return document
        return replaced(document, "status.storedVersions", [*known, stored_version(document)])

    @classmethod
    def prepare_for_delete(cls, document: Document) -> Document:
        """Add the finalizer that keeps the definition until its objects are gone."""
        since = document["metadata"]["deletionTimestamp"]
        terminating = condition(
            "Terminating", "InstanceDeletionInProgress", "CustomResource deletion is in progress", since
        )
        document = cls.conditions.replaced(document, [*cls.conditions.of(document), terminating])
        return cls.finalizers.replaced(document, list(dict.fromkeys([*cls.finalizers.of(document), CLEANUP])))

    def problems(self) -> Iterator[Problem]:
        spec, names = self.document["spec"], self.names
        wanted = f"{names.get('plural', '')}.{self.group_name}"
        if self.name != wanted:
            yield invalid("metadata.name", self.name, 'must be spec.names.plural+"."+spec.group')
        if "." not in self.group_name:
            yield invalid("spec.group", self.group_name, "should be a domain with at least one dot")
        if spec.get("scope") not in SCOPES:
            yield unsupported("spec.scope", spec.get("scope", ""), SCOPES)
        for field in ("plural", "kind"):
            if not names.get(field):
                yield required(f"spec.names.{field}")
            else:
                yield from word_problems(names[field].lower(), f"spec.names.{field}")
        if sum(bool(version.get("storage")) for version in self.versions) != 1:
            marked = [version.get("name") for version in self.versions]
            yield invalid("spec.versions", marked, "must have exactly one version marked as storage version")
        if len({version["name"] for version in self.versions}) < len(self.versions):
            yield invalid("spec.versions", OMITTED, "must contain unique version names")
        if names.get("kind") and names.get("listKind") == names["kind"]:
            yield invalid("spec.names.listKind", names["kind"], "kind and listKind may not be the same")
        if spec.get("preserveUnknownFields"):
            why = f"cannot set to true, set {PRESERVES} to true in spec.versions[*].schema instead"
            yield invalid("spec.preserveUnknownFields", True, why)
        if PROTECTED.search(self.group_name) and APPROVAL not in self.annotations:
            why = f'protected groups must have approval annotation "{APPROVAL}", see {APPROVAL_POLICY}'
            yield required(f"metadata.annotations[{APPROVAL}]", why)
        yield from conversion_problems(spec["conversion"])
        if len(self.versions) > VERSIONS_MAX:
            yield too_many("spec.versions", len(self.versions), VERSIONS_MAX)
            return
        evaluation = Evaluation()  # the versions often have the same rules
        for place, version in enumerate(self.versions):
            path = f"spec.versions[{place}]"
            yield from word_problems(version["name"], f"{path}.name")
            schema = (version.get("schema") or {}).get("openAPIV3Schema")
            if schema is None:
                yield required(f"{path}.schema.openAPIV3Schema", "schemas are required")
            else:
                here = f"{path}.schema.openAPIV3Schema"
                wrong = first_problems(schema_problems(schema, here))
                yield from wrong or rule_problems(schema, here, evaluation)
            scale = get(version, "subresources.scale")
            if scale is not None and not scale["specReplicasPath"].startswith(".spec."):
                here = f"{path}.subresources.scale.specReplicasPath"
                yield invalid(here, scale["specReplicasPath"], "should be a json path under .spec")
            columns = version.get("additionalPrinterColumns") or ()
            if len(columns) > COLUMNS_MAX:
                yield too_many(f"{path}.additionalPrinterColumns", len(columns), COLUMNS_MAX)
            for number, column in enumerate(columns):
                yield from path_problems(
                    column["jsonPath"], f"{path}.additionalPrinterColumns[{number}].jsonPath"
                )

    def problems_of_update(self, old: Any) -> Iterator[Problem]:
        for field in ("group", "scope"):
            if self.document["spec"].get(field) != old.document["spec"].get(field):
                yield invalid(f"spec.{field}", self.document["spec"].get(field), "field is immutable")
        if old.is_true("Established"):
            yield from immutable("spec.names.kind", self.names.get("kind"), old.names["kind"])
        defined = [version["name"] for version in self.versions]
        for number, name in enumerate(get(old.document, "status.storedVersions", ())):
            if name not in defined:
                why = (
                    f"missing from spec.versions; {name} was previously a storage version, and must "
                    f"remain in spec.versions until a storage migration ensures no data remains persisted "
                    f"in {name} and removes {name} from status.storedVersions"
                )
                yield invalid(f"status.storedVersions[{number}]", name, why)

    def warnings(self) -> Iterator[str]:
        if get(self.document, "spec.conversion.strategy") == "Webhook":
            yield "this cluster stores spec.conversion.webhook, but no component acts on it"


def conversion_problems(conversion: Document) -> Iterator[Problem]:
    """Check that a definition has a webhook exactly if its strategy needs one."""
    strategy, path = conversion.get("strategy", ""), "spec.conversion"
    if strategy == "Webhook":
        if not get(conversion, "webhook.clientConfig"):
            yield required(f"{path}.webhookClientConfig", "required when strategy is set to Webhook")
        if not get(conversion, "webhook.conversionReviewVersions"):
            yield required(f"{path}.conversionReviewVersions")
    elif strategy != "None":
        yield unsupported(f"{path}.strategy", strategy, ("None", "Webhook"))
    elif get(conversion, "webhook.clientConfig"):
        yield forbidden(
            f"{path}.webhookClientConfig", "should not be set when strategy is not set to Webhook"
        )


def word_problems(name: str, path: str) -> Iterator[Problem]:
    """Validate a part of the paths and documents of a kind."""
    wrong = name_problem(name, "label-1035", path)
    if wrong is not None:
        yield wrong


def path_problems(text: str, path: str) -> Iterator[Problem]:
    """Validate the JSONPath of a column."""
    if not text.startswith("."):
        yield invalid(path, text, "must be a simple json path starting with .")
        return
    if len(text) > PATH_MAX:
        yield Problem("Too long", path, None, f"may not be more than {PATH_MAX} bytes")
        return
    charge(2 * len(text))
    try:
        parse_path(text)
    except Invalid as error:
        yield invalid(path, text, str(error))


def condition(type: str, reason: str, message: str, since: str, status: str = "True") -> Document:
    """A condition of a definition."""
    return {
        "type": type,
        "status": status,
        "lastTransitionTime": since,
        "reason": reason,
        "message": message,
    }


def stored_version(definition: Document) -> str:
    """The version in which objects are stored."""
    for version in CustomResourceDefinition.versions.of(definition):
        if version.get("storage"):
            return str(version.get("name", ""))
    return ""
