"""Freezes a process: it keeps its memory and its connections but does nothing, as after SIGSTOP."""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.world import World
from .fault import ProcessFault


@dataclass(frozen=True, slots=True)
class Freeze(ProcessFault):
    """One process of a machine is suspended."""

    name: ClassVar[str] = "freeze"
    label: ClassVar[str] = "Freeze a process"
    preview: ClassVar[str] = "It keeps its memory and does nothing."

    def start(self, world: World) -> None:
        self.target(world).freeze(self.process)

    def end(self, world: World) -> None:
        self.target(world).thaw(self.process)

    def describe(self, heals: bool) -> str:
        return (
            f"You resumed {self.spoken_name()} on {self.machine}"
            if heals
            else f"You froze {self.spoken_name()} on {self.machine}"
        )
