"""How etcdctl reaches the members of etcd.

A command is written as if its requests returned at once. While an answer is missing, `Waiting` ends the call.
The command then runs again from its beginning, and gets the answers that have arrived.

Source: etcd `client/v3` and `etcdctl/ctlv3/command/global.go`.

Simplified: on the workstation, etcdctl needs no certificates and ignores the flags for them. There it reaches
all members unless `--endpoints` names some, and 127.0.0.1 stands for cp-1. Only `watch` tries to connect
more than once, so `--dial-timeout` has no effect.
"""

import re
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from ..etcd.facts import machine_of
from ..etcd.member import EtcdMember
from ..etcd.messages import CancelWatch, Refused, Watch
from ..etcd.urls import CLIENT_PORT, parse_url, process_at
from ..kernel.addresses import LOOPBACK, node_address
from ..kernel.clock import Duration, Instant, minutes, ms, seconds
from ..kernel.component import FROZEN, Component
from ..kernel.cost import charge
from ..kernel.machine import Machine
from ..kernel.tls import UNTRUSTED, TLSError, TLSFiles, handshake_error, parse_certificates, read_file, verify
from ..shell.call import Call, Later
from .command_line import CommandLine, ToolError, log

PROCESS = "etcdctl"
DEADLINE = "context deadline exceeded"
ENDPOINTS_MAX = 9
REQUEST_COST = 300
UNITS = {"ms": ms(1), "s": seconds(1), "m": minutes(1)}
TIMEOUT_MAX = minutes(2)
WATCH_PERIOD = seconds(1)  # a command looks at its watch at least this often
WATCHES_MAX = 16  # of one machine
UNREAD_MAX = 1_000  # messages of a watch
WATCH_COST = 3_000  # for the revisions that it has missed
LEADER_TIMEOUT = seconds(3)  # etcd ends a watch after three election time-outs without a leader

Request = Callable[[int], object]  # makes a message with the given number
Header = tuple[int, int, int]  # ID of the cluster, ID of the member, term


class Waiting(Exception):
    """The command waits for at most `after`."""

    def __init__(self, after: Duration) -> None:
        super().__init__(after)
        self.after = after


@dataclass(slots=True)
class Exchange:
    """One request to `address`. `failure`: why there is no connection. `header`: see `header_of`."""

    endpoint: str
    address: str
    failure: str
    sent: Instant
    took: Duration
    reply: Any = None
    header: Header = (0, 0, 0)

    @property
    def error(self) -> str:
        if self.reply is None:
            return DEADLINE
        return self.reply.why if isinstance(self.reply, Refused) else ""


@dataclass(slots=True)
class Stream:
    """A watch. `revision`: the first that the command has not printed. `read_at`: when it last looked.
    `leader_due`: when it ends unless its member has a leader."""

    revision: int
    read_at: Instant
    leader_due: Instant = 0
    address: str = ""
    number: int = 0
    unread: deque[tuple[Any, Header]] = field(default_factory=deque)


class Session(Later):
    """The memory of a command. `rounds`: the requests that it has sent together. `input`: its standard input,
    once it is read."""

    __slots__ = ("host", "rounds", "input", "stream")

    def __init__(self, call: Call) -> None:
        super().__init__()
        self.value, self.task, self.host = self, call.task, call.host
        self.rounds: list[list[Exchange]] = []
        self.input: str | None = None
        self.stream: Stream | None = None

    def wake(self) -> None:
        """Call the command again, if it still waits."""
        if self.task and self.task.command and self.task.command.memory is self:
            self.host.wake(self.task)


