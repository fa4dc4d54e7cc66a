"""python: short scripts, as in manifests of Jobs.

When a script starts, an interpreter for a small part of the language determines its output, pauses and exit
status. Nothing of the script runs on the host. A script that uses other features is assumed to be a server.

Simplified: no functions, classes, exceptions or libraries besides os, sys, time and random.
"""

import ast
import builtins
import re
from typing import Any, NamedTuple

from ....kernel.clock import Duration
from ..call import Call, Outcome, Pause
from .network import serve_on

SCRIPT_MAX = 8_192
STEPS_MAX = 20_000
TEXT_MAX = 16_384
PRINTS_MAX = 500
PRINTED_MAX = 32_768
LIST_MAX = 32_768  # items and characters in a list and in the lists within it
NUMBER_MAX = 2**64
ENDLESS, NOT_SIMULATED = -1, -2  # instead of an exit status
MODULES = ("os", "sys", "time", "random")


class Event(NamedTuple):
    """The script prints `text` after `pause`."""

    pause: Duration
    text: str


class Unknown(Exception):
    """The script uses a feature that is not simulated."""


class Ended(Exception):
    """Ends the script with this exit status."""

    def __init__(self, status: int) -> None:
        super().__init__(status)
        self.status = status


class Script:
    """Evaluates statements. `events`: the output so far."""

    def __init__(self, call: Call, arguments: list[str]) -> None:
        self.call = call
        self.arguments = arguments
        self.names: dict[str, Any] = {"True": True, "False": False, "None": None, "__name__": "__main__"}
        self.events: list[Event] = []
        self.pause = 0
        self.steps = 0
        self.size = 0  # length of the output

    def step(self) -> None:
        """Count a step. Raises Ended when the script exceeds a limit."""
        self.steps += 1
        if self.steps > STEPS_MAX or len(self.events) > PRINTS_MAX or self.size > PRINTED_MAX:
            raise Ended(ENDLESS)

    def run(self, body: list[ast.stmt]) -> str:
        """Execute statements. Returns "break" or "continue" if one of these was met."""
        for statement in body:
            self.step()
            match statement:
                case ast.Import(names):
                    if any(name.name not in MODULES for name in names):
                        raise Unknown
                case ast.Expr(value):
                    self.value(value)
                case ast.Assign([ast.Name(name)], value):
                    self.names[name] = self.value(value)
                case ast.AugAssign(ast.Name(name), operator, value):
                    self.names[name] = combined(operator, self.names.get(name, 0), self.value(value))
                case ast.If(test, body, otherwise):
                    left = self.run(body if self.value(test) else otherwise)
                    if left:
                        return left
                case ast.While(test, body):
                    while self.value(test):
                        self.step()
                        if self.run(body) == "break":
                            break
                case ast.For(ast.Name(name), items, body):
                    for item in list(self.value(items))[:STEPS_MAX]:
                        self.names[name] = item
                        if self.run(body) == "break":
                            break
                case ast.Break():
                    return "break"
                case ast.Continue():
                    return "continue"
                case ast.Pass():
                    pass
                case _:
                    raise Unknown
        return ""

    def value(self, node: ast.expr) -> Any:
        """Return the value of an expression."""
        self.step()
        match node:
            case ast.Constant(value) if isinstance(value, str | int | float | None):
                return value
            case ast.Name(name) if name in self.names:
                return self.names[name]
            case ast.BinOp(left, operator, right):
                return combined(operator, self.value(left), self.value(right))
            case ast.UnaryOp(ast.Not(), operand):
                return not self.value(operand)
            case ast.UnaryOp(ast.USub(), operand):
                return -self.value(operand)
            case ast.BoolOp(operator, values):
                result = None
                for each in values:
                    result = self.value(each)
                    if bool(result) != isinstance(operator, ast.And):
                        break
                return result
            case ast.Compare(left, [operator], [right]):
                return compared(operator, self.value(left), self.value(right))
            case ast.IfExp(test, body, otherwise):
                return self.value(body if self.value(test) else otherwise)
            case ast.List(items) | ast.Tuple(items):
                found = [self.value(item) for item in items]
                check_size(found)
                return found
            case ast.JoinedStr(parts):
                return "".join(text_of(self.value(part)) for part in parts)[:TEXT_MAX]
            case ast.FormattedValue(value, _, None):
                return self.value(value)
            case ast.Subscript(ast.Attribute(ast.Name("os"), "environ"), key):
                return self.call.task.environment()[self.value(key)]
            case ast.Subscript(value, key) if not isinstance(key, ast.Slice):
                return self.value(value)[self.value(key)]
            case ast.Attribute(ast.Name("sys"), "argv"):
                return self.arguments
            case ast.Call(function, arguments):
                return self.called(
                    ast.unparse(function), function, [self.value(each) for each in arguments], node
                )
        raise Unknown

    def called(self, name: str, function: ast.expr, values: list[Any], node: ast.Call) -> Any:
        """Return the result of a function."""
        first = values[0] if values else None
        match name:
            case "print":
                end = next((self.value(each.value) for each in node.keywords if each.arg == "end"), "\n")
                text = " ".join(map(text_of, values))[:TEXT_MAX] + str(end)[:TEXT_MAX]
                self.size += len(text)
                self.events.append(Event(self.pause, text))
                self.pause = 0
                return None
            case "exit" | "sys.exit" | "quit" | "os._exit":
                if isinstance(first, str):
                    self.events.append(Event(self.pause, first + "\n"))
                raise Ended(1 if isinstance(first, str) else int(first or 0) & 255)
            case "time.sleep":
                self.pause += int(min(float(first or 0), 10**9) * 1_000_000)
                self.events.append(Event(self.pause, ""))
                self.pause = 0
                return None
            case "os.environ.get" | "os.getenv":
                return self.call.task.environment().get(first or "", values[1] if len(values) > 1 else None)
            case "random.randint":
                return first + self.call.host.random() % max(values[1] - first + 1, 1)
            case "random.random":
                return self.call.host.random() / 32_768
            case "range":
                return list(range(*values)[:STEPS_MAX])
            case "time.time":
                passed = self.pause + sum(event.pause for event in self.events)
                return self.call.host.date(self.call.tasks.now + passed).timestamp()
            case "str" if len(values) == 1:
                return text_of(first)
            case "int" | "str" | "float" | "len" | "bool" | "abs" | "sum" | "min" | "max" | "list":
                return getattr(builtins, name)(*values)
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
                return getattr(target, function.attr)(*values)
        raise Unknown


