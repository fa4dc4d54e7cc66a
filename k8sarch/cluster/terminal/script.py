"""Runs the lines of the terminal that need a shell: pipes, files, here-documents, variables and loops.

The shell and its programs are those of the containers (`shell`). The workstation has a small disk and
one shell, which keeps its variables and current directory from line to line.

Simplified: a program reads at most 1 MiB from a pipe, and a line runs for at most an hour of cluster time.
curl and wget reach node ports, and the local ports of `kubectl port-forward` and `kubectl proxy`, but not the
internet.
"""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, cast

from ..cni.connections import REFUSED
from ..installation.downloads import download
from ..kernel.clock import Instant, minutes
from ..kernel.cost import (
    TooExpensive,
    budget,
    charge,
    meter,
)
from ..kernel.facts import INTERRUPTED, TerminalWrote
from ..kernel.files import FileFault, Files, Space, Volume
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from ..kubectl.local_port import LOCALHOST
from ..kubectl.printers import PRINTED_MAX
from ..runtime.programs import KILLED
from ..runtime.surroundings import PUBLIC_NAME, ask_internet
from ..shell.call import Call, Later, Program
from ..shell.code import Compiled
from ..shell.commands.control import CONTROL
from ..shell.commands.network import HttpRequest, HttpResponse
from ..shell.commands.system import SYSTEM, kill, kill_named
from ..shell.credit import STEP_COST_MAX, Credit, Processor
from ..shell.options import Programs
from ..shell.parser import parse
from ..shell.task import Pipe, Task
from ..shell.tasks import TOO_EXPENSIVE, Tasks
from ..shell.words import SyntaxFault
from .host import HOME, LOCALHOSTS, PIPE_MAX, REQUEST_COST, Host, login_shell, save_shell_state
from .session import Login, Session
from .tools import EVERYWHERE
from .typed import PROGRAMS

if TYPE_CHECKING:
    from .terminal import Terminal


SCRIPTS_MAX = 8  # that run at the same time
LASTS_MAX = minutes(60)
BURST = 300_000  # the credit of a line; enough to search the longest list of kubectl without waiting
MEMORY_MAX = 24 * 1_048_576  # bytes that all running lines hold in variables, pipes and code
PIDS_PER_LINE = 1_000  # the numbers that each line has for its processes
OWN_PROGRAMS = Programs()


@OWN_PROGRAMS.register_like(SYSTEM, "kill")
def end_jobs(call: Call) -> int:
    """kill, also for the jobs and processes of earlier lines"""
    script = cast("Workstation", call.host).script
    jobs = {f"%{number}": str(process) for number, process in script.running_jobs().items()}
    status = 0 if call.operands else kill(call)
    for word in call.operands:
        charge(20 + 3 * len(call.options))
        word = jobs.get(word, word)
        owner = next((other for other in script.terminal.scripts if other.has_process(word)), script)
        status = kill_named(call, owner.tasks, word) or status
        script.terminal.drop(owner)
        script.terminal.after(0, owner.resume)
    return status


@OWN_PROGRAMS.register_unparsed("kubeadm")
def run_elsewhere(call: Call) -> int:
    """kubeadm"""
    line = " ".join(("ssh cp-1", call.name, *call.arguments))
    return call.print_error(f"this program is on the machines of the control plane. Try: {line}", 127)


@OWN_PROGRAMS.register_like(CONTROL, "jobs")
def list_jobs(call: Call) -> int:
    """jobs"""
    script = cast("Workstation", call.host).script
    for number, process in script.running_jobs().items():
        owner = next(other for other in script.terminal.scripts if other.has_process(str(process)))
        charge(10)
        call.print(f"[{number}]   Running                 {owner.line}\n")
    return 0


