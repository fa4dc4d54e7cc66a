"""Evaluates CEL expressions, with a limit for their cost.

Source: cel-go `interpreter/interpretable.go`; apiserver `pkg/apis/cel/config.go` for the limits.
Simplified: the cost of a CEL expression is counted in other units than upstream, so that its limit differs.
It is not estimated when a rule is created.
"""

from collections.abc import Callable, Iterable
from typing import Any

from ..document import Document
from .library import FUNCTIONS, NONE, TYPES, Failure, Maybe, TooLarge, to_text
from .parser import Node, parsed

CALL_STEPS_MAX = 100_000
MESSAGE_MAX = 5 * 1024  # characters
TEXT_STEP = 20  # characters that cost as much as one step
NO_OVERLOAD = "no such overload"
ESCAPES = {"__underscores__": "__", "__dot__": ".", "__dash__": "-", "__slash__": "/"}
Names = dict[str, Any]


class TooExpensive(Exception):
    """The expression takes more steps than it may."""


def unescaped(field: str) -> str:
    """The name of a field that is no identifier, such as `x__dash__y` for `x-y` or `__namespace__`."""
    if "__" not in field:
        return field
    for escape, text in ESCAPES.items():
        field = field.replace(escape, text)
    return field[2:-2] if field.startswith("__") and field.endswith("__") and len(field) > 4 else field


