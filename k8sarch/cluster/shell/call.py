"""The interface between the shell and the commands of a container."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Mapping
from datetime import datetime
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from ..kernel.clock import Duration, Instant
from ..kernel.cost import charge, charge_bytes, charge_copy
from ..kernel.files import Files
from ..kernel.machine import Machine
from .log import Log
from .task import Task
from .user import User

if TYPE_CHECKING:
    from .commands.network import HttpRequest, HttpResponse
    from .tasks import Tasks


MARK = "[simulated]"  # begins a line that the real program would not print
DEVICE_SIZE = 512  # bytes that a read from a device returns
INPUTS_MAX = 2_097_152  # characters of all files that one command reads


class Exit(Exception):
    """Ends the task with this exit status."""

    def __init__(self, status: int) -> None:
        super().__init__(status)
        self.status = status


class NotSimulated(Exception):
    """Ends a command that was asked for something that only the real one has. The text names it."""


class OptionError(Exception):
    """Ends a command that refuses its options. `text`: the lines that it prints."""

    def __init__(self, text: str, status: int) -> None:
        super().__init__(text, status)
        self.text = text
        self.status = status


class NeedsInput(Exception):
    """The command reads from an empty pipe that is still open. It is called again when data arrives."""


class Unfinished(Exception):
    """The command has used its share of a step. It is called again, and finds its state in the task's
    `progress`."""


class Pause(NamedTuple):
    """Call the command again after this time, with this `memory`; None: it runs until a signal ends it."""

    after: Duration | None
    memory: Any = True


# What a command returns; see the package `commands`.
Outcome = int | Pause | list[str] | None
Program = Callable[["Call"], Outcome]


class Host(Protocol):
    """The container or machine in which a shell runs."""

    @property
    def machine(self) -> Machine: ...
    @property
    def hostname(self) -> str: ...
    @property
    def ip(self) -> str: ...
    @property
    def user(self) -> User: ...
    @property
    def log(self) -> Log | None: ...
    @property
    def is_busybox(self) -> bool: ...
    @property
    def is_known(self) -> bool:
        """Whether its files and programs are known. If not, any of them may exist."""

    @property
    def stop_code(self) -> int:
        """The exit code of its server after SIGTERM."""

    @property
    def own_programs(self) -> Mapping[str, Program]:
        """The programs that take precedence over all others, even over those of the shell."""

    @property
    def stand_in(self) -> Program:
        """What runs in place of a program that exists, but is not simulated."""

    def find_installed(self, word: str, arguments: list[str]) -> Program | None:
        """Return the installed program that the first word of a command names."""

    def has_own(self, word: str) -> bool: ...
    def advice(self, words: list[str]) -> str: ...
    def wake(self, task: Task) -> None: ...
    def date(self, now: Instant) -> datetime: ...
    def random(self) -> int: ...
    def allocate(self, size: int, cpu: int) -> None: ...
    def free_disk(self) -> int: ...
    def fetch(self, request: HttpRequest) -> HttpResponse | Later: ...


class Later:
    """The memory of a command that waits for an answer. `value`: what the command gets when it is called
    again; before the answer arrives, that of a time-out."""

    __slots__ = ("value", "task")

    def __init__(self) -> None:
        self.value: Any = None
        self.task: Task | None = None

    def arrive(self, value: Any) -> None:
        """Let the command continue with this answer, if it still waits."""
        self.value, task = value, self.task
        if task is not None and task.command is not None and task.command.memory is self:
            task.wakes = 0


class Options(dict[str, str]):
    """The options of a command line, each with its last value. See `Syntax` for their keys."""

    def __init__(self) -> None:
        super().__init__()
        self.lists: dict[str, list[str]] = {}

    def add(self, key: str, value: str) -> None:
        """Note one occurrence of an option."""
        self[key] = value
        self.lists.setdefault(key, []).append(value)

    def getlist(self, key: str) -> list[str]:
        """Return all values of an option, in their order."""
        return self.lists.get(key, [])


class Call:
    """One call of a command. `memory`: None in the first call, then that of its last `Pause`.

    `arguments` are split into `options` and `operands` if the program has declared its options.
    """

    __slots__ = ("tasks", "task", "word", "name", "arguments", "options", "operands", "memory")

    def __init__(self, tasks: Tasks, task: Task, words: list[str], memory: Any) -> None:
        self.tasks = tasks
        self.task = task
        self.word = words[0]  # as it was typed
        self.name = posixpath.basename(words[0])
        self.arguments = self.operands = words[1:]
        self.options = Options()
        self.memory = memory.value if isinstance(memory, Later) else memory

    @property
    def files(self) -> Files:
        """The file system of the container."""
        return self.tasks.files

    @property
    def host(self) -> Host:
        """The container or machine in which the command runs."""
        return self.tasks.host

    def print(self, text: str) -> None:
        """Write to the standard output."""
        self.tasks.write(self.task, 1, text)

    def print_error(self, text: str, status: int = 1) -> int:
        """Write an error with the name of the command, and return the exit status."""
        self.tasks.write(self.task, 2, f"{self.name}: {text}\n")
        return status

    def path(self, name: str) -> str:
        """Return the absolute path of a file name."""
        charge(2 + (len(self.task.folder) + len(name)) // 100)
        path = posixpath.normpath(posixpath.join(self.task.folder, name))
        return path.replace("//", "/", 1)

    def may_exist(self, name: str) -> bool:
        """Return whether a file that is missing here could be there in a real container, because the image is
        unknown. The files of a read-only volume, such as a ConfigMap, are known."""
        if self.host.is_known:
            return False
        mount, _ = self.files.find(self.path(name))
        return "/" not in name or not (mount.path and mount.is_read_only)

    def read(self) -> str:
        """Return the whole standard input."""
        pipe = self.tasks.source(self.task)
        if pipe is None:
            return ""
        if pipe.writers > 0:
            if not pipe.is_full:
                raise NeedsInput
            pipe.is_broken = True
        charge_bytes(len(pipe.text))
        text, pipe.text = pipe.text, ""
        return text

    def some(self) -> tuple[str, bool]:
        """Return the complete lines in the standard input, and whether more can follow."""
        pipe = self.tasks.source(self.task)
        if pipe is None:
            return "", False
        charge_bytes(len(pipe.text))
        if pipe.writers <= 0:
            text, pipe.text = pipe.text, ""
            return text, False
        end = pipe.text.rfind("\n") + 1
        if not end and not pipe.is_full:
            raise NeedsInput
        end = end or len(pipe.text)
        text, pipe.text = pipe.text[:end], pipe.text[end:]
        return text, True

    def line(self) -> str | None:
        """Return one line of the standard input; None at its end."""
        pipe = self.tasks.source(self.task)
        if pipe is None or (not pipe.text and pipe.writers <= 0):
            return None
        line, newline, rest = pipe.text.partition("\n")
        charge_copy(len(rest))
        charge_bytes(len(line))
        if not newline and pipe.writers > 0 and not pipe.is_full:
            raise NeedsInput
        pipe.text = rest
        return line

    def device(self, name: str) -> str:
        """Return data of an endless device such as /dev/zero."""
        if name.endswith("zero"):
            return "\0" * DEVICE_SIZE
        charge(2 * DEVICE_SIZE)
        return "".join(chr(33 + self.host.random() % 94) for _ in range(DEVICE_SIZE))

    def inputs(self, names: list[str]) -> list[tuple[str, str]]:
        """Return pairs of name and text for the named files; the standard input for `-` or without names.

        Files that cannot be read are reported and omitted.
        """
        inputs: list[tuple[str, str]] = []
        length = 0
        for name in names or ["-"]:
            length += len(inputs[-1][1]) if inputs else 0
            if length > INPUTS_MAX:
                self.print_error(f"{name}: Cannot allocate memory")
                self.task.has_failed = True
                break
            if name == "-":
                inputs.append(("-", self.read()))
                continue
            path = self.path(name)
            if path in ("/dev/urandom", "/dev/random", "/dev/zero"):
                inputs.append((name, self.device(name)))
            elif self.files.is_file(path):
                inputs.append((name, self.files.read(path)))
            else:
                is_folder = self.files.is_directory(path)
                is_quoted = self.host.is_busybox and self.name in ("cat", "tail") and not is_folder
                what = f"can't open '{name}'" if is_quoted else name
                self.print_error(f"{what}: {'Is a directory' if is_folder else 'No such file or directory'}")
                self.task.has_failed = True
        return inputs


def parse_count(text: str, default: int) -> int:
    """Return an option or operand as a number without its sign, or `default` if it is not a number."""
    digits = text.lstrip("+-")
    return int(digits) if digits.isdecimal() and len(digits) < 10 else default
