"""Containers whose program is a component of the cluster, such as the scheduler or kube-proxy.

Simplified: the image of a component does its work only in a pod with `hostNetwork`, and that of a control
plane component only on a control plane machine. Elsewhere it runs, and does nothing.
"""

from __future__ import annotations

import posixpath
from typing import TYPE_CHECKING

from ..apiserver.direct_reads import DirectRead
from ..apiserver.health import answer_health
from ..apiserver.server import APIServer
from ..client.dialing import NO_HANDSHAKE
from ..kernel.addresses import LOOPBACK, node_address
from ..kernel.binary import Invocation, LogEntry, StartError
from ..kernel.clock import ms
from ..kernel.component import FROZEN, Component
from ..kernel.journal import Causes
from ..kernel.machine import Machine
from .container_config import ContainerConfig
from .image import Image
from .images.names import full_name
from .messages import Probe, ServingChanged
from .probe_answers import TOO_SLOW

if TYPE_CHECKING:
    from .containers import Containers, Process, Sandbox

WITH_TLS = ("api-server", "scheduler", "controller-manager")  # at the port of their probes
FAILS_AFTER = ms(50)


def component_in(machine: Machine, image: Image, config: ContainerConfig) -> str:
    """Return the name of the component that a container runs, or ""."""
    runs_own_program = not config.command or posixpath.basename(config.command[0]) == image.program
    return machine.find_program(image.program) if config.has_host_network and runs_own_program else ""


class Shim:
    """The parent process of the component `name` in a container."""

    def __init__(self, containers: Containers, uid: str, process: Process, name: str) -> None:
        self.containers = containers
        self.uid = uid
        self.process = process
        self.name = name
        self.why = "its process ended"

    def start(self, sandbox: Sandbox) -> None:
        """Start the component, or let the container fail."""
        containers, process, world = self.containers, self.process, self.containers.world
        command = (*(process.config.command or (process.image.program,)), *process.config.args)
        files = containers.programs.files(sandbox, process)
        invocation = Invocation(command, files, full_name(process.reference).tag, self)
        world.because = (process.change,)
        try:
            containers.machine.execute(self.name, invocation)
        except StartError as error:
            entry = self.uid, process, error.exit_code, "its program could not start"
            containers.after(FAILS_AFTER, containers.exit, entry)
        else:
            process.shim, process.ports, process.is_serving = self, invocation.ports, True

    @property
    def component(self) -> Component:
        return self.containers.machine.components[self.name]

    @property
    def is_frozen(self) -> bool:
        return self.component.alive == FROZEN

    def terminate(self, why: str) -> None:
        """Send SIGTERM."""
        self.why = why
        self.containers.machine.terminate(self.name)

    def check(self, probe: Probe, ip: str) -> str:
        """Return why an HTTP or TCP probe fails, or ""."""
        address = f"{probe.host or ip}:{probe.port}"
        request = f'Get "{probe.protocol}://{address}{probe.path}": ' if probe.path else ""
        machine = self.containers.machine
        host = LOOPBACK if probe.host == "localhost" else probe.host or node_address(machine.name)
        if host not in (LOOPBACK, node_address(machine.name)):
            return f"{request}dial tcp {address}: i/o timeout"
        if not machine.invocations[self.name].listens(host, probe.port):
            return f"{request}dial tcp {address}: connect: connection refused"
        if not probe.path:
            return ""
        if self.is_frozen:
            return f"{request}{TOO_SLOW}"
        if not self.component.is_serving:
            return f"{request}{NO_HANDSHAKE}"
        if probe.protocol == "https" and self.name not in WITH_TLS:
            return f"{request}http: server gave HTTP response to HTTPS client"
        status = 400 if probe.protocol == "http" and self.name in WITH_TLS else self.status_at(probe.path)
        return "" if status == 200 else f"HTTP probe failed with statuscode: {status}"

    def status_at(self, target: str) -> int:
        """Return the HTTP status for a request without credentials."""
        component = self.component
        if not isinstance(component, APIServer):
            return answer_health(component, target)[0]
        answer = DirectRead(component, target, lambda *_: None).send("", "GET", 0)
        assert answer is not None, "a request that cannot wait is answered at once"
        return answer[0]

    def failure_causes(self) -> Causes:
        """Return why a probe fails."""
        if self.is_frozen:
            return self.containers.changed_since(0, self.component.address)
        return self.component.health_causes() or (self.process.change,)

    def write(self, text: str) -> None:
        self.process.log.write(self.containers.now, text)

    def append(self, entry: LogEntry) -> None:
        self.process.log.append(self.containers.now, entry)

    def exited(self, exit_code: int) -> None:
        self.process.shim = None
        self.containers.exit((self.uid, self.process, exit_code, self.why))

    def health_changed(self) -> None:
        if self.process.prober:
            self.containers.send(self.process.prober, ServingChanged(self.uid, self.process.container))
