"""Programs that a supervisor starts with a command line: systemd from a unit, the runtime in a container."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from .addresses import ANY_ADDRESS
from .clock import Instant
from .files import Files
from .journal import Fact, Notice
from .tls import Endpoint, TLSFiles

if TYPE_CHECKING:
    from .component import Component
    from .machine import Machine

KILLED = 137  # the exit code after SIGKILL
EXECUTABLE = "\x7fELF "  # how the file of a binary begins; its name and version follow


class StartError(Exception):
    """A program exits at its start. The text is what it prints."""

    def __init__(self, message: str, exit_code: int = 1) -> None:
        super().__init__(message)
        self.exit_code = exit_code


class LogEntry(Protocol):
    """Output that is formatted only when somebody reads it. `size` is its approximate number of bytes."""

    size: int

    def lines(self) -> tuple[str, ...]: ...


def lines_of(output: str | LogEntry) -> tuple[str, ...]:
    """Return the lines of a log entry. A string is one line."""
    return (output,) if isinstance(output, str) else output.lines()


class Supervisor(Protocol):
    """The parent of a process."""

    def write(self, text: str) -> None:
        """Take whole lines that the process has printed."""

    def append(self, entry: LogEntry) -> None:
        """Take an entry for the log of the process."""

    def exited(self, exit_code: int) -> None:
        """The process has ended."""

    def health_changed(self) -> None:
        """The process may now give another answer to a probe."""


@dataclass(slots=True)
class Invocation:
    """One run of a binary.

    `command`: the program and its arguments. `files`: the file system as the process sees it. `version`: such
    as v1.37.0. `ports`: those on which it listens, the main one first; `Binary.configure` sets them.
    """

    command: tuple[str, ...]
    files: Files
    version: str
    supervisor: Supervisor
    ports: tuple[int, ...] = ()
    sockets: tuple[tuple[str, int], ...] = ()  # addresses with ports, if its flags choose them
    endpoint: Endpoint | None = None  # from its kubeconfig
    # by role: "server", "peer" among the members of etcd, and "etcd" for a client of etcd
    tls: dict[str, TLSFiles] = field(default_factory=dict)
    last_logged_at: dict[object, Instant] = field(default_factory=dict)  # by recurring error

    def bind(self, address: str, port: int) -> None:
        """Listen on one port, at the address of --bind-address."""
        host = ANY_ADDRESS if address == "::" else address
        self.ports = (port,)
        self.sockets = ((host, port),)

    @property
    def main_port(self) -> int | None:
        """The port of its main service. etcd, for example, also listens for its peers."""
        return self.ports[0] if self.ports else None

    def listens(self, address: str, port: int) -> bool:
        """Whether it accepts connections to that address of its machine."""
        sockets = self.sockets or tuple((ANY_ADDRESS, own_port) for own_port in self.ports)
        return (ANY_ADDRESS, port) in sockets or (address, port) in sockets

    def certificate_expiries(self) -> list[Instant]:
        """Return when the certificates expire that the process presents."""
        holders: list[Endpoint | TLSFiles | None] = [self.endpoint, *self.tls.values()]
        return [holder.certificate.end for holder in holders if holder and holder.certificate]


class Binary(NamedTuple):
    """A program that a machine can execute.

    `name`: the name of its executable file. `configure` reads flags and files, and returns the keyword
    arguments of the component; it raises StartError or TooExpensive. `log` writes a fact to its log; see
    logs/.
    """

    name: str
    configure: Callable[[Machine, Invocation], dict[str, Any]]
    log: Callable[[Component, Fact | Notice], None] | None = None


def executable_content(name: str, version: str) -> str:
    """Return the content of the file of a binary."""
    return f"{EXECUTABLE}{name} {version}\n"


def identify_executable(content: str | None) -> tuple[str, str]:
    """Return the name and the version of the binary in a file, or two empty strings."""
    if content is None or not content.startswith(EXECUTABLE):
        return "", ""
    name, _, version = content[len(EXECUTABLE) : 80].strip().partition(" ")
    return name, version
