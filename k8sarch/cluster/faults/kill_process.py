"""Kills a process: its memory is lost, its connections close, and it stays down until the fault is undone.

Simplified: a process that you crash from the menu stays down until you start it again. If you kill it
in a terminal, systemd or the kubelet restarts it, as on a real machine.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.world import World
from .fault import ProcessFault


@dataclass(frozen=True, slots=True)
class KillProcess(ProcessFault):
    """One process of a machine crashes."""

    name: ClassVar[str] = "kill_process"
    label: ClassVar[str] = "Crash a process"
    preview: ClassVar[str] = "Its memory is gone; the rest of the machine runs on."

    def start(self, world: World) -> None:
        self.target(world).kill(self.process)

    def end(self, world: World) -> None:
        self.target(world).start(self.process)

    def describe(self, heals: bool) -> str:
        if heals:
            return f"You started {self.spoken_name()} on {self.machine} again"
        return f"You crashed {self.spoken_name()} on {self.machine}"
