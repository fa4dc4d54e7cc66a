"""The load balancer in front of the API servers. It distributes connections and checks which servers are
ready.

It only chooses a server for each connection. Data on the connection then passes through it without further
events; the kernel checks that it is running. Its view of a server can be several seconds old.

As haproxy does, it first assumes that all servers are up, marks each one down after the first failed check,
and distributes the first checks over the period. Open connections remain when a server is marked down.

Source: kubeadm, docs/ha-considerations.md, the haproxy configuration: `balance roundrobin`, `timeout connect
5s`, `retries 1`, `option redispatch`. It does not set the periods of the checks. `inter 10s downinter 5s rise
2 fall 2` is common in other guides; the defaults of haproxy are `inter 2s rise 2 fall 3`.

Simplified: the check asks for /readyz, which also waits for the server's caches. `slowstart`, `maxconn` and
`maxqueue` are left out. A server that refuses a connection is skipped immediately. If a server does not
answer, the client is sent to another one after 5 s.
"""

from ..apiserver.messages import ConnectionOpened, NoBackend, OpenConnection, Readiness, ReadyCheck
from ..kernel.addresses import node_address
from ..kernel.clock import seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from .facts import BackendDown, BackendSilent, BackendUp

CHECK_PERIOD = seconds(10)  # inter
CHECK_PERIOD_DOWN = seconds(5)  # downinter
CONNECT_TIMEOUT = seconds(5)
PORT = 6443
RISE, FALL = 2, 2


class Backend:
    """The state of one server as the load balancer sees it."""

    __slots__ = ("address", "is_up", "streak", "pending_check", "down_change")

    def __init__(self, address: str) -> None:
        self.address = address
        self.is_up = True
        self.streak = FALL - 1  # consecutive check results that contradict `is_up`
        self.pending_check = 0  # number of the check that has no answer yet, or 0
        self.down_change = 0  # the change that last marked it down


