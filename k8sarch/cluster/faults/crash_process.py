"""Kills a process, as SIGKILL does. Its memory is lost, and systemd or the kubelet restarts it."""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.binary import KILLED
from ..kernel.world import World
from .fault import FaultError, ProcessFault


@dataclass(frozen=True, slots=True)
class CrashProcess(ProcessFault):
    """One process of a machine crashes."""

    name: ClassVar[str] = "crash_process"
    label: ClassVar[str] = "Crash a process"
    preview: ClassVar[str] = "It is killed, and then restarted."

    def check(self, world: World) -> None:
        if self.process not in self.target(world).binaries:
            raise FaultError(f"Nothing would restart {self.process!r} on {self.machine}. Stop it instead.")

    def start(self, world: World) -> None:
        self.target(world).exit(self.process, KILLED)

    def end(self, world: World) -> None:
        """Do nothing: the restart needs no help."""

    def describe(self, heals: bool) -> str:
        if heals:
            return f"You left {self.spoken_name()} on {self.machine} to be restarted"
        return f"You crashed {self.spoken_name()} on {self.machine}"
