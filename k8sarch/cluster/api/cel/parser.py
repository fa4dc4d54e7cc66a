"""Parses an expression of the Common Expression Language (CEL) into a tree of Nodes.

Source: cel-spec `doc/langdef.md`; cel-go `parser/parser.go` for the macros and the positions of errors.
"""

import re
from functools import lru_cache
from typing import Any, NamedTuple

from ...kernel.cost import charge
from .library import Uint

DEPTH_MAX = 50  # of expressions in each other
HEIGHT_MAX = 100  # of the tree
TOKENS_MAX = 5_000
LENGTH_MAX = 100_000  # characters, as upstream
NAME_MAX = 1_000  # characters
CACHED_LENGTH_MAX = 1_000  # characters; the trees of longer expressions would fill the memory
NODE_COST = 6  # of parsing
# The alternatives exclude each other, so that no text takes longer than its length.
TOKEN = re.compile(
    r"""(?P<skip>[\t\n\f\r ]+|//[^\n]*)
    |(?P<number>(?:\d+\.\d+|\.\d+|\d+(?=[eE][+-]?\d))(?:[eE][+-]?\d+)?|0x[0-9a-fA-F]+[uU]?|\d+[uU]?)
    |(?P<raw>[bB]?[rR](?:\"{3}(?:[^"]|"(?!""))*\"{3}|'''(?:[^']|'(?!''))*'''|"[^"\n]*"|'[^'\n]*'))
    |(?P<string>[bB]?(?:\"{3}(?:[^"\\]|\\.|"(?!""))*\"{3}|'''(?:[^'\\]|\\.|'(?!''))*'''
        |"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'))
    |(?P<name>[_a-zA-Z][_a-zA-Z0-9]*|`[a-zA-Z0-9_./ -]+`)
    |(?P<sign>&&|\|\||[<>=!]=|\?\.|\.\?|\[\?|[-+*/%<>!?:.,()[\]{}])
    |(?P<other>.)""",
    re.VERBOSE | re.DOTALL | re.ASCII,
)
ESCAPE = re.compile(r"\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-3][0-7]{2}|.)", re.DOTALL)
ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
RESERVED = re.compile(
    "as|break|const|continue|else|for|function|if|import|in|let|loop|namespace|package|return|var|void|while"
)
CONSTANTS = {"true": True, "false": False, "null": None}
# Binary operators by strength
OPERATORS = {
    "||": 1,
    "&&": 2,
    "==": 3,
    "!=": 3,
    "<": 3,
    "<=": 3,
    ">": 3,
    ">=": 3,
    "in": 3,
    "+": 4,
    "-": 4,
    "*": 5,
    "/": 5,
    "%": 5,
}
# Macros: name → how many variables and expressions they can have. The expressions see the variables.
MACROS = {
    "all": ((1, 1), (2, 1)),
    "exists": ((1, 1), (2, 1)),
    "exists_one": ((1, 1),),
    "existsOne": ((1, 1), (2, 1)),
    "filter": ((1, 1),),
    "map": ((1, 1), (1, 2)),
    "transformList": ((2, 1), (2, 2)),
    "transformMap": ((2, 1), (2, 2)),
    "optMap": ((1, 1),),
    "optFlatMap": ((1, 1),),
}


class CelError(Exception):
    """An expression is invalid. `at`: the position in its text."""

    def __init__(self, why: str, at: int = 0) -> None:
        super().__init__(why)
        self.why = why
        self.at = at
        self.others: list[CelError] = []  # later errors in the same expression

    def shown(self, text: str) -> str:
        """The errors with their lines, as cel-go prints them."""
        return "\n".join(error.with_line(text) for error in (self, *self.others))

    def with_line(self, text: str) -> str:
        start = text.rfind("\n", 0, self.at) + 1
        line, column = text.count("\n", 0, self.at) + 1, self.at - start
        source = text[start:].partition("\n")[0]
        return f"ERROR: <input>:{line}:{column + 1}: {self.why}\n | {source}\n | {'.' * column}^"


