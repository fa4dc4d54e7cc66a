"""One process of a container: its position in a script, its variables and its streams."""

from collections.abc import Collection
from typing import Any, NamedTuple

from ..kernel.clock import Instant
from ..kernel.cost import charge, charge_bytes
from .code import Check, Compiled, Jump
from .expansion import EXPANSION_CHARS_MAX, ExpansionFault
from .log import Log

OUTPUT_MAX = 65_536
VARIABLES_MAX = 2_000
VARIABLES_BYTES_MAX = 65_536
SHORT_VALUE_MAX = 64  # setting a shorter value does not check the total size
TEXT_BYTES = 60  # what a text takes in memory besides its characters
TASK_BYTES = 1_000


def size_of_texts(texts: Collection[str]) -> int:
    """Return about how many bytes these texts take."""
    return sum(map(len, texts)) + TEXT_BYTES * len(texts)


def size_of_memory(memory: object) -> int:
    """Return about how many bytes a command keeps between two calls. A large object has a `size`."""
    if isinstance(memory, str):
        return len(memory)
    if isinstance(memory, tuple | dict):
        return sum(TEXT_BYTES + size_of_memory(item) for item in memory)
    return getattr(memory, "size", 0)


class Pipe:
    """A pipe between tasks. `text`: its buffer. `size`: the text with which it is full. `writers` and
    `readers`: the number of tasks that have it open."""

    __slots__ = ("text", "size", "writers", "readers", "is_broken")

    def __init__(self, text: str = "", writers: int = 0, size: int = OUTPUT_MAX) -> None:
        self.text = text
        self.size = size
        self.writers = writers
        self.readers = 0
        self.is_broken = False  # it has no readers left

    @property
    def is_full(self) -> bool:
        """Whether a writer has to wait."""
        return len(self.text) >= self.size


class Input(Pipe):
    """The input of a command that a client types or sends. It takes everything."""

    __slots__ = ()

    @property
    def is_full(self) -> bool:
        return False


class Capture(Pipe):
    """The output of a command substitution. Nobody reads it before the end, so it breaks when it is full."""

    __slots__ = ()

    def __init__(self) -> None:
        super().__init__(size=EXPANSION_CHARS_MAX)

    @property
    def is_full(self) -> bool:
        return False


class FileEnd(NamedTuple):
    """Output that is appended to a file."""

    path: str


Sink = Pipe | FileEnd | Log | None  # None is /dev/null


class Block:
    """A loop, `case` or group that is being executed. `end`: the position of its Leave."""

    __slots__ = ("end", "again", "items", "status", "word", "sinks")

    def __init__(
        self,
        end: int = 0,
        again: int = 0,
        items: list[str] | None = None,
        word: str = "",
        sinks: list[Sink] | None = None,
    ) -> None:
        self.end = end
        self.again = again  # the target of `continue`; 0 if this is not a loop
        self.items = items
        self.status = 0
        self.word = word
        self.sinks = sinks


class Frame:
    """A position in a script, a function or a trap. `before`: the arguments and sinks to restore when it
    returns."""

    __slots__ = ("code", "size", "at", "blocks", "before")

    def __init__(self, compiled: Compiled, before: Any = None) -> None:
        self.code, self.size = compiled
        self.at = 0
        self.blocks: list[Block] = []
        self.before = before


class Command(NamedTuple):
    """A running command. `sinks`: the streams of the shell, to restore afterwards."""

    arguments: list[str]
    sinks: list[Sink]
    before: dict[str, str | None]  # previous values of variables set for this command
    memory: Any = None
    skips_functions: bool = False  # another command, such as `exec` or `command`, has named it


