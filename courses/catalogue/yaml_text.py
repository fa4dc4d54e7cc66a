"""Read YAML in which every scalar is text: "No" stays a word, and 0644 keeps its zero.

Mappings become dicts, sequences tuples. Refused, with the line: anchors and aliases (a few lines can fill the
memory), duplicate keys, keys that are not text, and nesting beyond `limits.YAML_DEPTH_MAX`. Values are
built here from the parser's events, because deep nesting crashes the process in PyYAML's C composer.
"""

from collections.abc import Iterator
from itertools import takewhile
from typing import Any

import yaml

from courses.limits import YAML_DEPTH_MAX

PARSER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)


class YamlError(ValueError):
    """What is wrong, and `line`, counted from 1 within the text."""

    def __init__(self, message: str, line: int) -> None:
        super().__init__(message)
        self.message = message
        self.line = line


class Mapping(dict[str, Any]):
    """A dict that remembers the line of each key, for error messages."""

    lines: dict[str, int]

    def __init__(self) -> None:
        super().__init__()
        self.lines = {}

    @property
    def first_line(self) -> int:
        """The line of the first key, or 0 if there is none."""
        return min(self.lines.values(), default=0)


def read(text: str) -> Any:
    """Read the single document in `text`. An empty text gives an empty mapping. Raises YamlError."""
    documents: list[Any] = []
    try:
        events = yaml.parse(text, Loader=PARSER)
        for event in events:
            if isinstance(event, yaml.DocumentStartEvent):
                if documents:
                    raise YamlError("only one YAML document is allowed here", _line(event))
                documents.append(_read_value(next(events), events, 0))
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        raise YamlError(
            f"this is not YAML: {error.problem or error.context}", mark.line + 1 if mark else 1
        ) from error
    except (yaml.YAMLError, UnicodeError) as error:
        raise YamlError(f"this is not YAML: {error}", 1) from error
    return documents[0] if documents else Mapping()


def _line(event: yaml.Event) -> int:
    assert event.start_mark is not None, "the parser marks every event"
    return event.start_mark.line + 1


def _read_value(event: yaml.Event, events: Iterator[yaml.Event], depth: int) -> Any:
    """Read the value that starts with `event`, inside `depth` collections."""
    if getattr(event, "anchor", None):
        raise YamlError("anchors and aliases are not allowed; write it out", _line(event))
    if isinstance(event, yaml.ScalarEvent):
        return event.value
    if depth >= YAML_DEPTH_MAX:
        raise YamlError(f"this is nested more than {YAML_DEPTH_MAX} levels deep", _line(event))
    starts = takewhile(lambda child: not isinstance(child, yaml.CollectionEndEvent), events)
    if isinstance(event, yaml.SequenceStartEvent):
        return tuple(_read_value(start, events, depth + 1) for start in starts)
    mapping = Mapping()
    for start in starts:
        key = _read_value(start, events, depth + 1)
        if not isinstance(key, str):
            raise YamlError("a key must be text", _line(start))
        if key in mapping:
            raise YamlError(f"the key {key!r} is written twice", _line(start))
        mapping[key] = _read_value(next(events), events, depth + 1)
        mapping.lines[key] = _line(start)
    return mapping
