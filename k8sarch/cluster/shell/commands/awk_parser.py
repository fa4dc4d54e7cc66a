"""Parses the programs of awk into trees. A node is a tuple that begins with its kind.

Source: POSIX.1-2017, awk (Grammar, and the table of precedence).
"""

import re
from typing import Any, NamedTuple

from ...kernel.cost import charge
from ..escapes import unescape

Node = tuple[Any, ...]

DEPTH_MAX = 40
BLANK = re.compile(r"(?:[ \t\r]++|\\\n|#[^\n]*+)*+")
TOKEN = re.compile(
    r'"(?:[^"\\\n]|\\.)*+"|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|[A-Za-z_]\w*'
    r"|[-+*/%^!<>=]=|&&|\|\||\+\+|--|!~|>>|.|",
    re.DOTALL | re.ASCII,
)
PATTERN = re.compile(r"/((?:[^/\\\n]|\\.)*+)/")
NAME = re.compile(r"[A-Za-z_]\w*", re.ASCII)
CONCATENATION, UNARY, FIELD = 8, 11, 14
PRECEDENCE = {
    "?": 2, "||": 3, "&&": 4, "in": 5, "~": 6, "!~": 6, "<": 7, "<=": 7, "==": 7, "!=": 7, ">": 7, ">=": 7,
    "+": 9, "-": 9, "*": 10, "/": 10, "%": 10, "^": 12,
}  # fmt: skip
ASSIGNMENTS = ("=", "+=", "-=", "*=", "/=", "%=", "^=")
FUNCTIONS = {  # name → the least and the most arguments
    "length": (0, 1), "substr": (2, 3), "index": (2, 2), "split": (2, 3), "sub": (2, 3), "gsub": (2, 3),
    "match": (2, 2), "sprintf": (1, 100), "tolower": (1, 1), "toupper": (1, 1), "int": (1, 1),
}  # fmt: skip
KEYWORDS = (
    "if",
    "else",
    "while",
    "for",
    "in",
    "print",
    "printf",
    "next",
    "exit",
    "break",
    "continue",
    "delete",
)
NOT_SIMULATED = ("function", "getline", "do", "nextfile", "|", ">>")
LVALUES = ("variable", "element", "field")  # the nodes to which a value can be assigned


class AwkFault(ValueError):
    """The program is invalid, or cannot go on."""


class Rule(NamedTuple):
    """`first`: BEGIN, END, a condition, or None for every line. `last`: the condition that ends a range."""

    first: str | Node | None
    last: Node | None
    action: Node


