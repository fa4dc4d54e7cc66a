"""Disconnects a machine from the network while it continues to run. From outside, this looks the same as a
power failure.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.world import World
from .fault import MachineFault


@dataclass(frozen=True, slots=True)
class Isolate(MachineFault):
    """The machine loses its network."""

    name: ClassVar[str] = "isolate"
    label: ClassVar[str] = "Pull the network cable"
    preview: ClassVar[str] = "It runs, but nothing reaches it."

    def start(self, world: World) -> None:
        self.target(world).cut_cable()

    def end(self, world: World) -> None:
        self.target(world).join_cable()

    def describe(self, heals: bool) -> str:
        return (
            f"You plugged the cable of {self.machine} in again"
            if heals
            else f"You pulled the cable of {self.machine}"
        )
