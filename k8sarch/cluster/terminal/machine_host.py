"""A machine of the cluster, as its programs see it.

Simplified: curl on a machine checks no certificate and sends none, and does not tell http from https. Except
for the API server, a component answers only at its health endpoints. The load balancer has a name but no IP
address, and sends curl to a ready API server without waiting for its health checks. nc prints the messages of
BusyBox, and nothing can connect to `nc -l`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..api.resources.service import API_ADDRESS
from ..apiserver.direct_reads import DirectRead, next_server
from ..apiserver.health import answer_health, is_health_path
from ..apiserver.server import APIServer
from ..client.dialing import BALANCER, PORT, look_up_host
from ..cni.address_plan import node_address
from ..cni.connections import REFUSED, TIMED_OUT
from ..etcd.member import EtcdMember
from ..installation.downloads import download
from ..kernel.addresses import ANY_ADDRESS, LOOPBACK
from ..kernel.clock import days
from ..kernel.component import FROZEN, Component
from ..kernel.cost import charge
from ..kernel.machine import Machine
from ..kernel.proc import HOSTNAME, read_value
from ..runtime.containers import Containers
from ..runtime.surroundings import PUBLIC_NAME, ask_internet
from ..shell.call import Later, Program
from ..shell.commands.network import EMPTY, HttpRequest, HttpResponse
from .host import LOCALHOSTS, PROGRAMS, REQUEST_COST, Host
from .tools import ON_MACHINES, PACKAGED
from .tools.network import SSH_PORT, sockets_of
from .tools.ssh import find_machine

if TYPE_CHECKING:
    from .script import Script

HTTPS_PORT, KUBELET_PORT = 443, 10250
NO_ANSWER = HttpResponse(took=days(365))  # the kernel accepts the connection, but the process is silent


class MachineHost(Host):
    """A control plane machine or a worker."""

    installed = PROGRAMS | {"curl", "nc", "time", "watch", "wget"}

    def __init__(self, script: Script, machine: Machine) -> None:
        super().__init__(script)
        self.machine, self.ip = machine, node_address(machine.name)
        self.containers = machine.component("containers", Containers)

    @property
    def hostname(self) -> str:  # type: ignore[override]
        return read_value(self.machine.files, HOSTNAME)

    @property
    def own_programs(self) -> Mapping[str, Program]:  # type: ignore[override]
        """The tools that are installed."""
        missing = [name for name in PACKAGED if f"usr/bin/{name}" not in self.machine.root.contents]
        return (
            {name: program for name, program in ON_MACHINES.items() if name not in missing}
            if missing
            else ON_MACHINES
        )

    def free_disk(self) -> int:
        charge(10 + 5 * len(self.containers.sandboxes))
        return self.containers.free_disk()

    def fetch(self, request: HttpRequest) -> HttpResponse | Later:
        """Send an HTTP request to a component, a Service, a pod or the internet."""
        charge(REQUEST_COST + len(request.content) // 10)
        world, host, port = self.machine.world, request.host, request.port
        host = host if host in world.machines else look_up_host(self.machine, host)
        if text := download(f"https://{request.host}{request.path}"):
            return HttpResponse(200, text)
        if PUBLIC_NAME.search(host[:253]):
            return ask_internet(request)
        is_local = host in LOCALHOSTS
        if is_local and (forwarded_response := self.ask_local_port(request)):
            return forwarded_response
        if host == BALANCER.partition("/")[0] and host in world.machines:
            return self.ask_balancer(request)._replace(address=host)
        if (host, port) == (API_ADDRESS, HTTPS_PORT):
            server = next_server(world, self.containers.address)
            reply = self.ask_component(server, request) if server else HttpResponse(error=REFUSED)
            return reply._replace(address=host)
        machine = self.machine if is_local else find_machine(world, host)
        if machine is not None:
            host = node_address(machine.name)
            address = LOOPBACK if is_local else host
            if reply_of_machine := self.ask_machine(machine, address, request):
                return reply_of_machine._replace(address=address)
        return self.ask_pod(self.containers, request._replace(host=host))

    def reaches(self, machine: Machine, process: str) -> bool:
        return machine.power and machine.world.reaches(
            self.containers.address, f"{machine.name}/{process}", None
        )

    def ask_machine(self, machine: Machine, address: str, request: HttpRequest) -> HttpResponse | None:
        """Return the answer of the process that has the port, or None if there is none."""
        port = request.port
        if port == SSH_PORT and self.reaches(machine, "systemd"):
            return HttpResponse(200, "SSH-2.0-OpenSSH_9.6\n")
        for process, invocation in machine.invocations.items():
            if port not in invocation.ports:
                continue
            if not self.reaches(machine, process):
                return HttpResponse(error=TIMED_OUT)
            if not any(bound in ((ANY_ADDRESS, port), (address, port)) for bound in sockets_of(invocation)):
                return HttpResponse(error=REFUSED)
            return self.ask_component(machine.components[process], request)
        return None

    def ask_balancer(self, request: HttpRequest) -> HttpResponse:
        world, (machine, process) = self.machine.world, BALANCER.split("/")
        if not self.reaches(world.machines[machine], process):
            return HttpResponse(error=TIMED_OUT)
        balancer = world.process(BALANCER)
        if balancer is None or request.port != PORT:
            return HttpResponse(error=REFUSED)
        if balancer.alive == FROZEN:
            return NO_ANSWER
        server = next_server(world, BALANCER)
        if server and server.machine.invocations[server.name].main_port == PORT:
            return self.ask_component(server, request)
        return HttpResponse(error=EMPTY)

    def ask_component(self, component: Component, request: HttpRequest) -> HttpResponse:
        path, _, query = request.path.partition("?")
        if not component.is_serving:
            return NO_ANSWER
        if isinstance(component, APIServer):
            if not component.is_ready and not (component.cache.is_filled and is_health_path(path)):
                return NO_ANSWER
            answer = DirectRead(component, request.path, lambda *_: None).send(
                request.token, request.method, 0
            )
            assert answer is not None, "a request without a timeout is answered at once"
            return HttpResponse(*answer)
        if request.port == KUBELET_PORT:
            return HttpResponse(401, "Unauthorized")
        if isinstance(component, EtcdMember) and path == "/health":
            if not component.state.leader and "serializable=true" not in query:
                return HttpResponse(503, '{"health":"false","reason":"RAFT NO LEADER"}\n')
            return HttpResponse(200, '{"health":"true","reason":""}')
        if path == "/metrics":
            return HttpResponse(200, "[simulated] The metrics of components are not simulated.\n")
        return HttpResponse(*answer_health(component, request.path))
