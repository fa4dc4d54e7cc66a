"""An object while Kustomize changes it, and how its fields are found.

Source: kustomize `api/resource/resource.go`, `api/filters/fieldspec/fieldspec.go`, `kyaml/resid`.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from ...api.document import Document, get
from ...api.resources import BY_KIND
from ...api.yaml_documents import NotYaml, parse_yaml_documents
from ...kernel.cost import charge
from ..parser import items_of
from .kustomization import KustomizeError


@dataclass(eq=False)
class Object:
    """A document that is changed in place. `earlier`: its namespaces and names so far, oldest first.
    `affixes`: the prefixes and suffixes that its name got."""

    document: Document
    needs_hash: bool = False
    earlier: list[tuple[str, str]] = field(default_factory=list)
    affixes: list[str] = field(default_factory=list)

    @property
    def kind(self) -> str:
        return self.document["kind"]

    @property
    def name(self) -> str:
        return self.document["metadata"]["name"]

    @property
    def group(self) -> str:
        return self.document.get("apiVersion", "").rpartition("/")[0]

    @property
    def version(self) -> str:
        return self.document.get("apiVersion", "").rpartition("/")[2]

    @property
    def is_namespaced(self) -> bool:
        """Kustomize assumes this of every kind that it does not know."""
        built_in = BY_KIND.get(self.kind)
        return built_in is None or built_in.namespaced or built_in.group() != self.group

    @property
    def namespace(self) -> str:
        """The namespace, which is "default" if the document has none; "" if the kind has none."""
        return self.document["metadata"].get("namespace") or "default" if self.is_namespaced else ""

    @property
    def names(self) -> list[tuple[str, str]]:
        """Each namespace and name that it has or had."""
        charge(2 + len(self.earlier))
        return [*self.earlier, (self.namespace, self.name)]

    @property
    def identity(self) -> str:
        """How errors name the object."""
        namespace = self.document["metadata"].get("namespace") or "[noNs]"
        return f"{self.kind}.{self.version or '[noVer]'}.{self.group or '[noGrp]'}/{self.name}.{namespace}"

    def is_or_was(self, other: "Object") -> bool:
        """Whether this is the object that `other` names."""
        charge(2)
        is_same_kind = (self.kind, self.group, self.version) == (other.kind, other.group, other.version)
        return is_same_kind and (other.namespace, other.name) in self.names

    def remember_name(self) -> None:
        self.earlier.append((self.namespace, self.name))

    def rename(self, name: str) -> None:
        charge(1 + len(name) // 100)
        self.remember_name()
        self.document["metadata"]["name"] = name


def parse_documents(text: str, source: str) -> list[Any]:
    """Return the YAML documents of a text. Raises KustomizeError."""
    try:
        return [document for document in parse_yaml_documents(text) if document]
    except NotYaml as error:
        raise KustomizeError(f"MalformedYAMLError: yaml: {error} in File: {source}") from error


def parse_objects(text: str, source: str) -> list[Object]:
    """Return the objects in a manifest. Raises KustomizeError."""
    documents = parse_documents(text, source)
    return [
        Object(validate_document(item))
        for document in documents
        for item in (
            items_of(document)
            if isinstance(document, dict) and document.get("kind") == "List"
            else [document]
        )
    ]


def validate_document(document: Any) -> Document:
    """Return a document if it names an object. Raises KustomizeError."""
    if not isinstance(document, dict) or not isinstance(document.get("kind"), str):
        raise KustomizeError("missing Resource metadata")
    texts = (
        get(document, "metadata.name"),
        get(document, "metadata.namespace", ""),
        document.get("apiVersion", ""),
    )
    if not all(isinstance(text, str) for text in texts):
        raise KustomizeError(f"missing metadata.name in object {document['kind']}")
    return document


def find_field_parents(value: Any, path: str, creates: bool = False) -> Iterator[tuple[Document, str]]:
    """Yield each mapping that holds the field at a path such as "spec/containers/image", and the field's key.

    The path goes through every item of a list. With `creates`, missing mappings are added, except for a list,
    which the path marks with "[]". Otherwise the field must exist.
    """
    charge(2)
    key, _, rest = path.partition("/")
    if isinstance(value, list):
        for item in value:
            yield from find_field_parents(item, path, creates)
    elif isinstance(value, dict) and not rest:
        if creates or value.get(key) is not None:
            yield value, key
    elif isinstance(value, dict):
        if creates and not key.endswith("[]") and value.get(key) is None:
            value[key] = {}
        yield from find_field_parents(value.get(key.removesuffix("[]")), rest, creates)
