"""The commands that containers and machines share. Each takes a `Call` and returns one of these:

- its exit status;
- a `Pause`, after which it is called again;
- a list of words: the command that takes its place;
- None, when its status will be that of a task that it waits for.

A decorator enters a command in the table of its module, and declares its options; see `options.py`.
"""

from ..call import Call, Program
from .control import CONTROL, run_script
from .files import BINARY, FILES
from .network import NETWORK
from .system import SYSTEM
from .text import TEXT

COMMANDS: dict[str, Program] = {**FILES, **NETWORK, **SYSTEM, **TEXT}
FOLDERS = ("/bin", "/usr/bin", "/usr/local/bin", "/sbin", "/usr/sbin", "/usr/local/sbin")


def find_command(call: Call) -> Program:
    """Return what runs the first word of a command."""
    word = call.word
    if word in CONTROL and word not in call.host.own_programs:
        return CONTROL[word]
    return find_program(call, word) or not_found


def find_program(call: Call, word: str) -> Program | None:
    """Return a program of the host, or None."""
    host = call.host
    if program := host.own_programs.get(name_in_path(word)) or host.find_installed(word, call.arguments):
        return program
    if "/" in word and (content := call.files.content(call.path(word))) is not None:
        if not call.files.is_executable(call.path(word)):
            return not_executable
        return host.stand_in if content == BINARY else run_script
    return host.stand_in if host.has_own(word) or call.may_exist(word) else None


def name_in_path(word: str) -> str:
    """Return "ls" for "ls" and "/bin/ls", and "" for a file outside the folders of programs."""
    folder, _, name = word.rpartition("/")
    return name if not folder or folder in FOLDERS else ""


def not_executable(call: Call) -> int:
    """Report that the mode of a file does not let it run."""
    call.name = call.task.name
    return call.print_error(f"{call.word}: Permission denied", 126)


def not_found(call: Call) -> int:
    """Report that there is no such command."""
    word = call.word
    call.name = call.task.name
    if advice := call.host.advice([word, *call.arguments]):
        return call.print_error(f"{word}: command not found\n{advice}", 127)
    if call.task.is_bash:
        return call.print_error(f"line 1: {word}: command not found", 127)
    return call.print_error(f"{word}: not found", 127)
