"""JSONPath: the paths in the columns of custom kinds, `.spec.replicas`, and the templates of kubectl,
`{range .items[*]}{.kind}{"\\n"}{end}`.

Parsing takes linear time. Evaluating charges the cost meter, and can raise TooExpensive.

Source: client-go `util/jsonpath/parser.go`, `jsonpath.go`; https://kubernetes.io/docs/reference/kubectl/jsonpath/
"""

import re
from collections.abc import Callable, Sequence
from functools import cache
from operator import eq, ge, gt, le, lt, ne
from typing import Any, NamedTuple

import orjson

from ..kernel.cost import charge, charge_bytes

TEMPLATE_MAX = 4_096  # characters
RANGES_MAX = 20  # within each other
STEP = re.compile(
    r"""(?P<deep>\.\.)(?=[\w\[*])?|\.?\[(?P<bracket>[^\[\]]*(?:\[[^\]]*\][^\[\]]*)*)\]"""
    r"""|\.?(?P<every>\*)|\.?(?P<key>(?:[^.\[\]\s\\{}()=<>!*]|\\.)+)|(?P<dot>\.)"""
)
UNION_PART = re.compile(r"""(?:"[^"]*+"|'[^']*+'|[^,])++""")
CONSTANT = re.compile(r"true|false|-?[0-9]+(\.[0-9]+)?")
ESCAPE = re.compile(r"""\\([nrt"'\\]|x[0-7][0-9a-fA-F]|u(?![dD][89a-fA-F])[0-9a-fA-F]{4})""")
ESCAPES = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "'": "'", "\\": "\\"}
QUOTED = re.compile(r""""[^"]*+"|'[^']*+'""")
COMPARISON = re.compile(r"==|!=|<=|>=|<|>")
PART = re.compile(r"""\{((?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^{}"'])*)\}""")
OPERATORS: dict[str, Callable[[Any, Any], bool]] = {"==": eq, "!=": ne, "<": lt, ">": gt, "<=": le, ">=": ge}


class Invalid(Exception):
    """The template is invalid. The text gives the reason."""


class Step(NamedTuple):
    """One step of a path. `kind`: key, index, slice, union, every, deep or filter."""

    kind: str
    value: Any = None


class Node(NamedTuple):
    """A part of a template. `kind`: text, path or range; a range has a body."""

    kind: str
    value: Any
    body: tuple["Node", ...] = ()


def parse_template(template: str) -> list[Node]:
    """Parse a template. Raises Invalid."""
    open_nodes: list[tuple[Any, list[Node]]] = [(None, [])]
    check_length(template)
    position = 0
    while (start := template.find("{", position)) >= 0:
        match = PART.match(template, start)
        if match is None:
            raise Invalid("unclosed action")
        if match.start() > position:
            open_nodes[-1][1].append(Node("text", template[position : match.start()]))
        position, action = match.end(), match[1].strip()
        if re.match(r"range\b", action):
            if len(open_nodes) > RANGES_MAX:
                raise Invalid(f"more than {RANGES_MAX} ranges within each other")
            open_nodes.append((parse_path(action.removeprefix("range").strip()), []))
        elif action == "end":
            if len(open_nodes) == 1:
                raise Invalid("not in range, nothing to end")
            steps, body = open_nodes.pop()
            open_nodes[-1][1].append(Node("range", steps, tuple(body)))
        elif action[:1] in ('"', "'"):
            open_nodes[-1][1].append(Node("text", unquote(action)))
        elif CONSTANT.fullmatch(action):
            open_nodes[-1][1].append(Node("text", action))
        else:
            open_nodes[-1][1].append(Node("path", parse_path(action)))
    if template[position:]:
        open_nodes[-1][1].append(Node("text", template[position:]))
    while len(open_nodes) > 1:  # a range without {end} lasts to the end of the template
        steps, body = open_nodes.pop()
        open_nodes[-1][1].append(Node("range", steps, tuple(body)))
    return open_nodes[0][1]


def check_length(text: str) -> None:
    """Raise Invalid if a template or a path is too long."""
    if len(text) > TEMPLATE_MAX:
        raise Invalid(f"more than {TEMPLATE_MAX} characters")


def unquote(text: str) -> str:
    """The value of a text in quotes."""
    return ESCAPE.sub(lambda match: ESCAPES.get(match[1]) or chr(int(match[1][1:], 16)), text[1:-1])


def parse_path(path: str) -> list[Step]:
    """Parse a path: `.status.conditions[?(@.type=="Ready")].status`. Raises Invalid."""
    check_length(path)
    steps = []
    path = path.strip().removeprefix("$").removeprefix("@")
    position = 0
    while position < len(path):
        match = STEP.match(path, position)
        if match is None:
            raise Invalid(f"unrecognized character in action: {path[position : position + 20]!r}")
        position = match.end()
        if match["deep"]:
            steps.append(Step("deep"))
        elif match["every"]:
            steps.append(Step("every"))
        elif match["key"]:
            steps.append(Step("key", re.sub(r"\\(.)", r"\1", match["key"])))
        elif match["bracket"] is not None:
            steps += parse_bracket(match["bracket"].strip())
    return steps