def check_size(items: list[Any]) -> None:
    """Raise Unknown if a list is too large. Lists that contain the same list twice, again and again, grow
    exponentially, and no signal interrupts Python while it compares or prints them."""
    size, found = 0, [items]
    while found:
        inner = found.pop()
        size += len(inner) + sum(len(item) for item in inner if isinstance(item, str))
        if size > LIST_MAX:
            raise Unknown
        found += [item for item in inner if isinstance(item, list)]


def text_of(value: Any) -> str:
    """Return a value as a text of limited length."""
    return str(value)[:TEXT_MAX]


def combined(operator: ast.operator, left: Any, right: Any) -> Any:
    """Return the result of a binary operator, within bounds."""
    if isinstance(operator, ast.Mod) and isinstance(left, str):
        values = list(right) if isinstance(right, list) else [right]
        return re.sub(r"%[sd]", lambda _: text_of(values.pop(0) if values else ""), left)[:TEXT_MAX]
    if isinstance(operator, ast.Add) and isinstance(left, str) and isinstance(right, str):
        return (left + right)[:TEXT_MAX]
    if isinstance(operator, ast.Mult) and isinstance(left, str) and isinstance(right, int):
        return left * max(min(right, TEXT_MAX // max(len(left), 1)), 0)
    if not isinstance(left, int | float) or not isinstance(right, int | float):
        raise TypeError(f"unsupported operand type(s): '{type(left).__name__}' and '{type(right).__name__}'")
    if isinstance(operator, ast.Pow):
        if abs(right) > 64:
            raise Unknown
        return bounded(left**right)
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
    return bounded(operations[type(operator)]())


def bounded(number: Any) -> Any:
    """Return a number. Raises Unknown if it is too large."""
    if isinstance(number, complex) or abs(number) > NUMBER_MAX:
        raise Unknown
    return number


def compared(operator: ast.cmpop, left: Any, right: Any) -> bool:
    """Return the result of a comparison."""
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


def python(call: Call) -> Outcome:
    """python: -c, -m http.server, or a file"""
    if call.memory is not None:
        return replay(call, *call.memory)
    words = [word for word in call.arguments if word != "-u"]
    if words[:1] in (["-V"], ["--version"]):
        call.print("Python 3.12.4\n")
        return 0
    if words[:2] in (["-m", "http.server"], ["-m", "SimpleHTTPServer"]):
        port = next((word for word in words[2:] if word.isdecimal() and len(word) < 6), "8000")
        call.task.variables["WEB_ROOT"] = call.task.folder
        call.print(f"Serving HTTP on 0.0.0.0 port {port} (http://0.0.0.0:{port}/) ...\n")
        return serve_on(call, int(port))
    if not words:
        text = call.read()
    elif words[0] == "-c" and len(words) > 1:
        text = words[1]
    elif words[0].startswith("-") or not call.files.is_file(call.path(words[0])):
        if words[0].startswith("-"):
            return serve_on(call, 0)
        path = call.path(words[0])
        return call.print_error(f"can't open file '{path}': [Errno 2] No such file or directory", 2)
    else:
        text = call.files.read(call.path(words[0]))
    script = Script(call, words)
    status = evaluate(script, text)
    return replay(call, script.events, status) if status != NOT_SIMULATED else serve_on(call, 0)


def evaluate(script: Script, text: str) -> int:
    """Run a script. Returns its exit status, ENDLESS or NOT_SIMULATED."""
    try:
        script.run(ast.parse(text[:SCRIPT_MAX]).body)
    except Ended as ended:
        return ended.status
    except (SyntaxError, TypeError, ValueError, LookupError, ArithmeticError) as error:
        name = type(error).__name__
        text = f'Traceback (most recent call last):\n  File "<string>", in <module>\n{name}: {error}\n'
        script.events.append(Event(script.pause, text))
        return 1
    except (Unknown, RecursionError, MemoryError):
        return NOT_SIMULATED
    return 0


def replay(call: Call, events: list[Event], status: int) -> Outcome:
    """Print the output that is due, and wait for the next event."""
    events = list(events)
    while events:
        pause, text = events[0]
        if pause:
            events[0] = Event(0, text)
            return Pause(pause, (events, status))
        call.print(text)
        events.pop(0)
    return Pause(None) if status == ENDLESS else status
