"""The service manager of a machine. It starts the enabled units, and restarts them as their files say.

Source: systemd.service(5); the messages are those of systemd 255.

Simplified: systemd runs only the programs of Kubernetes, and knows no dependencies between units. It waits at
least a second before a restart, and has no limit for the number of restarts.
"""

from __future__ import annotations

from contextlib import suppress
from sys import intern
from typing import NamedTuple

from ..kernel.binary import KILLED, Invocation, LogEntry, StartError, identify_executable, lines_of
from ..kernel.clock import Instant, seconds
from ..kernel.component import Component
from ..kernel.cost import TooExpensive, budget
from ..kernel.files import FileFault
from ..kernel.machine import START_COST_MAX, Machine
from .boot import set_up_kernel
from .units import WANTS, UnitFile, read_unit

ACTIVE, RESTARTING, INACTIVE, FAILED = "active", "activating", "inactive", "failed"
EXEC_FAILED = 203
STATUS_NAMES = {1: "FAILURE", 2: "INVALIDARGUMENT", EXEC_FAILED: "EXEC", 255: "EXCEPTION"}
RESTART_DELAY_MIN = seconds(1)
UNITS_MAX = 10
JOURNAL_MAX = 200  # lines of one unit
LINE_MAX = 2_000


class JournalLine(NamedTuple):
    """`source`: the program with its process number, such as systemd[1]."""

    at: Instant
    source: str
    text: str | LogEntry

    def lines(self) -> list[str]:
        """Return its text. Outside a container, the header of klog has another process number than 1."""
        pid = self.source.rpartition("[")[2][:-1]
        return [line.replace("       1 ", f" {pid:>7} ", 1) for line in lines_of(self.text)]


