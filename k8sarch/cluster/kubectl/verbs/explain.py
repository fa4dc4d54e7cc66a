"""`kubectl explain`: describes the fields of a kind, from the server's OpenAPI document.

Source: `k8s.io/kubectl/pkg/cmd/explain/explain.go`, `pkg/explain/v2`.
"""

from functools import lru_cache
from textwrap import wrap
from typing import Any

import orjson

from ...api.custom_kinds import CustomResource
from ...api.jsonpath import text_of
from ...api.other_versions import OTHER_VERSIONS
from ...apiserver.openapi import openapi_document
from ...kernel.cost import charge
from ..parser import DISCOVERED, UsageError, resolve_kind
from .cluster_info import ClusterInfo

WIDTH = 76
ENUM_SHOWN = 4
WRAP_OPTIONS: dict[str, Any] = dict.fromkeys(
    ("break_long_words", "break_on_hyphens", "expand_tabs", "replace_whitespace"), False
)
Schema = dict[str, Any]


class Explain(ClusterInfo):
    """Describes a kind, or one of its fields."""

    usage = "kubectl explain TYPE[.FIELD…] [--recursive]"
    flags = ("api-version", "recursive")

    def check(self) -> None:
        if len(self.arguments.words) != 1:
            raise UsageError(
                "error: You must specify the type of resource to explain. "
                'Use "kubectl api-resources" for a complete list of supported resources.'
                if not self.arguments.words
                else "error: We accept only this format: explain RESOURCE"
            )
        self.custom = DISCOVERED.get()
        word, *self.fields = self.arguments.words[0].removesuffix(".").split(".")
        try:
            self.kind = resolve_kind(word)
        except UsageError as error:
            raise UsageError(error.text.removeprefix("error: ")) from error
        version = self.arguments.flags.get("api-version", self.kind.api_version)
        kinds = (self.kind, *self.custom, *(other.kind for other in OTHER_VERSIONS))
        matches = [kind for kind in kinds if (kind.kind, kind.api_version) == (self.kind.kind, version)]
        if not matches:
            raise UsageError(f'error: couldn\'t find resource for "{version}, Resource={self.kind.plural}"')
        self.kind = matches[0]
        group = self.kind.group().split(".")
        if self.fields[: len(group)] == group:  # as in deployments.apps.spec
            self.fields = self.fields[len(group) :]

    def text(self) -> str:
        """The description. A missing field is an error."""
        group, _, version = self.kind.api_version.rpartition("/")
        api_path = f"apis/{self.kind.api_version}" if group else "api/v1"
        schemas = load_schemas(f"/openapi/v3/{api_path}", self.custom)
        schema = next(
            candidate
            for name, candidate in schemas.items()
            if name.endswith(f".{version}.{self.kind.kind}")
            and "x-kubernetes-group-version-kind" in candidate
        )
        head = f"GROUP:      {group}\n" if group else ""
        head += f"KIND:       {self.kind.kind}\nVERSION:    {version}\n\n"
        for field in self.fields:
            found = find_field(schema, field, schemas)
            if found is None:
                self.print_error(f'error: field "{self.fields[-1]}" does not exist')
                return head.removesuffix("\n")
            schema = found
        if self.fields:
            values = [f"    {text_of(value)}\n" for value in schema.get("enum") or ()]
            allowed = "".join(("ENUM:\n", *values)) if values else ""
            head += f"FIELD: {self.fields[-1]} <{type_of(schema, schemas)}>\n{allowed}\n\n"
        description = "\n".join(descriptions(schema, schemas)) or "<empty>"
        head += f"DESCRIPTION:\n{wrap_and_indent(description, WIDTH, 4)}\n    \n"
        if self.arguments.has("recursive"):
            lines = field_tree_lines(schema, schemas, ())
            return head + ("FIELDS:\n" + "".join(lines) if lines else "")
        rows = [
            field_text(name, field_schema, name in required, schemas)
            for fields, required in structures(schema, schemas)
            for name, field_schema in sorted(fields.items())
        ]
        return head + ("FIELDS:\n" + "\n".join(rows) if rows else "")