class Parser:
    """Reads a program. `token` is the next token, which begins at `at`."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.token = ""
        self.at = self.depth = 0
        self.take()

    def take(self) -> str:
        """Return the next token, and go past it."""
        charge(2)
        token = self.token
        blank = BLANK.match(self.text, self.at + len(token))
        self.at = blank.end() if blank else self.at
        match = TOKEN.match(self.text, self.at)
        self.token = match[0] if match else ""
        return token

    def sees(self, token: str) -> bool:
        """Go past a token if it is next."""
        return self.token == token and bool(self.take())

    def skip(self, *tokens: str) -> None:
        while self.token in tokens:
            self.take()

    def expect(self, token: str) -> None:
        if not self.sees(token):
            raise self.unexpected()

    def unexpected(self) -> AwkFault:
        if self.token in NOT_SIMULATED:
            return AwkFault(f"{self.token} is not simulated")
        return AwkFault(f"syntax error at or near {self.token.strip()[:40] or 'the end of the line'}")

    def descend(self) -> None:
        """Count one more level of the tree, which is evaluated recursively."""
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise AwkFault("the program is nested too deeply")

    def rules(self) -> list[Rule]:
        """Read the whole program."""
        rules = []
        self.skip("\n", ";")
        while self.token:
            first: str | Node | None = None
            if self.token != "{":
                first = self.take() if self.token in ("BEGIN", "END") else self.expression()
            last = self.expression() if self.sees(",") else None
            rules.append(Rule(first, last, self.statement() if self.token == "{" else ("print", ())))
            self.skip("\n", ";")
        return rules

    # Statements

    def statement(self) -> Node:
        self.descend()
        self.skip("\n")
        node = self.block() if self.sees("{") else self.compound() or self.simple()
        self.depth -= 1
        return node

    def block(self) -> Node:
        statements = []
        self.skip("\n", ";")
        while not self.sees("}"):
            statements.append(self.statement())
            self.skip("\n", ";")
        return "block", statements

    def compound(self) -> Node | None:
        """Read a condition or a loop if one is next."""
        if self.token not in ("if", "while", "for"):
            return None
        keyword = self.take()
        self.expect("(")
        first = self.optional(";")
        if keyword == "for" and self.sees(";"):
            condition = self.optional(";")
            self.expect(";")
            step = self.optional(")")
            self.expect(")")
            return "block", [first, ("loop", condition, step, self.statement())]
        self.expect(")")
        body = self.statement()
        if keyword == "while":
            return "loop", first, ("number", 1.0), body
        if keyword == "for":
            if first[0] != "in" or first[1][0] != "variable":
                raise self.unexpected()
            return "each", first[1], first[2], body
        self.skip("\n", ";")
        return "if", first, body, self.statement() if self.sees("else") else ("block", [])

    def optional(self, end: str) -> Node:
        """Read an expression, or take 1 if `end` is next."""
        return ("number", 1.0) if self.token == end else self.expression()

    def simple(self) -> Node:
        ends = (";", "\n", "}", "")
        node: Node
        if self.token in ("print", "printf"):
            keyword = self.take()
            items = [] if self.token in (*ends, ">") else self.expressions(is_printed=True)
            if self.token == ">":
                raise AwkFault("printing to a file is not simulated")
            node = keyword, items[0][1] if len(items) == 1 and items[0][0] == "list" else items
        elif self.token in ("next", "break", "continue"):
            node = (self.take(),)
        elif self.sees("exit"):
            node = "exit", ("number", 0.0) if self.token in ends else self.expression()
        elif self.sees("delete"):
            node = "delete", self.primary()
        else:
            node = ("block", []) if self.token == ";" else self.expression()
        if self.token not in ends:
            raise self.unexpected()
        return node

    # Expressions

    def expressions(self, is_printed: bool = False) -> list[Node]:
        items = [self.expression(0, is_printed)]
        while self.sees(","):
            self.skip("\n")
            items.append(self.expression(0, is_printed))
        return items

    def expression(self, least: int = 0, is_printed: bool = False) -> Node:
        """Read operators of at least this precedence. After `print`, the character > is no operator."""
        depth = self.depth
        self.descend()
        left = self.operand(least, is_printed)
        while not (is_printed and self.token == ">"):
            operator = self.token
            if least <= CONCATENATION and self.starts_operand():
                parts = [left]
                while self.starts_operand():
                    parts.append(self.expression(CONCATENATION + 1, is_printed))
                left = "join", parts
                continue
            if PRECEDENCE.get(operator, -1) < least:
                break
            self.descend()
            self.take()
            self.skip("\n")
            if operator == "?":
                chosen = self.expression()
                self.expect(":")
                left = "if", left, chosen, self.expression(0, is_printed)
            elif operator == "in":
                left = "in", left, self.take()
            else:
                right = self.expression(PRECEDENCE[operator] + (operator != "^"), is_printed)
                left = "binary", operator, left, right
        self.depth = depth
        return left

    def starts_operand(self) -> bool:
        """Return whether the next token begins a value, which is then concatenated."""
        token = self.token
        return bool(token) and (token[0].isalnum() or token[0] in '_"$(.') and token not in KEYWORDS

    def operand(self, least: int, is_printed: bool) -> Node:
        """Read a value with its unary operators, or an assignment."""
        if self.token in ("-", "+", "!"):
            return "unary", self.take(), self.expression(UNARY, is_printed)
        if self.token in ("++", "--"):
            operator, place = self.take()[0], self.primary()
            if place[0] not in LVALUES:
                raise self.unexpected()
            return "assign", operator, place, ("number", 1.0)
        node = self.primary()
        if node[0] in LVALUES and least < FIELD:
            if self.token in ("++", "--"):
                return "count", self.take()[0], node
            if self.token in ASSIGNMENTS:
                return "assign", self.take()[:-1], node, self.expression(0, is_printed)
        return node

    def primary(self) -> Node:
        token = self.token
        if token[:1] == "/" and (match := PATTERN.match(self.text, self.at)):
            self.token = match[0]
            return "pattern", self.take()[1:-1]
        if token[:1] == '"' and len(token) > 1:
            return "text", unescape(self.take()[1:-1].replace('\\"', '"'))
        if token.isascii() and token.lstrip(".")[:1].isdecimal():
            return "number", float(self.take()[:40].rstrip("eE+-"))
        if self.sees("$"):
            return "field", self.expression(FIELD)
        if self.sees("("):
            items = self.expressions()
            self.expect(")")
            return items[0] if len(items) == 1 else ("list", items)
        if not NAME.fullmatch(token) or token in (*KEYWORDS, *NOT_SIMULATED):
            raise self.unexpected()
        is_call = self.text.startswith("(", self.at + len(token))
        self.take()
        if token in FUNCTIONS:
            return self.call(token)
        if is_call:
            raise AwkFault(f"the function {token[:40]} is not simulated")
        if self.sees("["):
            keys = self.expressions()
            self.expect("]")
            return "element", token, ("list", keys)
        return "variable", token

    def call(self, name: str) -> Node:
        arguments = []
        if self.sees("(") and not self.sees(")"):
            arguments = self.expressions()
            self.expect(")")
        least, most = FUNCTIONS[name]
        if not least <= len(arguments) <= most:
            raise AwkFault(f"wrong number of arguments in call to {name}")
        return "call", name, arguments
