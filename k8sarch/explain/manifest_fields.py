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
    field_in,
    schemas_at,
    structures,
    type_of,
)
from k8sarch.explain.replies import ManifestField, ManifestSuggestions

FIELDS_MAX = 40
HELP_MAX = 300  # characters
LINE = re.compile(r"^((?: |- )*)([\w./-]*)(:(?: +|$))?(.*)$")
HEAD = ("apiVersion", "kind", "metadata")
SET_BY_SERVER = ("status", "managedFields", "selfLink", "uid", "generation", "creationTimestamp")


def fields_at(cluster: Cluster, text: str) -> ManifestSuggestions:
    """Return what can follow a text."""
    text = re.split(r"^---.*$", text, flags=re.MULTILINE)[-1]
    *above, last = text.split("\n")
    found = LINE.match(last)
    if found is None or last.lstrip().startswith("#") or (found[4] and not found[3]):
        return answer([], [])
    column, key, colon, value = len(found[1]), found[2], found[3], found[4]
    path, siblings = place_of(above, column, "- " in found[1])
    kinds = (*RESOURCES, *cluster.custom_kinds())
    head = dict(re.findall(r"^(apiVersion|kind): *[\"']?([\w./-]+)", text, flags=re.MULTILINE))
    kind = next((each for each in kinds if each.kind == head.get("kind")), None)
    if colon and not path and key in ("apiVersion", "kind"):
        return answer([key], [row(each) for each in values_of_head(key, kinds, head, value)], row(key))
    if kind is None:
        names = (
            []
            if path or colon
            else [name for name in ("apiVersion", "kind", "metadata") if name not in siblings]
        )
        return answer([], [row(name) for name in names if name.startswith(key)])
    return in_schema(cluster, kind, path, siblings, key, value if colon else None)


def place_of(above: list[str], column: int, begins_item: bool) -> tuple[list[str], list[str]]:
    """Return the keys that lead to a column, and the keys that stand there already."""
    path: list[str] = []
    siblings: list[str] = []
    is_same = not begins_item
    for line in reversed(above):
        found = LINE.match(line)
        if found is None or not found[3] or line.lstrip().startswith("#"):
            continue
        at = len(found[1])
        if at < column:
            path.insert(0, found[2])
            column, is_same = at, False
        elif at == column and is_same:
            siblings.append(found[2])
            is_same = "- " not in found[1]
    return path, siblings


def values_of_head(
    key: str, kinds: tuple[type[Resource], ...], head: dict[str, str], begun: str
) -> list[str]:
    """Return the kinds or API versions that fit what stands in the other of the two fields."""
    other = {"kind": "apiVersion", "apiVersion": "kind"}[key]
    pairs = [{"kind": each.kind, "apiVersion": each.api_version} for each in kinds]
    fits = [pair for pair in pairs if other not in head or pair[other] == head[other]] or pairs
    return sorted({pair[key] for pair in fits if pair[key].startswith(begun)})


def in_schema(
    cluster: Cluster,
    kind: type[Resource],
    path: list[str],
    siblings: list[str],
    begun: str,
    value: str | None,
) -> ManifestSuggestions:
    """Return the fields at a path, or the values of the field `begun`."""
    group, _, version = kind.api_version.rpartition("/")
    place = f"/openapi/v3/apis/{kind.api_version}" if group else "/openapi/v3/api/v1"
    schemas = schemas_at(place, cluster.custom_kinds())
    schema: Schema | None = next(
        each
        for name, each in schemas.items()
        if name.endswith(f".{version}.{kind.kind}") and "x-kubernetes-group-version-kind" in each
    )
    for name in path if value is None else [*path, begun]:
        schema = None if schema is None else field_in(schema, name, schemas)
    if schema is None:
        return answer(path, [])
    if value is not None:
        options = schema.get("enum") or (["false", "true"] if schema.get("type") == "boolean" else [])
        about = row(begun, type_of(schema, schemas), descriptions(schema, schemas))
        return answer([*path, begun], [row(each) for each in options if each.startswith(value)], about)
    rows = [
        row(name, type_of(each, schemas), descriptions(each, schemas), name in needed)
        for fields, needed in structures(schema, schemas)
        for name, each in fields.items()
        if name.lower().startswith(begun.lower()) and name not in siblings and name not in SET_BY_SERVER
    ]
    return answer(path, sorted(rows, key=lambda each: (not each["needed"], each["name"])))


def row(name: str, type: str = "", about: list[str] | None = None, is_needed: bool = False) -> ManifestField:
    """Return one thing that can be written."""
    text = " ".join((about or [""])[0].split())
    text = text if len(text) <= HELP_MAX else f"{text[:HELP_MAX]}…"
    return {"name": name, "type": type, "help": text, "needed": is_needed}


def answer(
    path: list[str], rows: list[ManifestField], about: ManifestField | None = None
) -> ManifestSuggestions:
    """Return the answer for a place. `about`: the field whose value is written there."""
    return {
        "place": ".".join(path),
        "fields": rows[:FIELDS_MAX],
        "is_value": about is not None,
        "about": about,
    }
