"""JSONPath: the paths in the columns of custom kinds, `.spec.replicas`, and the templates of kubectl,
`{range .items[*]}{.kind}{"\\n"}{end}`.

Source: client-go `util/jsonpath/parser.go`, `jsonpath.go`; https://kubernetes.io/docs/reference/kubectl/jsonpath/
Simplified: unions such as `['a','b']` and regular expressions are missing.
"""

import re
from collections.abc import Callable, Sequence
from functools import cache
from operator import eq, ge, gt, le, lt, ne
from typing import Any, NamedTuple

import orjson

VALUES_MAX = 50_000  # of one template; ".." repeated several times would find every value again and again
STEP = re.compile(
    r"""(?P<deep>\.\.)(?=[\w\[*])?|\.?\[(?P<bracket>[^\[\]]*(?:\[[^\]]*\][^\[\]]*)*)\]"""
    r"""|\.?(?P<every>\*)|\.?(?P<key>(?:[^.\[\]\s\\{}()=<>!*]|\\.)+)|(?P<dot>\.)"""
)
FILTER = re.compile(r"""\?\(\s*(?P<left>.+?)\s*(?:(?P<operator>==|!=|<=|>=|<|>)\s*(?P<right>.+?)\s*)?\)""")
PART = re.compile(r"""\{((?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^{}"'])*)\}""")
OPERATORS: dict[str, Callable[[Any, Any], bool]] = {"==": eq, "!=": ne, "<": lt, ">": gt, "<=": le, ">=": ge}


class Invalid(Exception):
    """The template is invalid. The text gives the reason."""


class Step(NamedTuple):
    """One step of a path. `kind`: key, index, slice, every, deep or filter."""

    kind: str
    value: Any = None


class Node(NamedTuple):
    """A part of a template. `kind`: text, path or range; a range has a body."""

    kind: str
    value: Any
    body: tuple["Node", ...] = ()


def parsed(template: str) -> list[Node]:
    """Parse a template. Raises Invalid."""
    open_nodes: list[tuple[Any, list[Node]]] = [(None, [])]
    place = 0
    for found in PART.finditer(template):
        if found.start() > place:
            open_nodes[-1][1].append(Node("text", template[place : found.start()]))
        place, inside = found.end(), found[1].strip()
        if inside.startswith("range ") or inside == "range":
            open_nodes.append((steps_of(inside.removeprefix("range").strip()), []))
        elif inside == "end":
            if len(open_nodes) == 1:
                raise Invalid("not in range, nothing to end")
            steps, body = open_nodes.pop()
            open_nodes[-1][1].append(Node("range", steps, tuple(body)))
        elif inside[:1] in ('"', "'"):
            open_nodes[-1][1].append(Node("text", literal(inside)))
        else:
            open_nodes[-1][1].append(Node("path", steps_of(inside)))
    if "{" in template[place:]:
        raise Invalid("unclosed action")
    if len(open_nodes) > 1:
        raise Invalid("unexpected end of template: missing {end}")
    return [*open_nodes[0][1], *([Node("text", template[place:])] if template[place:] else [])]


def literal(text: str) -> str:
    """The value of a text in quotes."""
    plain = text[1:-1]
    for escape, letter in (("\\n", "\n"), ("\\t", "\t"), ('\\"', '"'), ("\\'", "'"), ("\\\\", "\\")):
        plain = plain.replace(escape, letter)
    return plain


def steps_of(path: str) -> list[Step]:
    """Parse a path: `.status.conditions[?(@.type=="Ready")].status`. Raises Invalid."""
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
            steps.append(bracket(found["bracket"].strip()))
    return steps


