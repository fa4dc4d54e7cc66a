"""Switches off one controller: adds it to the flag in the manifest of every controller manager, as in
`--controllers=*,-replicaset-controller`.

The kubelets then replace the static pods, so each controller manager loses its memory.

Source: kubernetes.io, kube-controller-manager reference, --controllers.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from typing import ClassVar

from ..installation.controller_names import OFF_BY_DEFAULT, canonical_name, flag_name
from ..kernel.files import FileFault
from ..kernel.machine import Machine
from ..kernel.world import World
from .fault import Fault, FaultError

PROCESS = "controller-manager"
MANIFEST = "/etc/kubernetes/manifests/kube-controller-manager.yaml"
FLAG = re.compile(r"--controllers=([\w*,-]*)")
PROGRAM = re.compile(r"^( *- )kube-controller-manager$", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class SwitchOffController(Fault):
    """One controller is switched off in every controller manager."""

    controller: str
    name: ClassVar[str] = "switch_off_controller"
    label: ClassVar[str] = "Switch off a controller"
    preview: ClassVar[str] = "Every controller-manager restarts without it."

    def check(self, world: World) -> None:
        known = next((machine.programs[PROCESS][0].parts for machine in machines(world)), ())
        if self.controller not in known:
            raise FaultError(f"There is no controller {self.controller!r}; there are {', '.join(known)}.")

    def start(self, world: World) -> None:
        edit_manifests(world, self.controller, is_on=False)

    def end(self, world: World) -> None:
        edit_manifests(world, self.controller, is_on=True)

    def describe(self, heals: bool) -> str:
        return f"You switched {'on' if heals else 'off'} the {self.controller} controller"


def machines(world: World) -> list[Machine]:
    """Return the machines that have a controller manager."""
    return [machine for machine in world.machines.values() if PROCESS in machine.programs]


def edit_manifests(world: World, controller: str, is_on: bool) -> None:
    """Change the flag on each machine that has the manifest, and can write it."""
    world.record_switch(PROCESS, controller, is_on)
    for machine in machines(world):
        with suppress(FileFault):
            machine.files.write(MANIFEST, switched(machine.files.read(MANIFEST), controller, is_on))


def switched(manifest: str, controller: str, is_on: bool) -> str:
    """Return a manifest with or without a controller."""
    if not FLAG.search(manifest):
        manifest = PROGRAM.sub(r"\g<0>\n\1--controllers=*", manifest, count=1)
    name = flag_name(controller)

    def edit(flag: re.Match[str]) -> str:
        names = [each for each in flag[1].split(",") if canonical_name(each.removeprefix("-")) != name]
        if not is_on or "*" not in names or name in OFF_BY_DEFAULT:
            names.append(name if is_on else f"-{name}")
        return f"--controllers={','.join(filter(None, names))}"

    return FLAG.sub(edit, manifest, count=1)
