"""Checks CEL expressions: finds their types and their errors without evaluating them.

Source: cel-go `checker/checker.go`; apiserver `pkg/cel/common/schemas.go` for the types of schemas.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from ...kernel.cost import charge
from ..document import Document
from .evaluation import unescape_field
from .library import FUNCTIONS, TYPES
from .parser import CelError, Node

FORMATS = {"byte": "bytes", "date": "timestamp", "date-time": "timestamp", "duration": "duration"}
NESTING_MAX = 8
ERRORS_MAX = 10
PLAIN = {"boolean": "bool", "integer": "int", "number": "double"}
NEVER_NULL = frozenset(("bool", "int", "uint", "double", "string", "bytes", "list", "map"))


class Type(NamedTuple):
    """`kind`: the name of a CEL type, "object" for one with `fields`, or "dyn". `item`: the type of the items
    of a list or a map, and of an optional value."""

    kind: str
    item: "Type | None" = None
    fields: "dict[str, Type] | None" = None

    def __str__(self) -> str:
        if self.kind in ("list", "map", "optional_type"):
            return f"{self.kind}({'string, ' if self.kind == 'map' else ''}{self.item or DYN})"
        return self.kind.removesuffix("_type")


CONSTRUCTED = ("Object", "JSONPatch")  # the types of `Type{field: value}`, for MutatingAdmissionPolicies
Types = dict[str, Type]
DYN, BOOL, INT, STRING = Type("dyn"), Type("bool"), Type("int"), Type("string")
METADATA = Type("object", None, {"name": STRING, "generateName": STRING})


def type_of(schema: Document, is_root: bool = False) -> Type:
    """The type of the values of a structural schema."""
    charge(1)
    kind, others = schema.get("type"), schema.get("additionalProperties")
    if kind == "array":
        return Type("list", type_of(schema.get("items") or {}))
    if kind == "object" and isinstance(others, dict):
        return Type("map", type_of(others))
    if kind == "object" and (schema.get("properties") or is_root):
        fields = {name: type_of(each) for name, each in (schema.get("properties") or {}).items()}
        if is_root or schema.get("x-kubernetes-embedded-resource"):
            fields |= {"apiVersion": STRING, "kind": STRING, "metadata": METADATA}
        return Type("object", None, fields)
    if kind == "string":
        return Type(FORMATS.get(schema.get("format", ""), "string"))
    return Type(PLAIN[kind]) if kind in PLAIN else DYN


def checked(node: Node, names: Types) -> Type:
    """The type of an expression whose variables have these types. Raises CelError, TooExpensive."""
    charge(3)
    match node.kind:
        case "literal":
            return Type(TYPES[type(node.value)])
        case "name":
            if node.value in names:
                return names[node.value]
            if node.value in TYPES.values():
                return Type("type")
            raise CelError(f"undeclared reference to '{node.value}' (in container '')", node.at)
        case "select" | "optional-select" | "has":
            found = field_type(node, checked(node.parts[0], names))
            return BOOL if node.kind == "has" else found
        case "list":
            return holding("list", common(all_checked(node.parts, names)))
        case "map":
            return holding("map", common(all_checked(node.parts, names)[1::2]))
        case "object":
            if node.value.partition(".")[0] not in CONSTRUCTED:
                raise CelError(f"undeclared reference to '{node.value}' (in container '')", node.at)
            all_checked(node.parts[1::2], names)
            return DYN
        case "each":
            return macro_type(node, names)
    return call_type(node, names)


def all_checked(nodes: Sequence[Node], names: Types) -> list[Type]:
    """The types of several expressions. Raises one CelError with the errors of all."""
    types, errors = [], []
    for node in nodes:
        try:
            types.append(checked(node, names))
        except CelError as error:
            errors += [error, *error.others]
    if errors:
        errors[0].others = errors[1:ERRORS_MAX]
        raise errors[0]
    return types


def holding(kind: str, item: Type) -> Type:
    """The type of a container that an expression makes. Beyond NESTING_MAX, its items have any type."""
    inner: Type | None = item
    for _ in range(NESTING_MAX):
        inner = inner and inner.item
    return Type(kind, item if inner is None else DYN)


def common(types: list[Type]) -> Type:
    """The type of the items of a literal."""
    return types[0] if types and all(is_same(each, types[0]) for each in types) else DYN


def is_same(one: Type | None, other: Type | None) -> bool:
    """Whether two types are the same. Each object of a schema has a type of its own, as in Kubernetes."""
    if one is None or other is None:
        return one is other
    return one.kind == other.kind and one.fields is other.fields and is_same(one.item, other.item)


def field_type(node: Node, target: Type) -> Type:
    """The type of a field."""
    is_optional = node.kind == "optional-select" or target.kind == "optional_type"
    if target.kind == "optional_type":
        target = target.item or DYN
    if target.kind == "authorizer" and node.value == "requestResource":
        return target
    if target.fields is not None:
        found = target.fields.get(node.value) or target.fields.get(unescape_field(node.value))
        if found is None:
            raise CelError(f"undefined field '{node.value}'", node.at)
    elif target.kind in ("map", "dyn"):
        found = target.item or DYN
    else:
        raise CelError(f"type '{target}' does not support field selection", node.at)
    return Type("optional_type", found) if is_optional else found


def macro_type(node: Node, names: Types) -> Type:
    """The type of a macro over a list or a map."""
    macro, *variables = node.value
    target, item = checked(node.parts[0], names), DYN
    if target.kind in ("list", "map", "optional_type"):
        item = target.item or DYN
    elif target.kind != "dyn":
        why = f"expression of type '{target}' cannot be range of a comprehension"
        raise CelError(f"{why} (must be list, map, or dynamic)", node.parts[0].at)
    if len(variables) == 2:
        key = {"list": INT, "map": STRING}.get(target.kind, DYN)
        inner = {**names, variables[0]: key, variables[1]: item}
    else:
        inner = {**names, variables[0]: STRING if target.kind == "map" else item}
    found = all_checked(node.parts[1:], inner)
    conditions = found if macro in ("all", "exists", "exists_one", "existsOne", "filter") else found[:-1]
    for condition, body in zip(conditions, node.parts[1:], strict=False):
        if condition.kind not in ("bool", "dyn"):
            raise CelError(f"expected type 'bool' but found '{condition}'", body.at)
    match macro:
        case "filter":
            return Type("list", inner[variables[0]])
        case "map" | "transformList":
            return holding("list", found[-1])
        case "transformMap":
            return holding("map", found[-1])
        case "optMap":
            return holding("optional_type", found[-1])
        case "optFlatMap":
            return found[-1]
    return BOOL


def call_type(node: Node, names: Types) -> Type:
    """The type of the result of a function, a method or an operator."""
    name, parts = node.value, node.parts
    is_method = node.kind == "method"
    if is_method:
        owner = parts[0]
        if owner.kind == "name" and owner.value not in names and f"{owner.value}.{name}" in CALLABLE:
            name, parts, is_method = f"{owner.value}.{name}", parts[1:], False
    types = all_checked(parts, names)
    found = special_type(name, types) if not is_method else None
    if found is None:
        key = f".{name}" if is_method else name
        if key not in CALLABLE:
            raise CelError(f"undeclared reference to '{name}' (in container '')", node.at)
        found = overload_type(key, types)
    if found is None:
        taken = ", ".join(map(str, types[is_method:]))
        applied = f"{types[0]}.({taken})" if is_method else f"({taken})"
        raise CelError(f"found no matching overload for '{name}' applied to '{applied}'", node.at)
    return found


CALLABLE: dict[str, Any] = {
    **FUNCTIONS,
    **dict.fromkeys(("_&&_", "_||_", "_?_:_", "_==_", "_!=_", "@in", "_[_]", "_[?_]"), ()),
}


def special_type(name: str, types: list[Type]) -> Type | None:
    """The type of an operator that takes many types."""
    match name, types:
        case "_&&_" | "_||_", [one, other] if is_like(one, BOOL) and is_like(other, BOOL):
            return BOOL
        case "_?_:_", [condition, one, other] if is_like(condition, BOOL) and is_like(one, other):
            return other if one.kind == "dyn" else one
        case "_==_" | "_!=_", [one, other] if is_like(one, other):
            return BOOL
        case "@in", [wanted, items] if items.kind in ("list", "map", "dyn"):
            return BOOL if items.kind != "list" or is_like(wanted, items.item or DYN) else None
        case "_[_]" | "_[?_]", [target, key]:
            is_optional = name == "_[?_]" or target.kind == "optional_type"
            if target.kind == "optional_type":
                target = target.item or DYN
            place = {"list": INT, "map": STRING, "dyn": DYN}.get(target.kind)
            if place is not None and is_like(key, place):
                item = target.item or DYN
                return Type("optional_type", item) if is_optional else item
    return None


def is_like(one: Type, other: Type) -> bool:
    """Whether a value of one type can be used as the other."""
    if "dyn" in (one.kind, other.kind):
        return True
    if "null_type" in (one.kind, other.kind) and one.kind != other.kind:
        return not {one.kind, other.kind} & NEVER_NULL
    return one.kind == other.kind and is_like(one.item or DYN, other.item or DYN)


def overload_type(name: str, types: list[Type]) -> Type | None:
    """The type that a function returns for arguments of these types, or None if it does not take them."""
    found = []
    for overload in FUNCTIONS.get(name, ()):
        if len(overload.takes) == len(types) and all(
            taken in (each.kind, "dyn") or each.kind == "dyn"
            for taken, each in zip(overload.takes, types, strict=True)
        ):
            found.append(result_type(overload.returns, types[0] if types else DYN))
    return common(found) if found else None


def result_type(returns: str, first: Type) -> Type:
    """The type that a signature names, such as `list(string)`. `first`: that of the first argument."""
    kind, _, inner = returns.removesuffix(")").partition("(")
    if inner:
        return holding(kind, result_type(inner, first))
    return {"A": first, "T": first.item or DYN}.get(kind) or Type(kind)
