"""awk. User-defined functions, `getline`, `system` and redirections end with an error that says that they are
not simulated.

Source: POSIX.1-2017, awk.
"""

import math
import operator
import re
from collections.abc import Callable
from dataclasses import dataclass, field

from ...kernel.cost import charge, charge_bytes
from ..call import Call
from ..dialects import BUSYBOX, Dialect
from ..escapes import unescape
from ..options import Programs
from ..patterns import Pattern, compile_regex, search
from ..task import TEXT_BYTES
from .awk_parser import LVALUES, AwkFault, Node, Parser, Rule
from .lines import LastResult, map_lines, saved_state
from .sed import expand_controls, substitute

TEXT_MAX = 65_536  # characters of one value, and of what is printed for one line
STORED_MAX = 1_048_576  # bytes of all variables
FIELDS_MAX = 10_000
NUMBER = re.compile(r"\s*+[-+]?(?:\d{1,40}(?:\.\d{0,40})?|\.\d{1,40})(?:[eE][-+]?\d{1,3})?", re.ASCII)
FORMAT = re.compile(r"%([-+ 0#]{0,5}\d{0,3}(?:\.\d{1,3})?)([cdiouxXeEfgGs%])", re.ASCII)
WHOLE_LINE: Node = ("field", ("number", 0.0))
ARITHMETIC: dict[str, Callable[[float, float], float]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "/": operator.truediv, "%": math.fmod,
    "^": math.pow,
}  # fmt: skip
COMPARISONS = {
    "<": operator.lt, "<=": operator.le, "==": operator.eq, "!=": operator.ne, ">": operator.gt,
    ">=": operator.ge,
}  # fmt: skip
MAWK = Dialect(
    "awk: not an option: {word}", no_value="awk: option {option} lacks argument", status=2, in_busybox=BUSYBOX
)
AWK = Programs()


class Input(str):
    """A text from outside the program. It is compared as a number if it looks like one."""


class Unset(str):
    """The value of a new variable, which is both 0 and the empty text."""


Value = float | str


class Jump(Exception):
    """`next`, `exit`, `break` or `continue`."""

    def __init__(self, keyword: str) -> None:
        super().__init__(keyword)
        self.keyword = keyword


@dataclass(slots=True)
class State:
    """What a program remembers between lines. `arrays[""]` has the plain variables. `fields[0]` is the line.
    `ranges`: the numbers of the rules whose range is open. `status`: that of `exit`. `size`: in bytes."""

    arrays: dict[str, dict[str, Value]] = field(default_factory=dict)
    fields: list[str] = field(default_factory=lambda: [""])
    ranges: dict[int, None] = field(default_factory=dict)
    heading: str = ""  # what BEGIN printed
    status: int | None = None
    size: int = 0


@AWK.register("awk", "-F= -f= -v=", lacks="-EeW", dialect=MAWK, until_operand=True)
def awk(call: Call) -> int:
    """awk"""
    options, words = call.options, call.operands
    settings = [
        f"FS={options.get('F', ' ')}",
        "OFS= ",
        "ORS=\n",
        "NR=0",
        "SUBSEP=\x1c",
        *options.getlist("v"),
    ]
    program = call.files.read(call.path(options["f"])) if "f" in options else None
    if program is None and not words:
        return call.print_error("usage: awk [-F fs] [-v name=value] 'program' [file...]", 2)
    try:
        rules = Parser(words.pop(0) if program is None else program).rules()
        return Interpreter(rules, saved_state(call) or State()).run(call, settings, words)
    except AwkFault as fault:
        return call.print_error(str(fault), 2)


def number_of(value: Value) -> float:
    """Return a number, or the one with which a text begins."""
    if not isinstance(value, str):
        return value
    match = NUMBER.match(value[:100])
    return float(match[0]) if match else 0.0


def integer_of(value: Value) -> int:
    number = number_of(value)
    return int(number) if math.isfinite(number) else 0


def text_of(value: Value) -> str:
    if isinstance(value, str):
        return value
    return str(int(value)) if abs(value) < 1e18 and value == int(value) else f"{value:.6g}"


def is_number(value: Value) -> bool:
    if isinstance(value, Input):
        return len(value) < 100 and NUMBER.fullmatch(value.rstrip()) is not None
    return isinstance(value, float | Unset)


def is_true(value: Value) -> bool:
    return bool(number_of(value) if is_number(value) else value)


