"""Kills a process, and keeps systemd or the kubelet from restarting it until the fault is undone.

On a real machine you would stop its unit or move its manifest away. The process gets no SIGTERM, so a
scheduler does not release its Lease.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.world import World
from .fault import ProcessFault


@dataclass(frozen=True, slots=True)
class StopProcess(ProcessFault):
    """One process of a machine ends and stays down."""

    name: ClassVar[str] = "kill_process"  # stored tapes, exercises and lessons have this name
    label: ClassVar[str] = "Stop a process"
    preview: ClassVar[str] = "It is killed, and stays down."

    def start(self, world: World) -> None:
        self.target(world).stop(self.process)

    def end(self, world: World) -> None:
        self.target(world).start(self.process)

    def describe(self, heals: bool) -> str:
        if heals:
            return f"You started {self.spoken_name()} on {self.machine} again"
        return f"You stopped {self.spoken_name()} on {self.machine}"