class EtcdClient(Component):
    """Receives the answers for the commands of one machine. It exists only while some of them wait."""

    def __init__(self, machine: Machine, name: str) -> None:
        super().__init__(machine, name)
        self.waiting: dict[int, tuple[Session, Exchange | Stream]] = {}

    def enter(self, session: Session, entry: Exchange | Stream, request: Request) -> int:
        """Send a request. Returns its number."""
        number = self.world.milestones[PROCESS] = self.world.milestones.get(PROCESS, 0) + 1
        self.waiting[number] = session, entry
        self.send(entry.address, request(number))
        return number

    def ask(self, session: Session, exchange: Exchange, request: Request) -> None:
        self.after(exchange.took, self.forget, self.enter(session, exchange, request))

    def watch(self, session: Session, stream: Stream, key: str, end: str) -> None:
        """Open a watch, in place of an earlier one of this stream. Raises ToolError."""
        self.waiting.pop(stream.number, None)
        if sum(isinstance(entry, Stream) for _, entry in self.waiting.values()) >= WATCHES_MAX:
            raise ToolError(f"[simulated] A machine can run at most {WATCHES_MAX} watches of etcdctl.")
        stream.unread.clear()
        stream.number = self.enter(session, stream, lambda number: Watch(number, key, end, stream.revision))
        self.check_watch((stream, stream.address, stream.number))

    def check_watch(self, watch: tuple[Stream, str, int]) -> None:
        """Cancel a watch that was replaced, or whose command has ended or does not keep up."""
        stream, address, number = watch
        is_read = self.now - stream.read_at <= 2 * WATCH_PERIOD and len(stream.unread) <= UNREAD_MAX
        if is_read and number == stream.number:
            self.after(WATCH_PERIOD, self.check_watch, watch, ())
        else:
            self.send(address, CancelWatch(number), ())
            self.forget(number)

    def receive(self, message: Any, sender: str) -> None:
        number = getattr(message, "id", 0) or getattr(message, "watch_id", 0)
        if number not in self.waiting:
            return
        session, entry = self.waiting[number]
        member = self.world.process_as(sender, EtcdMember)
        header = header_of(member) if member else (0, 0, 0)
        session.wake()
        if isinstance(entry, Stream):
            entry.unread.append((message, header))
        else:
            entry.reply, entry.header, entry.took = message, header, self.now - entry.sent
            self.forget(number)

    def forget(self, number: int) -> None:
        if self.waiting.pop(number, None) and not self.waiting:
            self.machine.components.pop(self.name).die()


def header_of(member: EtcdMember) -> Header:
    """Return what a real member adds to each answer."""
    return member.identity.cluster_id, member.identity.member_id, member.state.term


def machine_of_call(call: Call) -> Machine:
    return call.host.machine


