"""What can be written at the cursor in a manifest: the fields of the kind there, or the values of a field.

The text is not parsed as YAML, because it is unfinished while somebody writes. The columns of the keys above
the cursor tell where it is.
"""

import re

from k8sarch.cluster.api.resource import Resource
from k8sarch.cluster.api.resources import RESOURCES
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kubectl.verbs.explain import (
    Schema,
    descriptions,
    find_field,
    load_schemas,
    structures,
    type_of,
)
from k8sarch.explain.replies import ManifestField, ManifestSuggestions

FIELDS_MAX = 40
HELP_MAX = 300  # characters
LINE = re.compile(r"^((?: |- )*)([\w./-]*)(:(?: +|$))?(.*)$")
HEAD = ("apiVersion", "kind", "metadata")
SET_BY_SERVER = ("status", "managedFields", "selfLink", "uid", "generation", "creationTimestamp")


def suggest_fields(cluster: Cluster, text: str) -> ManifestSuggestions:
    """Return what can follow a text."""
    text = re.split(r"^---.*$", text, flags=re.MULTILINE)[-1]
    *above, last = text.split("\n")
    match = LINE.match(last)
    if match is None or last.lstrip().startswith("#") or (match[4] and not match[3]):
        return build_suggestions([], [])
    column, key, colon, value = len(match[1]), match[2], match[3], match[4]
    path, siblings = locate_cursor(above, column, "- " in match[1])
    kinds = (*RESOURCES, *cluster.custom_kinds())
    head = dict(re.findall(r"^(apiVersion|kind): *[\"']?([\w./-]+)", text, flags=re.MULTILINE))
    kind = next((resource for resource in kinds if resource.kind == head.get("kind")), None)
    if colon and not path and key in ("apiVersion", "kind"):
        return build_suggestions(
            [key], [row(option) for option in values_of_head(key, kinds, head, value)], row(key)
        )
    if kind is None:
        names = (
            []
            if path or colon
            else [name for name in ("apiVersion", "kind", "metadata") if name not in siblings]
        )
        return build_suggestions([], [row(name) for name in names if name.startswith(key)])
    return suggest_from_schema(cluster, kind, path, siblings, key, value if colon else None)


def locate_cursor(above: list[str], column: int, begins_item: bool) -> tuple[list[str], list[str]]:
    """Return the keys that lead to a column, and the keys that stand there already."""
    path: list[str] = []
    siblings: list[str] = []
    is_same_mapping = not begins_item
    for line in reversed(above):
        match = LINE.match(line)
        if match is None or not match[3] or line.lstrip().startswith("#"):
            continue
        indent = len(match[1])
        if indent < column:
            path.insert(0, match[2])
            column, is_same_mapping = indent, False
        elif indent == column and is_same_mapping:
            siblings.append(match[2])
            is_same_mapping = "- " not in match[1]
    return path, siblings


def values_of_head(
    key: str, kinds: tuple[type[Resource], ...], head: dict[str, str], begun: str
) -> list[str]:
    """Return the kinds or API versions that fit what stands in the other of the two fields."""
    other = {"kind": "apiVersion", "apiVersion": "kind"}[key]
    pairs = [{"kind": resource.kind, "apiVersion": resource.api_version} for resource in kinds]
    fits = [pair for pair in pairs if other not in head or pair[other] == head[other]] or pairs
    return sorted({pair[key] for pair in fits if pair[key].startswith(begun)})


def suggest_from_schema(
    cluster: Cluster,
    kind: type[Resource],
    path: list[str],
    siblings: list[str],
    begun: str,
    value: str | None,
) -> ManifestSuggestions:
    """Return the fields at a path, or the values of the field `begun`."""
    group, _, version = kind.api_version.rpartition("/")
    schema_path = f"/openapi/v3/apis/{kind.api_version}" if group else "/openapi/v3/api/v1"
    schemas = load_schemas(schema_path, cluster.custom_kinds())
    schema: Schema | None = next(
        candidate
        for name, candidate in schemas.items()
        if name.endswith(f".{version}.{kind.kind}") and "x-kubernetes-group-version-kind" in candidate
    )
    for name in path if value is None else [*path, begun]:
        schema = None if schema is None else find_field(schema, name, schemas)
    if schema is None:
        return build_suggestions(path, [])
    if value is not None:
        options = schema.get("enum") or (["false", "true"] if schema.get("type") == "boolean" else [])
        about = row(begun, type_of(schema, schemas), descriptions(schema, schemas))
        return build_suggestions(
            [*path, begun], [row(option) for option in options if option.startswith(value)], about
        )
    rows = [
        row(name, type_of(field, schemas), descriptions(field, schemas), name in required)
        for fields, required in structures(schema, schemas)
        for name, field in fields.items()
        if name.lower().startswith(begun.lower()) and name not in siblings and name not in SET_BY_SERVER
    ]
    return build_suggestions(path, sorted(rows, key=lambda entry: (not entry["needed"], entry["name"])))


def row(name: str, type: str = "", about: list[str] | None = None, is_needed: bool = False) -> ManifestField:
    """Return one thing that can be written."""
    text = " ".join((about or [""])[0].split())
    text = text if len(text) <= HELP_MAX else f"{text[:HELP_MAX]}…"
    return {"name": name, "type": type, "help": text, "needed": is_needed}


def build_suggestions(
    path: list[str], rows: list[ManifestField], about: ManifestField | None = None
) -> ManifestSuggestions:
    """Return the answer for a place. `about`: the field whose value is written there."""
    return {
        "place": ".".join(path),
        "fields": rows[:FIELDS_MAX],
        "is_value": about is not None,
        "about": about,
    }
