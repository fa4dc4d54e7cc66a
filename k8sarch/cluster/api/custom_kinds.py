"""The kinds that CustomResourceDefinitions add, as classes like those of the built-in kinds.

Their plural includes the group ("lamps.home.example.com"), because two groups can use the same name. It is
also the name of the definition.
Source: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`, `pkg/registry/customresource`.
"""

from __future__ import annotations

import copyreg
import json
from collections.abc import Callable, Iterator
from typing import Any, ClassVar, NamedTuple

from ..kernel.clock import Instant
from ..kernel.cost import TooExpensive, budget, charge, unmetered
from .custom_rules import NOT_CHECKED, Rules, broken_rules, is_blocking, rules_in
from .document import Document, get, without
from .errors import Problem, first_problems
from .jsonpath import parse_path, values_at
from .resource import AGE, NAME, Column, Resource, human_age
from .resources.customresourcedefinition import CustomResourceDefinition, stored_version
from .schema import ANY, Shape, conformed, metadata_shape
from .sizes import charge_document
from .structural import EMBEDDED, LIST_KEYS, LIST_TYPE, MAP_TYPE, PRESERVES, problems_in, with_defaults
from .times import is_timestamp

KINDS_MAX = 64
TEXT = Shape("string")


class CustomKind(type):
    """The metaclass of these kinds. A class is pickled as the definition from which it was made."""


class CustomResource(Resource):
    """An object of a kind that a CustomResourceDefinition defines."""

    __slots__ = ()
    counts_generation = needs_version = True
    values_max = 15_000
    definition: ClassVar[Document]
    version: ClassVar[Document]  # the entry of spec.versions
    shape: ClassVar[Shape]
    rules: ClassVar[Rules | None]

    @classmethod
    def qualified(cls) -> str:
        return cls.plural

    @classmethod
    def schema(cls) -> Document:
        """The OpenAPI schema of this version."""
        return cls.version["schema"]["openAPIV3Schema"]

    @classmethod
    def decoded(cls, document: Document) -> tuple[Document, tuple[str, ...]]:
        """The document with its defaults and without unknown fields, and their paths. Raises BadRequest."""
        return conformed(cls.kind, with_defaults(cls.schema(), document), None, cls.shape)

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        if "status" not in cls.subresources:
            return document
        document = without(document, "status")
        has_default = get(cls.schema(), "properties.status.default") is not None
        return with_defaults(cls.schema(), document) if has_default else document

    @classmethod
    def served(cls, document: Document) -> Document:
        return {**document, "apiVersion": cls.api_version}

    @classmethod
    def stored(cls, document: Document) -> Document:
        version = f"{cls.group()}/{stored_version(cls.definition)}"
        return document if version == cls.api_version else {**document, "apiVersion": version}

    @classmethod
    def selector_text(cls, document: Document) -> str:
        path = get(cls.version, "subresources.scale.labelSelectorPath", "")
        return str(get(document, path.removeprefix("."), "")) if path else ""

    def problems_of_creation(self) -> Iterator[Problem]:
        return self.all_problems(None)

    def problems_of_update(self, old: CustomResource) -> Iterator[Problem]:
        return self.all_problems(old.document)

    def ratcheting_warnings(self, old: Document) -> list[str]:
        """The rules that an update breaks only with values that it keeps."""
        return (
            [] if self.rules is None else list(map(str, broken_rules(self.rules, self.document, old, True)))
        )

    def all_problems(self, old: Document | None) -> Iterator[Problem]:
        """Validate the object against the schema and then, if it has no serious errors, against the rules."""
        names = {
            key: value for key, value in self.document["metadata"].items() if key in ("name", "generateName")
        }
        body = {**self.document, "metadata": names}
        found = first_problems(problems_in(self.schema(), body, old))
        yield from found
        if self.rules is not None:
            if any(map(is_blocking, found)):
                yield NOT_CHECKED
            else:
                yield from broken_rules(self.rules, self.document, old)


def shape_of(schema: Any) -> Shape:
    """The Shape of a structural schema. It only has the known fields; types are validated later."""
    if not isinstance(schema, dict) or schema.get(EMBEDDED):
        return ANY
    kind, others = schema.get("type"), schema.get("additionalProperties")
    if isinstance(others, dict) or kind == "array":
        shape = Shape("list" if kind == "array" else "map")
        shape.item = shape_of(schema.get("items") if kind == "array" else others)
        shape.keys = tuple(schema.get(LIST_KEYS) or ())
        shape.is_set = schema.get(LIST_TYPE) == "set"
        shape.is_atomic = schema.get(MAP_TYPE) == "atomic"
        return shape
    if kind != "object" or others:
        return ANY
    shape = Shape("struct")
    shape.fields = {name: shape_of(inner) for name, inner in (schema.get("properties") or {}).items()}
    shape.is_open = bool(schema.get(PRESERVES))
    shape.is_atomic = schema.get(MAP_TYPE) == "atomic"
    return shape


CELL_COST_MAX = 10_000


