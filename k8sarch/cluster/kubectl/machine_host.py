"""A machine of the cluster, as its programs see it.

Simplified: curl on a machine checks no certificate and sends none, and does not tell http from https. Except
for the API server, a component answers only at its health endpoints.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..apiserver.direct_reads import DirectRead
from ..apiserver.server import APIServer
from ..cni.address_plan import node_address
from ..cni.connections import REFUSED, TIMED_OUT
from ..installation.downloads import download
from ..kernel.component import FROZEN
from ..kernel.cost import charge
from ..kernel.machine import Machine
from ..runtime.components import HEALTH_PATHS
from ..runtime.containers import Containers
from ..runtime.shell.call import Later, Program
from ..runtime.shell.commands.network import HttpRequest, HttpResponse
from ..runtime.surroundings import OUTSIDE, PUBLIC
from .host import LOCALHOSTS, PROGRAMS, REQUEST_COST, Host
from .tools import ON_MACHINES, PACKAGED
from .tools.network import LOOPBACK_PORTS
from .tools.ssh import find_machine

if TYPE_CHECKING:
    from .script import Script

SHARED = PROGRAMS | {"curl", "time", "watch", "wget"}  # the same programs as in containers
KUBELET_PORT = 10250


class MachineHost(Host):
    """A control plane machine or a worker."""

    def __init__(self, script: Script, machine: Machine) -> None:
        super().__init__(script)
        self.machine, self.hostname, self.ip = machine, machine.name, node_address(machine.name)
        self.containers = machine.component("containers", Containers)

    @property
    def own_programs(self) -> Mapping[str, Program]:  # type: ignore[override]
        """The tools that are installed."""
        missing = [name for name in PACKAGED if f"usr/bin/{name}" not in self.machine.root.contents]
        return (
            {name: each for name, each in ON_MACHINES.items() if name not in missing}
            if missing
            else ON_MACHINES
        )

    def has(self, name: str) -> bool:
        return name in SHARED

    def free_disk(self) -> int:
        charge(10 + 5 * len(self.containers.sandboxes))
        return self.containers.free_disk()

    def fetch(self, request: HttpRequest) -> HttpResponse | Later:
        """Send an HTTP request to a component, a Service, a pod or the internet."""
        charge(REQUEST_COST + len(request.content) // 10)
        world, host, port = self.machine.world, request.host, request.port
        if text := download(f"https://{request.host}{request.path}"):
            return HttpResponse(200, text)
        if PUBLIC.search(host[:253]):
            return HttpResponse(200, f"<!DOCTYPE html>\n<title>{host}</title>\n", address=OUTSIDE)
        is_local = host in LOCALHOSTS
        if is_local and (forwarded := self.ask_local_port(request)):
            return forwarded
        machine = self.machine if is_local else find_machine(world, host)
        if machine is not None:
            host = node_address(machine.name)
            process = next((name for name, each in machine.invocations.items() if port in each.ports), "")
            if process and port in LOOPBACK_PORTS and not is_local:
                return HttpResponse(error=REFUSED, address=host)
            if process:
                return self.ask_component(machine, process, request)._replace(address=host)
        return self.ask_pod(self.containers, request._replace(host=host))

    def ask_component(self, machine: Machine, process: str, request: HttpRequest) -> HttpResponse:
        component = machine.components[process]
        if component.alive == FROZEN or not machine.world.reaches(
            self.containers.address, component.address, None
        ):
            return HttpResponse(error=TIMED_OUT)
        if isinstance(component, APIServer):
            if not component.is_ready:
                return HttpResponse(error=TIMED_OUT)
            answer = DirectRead(component, request.path, lambda *_: None).send(
                request.token, request.method, 0
            )
            assert answer is not None, "a request without patience is answered at once"
            return HttpResponse(*answer)
        if request.port == KUBELET_PORT:
            return HttpResponse(401, "Unauthorized")
        if request.path.partition("?")[0] in HEALTH_PATHS:
            return HttpResponse(200, "ok")
        return HttpResponse(404, "404 page not found\n")
