"""Compares what a sandbox really sends with the types in `k8sarch/sandbox/protocol/`."""

from collections.abc import Iterator, Mapping
from types import UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

from k8sarch.sandbox.protocol.messages import ServerMessage
from k8sarch.sandbox.protocol.typescript import format_type

SERVER_MESSAGES = {
    get_args(get_type_hints(message)["kind"])[0]: message for message in get_args(ServerMessage)
}


def mismatches(value: Any, expected: Any, path: str = "") -> Iterator[str]:
    """Yield a line for each place where a value that was read from JSON does not have the expected type."""
    origin, arguments = get_origin(expected), get_args(expected)
    if is_typeddict(expected) and isinstance(value, dict):
        fields = get_type_hints(expected)
        yield from (f"{path}.{key} is missing" for key in sorted(expected.__required_keys__ - value.keys()))
        yield from (f"{path}.{key} is not declared" for key in sorted(value.keys() - fields.keys()))
        for key in fields.keys() & value.keys():
            yield from mismatches(value[key], fields[key], f"{path}.{key}")
    elif origin in (Union, UnionType):
        yield from min((list(mismatches(value, each, path)) for each in arguments), key=len)
    elif origin in (dict, Mapping) and isinstance(value, dict):
        for each in value.values():
            yield from mismatches(each, arguments[1], f"{path}.*")
    elif origin is list and isinstance(value, list):
        for each in value:
            yield from mismatches(each, arguments[0], f"{path}[]")
    elif origin is tuple and isinstance(value, list) and len(value) == len(arguments):
        for index, each in enumerate(value):
            yield from mismatches(each, arguments[index], f"{path}[{index}]")
    elif not (
        expected in (Any, object, type(value))
        or (expected is float and type(value) is int)
        or (origin is Literal and value in arguments)
    ):
        yield f"{path} is {value!r:.40}, not {format_type(expected)}"
