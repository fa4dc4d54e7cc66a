"""python: short scripts, as in manifests of Jobs.

An interpreter for a small part of the language runs one statement after the other. Nothing of the script runs
on the host. A script that uses other features is assumed to be a server.

Simplified: no functions, classes, exceptions or libraries besides os, sys, time and random.
"""

import ast
import builtins
import re
import warnings
from typing import Any

from ...kernel.clock import Duration
from ...kernel.cost import charge, charge_bytes, meter
from ...shell.call import MARK, Call, Outcome, Pause, Unfinished
from ...shell.commands.network import serve_on
from ...shell.credit import SPEED
from ...shell.dialects import Dialect
from ...shell.options import Programs
from .container import get_container
from .servers import serve

SCRIPT_MAX = 8_192
TEXT_MAX = 16_384
DEPTH_MAX = 40  # of statements, expressions and lists; a world with deeper ones could not be pickled
NUMBER_MAX = 2**64
NODE_COST = 3  # of a statement or an expression
ITEM_BYTES = 40
NODE_BYTES = 400
MODULES = ("os", "sys", "time", "random")
CPYTHON = Dialect(
    "unknown option {word}", "Unknown option: {option}", "Argument expected for the {option} option", status=2
)
PYTHON = Programs()


class Unknown(Exception):
    """The script uses a feature that is not simulated."""


class ScriptExit(Exception):
    """Ends the script with this exit status."""

    def __init__(self, status: int) -> None:
        super().__init__(status)
        self.status = status


class Block:
    """Statements that are being executed, and the `loop` whose body they are. `items`: what a `for` loop goes
    through. `rounds`: how many of them it has taken. `size`: their bytes."""

    def __init__(
        self, body: list[ast.stmt], loop: ast.While | ast.For | None = None, items: Any = ()
    ) -> None:
        self.body = body
        self.loop = loop
        self.items = items
        self.size = size_of(items)
        self.at = len(body) if loop else 0
        self.rounds = 0


class Script:
    """The state of a running script."""

    def __init__(self, text: str, arguments: list[str]) -> None:
        """Raises SyntaxError, and Unknown if the script is nested too deeply."""
        charge(4 * len(text))
        with warnings.catch_warnings(action="ignore"):  # they would go to the server's log
            tree = ast.parse(text)
        level: list[ast.AST] = [tree]
        self.code_size = 0
        for _ in range(DEPTH_MAX):
            self.code_size += NODE_BYTES * len(level)
            level = [child for node in level for child in ast.iter_child_nodes(node)]
        if level:
            raise Unknown
        self.arguments = arguments
        self.names: dict[str, Any] = {"__name__": "__main__"}
        self.sizes: dict[str, int] = {}  # name → the bytes of its value
        self.blocks = [Block(tree.body)]

    @property
    def size(self) -> int:
        """About how many bytes it holds."""
        return self.code_size + sum(self.sizes.values()) + sum(block.size for block in self.blocks)