def printed_column(column: Document) -> Column:
    """A column of additionalPrinterColumns."""
    steps, kind = parse_path(column["jsonPath"]), column.get("type", "string")

    def cell(view: Resource, now: Instant) -> Any:
        try:
            with budget(CELL_COST_MAX):
                found = values_at(steps, view.document)
        except TooExpensive:
            return None
        if not found:
            return None
        charge(5)
        for each in found:
            charge_document(each)
        if kind == "date":
            return human_age(found[0], now) if is_timestamp(str(found[0])) else "<invalid>"
        if kind == "string":
            return ",".join(
                each if isinstance(each, str) else json.dumps(each, separators=(",", ":")) for each in found
            )
        return found[0]

    return Column(str(column["name"]), cell, bool(column.get("priority")), kind)


def root_shape(kind: type[CustomResource]) -> Shape:
    """The Shape of the objects of a kind."""
    shape = shape_of({**kind.schema(), EMBEDDED: False})
    shape.fields |= {"apiVersion": TEXT, "kind": TEXT, "metadata": metadata_shape()}
    return shape


def columns_of(kind: type[CustomResource]) -> tuple[Column, ...]:
    """The columns of a kind."""
    columns = [printed_column(column) for column in kind.version.get("additionalPrinterColumns") or ()]
    return (NAME, *(columns or [AGE]))


class Lazy:
    """An attribute of a class that is computed when it is first read. Discovery makes the classes of all
    definitions, and needs only their names."""

    def __init__(self, compute: Callable[[type[CustomResource]], Any]) -> None:
        self.compute = compute

    def __set_name__(self, owner: type, name: str) -> None:
        self.name = name

    def __get__(self, view: object, owner: type[CustomResource]) -> Any:
        with unmetered():  # the cost of a request must not depend on whether this was computed before
            value = self.compute(owner)
        setattr(owner, self.name, value)
        return value


class Known(NamedTuple):
    """A class and the spec that it was made from."""

    spec: Document
    kind: type[CustomResource]


# Classes by the identity of the spec, and the version. The cache belongs to the process and not to a world.
KINDS: dict[tuple[int, str], Known] = {}


def custom_kind(definition: Document, version: str = "") -> type[CustomResource] | None:
    """The class for a version of a definition, by default the stored one. None if it is not served."""
    spec = definition["spec"]
    version = version or stored_version(definition)
    known = KINDS.get((id(spec), version))
    if known is None or known.spec is not spec:
        found = [each for each in spec["versions"] if each["name"] == version and each.get("served")]
        if not found:
            return None
        if len(KINDS) >= KINDS_MAX:
            KINDS.clear()
        known = KINDS[id(spec), version] = Known(spec, make_kind(definition, found[0]))
    return known.kind


def make_kind(definition: Document, version: Document) -> type[CustomResource]:
    """Make the class for a version."""
    spec = definition["spec"]
    names = CustomResourceDefinition.names.of(CustomResourceDefinition.defaulted(definition))
    parts = version.get("subresources") or {}
    scale = parts.get("scale") or {}
    attributes = {
        "__slots__": (),
        "__doc__": f"Defined by {definition['metadata']['name']}.",
        "api_version": f"{spec['group']}/{version['name']}",
        "kind": names["kind"],
        "plural": f"{names['plural']}.{spec['group']}",
        "singular": names["singular"],
        "short": tuple(names.get("shortNames") or ()),
        "categories": tuple(names.get("categories") or ()),
        "namespaced": spec["scope"] == "Namespaced",
        "subresources": tuple(part for part in ("status", "scale") if part in parts),
        "scale_paths": (
            str(scale.get("specReplicasPath", "")).removeprefix("."),
            str(scale.get("statusReplicasPath", "")).removeprefix("."),
        ),
        "converts": len(spec["versions"]) > 1,
        "deprecations": deprecations_of(spec, version),
        "columns": Lazy(columns_of),
        "selectable": tuple(
            str(field["jsonPath"]).removeprefix(".") for field in version.get("selectableFields") or ()
        ),
        "definition": definition,
        "version": version,
        "shape": Lazy(root_shape),
        "rules": Lazy(lambda kind: rules_in(kind.schema())),
    }
    kind: Any = CustomKind(names["kind"], (CustomResource,), attributes)
    return kind


def deprecations_of(spec: Document, version: Document) -> tuple[str, ...]:
    """The warning about a deprecated version. It recommends the last one that is not."""
    if not version.get("deprecated"):
        return ()
    group, kind = spec["group"], spec["names"]["kind"]
    newer = [each["name"] for each in spec["versions"] if each.get("served") and not each.get("deprecated")]
    advice = f"; use {group}/{newer[-1]} {kind}" if newer else ""
    return (version.get("deprecationWarning") or f"{group}/{version['name']} {kind} is deprecated{advice}",)


def reduce_kind(kind: Any) -> tuple[Any, ...]:
    """Reduce a class for pickle: the function and the arguments that make it again."""
    return custom_kind, (kind.definition, kind.version["name"])


copyreg.pickle(CustomKind, reduce_kind)