class Workstation(Host):
    """The machine of the terminal, as its programs see it."""

    hostname = "workstation"
    ip = "198.51.100.10"
    installed = PROGRAMS
    own_programs: Mapping[str, Program] = {**EVERYWHERE, **OWN_PROGRAMS}

    def job(self, process: int) -> int:
        """Return the number of a new job in the background."""
        number = max(self.script.running_jobs(), default=0) + 1
        self.script.shell.jobs[number] = process
        return number

    def fetch(self, request: HttpRequest) -> HttpResponse | Later:
        """Send an HTTP request to a local port or to a node port."""
        charge(REQUEST_COST + len(request.content) // 10)
        if text := download(f"https://{request.host}{request.path}"):
            return HttpResponse(200, text)
        if request.host in LOCALHOSTS:
            return self.ask_local_port(request) or HttpResponse(error=REFUSED, address=LOCALHOST)
        if request.path != "/" and PUBLIC_NAME.search(request.host[:253]):
            return ask_internet(request)
        return self.ask_pod(self.terminal, request)


class Shell:
    """The state that lasts from line to line: files, variables and the current directory."""

    def __init__(self) -> None:
        volume = Volume()
        volume.contents = {HOME.strip("/"): None, "tmp": None}
        self.files = Files(volume, [], Space())
        self.processor = Processor()
        self.task = login_shell(Workstation.hostname)
        self.task.options = "i"
        self.logins: dict[str, Login] = {}  # the shells on other machines
        self.jobs: dict[int, int] = {}  # job in the background → its process
        self.processes = PIDS_PER_LINE  # the number of the last process, as far as lines have theirs

    def keep_files(self, files: tuple[tuple[str, str], ...]) -> None:
        """Write files into the current directory, until the disk is full."""
        with suppress(FileFault):
            for name, text in files:
                self.files.write(posixpath.join(self.task.folder, posixpath.basename(name)), text)


class Script:
    """A running script: one line, or several such as a loop."""

    def __init__(self, terminal: Terminal, shell: Shell, line: str) -> None:
        self.terminal = terminal
        self.shell = shell
        self.line = line
        self.because: Causes = terminal.world.because
        self.refusals: Causes = ()
        self.exit_code = 0  # of the first kubectl that failed
        self.text = ""
        self.shown = 0  # the characters of `text` that are shown already
        self.began = terminal.world.now
        self.ends = self.began + LASTS_MAX
        self.wakes: Instant | None = None
        self.output = Pipe()
        credit = Credit(shell.processor, terminal.world.now, BURST)
        self.tasks = Tasks(Workstation(self), shell.files, credit, PIPE_MAX)
        self.tasks.count = shell.processes
        shell.processes += PIDS_PER_LINE
        self.sessions: list[Session] = []  # its commands on other machines
        self.directory: str | None = None  # see TerminalPrinted
        self.root: Task | None = None  # the shell; None when only jobs in the background are left

    def start(self) -> None:
        """Begin to execute the line."""
        credit, before = self.tasks.credit, meter.spent
        try:
            with budget(STEP_COST_MAX):
                self.root = self.tasks.start_shell(
                    self.shell.task, parse(self.line), [None, self.output, self.output]
                )
        except (SyntaxFault, TooExpensive) as fault:
            self.text, self.exit_code = f"bash: {str(fault) or TOO_EXPENSIVE}\n", 2
            self.end()
            return
        self.root.parent, self.root.background = 0, self.shell.task.background
        credit.spend(meter.spent - before)
        self.resume()

    def resume(self, _: object = None) -> None:
        """Run the programs until all of them wait."""
        if self not in self.terminal.scripts:
            return
        world = self.terminal.world
        world.because = self.because
        while True:
            wake = self.run(world.now)
            text, self.output.text = self.output.text, ""
            self.text += text
            if not text or len(self.text) > PRINTED_MAX:
                break
        if sum(script.memory for script in self.terminal.scripts) > MEMORY_MAX:
            max(self.terminal.scripts, key=lambda script: script.memory).kill()
            if self not in self.terminal.scripts:
                return
        self.terminal.drop(self)
        is_over = not self.tasks.tasks or len(self.text) > PRINTED_MAX or world.now >= self.ends
        if self.root is not None and (is_over or not self.has_process(str(self.root.number))):
            save_shell_state(self.shell.task, self.root)
            self.root = None
        if is_over:
            self.end()
        elif len(self.text) > self.shown:
            self.terminal.record(TerminalWrote(self.line, self.text[self.shown :]), self.because)
            self.shown = len(self.text)
        if wake is not None and wake != self.wakes:
            self.terminal.after(min(wake, self.ends) - world.now, self.wake, wake, self.because)
        self.wakes = wake

    def run(self, now: Instant) -> Instant | None:
        """Run the programs on all machines as far as the credit allows. Returns when the next one is due."""
        credit = self.tasks.credit
        while True:
            self.check_sessions()
            ready = [tasks for tasks in self.everywhere if tasks.has_ready(now)]
            if not ready:
                return min(filter(None, (tasks.next_wake() for tasks in self.everywhere)), default=None)
            if credit.available(now) <= 0:
                return credit.wait(now)
            for tasks in ready:
                before = meter.spent
                tasks.run_slice(now, credit.available(now) // len(ready) + 1)
                credit.spend(meter.spent - before)

    @property
    def everywhere(self) -> list[Tasks]:
        """Its processes on the workstation and on other machines."""
        return [self.tasks, *(session.tasks for session in self.sessions)]

    @property
    def memory(self) -> int:
        """About how many bytes its processes hold."""
        return sum(tasks.memory for tasks in self.everywhere)

    def connect(self, call: Call, machine: Machine, code: Compiled, name: str) -> Session:
        """Start a command on another machine."""
        self.sessions.append(Session(call, machine, code, name))
        return self.sessions[-1]

    def check_sessions(self) -> None:
        for session in list(self.sessions):
            session.check()

    def wake(self, wake: Instant) -> None:
        """Continue after a pause."""
        if self.wakes == wake:
            self.wakes = None
            self.resume()

    def has_process(self, number: str) -> bool:
        """Return whether one of the line's processes has this number."""
        return number.isdecimal() and int(number[:9]) in self.tasks.tasks

    def running_jobs(self) -> dict[int, int]:
        """Return the jobs in the background of all lines: number → process."""
        jobs, scripts = self.shell.jobs, self.terminal.scripts
        for number, process in list(jobs.items()):
            if not any(script.has_process(str(process)) for script in scripts):
                del jobs[number]
        return jobs

    def interrupt(self) -> None:
        """End the line, as Ctrl-C does."""
        self.text, self.exit_code = f"{self.text}^C", INTERRUPTED
        self.end()

    def kill(self) -> None:
        """End the line, as the kernel does when there is no memory left."""
        self.text, self.exit_code = f"{self.text}Killed", KILLED
        self.end()

    def end(self) -> None:
        """Record the output of the script."""
        self.terminal.scripts.remove(self)
        self.terminal.drop(self)
        self.terminal.show(
            self.line,
            self.text.removesuffix("\n"),
            self.exit_code,
            merge(self.refusals, self.because),
            self.directory,
        )
        self.text, self.root = "", None  # a timer can refer to the script for another hour
        for tasks in self.everywhere:
            tasks.tasks.clear()
        self.sessions.clear()
