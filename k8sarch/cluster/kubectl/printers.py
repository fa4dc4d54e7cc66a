"""Formats what the API server sends as kubectl does: as a table, names, JSON or YAML.

The functions charge the cost meter; see `Verb.printing`.

Source: `k8s.io/cli-runtime/pkg/printers` (tableprinter.go: columns three spaces apart; json.go; yaml.go).
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from io import StringIO
from itertools import chain, takewhile
from typing import Any

import orjson
import yaml
from yaml.representer import SafeRepresenter
from yaml.resolver import Resolver

from ..api.document import Document
from ..api.jsonpath import text_of
from ..api.resource import Resource
from ..kernel.cost import Cost, charge, charge_bytes

GAP = 3
LINE_END = re.compile("[\f\n\r]")
NO_LETTERS = re.compile(r"([0-9]+)|[\W_]")
# Go takes these for a boolean or a number, and PyYAML does not.
NO_TEXT = re.compile(r"[yYnN]|[-+]?(0o[0-7]+|(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?)")
CELL_WIDTH_MIN = 6
# Characters per command. This limit is our own: the output is stored, and sent to every page that shows the
# cluster.
PRINTED_MAX = 256 * 1024
OUTPUT_MAX = 2 * 1024 * 1024  # characters that a command keeps; a script can read more than is shown
YAML_WIDTH = 80  # a longer text is folded at its next space
PLAIN = [f"tag:yaml.org,2002:{name}" for name in ("str", "yaml", "value")]  # texts, the signs * & !, and =
RESOLVER, REPRESENTER = Resolver(), SafeRepresenter()
COLLECTIONS = (dict, list, tuple, Iterator)
SHORT_TEXT = 20  # characters that cost nothing besides their value
YAML_VALUE_COST = 3
CACHED_TEXT_MAX = 64  # characters; keys and most values repeat, and preparing them takes most of the time
JSON = orjson.OPT_INDENT_2 | orjson.OPT_SORT_KEYS
MAPPING = yaml.MappingStartEvent(None, None, True, flow_style=False), yaml.MappingEndEvent()
SEQUENCE = yaml.SequenceStartEvent(None, None, True, flow_style=False), yaml.SequenceEndEvent()


def aligned(rows: list[list[str]], known: list[int] | None = None) -> str:
    """Format rows of cells in aligned columns. The last column is not padded.

    `known`: the widths of earlier rows, which a watch goes on with.
    """
    if not rows:
        return ""
    charge(len(rows) * (1 + len(rows[0]) // 2))
    widths = [
        max(CELL_WIDTH_MIN, *(len(cell) + GAP for cell in column)) for column in zip(*rows, strict=True)
    ]
    if known is not None:
        widths = known[:] = [max(pair) for pair in zip(widths, known or widths, strict=True)]
    widths = [*widths[:-1], 0]
    rows = rows[: 1 + OUTPUT_MAX // max(sum(widths), 1)]  # one wide cell makes all rows wide
    charge_bytes(len(rows) * sum(widths) + sum(len(row[-1]) for row in rows))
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
    event: str = "",
) -> str:
    """Print the columns and rows of a Table. `prefix` stands before each name: "pod/". `widths`: see
    `aligned`. `labels`: the keys of labels that get a column. `event`: the type of a watch event, which
    gets the first column."""
    shown = [place for place, column in enumerate(columns) if is_wide or not column["priority"]]
    charge(len(rows) * (1 + len(labels) // 4))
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
    if event:
        header, lines = ["EVENT", *header], [[event.ljust(len("MODIFIED")), *line] for line in lines]
    return aligned([header, *lines] if with_headers else lines, widths)


def cell_text(value: str | int | None) -> str:
    """The text of a cell. Only its first line is printed."""
    if value is None:
        return ""
    text = text_of(value) if isinstance(value, dict | list) else str(value)
    charge_bytes(len(text))
    first, *more = LINE_END.split(text, maxsplit=1)
    return f"{first}..." if more else first


def labels_text(document: Document) -> str:
    """Format labels as `--show-labels` does."""
    labels = document["metadata"].get("labels") or {}
    charge(len(labels))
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
        return json_text(documents[0]) if format == "json" else yaml_text(documents[0]).rstrip("\n")
    empty = {"apiVersion": "v1", "items": [], "kind": "List", "metadata": {"resourceVersion": ""}}
    if format != "json":
        written = StringIO()
        items = takewhile(lambda _: written.tell() <= PRINTED_MAX, documents)
        return emitted({**empty, "items": items}, written).rstrip("\n")
    texts, size = [], 0
    for document in documents:
        if size > PRINTED_MAX:
            break
        texts.append(json_text(document).replace("\n", "\n        "))
        size += len(texts[-1])
    listed = "[\n        " + ",\n        ".join(texts) + "\n    ]" if texts else "[]"
    return json_text(empty).replace("[]", listed)


def json_text(value: Any) -> str:
    """Format a value as JSON, sorted by key and indented by four spaces."""
    charge_values(value, 1)
    lines = orjson.dumps(value, option=JSON).decode().split("\n")
    return "\n".join([" " * (len(line) - len(line.lstrip(" "))) + line for line in lines])


def charge_values(value: Any, units: Cost, depth: int = 0) -> None:
    """Pay `units` for each value and each line of text in a document, and for their indentation and bytes."""
    if isinstance(value, str):
        charge(len(value) // 50 + units * value.count("\n") // 4)
    elif isinstance(value, dict | list):
        charge(len(value) * units * (10 + depth) // 10)
        for each in (*value, *value.values()) if isinstance(value, dict) else value:
            if not isinstance(each, str) or len(each) > SHORT_TEXT:
                charge_values(each, units, depth + 1)


def yaml_text(value: Any) -> str:
    """Format a value as YAML, sorted by key."""
    return emitted(value, StringIO())


def emitted(value: Any, written: StringIO) -> str:
    """Write a value as YAML, and return all that is `written`. `yaml.dump` takes four times as long."""
    start = yaml.StreamStartEvent(), yaml.DocumentStartEvent()
    events = chain(start, events_of(value), (yaml.DocumentEndEvent(), yaml.StreamEndEvent()))
    yaml.emit(events, written, yaml.CSafeDumper, width=YAML_WIDTH, allow_unicode=True)
    return written.getvalue()


def events_of(value: Any) -> Iterator[yaml.Event]:
    """Yield the events that describe a value. An iterator is a list."""
    waiting: list[Iterator[Any]] = [iter((value,))]
    while waiting:
        for each in waiting[-1]:
            if isinstance(each, str):
                charge(YAML_VALUE_COST + (len(each) + 2 * len(waiting) * each.count("\n")) // 30)
                yield build_cached_event(each) if len(each) <= CACHED_TEXT_MAX else build_text_event(each)
            elif isinstance(each, yaml.Event):
                yield each
            elif isinstance(each, COLLECTIONS):
                charge(YAML_VALUE_COST + (len(each) // 4 if isinstance(each, dict) else 0))
                start, end = MAPPING if isinstance(each, dict) else SEQUENCE
                inner = (
                    chain.from_iterable(sorted(each.items(), key=key_order))
                    if isinstance(each, dict)
                    else each
                )
                yield start
                waiting.append(chain(inner, (end,)))
                break
            else:
                charge(2 * YAML_VALUE_COST)
                yield yaml.ScalarEvent(None, None, (True, True), REPRESENTER.represent_data(each).value)
        else:
            waiting.pop()


def build_text_event(text: str) -> yaml.ScalarEvent:
    return yaml.ScalarEvent(None, None, (True, True), text, style=style_of(text))


build_cached_event = lru_cache(maxsize=4_096)(build_text_event)


def key_order(entry: Any) -> str:
    """Return the place of a key in Go's YAML: signs come first, then numbers by their value, then letters."""
    key: str = entry[0]
    if key.isalpha():
        return key
    charge(1 + len(key) // 4)
    return rank_cached_key(key) if len(key) <= CACHED_TEXT_MAX else rank_key(key)


def rank_key(key: str) -> str:
    return NO_LETTERS.sub(lambda found: f"\2{found[1]:0>20}" if found[1] else f"\1{found[0]}", key)


rank_cached_key = lru_cache(maxsize=4_096)(rank_key)


def style_of(text: str) -> str | None:
    """Return how Go writes a text: as a block if it has several lines, in double quotes if YAML would take it
    for a number or a date, and otherwise as libyaml chooses.

    Source: gopkg.in/yaml.v2, encode.go (stringv) and emitterc.go (yaml_emitter_select_scalar_style).
    """
    if "\n" in text:
        return "|"
    if NO_TEXT.fullmatch(text) or RESOLVER.resolve(yaml.ScalarNode, text, (True, False)) not in PLAIN:
        return '"'
    return None


def go_json(value: Any) -> str:
    """Format a value as compact JSON, as Go does: sorted by key, and safe to embed in HTML."""
    text = orjson.dumps(value, option=orjson.OPT_SORT_KEYS).decode()
    charge_bytes(4 * len(text))
    return text.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")