class Service:
    """A loaded unit, and the supervisor of its process."""

    def __init__(self, systemd: Systemd, name: str, file: UnitFile) -> None:
        self.systemd = systemd
        self.name = name
        self.file = file
        self.state = INACTIVE
        self.since = systemd.now
        self.process = ""  # the name of the component that it last started
        self.pid = 0
        self.exit_code = 0
        self.restarts = 0

    @property
    def title(self) -> str:
        return f"{self.name} - {self.file.setting('Description')}"

    @property
    def journal(self) -> list[JournalLine]:
        """Its newest lines, also from earlier boots."""
        return self.systemd.file(f"journal {self.name}").synced

    def start(self, _: None = None) -> None:
        """Start the program, unless it runs."""
        systemd, machine = self.systemd, self.systemd.machine
        if self.state == ACTIVE:
            return
        systemd.disarm(f"{self.name}: restart")
        try:
            with budget(START_COST_MAX):
                command = self.file.command(machine.files) or ("",)
        except (FileFault, TooExpensive) as error:
            self.fail(f"Failed to load environment files: {str(error) or 'Argument list too long'}", 1)
            return
        content = machine.files.content(command[0])
        name, version = identify_executable(content)
        process = machine.find_program(name)
        if not process:
            why = "No such file or directory" if content is None else "Exec format error"
            self.fail(f"Failed at step EXEC spawning {command[0]}: {why}", EXEC_FAILED)
            return
        self.process = process
        if process in machine.off:
            self.enter(INACTIVE)
            machine.when_released(process, systemd, self.start)
            return
        self.pid = systemd.last_pid = systemd.last_pid + 37
        self.enter(ACTIVE)
        self.log(f"Started {self.title}.")
        try:
            machine.execute(process, Invocation(command, machine.files, version, self))
        except StartError as error:
            self.exited(error.exit_code)

    def stop(self, _: None = None) -> None:
        """Stop the program, and do not restart it."""
        self.systemd.disarm(f"{self.name}: restart")
        state = self.state
        if state in (ACTIVE, RESTARTING):
            self.enter(INACTIVE)
            if state == ACTIVE:
                self.log(f"Stopping {self.title}...")
                self.systemd.machine.terminate(self.process)
            self.log(f"Stopped {self.title}.")

    def fail(self, message: str, exit_code: int) -> None:
        """Handle a program that could not be executed."""
        self.log(f"{self.name}: {message}")
        machine, name = self.systemd.machine, self.name.removesuffix(".service")
        machine.record_failure(machine.find_program(name) or name, message)
        self.state = ACTIVE
        self.exited(exit_code)

    def exited(self, exit_code: int) -> None:
        systemd, machine = self.systemd, self.systemd.machine
        self.exit_code, policy = exit_code, self.file.setting("Restart")
        if exit_code:
            self.log(f"{self.name}: Main process exited, {self.describe_exit()}")
            self.log(f"{self.name}: Failed with result '{'signal' if exit_code == KILLED else 'exit-code'}'.")
        else:
            self.log(f"{self.name}: Deactivated successfully.")
        wants_restart = self.state == ACTIVE and (policy == "always" or policy == "on-failure" and exit_code)
        if wants_restart and not machine.is_held(self.process):
            self.enter(RESTARTING)
            delay = max(self.file.restart_delay, RESTART_DELAY_MIN)
            then = f"Then systemd starts {self.name} again."
            systemd.arm(f"{self.name}: restart", delay, self.restart, None, None, then)
        elif wants_restart:  # a fault holds it, as `systemctl stop` before the restart would
            self.enter(INACTIVE)
            self.log(f"Stopped {self.title}.")
        else:
            self.enter(FAILED if exit_code else INACTIVE)
        machine.when_released(self.process, systemd, self.start)

    def restart(self, _: None) -> None:
        if self.systemd.machine.is_held(self.process):
            self.enter(INACTIVE)
            return
        self.restarts += 1
        self.log(f"{self.name}: Scheduled restart job, restart counter is at {self.restarts}.")
        self.start()

    def describe_exit(self) -> str:
        """Return how the last process ended."""
        if self.exit_code == KILLED:
            return "code=killed, status=9/KILL"
        name = STATUS_NAMES.get(self.exit_code, "n/a") if self.exit_code else "SUCCESS"
        return f"code=exited, status={self.exit_code}/{name}"

    def enter(self, state: str) -> None:
        self.state, self.since = state, self.systemd.now

    def write(self, text: str) -> None:
        for line in text.splitlines()[-JOURNAL_MAX:]:
            self.append(line)

    def append(self, entry: str | LogEntry) -> None:
        self.log(entry, intern(f"{self.name.removesuffix('.service')}[{self.pid}]"))

    def log(self, text: str | LogEntry, source: str = "systemd[1]") -> None:
        journal = self.journal
        journal.append(
            JournalLine(self.systemd.now, source, text[:LINE_MAX] if isinstance(text, str) else text)
        )
        del journal[:-JOURNAL_MAX]

    def health_changed(self) -> None:
        """Do nothing: systemd sends no probes."""


class Systemd(Component):
    """Process 1. `services`: the loaded units, by their full names."""

    def __init__(self, machine: Machine, name: str) -> None:
        super().__init__(machine, name)
        self.services: dict[str, Service] = {}
        self.last_pid = 600
        self.booted = self.now

    def start(self) -> None:
        because = self.world.because
        if self.machine.runs[self.name] > 1:
            with suppress(FileFault, TooExpensive), budget(START_COST_MAX):
                set_up_kernel(self.machine.files)
        for name in self.machine.files.names(WANTS)[:UNITS_MAX]:
            if service := self.load(name):
                service.start()
                self.world.because = because

    def load(self, name: str) -> Service | None:
        """Return a unit, or None if there is none. Its files are read only the first time."""
        if name not in self.services and len(self.services) < UNITS_MAX and (file := self.read(name)).paths:
            self.services[name] = Service(self, name, file)
        return self.services.get(name)

    def reload(self) -> None:
        """Read the files of all loaded units again, as `systemctl daemon-reload` does."""
        for name, service in self.services.items():
            service.file = self.read(name)

    def read(self, name: str) -> UnitFile:
        """Return a unit as it is on the disk."""
        try:
            with budget(START_COST_MAX):
                return read_unit(self.machine.files, name)
        except (FileFault, TooExpensive):
            return UnitFile((), {})