class Evaluation:
    """Evaluates expressions until `steps` are used up."""

    def __init__(self, steps: int = CALL_STEPS_MAX) -> None:
        self.steps = steps

    def plain(self, value: Any) -> Any:
        """The value as JSON has it."""
        self.spend(1 + size_of(value))
        if isinstance(value, dict):
            return {str(key): self.plain(each) for key, each in value.items()}
        if isinstance(value, list):
            return [self.plain(each) for each in value]
        return value if value is None or isinstance(value, bool | int | float | str) else to_text(value)

    def spend(self, steps: int) -> None:
        self.steps -= steps
        if self.steps < 0:
            raise TooExpensive

    def value(self, node: Node, names: Names) -> Any:
        """Evaluate an expression. Raises Failure, TooExpensive."""
        self.spend(1)
        match node.kind:
            case "literal":
                return node.value
            case "name":
                if node.value in names:
                    return names[node.value]
                if node.value in TYPES.values():
                    return node.value
                raise Failure(f"no such attribute(s): {node.value}")
            case "select" | "optional-select" | "has":
                return self.selected(node, names)
            case "list":
                return [self.value(part, names) for part in node.parts]
            case "map":
                keys, values = node.parts[::2], node.parts[1::2]
                pairs = zip(keys, values, strict=True)
                return {key_of(self.value(key, names)): self.value(each, names) for key, each in pairs}
            case "object":
                return self.constructed(node, names)
            case "each":
                return self.over_items(node, names)
        return self.called(node, names)

    def message(self, rule: Document, names: Names) -> str:
        """The value of the `messageExpression` of a rule, or "" if it has no usable one."""
        if not rule.get("messageExpression"):
            return ""
        try:
            text = self.value(parsed(rule["messageExpression"]), names)
        except (Failure, TooExpensive):
            return ""
        text = text.strip() if isinstance(text, str) else ""
        return text if len(text) <= MESSAGE_MAX and "\n" not in text else ""

    def constructed(self, node: Node, names: Names) -> dict[str, Any]:
        """The value of `Type{field: value}`."""
        found = {}
        for field, part in zip(node.parts[::2], node.parts[1::2], strict=True):
            value = self.value(part, names)
            if field.kind == "literal":
                found[unescaped(field.value)] = value
            elif not isinstance(value, Maybe):
                raise Failure(NO_OVERLOAD)
            elif value.found:
                found[unescaped(field.value)] = value.found[0]
        return found

    def selected(self, node: Node, names: Names) -> Any:
        """A field of an object, or whether it has it. A field of an optional value is optional."""
        target = self.value(node.parts[0], names)
        is_optional = node.kind == "optional-select" or isinstance(target, Maybe)
        if isinstance(target, Maybe):
            if not target.found:
                return False if node.kind == "has" else NONE
            target = target.found[0]
        if not isinstance(target, dict):
            raise Failure(NO_OVERLOAD)
        key = node.value if node.value in target else unescaped(node.value)
        if node.kind == "has":
            return key in target
        if is_optional:
            return Maybe((target[key],)) if key in target else NONE
        if key not in target:
            raise Failure(f"no such key: {node.value}")
        return target[key]

    def called(self, node: Node, names: Names) -> Any:
        """The result of a function, a method or an operator."""
        name, parts = node.value, node.parts
        match name:
            case "_&&_" | "_||_":
                return self.short_circuit(name == "_||_", (self.later(part, names) for part in parts))
            case "_?_:_":
                return self.value(parts[1] if self.truth(parts[0], names) else parts[2], names)
        if node.kind == "method":
            owner = parts[0]
            if owner.kind == "name" and owner.value not in names and f"{owner.value}.{name}" in FUNCTIONS:
                name, parts = f"{owner.value}.{name}", parts[1:]
            else:
                name = f".{name}"
        values = [self.value(part, names) for part in parts]
        match name:
            case "_==_":
                return self.equal(*values)
            case "_!=_":
                return not self.equal(*values)
            case "@in":
                return self.contained(*values)
            case "_[_]" | "_[?_]":
                return self.indexed(values[0], values[1], name == "_[?_]")
        return self.applied(name, values)

    def applied(self, name: str, values: list[Any]) -> Any:
        """The result of the overload that takes these values."""
        kinds = [TYPES[type(value)] for value in values]
        for overload in FUNCTIONS.get(name, ()):
            if len(overload.takes) == len(kinds) and all(
                taken in (kind, "dyn") for taken, kind in zip(overload.takes, kinds, strict=True)
            ):
                self.spend(sum(map(size_of, values)))
                try:
                    result = overload.function(*values)
                except TooLarge as error:
                    raise TooExpensive from error
                self.spend(size_of(result))
                return result
        raise Failure(NO_OVERLOAD)

    def later(self, node: Node, names: Names) -> Callable[[], bool]:
        """A condition that is evaluated only if it is needed."""
        return lambda: self.truth(node, names)

    def truth(self, node: Node, names: Names) -> bool:
        found = self.value(node, names)
        if not isinstance(found, bool):
            raise Failure(NO_OVERLOAD)
        return found

    def short_circuit(self, decides: bool, conditions: Iterable[Any]) -> bool:
        """`decides` if any of the conditions has this value. An error counts only if none has."""
        failure = None
        for condition in conditions:
            try:
                if condition() is decides:
                    return decides
            except Failure as error:
                failure = failure or error
        if failure is not None:
            raise failure
        return not decides

    def over_items(self, node: Node, names: Names) -> Any:
        """The result of a macro, which evaluates expressions for each item."""
        macro, *variables = node.value
        target = self.value(node.parts[0], names)
        bodies = node.parts[1:]
        if macro in ("optMap", "optFlatMap"):
            if not isinstance(target, Maybe):
                raise Failure(NO_OVERLOAD)
            if not target.found:
                return NONE
            result = self.value(bodies[0], {**names, variables[0]: target.found[0]})
            return result if macro == "optFlatMap" else Maybe((result,))
        if not isinstance(target, list | dict):
            raise Failure(NO_OVERLOAD)
        self.spend(len(target))
        if len(variables) == 2:
            pairs = target.items() if isinstance(target, dict) else enumerate(target)
            scopes = [{**names, variables[0]: key, variables[1]: each} for key, each in pairs]
        else:
            scopes = [{**names, variables[0]: each} for each in target]
        match macro:
            case "all" | "exists":
                return self.short_circuit(
                    macro == "exists", (self.later(bodies[0], scope) for scope in scopes)
                )
            case "exists_one" | "existsOne":
                return sum([self.truth(bodies[0], scope) for scope in scopes]) == 1
            case "filter":
                return [scope[variables[0]] for scope in scopes if self.truth(bodies[0], scope)]
        if len(bodies) == 2:
            scopes = [scope for scope in scopes if self.truth(bodies[0], scope)]
        if macro == "transformMap":
            return {scope[variables[0]]: self.value(bodies[-1], scope) for scope in scopes}
        return [self.value(bodies[-1], scope) for scope in scopes]

    def equal(self, one: Any, other: Any) -> bool:
        """Whether two values are equal. Numbers of different types can be."""
        self.spend(1 + size_of(one))
        if isinstance(one, bool) or isinstance(other, bool):
            return one is other
        if isinstance(one, int | float) and isinstance(other, int | float):
            return one == other
        if type(one) is not type(other):
            return False
        if isinstance(one, list):
            return len(one) == len(other) and all(map(self.equal, one, other))
        if isinstance(one, dict):
            return one.keys() == other.keys() and all(self.equal(one[key], other[key]) for key in one)
        if isinstance(one, Maybe):
            return self.equal(list(one.found), list(other.found))
        return bool(one == other)

    def contained(self, wanted: Any, items: Any) -> bool:
        """The operator `in`."""
        if isinstance(items, dict):
            return not isinstance(wanted, list | dict) and wanted in items
        if not isinstance(items, list):
            raise Failure(NO_OVERLOAD)
        return any(self.equal(wanted, each) for each in items)

    def indexed(self, target: Any, key: Any, is_optional: bool) -> Any:
        """An item of a list or a map."""
        if isinstance(target, Maybe):
            return self.indexed(target.found[0], key, True) if target.found else NONE
        if isinstance(target, dict) and not isinstance(key, list | dict):
            if key in target:
                return Maybe((target[key],)) if is_optional else target[key]
            missing = f"no such key: {key}"
        elif isinstance(target, list) and isinstance(key, int | float) and not isinstance(key, bool):
            if 0 <= key < len(target) and key == int(key):
                return Maybe((target[int(key)],)) if is_optional else target[int(key)]
            missing = f"index out of bounds: {key}"
        else:
            raise Failure(NO_OVERLOAD)
        if is_optional:
            return NONE
        raise Failure(missing)


def key_of(value: Any) -> Any:
    """The key of a map."""
    if isinstance(value, str | int):
        return value
    raise Failure(f"unsupported key type: {TYPES[type(value)]}")


def size_of(value: Any) -> int:
    """What it costs to read or write a value, in steps."""
    if isinstance(value, str | bytes):
        return len(value) // TEXT_STEP
    return len(value) if isinstance(value, list | dict) else 0
