"""Reads and checks a kustomization.yaml, and the files that it names.

Source: kustomize `api/types/kustomization.go`, `api/internal/loader/fileloader.go`.
"""

import posixpath
from typing import Any, NamedTuple

from ...api.document import Document
from ...api.schema import GO_NAMES
from ...api.yaml_documents import NotYaml, parse_yaml_documents
from ...kernel.cost import charge, charge_bytes
from ...kernel.files import Files, is_within
from ..parser import unsupported_error

FILE_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
# The type of a field: a class, [the type of its items], {field: its type}, or TEXTS.
STRING_MAP = {"*": str}
OPTIONS = {"labels": STRING_MAP, "annotations": STRING_MAP, "disableNameSuffixHash": bool, "immutable": bool}
GENERATOR = {
    **dict.fromkeys(("name", "namespace", "behavior", "env"), str),
    **dict.fromkeys(("literals", "files", "envs"), [str]),
    "options": OPTIONS,
}
TARGET = ("group", "version", "kind", "name", "namespace", "labelSelector", "annotationSelector")
PATCH = {"path": str, "patch": str, "target": dict.fromkeys(TARGET, str), "options": {"*": bool}}
FIELDS: dict[str, Any] = {
    **dict.fromkeys(("apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"), str),
    **dict.fromkeys(("resources", "bases", "components", "patchesStrategicMerge"), [str]),
    **dict.fromkeys(("commonLabels", "commonAnnotations"), STRING_MAP),
    **dict.fromkeys(("patches", "patchesJson6902"), [PATCH]),
    "metadata": dict,
    "labels": [{"pairs": STRING_MAP, "includeSelectors": bool, "includeTemplates": bool}],
    "images": [dict.fromkeys(("name", "newName", "newTag", "tagSuffix", "digest"), str)],
    "replicas": [{"name": str, "count": int}],
    "configMapGenerator": [GENERATOR],
    "secretGenerator": [{**GENERATOR, "type": str}],
    "generatorOptions": OPTIONS,
    "sortOptions": {"order": str},
}
STRUCTS = {"images": "Image", "replicas": "Replica", "labels": "Label", "patches": "Patch"}  # in Go
UNSUPPORTED_FIELDS = (
    *("replacements", "vars", "helmCharts", "helmGlobals", "helmChartInflationGenerator", "buildMetadata"),
    *("generators", "transformers", "validators", "configurations", "crds", "openapi", "imageTags"),
    *("labels.fields", "sortOptions.legacySortOptions"),
)
DEPRECATED = {  # field → its successor
    "bases": "resources",
    "commonLabels": "labels",
    "patchesJson6902": "patches",
    "patchesStrategicMerge": "patches",
}


class KustomizeError(Exception):
    """The objects cannot be built. The text gives the reason."""


def unsupported_feature_error(what: str) -> KustomizeError:
    return KustomizeError(unsupported_error(what).text.removeprefix("error: "))


class Folder(NamedTuple):
    """The folder of a kustomization. `is_restricted`: whether its files must be inside it."""

    files: Files
    root: str
    is_restricted: bool

    def path(self, name: str) -> str:
        charge(2 + (len(self.root) + len(name)) // 100)
        return posixpath.normpath(posixpath.join(self.root, name)).replace("//", "/", 1)

    def read(self, name: str) -> str:
        """Return the text of a file. Raises KustomizeError."""
        path = self.path(name)
        if not self.files.is_file(path):
            raise KustomizeError(missing_file_message(path))
        if self.is_restricted and not is_within(path, self.root):
            raise KustomizeError(f"security; file '{path}' is not in or below '{self.root}'")
        text = self.files.read(path)
        charge_bytes(len(text))
        return text

    def kustomization(self) -> Document:
        """Return the fields of the kustomization. Raises KustomizeError."""
        names = [name for name in FILE_NAMES if self.files.is_file(self.path(name))]
        if len(names) > 1:
            raise KustomizeError(f"Found multiple kustomization files under: {self.root}")
        if not names:
            raise KustomizeError(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in "
                f"directory '{self.root}'"
            )
        try:
            document = next(iter(parse_yaml_documents(self.read(names[0]))), None)
        except NotYaml as error:
            raise KustomizeError(f"invalid Kustomization: yaml: {error}") from error
        fields = validate_value(document or {}, FIELDS, "")
        if not fields.keys() - {"apiVersion", "kind"}:
            raise KustomizeError("kustomization.yaml is empty")
        if fields.setdefault("kind", "Kustomization") not in ("Kustomization", "Component"):
            raise KustomizeError(
                f"Failed to read kustomization file under {self.root}:\n"
                "kind should be Kustomization or Component"
            )
        return fields


def missing_file_message(path: str) -> str:
    return f"evalsymlink failure on '{path}' : lstat {path}: no such file or directory"


def deprecation_warnings(fields: Document) -> list[str]:
    return [
        f"# Warning: '{old}' is deprecated. Please use '{new}' instead. Run 'kustomize edit fix' to "
        "update your Kustomization automatically."
        for old, new in DEPRECATED.items()
        if old in fields
    ]


def validate_value(value: Any, wanted: Any, path: str) -> Any:
    """Return a value without its nulls, if it has the wanted type. Raises KustomizeError."""
    charge(2)
    expected: Any = wanted if isinstance(wanted, type) else type(wanted)
    if not isinstance(value, expected) or (expected is int and isinstance(value, bool)):
        name = {str: "string", int: "int64", list: "[]string" if wanted == [str] else "list"}.get(expected)
        actual_type, struct = (
            GO_NAMES.get(type(value), "null"),
            STRUCTS.get(path.rpartition(".")[0], "Kustomization"),
        )
        raise KustomizeError(
            f"invalid Kustomization: json: cannot unmarshal {actual_type} into Go struct field "
            f"{struct}.{path} of type {name or GO_NAMES[expected]}"
        )
    if isinstance(wanted, list):
        return [validate_value(item, wanted[0], path) for item in value if item is not None]
    if not isinstance(wanted, dict):
        return value
    result = {}
    for key, item in value.items():
        field_path = path if "*" in wanted else f"{path}.{key}".lstrip(".")
        if field_path in UNSUPPORTED_FIELDS:
            raise unsupported_feature_error(f"the field {field_path} of Kustomize")
        if key not in wanted and "*" not in wanted:
            raise KustomizeError(f'invalid Kustomization: json: unknown field "{key}"')
        if item is not None:
            result[key] = validate_value(item, wanted.get(key) or wanted["*"], field_path)
    return result
