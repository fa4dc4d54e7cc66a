"""Cuts the power of a machine: memory is lost, synced data stays on disk, and other machines are not
notified.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.world import World
from .fault import MachineFault


@dataclass(frozen=True, slots=True)
class PowerOff(MachineFault):
    """The machine loses its power."""

    name: ClassVar[str] = "power_off"
    label: ClassVar[str] = "Cut the power"
    preview: ClassVar[str] = "The machine stops at once."
    stops_programs: ClassVar[bool] = True

    def start(self, world: World) -> None:
        self.target(world).power_off()

    def end(self, world: World) -> None:
        self.target(world).power_on()

    def describe(self, heals: bool) -> str:
        if heals:
            return f"You restored the power of {self.machine}"
        return f"You cut the power of {self.machine}"
