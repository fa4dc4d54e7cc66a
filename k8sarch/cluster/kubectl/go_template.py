"""Go templates, for `-o go-template`: `{{range .items}}{{.metadata.name}}{{"\\n"}}{{end}}`.

It has pipelines, variables, `if`, `with` and `range`. Evaluating charges the cost meter.
Source: pkg.go.dev/text/template; `k8s.io/cli-runtime/pkg/printers/template.go` (exists, base64decode).
"""

import re
from base64 import b64decode
from collections.abc import Callable
from functools import partial
from operator import ge, gt, le, lt
from typing import Any, NamedTuple

import orjson

from ..api.go_text import go_text
from ..api.jsonpath import TEMPLATE_MAX
from ..kernel.cost import charge, charge_bytes

DEPTH_MAX = 20  # of blocks, and of parentheses
ACTION = re.compile(r"""\{\{(-\s)?((?:"(?:[^"\\]|\\.)*"|`[^`]*`|[^"`])*?)(\s-)?\}\}""", re.DOTALL)
TOKEN = re.compile(r""""(?:[^"\\]|\\.)*"|`[^`]*`|:=|[=|,(]|\)[.\w]*|[^\s"`=|,():]+|\S""")
PATH = re.compile(r"(\$\w*)?((?:\.\w+)*)")
PRINT_VERB = re.compile(r"%(-?)(\d{0,3})([a-z%])")
CONSTANTS = {"true": True, "false": False, "nil": None}
BLOCKS = ("if", "with", "range")


class Invalid(Exception):
    """The template cannot be parsed or filled in. The text gives the reason."""


class Term(NamedTuple):
    """A word of a command. `kind`: constant, function, variable or pipeline. `fields` are looked up in it."""

    kind: str
    value: Any
    fields: tuple[str, ...] = ()


Pipeline = list[list[Term]]  # commands, each of which passes its result to the next


class Node(NamedTuple):
    """A part of a template. `kind`: text, print, or one of BLOCKS. `names`: the variables that it sets."""

    kind: str
    value: Any
    names: list[str]
    body: list["Node"]
    otherwise: list["Node"]


def parse_template(template: str) -> list[Node]:
    """Parse a template. Raises Invalid."""
    if len(template) > TEMPLATE_MAX:
        raise Invalid(f"more than {TEMPLATE_MAX} characters")
    charge(3 * len(template))
    root: list[Node] = []
    nodes = root
    # the open ones, each with the list that goes on after its end, and its depth
    blocks: list[tuple[Node, list[Node], int]] = []
    for text, tokens in pieces(template):
        nodes.append(Node("text", text, [], [], []))
        word = tokens[0] if tokens else ""
        if word in ("end", "else") and not blocks:
            raise Invalid(f"unexpected {{{{{word}}}}}")
        if word == "end":
            nodes = blocks.pop()[1]
        elif word == "else":
            block, outer, depth = blocks[-1]
            nodes = block.otherwise
            if len(tokens) > 1:  # `else if` shares the end of its block
                nodes.append(parse_node(tokens[1:]))
                blocks[-1], nodes = (nodes[-1], outer, depth + 1), nodes[-1].body
        elif tokens:
            nodes.append(parse_node(tokens))
            if word in BLOCKS:
                blocks.append((nodes[-1], nodes, blocks[-1][2] + 1 if blocks else 1))
                nodes = nodes[-1].body
        if blocks and blocks[-1][2] > DEPTH_MAX:
            raise Invalid("exceeded maximum template depth")
    if blocks:
        raise Invalid("unexpected EOF")
    return root


def pieces(template: str) -> list[tuple[str, list[str]]]:
    """Return each text, with the tokens of the action that follows it."""
    parts: list[tuple[str, list[str]]] = []
    position, trims = 0, False
    while True:
        start = template.find("{{", position)
        text = template[position:] if start < 0 else template[position:start]
        text = text.lstrip() if trims else text
        if start < 0:
            return [*parts, (text, [])]
        action = ACTION.match(template, start)
        if action is None:
            raise Invalid("unclosed action")
        tokens = [] if action[2].strip().startswith("/*") else TOKEN.findall(action[2])
        parts.append((text.rstrip() if action[1] else text, tokens))
        position, trims = action.end(), bool(action[3])


def parse_node(tokens: list[str]) -> Node:
    kind, rest = (tokens[0], tokens[1:]) if tokens[0] in BLOCKS else ("print", tokens)
    assignment_index = next((index for index, token in enumerate(rest[:4]) if token in (":=", "=")), -1)
    names, remaining = rest[: max(assignment_index, 0) : 2], rest[assignment_index + 1 :][::-1]
    pipeline = parse_pipeline(remaining, 0)
    if remaining:
        raise Invalid("unexpected right paren")
    return Node(kind, pipeline, names, [], [])


def parse_pipeline(waiting: list[str], depth: int) -> Pipeline:
    """Take tokens from the end of `waiting`, up to a closing parenthesis."""
    if depth > DEPTH_MAX:
        raise Invalid("max expression depth exceeded")
    commands: Pipeline = [[]]
    while waiting and not waiting[-1].startswith(")"):
        token = waiting.pop()
        if token == "|":
            commands.append([])
        elif token == "(":
            inner = parse_pipeline(waiting, depth + 1)
            if not waiting:
                raise Invalid("unclosed left paren")
            commands[-1].append(Term("pipeline", inner, tuple(waiting.pop().split(".")[1:])))
        else:
            commands[-1].append(parse_term(token))
    if not all(commands):
        raise Invalid("missing value for command")
    return commands


