"""Evaluates CEL expressions, and charges the cost meter for it.

Source: cel-go `interpreter/interpretable.go`; apiserver `pkg/apis/cel/config.go` for the limits.
Simplified: the cost of a CEL expression is counted in other units than upstream, so that its limit differs.
It is not estimated when a rule is created.
"""

from collections.abc import Callable, Iterable
from functools import lru_cache
from itertools import repeat
from math import isfinite
from typing import Any

from ...kernel.cost import TooExpensive, charge
from ..document import Document
from ..patterns import Patterns
from .library import (
    FUNCTIONS,
    NONE,
    TAKE_PATTERNS,
    TEXT_STEP,
    TYPES,
    Authorizer,
    Failure,
    Maybe,
    Overload,
    Uint,
    Url,
    deeper,
    to_text,
)
from .parser import Expression, Node, parse_expression

COST_MAX = 70_000  # of the rules of one object, or of one policy; callers open this budget
MESSAGE_MAX = 5 * 1024  # characters
KEYS = (str, int, float)  # what can be looked up in a map
NO_OVERLOAD = "no such overload"
ESCAPES = {"__underscores__": "__", "__dot__": ".", "__dash__": "-", "__slash__": "/"}
Names = dict[str, Any]


def unescape_field(field: str) -> str:
    """The name of a field that is no identifier, such as `x__dash__y` for `x-y` or `__namespace__`."""
    if "__" not in field:
        return field
    for escape, text in ESCAPES.items():
        field = field.replace(escape, text)
    return field[2:-2] if field.startswith("__") and field.endswith("__") and len(field) > 4 else field