class Node(NamedTuple):
    """A part of an expression.

    kind: literal (value: a Python value), name (value), select and optional-select (value: the field; parts:
    the object), has (the same), call (value: the function; parts: its arguments), method (the same, and the
    first part is the target), list, map (parts: keys and values in turn), object (the same; value: its type;
    the fields of kind `optional` take optional values), each (value: the macro and its
    variables; parts: what it runs over, and its expressions).
    """

    kind: str
    at: int
    value: Any = None
    parts: tuple["Node", ...] = ()


class Expression(NamedTuple):
    """A parsed expression. `size`: the number of its nodes. `names`: the variables that it reads."""

    root: Node
    size: int
    names: frozenset[str]


class Token(NamedTuple):
    """A word of an expression. `kind`: literal, name, sign or end."""

    kind: str
    text: str
    at: int
    value: Any = None


def tokenize(text: str) -> list[Token]:
    """Split an expression into tokens. Raises CelError."""
    tokens: list[Token] = []
    for match in TOKEN.finditer(text):
        kind, word, at = match.lastgroup, match[0], match.start()
        if kind == "skip":
            continue
        if kind == "other":
            raise CelError(f"Syntax error: token recognition error at: '{word}'", at)
        if len(tokens) >= TOKENS_MAX:
            raise CelError(f"expression code point size exceeds limit: {TOKENS_MAX} tokens", at)
        if kind == "name" and len(word) > NAME_MAX:
            raise CelError(f"Syntax error: a name has more than {NAME_MAX} characters", at)
        if kind == "number":
            tokens.append(Token("literal", word, at, parse_number(word, at)))
        elif kind in ("string", "raw"):
            tokens.append(Token("literal", word, at, parse_string(word, kind == "raw", at)))
        elif word in CONSTANTS:
            tokens.append(Token("literal", word, at, CONSTANTS[word]))
        else:
            tokens.append(Token("sign" if kind == "sign" or word == "in" else "name", word, at))
    tokens.append(Token("end", "<EOF>", len(text)))
    return tokens


def parse_number(word: str, at: int) -> int | float:
    """The value of a number."""
    if not word.startswith("0x") and ("." in word or "e" in word.lower()):
        return float(word)
    digits = word.rstrip("uU")
    value = int(digits, 16) if digits.startswith("0x") else int(digits[:40])
    if digits != word:
        if value >= 2**64:
            raise CelError("invalid uint literal", at)
        return Uint(value)
    if value > 2**63:  # the minus of the smallest number is an operator
        raise CelError("invalid int literal", at)
    return value


def parse_string(word: str, is_raw: bool, at: int) -> str | bytes:
    """The value of a string literal."""
    prefix = re.match(r"[a-zA-Z]*", word)
    assert prefix is not None
    body = word[prefix.end() :]
    size = 3 if body[:3] in ('"""', "'''") and len(body) >= 6 else 1
    body = body[size:-size]
    if not is_raw:
        try:
            body = ESCAPE.sub(decode_escape, body)
        except (ValueError, OverflowError) as error:
            raise CelError("invalid escape in a string", at) from error
    return body.encode(errors="replace") if "b" in prefix[0].lower() else body


def decode_escape(found: re.Match[str]) -> str:
    """The character of an escape."""
    code = found[1]
    if code[0] in "xuU" and len(code) > 1:
        letter = chr(int(code[1:], 16))
        return letter.encode().decode()  # raises ValueError for a surrogate
    return chr(int(code, 8)) if len(code) == 3 else ESCAPES.get(code, code)


