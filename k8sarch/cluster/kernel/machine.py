"""A machine: power, network cable, clock, disk, and the processes that run on it.

This is the hardware. The API object that describes it is a Node.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeVar

from .clock import FOREVER, Duration, Instant
from .component import FROZEN, RUNNING, Component, ConnectionClosed
from .disk import Disk
from .facts import (
    CableCut,
    CableJoined,
    CertificatesExpired,
    CertificatesRenewed,
    LinkRestored,
    LinkSlowed,
    MachineCameUp,
    MachineImpaired,
    MachineRepaired,
    MachineWentDown,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
)
from .impairments import PACKET_LOSS, SILENCING, SKEWS
from .rng import Rng

if TYPE_CHECKING:
    from .world import World

C = TypeVar("C", bound=Component)


class Machine:
    """A machine of the cluster. `role` is control-plane, worker or outside. `programs` start in order when
    the machine gets power."""

    __slots__ = (
        "world",
        "name",
        "role",
        "zone",
        "power",
        "clock_skew",
        "impairments",
        "disk",
        "certificates",
        "programs",
        "components",
        "off",
        "starts",
    )

    def __init__(self, world: World, name: str, role: str, zone: str) -> None:
        self.world = world
        self.name = name
        self.role = role
        self.zone = zone
        self.power = False
        self.clock_skew: Duration = 0
        self.impairments: dict[str, int] = {}  # see impairments.py → the change with which it began
        self.disk = Disk()
        self.certificates: Instant = FOREVER  # when those in its files expire; see `certify`
        self.programs: dict[str, tuple[type[Component], dict[str, Any]]] = {}
        self.components: dict[str, Component] = {}
        self.off: dict[str, bool] = {}  # programs that do not start with the machine
        self.starts = 0  # gives a restarted process new random numbers

    def component(self, name: str, kind: type[C]) -> C:
        """The running process `name`, which is a `kind`. Raises KeyError."""
        return self.components[name]  # type: ignore[return-value]  # the name determines the class

    def power_on(self) -> None:
        """Switch the machine on. Every program starts with empty memory and the synced data on the disk."""
        if self.power:
            return
        self.power = True
        self.disk.alive = True
        came_up, is_new = MachineCameUp(self.name, tuple(self.off)), self.starts == 0
        self.world.state_changed(self.name, came_up, routine=is_new)
        for process in self.programs:
            if process not in self.off:
                self.start(process, quietly=True)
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
        self.disk = self.disk.lose_power()
        self.world.state_changed(self.name, MachineWentDown(self.name))

    def switch_off(self, process: str) -> None:
        """Ask the program to terminate, and do not start it with the machine any more."""
        self.off[process] = True
        self.terminate(process)

    def switch_on(self, process: str) -> None:
        """Start the program with the machine again, and start it now if the machine has power."""
        self.off.pop(process, None)
        self.start(process)

    def start(self, process: str, quietly: bool = False) -> None:
        """Start the program `process`, if the machine has power and the program is not running."""
        if not self.power or process in self.components:
            return
        self.starts += 1
        program, settings = self.programs[process]
        component = program(self, process, **settings)
        self.components[process] = component
        if not quietly:
            self.world.state_changed(component.address, ProcessStarted(self.name, process))
        component.start()

    def terminate(self, process: str) -> None:
        """Ask the process to end (SIGTERM)."""
        component = self.components.get(process)
        if component is not None and component.alive == RUNNING:
            component.terminate()
        self.kill(process)

    def kill(self, process: str) -> None:
        """End the process. Its peers see their connections close."""
        component = self.components.pop(process, None)
        if component is None:
            return
        address = component.address
        component.die()
        self.world.state_changed(address, ProcessStopped(self.name, process))
        for peer, via in component.connections.items():
            self.world.post(address, peer, ConnectionClosed(address), self.world.because, via)
        self.world.close_connections_through(address)

    def freeze(self, process: str) -> None:
        """Pause the process (SIGSTOP). Messages and timers queue up."""
        component = self.components.get(process)
        if component is not None and component.alive == RUNNING:
            component.alive = FROZEN
            self.world.state_changed(component.address, ProcessFrozen(self.name, process))

    def thaw(self, process: str) -> None:
        """Resume a frozen process. Queued messages and timers are delivered at once, in order."""
        component = self.components.get(process)
        if component is None or component.alive != FROZEN:
            return
        component.alive = RUNNING
        self.world.state_changed(component.address, ProcessThawed(self.name, process))
        backlog, component.backlog = component.backlog, []
        for function, argument, because in backlog:
            self.world.enter(0, component, function, argument, because)

    def certify(self, expires: Instant) -> None:
        """Give the machine new certificates. Those of a kubelet never expire, because it renews them by
        itself."""
        self.certificates = expires
        if self.power:
            self.world.state_changed(self.name, CertificatesRenewed(self.name))
        self.world.enter(expires - self.world.now, self.world, self.check_certificates, None, ())

    @property
    def has_expired(self) -> bool:
        """Whether the certificates of the machine have expired. Then nobody can open a connection to its
        programs."""
        return self.certificates <= self.world.now

    def check_certificates(self, _: None) -> None:
        """Record that the certificates have expired, unless they were renewed."""
        if self.has_expired:
            self.world.state_changed(self.name, CertificatesExpired(self.name))

    def cut_cable(self) -> None:
        """Disconnect the machine from the network. Its processes keep running."""
        if self.world.links.cut(self.name):
            self.world.state_changed(self.name, CableCut(self.name))

    def join_cable(self) -> None:
        """Reconnect the machine to the network."""
        if self.world.links.join(self.name):
            self.world.state_changed(self.name, CableJoined(self.name))
            self.world.retransmit()

    def slow_cable(self, extra: Duration) -> None:
        """Add `extra` latency to every message from and to the machine."""
        self.world.links.slow(self.name, extra)
        self.world.state_changed(self.name, LinkSlowed(self.name, extra))

    def restore_cable(self) -> None:
        """Remove the extra latency."""
        if self.world.links.restore(self.name):
            self.world.state_changed(self.name, LinkRestored(self.name))

    def set_impaired(self, impairment: str, is_impaired: bool) -> None:
        """Begin or end an impairment. It outlasts a restart of the machine."""
        if is_impaired == (impairment in self.impairments):
            return
        world = self.world
        fact = (MachineImpaired if is_impaired else MachineRepaired)(self.name, impairment)
        is_silencing = impairment in SILENCING and not world.is_down(self.name)
        world.state_changed(self.name if is_silencing else f"impairments of {self.name}", fact)
        if is_impaired:
            self.impairments[impairment] = world.newest_state_change
        else:
            del self.impairments[impairment]
        self.clock_skew = sum(SKEWS.get(each, 0) for each in self.impairments)
        if impairment == PACKET_LOSS:
            rng = Rng(world.seed, f"packets of {self.name} at {world.now}")
            world.links.set_lossy(self.name, rng if is_impaired else None)

    def impaired_by(self, *impairments: str) -> tuple[int, ...]:
        """The changes with which those of these impairments began that the machine has now."""
        return tuple(self.impairments[each] for each in impairments if each in self.impairments)
