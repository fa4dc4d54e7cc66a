"""A shell on a machine of the cluster, which ssh has started."""

from __future__ import annotations

from typing import NamedTuple

from ..kernel.clock import seconds
from ..kernel.machine import Machine
from ..shell.call import Call, Outcome, Pause
from ..shell.code import Compiled
from ..shell.task import FileEnd, Pipe, Task
from ..shell.tasks import Tasks
from .host import PIPE_MAX, host_of, login_shell, save_shell_state
from .machine_host import MachineHost
from .tools.log_files import FilesWithLogs
from .tools.ssh import FAILED

KEEP_ALIVE = seconds(2)
LOGINS_MAX = 12
FIRST_PROCESS = 20_000


class Login(NamedTuple):
    """A shell that lasts from line to line. `boot`: how often its machine had started when it began."""

    shell: Task
    boot: int


class Session:
    """One command. It uses the pipes of ssh; what goes to a file passes through `relays`. Commands with the
    same `name` share a Login."""

    def __init__(self, call: Call, machine: Machine, code: Compiled, name: str) -> None:
        self.call, self.script, self.machine, self.name = call, host_of(call).script, machine, name
        logins = self.script.shell.logins
        existing_login = logins.pop(name, None)
        self.login: Login = existing_login or Login(login_shell(machine.name), machine.runs["systemd"])
        if name:
            logins[name], self.script.directory = self.login, self.login.shell.folder
            if len(logins) > LOGINS_MAX:
                del logins[next(iter(logins))]
        self.tasks = Tasks(
            MachineHost(self.script, machine), FilesWithLogs(machine), call.tasks.credit, PIPE_MAX
        )
        self.tasks.count = FIRST_PROCESS
        self.relays = {
            descriptor: Pipe() for descriptor in (1, 2) if isinstance(call.task.sinks[descriptor], FileEnd)
        }
        sinks = [self.relays.get(descriptor, sink) for descriptor, sink in enumerate(call.task.sinks)]
        self.root = self.tasks.start_shell(self.login.shell, code, sinks)
        self.is_broken = False

    def check(self) -> None:
        """End the processes if ssh or the connection has ended, and wake ssh if it has something to do."""
        task, machine = self.call.task, self.machine
        if task.number not in self.call.tasks.tasks or not task.command or task.command.memory is not self:
            self.hang_up()
            self.script.sessions.remove(self)
            return
        if (
            not machine.power
            or machine.world.is_down(machine.name)
            or machine.runs["systemd"] != self.login.boot
        ):
            self.is_broken = True
            self.hang_up()
        if not self.tasks.tasks or any(pipe.text for pipe in self.relays.values()):
            task.wakes = 0

    def hang_up(self) -> None:
        for task in list(self.tasks.tasks.values()):
            self.tasks.end(task, FAILED)

    def resume(self, call: Call) -> Outcome:
        """Take one step of ssh."""
        for descriptor, pipe in self.relays.items():
            text, pipe.text = pipe.text, ""
            call.tasks.write(call.task, descriptor, text)
        if self.tasks.tasks:
            return Pause(KEEP_ALIVE, self)
        if self.name:
            save_shell_state(self.login.shell, self.root)
            self.script.directory = "" if self.is_broken else self.login.shell.folder
        if self.is_broken:
            self.script.shell.logins.pop(self.name, None)
            call.tasks.write(call.task, 2, "client_loop: send disconnect: Broken pipe\n")
        return self.tasks.statuses.get(self.root.number, 0)