class Parser:
    """Reads the tokens of one expression, the strongest operators first."""

    def __init__(self, text: str) -> None:
        self.tokens = tokenize(text)
        self.place = 0
        self.depth = 0

    def next(self) -> Token:
        token = self.tokens[self.place]
        self.place += 1
        return token

    def sees(self, *signs: str) -> bool:
        """Whether the next token is one of these signs."""
        token = self.tokens[self.place]
        return token.kind == "sign" and token.text in signs

    def take(self, sign: str) -> Token:
        """The next token, which must be this sign."""
        token = self.next()
        if token.kind not in ("sign", "end") or token.text != sign:
            raise unexpected_token_error(token, f"'{sign}'")
        return token

    def whole(self) -> Node:
        """The expression, up to the end of the text."""
        node = self.expression()
        token = self.next()
        if token.kind != "end":
            raise CelError(f"Syntax error: extraneous input '{token.text}' expecting <EOF>", token.at)
        return node

    def expression(self) -> Node:
        """An expression with the weakest operator: a ? b : c."""
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise depth_error(self.tokens[self.place].at)
        node = self.binary(1)
        if self.sees("?"):
            at = self.next().at
            if_true = self.binary(1)
            self.take(":")
            node = Node("call", at, "_?_:_", (node, if_true, self.expression()))
        self.depth -= 1
        return node

    def binary(self, precedence: int) -> Node:
        """Operands with operators of at least this strength."""
        left = self.unary()
        while True:
            token = self.tokens[self.place]
            token_precedence = OPERATORS.get(token.text, 0) if token.kind == "sign" else 0
            if token_precedence < precedence:
                return left
            self.place += 1
            name = "@in" if token.text == "in" else f"_{token.text}_"
            left = Node("call", token.at, name, (left, self.binary(token_precedence + 1)))

    def unary(self) -> Node:
        """An operand with the signs before it."""
        signs = []
        while self.sees("!", "-"):
            signs.append(self.next())
        node = self.member()
        for sign in reversed(signs):
            is_number = node.kind == "literal" and type(node.value) in (int, float)
            if sign.text == "-" and is_number:
                node = node._replace(value=-node.value, at=sign.at)
            else:
                node = Node("call", sign.at, f"{sign.text}_", (node,))
        return node

    def member(self) -> Node:
        """An operand with its fields, items and methods."""
        node = self.primary()
        while True:
            if self.sees("[", "[?"):
                token = self.next()
                key = self.expression()
                self.take("]")
                node = Node("call", token.at, "_[_]" if token.text == "[" else "_[?_]", (node, key))
            elif self.sees(".", ".?"):
                token = self.next()
                name = self.name(is_field=True)
                if token.text == ".?":
                    node = Node("optional-select", token.at, name.text, (node,))
                elif self.sees("("):
                    node = self.method(node, name.text)
                else:
                    node = Node("select", token.at, name.text, (node,))
            elif self.sees("{") and (type_name := dotted_name(node)):
                node = Node("object", self.next().at, type_name, self.fields())
            else:
                return node

    def name(self, is_field: bool = False) -> Token:
        """An identifier. The name of a field may be a reserved word or stand in backquotes."""
        token = self.next()
        if token.kind != "name" and not (is_field and token.text == "in"):
            raise unexpected_token_error(token, "IDENTIFIER")
        if not is_field and RESERVED.fullmatch(token.text):
            raise CelError(f"Syntax error: reserved identifier: {token.text}", token.at)
        return token._replace(text=token.text.strip("`"))

    def primary(self) -> Node:
        """A literal, a name, a function, a list, a map, or an expression in parentheses."""
        token = self.next()
        if token.kind == "literal":
            if token.value == 2**63 and type(token.value) is int and self.tokens[self.place - 2].text != "-":
                raise CelError("invalid int literal", token.at)
            return Node("literal", token.at, token.value)
        if token.kind == "name":
            self.place -= 1
            name = self.name()
            if not self.sees("("):
                return Node("name", name.at, name.text)
            at, parts = self.tokens[self.place].at, self.arguments()
            if name.text == "has":
                if len(parts) != 1 or parts[0].kind != "select":
                    raise CelError("invalid argument to has() macro", at)
                return parts[0]._replace(kind="has", at=at)
            return Node("call", at, name.text, parts)
        if token.kind == "sign" and token.text == "(":
            node = self.expression()
            self.take(")")
            return node
        if token.kind == "sign" and token.text == "[":
            return Node("list", token.at, None, self.several("]"))
        if token.kind == "sign" and token.text == "{":
            return Node("map", token.at, None, self.several("}", pairs=True))
        raise unexpected_token_error(token, "an expression")

    def method(self, target: Node, name: str) -> Node:
        """A method, a macro, or a function whose name has a dot."""
        at, parts = self.tokens[self.place].at, self.arguments()
        for variables, bodies in MACROS.get(name, ()):
            if len(parts) == variables + bodies:
                if any(part.kind != "name" for part in parts[:variables]):
                    raise CelError("argument must be a simple name", parts[0].at)
                value = name, *(part.value for part in parts[:variables])
                return Node("each", at, value, (target, *parts[variables:]))
        return Node("method", at, name, (target, *parts))

    def fields(self) -> tuple[Node, ...]:
        """The fields of an object, up to its closing brace."""
        nodes: list[Node] = []
        while not self.sees("}"):
            kind = "optional" if self.sees("?") and self.next() else "literal"
            name = self.name(is_field=True)
            self.take(":")
            nodes += [Node(kind, name.at, name.text), self.expression()]
            if not self.sees(","):
                break
            self.next()
        self.take("}")
        return tuple(nodes)

    def arguments(self) -> tuple[Node, ...]:
        """The arguments of a function, in parentheses."""
        self.take("(")
        return self.several(")")

    def several(self, end: str, pairs: bool = False) -> tuple[Node, ...]:
        """Expressions with commas between them, or pairs of them with colons."""
        nodes: list[Node] = []
        while not self.sees(end):
            nodes.append(self.expression())
            if pairs:
                self.take(":")
                nodes.append(self.expression())
            if not self.sees(","):
                break
            self.next()
        self.take(end)
        return tuple(nodes)


