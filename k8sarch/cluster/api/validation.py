"""Validation that all kinds share: names, labels, annotations, selectors, and immutable metadata.

Source: apimachinery `pkg/util/validation/validation.go`, `pkg/api/validation/objectmeta.go`,
`pkg/apis/meta/v1/validation/validation.go`. The messages are upstream's.
"""

import re
from collections.abc import Iterable, Iterator, Mapping

from .document import Document
from .errors import Problem, forbidden, invalid, required, unsupported
from .selectors import from_label_selector, selects

LABEL = re.compile(r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?\Z")
LABEL_1035 = re.compile(r"[a-z](?:[-a-z0-9]*[a-z0-9])?\Z")
SUBDOMAIN = re.compile(r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*\Z")
QUALIFIED = re.compile(r"(?:[A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]\Z")
LABEL_VALUE = re.compile(r"(?:(?:[A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?\Z")
PATH_SEGMENT = re.compile(r"(?!\.\.?\Z)[^/%]+\Z")
CONFIG_KEY = re.compile(r"[-._a-zA-Z0-9]+\Z")
ANNOTATIONS_BYTES_MAX = 256 * 1024
DATA_BYTES_MAX = 1024 * 1024  # MaxSecretSize

NAME_RULES = {
    "subdomain": (
        SUBDOMAIN,
        253,
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', "
        "and must start and "
        "end with an alphanumeric character (e.g. 'example.com', regex used for validation is "
        r"'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')",
    ),
    "label": (
        LABEL,
        63,
        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must "
        "start and end with an "
        "alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is "
        "'[a-z0-9]([-a-z0-9]*[a-z0-9])?')",
    ),
    "label-1035": (
        LABEL_1035,
        63,
        "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an "
        "alphabetic character, "
        "and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is "
        "'[a-z]([-a-z0-9]*[a-z0-9])?')",
    ),
    "path": (PATH_SEGMENT, 253, "may not be '.' or '..', and may not contain '/' or '%'"),
}
QUALIFIED_RULE = (
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric "
    "character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is "
    "'([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
)


def name_problem(name: str, rule: str, path: str) -> Problem | None:
    """Validate a name. Returns None when it is valid. `rule`: subdomain, label, label-1035, path."""
    pattern, length_max, sentence = NAME_RULES[rule]
    if len(name) > length_max:
        return invalid(path, name, f"must be no more than {length_max} characters")
    if rule == "label" and "." in name and SUBDOMAIN.match(name):
        return invalid(path, name, "must not contain dots")
    if not pattern.match(name):
        return invalid(path, name, sentence)
    return None


def qualified_name_problems(key: str, path: str) -> Iterator[Problem]:
    """Validate the key of a label or an annotation: [subdomain/]name."""
    prefix, slash, name = key.rpartition("/")
    if slash and (not prefix or "/" in prefix):
        yield invalid(
            path,
            key,
            f"a qualified name {QUALIFIED_RULE} with an optional DNS subdomain prefix and '/' "
            "(e.g. 'example.com/MyName')",
        )
        return
    if prefix:
        wrong = name_problem(prefix, "subdomain", path)
        if wrong is not None:
            yield invalid(path, key, f"prefix part {wrong.detail}")
    if not name:
        yield invalid(path, key, "name part must be non-empty")
    elif len(name) > 63:
        yield invalid(path, key, "name part must be no more than 63 bytes")
    elif not QUALIFIED.match(name):
        yield invalid(path, key, f"name part {QUALIFIED_RULE}")


def label_problems(labels: Mapping[str, str], path: str) -> Iterator[Problem]:
    for key, value in labels.items():
        yield from qualified_name_problems(key, path)
        yield from label_value_problems(value, path)


def label_value_problems(value: str, path: str) -> Iterator[Problem]:
    if len(value) > 63:
        yield invalid(path, value, "must be no more than 63 bytes")
    elif not LABEL_VALUE.match(value):
        yield invalid(
            path,
            value,
            "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', "
            "and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or "
            "'12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')",
        )


def annotation_problems(annotations: Mapping[str, str], path: str) -> Iterator[Problem]:
    """Validate the keys of annotations, and their total size (256 KiB)."""
    for key in annotations:
        yield from (problem._replace(value=key) for problem in qualified_name_problems(key.lower(), path))
    if sum(len(key) + len(value) for key, value in annotations.items()) > ANNOTATIONS_BYTES_MAX:
        yield Problem("Too long", path, None, f"may not be more than {ANNOTATIONS_BYTES_MAX} bytes")


def config_key_problems(data: Mapping[str, str], field: str) -> Iterator[Problem]:
    """Validate the keys of a ConfigMap or a Secret, which become file names."""
    for key in data:
        yield from config_key_name_problems(key, f"{field}[{key}]")


def config_key_name_problems(key: str, path: str) -> Iterator[Problem]:
    if len(key) > 253:
        yield invalid(path, key, "must be no more than 253 characters")
    if not CONFIG_KEY.match(key):
        yield invalid(
            path,
            key,
            "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. "
            "'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')",
        )
    if key in (".", ".."):
        yield invalid(path, key, f"must not be '{key}'")
    elif key.startswith(".."):
        yield invalid(path, key, "must not start with '..'")


def metadata_problems(metadata: Document, name_rule: str) -> Iterator[Problem]:
    """Validate an object's metadata."""
    name = metadata.get("name") or ""
    if metadata.get("generateName"):
        yield from generated_name_problems(metadata["generateName"], name_rule)
    if not name:
        yield required("metadata.name", "name or generateName is required")
    else:
        wrong = name_problem(name, name_rule, "metadata.name")
        if wrong is not None:
            yield wrong
    if metadata.get("labels"):
        yield from label_problems(metadata["labels"], "metadata.labels")
    if metadata.get("annotations"):
        yield from annotation_problems(metadata["annotations"], "metadata.annotations")
    if metadata.get("ownerReferences"):
        yield from owner_problems(metadata["ownerReferences"])
    finalizers = metadata.get("finalizers") or ()
    for finalizer in finalizers:
        yield from qualified_name_problems(finalizer, "metadata.finalizers")
    if "orphan" in finalizers and "foregroundDeletion" in finalizers:
        why = "finalizer orphan and foregroundDeletion cannot be both set"
        yield invalid("metadata.finalizers", finalizers, why)


def generated_name_problems(base: str, name_rule: str) -> Iterator[Problem]:
    """Validate `generateName`, which is a name that may end with a dash."""
    wrong = name_problem(
        f"{base[:-1]}a" if base.endswith(("-", ".")) else base, name_rule, "metadata.generateName"
    )
    if wrong is not None:
        yield wrong._replace(value=base)


def data_size_problems(texts: Iterable[str], encoded: Iterable[str], path: str) -> Iterator[Problem]:
    """Check the size of the values of a ConfigMap or a Secret. `encoded`: those in base64."""
    size = sum(len(each.encode()) for each in texts) + sum(len(each.rstrip("=")) * 3 // 4 for each in encoded)
    if size > DATA_BYTES_MAX:
        yield Problem("Too long", path, None, f"may not be more than {DATA_BYTES_MAX} bytes")


def owner_problems(references: list[Document]) -> Iterator[Problem]:
    """Validate owner references: no empty fields, and at most one controller."""
    path = "metadata.ownerReferences"
    for number, reference in enumerate(references):
        for field in ("apiVersion", "kind", "name", "uid"):
            if not reference.get(field):
                yield required(f"{path}[{number}].{field}", "must not be empty")
        if (reference.get("apiVersion"), reference.get("kind")) == ("v1", "Event"):
            yield invalid(f"{path}[{number}]", reference, "/v1, Kind=Event is disallowed from being an owner")
    controllers = [reference for reference in references if reference.get("controller")]
    if len(controllers) > 1:
        first, second = controllers[:2]
        yield invalid(
            path,
            [],
            'Only one reference can have Controller set to true. Found "true" in references for '
            f"{first.get('kind')}/{first.get('name')} and {second.get('kind')}/{second.get('name')}",
        )


IMMUTABLE = "field is immutable"


def immutable(path: str, new: object, old: object) -> Iterator[Problem]:
    """Report a problem if the field at `path` has changed."""
    if new != old:
        yield invalid(path, new, IMMUTABLE)


def metadata_update_problems(new: Document, old: Document) -> Iterator[Problem]:
    """Validate a change of metadata from `old` to `new`."""
    for field in ("name", "namespace", "uid", "creationTimestamp"):
        if new.get(field) != old.get(field):
            yield invalid(f"metadata.{field}", new.get(field) or "", IMMUTABLE)
    if old.get("deletionTimestamp"):
        known = set(old.get("finalizers") or ())
        added = [each for each in new.get("finalizers") or () if each not in known]
        if added:
            quoted = ", ".join(f'"{each}"' for each in sorted(added))
            yield forbidden(
                "metadata.finalizers",
                f"no new finalizers can be added if the object is being deleted, found new finalizers "
                f"[]string{{{quoted}}}",
            )


def matches_template(selector: Document, labels: Mapping[str, str]) -> bool:
    """Whether a selector matches the labels of a template. Returns True for an unknown operator, because
    the field rules report that error."""
    operators = [each["operator"] for each in selector.get("matchExpressions") or ()]
    is_known = all(each in ("In", "NotIn", "Exists", "DoesNotExist") for each in operators)
    return not is_known or selects(from_label_selector(selector), labels)


def workload_problems(spec: Document, kind: str = "ReplicaSet") -> Iterator[Problem]:
    """Validate what most workloads have in common: the selector, which must match the template, and what a
    template may not contain. Deployments are validated as ReplicaSets, as upstream does."""
    for field in ("replicas", "minReadySeconds", "revisionHistoryLimit"):
        if spec.get(field, 0) < 0:
            yield invalid(f"spec.{field}", spec[field], "must be greater than or equal to 0")
    template = spec.get("template") or {}
    pod = template.get("spec") or {}
    if pod.get("activeDeadlineSeconds") is not None:
        yield forbidden(
            "spec.template.spec.activeDeadlineSeconds", f"activeDeadlineSeconds in {kind} is not Supported"
        )
    selector = spec.get("selector")
    if selector is None:
        yield required("spec.selector")
    elif not selector.get("matchLabels") and not selector.get("matchExpressions"):
        noun = "deployment" if kind == "ReplicaSet" else kind.lower()
        yield invalid("spec.selector", selector, f"empty selector is invalid for {noun}")
        return
    labels = (template.get("metadata") or {}).get("labels") or {}
    if selector is None or not matches_template(selector, labels):
        yield invalid(
            "spec.template.metadata.labels", labels or None, "`selector` does not match template `labels`"
        )
    policy = pod.get("restartPolicy", "Always")
    if policy != "Always":
        yield unsupported("spec.template.spec.restartPolicy", policy, ("Always",))