class Task:
    """One process."""

    __slots__ = (
        "number", "parent", "root", "name", "variables", "exported", "functions", "options", "folder",
        "arguments", "is_bash", "traps", "signals", "background", "sinks", "reads", "held", "frames",
        "results", "collects", "command", "status", "has_failed", "wakes", "waits", "awaited", "needs_input",
        "seen", "ports", "is_replaced", "final", "script", "began", "progress", "is_forked",
    )  # fmt: skip

    def __init__(self, number: int, parent: int, root: int, code: Compiled, sinks: list[Sink]) -> None:
        self.number = number
        self.parent = parent
        self.root = root  # the first task of this terminal or container
        self.name = "sh"
        self.variables: dict[str, str] = {}
        self.exported: dict[str, None] = {}
        self.functions: dict[str, Compiled] = {}
        self.options = ""  # set with `set`
        self.folder = "/"
        self.arguments: list[str] = []
        self.is_bash = False
        self.traps: dict[str, Compiled | None] = {}  # None: the signal is ignored
        self.signals: list[str] = []  # signals whose trap has not run yet
        self.background = 0  # `$!`
        self.sinks = sinks  # standard input, output and error
        self.reads = sinks[0] if isinstance(sinks[0], Pipe) else None
        self.held = [sink for sink in sinks[1:] if isinstance(sink, Pipe)]
        self.frames = [Frame(code)]
        self.results: dict[int, str] = {}  # number → output of a command substitution
        self.collects: tuple[int, Pipe] | None = None  # the running command substitution
        self.command: Command | None = None
        self.status = 0
        self.has_failed = False  # the command could not read one of its files
        self.wakes: Instant | None = 0  # when it continues; None: only after an event
        self.waits: list[int] = []  # tasks that must end first
        self.awaited = 0  # the task whose exit status it takes over
        self.needs_input = False
        self.seen = 0  # the letters in the input when it last waited for more
        self.ports: tuple[int, ...] = ()  # the ports on which its command listens
        self.is_replaced = False  # the command replaced the shell, as after `exec`
        self.is_forked = False  # its first frame is a part of the code of its parent
        self.final: int | None = None  # the exit status while the EXIT trap runs
        self.script = ""  # incomplete command read from standard input
        self.began: Instant = 0
        self.progress: Any = None  # what its command has done before it raised Unfinished

    def value(self, name: str) -> str | None:
        """Return a variable or a special parameter; None if it is not set."""
        if name in self.variables:
            return self.variables[name]
        if name.isdecimal():
            position = int(name[:4])
            return (
                None
                if position > len(self.arguments)
                else self.arguments[position - 1]
                if position
                else self.name
            )
        if name in ("@", "*"):
            charge_bytes(size_of_texts(self.arguments))
            return " ".join(self.arguments)
        special = {
            "?": str(self.status),
            "$": str(self.root if self.parent else self.number),
            "!": str(self.background or ""),
            "#": str(len(self.arguments)),
            "-": self.options,
        }
        return special.get(name)

    @property
    def is_at_end(self) -> bool:
        """Whether its command is the last one of the script. A shell replaces itself with that."""
        frame = self.frames[-1]
        return len(self.frames) == 1 and all(
            isinstance(step, Check | Jump) for step in frame.code[frame.at :]
        )

    def remember(self, name: str, value: str) -> None:
        """Set a variable. Raises ExpansionFault if the variables need too much memory."""
        charge(1 + (len(self.variables) // 20 if len(value) > SHORT_VALUE_MAX else 0))
        self.variables[name] = value
        if len(value) > SHORT_VALUE_MAX and sum(map(len, self.variables.values())) > VARIABLES_BYTES_MAX:
            self.variables[name] = ""
            raise ExpansionFault("out of memory")
        if len(self.variables) > VARIABLES_MAX:
            raise ExpansionFault("out of memory")

    def items(self, name: str) -> list[str]:
        """Return the items of an array; a simple variable has one."""
        items: list[str] = []
        while (item := self.variables.get(f"{name}[{len(items)}]")) is not None:
            charge_bytes(len(name))
            items.append(item)
        return items or ([self.variables[name]] if name in self.variables else [])

    def assign_items(self, name: str, items: list[str]) -> None:
        """Set an array, or add to it if the name ends with `+`."""
        existing = self.items(name[:-1]) if name.endswith("+") else []
        name = name.rstrip("+")
        for index in range(len(self.items(name))):
            self.variables.pop(f"{name}[{index}]", None)
        for index, item in enumerate(existing + items):
            charge_bytes(len(name))
            self.remember(f"{name}[{index}]", item)
        self.remember(name, (existing + items or [""])[0])

    def environment(self) -> dict[str, str]:
        """Return the exported variables."""
        charge(len(self.exported) // 5)
        return {name: self.variables[name] for name in self.exported if name in self.variables}

    def size_of_names(self, inherited: dict[str, Compiled]) -> int:
        """Return about how many bytes its variables and functions take, without the `inherited` functions."""
        texts: list[Collection[str]] = [
            self.variables,
            self.variables.values(),
            self.exported,
            self.functions,
        ]
        charge(len(self.functions) // 4 + sum(map(len, texts)) // 20)
        own_sizes = (body.size for name, body in self.functions.items() if inherited.get(name) != body)
        return sum(own_sizes) + sum(map(size_of_texts, texts))

    def size(self, parent: "Task | None") -> int:
        """Return about how many bytes the task holds. The code that it shares with a `parent` that waits for
        it does not count."""
        is_shared = parent is not None and self.number in parent.waits
        inherited = parent.functions if parent is not None and is_shared else {}
        texts: list[Collection[str]] = [
            self.traps,
            self.signals,
            self.arguments,
            self.results.values(),
            (self.script, self.name),
        ]
        sinks = [self.reads, *self.held, *self.sinks]
        size = TASK_BYTES + size_of_memory(self.progress)
        size += self.size_of_names(inherited)
        size += sum(trap.size for trap in self.traps.values() if trap)
        size -= self.frames[0].size if is_shared and self.is_forked else 0
        for frame in self.frames:
            size += frame.size
            if frame.before is not None:
                texts.append(frame.before[0])
                sinks += frame.before[1]
            for block in frame.blocks:
                size += len(block.word)
                texts.append(block.items or ())
                sinks += block.sinks or ()
        if self.collects is not None:
            sinks.append(self.collects[1])
        if self.command is not None:
            size += size_of_memory(self.command.memory)
            texts += (self.command.arguments, [text or "" for text in self.command.before.values()])
            sinks += self.command.sinks
        charge(10 + len(sinks) + sum(map(len, texts)) // 20)
        size += sum(len(sink.text) for sink in dict.fromkeys(sinks) if isinstance(sink, Pipe))
        return size + sum(map(size_of_texts, texts))
