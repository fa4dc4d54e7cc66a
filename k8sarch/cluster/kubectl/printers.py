"""Formats what the API server sends as kubectl does: as a table, names, JSON or YAML.

Source: `k8s.io/cli-runtime/pkg/printers` (tableprinter.go: columns three spaces apart; json.go; yaml.go).
"""

import json
import re
from collections.abc import Sequence
from functools import lru_cache
from io import StringIO
from typing import Any

import yaml
from yaml.emitter import Emitter
from yaml.resolver import Resolver

from ..api.document import Document, thawed
from ..api.resource import Resource

GAP = 3
LINE_END = re.compile("[\f\n\r]")
CELL_WIDTH_MIN = 6
FORMATS = ("", "wide", "name", "json", "yaml", "jsonpath", "custom-columns")
# Characters per command. This limit is our own: the output is stored, and sent to every page that shows the
# cluster.
PRINTED_MAX = 256 * 1024
LINE_MAX = 1_000_000  # strings in YAML are not wrapped, as in kubectl
TEXT = "tag:yaml.org,2002:str"
MARK = "tag:yaml.org,2002:yaml"  # of the signs * & !
ANALYSER, RESOLVER = Emitter(StringIO()), Resolver()
ANALYSER.allow_unicode = True


def aligned(rows: list[list[str]], known: list[int] | None = None) -> str:
    """Format rows of cells in aligned columns. The last column is not padded.

    `known`: the widths of earlier rows, which a watch goes on with.
    """
    if not rows:
        return ""
    widths = [
        max(CELL_WIDTH_MIN, *(len(cell) + GAP for cell in column)) for column in zip(*rows, strict=True)
    ]
    if known is not None:
        widths = known[:] = [max(pair) for pair in zip(widths, known or widths, strict=True)]
    widths = [*widths[:-1], 0]
    return "\n".join(
        "".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)) for row in rows
    )


def table(
    columns: list[Document],
    rows: list[Document],
    is_wide: bool = False,
    with_namespace: bool = False,
    with_labels: bool = False,
    with_headers: bool = True,
    prefix: str = "",
    widths: list[int] | None = None,
    labels: Sequence[str] = (),
) -> str:
    """Print the columns and rows of a Table. `prefix` stands before each name: "pod/". `widths`: see
    `aligned`. `labels`: the keys of labels that get a column."""
    shown = [place for place, column in enumerate(columns) if is_wide or not column["priority"]]
    header = [columns[place]["name"].upper() for place in shown]
    lines = [[cell_text(row["cells"][place]) for place in shown] for row in rows]
    if prefix and columns[0]["format"] == "name":
        lines = [[prefix + name, *rest] for name, *rest in lines]
    if with_namespace:
        header = ["NAMESPACE", *header]
        lines = [
            [row["object"]["metadata"]["namespace"], *line] for row, line in zip(rows, lines, strict=True)
        ]
    if labels:
        header += [key.rpartition("/")[2].upper() for key in labels]
        found = [row["object"]["metadata"].get("labels") or {} for row in rows]
        lines = [
            [*line, *(each.get(key, "") for key in labels)] for line, each in zip(lines, found, strict=True)
        ]
    if with_labels:
        header = [*header, "LABELS"]
        lines = [[*line, labels_text(row["object"])] for row, line in zip(rows, lines, strict=True)]
    return aligned([header, *lines] if with_headers else lines, widths)


def cell_text(value: str | int) -> str:
    """The text of a cell. Only its first line is printed."""
    first, *more = LINE_END.split(str(value), maxsplit=1)
    return f"{first}..." if more else first


def labels_text(document: Document) -> str:
    """Format labels as `--show-labels` does."""
    labels = document["metadata"].get("labels") or {}
    return ",".join(f"{key}={labels[key]}" for key in sorted(labels)) or "<none>"


def qualified_singular(kind: type[Resource]) -> str:
    """Return the kind as in kubectl's messages, such as "deployment.apps" or "pod"."""
    group = kind.group()
    return f"{kind.singular}.{group}" if group else kind.singular


def full_name(kind: type[Resource], name: str) -> str:
    """Return the object's name as in kubectl's messages, such as "deployment.apps/web"."""
    return f"{qualified_singular(kind)}/{name}"


def document_text(documents: list[Document], is_single: bool, format: str) -> str:
    """Format one object, or a List of them, as JSON or YAML. A List ends after PRINTED_MAX characters: the
    rest would be cut."""
    if is_single:
        return formatted(thawed(documents[0]), format)
    items: list[Document] = []
    size = 0
    for document in documents:
        if size > PRINTED_MAX:
            break
        items.append(thawed(document))
        size += len(formatted(items[-1], format))
    whole = {"apiVersion": "v1", "items": items, "kind": "List", "metadata": {"resourceVersion": ""}}
    return formatted(whole, format)


def formatted(value: Document, format: str) -> str:
    if format == "json":
        return json.dumps(value, indent=4, sort_keys=True, ensure_ascii=False)
    return yaml_text(value).rstrip("\n")


def yaml_text(value: Any) -> str:
    """Format a value as YAML, sorted by key."""
    return yaml.dump(
        value, Dumper=Dumper, default_flow_style=False, sort_keys=True, width=LINE_MAX, allow_unicode=True
    )


class Dumper(yaml.CSafeDumper):
    """Writes YAML as Go does, without references."""

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_str(self, data: str) -> yaml.ScalarNode:
        return self.represent_scalar(TEXT, data, style=style_of(data))


Dumper.add_representer(str, Dumper.represent_str)


@lru_cache(4096)
def style_of(text: str) -> str | None:
    """Return how Go writes a text: as a block if it has several lines, in double quotes if YAML would take it
    for a number or a date, and in single quotes if it would take it for a structure.

    Source: gopkg.in/yaml.v2, encode.go (stringv) and emitterc.go (yaml_emitter_select_scalar_style).
    """
    if "\n" in text:
        return "|"
    if text in ("y", "Y", "n", "N") or RESOLVER.resolve(yaml.ScalarNode, text, (True, False)) not in (
        TEXT,
        MARK,
    ):
        return '"'
    return None if ANALYSER.analyze_scalar(text).allow_block_plain else "'"
