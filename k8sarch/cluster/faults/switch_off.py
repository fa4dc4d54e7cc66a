"""Stops a program on all machines that run it. It stays off after a reboot until it is switched on again.

This is like removing the manifest of a static pod or disabling a service: the program receives SIGTERM, and
stored data and other processes remain. Switching it on starts it, with empty memory, on all these machines
that have power.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.facts import Switched
from ..kernel.machine import Machine
from ..kernel.world import World
from .fault import NOT_KILLABLE, Fault, FaultError, spoken_name


@dataclass(frozen=True, slots=True)
class SwitchOff(Fault):
    """One program is stopped on every machine that has it."""

    process: str
    name: ClassVar[str] = "switch_off"
    label: ClassVar[str] = "Switch off everywhere"
    preview: ClassVar[str] = "It ends on every machine and stays off."

    def check(self, world: World) -> None:
        if not self.machines(world):
            programs = sorted(
                {
                    name
                    for machine in world.machines.values()
                    if machine.role != "outside"
                    for name in machine.programs
                    if name not in NOT_KILLABLE
                }
            )
            raise FaultError(f"No machine runs {self.process!r}; there are {', '.join(programs)}.")

    def machines(self, world: World) -> list[Machine]:
        """Return the machines of the cluster that have the program."""
        if self.process in NOT_KILLABLE:
            return []
        return [
            machine
            for machine in world.machines.values()
            if machine.role != "outside" and self.process in machine.programs
        ]

    def start(self, world: World) -> None:
        world.record_state_change(self.process, Switched(self.process, "", is_on=False))
        because = world.because
        for machine in self.machines(world):
            world.because = because
            machine.switch_off(self.process)

    def end(self, world: World) -> None:
        world.record_state_change(self.process, Switched(self.process, "", is_on=True))
        because = world.because
        for machine in self.machines(world):
            world.because = because
            machine.switch_on(self.process)

    def describe(self, heals: bool) -> str:
        return f"You switched {'on' if heals else 'off'} {spoken_name(self.process)} on every machine"
