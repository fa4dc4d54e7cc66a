"""Chooses the member of etcd that an API server uses, from those in --etcd-servers.

A new server exits if it cannot connect to any of them within 20 s, or cannot read from it for a minute.

Source: apiserver `pkg/storage/storagebackend/factory/etcd3.go` (dialTimeout, keepaliveTime).

Simplified: an API server uses one member of etcd at a time; a real one spreads its requests over all that it
can reach.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from ..api.times import klog_line
from ..kernel.addresses import LOOPBACK
from ..kernel.clock import Instant, seconds
from ..kernel.component import Part
from ..kernel.journal import merge
from ..kernel.tls import handshake_error

if TYPE_CHECKING:
    from .server import APIServer

DIAL_TIMEOUT = seconds(20)
START_TIMEOUT = seconds(60)  # of the hook that repairs the addresses of Services
KEEPALIVE_PERIOD = seconds(30)
LOG_PERIOD = seconds(10)
NO_STORAGE = "Error creating leases: error creating storage factory: "
# The last lines of a server that gives up, with their places in the source
NOT_CONNECTED = "instance.go:232", f"{NO_STORAGE}context deadline exceeded"
NOT_STARTED = (
    "hooks.go:204",
    'PostStartHook "start-service-ip-repair-controllers" failed: '
    "unable to perform initial IP and Port allocation check",
)


class EtcdEndpoint(NamedTuple):
    """`address`: that of the process, or "" if no machine is at `host`."""

    address: str
    host: str = LOOPBACK
    port: int = 2379
    has_tls: bool = True


class EtcdClient(Part):
    """Sets `APIServer.etcd`. `error`: why the last attempt to connect failed, or ""."""

    __slots__ = ("server", "endpoints", "error", "deadline", "logged", "started_by")

    def __init__(self, server: APIServer, endpoints: tuple[EtcdEndpoint, ...]) -> None:
        self.server = server
        self.endpoints = endpoints
        self.error = ""
        self.deadline: Instant | None = server.now + DIAL_TIMEOUT  # None after the first connection
        self.logged: Instant = -LOG_PERIOD
        self.started_by = server.world.because

    def choose_member(self) -> bool:
        """Choose the first member that accepts a connection. Returns whether there is one."""
        server = self.server
        if not self.endpoints:  # a server without a command line
            return True
        errors = [self.dial_error(endpoint) for endpoint in self.endpoints]
        if all(errors):
            self.fail(errors)
            return False
        server.etcd = self.endpoints[errors.index("")].address
        if self.deadline is not None:
            server.after(START_TIMEOUT, self.check_start, None, ())
        self.error, self.deadline = "", None
        if server.etcd.partition("/")[0] != server.machine.name:
            self.keep_alive()
        return True

    def dial_error(self, endpoint: EtcdEndpoint) -> str:
        world, address = self.server.world, endpoint.address
        machine = world.machines.get(address.partition("/")[0])
        invocation = machine.invocations.get("etcd") if machine else None
        if machine is None or not machine.power or not world.reaches(self.server.address, address, None):
            why = "i/o timeout"
        elif world.process(address) is None or (invocation and invocation.main_port != endpoint.port):
            why = "connect: connection refused"
        elif not endpoint.has_tls:
            return "error reading server preface: EOF"
        elif address in self.server.connections:
            return ""
        else:
            client_tls = self.server.machine.tls(self.server.name, "etcd")
            why = handshake_error(client_tls, machine.tls("etcd", "server"), world.now, world.now)
            return why and f"transport: authentication handshake failed: {why}"
        return f"transport: Error while dialing: dial tcp {endpoint.host}:{endpoint.port}: {why}"

    def fail(self, errors: list[str]) -> None:
        server = self.server
        self.error = f'rpc error: code = Unavailable desc = connection error: desc = "{errors[0]}"'
        if server.now - self.logged >= LOG_PERIOD:
            self.logged = server.now
            for endpoint, error in zip(self.endpoints, errors, strict=True):
                target = f"{endpoint.host}:{endpoint.port}"
                message = (
                    f'[core] grpc: addrConn.createTransport failed to connect to {{Addr: "{target}", '
                    f'ServerName: "{target}", }}. Err: connection error: desc = "{error}"'
                )
                self.log("W", "logging.go:55", message)
        if self.deadline is not None and server.now >= self.deadline:
            server.after(0, self.give_up, NOT_CONNECTED, self.causes())

    def causes(self) -> tuple[int, ...]:
        """Why there is no connection: what happened to etcd, or how this server was started."""
        changed = self.server.changed_since(0, *(endpoint.address for endpoint in self.endpoints))
        return merge(changed, self.started_by if self.deadline is not None else ())

    def check_start(self, _: None) -> None:
        server = self.server
        if not server.has_started:
            server.world.because = server.health_causes()
            self.give_up(NOT_STARTED)

    def give_up(self, line: tuple[str, str]) -> None:
        machine, name = self.server.machine, self.server.name
        source, message = line
        self.log("F", source, message)
        machine.record_failure(name, message)
        machine.exit(name, 255)

    def log(self, level: str, source: str, message: str) -> None:
        server = self.server
        server.machine.write_log(server.name, f"{klog_line(level, server.clock, source, message)}\n")

    def keep_alive(self) -> None:
        then = "Then it checks that its etcd member still answers."
        self.server.arm("etcd keepalive", KEEPALIVE_PERIOD, self.check_connection, then=then)

    def check_connection(self, _: None) -> None:
        """Give up the connection to a member whose machine has failed."""
        server, world = self.server, self.server.world
        member = world.process(server.etcd)
        if (
            member
            and server.address in member.connections
            and world.reaches(server.address, server.etcd, None)
        ):
            self.keep_alive()
        elif server.etcd in server.connections:
            world.because = server.silence_causes(0, of=server.etcd.partition("/")[0])
            server.close_connection(server.etcd)
            server.on_connection_closed(server.etcd)