class Evaluation:
    """Evaluates the expressions of one request, and charges the cost meter. It pays for parsing each
    expression and pattern only once."""

    def __init__(self) -> None:
        self.expressions: dict[str, Expression] = {}
        self.patterns = Patterns()
        self.failed: dict[str, str] = {}  # the variables of a policy that have no value, and why

    def parsed(self, text: str) -> Expression:
        """Parse an expression. Raises CelError, TooExpensive."""
        if text not in self.expressions:
            self.expressions[text] = parse_expression(text)
        return self.expressions[text]

    def result(self, text: str, names: Names) -> Any:
        """Parse and evaluate an expression. Raises CelError, Failure, TooExpensive."""
        return self.value(self.parsed(text).root, names)

    def define(self, variables: Iterable[Document], names: Names) -> None:
        """Add the variables of a policy to `names`. One that fails is an error only where it is used. Raises
        TooExpensive."""
        self.failed = {}
        for variable in variables:
            name = variable["name"]
            charge(len(names["variables"]) // 50)
            try:
                value = self.result(variable["expression"], names)
                names["variables"] = {**names["variables"], name: value}
            except Failure as error:
                self.failed[name] = f'composited variable "{name}" fails to evaluate: {error}'[:MESSAGE_MAX]

    def plain(self, value: Any, depth: int = 0) -> Any:
        """The value as JSON has it. Raises Failure, TooExpensive."""
        charge(1 + size_of(value))
        if isinstance(value, dict):
            charge(sum(map(size_of, value)))
            return {str(key): self.plain(item, deeper(depth)) for key, item in value.items()}
        if isinstance(value, list):
            return [self.plain(item, deeper(depth)) for item in value]
        if isinstance(value, float) and not isfinite(value):
            raise Failure(f"json: unsupported value: {value}")
        if isinstance(value, Uint):
            return int(value)
        return value if value is None or isinstance(value, bool | int | float | str) else to_text(value)

    def value(self, node: Node, names: Names) -> Any:
        """Evaluate an expression. Raises Failure, TooExpensive."""
        charge(1)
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
                return {key_of(self.value(key, names)): self.value(part, names) for key, part in pairs}
            case "object":
                return self.construct_object(node, names)
            case "each":
                return self.evaluate_macro(node, names)
        return self.called(node, names)

    def message(self, rule: Document, names: Names) -> str:
        """The value of the `messageExpression` of a rule, or "" if it has no usable one."""
        if not rule.get("messageExpression"):
            return ""
        try:
            text = self.result(rule["messageExpression"], names)
        except (Failure, TooExpensive):
            return ""
        text = text.strip() if isinstance(text, str) else ""
        return text if len(text) <= MESSAGE_MAX and "\n" not in text else ""

    def construct_object(self, node: Node, names: Names) -> dict[str, Any]:
        """The value of `Type{field: value}`."""
        fields = {}
        for field, part in zip(node.parts[::2], node.parts[1::2], strict=True):
            value = self.value(part, names)
            if field.kind == "literal":
                fields[unescape_field(field.value)] = value
            elif not isinstance(value, Maybe):
                raise Failure(NO_OVERLOAD)
            elif value.found:
                fields[unescape_field(field.value)] = value.found[0]
        return fields

    def selected(self, node: Node, names: Names) -> Any:
        """A field of an object, or whether it has it. A field of an optional value is optional."""
        target = self.value(node.parts[0], names)
        is_optional = node.kind == "optional-select" or isinstance(target, Maybe)
        if isinstance(target, Maybe):
            if not target.found:
                return False if node.kind == "has" else NONE
            target = target.found[0]
        if isinstance(target, Authorizer) and node.value == "requestResource":
            return Authorizer(target.decide, {**target.attributes, node.value: "true"})
        if not isinstance(target, dict):
            raise Failure(NO_OVERLOAD)
        key = node.value if node.value in target else unescape_field(node.value)
        if key in self.failed and target is names.get("variables"):
            raise Failure(self.failed[key])
        if node.kind == "has":
            return key in target
        if is_optional:
            return Maybe((target[key],)) if key in target else NONE
        if key not in target:
            raise Failure(f"no such key: {node.value}")
        return target[key]

    def called(self, node: Node, names: Names) -> Any:
        """The result of a function, a method or an operator."""
        charge(1)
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
                return self.get_item(values[0], values[1], name == "_[?_]")
        return self.applied(name, values)

    def applied(self, name: str, values: list[Any]) -> Any:
        """The result of the overload that takes these values."""
        overload = find_overload(name, tuple([TYPES[type(value)] for value in values]))
        if overload.function is len:
            return len(values[0])
        charge(sum(map(size_of, values)))
        if name in TAKE_PATTERNS:
            text, values[1] = values[1], self.patterns[values[1]]
            if values[1] is None:
                raise Failure(f"error parsing regexp: `{text}`")
        try:
            result = overload.function(*values)
        except OverflowError as error:
            raise Failure(str(error)) from error
        charge(size_of(result))
        return result

    def later(self, node: Node, names: Names) -> Callable[[], bool]:
        """A condition that is evaluated only if it is needed."""
        return lambda: self.truth(node, names)

    def truth(self, node: Node, names: Names) -> bool:
        value = self.value(node, names)
        if not isinstance(value, bool):
            raise Failure(NO_OVERLOAD)
        return value

    def short_circuit(self, decisive: bool, conditions: Iterable[Any]) -> bool:
        """`decisive` if any of the conditions has this value. An error counts only if none has."""
        failure = None
        for condition in conditions:
            try:
                if condition() is decisive:
                    return decisive
            except Failure as error:
                failure = failure or error
        if failure is not None:
            raise failure
        return not decisive

    def evaluate_macro(self, node: Node, names: Names) -> Any:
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
        charge(2 + len(target) * (1 + len(names) // 16))
        if len(variables) == 2:
            pairs = target.items() if isinstance(target, dict) else enumerate(target)
            scopes = [{**names, variables[0]: key, variables[1]: item} for key, item in pairs]
        else:
            scopes = [{**names, variables[0]: item} for item in target]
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

    def equal(self, one: Any, other: Any, depth: int = 0) -> bool:
        """Whether two values are equal. Numbers of different types can be."""
        charge(1 + size_of(one))
        if isinstance(one, bool) or isinstance(other, bool):
            return one is other
        if isinstance(one, int | float) and isinstance(other, int | float):
            return one == other
        if TYPES[type(one)] != TYPES[type(other)]:
            return False
        if isinstance(one, Maybe):
            one, other = list(one.found), list(other.found)
        if isinstance(one, list):
            return len(one) == len(other) and all(map(self.equal, one, other, repeat(deeper(depth))))
        if isinstance(one, dict):
            charge(sum(map(size_of, one)))
            return one.keys() == other.keys() and all(
                self.equal(one[key], other[key], deeper(depth)) for key in one
            )
        return bool(one == other)

    def contained(self, wanted: Any, items: Any) -> bool:
        """The operator `in`."""
        if isinstance(items, dict):
            charge(size_of(wanted))
            return isinstance(wanted, KEYS) and wanted in items
        if not isinstance(items, list):
            raise Failure(NO_OVERLOAD)
        return any(self.equal(wanted, item) for item in items)

    def get_item(self, target: Any, key: Any, is_optional: bool) -> Any:
        """An item of a list or a map."""
        while isinstance(target, Maybe):
            if not target.found:
                return NONE
            charge(1)
            target, is_optional = target.found[0], True
        if isinstance(target, dict) and isinstance(key, KEYS):
            charge(size_of(key))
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


@lru_cache(maxsize=1_024)
def find_overload(name: str, kinds: tuple[str, ...]) -> Overload:
    """The overload of a function for arguments of these types. Raises Failure."""
    for overload in FUNCTIONS.get(name, ()):
        if len(overload.takes) == len(kinds) and all(
            parameter in (kind, "dyn") for parameter, kind in zip(overload.takes, kinds, strict=True)
        ):
            return overload
    raise Failure(NO_OVERLOAD)


def key_of(value: Any) -> Any:
    """The key of a map."""
    if isinstance(value, str | int):
        charge(size_of(value))
        return value
    raise Failure(f"unsupported key type: {TYPES[type(value)]}")


def size_of(value: Any) -> int:
    """What it costs to read or write a value, without the values in it."""
    if isinstance(value, (str, bytes)):
        return len(value) // TEXT_STEP
    if isinstance(value, (list, dict)):
        return len(value) // 2
    return len(value.text) if isinstance(value, Url) else 0
