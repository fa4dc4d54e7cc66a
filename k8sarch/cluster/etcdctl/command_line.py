"""The flags and the output formats that etcdctl and etcdutl share.

Source: etcd `pkg/flags/flag.go` and `etcdctl/ctlv3/command/printer*.go`.
"""

import re
from collections.abc import Sequence
from functools import cache

import orjson

from ..kernel.cost import charge
from ..shell.call import Call
from ..shell.dialects import COBRA
from ..shell.options import Syntax

VERSION = "3.6.5"
VALUE_MAX = 2_000  # characters of an argument


class ToolError(Exception):
    """The command fails. The text follows "Error: "."""

    status = 1


class UsageError(ToolError):
    status = 128  # ExitBadArgs


def not_simulated(what: str) -> ToolError:
    return ToolError(f"[simulated] {what} is not available in this cluster.")


@cache
def build_syntax(flags: str, lacks: str) -> Syntax:
    """Return the syntax of a command that has these flags besides --help and --write-out."""
    return Syntax(f"{flags} --help|-h --write-out|-w=", lacks=lacks, dialect=COBRA)


class CommandLine:
    """The `flags` of a command by their long names, and its other `words`.

    Raises ToolError, and what `Syntax.parse` raises.
    """

    def __init__(self, call: Call, syntax: Syntax) -> None:
        charge(50 + 5 * len(call.arguments))
        if any(len(argument) > VALUE_MAX for argument in call.arguments):
            raise ToolError(f"[simulated] An argument can have at most {VALUE_MAX} characters.")
        options, self.words = syntax.parse(call, list(map(replace_unencodable, call.arguments)))
        self.flags = {name: "" if value == "false" else value for name, value in options.items()}
        if self.get("write-out") == "protobuf":
            raise not_simulated("The output format protobuf")
        if self.get("write-out", "simple") not in ("simple", "table", "json", "fields"):
            raise ToolError("unsupported output format")

    def get(self, name: str, default: str = "") -> str:
        return self.flags.get(name, default)

    def number(self, name: str) -> int:
        text = self.get(name, "0")
        return to_number(text, f'invalid argument "{text}" for "--{name}" flag: ')

    def formatted(self, titles: str, rows: Sequence[Sequence[object]], document: object) -> str:
        """Return the rows or the document, as --write-out says."""
        texts = [[str(cell).lower() if isinstance(cell, bool) else str(cell) for cell in row] for row in rows]
        if self.get("write-out") == "json":
            return to_json(document)
        if self.get("write-out") == "fields":
            raise not_simulated("The output format fields of this command")
        if self.get("write-out") == "table":
            return table(titles.split(","), texts)
        return "\n".join(map(", ".join, texts))


def replace_unencodable(text: str) -> str:
    """Replace the characters that UTF-8 cannot encode."""
    return text.encode(errors="replace").decode()


def to_number(text: str, prefix: str = "") -> int:
    if not re.fullmatch("[0-9]{1,14}", text):
        raise ToolError(f'{prefix}strconv.ParseInt: parsing "{text}": invalid syntax')
    return int(text)


def to_json(document: object) -> str:
    return orjson.dumps(document).decode()


def without_empty(document: dict[str, object]) -> dict[str, object]:
    return {name: value for name, value in document.items() if value}


def format_fields(fields: dict[str, object]) -> str:
    texts = (
        f"[{' '.join(value)}]" if isinstance(value, list) else to_json(value) for value in fields.values()
    )
    return "".join(f'"{name}" : {text}\n' for name, text in zip(fields, texts, strict=True))


def version_of(program: str) -> str:
    return f"{program} version: {VERSION}\nAPI version: {VERSION.rpartition('.')[0]}"


def log(call: Call, level: str, message: str, fields: dict[str, str]) -> str:
    now = call.host.date(call.tasks.now)
    return to_json({"level": level, "ts": f"{now:%Y-%m-%dT%H:%M:%S.%fZ}", "msg": message, **fields})


def table(titles: list[str], rows: list[list[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(titles, *rows, strict=True)]
    rule = f"+-{'-+-'.join('-' * width for width in widths)}-+"
    head = " | ".join(f"{title:^{width}}" for title, width in zip(titles, widths, strict=True))
    body = (f"| {' | '.join(map(str.rjust, row, widths))} |" for row in rows)
    return "\n".join([rule, f"| {head} |", rule, *body, rule])