def bracket(text: str) -> Step:
    """Parse the contents of brackets. Raises Invalid."""
    if text == "*":
        return Step("every")
    if text[:1] in ('"', "'"):
        return Step("key", literal(text).replace("\\.", "."))
    filtered = FILTER.fullmatch(text)
    if filtered:
        right = filtered["right"]
        return Step("filter", (steps_of(filtered["left"]), filtered["operator"], right and operand(right)))
    numbers = text.split(":")
    if (
        len(numbers) > 3
        or not all(re.fullmatch(r"-?[0-9]{0,9}", each) for each in numbers)
        or text in ("", "-")
    ):
        raise Invalid(f"invalid array index {text[:40]}")
    if len(numbers) == 1:
        return Step("index", int(text))
    bounds = [int(each) if each.strip("-") else None for each in numbers]
    return Step("slice", slice(*(bounds if bounds[-1] != 0 else bounds[:2])))


def operand(text: str) -> Any:
    """The right side of a filter: a text, a number, true or false, or a path."""
    if text[:1] in ('"', "'"):
        return literal(text)
    if text in ("true", "false"):
        return text == "true"
    if re.fullmatch(r"-?[0-9]{1,18}", text):
        return int(text)
    return steps_of(text)


class Budget:
    """Limits how many values a template may visit."""

    def __init__(self) -> None:
        self.left = VALUES_MAX

    def spend(self, count: int) -> None:
        """Count values. Raises Invalid if there were too many."""
        self.left -= count
        if self.left < 0:
            raise Invalid(f"the template looks at more than {VALUES_MAX} values")


def values_at(steps: list[Step], document: Any, budget: Budget) -> list[Any]:
    """All values at a path. Missing ones are left out. Raises Invalid."""
    values = [document]
    for kind, wanted in steps:
        found: list[Any] = []
        for value in values:
            here = step_into(kind, wanted, value, budget)
            budget.spend(len(here) + 1)
            found += here
        values = found
    return values


def step_into(kind: str, wanted: Any, value: Any, budget: Budget) -> list[Any]:
    """The values that one step finds in a value. Raises Invalid."""
    children = list(value.values()) if isinstance(value, dict) else value if isinstance(value, list) else []
    match kind:
        case "key":
            return [value[wanted]] if isinstance(value, dict) and value.get(wanted) is not None else []
        case "index":
            return [value[wanted]] if isinstance(value, list) and -len(value) <= wanted < len(value) else []
        case "slice":
            return value[wanted] if isinstance(value, list) else []
        case "filter":
            left, operator, right = wanted
            return [each for each in children if is_chosen(each, left, operator, right, budget)]
        case "deep":
            budget.spend(1)
            return [value, *(inner for child in children for inner in step_into(kind, None, child, budget))]
    return children


def is_chosen(value: Any, left: list[Step], operator: str | None, right: Any, budget: Budget) -> bool:
    """Whether a value matches a filter."""
    found = values_at(left, value, budget)
    if operator is None or not found:
        return bool(found) and operator is None
    if isinstance(right, list):
        right = next(iter(values_at(right, value, budget)), None)
    is_comparable = isinstance(found[0], type(right)) or operator in ("==", "!=")
    return is_comparable and OPERATORS[operator](found[0], right)


def rendered(
    nodes: Sequence[Node],
    document: Any,
    budget: Budget | None = None,
    missing: str = "",
    gap: str = " ",
) -> str:
    """Fill in a template. `missing` replaces a path without values, and `gap` separates several values.
    Raises Invalid."""
    budget = budget or Budget()
    parts = []
    for node in nodes:
        if node.kind == "text":
            parts.append(node.value)
        elif node.kind == "path":
            parts.append(gap.join(map(text_of, values_at(node.value, document, budget))) or missing)
        else:
            parts += [rendered(node.body, each, budget) for each in values_at(node.value, document, budget)]
    return "".join(parts)


def value_at(path: str, document: Any) -> str:
    """The values at a path like `.spec.replicas` as text, with spaces between them. Raises Invalid."""
    return " ".join(map(text_of, values_at(_steps_of(path), document, Budget())))


_steps_of = cache(steps_of)  # for the paths of lessons, which are read again for every change


def text_of(value: Any) -> str:
    """A value as kubectl prints it: a text as it is, anything else as JSON."""
    return value if isinstance(value, str) else orjson.dumps(value, option=orjson.OPT_SORT_KEYS).decode()
