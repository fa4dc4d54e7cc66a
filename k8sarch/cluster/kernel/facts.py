"""Facts about machines, cables and processes."""

from dataclasses import dataclass
from typing import Literal

from .binary import KILLED
from .impairments import SENTENCES
from .journal import Fact, Notice

INTERRUPTED = 130  # the exit code after Ctrl-C

Sender = Literal["learner", "instructor", "colleague"]  # for a colleague, see ClusterSpec.past


@dataclass(frozen=True, slots=True)
class ClusterRacked(Fact):
    """The first change of every cluster."""

    seed: int
    machines: tuple[str, ...]

    def describe(self) -> str:
        return f"The cluster started with {len(self.machines)} machines and seed {self.seed}"


@dataclass(frozen=True, slots=True)
class CommandGiven(Fact):
    """A command from outside the cluster. `line` is the command, `describes` a sentence that also says who
    gave it."""

    line: str
    describes: str
    _sender: Sender = "learner"

    @property
    def sender(self) -> Sender:
        return self._sender

    def describe(self) -> str:
        return self.describes


@dataclass(frozen=True, slots=True)
class MachineAdded(Fact):
    machine: str
    role: str
    zone: str

    def describe(self) -> str:
        return f"{self.machine} was put into the rack"


@dataclass(frozen=True, slots=True)
class MachineRemoved(Fact):
    machine: str

    def describe(self) -> str:
        return f"{self.machine} was taken out of the rack"


@dataclass(frozen=True, slots=True)
class MachineWentDown(Fact):
    machine: str

    def describe(self) -> str:
        return f"{self.machine} lost its power; its processes are gone"


@dataclass(frozen=True, slots=True)
class MachineCameUp(Fact):
    """`without`: programs that are switched off on this machine and were not started."""

    machine: str
    without: tuple[str, ...] = ()

    def describe(self) -> str:
        except_text = f", but not {' and '.join(self.without)}" if self.without else ""
        return f"{self.machine} has power and starts its processes{except_text}"


@dataclass(frozen=True, slots=True)
class CertificatesExpired(Fact):
    """The certificates in the files of the machine `machine` have expired."""

    machine: str

    def describe(self) -> str:
        return f"The certificates on {self.machine} expired"


@dataclass(frozen=True, slots=True)
class CertificatesRenewed(Fact):
    """The machine `machine` got new certificates. Programs that had read the old ones keep them."""

    machine: str

    def describe(self) -> str:
        return f"{self.machine} got new certificates"


@dataclass(frozen=True, slots=True)
class Switched(Fact):
    """A program or a part of it was switched off or on, on every machine that runs it. `part` is empty when
    the whole program was switched."""

    process: str
    part: str
    is_on: bool

    def describe(self) -> str:
        subject = f"the {self.part} controller" if self.part else self.process
        return f"{subject} is switched {'on' if self.is_on else 'off'} on every machine"


@dataclass(frozen=True, slots=True)
class CableCut(Fact):
    machine: str

    def describe(self) -> str:
        return f"{self.machine} is cut off from the network; its processes keep running"


@dataclass(frozen=True, slots=True)
class CableJoined(Fact):
    machine: str

    def describe(self) -> str:
        return f"{self.machine} is on the network again"


@dataclass(frozen=True, slots=True)
class LinkSlowed(Fact):
    machine: str
    extra: int

    def describe(self) -> str:
        return f"Every message from and to {self.machine} takes {self.extra / 1000:g} ms longer"


@dataclass(frozen=True, slots=True)
class LinkRestored(Fact):
    machine: str

    def describe(self) -> str:
        return f"The network of {self.machine} is as fast as before"


@dataclass(frozen=True, slots=True)
class MachineImpaired(Fact):
    machine: str
    impairment: str

    def describe(self) -> str:
        return SENTENCES[self.impairment][0].format(self.machine)


@dataclass(frozen=True, slots=True)
class MachineRepaired(Fact):
    machine: str
    impairment: str

    def describe(self) -> str:
        return SENTENCES[self.impairment][1].format(self.machine)


@dataclass(frozen=True, slots=True)
class ProcessStarted(Fact):
    machine: str
    process: str

    def describe(self) -> str:
        return f"{self.process} started on {self.machine}"


@dataclass(frozen=True, slots=True)
class ProcessStopped(Fact):
    """`is_held`: a fault keeps it from being restarted."""

    machine: str
    process: str
    exit_code: int = 0
    is_held: bool = False

    def describe(self) -> str:
        if self.is_held or not self.exit_code:
            return f"{self.process} on {self.machine} stopped"
        outcome = "was killed" if self.exit_code == KILLED else f"exited with code {self.exit_code}"
        return f"{self.process} on {self.machine} {outcome}"


@dataclass(frozen=True, slots=True)
class ProcessFailed(Fact):
    """A program exited with an error. `message`: the last line that it printed."""

    machine: str
    process: str
    message: str

    def describe(self) -> str:
        return f"{self.process} on {self.machine} failed: {self.message}"


@dataclass(frozen=True, slots=True)
class FileChanged(Fact):
    """A configuration file or a binary was written or removed."""

    machine: str
    path: str
    exists: bool

    def describe(self) -> str:
        return f"{self.path} on {self.machine} was {'written' if self.exists else 'moved or deleted'}"


@dataclass(frozen=True, slots=True)
class ProcessFrozen(Fact):
    machine: str
    process: str

    def describe(self) -> str:
        return f"{self.process} on {self.machine} froze: it keeps its memory and does nothing"


@dataclass(frozen=True, slots=True)
class ProcessThawed(Fact):
    machine: str
    process: str

    def describe(self) -> str:
        return f"{self.process} on {self.machine} continues where it stopped"


@dataclass(frozen=True, slots=True)
class TerminalPrinted(Fact):
    """kubectl or etcdctl finished `line`. `text`: its output. `exit_code`: 0 on success.

    `directory`: for a line of an ssh session, the current one; "" if the connection is lost.
    """

    line: str
    text: str
    exit_code: int
    directory: str | None = None

    def describe(self) -> str:
        program = self.line.partition(" ")[0]
        first_line, _, other_lines = self.text.partition("\n")
        return (
            f"{program} printed: {first_line}{' …' if other_lines else ''}"
            if first_line
            else f"{program} printed nothing"
        )


@dataclass(frozen=True, slots=True)
class TerminalWrote(Fact):
    """A line that still runs has printed `text`. TerminalPrinted repeats it at the end."""

    line: str
    text: str

    def describe(self) -> str:
        return f"{self.line.partition(' ')[0]} printed: {self.text.partition(chr(10))[0]}"


@dataclass(frozen=True, slots=True)
class TerminationRequested(Notice):
    """The process got SIGTERM."""