class Interpreter:
    """Executes a script during one call of the command. `pause`: how long the script is to sleep."""

    def __init__(self, call: Call, script: Script) -> None:
        self.call = call
        self.script = script
        self.names = script.names
        self.pause: Duration = 0

    def run(self) -> Outcome:
        """Execute statements until the script ends or sleeps. Raises Unfinished after a turn."""
        blocks, limit = self.script.blocks, meter.spent + SPEED
        while blocks:
            if self.pause:
                return Pause(self.pause)
            if meter.spent > limit:
                raise Unfinished
            charge(NODE_COST)
            block = blocks[-1]
            if block.at < len(block.body):
                block.at += 1
                self.execute(block.body[block.at - 1])
            elif self.repeats(block):
                block.at = 0
            else:
                blocks.pop()
        return 0

    def repeats(self, block: Block) -> bool:
        """Begin the next round of a loop. Returns whether there is one."""
        match block.loop:
            case ast.While(test):
                return bool(self.value(test))
            case ast.For(ast.Name(name)) if block.rounds < len(block.items):
                self.assign(name, block.items[block.rounds])
                block.rounds += 1
                return True
        return False

    def assign(self, name: str, value: Any) -> None:
        self.script.sizes[name] = size_of(value)
        self.names[name] = value

    def execute(self, statement: ast.stmt) -> None:
        """Execute a simple statement, or begin a compound one."""
        blocks = self.script.blocks
        match statement:
            case ast.Import(names):
                if any(name.name not in MODULES for name in names):
                    raise Unknown
            case ast.Expr(value):
                self.value(value)
            case ast.Assign([ast.Name(name)], value):
                self.assign(name, self.value(value))
            case ast.AugAssign(ast.Name(name), operator, value):
                self.assign(name, apply_operator(operator, self.names.get(name, 0), self.value(value)))
            case ast.If(test, body, otherwise):
                blocks.append(Block(body if self.value(test) else otherwise))
            case ast.While(_, body):
                blocks.append(Block(body, statement))
            case ast.For(ast.Name(), items, body):
                blocks.append(Block(body, statement, self.value(items)))
            case ast.Break() | ast.Continue():
                while blocks[-1].loop is None and len(blocks) > 1:
                    blocks.pop()
                blocks[-1].at = len(blocks[-1].body)
                if isinstance(statement, ast.Break):
                    blocks.pop()
            case ast.Pass():
                pass
            case _:
                raise Unknown

    def print(self, text: str) -> None:
        """Print a text. A literal can contain a lone surrogate, which no other text may."""
        self.call.print(text.encode(errors="replace").decode())

    def value(self, node: ast.expr) -> Any:
        """Return the value of an expression."""
        charge(NODE_COST)
        match node:
            case ast.Constant(value) if isinstance(value, str | int | float | None):
                return limit_size(value)
            case ast.Name(name) if name in self.names:
                return self.names[name]
            case ast.BinOp(left, operator, right):
                return apply_operator(operator, self.value(left), self.value(right))
            case ast.UnaryOp(ast.Not(), operand):
                return not self.value(operand)
            case ast.UnaryOp(ast.USub(), operand):
                return -self.value(operand)
            case ast.BoolOp(operator, values):
                result = None
                for child in values:
                    result = self.value(child)
                    if bool(result) != isinstance(operator, ast.And):
                        break
                return result
            case ast.Compare(left, [operator], [right]):
                return compared(operator, self.value(left), self.value(right))
            case ast.IfExp(test, body, otherwise):
                return self.value(body if self.value(test) else otherwise)
            case ast.List(items) | ast.Tuple(items):
                return [self.value(item) for item in items]
            case ast.JoinedStr(parts):
                return "".join(text_of(self.value(part)) for part in parts)[:TEXT_MAX]
            case ast.FormattedValue(value, _, None):
                return self.value(value)
            case ast.Subscript(ast.Attribute(ast.Name("os"), "environ"), key):
                return self.call.task.environment()[self.value(key)]
            case ast.Subscript(value, key) if not isinstance(key, ast.Slice):
                return self.value(value)[self.value(key)]
            case ast.Attribute(ast.Name("sys"), "argv"):
                return self.script.arguments
            case ast.Call(function, arguments):
                return self.called(
                    name_of(function), function, [self.value(child) for child in arguments], node
                )
        raise Unknown

    def called(self, name: str, function: ast.expr, values: list[Any], node: ast.Call) -> Any:
        """Return the result of a function."""
        charge(NODE_COST + len(node.keywords))
        size_of(values)
        first = values[0] if values else None
        match name:
            case "print":
                end = next(
                    (self.value(keyword.value) for keyword in node.keywords if keyword.arg == "end"), "\n"
                )
                self.print(" ".join(map(text_of, values))[:TEXT_MAX] + text_of(end))
                return None
            case "exit" | "sys.exit" | "quit" | "os._exit":
                if isinstance(first, str):
                    self.print(first + "\n")
                raise ScriptExit(1 if isinstance(first, str) else int(first or 0) & 255)
            case "time.sleep":
                self.pause += int(min(max(float(first or 0), 0), 10**9) * 1_000_000)
                return None
            case "os.environ.get" | "os.getenv":
                return self.call.task.environment().get(first or "", values[1] if len(values) > 1 else None)
            case "random.randint":
                return first + self.call.host.random() % max(values[1] - first + 1, 1)
            case "random.random":
                return self.call.host.random() / 32_768
            case "range":
                return range(*values)
            case "time.time":
                return self.call.host.date(self.call.tasks.now).timestamp()
            case "str" if len(values) == 1:
                return text_of(first)
            case "int" | "str" | "float" | "len" | "bool" | "abs":
                return limit_size(getattr(builtins, name)(*values))
            case "sum" | "min" | "max" | "list":
                count = len(first) if isinstance(first, str | list | range) else 0
                charge(count // (2 if name == "list" else 15))
                if name == "sum" and isinstance(values[-1], list) and len(values) > 1:
                    charge(count * size_of(values) // 1_000)  # each addition copies the list
                return limit_size(getattr(builtins, name)(*values))
            case "sys.stdout.flush" | "random.seed":
                return None
        if isinstance(function, ast.Attribute) and function.attr in (
            "upper",
            "lower",
            "strip",
            "split",
            "startswith",
        ):
            target = self.value(function.value)
            if isinstance(target, str):
                charge(len(target) * (100 + len(first if isinstance(first, str) else "")) // 2_000)
                return limit_size(getattr(target, function.attr)(*values))
        raise Unknown


def name_of(function: ast.expr) -> str:
    """Return a name such as os.environ.get, or a text that is no name."""
    if isinstance(function, ast.Attribute):
        return f"{name_of(function.value)}.{function.attr}"
    return function.id if isinstance(function, ast.Name) else "?"


def size_of(value: Any, depth: int = 0) -> int:
    """Pay for reading a value, and return about how many bytes it takes. Raises Unknown if it is too deep.

    Lists that contain the same list twice, again and again, grow exponentially, and nothing interrupts Python
    while it compares or prints them.
    """
    if isinstance(value, str):
        charge(len(value) // 100)
        return ITEM_BYTES + len(value)
    if not isinstance(value, list):
        return ITEM_BYTES
    if depth > DEPTH_MAX:
        raise Unknown
    charge(2 + len(value) // 3)
    return ITEM_BYTES + sum(size_of(item, depth + 1) for item in value)


def text_of(value: Any) -> str:
    """Return a value as a text of limited length."""
    size_of(value)
    return str(value)[:TEXT_MAX]


def apply_operator(operator: ast.operator, left: Any, right: Any) -> Any:
    """Return the result of a binary operator, within bounds."""
    if isinstance(operator, ast.Mod) and isinstance(left, str):
        charge(left.count("%") + len(left) // 100)
        values = iter(right if isinstance(right, list) else [right])
        return re.sub(r"%[sd]", lambda _: text_of(next(values, "")), left)[:TEXT_MAX]
    if isinstance(operator, ast.Add) and isinstance(left, str) and isinstance(right, str):
        charge_bytes(len(left) + len(right))
        return (left + right)[:TEXT_MAX]
    if isinstance(operator, ast.Mult) and isinstance(left, str) and isinstance(right, int):
        count = max(min(right, TEXT_MAX // max(len(left), 1)), 0)
        charge_bytes(count * len(left))
        return left * count
    if not isinstance(left, int | float) or not isinstance(right, int | float):
        raise TypeError(f"unsupported operand type(s): '{type(left).__name__}' and '{type(right).__name__}'")
    if isinstance(operator, ast.Pow):
        if abs(right) > 64:
            raise Unknown
        return limit_size(left**right)
    operations = {
        ast.Add: lambda: left + right,
        ast.Sub: lambda: left - right,
        ast.Mult: lambda: left * right,
        ast.Div: lambda: left / right,
        ast.FloorDiv: lambda: left // right,
        ast.Mod: lambda: left % right,
    }
    if type(operator) not in operations:
        raise Unknown
    return limit_size(operations[type(operator)]())


def limit_size(value: Any) -> Any:
    """Return a value, or the beginning of a long text. Raises Unknown if it is a number that is too large."""
    if isinstance(value, complex) or (isinstance(value, int) and abs(value) > NUMBER_MAX):
        raise Unknown
    return value[:TEXT_MAX] if isinstance(value, str) else value


def compared(operator: ast.cmpop, left: Any, right: Any) -> bool:
    """Return the result of a comparison."""
    size_of([left, right])
    if isinstance(right, range) and isinstance(operator, ast.In | ast.NotIn) and not isinstance(left, int):
        charge(len(right) // 15)
    match operator:
        case ast.Eq() | ast.Is():
            return left == right
        case ast.NotEq() | ast.IsNot():
            return left != right
        case ast.Lt():
            return left < right
        case ast.LtE():
            return left <= right
        case ast.Gt():
            return left > right
        case ast.GtE():
            return left >= right
        case ast.In():
            return left in right
        case ast.NotIn():
            return left not in right
    raise Unknown


@PYTHON.register(
    "python python3",
    "-c -m[=] -u -b -B -d -E -i -I -O -P -q -s -S -v -x -W= -X=",
    lacks="-?hV check-hash-based-pycs",
    dialect=CPYTHON,
    until_operand=True,
)
def python(call: Call) -> Outcome:
    """python: -c, -m http.server, or a file"""
    if call.task.progress is not None:
        return evaluate(call)
    options, words = call.options, call.operands
    if "m" in options and (options["m"] or "".join(words[:1])) in ("http.server", "SimpleHTTPServer"):
        port = next((word for word in words if word.isdecimal() and len(word) < 6), "8000")
        call.task.variables["WEB_ROOT"] = call.task.folder
        call.print(f"Serving HTTP on 0.0.0.0 port {port} (http://0.0.0.0:{port}/) ...\n")
        return serve_on(call, int(port))
    if options.keys() - {"c", "u"} or words[:1] == ["-"]:
        return serve(call)
    if not words:
        text = call.read()
    elif "c" in options:
        text, words = words[0], ["-c", *words]
    elif not call.files.is_file(call.path(words[0])):
        path = call.path(words[0])
        return call.print_error(f"can't open file '{path}': [Errno 2] No such file or directory", 2)
    else:
        text = call.files.read(call.path(words[0]))
    return evaluate(call, text[:SCRIPT_MAX], words)


def evaluate(call: Call, text: str = "", arguments: list[str] | None = None) -> Outcome:
    """Begin a script, or continue the one in the task's `progress`. Raises Unfinished."""
    try:
        if call.task.progress is None:
            call.task.progress = Script(text, arguments or [])
        return Interpreter(call, call.task.progress).run()
    except ScriptExit as ended:
        return ended.status
    except (SyntaxError, TypeError, ValueError, LookupError, ArithmeticError) as error:
        message = f"{type(error).__name__}: {error}".encode(errors="replace").decode()
        call.print(f'Traceback (most recent call last):\n  File "<string>", in <module>\n{message}\n')
        return 1
    except (Unknown, RecursionError, MemoryError):  # `ast.parse` raises the last two for deep nesting
        call.task.progress = None
        ends = get_container(call).process.config.runs_to_completion
        behaviour = "succeeds" if ends else "answers requests"
        call.print(
            f"{MARK} This script needs more of Python than is simulated. We pretend that it {behaviour}.\n"
        )
        return 0 if ends else serve_on(call, 0)
