"""The commands that a cluster accepts. They are its only input. Each has a text form of one line, which the
terminal, tapes, stories and lessons use.

    fault power_off machine=worker-2        heal power_off machine=worker-2
    fault switch_off process=scheduler      heal switch_off process=scheduler
    kubectl scale deployment web --replicas=5 -n shop
    etcdctl snapshot save backup.db         etcdutl snapshot restore backup.db
    ssh cp-1 kubeadm certs renew all        scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
    shell "kubectl apply -f - <<EOF\\nkind: …"    interrupt "kubectl get pods --watch"
    machine add worker-5 zone=b             machine remove worker-5
    visitors default/frontend               sends the visitors to that Service
    api 12 POST /api/v1/namespaces/shop/pods application/json {"kind": "Pod", …}
    api 12 HANGUP
    say "The network cable is out"          the answer to a lesson; changes nothing
    solved                                  an exercise has passed its checks; changes nothing
    move start 1                            move bind worker-2      in a cluster with a role; see roles/
    instructor fault power_off machine=worker-2     any of these commands, given by the instructor of a class
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple

import orjson

from .faults import Fault, FaultError, fault_from
from .kernel.facts import Sender
from .kubectl.parser import abbreviate_line
from .outside.users import SERVICE_KEY
from .roles import SENTENCES
from .terminal.remote_lines import split_session_line
from .terminal.typed import begins_program

if TYPE_CHECKING:
    from .cluster import Cluster


LINE_MAX = 2 * 1024 * 1024  # characters; enough for a request with a large document


class CommandError(ValueError):
    """The line is not a valid command, or this cluster cannot execute it. The text gives the reason. Nothing
    was changed."""


@dataclass(frozen=True, slots=True)
class Command:
    """A command for a cluster."""

    verb: ClassVar[str]
    sender: ClassVar[Sender] = "learner"

    def line(self) -> str:
        """Return the text form. The inverse is `parse_command`."""
        raise NotImplementedError

    def describe(self) -> str:
        """Describe the command in a sentence that begins with "You"."""
        raise NotImplementedError

    def execute(self, cluster: Cluster) -> None:
        """Execute the command now. Raises CommandError before anything has changed."""
        raise NotImplementedError

    def check(self, cluster: Cluster) -> None:
        """Raise CommandError if the command cannot be executed."""


@dataclass(frozen=True, slots=True)
class StartFault(Command):
    """Start a fault."""

    fault: Fault
    verb: ClassVar[str] = "fault"

    def line(self) -> str:
        return f"fault {self.fault.line()}"

    def describe(self) -> str:
        return self.fault.describe(heals=False)

    def check(self, cluster: Cluster) -> None:
        _check_fault(self.fault, cluster)

    def execute(self, cluster: Cluster) -> None:
        self.fault.start(cluster.world)


@dataclass(frozen=True, slots=True)
class EndFault(Command):
    """End a fault."""

    fault: Fault
    verb: ClassVar[str] = "heal"

    def line(self) -> str:
        return f"heal {self.fault.line()}"

    def describe(self) -> str:
        return self.fault.describe(heals=True)

    def check(self, cluster: Cluster) -> None:
        _check_fault(self.fault, cluster)

    def execute(self, cluster: Cluster) -> None:
        self.fault.end(cluster.world)


@dataclass(frozen=True, slots=True)
class Kubectl(Command):
    """A kubectl command typed on the workstation. Its output is recorded as TerminalPrinted."""

    typed: str
    verb: ClassVar[str] = "kubectl"

    def line(self) -> str:
        return self.typed

    def describe(self) -> str:
        head, applied = abbreviate_line(self.typed)
        return f"You applied {applied}" if applied else f"You typed: {head}"

    def execute(self, cluster: Cluster) -> None:
        cluster.workstation_process("kubectl").execute(self.typed)


@dataclass(frozen=True, slots=True)
class Script(Command):
    """One or more lines for the shell of the workstation. The output is recorded as for Kubectl.

    `files`: the names and contents of files that are written first. `action`: what the user did, if a page
    wrote the lines for them, such as "edited Deployment api: spec.replicas".
    """

    typed: str
    files: tuple[tuple[str, str], ...] = ()
    action: str = ""
    verb: ClassVar[str] = "shell"

    def line(self) -> str:
        argument: object = self.typed
        if self.action:
            argument = [self.typed, dict(self.files), self.action]
        elif self.files:
            argument = [self.typed, dict(self.files)]
        return f"{self.verb} {orjson.dumps(argument).decode()}"

    def describe(self) -> str:
        machine, typed = split_session_line(self.typed)
        where = f" on {machine}" if machine else ""
        deed, colon, details = self.action.partition(": ")
        if self.action:
            return f"You {deed}{where}{colon}{details}"
        return f"You typed{where}: {_shorten_to_first_line(typed)}"

    def find_typed_line(self) -> TypedLine | None:
        machine, typed = split_session_line(self.typed)
        if not self.action:
            return TypedLine(_shorten_to_first_line(typed), machine)
        deed, _, details = self.action.partition(": ")
        return TypedLine(details, machine) if deed == "typed" else None

    def execute(self, cluster: Cluster) -> None:
        kubectl = cluster.workstation_process("kubectl")
        kubectl.shell.keep_files(self.files)
        kubectl.execute(self.typed)


@dataclass(frozen=True, slots=True)
class Interrupt(Command):
    """Interrupt the command that was started with the line `typed`, as Ctrl-C does."""

    typed: str
    verb: ClassVar[str] = "interrupt"

    def line(self) -> str:
        return f"{self.verb} {orjson.dumps(self.typed).decode()}"

    def describe(self) -> str:
        return "You pressed Ctrl-C"

    def execute(self, cluster: Cluster) -> None:
        cluster.workstation_process("kubectl").interrupt(self.typed)


@dataclass(frozen=True, slots=True)
class AddMachine(Command):
    """Add a worker and switch it on."""

    name: str
    zone: str
    verb: ClassVar[str] = "machine"

    def line(self) -> str:
        return f"machine add {self.name} zone={self.zone}"

    def describe(self) -> str:
        return f"You put {self.name} into the rack"

    def check(self, cluster: Cluster) -> None:
        cluster.check_new_worker(self.name, self.zone)

    def execute(self, cluster: Cluster) -> None:
        cluster.add_worker(self.name, self.zone).power_on()


@dataclass(frozen=True, slots=True)
class RemoveMachine(Command):
    """Switch a worker off and remove it."""

    name: str
    verb: ClassVar[str] = "machine"

    def line(self) -> str:
        return f"machine remove {self.name}"

    def describe(self) -> str:
        return f"You took {self.name} out of the rack"

    def check(self, cluster: Cluster) -> None:
        machine = cluster.world.machines.get(self.name)
        if machine is None or machine.role != "worker":
            raise CommandError(f"There is no worker {self.name!r} to take out.")

    def execute(self, cluster: Cluster) -> None:
        cluster.world.remove_machine(self.name)


@dataclass(frozen=True, slots=True)
class SendVisitors(Command):
    """Send the visitors to a Service, also in a cluster that had none."""

    service: str
    verb: ClassVar[str] = "visitors"

    def line(self) -> str:
        return f"{self.verb} {self.service}"

    def describe(self) -> str:
        return f"You sent the visitors to {self.service}"

    def execute(self, cluster: Cluster) -> None:
        cluster.send_visitors(self.service)


@dataclass(frozen=True, slots=True)
class ApiCall(Command):
    """A request from a client outside the cluster. The response is recorded as ApiAnswered with the same
    `call`."""

    call: int
    method: str
    path: str
    body: Any = None
    content_type: str = "application/json"
    verb: ClassVar[str] = "api"

    def line(self) -> str:
        body = orjson.dumps(self.body).decode()
        return f"api {self.call} {self.method} {self.path} {self.content_type} {body}"

    def describe(self) -> str:
        return f"You sent {self.method} {self.path.partition('?')[0]}"

    def execute(self, cluster: Cluster) -> None:
        cluster.workstation_process("api-client").call(
            self.call, self.method, self.path, self.body, self.content_type
        )


@dataclass(frozen=True, slots=True)
class HangUp(Command):
    """An outside client ended its watch."""

    call: int
    verb: ClassVar[str] = "api"

    def line(self) -> str:
        return f"api {self.call} HANGUP"

    def describe(self) -> str:
        return "You ended a watch"

    def execute(self, cluster: Cluster) -> None:
        cluster.workstation_process("api-client").disconnect(self.call)


@dataclass(frozen=True, slots=True)
class Say(Command):
    """Answer a lesson that asks for the cause of a problem. Nothing changes in the cluster."""

    text: str
    verb: ClassVar[str] = "say"

    def line(self) -> str:
        return f"{self.verb} {orjson.dumps(self.text).decode()}"

    def describe(self) -> str:
        return f"You said: {self.text}"

    def execute(self, cluster: Cluster) -> None:
        pass


@dataclass(frozen=True, slots=True)
class Solved(Command):
    """Record that an exercise has passed its checks. Only the server gives it. Nothing changes."""

    verb: ClassVar[str] = "solved"

    def line(self) -> str:
        return self.verb

    def describe(self) -> str:
        return "You passed the checks"

    def execute(self, cluster: Cluster) -> None:
        pass


@dataclass(frozen=True, slots=True)
class Move(Command):
    """Start a round, or make a decision in the place of a component."""

    action: str
    name: str = ""
    verb: ClassVar[str] = "move"

    def line(self) -> str:
        return f"{self.verb} {self.action} {self.name}".strip()

    def describe(self) -> str:
        return SENTENCES[self.action].format(self.name)

    def is_possible(self, cluster: Cluster) -> bool:
        return cluster.rounds is not None and f"{self.action} {self.name}".strip() in cluster.rounds.moves()

    def check(self, cluster: Cluster) -> None:
        if not self.is_possible(cluster):
            raise CommandError("That move is not possible now. Nothing was changed.")

    def execute(self, cluster: Cluster) -> None:
        if cluster.rounds is None or not self.is_possible(cluster):  # after the events of this instant
            return
        if self.action == "start":
            cluster.start_round(cluster.rounds)
        else:
            cluster.rounds.make(self.action, self.name, self.describe())


@dataclass(frozen=True, slots=True)
class ByInstructor(Command):
    """A command that the instructor of a class gave. It has the same effect; only its description differs."""

    command: Command
    verb: ClassVar[str] = "instructor"
    sender: ClassVar[Sender] = "instructor"

    def line(self) -> str:
        return f"{self.verb} {self.command.line()}"

    def describe(self) -> str:
        return f"The instructor{self.command.describe().removeprefix('You')}"

    def check(self, cluster: Cluster) -> None:
        self.command.check(cluster)

    def execute(self, cluster: Cluster) -> None:
        self.command.execute(cluster)


@dataclass(frozen=True, slots=True)
class ByColleague(ByInstructor):
    """A command from the `past` of a ClusterSpec. It is not among the commands of a tape."""

    sender: ClassVar[Sender] = "colleague"

    def line(self) -> str:
        return self.command.line()

    def describe(self) -> str:
        return f"A colleague{self.command.describe().removeprefix('You')}"


def parse_command(line: str) -> Command:
    """Parse the text form of a command. Raises CommandError."""
    if len(line) > LINE_MAX or "\n" in line or "\r" in line:
        raise CommandError(f"A command is one line of at most {LINE_MAX} characters.")
    match line.split():
        case ["fault", name, *settings]:
            return StartFault(_parse_fault(name, settings))
        case ["heal", name, *settings]:
            return EndFault(_parse_fault(name, settings))
        case ["kubectl", *_]:
            return Kubectl(line.strip())
        case ["etcdctl" | "etcdutl" | "ssh" | "scp" | "ipmitool", *_]:
            return Script(line.strip())
        case ["shell", *_]:
            return _parse_script(line.strip().removeprefix("shell"))
        case ["interrupt", *_]:
            return Interrupt(_parse_string(line.strip().removeprefix("interrupt")))
        case ["solved"]:
            return Solved()
        case ["say", *_]:
            return Say(_parse_string(line.strip().removeprefix("say")))
        case ["move", action, *names] if action in SENTENCES and len(names) <= 1:
            return Move(action, *names)
        case ["machine", "add", name, zone] if zone.startswith("zone="):
            return AddMachine(name, zone.removeprefix("zone="))
        case ["machine", "remove", name]:
            return RemoveMachine(name)
        case ["visitors", *words]:
            if not SERVICE_KEY.fullmatch(" ".join(words)):
                raise CommandError("`visitors` needs the namespace and name of a Service, such as shop/web.")
            return SendVisitors(words[0])
        case ["instructor", verb, *_] if verb != "instructor":
            return ByInstructor(parse_command(line.strip().removeprefix("instructor").strip()))
        case ["api", call, "HANGUP"] if _is_call_number(call):
            return HangUp(int(call))
        case ["api", call, method, path, content_type, *rest] if _is_call_number(call):
            body = _parse_body(line.split(maxsplit=5)[-1]) if rest else None
            return ApiCall(int(call), method, path, body, content_type)
    raise CommandError(
        f"{line[:80]!r} is not a command. "
        "A command begins with fault, heal, kubectl, etcdctl, etcdutl or machine."
    )


def parse_typed_command(text: str) -> Kubectl | Script:
    """Return the command for what was typed into the terminal, where `kubectl` can be left out."""
    text = text.strip()
    if begins_program(text):
        return Script(text)
    if text.split()[0] != "kubectl":
        text = f"kubectl {text}"
    return Script(text) if "\n" in text else Kubectl(text)


def extract_typed_text(line: str) -> str:
    """Return what was typed into the terminal for a command on a tape, or ""."""
    line = line.removeprefix(f"{ByInstructor.verb} ")
    if line.startswith(f"{Script.verb} "):
        return _parse_script(line.removeprefix(Script.verb)).typed
    return line if line.startswith((Kubectl.verb, "etcdctl ", "etcdutl ")) else ""


class TypedLine(NamedTuple):
    """A line as the description of a command quotes it. `machine` is empty for the workstation."""

    text: str
    machine: str = ""


def find_typed_line(line: str) -> TypedLine | None:
    """Return what the description of a command quotes. Return None if it says what was done instead, as for a
    fault, an applied manifest or an edit."""
    if line.startswith(f"{Script.verb} "):
        return _parse_script(line.removeprefix(Script.verb)).find_typed_line()
    if line.startswith(Kubectl.verb):
        head, applied = abbreviate_line(line)
        return None if applied else TypedLine(head)
    return None


def _shorten_to_first_line(text: str) -> str:
    first_line, _, other_lines = text.partition("\n")
    return f"{first_line} …" if other_lines else first_line


def _is_call_number(text: str) -> bool:
    return text.isascii() and text.isdigit() and len(text) <= 20


def _parse_body(text: str) -> Any:
    try:
        return orjson.loads(text)
    except orjson.JSONDecodeError as error:
        raise CommandError(f"The body of the call is not JSON: {error}") from error


def _parse_script(argument: str) -> Script:
    match _parse_json(argument):
        case str(typed):
            return Script(typed)
        case [str(typed), dict(files)] if files and _are_texts(files):
            return Script(typed, tuple(files.items()))
        case [str(typed), dict(files), str(action)] if action and _are_texts(files):
            return Script(typed, tuple(files.items()), action)
    raise CommandError("`shell` needs a JSON string, or a JSON list of a string and an object with files.")


def _are_texts(files: dict[str, Any]) -> bool:
    return all(isinstance(text, str) for text in files.values())


def _parse_string(argument: str) -> str:
    value = _parse_json(argument)
    if not isinstance(value, str):
        raise CommandError("`interrupt` and `say` need a JSON string.")
    return value


def _parse_json(argument: str) -> Any:
    """Return the value, or None if the text is not JSON."""
    try:
        return orjson.loads(argument)
    except orjson.JSONDecodeError:
        return None


def _parse_fault(name: str, settings: list[str]) -> Fault:
    values = {}
    for setting in settings:
        key, equals, value = setting.partition("=")
        if not equals or key in values:
            raise CommandError(f"{setting[:40]!r} is not a setting; write key=value, each key once.")
        values[key] = value
    try:
        return fault_from(name, values)
    except FaultError as error:
        raise CommandError(str(error)) from error


def _check_fault(fault: Fault, cluster: Cluster) -> None:
    try:
        fault.check(cluster.world)
    except FaultError as error:
        raise CommandError(str(error)) from error