@lru_cache(maxsize=4)
def load_schemas(path: str, custom: tuple[type[CustomResource], ...]) -> dict[str, Schema]:
    """The schemas of a group and version by name."""
    return orjson.loads(openapi_document(path, custom))["components"]["schemas"]


def resolve_ref(schema: Schema, schemas: dict[str, Schema]) -> Schema:
    """The definition that a reference names; else the schema itself."""
    return schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema


def subschemas(schema: Schema) -> list[Schema]:
    """The schemas that a field's schema consists of: its definition, or that of its items."""
    parts = [*schema.get("allOf", ()), schema.get("items"), schema.get("additionalProperties")]
    return [part for part in parts if isinstance(part, dict)]


def structures(schema: Schema, schemas: dict[str, Schema]) -> list[tuple[dict[str, Schema], frozenset[str]]]:
    """The fields of a schema, and which of them are required."""
    definition = resolve_ref(schema, schemas)
    charge(2 + len(definition.get("required") or ()) // 10)
    own = (
        [(definition["properties"], frozenset(definition.get("required") or ()))]
        if definition.get("properties")
        else []
    )
    return own + [structure for part in subschemas(definition) for structure in structures(part, schemas)]


def find_field(schema: Schema, name: str, schemas: dict[str, Schema]) -> Schema | None:
    """The schema of a field, or None if there is no such field."""
    return next((fields[name] for fields, _ in structures(schema, schemas) if name in fields), None)


def descriptions(schema: Schema, schemas: dict[str, Schema]) -> list[str]:
    """The description of a field, and then that of its type."""
    definition = resolve_ref(schema, schemas)
    own = [definition["description"]] if definition.get("description") else []
    return own + [text for part in subschemas(definition) for text in descriptions(part, schemas)]


def type_of(schema: Schema, schemas: dict[str, Schema]) -> str:
    """The type of a field as kubectl names it: `[]Container`, `map[string]string`."""
    if schema.get("items"):
        return f"[]{type_of(schema['items'], schemas)}"
    if isinstance(schema.get("additionalProperties"), dict):
        return f"map[string]{type_of(schema['additionalProperties'], schemas)}"
    if len(schema.get("allOf", ())) == 1:
        return type_of(schema["allOf"][0], schemas)
    kind = resolve_ref(schema, schemas).get("type", "object")
    if kind != "object":
        return kind
    return schema["$ref"].rpartition(".")[2] if "$ref" in schema else "Object"


def field_text(name: str, schema: Schema, is_required: bool, schemas: dict[str, Schema]) -> str:
    """One field in the list of fields."""
    description = wrap_and_indent(schema.get("description") or "<no description>", WIDTH, 4)
    mark = " -required-" if is_required else ""
    return f"  {name}\t<{type_of(schema, schemas)}>{mark}\n{format_enum(schema, '  ')}{description}\n"


def field_tree_lines(schema: Schema, schemas: dict[str, Schema], outer: tuple[int, ...]) -> list[str]:
    """The names and types of all fields, and of theirs. `outer`: the structures around them, by identity."""
    lines, indent = [], "  " * (len(outer) + 1)
    for fields, required in structures(schema, schemas):
        for name, field_schema in sorted(fields.items()) if id(fields) not in outer else ():
            charge(3)
            mark = " -required-" if name in required else ""
            lines.append(
                f"{indent}{name}\t<{type_of(field_schema, schemas)}>{mark}\n"
                f"{format_enum(field_schema, indent)}"
            )
            lines += field_tree_lines(field_schema, schemas, (*outer, id(fields)))
    return lines


def format_enum(schema: Schema, indent: str) -> str:
    """The first values that a field may have, on a line of their own."""
    values = schema.get("enum") or ()
    shown = [*map(text_of, values[:ENUM_SHOWN]), *(["...."] if len(values) > ENUM_SHOWN else [])]
    return f"{indent}enum: {', '.join(shown)}\n" if shown else ""


def wrap_and_indent(text: str, width: int, indent: int) -> str:
    """The text in lines of a width."""
    charge(len(text) // 2 + 10 * (1 + text.count("\n")))
    lines = [part for line in text.split("\n") for part in wrap(line, width, **WRAP_OPTIONS) or [""]]
    return "\n".join(" " * indent + line for line in lines)
