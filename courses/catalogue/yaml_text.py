"""Read YAML in which every scalar is text: "No" stays a word, and 0644 keeps its zero.

Mappings become dicts, sequences tuples. Refused, with the line: anchors and aliases (a few lines can fill the
memory), duplicate keys, keys that are not text, and nesting beyond `limits.YAML_DEPTH_MAX`. Only the Python
loader is used, because PyYAML's C loader can crash the process.
"""

from typing import Any

import yaml

from courses.limits import YAML_DEPTH_MAX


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


def read(text: str) -> Any:
    """Read the single document in `text`. An empty text gives an empty mapping. Raises YamlError."""
    try:
        node = yaml.compose(text, Loader=_Loader)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        raise YamlError(
            f"this is not YAML: {error.problem or error.context}", mark.line + 1 if mark else 1
        ) from error
    except yaml.YAMLError as error:
        raise YamlError(f"this is not YAML: {error}", 1) from error
    return Mapping() if node is None else _value(node)


class _Loader(yaml.BaseLoader):
    """Checks each event before it becomes a node."""

    depth = 0

    def get_event(self) -> Any:
        event = super().get_event()
        assert event.start_mark is not None, "the loader marks every event"
        line = event.start_mark.line + 1
        if isinstance(event, yaml.AliasEvent) or getattr(event, "anchor", None):
            raise YamlError("anchors and aliases are not allowed; write it out", line)
        self.depth += isinstance(event, yaml.CollectionStartEvent)
        self.depth -= isinstance(event, yaml.CollectionEndEvent)
        if self.depth > YAML_DEPTH_MAX:
            raise YamlError(f"this is nested more than {YAML_DEPTH_MAX} levels deep", line)
        return event


def _value(node: yaml.Node) -> Any:
    if isinstance(node, yaml.ScalarNode):
        return node.value
    if isinstance(node, yaml.SequenceNode):
        return tuple(_value(item) for item in node.value)
    mapping = Mapping()
    for key_node, value_node in node.value:
        line = key_node.start_mark.line + 1
        if not isinstance(key_node, yaml.ScalarNode):
            raise YamlError("a key must be text", line)
        if key_node.value in mapping:
            raise YamlError(f"the key {key_node.value!r} is written twice", line)
        mapping[key_node.value] = _value(value_node)
        mapping.lines[key_node.value] = line
    return mapping
