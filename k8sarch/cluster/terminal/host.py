"""The machine on which a shell of the terminal runs, as its programs see it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import TYPE_CHECKING, cast

from ..api.times import EPOCH
from ..cni.address_plan import machine_of
from ..cni.connections import connection_of, follow
from ..kernel.clock import Instant, ms
from ..kernel.component import Component
from ..kernel.files import FULL_DISK
from ..kubectl.local_port import LOCALHOST, LocalRequest
from ..runtime.containers import Containers
from ..runtime.surroundings import TOOLS, with_reply
from ..shell.call import Call, Later, Program
from ..shell.code import Compiled
from ..shell.commands import COMMANDS, name_in_path
from ..shell.commands.network import UNKNOWN_HOST, HttpRequest, HttpResponse
from ..shell.task import Task
from ..shell.tasks import PATH
from ..shell.user import User
from .absent_programs import advice_for

if TYPE_CHECKING:
    from .script import Script


HOME = "/root"
LOCALHOSTS = ("localhost", LOCALHOST, "::1")
IPV4 = re.compile(r"(\d{1,3}\.){3}\d{1,3}")
REQUEST_COST = 200
SHELL_STATE_MAX = 1_048_576  # bytes of the variables and functions that last from line to line
PIPE_MAX = 1_048_576
PROGRAMS = TOOLS["debian"] - {"apt", "apt-get", "getent", "perl"}


class Host:
    """A machine, not a container. `terminal`: the component that runs the shell."""

    hostname = ""
    ip = "127.0.1.1"
    is_known = True
    stop_code = 0
    is_busybox = False
    log = None
    user = User()
    installed = PROGRAMS  # the names of the commands that it shares with containers
    own_programs: Mapping[str, Program] = MappingProxyType({})

    def __init__(self, script: Script) -> None:
        self.script = script
        self.terminal = script.terminal
        self.machine = self.terminal.machine

    def wake(self, task: Task) -> None:
        """Call the paused command of a task again."""
        task.wakes = 0
        self.terminal.after(0, self.script.resume)

    @property
    def stand_in(self) -> Program:
        """What runs in place of a binary file."""
        return refuse_binary

    def find_installed(self, word: str, arguments: list[str]) -> Program | None:
        """Return the command of the shell that a word names, if the machine has it."""
        name = name_in_path(word)
        return COMMANDS.get(name) if name in self.installed else None

    def has_own(self, word: str) -> bool:
        """Return False: only a container has a main program of its own."""
        return False

    def advice(self, words: list[str]) -> str:
        """Return what to type instead of a command that does not exist, or ""."""
        return advice_for(words)

    def date(self, now: Instant) -> datetime:
        """Return the wall time."""
        return EPOCH + timedelta(microseconds=now + self.machine.clock_skew)

    def random(self) -> int:
        """Return a random number below 32768."""
        return self.terminal.rng.below(32_768)

    def allocate(self, size: int, cpu: int) -> None:
        """Do nothing: there is always enough memory and CPU."""

    def free_disk(self) -> int:
        """Return the free bytes on the disk."""
        return FULL_DISK // 2

    def ask_local_port(self, request: HttpRequest) -> Later | None:
        """Send a request to `kubectl port-forward` or `kubectl proxy`, if one listens on its port."""
        verb = next((verb for verb in self.terminal.running if request.port in verb.ports), None)
        if verb is None:
            return None
        local_request = LocalRequest(
            request, Later(), self.terminal, self.script.resume, self.terminal.world.now
        )
        self.terminal.after(0, verb.serve, local_request)
        return local_request.reply

    def ask_pod(self, sender: Component, request: HttpRequest) -> HttpResponse:
        """Send a request to the pod to which an address leads from the machine of `sender`."""
        world, host = sender.world, request.host
        if not IPV4.fullmatch(host):
            return HttpResponse(error=UNKNOWN_HOST)
        trace = follow(sender, self.ip, host, request.port)._replace(at=sender.now)
        connection = connection_of(trace)
        reply = HttpResponse(error=connection.error, took=ms(1))
        if not connection.error:
            programs = world.machines[machine_of(connection.ip)].component("containers", Containers).programs
            reply = programs.respond(
                connection.ip,
                connection.port,
                trace.seen_as or self.ip,
                request.path,
                request.named or host,
                "",
                request.method,
                request.headers,
            )
            delay = world.links.request_delay(sender.machine.name, trace.node)
            delay += world.links.request_delay(trace.node, machine_of(connection.ip))
            reply = reply._replace(took=reply.took + delay)
            trace = (reply.onward or with_reply(trace, reply))._replace(balancer=trace.balancer)
        world.traces.last = trace
        if sender is self.terminal:
            world.traces.typed = trace
        return reply._replace(address=host)


def refuse_binary(call: Call) -> int:
    """Report that a binary file cannot run."""
    return call.print_error("cannot execute binary file: Exec format error", 126)


def login_shell(hostname: str) -> Task:
    """Return the shell of which each line gets a copy."""
    shell = Task(0, 0, 0, Compiled(()), [None, None, None])
    shell.name, shell.is_bash, shell.folder = "bash", True, HOME
    shell.variables = {"PATH": PATH, "HOME": HOME, "HOSTNAME": hostname, "USER": "root"}
    shell.exported = dict.fromkeys(shell.variables)
    return shell


def save_shell_state(shell: Task, ended: Task) -> None:
    """Keep the variables and the current directory of a line that has ended, unless they are too large."""
    if ended.size_of_names({}) <= SHELL_STATE_MAX:
        for name in ("variables", "exported", "functions", "folder", "status", "background"):
            setattr(shell, name, getattr(ended, name))


def host_of(call: Call) -> Host:
    """The machine on which one of its own programs runs."""
    return cast(Host, call.host)
