"""A machine: power, network cable, clock, disk, and the processes that run on it.

This is the hardware. The API object that describes it is a Node.
"""

from __future__ import annotations

from contextlib import suppress
from sys import intern
from typing import TYPE_CHECKING, Any, TypeVar

from .binary import KILLED, Binary, Invocation, StartError
from .clock import Duration, Instant
from .component import FROZEN, RUNNING, Component, ConnectionClosed
from .cost import TooExpensive, budget
from .disk import Disk
from .event_queue import Callback
from .facts import (
    CableCut,
    CableJoined,
    CertificatesExpired,
    FileChanged,
    LinkRestored,
    LinkSlowed,
    MachineCameUp,
    MachineImpaired,
    MachineRepaired,
    MachineWentDown,
    ProcessFailed,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
    TerminationRequested,
)
from .files import SPACE_MAX, Files, Space, Volume, is_within
from .impairments import PACKET_LOSS, SILENCING, SKEWS
from .journal import Fact, Notice, merge
from .proc import FORWARDING, HOSTNAME, SWAPS
from .rng import Rng
from .tls import TLSError, TLSFiles

if TYPE_CHECKING:
    from .world import World

C = TypeVar("C", bound=Component)

CAPACITY = {"cpu": "4", "memory": "8Gi", "pods": "110", "ephemeral-storage": "100Gi"}
FIRST_CHANGE = 1  # the number of a cluster's first change
START_COST_MAX = 30_000  # for reading the flags and files of a program
# Changes of these files are facts.
RECORDED_FOLDERS = ("/etc", "/usr", "/opt/cni", "/var/lib/kubelet", "/var/lib/etcd")
RECORDED_PATHS = (*RECORDED_FOLDERS, FORWARDING, HOSTNAME, SWAPS)
FILE_CHANGES_MAX = 100
EXPIRIES_MAX = 20
MESSAGE_MAX = 400


