"""Slows down the network of a machine: every message from or to it takes 400 ms longer.

With this delay, Raft's heartbeats (every 100 ms) still arrive in order, but writes are slow. It is well below
all client time-outs.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.clock import ms
from ..kernel.world import World
from .fault import MachineFault

EXTRA = ms(400)


@dataclass(frozen=True, slots=True)
class SlowLink(MachineFault):
    """The machine's network becomes slow."""

    name: ClassVar[str] = "slow_link"
    label: ClassVar[str] = "Slow its network"
    preview: ClassVar[str] = "Each message takes 0.4 s longer."

    def start(self, world: World) -> None:
        self.target(world).slow_cable(EXTRA)

    def end(self, world: World) -> None:
        self.target(world).restore_cable()

    def describe(self, heals: bool) -> str:
        return (
            f"You made the network of {self.machine} fast again"
            if heals
            else f"You slowed the network of {self.machine}"
        )
