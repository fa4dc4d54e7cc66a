"""The pods and containers of a machine, as its tools list them."""

from typing import NamedTuple

from ...kernel.cost import charge
from ...kernel.machine import Machine
from ...runtime.containers import Containers, Process, Sandbox
from ...runtime.programs import command_of
from ...shell.log import LogLine

FIRST_PID = 40_000


class Container(NamedTuple):
    """A running or exited container."""

    sandbox: Sandbox
    process: Process

    @property
    def id(self) -> str:
        return self.process.id

    @property
    def namespace(self) -> str:
        return self.sandbox.pod.partition("/")[0]

    @property
    def pod(self) -> str:
        return self.sandbox.pod.partition("/")[2]

    @property
    def pid(self) -> int:
        """The number of its first process, while it runs."""
        return FIRST_PID + self.process.change

    @property
    def command(self) -> tuple[str, ...]:
        image, config = self.process.image, self.process.config
        return command_of(image, config) or (image.program or image.name.rpartition("/")[2], *config.args)

    @property
    def labels(self) -> dict[str, str]:
        return {"io.kubernetes.container.name": self.process.container, **pod_labels(self.sandbox)}

    @property
    def log_path(self) -> str:
        """Relative to /var/log/pods."""
        folder = f"{self.namespace}_{self.pod}_{self.sandbox.uid}"
        return f"{folder}/{self.process.container}/{self.process.attempt}.log"

    def lines(self, machine: Machine) -> tuple[LogLine, ...]:
        """Return its log."""
        return self.process.log.lines()


def pod_labels(sandbox: Sandbox) -> dict[str, str]:
    """Return the labels by which the kubelet recognises a pod."""
    namespace, _, name = sandbox.pod.partition("/")
    return {
        "io.kubernetes.pod.name": name,
        "io.kubernetes.pod.namespace": namespace,
        "io.kubernetes.pod.uid": sandbox.uid,
    }


def sandboxes_on(machine: Machine) -> list[Sandbox]:
    """Return the sandboxes of a machine, the newest first."""
    containers = machine.component("containers", Containers)
    found = [each for each in (*containers.stopped, *containers.sandboxes.values()) if not each.is_removed]
    charge(len(found))
    return sorted(found, key=lambda each: -each.change)


def containers_on(machine: Machine) -> list[Container]:
    """Return the containers of a machine and their previous instances, the newest first."""
    found = [
        Container(sandbox, each)
        for sandbox in sandboxes_on(machine)
        for process in sandbox.processes.values()
        for each in (process, process.earlier)
        if each is not None and not each.is_removed
    ]
    charge(3 * len(found))
    return sorted(found, key=lambda each: -each.process.started_at)
