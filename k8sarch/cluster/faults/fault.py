"""The base classes of the faults, with their text form and their checks."""

from dataclasses import dataclass, fields
from typing import ClassVar, Self

from ..kernel.machine import Machine
from ..kernel.world import World

# The dataplane and the containers stand for the machine's kernel and its child processes. Like systemd, they
# stop only with the machine.
NOT_KILLABLE = ("dataplane", "containers", "systemd")


SPOKEN_NAMES = {
    "api-server": "the API server",
    "scheduler": "the scheduler",
    "controller-manager": "the controller-manager",
    "kubelet": "the kubelet",
    "network-plugin": "the network plugin",
    "runtime": "the container runtime",
}


class FaultError(ValueError):
    """The fault cannot be injected with these settings. The message says why."""


@dataclass(frozen=True, slots=True)
class Fault:
    """A disturbance of the simulated hardware. Most faults can be undone."""

    name: ClassVar[str]
    label: ClassVar[str]  # the label in the menu
    preview: ClassVar[str]  # its effect, in one short sentence

    def start(self, world: World) -> None:
        """Inject the fault."""
        raise NotImplementedError(self.name)

    def end(self, world: World) -> None:
        """Undo the fault."""
        raise NotImplementedError(self.name)

    def describe(self, heals: bool) -> str:
        """Describe the user's action in a sentence that begins with "You"."""
        raise NotImplementedError(self.name)

    def check(self, world: World) -> None:
        """Raise FaultError, with a helpful message, if the target does not exist."""
        raise NotImplementedError(self.name)

    @classmethod
    def from_settings(cls, settings: dict[str, str]) -> Self:
        """Return the fault with these settings. Raises FaultError if one is missing or unknown."""
        known = [field.name for field in fields(cls)]
        for key in settings:
            if key not in known:
                raise FaultError(f"The fault {cls.name} has no setting {key!r}; it has {', '.join(known)}.")
        for key in known:
            if key not in settings:
                raise FaultError(f"The fault {cls.name} needs the setting {key}.")
        return cls(**settings)

    def line(self) -> str:
        """Return the text form, such as `power_off machine=worker-2`."""
        return " ".join([self.name, *(f"{field.name}={getattr(self, field.name)}" for field in fields(self))])


@dataclass(frozen=True, slots=True)
class MachineFault(Fault):
    """A fault that affects one machine."""

    machine: str
    stops_programs: ClassVar[bool] = False

    def check(self, world: World) -> None:
        self.target(world)

    def target(self, world: World) -> Machine:
        """Return the affected machine. Raises FaultError if it does not exist, or would lose the terminal."""
        if self.stops_programs and self.machine == "workstation":
            raise FaultError("The workstation runs your terminal, so it and its programs cannot be stopped.")
        if self.machine not in world.machines:
            raise FaultError(f"There is no machine {self.machine!r} in this cluster.")
        return world.machine(self.machine)


@dataclass(frozen=True, slots=True)
class Impairment(MachineFault):
    """A fault with which a machine keeps running; see kernel/impairments.py."""

    actions: ClassVar[tuple[str, str]]  # the sentences for starting and for healing it

    def start(self, world: World) -> None:
        self.target(world).set_impaired(self.name, True)

    def end(self, world: World) -> None:
        self.target(world).set_impaired(self.name, False)

    def describe(self, heals: bool) -> str:
        return self.actions[heals].format(self.machine)


@dataclass(frozen=True, slots=True)
class ProcessFault(MachineFault):
    """A fault that affects one process of a machine."""

    process: str
    stops_programs: ClassVar[bool] = True

    def target(self, world: World) -> Machine:
        machine = MachineFault.target(self, world)
        processes = [name for name in machine.programs if name not in NOT_KILLABLE]
        if self.process not in processes:
            raise FaultError(f"No {self.process!r} runs on {self.machine}; there are {', '.join(processes)}.")
        return machine

    def spoken_name(self) -> str:
        """Return the name of the process for use in a sentence."""
        return spoken_name(self.process)


def spoken_name(process: str) -> str:
    """Return the name of a process for use in a sentence."""
    return SPOKEN_NAMES.get(process, process)
