"""A shell on a machine of the cluster, which ssh has started."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..kernel.machine import Machine
from ..runtime.shell.call import Call, Outcome, Pause, Program
from ..runtime.shell.code import Compiled
from ..runtime.shell.parser import parse
from ..runtime.shell.task import FileEnd, Pipe, Task
from ..runtime.shell.tasks import PATH, Tasks
from .host import PIPE_MAX, Host, host_of
from .tools import ON_MACHINES, PACKAGED

if TYPE_CHECKING:
    from .script import Script


class Node(Host):
    """A machine of the cluster, as its programs see it."""

    def __init__(self, script: Script, machine: Machine) -> None:
        super().__init__(script)
        self.machine = machine
        self.hostname = machine.name

    @property
    def own_programs(self) -> Mapping[str, Program]:  # type: ignore[override]
        """The tools that are installed."""
        missing = [name for name in PACKAGED if f"usr/bin/{name}" not in self.machine.root.contents]
        return (
            {name: each for name, each in ON_MACHINES.items() if name not in missing}
            if missing
            else ON_MACHINES
        )


class Session:
    """A command on another machine. It uses the pipes of ssh; what goes to a file passes through `relays`."""

    def __init__(self, call: Call, machine: Machine, line: str) -> None:
        self.call, self.script = call, host_of(call).script
        self.tasks = Tasks(Node(self.script, machine), machine.files, call.tasks.credit, PIPE_MAX)
        self.tasks.count = 20_000
        sinks = call.task.sinks
        self.relays = {place: Pipe() for place in (1, 2) if isinstance(sinks[place], FileEnd)}
        shell = Task(0, 0, 0, Compiled(()), [None, None, None])
        shell.name, shell.is_bash, shell.folder = "bash", True, "/root"
        shell.variables = {"PATH": PATH, "HOME": "/root", "HOSTNAME": machine.name, "USER": "root"}
        shell.exported = dict.fromkeys(shell.variables)
        self.root = self.tasks.start_shell(
            shell, parse(line), [self.relays.get(place, sink) for place, sink in enumerate(sinks)]
        )

    def check(self) -> None:
        """End the processes if ssh has ended, and wake ssh if it has something to do."""
        task = self.call.task
        if task.number not in self.call.tasks.tasks or not task.command or task.command.memory is not self:
            for each in list(self.tasks.tasks.values()):
                self.tasks.end(each, 0)
            self.script.sessions.remove(self)
        elif not self.tasks.tasks or any(pipe.text for pipe in self.relays.values()):
            task.wakes = 0

    def go_on(self, call: Call) -> Outcome:
        """Take one step of ssh."""
        for descriptor, pipe in self.relays.items():
            text, pipe.text = pipe.text, ""
            call.tasks.write(call.task, descriptor, text)
        return Pause(None, self) if self.tasks.tasks else self.tasks.statuses.get(self.root.number, 0)