class Connection:
    """One pass through a command. `output`: its lines so far, each with its file descriptor."""

    def __init__(self, call: Call, line: CommandLine, output: list[tuple[int, str]]) -> None:
        self.call, self.line, self.output = call, line, output
        self.session: Session = call.memory or Session(call)
        self.machine = machine_of_call(call)
        self.world = self.machine.world
        self.is_workstation = self.machine.role == "outside"
        self.round = 0
        self.machines = [name for name, machine in self.world.machines.items() if "etcd" in machine.programs]
        default_endpoints = ",".join(
            f"{host}:{CLIENT_PORT}" for host in (self.machines if self.is_workstation else [LOOPBACK])
        )
        self.endpoints = line.get("endpoints", default_endpoints).split(",")[:ENDPOINTS_MAX]
        text = line.get("command-timeout", "5s")
        match = re.fullmatch(r"([0-9]{1,9}(?:\.[0-9]{1,9})?)(ms|s|m)", text)
        if not match:
            raise ToolError(f'invalid argument "{text}" for "--command-timeout" flag: time: invalid duration')
        self.timeout = min(int(float(match[1]) * UNITS[match[2]]), TIMEOUT_MAX)

    def print(self, text: str, descriptor: int = 1) -> None:
        if text:
            self.output.append((descriptor, text))

    def ask(self, request: Request) -> Any:
        """Return the answer of the first endpoint that accepts a connection. Raises ToolError or Waiting."""
        return self.exchange(request).reply

    def exchange(self, request: Request, endpoint: str = "") -> Exchange:
        """Like `ask`, but return the whole exchange."""
        (exchange,) = self.ask_all([endpoint or self.first_endpoint()], request)
        if exchange.error:
            raise ToolError(exchange.error)
        return exchange

    def first_endpoint(self) -> str:
        return next(
            (endpoint for endpoint in self.endpoints if not self.dial(endpoint)[1]), self.endpoints[0]
        )

    def follow(self, key: str, end: str) -> Stream:
        """Return the watch of this command. Open it, or open it again if it was lost. Raises ToolError."""
        now = self.world.now
        if self.session.stream is None:
            self.session.stream = Stream(self.line.number("rev"), read_at=now)
        stream = self.session.stream
        stream.read_at = now
        if not stream.unread and not self.is_open(stream):
            stream.address, _ = self.dial(self.first_endpoint())
            if stream.address:
                charge(WATCH_COST if stream.revision else REQUEST_COST)
                self.client().watch(self.session, stream, key, end)
        member = self.world.process_as(stream.address, EtcdMember)
        if member is None or member.state.leader:
            stream.leader_due = now + LEADER_TIMEOUT
        return stream

    def is_open(self, stream: Stream) -> bool:
        """Whether the member still has the watch. This stands in for the state of the connection."""
        member = self.world.process_as(stream.address, EtcdMember)
        client = self.world.process_as(f"{self.machine.name}/{PROCESS}", EtcdClient)
        if member is None or client is None or stream.number not in client.waiting:
            return False
        return member.alive == FROZEN or (client.address, stream.number) in member.watchers.watchers

    def ask_all(self, endpoints: list[str], request: Request) -> list[Exchange]:
        """Ask several endpoints at the same time. Raises ToolError or Waiting."""
        rounds, now = self.session.rounds, self.world.now
        if self.round == len(rounds):
            charge(REQUEST_COST * len(endpoints))
            rounds.append(
                [Exchange(endpoint, *self.dial(endpoint), now, self.timeout) for endpoint in endpoints]
            )
            for exchange in rounds[-1]:
                if not exchange.failure:
                    self.client().ask(self.session, exchange, request)
        self.round += 1
        for exchange in rounds[self.round - 1]:
            if now < exchange.sent + exchange.took:
                raise Waiting(exchange.sent + exchange.took - now)
            if exchange.failure:
                error = f"rpc error: code = DeadlineExceeded desc = latest balancer error: {exchange.failure}"
                fields = {"target": exchange.endpoint, "error": error}
                self.print(log(self.call, "warn", "retrying of unary invoker failed", fields), 2)
        return rounds[self.round - 1]

    def client(self) -> EtcdClient:
        if PROCESS not in self.machine.components:
            self.machine.components[PROCESS] = EtcdClient(self.machine, PROCESS)
        return self.machine.component(PROCESS, EtcdClient)

    def dial(self, endpoint: str) -> tuple[str, str]:
        """Return the address of the process at an endpoint, and why no connection is possible."""
        charge(30)
        try:
            return self.connect(endpoint), ""
        except TLSError as error:
            raise ToolError(str(error)) from None
        except (ConnectionError, ValueError) as error:
            return "", f'connection error: desc = "{error}"'

    def connect(self, endpoint: str) -> str:
        world, files = self.world, self.call.files
        file_names = [
            "" if self.is_workstation else self.line.get(flag) for flag in ("cert", "key", "cacert")
        ]
        certificate, key, ca = (file_name and self.call.path(file_name) for file_name in file_names)
        if bool(certificate) != bool(key):
            raise ToolError(f"KeyFile and CertFile must both be present[key: {key}, cert: {certificate}]")
        client_tls = TLSFiles(files, certificate, key, ca) if key else None
        authorities = parse_certificates(read_file(files, ca)) if ca else ()
        scheme = "https" if key or ca or self.is_workstation else "http"
        url = parse_url(endpoint if "://" in endpoint else f"{scheme}://{endpoint}")
        local = self.machines[0] if self.is_workstation else self.machine.name
        address = f"{local}/etcd" if url.host == LOOPBACK else process_at(world, str(url))
        name, dialing = machine_of(address), f"transport: Error while dialing: dial tcp {url.host}:{url.port}"
        if world.is_powered_off(name) or not world.reaches(f"{self.machine.name}/{PROCESS}", address, None):
            raise ConnectionError(f"{dialing}: connect: no route to host")
        member = world.process_as(address, EtcdMember)
        ip = LOOPBACK if url.host == LOOPBACK else node_address(name)
        listen_url = member.listener.url_at(ip, url.port) if member and member.listener else None
        if member is None or listen_url is None:
            raise ConnectionError(f"{dialing}: connect: connection refused")
        if url.scheme != listen_url.scheme:
            raise ConnectionError("error reading server preface: EOF")
        if url.scheme == "https":
            server, clock = (
                member.machine.invocations["etcd"].tls["server"],
                world.now + self.machine.clock_skew,
            )
            trusted = server.authorities if self.is_workstation else authorities
            if error := verify(server.certificate, trusted, clock, url.host):
                raise ConnectionError(f"transport: authentication handshake failed: {UNTRUSTED}{error}")
            error = handshake_error(client_tls, server, clock, member.clock)
            if client_tls is None and server.authorities and not self.is_workstation:
                error = "remote error: tls: certificate required"
            if error:
                raise ConnectionError(f"error reading server preface: {error}")
        return address