def parse_term(token: str) -> Term:
    if token in FUNCTIONS:
        return Term("function", token)
    if token in CONSTANTS:
        return Term("constant", CONSTANTS[token])
    if token.startswith("`"):
        return Term("constant", token[1:-1])
    if token[0] in ".$":
        path = PATH.fullmatch("" if token == "." else token)
        if path is None:
            raise Invalid(f"bad character in {token}")
        return Term("variable", path[1] or ".", tuple(path[2].split(".")[1:]))
    if token[0] in "[{":  # JSON would take it for a list or a map
        raise Invalid(f'unexpected "{token[0]}" in command')
    try:
        return Term("constant", orjson.loads(token.replace("\n", "\\n").replace("\t", "\\t")))
    except orjson.JSONDecodeError:
        raise Invalid(f'function "{token}" not defined') from None


def render(nodes: list[Node], document: Any) -> str:
    """Fill in a template. Raises Invalid, TooExpensive."""
    return run(nodes, {".": document, "$": document})


def run(nodes: list[Node], variables: dict[str, Any]) -> str:
    """Return the output of nodes. The variable "." is the current value."""
    charge(1 + len(nodes))
    parts, dot = [], variables["."]
    for node in nodes:
        if node.kind == "text":
            parts.append(node.value)
            continue
        value = evaluated(node.value, variables)
        variables |= dict.fromkeys(node.names, value)
        if node.kind == "print":
            parts.append("" if node.names else "<no value>" if value is None else go_text(value))
        elif not value:
            parts.append(run(node.otherwise, variables))
        else:
            for entry in entries_of(value) if node.kind == "range" else [(None, value)]:
                variables |= dict(zip(node.names[::-1], entry[::-1], strict=False))
                variables["."] = dot if node.kind == "if" else entry[1]
                parts.append(run(node.body, variables))
            variables["."] = dot
    charge_bytes(sum(map(len, parts)))
    return "".join(parts)


def entries_of(value: Any) -> list[tuple[Any, Any]]:
    if not isinstance(value, dict | list):
        raise Invalid(f"range can't iterate over {go_text(value)}")
    charge(len(value))
    return sorted(value.items()) if isinstance(value, dict) else list(enumerate(value))


def evaluated(pipeline: Pipeline, variables: dict[str, Any]) -> Any:
    piped: list[Any] = []
    for first, *rest in pipeline:
        charge(3 + 2 * len(rest))
        if first.kind == "function":
            piped = [called(first.value, [*(evaluate_term(term, variables) for term in rest), *piped])]
        elif rest or piped:
            raise Invalid("can't give argument to non-function")
        else:
            piped = [evaluate_term(first, variables)]
    return piped[0]


def evaluate_term(term: Term, variables: dict[str, Any]) -> Any:
    if term.kind == "constant":
        return term.value
    if term.kind == "function":
        return called(term.value, [])
    if term.kind == "variable" and term.value not in variables:
        raise Invalid(f'undefined variable "{term.value}"')
    value = variables[term.value] if term.kind == "variable" else evaluated(term.value, variables)
    charge(len(term.fields))
    for name in term.fields:
        if value is not None and not isinstance(value, dict):
            raise Invalid(f"can't evaluate field {name} in type interface {{}}")
        value = (value or {}).get(name)
    return value


def called(name: str, arguments: list[Any]) -> Any:
    charge_bytes(sum(len(argument) for argument in arguments if isinstance(argument, str)))
    try:
        return FUNCTIONS[name](*arguments)
    except IndexError:
        raise Invalid(f"error calling {name}: index out of range") from None
    except (TypeError, ValueError, KeyError, AttributeError):
        raise Invalid(f"error calling {name}: wrong number or type of arguments") from None


def index(value: Any, *keys: Any) -> Any:
    for key in keys:
        value = value.get(key) if isinstance(value, dict) else value[key]
    return value


def exists(value: Any, *keys: Any) -> bool:
    try:
        return index(value, *keys) is not None
    except (IndexError, TypeError):
        return False


def equals(first: Any, *others: Any) -> bool:
    if isinstance(first, dict | list) or not others:
        raise TypeError
    return first in others


def compared(operator: Callable[[Any, Any], bool], first: Any, second: Any) -> bool:
    if isinstance(first, dict | list):
        raise TypeError
    return operator(first, second)


def printf(form: str, *values: Any) -> str:
    charge(form.count("%"))
    remaining = list(values[::-1])

    def format_verb(match: re.Match[str]) -> str:
        if match[3] == "%":
            return "%"
        text = go_text(remaining.pop()) if remaining else f"%!{match[3]}(MISSING)"
        text, width = orjson.dumps(text).decode() if match[3] == "q" else text, int(match[2] or 0)
        charge(2 + width // 100)
        return text.ljust(width) if match[1] else text.rjust(width)

    return PRINT_VERB.sub(format_verb, form)


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "and": lambda *values: next((value for value in values if not value), values[-1]),
    "or": lambda *values: next((value for value in values if value), values[-1]),
    "not": lambda value: not value,
    "eq": equals,
    "ne": lambda first, second: not equals(first, second),
    **{operator.__name__: partial(compared, operator) for operator in (lt, le, gt, ge)},
    "len": len,
    "index": index,
    "slice": lambda value, start=None, end=None: value[start:end],
    "exists": exists,
    "base64decode": lambda text: b64decode(text, validate=True).decode(errors="replace"),
    "print": lambda *values: "".join(map(go_text, values)),
    "println": lambda *values: " ".join(map(go_text, values)) + "\n",
    "printf": printf,
}
