"""Parses requests as a socket does, and compares what a sandbox sends with the types of the protocol."""

from collections.abc import Iterator, Mapping
from types import UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

import orjson

from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.parsing import parse_request
from k8sarch.sandbox.protocol.requests import Request
from k8sarch.sandbox.protocol.typescript import format_type


def parse_content(content: dict[str, Any]) -> Request:
    """Return the request in a message with this content. Raises RequestError."""
    return parse_request(encode(content))


def find_mismatches(value: Any, expected: Any) -> list[str]:
    """Return a line for each place where a value, as a page receives it, does not have the expected type."""
    return sorted(set(_compare(orjson.loads(encode(value)), expected, path="")))


def _compare(value: Any, expected: Any, path: str) -> Iterator[str]:
    origin, arguments = get_origin(expected), get_args(expected)
    if is_typeddict(expected) and isinstance(value, dict):
        fields = get_type_hints(expected)
        yield from (f"{path}.{key} is missing" for key in expected.__required_keys__ - value.keys())
        yield from (f"{path}.{key} is not declared" for key in value.keys() - fields.keys())
        for key in fields.keys() & value.keys():
            yield from _compare(value[key], fields[key], f"{path}.{key}")
    elif origin in (Union, UnionType):
        yield from min((list(_compare(value, member, path)) for member in arguments), key=len)
    elif origin in (dict, Mapping) and isinstance(value, dict):
        for item in value.values():
            yield from _compare(item, arguments[1], f"{path}.*")
    elif origin is list and isinstance(value, list):
        for item in value:
            yield from _compare(item, arguments[0], f"{path}[]")
    elif origin is tuple and isinstance(value, list) and len(value) == len(arguments):
        for index, item in enumerate(value):
            yield from _compare(item, arguments[index], f"{path}[{index}]")
    elif not (
        expected in (Any, object, type(value))
        or (expected is float and type(value) is int)
        or (origin is Literal and value in arguments)
    ):
        yield f"{path} is {value!r:.40}, not {format_type(expected)}"