def parse_bracket(text: str) -> list[Step]:
    """Parse the contents of brackets. Raises Invalid."""
    if text == "*":
        return [Step("every")]
    if not text.startswith("?(") and len(parts := UNION_PART.findall(text)) > 1:
        return [Step("union", [parse_bracket(part.strip()) for part in parts])]
    if text.startswith("'"):  # also within quotes, a dot without a backslash separates two keys
        return [Step("key", key.replace("\\.", ".")) for key in re.split(r"(?<!\\)\.", unquote(text))]
    if text.startswith("?(") and text.endswith(")") and (test := text[2:-1].strip()):
        if wrong := re.search(r"[&|~]", QUOTED.sub("", test)):
            raise Invalid(f"unrecognized character in action: U+{ord(wrong[0]):04X} '{wrong[0]}'")
        match = COMPARISON.search(test, 1, len(test) - 1)
        if match is None:
            return [Step("filter", (parse_path(test), None, None))]
        left, right = parse_path(test[: match.start()]), parse_operand(test[match.end() :].strip())
        return [Step("filter", (left, match[0], right))]
    numbers = text.split(":")
    if (
        len(numbers) > 3
        or not all(re.fullmatch(r"-?[0-9]{0,9}", number) for number in numbers)
        or text == "-"
    ):
        raise Invalid(f"invalid array index {text[:40]}")
    if len(numbers) == 1:
        return [Step("index", int(text or 0))]
    bounds = [int(number) if number.strip("-") else None for number in numbers]
    return [Step("slice", slice(*(bounds if bounds[-1] != 0 else bounds[:2])))]


def parse_operand(text: str) -> Any:
    """The right side of a filter: a text, a number, true or false, or a path."""
    if text[:1] in ('"', "'"):
        return unquote(text)
    if text in ("true", "false"):
        return text == "true"
    if re.fullmatch(r"-?[0-9]{1,18}", text):
        return int(text)
    return parse_path(text)


def values_at(steps: list[Step], document: Any) -> list[Any]:
    """All values at a path. Missing ones are left out."""
    charge(2 + len(steps) // 2)
    values = [document]
    for kind, argument in steps:
        charge(len(values) // 2)
        if kind == "union":
            values = [child for choice in argument for value in values for child in values_at(choice, value)]
        else:
            values = [child for value in values for child in step_into(kind, argument, value)]
    return values


def step_into(kind: str, wanted: Any, value: Any) -> list[Any]:
    """The values that one step finds in a value."""
    match kind:
        case "key":
            return [value[wanted]] if isinstance(value, dict) and value.get(wanted) is not None else []
        case "index":
            return [value[wanted]] if isinstance(value, list) and -len(value) <= wanted < len(value) else []
        case "slice":
            return children_of(value)[wanted] if isinstance(value, list) else []
        case "filter":
            return [child for child in children_of(value) if matches_filter(child, *wanted)]
        case "deep":
            charge(1)
            descendants, stack = [], [value]
            while stack:
                descendants.append(stack.pop())
                stack += reversed(children_of(descendants[-1]))
            return descendants
    return children_of(value)


def children_of(value: Any) -> list[Any]:
    """The values in an object or an array."""
    if not isinstance(value, dict | list):
        return []
    charge(1 + len(value))
    return list(value.values()) if isinstance(value, dict) else value


def matches_filter(value: Any, left: list[Step], operator: str | None, right: Any) -> bool:
    """Whether a value matches a filter."""
    values = values_at(left, value)
    if operator is None or not values:
        return bool(values) and operator is None
    if isinstance(right, list):
        right = next(iter(values_at(right, value)), None)
    if isinstance(right, dict | list):
        return operator in ("==", "!=") and OPERATORS[operator](text_of(values[0]), text_of(right))
    charge_bytes(len(right) if isinstance(right, str) else 0)
    is_comparable = (right is not None and isinstance(values[0], type(right))) or operator in ("==", "!=")
    return is_comparable and OPERATORS[operator](values[0], right)


def render_template(nodes: Sequence[Node], document: Any, missing: str = "", gap: str = " ") -> str:
    """Fill in a template. `missing` replaces a path without values, and `gap` separates several values."""
    charge(1)
    parts = []
    for node in nodes:
        if node.kind == "text":
            parts.append(text_of(node.value))
        elif node.kind == "path":
            parts.append(gap.join(map(text_of, values_at(node.value, document))) or missing)
        else:
            parts += [render_template(node.body, item) for item in values_at(node.value, document)]
    return "".join(parts)


def values_of(path: str, document: Any) -> list[Any]:
    """The values at a path like `.spec..image`. Raises Invalid."""
    return list(values_at(_parse_path_cached(path), document))


def value_at(path: str, document: Any) -> str:
    """The values at a path like `.spec.replicas` as text, with spaces between them. Raises Invalid."""
    return " ".join(map(text_of, values_of(path, document)))


_parse_path_cached = cache(parse_path)  # for the paths of lessons, which are read again for every change


def text_of(value: Any) -> str:
    """A value as kubectl prints it: a text as it is, anything else as JSON."""
    if isinstance(value, str):
        charge_bytes(len(value))
        return value
    encoded = orjson.dumps(value, option=orjson.OPT_SORT_KEYS)
    charge(1 + len(encoded) // 50)  # afterwards: the size of a stored object is limited
    return encoded.decode()
