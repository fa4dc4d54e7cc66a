"""Finds the process behind the server in a kubeconfig, and checks its certificate.

Source: Go `net/dial.go`.
Simplified: a port at which no API server listens refuses a client of the API, even if another program listens
there. Errors name the server as the kubeconfig does, not by its address.
"""

from ..kernel.addresses import LOOPBACK, node_address
from ..kernel.machine import Machine
from ..kernel.tls import UNTRUSTED, Endpoint, is_address, verify
from ..kernel.world import World

BALANCER = "load-balancer/balancer"
FIRST_MACHINE = "cp-1"
PORT = 6443
HOSTS_MAX = 2_000  # characters that are read of /etc/hosts
DIAL = "dial tcp"
REFUSED = ": connect: connection refused"
NO_HANDSHAKE = "net/http: TLS handshake timeout"
PLAIN_HTTP = "the server rejected our request for an unknown reason"


def default_server(world: World) -> str:
    """Return the address for a client without a kubeconfig. A single API server has no load balancer."""
    return BALANCER if BALANCER.partition("/")[0] in world.machines else f"{FIRST_MACHINE}/api-server"


def connection_refused(endpoint: Endpoint) -> str:
    return f"{DIAL} {endpoint.server}{REFUSED}"


def look_up_host(origin: Machine, host: str) -> str:
    """Return the address that /etc/hosts has for a name, or else the name."""
    if is_address(host):
        return host
    for line in (origin.files.content("/etc/hosts") or "")[:HOSTS_MAX].splitlines():
        words = line.partition("#")[0].split()
        if host in words[1:]:
            return words[0]
    return host


def resolve(origin: Machine, endpoint: Endpoint) -> tuple[str, str]:
    """Return the address of the load balancer or of an API server, and an error. One of them is empty."""
    machines = origin.world.machines
    host = endpoint.host if endpoint.host in machines else look_up_host(origin, endpoint.host)
    is_local = host in ("localhost", LOOPBACK)
    machine = origin if is_local else machines.get(host)
    if machine is None:
        machine = next((other for name, other in machines.items() if node_address(name) == host), None)
    if machine is None and is_address(host):
        return "", f"{DIAL} {endpoint.server}: connect: no route to host"
    if machine is None:
        return "", f"{DIAL}: lookup {host} on 127.0.0.53:53: no such host"
    process = "balancer" if "balancer" in machine.programs else "api-server"
    if invocation := machine.invocations.get(process):
        is_open = invocation.listens(LOOPBACK if is_local else node_address(machine.name), endpoint.port)
    else:
        is_open = endpoint.port == PORT
    if process not in machine.programs or not is_open:
        return "", connection_refused(endpoint)
    if endpoint.scheme != "https":
        return "", PLAIN_HTTP
    return f"{machine.name}/{process}", ""


def certificate_error(origin: Machine, endpoint: Endpoint | None, server: str) -> str:
    """Return why a client refuses the certificate of an API server, or "". A client without a kubeconfig
    checks only the dates."""
    world = origin.world
    machine = world.machines.get(server.partition("/")[0])
    server_tls = machine.tls("api-server", "server") if machine else None
    if server_tls is None:
        return ""
    authorities, host = (endpoint.authorities, endpoint.host) if endpoint else ((server_tls.certificate,), "")
    if authorities is None:
        return ""
    error = verify(server_tls.certificate, authorities, world.now + origin.clock_skew, host)
    return error and f"{UNTRUSTED}{error}"
