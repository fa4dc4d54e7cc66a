"""Reads manifests in YAML.

Numbers and words such as `yes` are read as Kubernetes reads them: as YAML 1.1, without dates and base 60.
Anchors and aliases are refused, because a few lines of them can fill the memory.

Source: sigs.k8s.io/yaml (goyaml.v2, resolve.go).
"""

import re
from collections.abc import Iterable
from math import isinf
from typing import Any

import yaml

from ..kernel.cost import charge, charge_bytes

DEPTH_MAX = 64  # deeper than any Kubernetes object
EVENT_COST = 2  # of a key, a value, or the beginning or end of a collection
STRING = "tag:yaml.org,2002:str"
NULL = re.compile(r"|~|null|Null|NULL")
BOOLEAN = re.compile(r"(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)|n|N|no|No|NO|false|False|FALSE|off|Off|OFF")
INTEGER = re.compile(r"[-+]?(0b[01_]+|0x[0-9a-fA-F_]+|0|[1-9][0-9_]*)")
OCTAL = re.compile(r"[-+]?0o?([0-7_]+)")
FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?")


class NotYaml(ValueError):
    """The text cannot be read as YAML. The message is that of Kubernetes, with the line."""


def parse_yaml_documents(text: str, is_strict: bool = True) -> list[Any]:
    """Return the documents as plain data, which JSON can hold. Raises NotYaml, TooExpensive.

    Unless `is_strict`, a key may be repeated, and its last value counts.
    """
    charge_bytes(len(text))
    try:
        return build_documents(yaml.parse(text, Loader=yaml.CSafeLoader), is_strict)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = f"line {mark.line + 1}: " if mark is not None else ""
        raise NotYaml(f"{line}{error.problem or error.context}") from error
    except (yaml.YAMLError, ValueError) as error:  # such as a number of 5,000 digits
        raise NotYaml(str(error).splitlines()[0]) from error


def build_documents(events: Iterable[yaml.Event], is_strict: bool = True) -> list[Any]:
    """Return the documents that these events describe. Raises YAMLError and ValueError.

    This limits the depth: PyYAML's C loader crashes the process on deep nesting.
    """
    documents: list[Any] = []
    parents: list[Any] = [documents]
    keys: list[str | None] = [None]  # for each parent, the key whose value comes next
    for event in events:
        charge(EVENT_COST)
        if isinstance(event, yaml.CollectionEndEvent):
            parents.pop()
            keys.pop()
            continue
        if not isinstance(event, yaml.NodeEvent):
            continue
        if isinstance(event, yaml.AliasEvent) or event.anchor:
            raise yaml_error("anchors and aliases are not possible here", event)
        parent = parents[-1]
        if isinstance(parent, dict) and keys[-1] is None:
            if not isinstance(event, yaml.ScalarEvent):
                raise yaml_error("a key must be text", event)
            if is_strict and event.value in parent:
                raise yaml_error(f'key "{event.value}" already set in map', event)
            keys[-1] = event.value
            continue
        value: Any = {} if isinstance(event, yaml.MappingStartEvent) else []
        if isinstance(event, yaml.ScalarEvent):
            value = parse_scalar(event)
        if isinstance(parent, dict):
            parent[keys[-1]] = value
            keys[-1] = None
        else:
            parent.append(value)
        if isinstance(event, yaml.CollectionStartEvent):
            parents.append(value)
            keys.append(None)
            if len(parents) > DEPTH_MAX:
                raise yaml_error(f"exceeded max depth of {DEPTH_MAX}", event)
    return documents


def yaml_error(message: str, event: Any) -> yaml.MarkedYAMLError:
    return yaml.MarkedYAMLError(problem=message, problem_mark=event.start_mark)


def parse_scalar(event: yaml.ScalarEvent) -> Any:
    """Return the value of a word, a number or a text."""
    text: str = event.value
    if event.style or event.tag == STRING:
        return text
    if NULL.fullmatch(text):
        return None
    if match := BOOLEAN.fullmatch(text):
        return bool(match[1])
    if INTEGER.fullmatch(text):
        number = int(text.replace("_", ""), 0)
    elif match := OCTAL.fullmatch(text):
        number = int(match[1], 8) * (-1 if text[0] == "-" else 1)
    else:
        return float(text) if FLOAT.fullmatch(text) and not isinf(float(text)) else text
    if not -(2**63) <= number < 2**64:
        raise ValueError(f"the number {text[:30]} has more than 64 bits")
    return number
