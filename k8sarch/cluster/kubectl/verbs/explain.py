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
from ..parser import DISCOVERED, UsageError, kind_named
from .cluster_info import ClusterInfo

WIDTH = 76
ENUM_SHOWN = 4
KEEP: dict[str, Any] = dict.fromkeys(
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
            self.kind = kind_named(word)
        except UsageError as error:
            raise UsageError(error.text.removeprefix("error: ")) from error
        version = self.arguments.flags.get("api-version", self.kind.api_version)
        known = (self.kind, *self.custom, *(each.kind for each in OTHER_VERSIONS))
        found = [each for each in known if (each.kind, each.api_version) == (self.kind.kind, version)]
        if not found:
            raise UsageError(f'error: couldn\'t find resource for "{version}, Resource={self.kind.plural}"')
        self.kind = found[0]
        group = self.kind.group().split(".")
        if self.fields[: len(group)] == group:  # as in deployments.apps.spec
            self.fields = self.fields[len(group) :]

    def text(self) -> str:
        """The description. A missing field is an error."""
        group, _, version = self.kind.api_version.rpartition("/")
        place = f"apis/{self.kind.api_version}" if group else "api/v1"
        schemas = schemas_at(f"/openapi/v3/{place}", self.custom)
        schema = next(
            each
            for name, each in schemas.items()
            if name.endswith(f".{version}.{self.kind.kind}") and "x-kubernetes-group-version-kind" in each
        )
        head = f"GROUP:      {group}\n" if group else ""
        head += f"KIND:       {self.kind.kind}\nVERSION:    {version}\n\n"
        for field in self.fields:
            found = field_in(schema, field, schemas)
            if found is None:
                self.print_error(f'error: field "{self.fields[-1]}" does not exist')
                return head.removesuffix("\n")
            schema = found
        if self.fields:
            values = [f"    {text_of(each)}\n" for each in schema.get("enum") or ()]
            allowed = "".join(("ENUM:\n", *values)) if values else ""
            head += f"FIELD: {self.fields[-1]} <{type_of(schema, schemas)}>\n{allowed}\n\n"
        about = "\n".join(descriptions(schema, schemas)) or "<empty>"
        head += f"DESCRIPTION:\n{indented(about, WIDTH, 4)}\n    \n"
        if self.arguments.has("recursive"):
            lines = tree(schema, schemas, ())
            return head + ("FIELDS:\n" + "".join(lines) if lines else "")
        rows = [
            field_text(name, each, name in needed, schemas)
            for fields, needed in structures(schema, schemas)
            for name, each in sorted(fields.items())
        ]
        return head + ("FIELDS:\n" + "\n".join(rows) if rows else "")


@lru_cache(maxsize=4)
def schemas_at(path: str, custom: tuple[type[CustomResource], ...]) -> dict[str, Schema]:
    """The schemas of a group and version by name."""
    return orjson.loads(openapi_document(path, custom))["components"]["schemas"]


def resolved(schema: Schema, schemas: dict[str, Schema]) -> Schema:
    """The definition that a reference names; else the schema itself."""
    return schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema


def inner(schema: Schema) -> list[Schema]:
    """The schemas that a field's schema consists of: its definition, or that of its items."""
    parts = [*schema.get("allOf", ()), schema.get("items"), schema.get("additionalProperties")]
    return [each for each in parts if isinstance(each, dict)]


def structures(schema: Schema, schemas: dict[str, Schema]) -> list[tuple[dict[str, Schema], frozenset[str]]]:
    """The fields of a schema, and which of them are required."""
    found = resolved(schema, schemas)
    charge(2 + len(found.get("required") or ()) // 10)
    own = [(found["properties"], frozenset(found.get("required") or ()))] if found.get("properties") else []
    return own + [each for part in inner(found) for each in structures(part, schemas)]


def field_in(schema: Schema, name: str, schemas: dict[str, Schema]) -> Schema | None:
    """The schema of a field, or None if there is no such field."""
    return next((fields[name] for fields, _ in structures(schema, schemas) if name in fields), None)


def descriptions(schema: Schema, schemas: dict[str, Schema]) -> list[str]:
    """The description of a field, and then that of its type."""
    found = resolved(schema, schemas)
    own = [found["description"]] if found.get("description") else []
    return own + [text for part in inner(found) for text in descriptions(part, schemas)]


def type_of(schema: Schema, schemas: dict[str, Schema]) -> str:
    """The type of a field as kubectl names it: `[]Container`, `map[string]string`."""
    if schema.get("items"):
        return f"[]{type_of(schema['items'], schemas)}"
    if isinstance(schema.get("additionalProperties"), dict):
        return f"map[string]{type_of(schema['additionalProperties'], schemas)}"
    if len(schema.get("allOf", ())) == 1:
        return type_of(schema["allOf"][0], schemas)
    kind = resolved(schema, schemas).get("type", "object")
    if kind != "object":
        return kind
    return schema["$ref"].rpartition(".")[2] if "$ref" in schema else "Object"


def field_text(name: str, schema: Schema, is_required: bool, schemas: dict[str, Schema]) -> str:
    """One field in the list of fields."""
    about = indented(schema.get("description") or "<no description>", WIDTH, 4)
    mark = " -required-" if is_required else ""
    return f"  {name}\t<{type_of(schema, schemas)}>{mark}\n{enumeration(schema, '  ')}{about}\n"


def tree(schema: Schema, schemas: dict[str, Schema], outer: tuple[int, ...]) -> list[str]:
    """The names and types of all fields, and of theirs. `outer`: the structures around them, by identity."""
    lines, indent = [], "  " * (len(outer) + 1)
    for fields, needed in structures(schema, schemas):
        for name, each in sorted(fields.items()) if id(fields) not in outer else ():
            charge(3)
            mark = " -required-" if name in needed else ""
            lines.append(f"{indent}{name}\t<{type_of(each, schemas)}>{mark}\n{enumeration(each, indent)}")
            lines += tree(each, schemas, (*outer, id(fields)))
    return lines


def enumeration(schema: Schema, indent: str) -> str:
    """The first values that a field may have, on a line of their own."""
    values = schema.get("enum") or ()
    shown = [*map(text_of, values[:ENUM_SHOWN]), *(["...."] if len(values) > ENUM_SHOWN else [])]
    return f"{indent}enum: {', '.join(shown)}\n" if shown else ""


def indented(text: str, width: int, indent: int) -> str:
    """The text in lines of a width."""
    charge(len(text) // 2 + 10 * (1 + text.count("\n")))
    lines = [part for line in text.split("\n") for part in wrap(line, width, **KEEP) or [""]]
    return "\n".join(" " * indent + line for line in lines)