def concatenate(texts: list[str], separator: str = "") -> str:
    """Join texts. Raises AwkFault if the result would be too long."""
    length = sum(map(len, texts)) + len(separator) * len(texts)
    if length > TEXT_MAX:
        raise AwkFault("out of memory")
    charge_bytes(length)
    return separator.join(texts)


def sprintf(template: str, values: list[Value]) -> str:
    """Return the result of sprintf."""
    parts: list[str] = []
    at, unused = 0, values[::-1]
    charge(5 * template.count("%"))
    for directive in FORMAT.finditer(template):
        flags, kind = directive.groups()
        value = unused.pop() if unused and kind != "%" else ""
        if kind in "s%":
            text = "%" if kind == "%" else f"%{flags}s" % text_of(value)
        elif kind == "c":
            text = value[:1] if isinstance(value, str) else chr(integer_of(value) % 256)
        else:
            text = directive[0] % (integer_of(value) if kind in "diouxX" else number_of(value))
        charge_bytes(len(text))
        parts += (template[at : directive.start()], text)
        at = directive.end()
    return concatenate([*parts, template[at:]])


class Interpreter:
    """Runs the rules of a program."""

    def __init__(self, rules: list[Rule], state: State) -> None:
        self.rules = rules
        self.state = state
        self.variables = state.arrays.setdefault("", {})
        self.patterns: dict[str, Pattern] = {}
        self.output = ""

    def run(self, call: Call, settings: list[str], names: list[str]) -> int:
        """Run the program for the named inputs. Raises AwkFault and Unfinished."""
        state = self.state
        if not self.variables:
            for name, _, value in (setting.partition("=") for setting in settings):
                self.store("", name, Input(unescape(value)))
            if any("ENVIRON" in word for word in call.arguments):
                for name, value in call.task.environment().items():
                    self.store("ENVIRON", name, Input(value))
            state.heading = self.apply("BEGIN")
        results: list[str | None] = []
        if state.status is None and any(rule.first != "BEGIN" for rule in self.rules) or saved_state(call):
            results = [
                result for *_, part in map_lines(call, names, self.read, state=state).files for result in part
            ]
        call.print(state.heading + "".join(filter(None, results)) + self.apply("END"))
        return state.status or 0

    def read(self, line: str, number: int, _: int) -> str:
        """Return what the rules print for a line."""
        if self.state.status is not None:
            return LastResult()
        self.variables.update(NR=number_of(self.variables["NR"]) + 1, FNR=float(number))
        self.set_field(0, line)
        return self.apply(None)

    def apply(self, stage: str | None) -> str:
        """Run the rules for BEGIN or END, or else those for the present line. Returns what they print."""
        self.output = ""
        try:
            for number, rule in enumerate(self.rules):
                charge(1)
                if rule.first == stage if stage else self.is_chosen(number, rule):
                    self.evaluate(rule.action)
        except Jump as jump:
            if jump.keyword not in ("next", "exit"):
                raise AwkFault(f"{jump.keyword} outside a loop") from None
        return self.output

    def is_chosen(self, number: int, rule: Rule) -> bool:
        """Return whether a rule applies to the present line."""
        if rule.first is None or isinstance(rule.first, str):
            return rule.first is None
        if number not in self.state.ranges and not self.holds(rule.first):
            return False
        self.state.ranges[number] = None
        if rule.last is None or self.holds(rule.last):
            del self.state.ranges[number]
        return True

    # Variables and fields

    def store(self, array: str, key: str, value: Value) -> None:
        """Set an element of an array, or a plain variable if `array` is empty."""
        elements = self.state.arrays.setdefault(array, {})
        before = len(text_of(elements[key])) if key in elements else -TEXT_BYTES - len(key)
        self.state.size += len(text_of(value)) - before
        if self.state.size > STORED_MAX:
            raise AwkFault("out of memory")
        elements[key] = value

    def delete(self, array: str, key: str | None = None) -> None:
        """Remove an element of an array, or all of them."""
        elements = self.state.arrays.get(array, {})
        for index in list(elements) if key is None else [key]:
            charge(1)
            if index in elements:
                self.state.size -= TEXT_BYTES + len(index) + len(text_of(elements.pop(index)))

    def locate(self, place: Node) -> tuple[str, str] | int:
        """Return the array and key of a variable or element, or the number of a field."""
        if place[0] not in LVALUES:
            raise AwkFault("a variable is needed here")
        if place[0] != "field":
            return ("", place[1]) if place[0] == "variable" else (place[1], self.text(place[2]))
        number = integer_of(self.evaluate(place[1]))
        if not 0 <= number <= FIELDS_MAX:
            raise AwkFault(f"there is no field {number}")
        return number

    def get(self, place: tuple[str, str] | int) -> Value:
        fields = self.state.fields
        if isinstance(place, int):
            text = fields[place] if place < len(fields) else ""
            charge_bytes(len(text))
            return Input(text)
        if place == ("", "NF"):
            return float(len(fields) - 1)
        if place[1] not in self.state.arrays.get(place[0], ()):
            self.store(*place, Unset())
        return self.state.arrays[place[0]][place[1]]

    def put(self, place: tuple[str, str] | int, value: Value) -> Value:
        if isinstance(place, int):
            self.set_field(place, text_of(value))
        elif place == ("", "NF"):
            self.set_fields(min(max(integer_of(value), 0), FIELDS_MAX), self.state.fields[1:])
        else:
            self.store(*place, value)
        return value

    def set_field(self, number: int, text: str) -> None:
        if not number:
            self.state.fields = [text, *self.split(text, text_of(self.variables["FS"]))]
            return
        fields = self.state.fields[1:]
        fields += [""] * (number - len(fields))
        fields[number - 1] = text
        self.set_fields(len(fields), fields)

    def set_fields(self, count: int, fields: list[str]) -> None:
        """Make the line anew from this many fields."""
        charge(count // 5)
        fields = fields[:count] + [""] * (count - len(fields))
        self.state.fields = [concatenate(fields, text_of(self.variables["OFS"])), *fields]

    def split(self, text: str, separator: str) -> list[str]:
        """Split at blanks, at one character, or at a regular expression."""
        charge(1 + len(text) // 50)
        if len(separator) > 1:
            parts, at = [], 0
            while (spans := search(self.pattern(separator), text, at)) and spans[1] > spans[0]:
                charge(1)
                parts.append(text[at : spans[0]])
                at = spans[1]
            parts.append(text[at:])
        else:
            parts = text.split(None if separator == " " else separator) if separator else list(text)
        charge(len(parts) // 2)
        return parts if text else []

    # Evaluation

    def text(self, node: Node) -> str:
        return text_of(self.evaluate(node))

    def holds(self, node: Node) -> bool:
        return is_true(self.evaluate(node))

    def pattern(self, source: str) -> Pattern:
        if source not in self.patterns:
            self.patterns[source] = compile_regex(expand_controls(source))
        return self.patterns[source]

    def source(self, node: Node) -> str:
        """Return a regular expression, which is written between slashes or is the value of the node."""
        return node[1] if node[0] == "pattern" else self.text(node)

    def evaluate(self, node: Node) -> Value:
        """Return the value of an expression, or execute a statement."""
        charge(2)
        match node:
            case ("number" | "text", value):
                return value
            case ("variable" | "element" | "field", *_):
                return self.get(self.locate(node))
            case ("pattern", source):
                return float(search(self.pattern(source), self.state.fields[0]) is not None)
            case ("join" | "list" as kind, parts):
                separator = text_of(self.variables["SUBSEP"]) if kind == "list" else ""
                return concatenate([self.text(part) for part in parts], separator)
            case ("unary", "!", operand):
                return float(not self.holds(operand))
            case ("unary", sign, operand):
                return calculate(sign, 0.0, self.evaluate(operand))
            case ("binary", sign, left, right):
                return self.combine(sign, left, right)
            case ("in", key, array):
                return float(self.text(key) in self.state.arrays.get(array, ()))
            case ("assign", sign, target, source):
                value, place = self.evaluate(source), self.locate(target)
                return self.put(place, calculate(sign, self.get(place), value) if sign else value)
            case ("count", sign, target):
                before = number_of(self.get(place := self.locate(target)))
                self.put(place, calculate(sign, before, 1.0))
                return before
            case ("if", condition, chosen, other):
                return self.evaluate(chosen if self.holds(condition) else other)
            case ("call", name, arguments):
                return self.function(name, arguments)
        self.execute(node)
        return 0.0

    def combine(self, sign: str, left: Node, right: Node) -> Value:
        if sign in ("&&", "||"):
            first = self.holds(left)
            return float(first if first == (sign == "||") else self.holds(right))
        if sign in ("~", "!~"):
            return float(
                (search(self.pattern(self.source(right)), self.text(left)) is None) == (sign == "!~")
            )
        left_value, right_value = self.evaluate(left), self.evaluate(right)
        if sign in ARITHMETIC:
            return calculate(sign, left_value, right_value)
        convert = number_of if is_number(left_value) and is_number(right_value) else text_of
        return float(COMPARISONS[sign](convert(left_value), convert(right_value)))

    def execute(self, node: Node) -> None:
        """Execute a statement that is no expression."""
        match node:
            case ("block", statements):
                for statement in statements:
                    self.evaluate(statement)
            case ("print", items):
                separator, end = (text_of(self.variables[name]) for name in ("OFS", "ORS"))
                self.print(concatenate([self.text(item) for item in items or [WHOLE_LINE]], separator) + end)
            case ("printf", items):
                self.print(text_of(self.function("sprintf", items or [WHOLE_LINE])))
            case ("loop", condition, step, body):
                while self.holds(condition) and self.repeat(body):
                    self.evaluate(step)
            case ("each", variable, array, body):
                keys = list(self.state.arrays.get(array, ()))
                charge(len(keys) // 10)
                for key in keys:
                    self.put(self.locate(variable), Input(key))
                    if not self.repeat(body):
                        break
            case ("delete", ("variable", array)):
                self.delete(array)
            case ("delete", ("element", array, key)):
                self.delete(array, self.text(key))
            case ("exit", status):
                self.state.status = integer_of(self.evaluate(status))
                raise Jump("exit")
            case (keyword,):
                raise Jump(keyword)

    def repeat(self, body: Node) -> bool:
        """Run the body of a loop once. Returns whether the loop goes on."""
        try:
            self.evaluate(body)
        except Jump as jump:
            if jump.keyword not in ("break", "continue"):
                raise
            return jump.keyword == "continue"
        return True

    def print(self, text: str) -> None:
        charge(2 + len(text) // 100 + len(self.output) // 5_000)
        self.output = (self.output + text)[:TEXT_MAX]

    def function(self, name: str, arguments: list[Node]) -> Value:
        """Call a built-in function."""
        first, *rest = arguments or [WHOLE_LINE]
        if name in ("sub", "gsub"):
            pattern, place = self.pattern(self.source(first)), self.locate((*rest, WHOLE_LINE)[1])
            text, count = substitute(text_of(self.get(place)), pattern, self.text(rest[0]), 1, name == "gsub")
            if count:
                self.put(place, text)
            return float(count)
        if name == "length" and first[0] == "variable" and first[1] in self.state.arrays:
            return float(len(self.state.arrays[first[1]]))
        value = self.evaluate(first)
        text = text_of(value)
        charge(2 + len(text) // 100)
        match name:
            case "length":
                return float(len(text))
            case "int":
                return float(integer_of(value))
            case "tolower" | "toupper":
                return text.lower() if name == "tolower" else text.upper()
            case "index":
                return float(text.find(self.text(rest[0])) + 1)
            case "substr":
                start, *length = (integer_of(self.evaluate(argument)) for argument in rest)
                return text[max(start - 1, 0) : max(start - 1 + length[0], 0) if length else None]
            case "match":
                spans = search(self.pattern(self.source(rest[0])), text) or {0: -1, 1: -2}
                self.store("", "RLENGTH", float(spans[1] - spans[0]))
                return self.put(("", "RSTART"), float(spans[0] + 1))
            case "split":
                if rest[0][0] != "variable":
                    raise AwkFault("split needs an array")
                parts = self.split(text, self.source((*rest, ("variable", "FS"))[1]))
                self.delete(rest[0][1])
                for number, part in enumerate(parts, 1):
                    charge(2)
                    self.store(rest[0][1], str(number), Input(part))
                return float(len(parts))
        return sprintf(text, [self.evaluate(argument) for argument in rest])


def calculate(sign: str, left: Value, right: Value) -> float:
    """Return the result of an arithmetic operator."""
    try:
        return ARITHMETIC[sign](number_of(left), number_of(right))
    except (ArithmeticError, ValueError):
        raise AwkFault("division by zero" if sign in "/%" else "the result is out of range") from None
