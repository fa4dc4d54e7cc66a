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
    place = 0
    while (start := template.find("{", place)) >= 0:
        found = PART.match(template, start)
        if found is None:
            raise Invalid("unclosed action")
        if found.start() > place:
            open_nodes[-1][1].append(Node("text", template[place : found.start()]))
        place, inside = found.end(), found[1].strip()
        if re.match(r"range\b", inside):
            if len(open_nodes) > RANGES_MAX:
                raise Invalid(f"more than {RANGES_MAX} ranges within each other")
            open_nodes.append((steps_of(inside.removeprefix("range").strip()), []))
        elif inside == "end":
            if len(open_nodes) == 1:
                raise Invalid("not in range, nothing to end")
            steps, body = open_nodes.pop()
            open_nodes[-1][1].append(Node("range", steps, tuple(body)))
        elif inside[:1] in ('"', "'"):
            open_nodes[-1][1].append(Node("text", literal(inside)))
        elif CONSTANT.fullmatch(inside):
            open_nodes[-1][1].append(Node("text", inside))
        else:
            open_nodes[-1][1].append(Node("path", steps_of(inside)))
    if template[place:]:
        open_nodes[-1][1].append(Node("text", template[place:]))
    while len(open_nodes) > 1:  # a range without {end} lasts to the end of the template
        steps, body = open_nodes.pop()
        open_nodes[-1][1].append(Node("range", steps, tuple(body)))
    return open_nodes[0][1]


def check_length(text: str) -> None:
    """Raise Invalid if a template or a path is too long."""
    if len(text) > TEMPLATE_MAX:
        raise Invalid(f"more than {TEMPLATE_MAX} characters")


def literal(text: str) -> str:
    """The value of a text in quotes."""
    return ESCAPE.sub(lambda found: ESCAPES.get(found[1]) or chr(int(found[1][1:], 16)), text[1:-1])


def steps_of(path: str) -> list[Step]:
    """Parse a path: `.status.conditions[?(@.type=="Ready")].status`. Raises Invalid."""
    check_length(path)
    steps = []
    path = path.strip().removeprefix("$").removeprefix("@")
    place = 0
    while place < len(path):
        found = STEP.match(path, place)
        if found is None:
            raise Invalid(f"unrecognized character in action: {path[place : place + 20]!r}")
        place = found.end()
        if found["deep"]:
            steps.append(Step("deep"))
        elif found["every"]:
            steps.append(Step("every"))
        elif found["key"]:
            steps.append(Step("key", re.sub(r"\\(.)", r"\1", found["key"])))
        elif found["bracket"] is not None:
            steps += bracket(found["bracket"].strip())
    return steps


def bracket(text: str) -> list[Step]:
    """Parse the contents of brackets. Raises Invalid."""
    if text == "*":
        return [Step("every")]
    if not text.startswith("?(") and len(parts := UNION_PART.findall(text)) > 1:
        return [Step("union", [bracket(part.strip()) for part in parts])]
    if text.startswith("'"):  # also within quotes, a dot without a backslash separates two keys
        return [Step("key", key.replace("\\.", ".")) for key in re.split(r"(?<!\\)\.", literal(text))]
    if text.startswith("?(") and text.endswith(")") and (test := text[2:-1].strip()):
        if wrong := re.search(r"[&|~]", QUOTED.sub("", test)):
            raise Invalid(f"unrecognized character in action: U+{ord(wrong[0]):04X} '{wrong[0]}'")
        found = COMPARISON.search(test, 1, len(test) - 1)
        if found is None:
            return [Step("filter", (steps_of(test), None, None))]
        left, right = steps_of(test[: found.start()]), operand(test[found.end() :].strip())
        return [Step("filter", (left, found[0], right))]
    numbers = text.split(":")
    if len(numbers) > 3 or not all(re.fullmatch(r"-?[0-9]{0,9}", each) for each in numbers) or text == "-":
        raise Invalid(f"invalid array index {text[:40]}")
    if len(numbers) == 1:
        return [Step("index", int(text or 0))]
    bounds = [int(each) if each.strip("-") else None for each in numbers]
    return [Step("slice", slice(*(bounds if bounds[-1] != 0 else bounds[:2])))]


def operand(text: str) -> Any:
    """The right side of a filter: a text, a number, true or false, or a path."""
    if text[:1] in ('"', "'"):
        return literal(text)
    if text in ("true", "false"):
        return text == "true"
    if re.fullmatch(r"-?[0-9]{1,18}", text):
        return int(text)
    return steps_of(text)


def values_at(steps: list[Step], document: Any) -> list[Any]:
    """All values at a path. Missing ones are left out."""
    charge(2 + len(steps) // 2)
    values = [document]
    for kind, wanted in steps:
        charge(len(values) // 2)
        if kind == "union":
            values = [found for choice in wanted for value in values for found in values_at(choice, value)]
        else:
            values = [found for value in values for found in step_into(kind, wanted, value)]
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
            return [each for each in children_of(value) if is_chosen(each, *wanted)]
        case "deep":
            charge(1)
            found, waiting = [], [value]
            while waiting:
                found.append(waiting.pop())
                waiting += reversed(children_of(found[-1]))
            return found
    return children_of(value)


def children_of(value: Any) -> list[Any]:
    """The values in an object or an array."""
    if not isinstance(value, dict | list):
        return []
    charge(1 + len(value))
    return list(value.values()) if isinstance(value, dict) else value


def is_chosen(value: Any, left: list[Step], operator: str | None, right: Any) -> bool:
    """Whether a value matches a filter."""
    found = values_at(left, value)
    if operator is None or not found:
        return bool(found) and operator is None
    if isinstance(right, list):
        right = next(iter(values_at(right, value)), None)
    if isinstance(right, dict | list):
        return operator in ("==", "!=") and OPERATORS[operator](text_of(found[0]), text_of(right))
    charge_bytes(len(right) if isinstance(right, str) else 0)
    is_comparable = (right is not None and isinstance(found[0], type(right))) or operator in ("==", "!=")
    return is_comparable and OPERATORS[operator](found[0], right)


def rendered(nodes: Sequence[Node], document: Any, missing: str = "", gap: str = " ") -> str:
    """Fill in a template. `missing` replaces a path without values, and `gap` separates several values."""
    charge(1)
    parts = []
    for node in nodes:
        if node.kind == "text":
            parts.append(text_of(node.value))
        elif node.kind == "path":
            parts.append(gap.join(map(text_of, values_at(node.value, document))) or missing)
        else:
            parts += [rendered(node.body, each) for each in values_at(node.value, document)]
    return "".join(parts)


def value_at(path: str, document: Any) -> str:
    """The values at a path like `.spec.replicas` as text, with spaces between them. Raises Invalid."""
    return " ".join(map(text_of, values_at(_steps_of(path), document)))


_steps_of = cache(steps_of)  # for the paths of lessons, which are read again for every change


def text_of(value: Any) -> str:
    """A value as kubectl prints it: a text as it is, anything else as JSON."""
    if isinstance(value, str):
        charge_bytes(len(value))
        return value
    written = orjson.dumps(value, option=orjson.OPT_SORT_KEYS)
    charge(1 + len(written) // 50)  # afterwards: the size of a stored object is limited
    return written.decode()