class LoadBalancer(Component):
    """Distributes connections over the API servers that are ready."""

    def __init__(self, machine: Machine, name: str, backends: tuple[str, ...]) -> None:
        super().__init__(machine, name)
        self.backends = [Backend(address) for address in backends]
        self.turn = 0
        self.silent: dict[str, str] = {}  # client → the server that does not answer its connection
        self.last_check_id = machine.starts << 24

    def start(self) -> None:
        """Distribute the first checks over the period."""
        for number, backend in enumerate(self.backends, start=1):
            delay = CHECK_PERIOD * number // len(self.backends)
            then = f"Then it asks whether {backend.address} is ready."
            self.arm(f"check {backend.address}", delay, self.check, backend, then=then)

    def receive(self, message: object, sender: str) -> None:
        match message:
            case OpenConnection():
                self.dispatch(message, sender)
            case Readiness() if self.listens_elsewhere(sender):
                self.on_check_refused(sender)
            case Readiness():
                self.handle_readiness(self.find_backend(sender), message)
            case ConnectionRefused(to=address):
                self.on_check_refused(address)
            case ConnectionClosed():
                pass
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    def find_backend(self, address: str) -> Backend | None:
        """Return the server with this address, or None."""
        return next((backend for backend in self.backends if backend.address == address), None)

    # Connections

    def dispatch(self, request: OpenConnection, client: str) -> None:
        """Choose the next server that is up and accepts connections, if possible not the one that the
        client wants to avoid. A client repeats its request while a server does not answer."""
        if client in self.silent:
            return
        candidates = [
            backend
            for backend in self.backends_in_turn()
            if backend.is_up and not self.is_refused_by(backend)
        ]
        if not candidates:
            self.send(client, NoBackend(), ())
            return
        chosen = next((backend for backend in candidates if backend.address != request.avoid), candidates[0])
        self.turn = (self.backends.index(chosen) + 1) % len(self.backends)
        if self.reaches(chosen):
            self.send(client, ConnectionOpened(chosen.address), ())
            return
        self.silent[client] = chosen.address
        because = merge(self.silence_causes(0, chosen.address.partition("/")[0]), self.world.because)
        number = self.record(BackendSilent(chosen.address, client, 0), because)
        then = f"Then it sends {client} to another API server."
        self.arm(f"connect {client}", CONNECT_TIMEOUT, self.redispatch, client, because=(number,), then=then)

    def redispatch(self, client: str) -> None:
        """A server has not answered in time: choose another one."""
        server = self.silent.pop(client)
        self.record(BackendSilent(server, client, CONNECT_TIMEOUT))
        self.dispatch(OpenConnection(server), client)

    def backends_in_turn(self) -> list[Backend]:
        """Return all servers, starting with the next one in turn."""
        return self.backends[self.turn :] + self.backends[: self.turn]

    def reaches(self, backend: Backend) -> bool:
        """Return whether the server's machine responds. As for all connections here, the handshake takes
        no time."""
        machine = self.world.machines.get(backend.address.partition("/")[0])
        return (
            machine is not None
            and machine.power
            and self.world.reaches(self.address, backend.address, via=None)
        )

    def is_refused_by(self, backend: Backend) -> bool:
        """Return whether the machine responds but no process listens."""
        address = backend.address
        return self.reaches(backend) and (
            self.world.process(address) is None or self.listens_elsewhere(address)
        )

    def listens_elsewhere(self, server: str) -> bool:
        """Return whether the flags of a server give it another port or address than we dial."""
        name, _, process = server.partition("/")
        invocation = self.world.machines[name].invocations.get(process)
        return invocation is not None and not invocation.listens(node_address(name), PORT)

    # Checks

    def check(self, backend: Backend) -> None:
        """Ask a server whether it is ready. A missing answer counts as a failure at the next check."""
        self.last_check_id += 1
        backend.pending_check = self.last_check_id
        self.send(backend.address, ReadyCheck(backend.pending_check), ())
        period = CHECK_PERIOD if backend.is_up else CHECK_PERIOD_DOWN
        then = f"Then it asks whether {backend.address} is ready."
        self.arm(f"check {backend.address}", period, self.on_check_due, backend, then=then)

    def on_check_due(self, backend: Backend) -> None:
        """Start the next check. If the last one has no answer yet, it has failed."""
        if backend.pending_check:
            self.count_result(backend, has_passed=False, why="no answer to the health check")
        self.check(backend)

    def handle_readiness(self, backend: Backend | None, readiness: Readiness) -> None:
        """Handle the answer to a check."""
        if backend is not None and backend.pending_check == readiness.id:
            backend.pending_check = 0
            self.count_result(
                backend,
                readiness.code == 200,
                f"{readiness.failed} check failed" if readiness.failed else "",
                self.world.because,
            )

    def on_check_refused(self, address: str) -> None:
        """Handle a refused check. Refusals by clients that are gone are ignored."""
        backend = self.find_backend(address)
        if backend is not None and backend.pending_check:
            backend.pending_check = 0
            self.count_result(backend, has_passed=False, why="connection refused")

    def count_result(self, backend: Backend, has_passed: bool, why: str, because: Causes = ()) -> None:
        """Count a check result, and change the state of the server after two contradicting results in a row.

        `because`: the causes of the result.
        """
        if has_passed == backend.is_up:
            backend.streak = 0
            return
        backend.streak += 1
        if backend.streak < (RISE if has_passed else FALL):
            return
        backend.is_up, backend.streak = has_passed, 0
        last_change = self.world.last_state_change(backend.address.partition("/")[0])
        if has_passed:
            cause = max(last_change, backend.down_change)
            self.record(BackendUp(backend.address), (cause,) if cause else ())
        else:
            backend.down_change = self.record(
                BackendDown(backend.address, why), because or ((last_change,) if last_change else ())
            )
