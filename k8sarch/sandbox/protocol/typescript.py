"""Generates `protocol.d.ts`, against which tsc checks the JavaScript.

It declares every TypedDict of the rows, the messages and the scenes, and those that these refer to.
"""

import dataclasses
import importlib
import json
import pkgutil
from collections.abc import Iterable, Iterator, Mapping, Sequence
from types import ModuleType, NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

from k8sarch.explain import scenes
from k8sarch.sandbox.protocol import messages, rows
from k8sarch.sandbox.protocol.requests import REQUEST_TYPES

HEADER = """\
// Generated from k8sarch/sandbox/protocol/ by `python3 manage.py lint --fix protocol`.
// docs/reference/protocol.md describes the messages. Instants and durations are microseconds.
"""
PRIMITIVES = {
    str: "string",
    int: "number",
    float: "number",
    bool: "boolean",
    NoneType: "null",
    object: "unknown",
    Any: "unknown",
}


def generate_declarations() -> str:
    """Return the text of `protocol.d.ts`."""
    interfaces: dict[str, type] = {}
    for module in (rows, messages, *_import_scene_modules()):
        for value in vars(module).values():
            if is_typeddict(value):
                _collect_interfaces(value, interfaces)
    blocks = [_format_interface(interface) for interface in interfaces.values()]
    blocks.append(_format_union("ServerMessage", map(format_type, get_args(messages.ServerMessage))))
    requests = [f"{{ {'; '.join(list_members(request).values())} }}" for request in REQUEST_TYPES.values()]
    blocks.append(_format_union("RequestBody", requests))
    blocks.append("export type Request = RequestBody & { id?: string };\n")
    return "\n".join([HEADER, *blocks])


def format_type(annotation: Any) -> str:
    """Return a Python type in the syntax of TypeScript."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if is_typeddict(annotation):
        return annotation.__name__
    if origin is Literal:
        return " | ".join(map(json.dumps, arguments))
    if origin in (Union, UnionType):
        return " | ".join(map(format_type, arguments))
    if origin in (dict, Mapping):
        return f"Record<string, {format_type(arguments[1])}>"
    if origin in (list, Sequence) or Ellipsis in arguments:
        return f"Array<{format_type(arguments[0])}>"
    if origin is tuple:
        return f"[{', '.join(map(format_type, arguments))}]"
    return PRIMITIVES[annotation]


def list_members(declared: Any) -> dict[str, str]:
    """Return the declaration of each field of a TypedDict or a request, such as `at?: number`, by name. The
    `id` that all requests share is left out."""
    types = get_type_hints(declared)
    if is_typeddict(declared):
        keys = {name: name if name in declared.__required_keys__ else f"{name}?" for name in types}
    else:
        keys = {"do": "do"}
        for field in dataclasses.fields(declared):
            key = field.metadata.get("alias", field.name)
            keys.setdefault(field.name, key if field.default is dataclasses.MISSING else f"{key}?")
        del keys["id"]
    return {name: f"{key}: {format_type(types[name])}" for name, key in keys.items()}


def _import_scene_modules() -> Iterator[ModuleType]:
    yield scenes
    for module in pkgutil.walk_packages(scenes.__path__, prefix=f"{scenes.__name__}."):
        yield importlib.import_module(module.name)


def _collect_interfaces(annotation: Any, interfaces: dict[str, type]) -> None:
    """Add the TypedDicts in a type to `interfaces`, by name. Raises TypeError if two have the same name."""
    if not is_typeddict(annotation):
        for argument in get_args(annotation):
            _collect_interfaces(argument, interfaces)
        return
    name = annotation.__name__
    if name not in interfaces:
        interfaces[name] = annotation
        for field_type in get_type_hints(annotation).values():
            _collect_interfaces(field_type, interfaces)
    elif interfaces[name] is not annotation:
        raise TypeError(f"{interfaces[name].__module__} and {annotation.__module__} both declare {name}.")


def _format_interface(interface: type) -> str:
    members = "".join(f"  {member};\n" for member in list_members(interface).values())
    return f"export interface {interface.__name__} {{\n{members}}}\n"


def _format_union(name: str, members: Iterable[str]) -> str:
    lines = "".join(f"\n  | {member}" for member in members)
    return f"export type {name} ={lines};\n"
