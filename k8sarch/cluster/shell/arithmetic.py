"""Evaluates `$((…))` with 64-bit integers.

Source: POSIX.1-2017, Shell Command Language, 2.6.4.
"""

import re

from ..kernel.cost import charge, charge_bytes

TOKEN = re.compile(
    r"\s*(?:(0[xX][0-9a-fA-F]+|\d+)|([A-Za-z_]\w*)"
    r"|(\*\*|<<=|>>=|<<|>>|<=|>=|==|!=|&&|\|\||\+\+|--|[-+*/%&|^]=|[-+*/%<>=!~&^|?:(),]))"
)
PRECEDENCE = {
    ",": 0, "?": 2, "||": 3, "&&": 4, "|": 5, "^": 6, "&": 7, "==": 8, "!=": 8, "<": 9, ">": 9, "<=": 9,
    ">=": 9, "<<": 10, ">>": 10, "+": 11, "-": 11, "*": 12, "/": 12, "%": 12, "**": 14,
}  # fmt: skip
UNARY = 13
DEPTH_MAX = 40
EXPRESSION_MAX = 2_000


class ArithmeticFault(ValueError):
    """The expression is invalid."""


def wrap_int64(number: int) -> int:
    """Wrap a number to 64 bits."""
    return (number + 2**63) % 2**64 - 2**63


def evaluate(text: str, variables: dict[str, str]) -> int:
    """Return the value. Assignments change `variables`. Raises ArithmeticFault."""
    tokens, at = [], 0
    text = text.strip()[:EXPRESSION_MAX].rstrip()
    while at < len(text):
        charge(4)
        match = TOKEN.match(text, at)
        if not match:
            raise ArithmeticFault("arithmetic syntax error")
        tokens.append(match[0].strip())
        at = match.end()
    if not tokens:
        return 0
    reader = Evaluator(tokens, variables)
    value = reader.expression(0)
    if reader.at < len(tokens):
        raise ArithmeticFault("arithmetic syntax error")
    return value


class Evaluator:
    """Reads `tokens` from the position `at`, and evaluates while it reads."""

    def __init__(self, tokens: list[str], variables: dict[str, str]) -> None:
        self.tokens = tokens
        self.variables = variables
        self.at = 0
        self.depth = 0
        self.is_skipping = False  # within an operand of &&, || or ?: that is read, but not evaluated

    def next(self) -> str:
        """Return the next token without reading it; empty at the end."""
        return self.tokens[self.at] if self.at < len(self.tokens) else ""

    def value_of(self, name: str) -> int:
        """Return a variable as a number."""
        text = "" if self.is_skipping else self.variables.get(name, "")
        charge_bytes(4 * len(text))
        text = text.strip()
        match = re.fullmatch(r"([-+]?)(0[xX][0-9a-fA-F]+|\d{1,30})", text)
        if not match:
            if text:
                raise ArithmeticFault("arithmetic syntax error")
            return 0
        return wrap_int64(int(match[1] + "1") * number(match[2]))

    def expression(self, least: int) -> int:
        """Read an expression with operators of at least the precedence `least`."""
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise ArithmeticFault("expression recursion level exceeded")
        left = self.operand()
        while (operator := self.next()) in PRECEDENCE and PRECEDENCE[operator] >= least:
            self.at += 1
            if operator == "?":
                first = self.conditional(1, bool(left))
                if self.next() != ":":
                    raise ArithmeticFault("arithmetic syntax error")
                self.at += 1
                second = self.conditional(2, not left)
                left = first if left else second
            else:
                is_needed = operator != ("||" if left else "&&")
                right = self.conditional(PRECEDENCE[operator] + (operator != "**"), is_needed)
                left = self.combine(operator, left, right)
        self.depth -= 1
        return left

    def conditional(self, least: int, is_needed: bool) -> int:
        """Read an expression. If its value is not needed, it assigns nothing and cannot fail."""
        was_skipping, self.is_skipping = self.is_skipping, self.is_skipping or not is_needed
        value = self.expression(least)
        self.is_skipping = was_skipping
        return value

    def combine(self, operator: str, left: int, right: int) -> int:
        """Return the result of a binary operator, unless it is skipped."""
        return 0 if self.is_skipping else wrap_int64(combine(operator, left, right))

    def operand(self) -> int:
        """Read a number, a variable, an assignment, a group, or a unary operator."""
        token = self.next()
        self.at += 1
        if token in ("++", "--") and re.match(r"[A-Za-z_]", self.next()):
            name = self.next()
            self.at += 1
            return self.assign(name, self.value_of(name) + (1 if token == "++" else -1))
        if token in ("-", "+", "!", "~"):
            value = self.expression(UNARY)
            return {"-": -value, "+": value, "!": int(not value), "~": ~value}[token]
        if token == "(":
            value = self.expression(0)
            if self.next() != ")":
                raise ArithmeticFault("arithmetic syntax error")
            self.at += 1
            return value
        if re.match(r"[A-Za-z_]", token):
            return self.variable(token)
        if not re.match(r"\d", token):
            raise ArithmeticFault("arithmetic syntax error")
        return wrap_int64(number(token))

    def variable(self, name: str) -> int:
        """Read a variable that may be followed by an assignment, ++ or --."""
        operator = self.next()
        if operator in ("++", "--"):
            self.at += 1
            value = self.value_of(name)
            self.assign(name, value + (1 if operator == "++" else -1))
            return value
        if operator.endswith("=") and operator not in PRECEDENCE:
            self.at += 1
            value = self.expression(1)
            if operator != "=":
                value = self.combine(operator[:-1], self.value_of(name), value)
            return self.assign(name, value)
        return self.value_of(name)

    def assign(self, name: str, value: int) -> int:
        """Set a variable and return its value."""
        value = wrap_int64(value)
        if not self.is_skipping:
            self.variables[name] = str(value)
        return value


def number(text: str) -> int:
    """Return a literal: decimal, hexadecimal, or octal with a leading zero."""
    if text[:2].lower() == "0x":
        return int(text, 16)
    if text.startswith("0") and re.fullmatch(r"[0-7]+", text):
        return int(text, 8)
    return int(text[:30])


def combine(operator: str, left: int, right: int) -> int:
    """Return the result of a binary operator."""
    if operator in ("/", "%"):
        if not right:
            raise ArithmeticFault("divide by zero")
        quotient = abs(left) // abs(right) * (1 if (left < 0) == (right < 0) else -1)
        return quotient if operator == "/" else left - quotient * right
    if operator == "**":
        if right < 0:
            raise ArithmeticFault("exponent less than 0")
        return pow(left, right, 2**64)
    results = {
        "+": left + right, "-": left - right, "*": left * right, "<<": left << (right & 63),
        ">>": left >> (right & 63), "<": left < right, ">": left > right, "<=": left <= right,
        ">=": left >= right, "==": left == right, "!=": left != right, "&": left & right, "^": left ^ right,
        "|": left | right, "&&": bool(left) and bool(right), "||": bool(left) or bool(right), ",": right,
    }  # fmt: skip
    return int(results[operator])