class Machine:
    """A machine of the cluster. `role` is control-plane, worker or outside.

    `programs` are the components that it can run. Those that have one of `binaries` run only if systemd or
    the container runtime executes it. The others start, in order, when the machine gets power.
    """

    __slots__ = (
        "world",
        "name",
        "role",
        "zone",
        "capacity",
        "power",
        "clock_skew",
        "impairments",
        "disk",
        "expiries",
        "programs",
        "components",
        "off",
        "starts",
        "runs",
        "files",
        "file_changes",
        "changed_files",
        "binaries",
        "invocations",
        "stopped",
        "release_callbacks",
    )

    def __init__(self, world: World, name: str, role: str, zone: str) -> None:
        self.world = world
        self.name = name
        self.role = role
        self.zone = zone
        self.capacity = CAPACITY  # as in the status of a Node; never modified
        self.power = False
        self.clock_skew: Duration = 0
        self.impairments: dict[str, int] = {}  # see impairments.py → the change with which it began
        self.disk = Disk()
        self.expiries: dict[Instant, int] = {}  # of certificates in use → the change that recorded it, or 0
        self.programs: dict[str, tuple[type[Component], dict[str, Any]]] = {}
        self.components: dict[str, Component] = {}
        self.off: dict[str, bool] = {}  # programs that do not start with the machine
        self.starts = 0  # gives a restarted process new random numbers
        self.runs: dict[str, int] = {}  # program → how often it was started
        self.files = Files(Volume(), [], Space(self.impairments))
        self.root.watcher = self.note_file
        self.file_changes: dict[str, int] = {}  # path → the number of its last change
        self.changed_files: dict[str, None] = {}  # paths whose changes are not reported yet
        self.binaries: dict[str, Binary] = {}
        self.invocations: dict[str, Invocation] = {}  # of the running binaries
        self.stopped: dict[str, bool] = {}  # programs that a fault keeps from being restarted
        self.release_callbacks: dict[str, tuple[Component, Callback, object]] = {}  # see `when_released`

    def component(self, name: str, kind: type[C]) -> C:
        """The running process `name`, which is a `kind`. Raises KeyError."""
        return self.components[name]  # type: ignore[return-value]  # the name determines the class

    def power_on(self) -> None:
        """Switch the machine on. Every program starts with empty memory and the synced data on the disk."""
        if self.power:
            return
        self.power = True
        self.disk.alive = True
        is_new = self.starts == 0
        self.world.record_state_change(self.name, MachineCameUp(self.name, tuple(self.off)), routine=is_new)
        for process in self.programs:
            if process not in self.off and process not in self.binaries:
                self.spawn(process, {}).start()
            if not is_new:  # some connections may have gone through the previous process
                self.world.close_connections_through(f"{self.name}/{process}")

    def power_off(self) -> None:
        """Cut the power. Memory and unsynced data are lost, and peers are not notified."""
        if not self.power:
            return
        self.power = False
        for component in self.components.values():
            component.die()
        self.components.clear()
        self.invocations, self.stopped, self.release_callbacks = {}, {}, {}
        self.disk = self.disk.lose_power()
        self.world.record_state_change(self.name, MachineWentDown(self.name))

    def switch_off(self, process: str) -> None:
        """Ask the program to terminate, and do not start it with the machine any more."""
        self.off[process] = True
        self.terminate(process)

    def switch_on(self, process: str) -> None:
        """Start the program with the machine again, and start it now if the machine has power."""
        self.off.pop(process, None)
        self.start(process)

    def stop(self, process: str) -> None:
        """End the process (SIGKILL), and keep its supervisor from restarting it until `start` is called."""
        if process in self.components:
            self.stopped[process] = True
            self.exit(process, KILLED)
        elif self.power and process in self.runs and not self.is_held(process):  # it waits for its restart
            self.stopped[process] = True
            self.world.record_state_change(
                f"{self.name}/{process}", ProcessStopped(self.name, process, KILLED, is_held=True)
            )

    def start(self, process: str) -> None:
        """Undo `stop`: start the program, or let its supervisor start it."""
        self.stopped.pop(process, None)
        if not self.power or process in self.components:
            return
        if process not in self.binaries:
            component = self.spawn(process, {})
            self.world.record_state_change(component.address, ProcessStarted(self.name, process))
            component.start()
        elif process in self.release_callbacks:
            self.world.run_in(*self.release_callbacks.pop(process))

    def is_held(self, process: str) -> bool:
        """Whether a fault keeps the program from being restarted."""
        return process in self.off or process in self.stopped

    def when_released(self, process: str, owner: Component, then: Callback, argument: object = None) -> None:
        """Call `then(argument)` in `owner` when a user asks for the program to be started again."""
        self.release_callbacks[process] = owner, then, argument

    def find_program(self, executable_name: str) -> str:
        """Return the program of this machine whose executable has that name, or ""."""
        return next((name for name, binary in self.binaries.items() if binary.name == executable_name), "")

    def execute(self, process: str, invocation: Invocation) -> None:
        """Start a binary. Raises StartError, after the supervisor has got its message."""
        world = self.world
        self.stopped.pop(process, None)
        try:
            settings = self.configure(process, invocation)
        except StartError as error:
            invocation.supervisor.write(f"{error}\n")
            self.record_failure(process, str(error))
            raise
        self.invocations[process] = invocation
        self.watch_expiry(invocation)
        component = self.spawn(process, settings)
        started = ProcessStarted(self.name, process)
        if self.runs[process] == 1 and world.now < world.prepared_until:  # explains nothing that follows
            world.newest_state_change = world.journal.append(world.now, world.because, started)
            world.because = (FIRST_CHANGE,)
        else:
            world.record_state_change(component.address, started)
        self.log(process, started)
        component.start()

    def configure(self, process: str, invocation: Invocation) -> dict[str, Any]:
        """Return the settings of a binary. Raises StartError."""
        try:
            with budget(START_COST_MAX):
                settings = self.binaries[process].configure(self, invocation)
        except TooExpensive:
            raise StartError("[simulated] The flags and files of this program are too large.") from None
        for port in invocation.ports:
            if any(port in other.ports for other in self.invocations.values()):
                raise StartError(f"failed to listen: listen tcp 0.0.0.0:{port}: bind: address already in use")
        if process in self.components:
            raise StartError("[simulated] A machine runs only one instance of this program.")
        return settings

    def spawn(self, process: str, settings: dict[str, Any]) -> Component:
        """Create the component of a program. The caller starts it."""
        self.starts += 1
        self.runs[process] = self.runs.get(process, 0) + 1
        program, defaults = self.programs[process]
        component = self.components[process] = program(self, process, **defaults | settings)
        return component

    def run_number(self, process: str) -> int:
        """Return the number that seeds a new process. That of its first run does not depend on the order in
        which the programs start."""
        return list(self.programs).index(process) + 1 if self.runs.get(process) == 1 else self.starts

    def terminate(self, process: str) -> None:
        """Ask the process to end (SIGTERM)."""
        component = self.components.get(process)
        if component is not None and component.alive == RUNNING:
            self.log(process, TerminationRequested())
            component.terminate()
        self.exit(process, 0)

    def exit(self, process: str, exit_code: int) -> None:
        """End the process. Its peers see their connections close, and its supervisor may restart it."""
        component = self.components.pop(process, None)
        if component is None:
            return
        address = component.address
        component.die()
        self.world.record_state_change(
            address, ProcessStopped(self.name, process, exit_code, self.is_held(process))
        )
        for peer, via in component.connections.items():
            self.world.post(address, peer, ConnectionClosed(address), self.world.because, via)
        self.world.close_connections_through(address)
        if invocation := self.invocations.pop(process, None):
            invocation.supervisor.exited(exit_code)

    def record_failure(self, process: str, message: str) -> None:
        """Record the error of a program. The changes of the files that it names are among the causes."""
        world = self.world
        last_line = message.strip().rpartition("\n")[2][:MESSAGE_MAX]
        edits = tuple(number for path, number in self.file_changes.items() if path in last_line)
        because = merge(edits[-1:], world.because)
        failure = world.journal.append(world.now, because, ProcessFailed(self.name, process, last_line))
        world.because = (failure,)

    def log(self, process: str, fact: Fact | Notice) -> None:
        """Add the lines for a fact to the log of a running binary, if it has any."""
        if process in self.invocations and process in self.components and (log := self.binaries[process].log):
            log(self.components[process], fact)

    def write_log(self, process: str, text: str) -> None:
        """Pass whole lines that a running binary prints to its supervisor."""
        if process in self.invocations:
            self.invocations[process].supervisor.write(text)

    def health_changed(self, process: str) -> None:
        """Resume the probes of a process and of its peers. Probes pause while their result cannot
        change."""
        component = self.components[process]
        for address in (component.address, *component.connections):
            peer = self.world.process(address)
            if peer and (invocation := peer.machine.invocations.get(peer.name)):
                invocation.supervisor.health_changed()

    def freeze(self, process: str) -> None:
        """Pause the process (SIGSTOP). Messages and timers queue up."""
        component = self.components.get(process)
        if component is not None and component.alive == RUNNING:
            component.alive = FROZEN
            self.world.record_state_change(component.address, ProcessFrozen(self.name, process))
            self.health_changed(process)

    def thaw(self, process: str) -> None:
        """Resume a frozen process. Queued messages and timers are delivered at once, in order."""
        component = self.components.get(process)
        if component is None or component.alive != FROZEN:
            return
        component.alive = RUNNING
        self.world.record_state_change(component.address, ProcessThawed(self.name, process))
        self.health_changed(process)
        backlog, component.backlog = component.backlog, []
        for function, argument, because in backlog:
            self.world.schedule(0, component, function, argument, because)

    def tls(self, process: str, role: str) -> TLSFiles | None:
        """Return the certificates with which a running binary acts in a role; see `Invocation`."""
        invocation = self.invocations.get(process)
        return invocation.tls.get(role) if invocation else None

    @property
    def has_expired_certificate(self) -> bool:
        """Whether a server on the machine presents a certificate that has expired."""
        in_use = (files for invocation in self.invocations.values() for files in invocation.tls.values())
        return any(files.certificate.end <= self.world.now for files in in_use)

    def watch_expiry(self, invocation: Invocation) -> None:
        """Arrange for a fact when the certificates of a process expire."""
        for end in invocation.certificate_expiries():
            if end > self.world.now and end not in self.expiries and len(self.expiries) < EXPIRIES_MAX:
                self.expiries[end] = 0
                self.world.schedule(end - self.world.now, self.world, self.record_expiry, end, ())

    def record_expiry(self, end: Instant) -> None:
        """Record that certificates have expired at `end`, if a process still uses one of them."""
        if any(end in invocation.certificate_expiries() for invocation in self.invocations.values()):
            self.world.record_state_change(self.name, CertificatesExpired(self.name))
            self.expiries[end] = self.world.newest_state_change

    def reload_certificates(self) -> None:
        """Let the servers read their certificates again. They ignore files that they cannot use."""
        for invocation in self.invocations.values():
            for files in invocation.tls.values():
                with suppress(TLSError, TooExpensive), budget(START_COST_MAX):
                    files.load()
            self.watch_expiry(invocation)

    def cut_cable(self) -> None:
        """Disconnect the machine from the network. Its processes keep running."""
        if self.world.links.cut(self.name):
            self.world.record_state_change(self.name, CableCut(self.name))

    def join_cable(self) -> None:
        """Reconnect the machine to the network."""
        if self.world.links.join(self.name):
            self.world.record_state_change(self.name, CableJoined(self.name))
            self.world.retransmit()

    def slow_cable(self, extra: Duration) -> None:
        """Add `extra` latency to every message from and to the machine."""
        self.world.links.slow(self.name, extra)
        self.world.record_state_change(self.name, LinkSlowed(self.name, extra))

    def restore_cable(self) -> None:
        """Remove the extra latency."""
        if self.world.links.restore(self.name):
            self.world.record_state_change(self.name, LinkRestored(self.name))

    def set_impaired(self, impairment: str, is_impaired: bool) -> None:
        """Begin or end an impairment. It outlasts a restart of the machine."""
        if is_impaired == (impairment in self.impairments):
            return
        world = self.world
        fact_class = MachineImpaired if is_impaired else MachineRepaired
        fact = fact_class(self.name, impairment)
        is_silencing = impairment in SILENCING and not world.is_down(self.name)
        world.record_state_change(self.name if is_silencing else f"impairments of {self.name}", fact)
        if is_impaired:
            self.impairments[impairment] = world.newest_state_change
        else:
            del self.impairments[impairment]
        self.clock_skew = sum(SKEWS.get(name, 0) for name in self.impairments)
        if impairment == PACKET_LOSS:
            rng = Rng(world.seed, f"packets of {self.name} at {world.now}")
            world.links.set_lossy(self.name, rng if is_impaired else None)

    def impaired_by(self, *impairments: str) -> tuple[int, ...]:
        """Return the change that began each of these impairments, for those that the machine has now."""
        return tuple(self.impairments[name] for name in impairments if name in self.impairments)

    # Files

    @property
    def root(self) -> Volume:
        """The volume that holds `files`."""
        return self.files.mounts[-1].volume

    def install(self, tree: dict[str, str | None]) -> None:
        """Put files on a new machine. `tree`: absolute path → content, or None for a directory."""
        root = self.root
        root.capacity = SPACE_MAX  # it also holds all hostPath volumes
        root.contents.update((intern(path[1:]), text) for path, text in tree.items())
        root.size = root.image_bytes = sum(len(text or "") for text in root.contents.values())

    def note_file(self, name: str) -> None:
        """Report a change after the present event, which may write the same file again."""
        if not self.changed_files:
            self.world.schedule(0, self.world, self.report_files, None, self.world.because)
        self.changed_files[f"/{name}"] = None

    def report_files(self, _: None) -> None:
        """Record the changes of configuration files, and notify the processes."""
        world, because = self.world, self.world.because
        paths, self.changed_files = self.changed_files, {}
        self.reload_certificates()
        for index, path in enumerate(paths):
            world.because = because
            if path.startswith(RECORDED_PATHS) and index < FILE_CHANGES_MAX:
                number = world.journal.append(
                    world.now, because, FileChanged(self.name, path, self.files.exists(path))
                )
                self.file_changes.pop(path, None)
                self.file_changes[path] = number
                world.because = (number,)
                if len(self.file_changes) > FILE_CHANGES_MAX:
                    del self.file_changes[next(iter(self.file_changes))]
            for component in list(self.components.values()):
                component.file_changed(path)

    def last_file_change(self, path: str) -> int:
        """Return the number of the last change of a file or of a folder above it, or 0."""
        numbers = (number for changed, number in self.file_changes.items() if is_within(path, changed))
        return max(numbers, default=0)
