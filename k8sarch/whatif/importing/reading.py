"""Reads Kubernetes objects from YAML and JSON files, each with the line on which it begins."""

import codecs
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

import yaml

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.yaml_documents import build_documents, yaml_error

EXPANSION_MAX = 4  # times the size of the largest input, when aliases are written out
EVENT_SIZE = 10  # what each key, value and collection counts for, besides its text
LINE = " line"  # an extra key that holds the line number of a list item
MERGE = "<<"

File = tuple[str, bytes]
"""The name and the content of a file."""


class InputError(ValueError):
    """The files cannot be imported. The text says where and why, and has no value from the files."""


class Source(NamedTuple):
    """An object, and where it begins, such as "web.yaml:12"."""

    document: Document
    origin: str


def read_objects(files: Sequence[File], size_max: int) -> list[Source]:
    """Return the objects of all files in order, with lists replaced by their items. Each has a `kind` and an
    `apiVersion`; nothing else is checked. Raises InputError, also for more than `size_max` bytes."""
    size = sum(len(content) for _name, content in files)
    if size > size_max:
        raise InputError(
            f"The input has more than {size_max >> 20} MB. Export fewer namespaces, with -n NAME "
            "instead of -A."
        )
    sources: list[Source] = []
    room = EXPANSION_MAX * size_max
    for name, content in files:
        reader = _EventReader(_decode(content), room)
        sources += _read_file(name, reader)
        room = reader.room
    if not sources:
        raise InputError("The input has no Kubernetes objects.")
    return sources


def _decode(content: bytes) -> str:
    is_utf16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))  # PowerShell writes that
    return content.decode("utf-16" if is_utf16 else "utf-8-sig", errors="replace")


def _read_file(name: str, reader: "_EventReader") -> Iterator[Source]:
    try:
        documents = build_documents(reader.read(), is_strict=False)
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else reader.line
        is_template = "{{" in "".join(reader.text.splitlines()[line - 1 : line])
        advice = " If this is a chart, import the output of `helm template`." if is_template else ""
        raise InputError(f"{name}:{line}: This is not valid YAML: {error.problem}.{advice}") from None
    except (yaml.YAMLError, ValueError):  # their messages can quote a value
        raise InputError(f"{name}:{reader.line}: This is not valid YAML, or not text.") from None
    for document, line in zip(documents, reader.document_lines, strict=True):
        yield from _list_items(_merge_keys(document), name, line, {})


class _EventReader:
    """Yields the events of a YAML text with the aliases written out, and adds the key LINE to the items of
    the outermost lists. `room`: the size that further events may have."""

    def __init__(self, text: str, room: int) -> None:
        self.text = text
        self.room = room
        self.line = 1  # of the last event
        self.document_lines: list[int] = []

    def read(self) -> Iterator[yaml.Event]:
        parents: list[type[yaml.Event]] = []
        for event in self._expand_aliases():
            yield event
            if isinstance(event, yaml.NodeEvent) and not parents:
                self.document_lines.append(self.line)
            is_item = len(parents) <= 2 and parents[-1:] == [yaml.SequenceStartEvent]
            if is_item and isinstance(event, yaml.MappingStartEvent):
                yield yaml.ScalarEvent(None, None, (True, False), LINE)
                yield yaml.ScalarEvent(None, None, (True, False), str(self.line))
            if isinstance(event, yaml.CollectionStartEvent):
                parents.append(type(event))
            elif isinstance(event, yaml.CollectionEndEvent):
                parents.pop()

    def _expand_aliases(self) -> Iterator[yaml.Event]:
        anchors: dict[str, list[yaml.Event]] = {}
        unfinished: list[tuple[str, int, list[yaml.Event]]] = []  # anchor, its depth, its events so far
        depth = 0
        for original in yaml.parse(self.text, Loader=yaml.CSafeLoader):
            self.line = original.start_mark.line + 1 if original.start_mark else self.line
            events: Iterable[yaml.Event] = (original,)
            if isinstance(original, yaml.AliasEvent):
                if original.anchor not in anchors:
                    raise yaml_error("an alias has no anchor before it", original)
                events = anchors[original.anchor]
            elif isinstance(original, yaml.NodeEvent) and original.anchor:
                unfinished.append((original.anchor, depth, []))
                original.anchor = None
            for event in events:
                self.room -= EVENT_SIZE * (1 + len(unfinished)) + len(getattr(event, "value", ""))
                if self.room < 0:
                    raise yaml_error("it has too many values", original)
                depth += isinstance(event, yaml.CollectionStartEvent)
                depth -= isinstance(event, yaml.CollectionEndEvent)
                for _anchor, _depth, recorded in unfinished:
                    recorded.append(event)
                yield event
            if unfinished and unfinished[-1][1] == depth:
                anchor, _depth, anchors[anchor] = unfinished.pop()


def _merge_keys(value: Any) -> Any:
    """Return the value with each key `<<` replaced by the keys of its mappings."""
    if isinstance(value, list):
        return list(map(_merge_keys, value))
    if not isinstance(value, dict):
        return value
    result = {key: _merge_keys(inner) for key, inner in value.items()}
    bases = result.pop(MERGE, [])
    for base in bases if isinstance(bases, list) else [bases]:
        if isinstance(base, dict):
            result = base | result
    return result


def _list_items(value: Any, name: str, line: int, defaults: Document) -> Iterator[Source]:
    """Yield an object, or the items of a list. `defaults` has the kind for the items of a PodList."""
    if value is None or (isinstance(value, dict) and value.keys() == {"Pulled", "Digest"}):  # a note of Helm
        return
    if isinstance(value, list):
        for item in value:
            yield from _list_items(item, name, line, defaults)
        return
    document = defaults | value if isinstance(value, dict) else {}
    own_line = document.pop(LINE, None)
    origin = f"{name}:{own_line if isinstance(own_line, int) else line}"
    kind, version = document.get("kind"), document.get("apiVersion")
    if not (kind and isinstance(kind, str) and isinstance(version, str)):
        raise InputError(f"{origin}: This is not a Kubernetes object: it needs a kind and an apiVersion.")
    if kind.endswith("List") and "items" in document:
        item_defaults = {"kind": kind.removesuffix("List"), "apiVersion": version}
        yield from _list_items(document["items"], name, line, item_defaults)
    else:
        yield Source(document, origin)