def dotted_name(node: Node) -> str:
    """The name of a type, such as `Object.spec`, or "" if the node is something else."""
    if node.kind == "select":
        return f"{owner}.{node.value}" if (owner := dotted_name(node.parts[0])) else ""
    return node.value if node.kind == "name" else ""


def unexpected_token_error(token: Token, wanted: str) -> CelError:
    return CelError(f"Syntax error: mismatched input '{token.text}' expecting {wanted}", token.at)


def depth_error(at: int) -> CelError:
    return CelError(f"max recursion depth exceeded: {DEPTH_MAX}", at)


def build_expression(text: str) -> Expression:
    """Parse an expression. Raises CelError, also if its tree is too deep for recursion, as for a sum of 1,000
    terms."""
    root = Parser(text).whole()
    stack, size, names = [(root, 1)], 0, []
    while stack:
        node, height = stack.pop()
        if height > HEIGHT_MAX:
            raise depth_error(node.at)
        size += 1
        if node.kind == "name":
            names.append(node.value)
        stack += [(part, height + 1) for part in node.parts]
    return Expression(root, size, frozenset(names))


build_expression_cached = lru_cache(maxsize=512)(build_expression)


def parse_expression(text: str) -> Expression:
    """Parse an expression, and pay for it even if it is in the cache. Raises CelError, TooExpensive."""
    if len(text) > LENGTH_MAX:
        raise CelError(f"expression code point size exceeds limit: size: {len(text)}, limit {LENGTH_MAX}")
    charge(NODE_COST + len(text) // 3 + 3 * min(text.count("("), TOKENS_MAX))  # parentheses make no nodes
    try:
        expression = (
            build_expression_cached(text) if len(text) <= CACHED_LENGTH_MAX else build_expression(text)
        )
    except CelError:
        charge(NODE_COST * min(len(text), TOKENS_MAX) // 2)
        raise
    charge(NODE_COST * expression.size)
    return expression
