"""The users of an application: a steady stream of requests through an external load balancer.

The load balancer sends the requests to the node ports of the workers in turn. The rules of that node choose a
pod of the Service. In the shop, those of the web pod's node then choose an api pod, and so on. The answer
returns along the same path.

Every five seconds the load balancer connects to each node's port. It stops using a node after two failed
checks in a row, and uses it again after one success. If no node is left, it tries all of them.

Simplified: the external load balancer is part of the users, adds no latency, and knows all workers without
configuration; a check without an answer has failed when the next one is due. Visitors reach the first port
of any Service with a cluster IP as if it had a node port.
"""

import re

from ..cni.packets import NOT_CHOSEN, Answer, HealthAnswer, HealthCheck, Question, Stop
from ..cni.routes import CONNECT_TIMEOUT, DATAPLANE, cause_of_silence, is_silent
from ..cni.traces import Trace
from ..kernel.clock import Instant, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from .facts import EntryJoined, EntryLeft, RequestAnswered, RequestFailed

STARTS_AT = seconds(20)  # by then, a cluster started at 0 has installed the sample application
THEN_CHECK = "Then the external load balancer checks each node."
CHECK_PERIOD = seconds(5)
CHECKS_FAILED_MAX = 2
REQUEST_TIMEOUT = seconds(10)  # time after which a user gives up
APP = "users"
SHOP_SERVICE = "shop/web"
SERVICE_KEY = re.compile(r"[a-z0-9][a-z0-9-]{0,62}/[a-z0-9][a-z0-9-]{0,62}")


class Users(Component):
    """Sends `rate` requests per second to `service`, starting at `begins`. The intervals vary randomly by
    a tenth."""

    def __init__(
        self,
        machine: Machine,
        name: str,
        rate: int = 2,
        service: str = SHOP_SERVICE,
        begins: Instant = STARTS_AT,
    ) -> None:
        super().__init__(machine, name)
        self.service = service
        self.begins = begins
        self.interval = 1_000_000 // rate
        self.way = (Stop(self.address, APP),)
        self.count = machine.starts << 20  # keeps request numbers distinct from those of an earlier process
        self.turn = 0
        self.pending: dict[int, tuple[Instant, str]] = {}  # request → (time sent, entry node)
        self.failed: dict[str, int] = {}  # node → consecutive failed checks; its keys are the known nodes
        self.unanswered: dict[str, bool] = {}  # node → whether its last check has not succeeded yet
        self.removed: dict[str, int] = {}  # removed node → the change that removed it

    def start(self) -> None:
        first = max(self.begins - CHECK_PERIOD - self.world.now, 0)
        self.arm("health checks", first, self.check, then=THEN_CHECK)
        self.after(max(self.begins - self.world.now, 0), self.send_next_request, None, ())

    def receive(self, message: object, sender: str) -> None:
        match message:
            case Answer():
                self.answered(message)
            case HealthAnswer():
                self.checked(sender.partition("/")[0], message.is_open)
            case ConnectionRefused(message=Question()):
                node = message.to.partition("/")[0]
                self.fail(message.message.request, f"{node} refuses connections", "", self.world.because)
            case ConnectionRefused() | ConnectionClosed():
                pass
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    # Requests

    def switch_to(self, service: str) -> None:
        """Call another Service from now on, and forget the requests that wait for an answer."""
        self.service = service
        self.pending.clear()

    def send_next_request(self, _: None) -> None:
        """Send the next request, and fail those that have waited too long."""
        self.after(
            self.interval + self.rng.below(self.interval // 10 + 1) - self.interval // 20,
            self.send_next_request,
            None,
            (),
        )
        while self.pending:
            oldest = next(iter(self.pending))
            sent_at, entry = self.pending[oldest]
            if self.world.now - sent_at < REQUEST_TIMEOUT:
                break
            self.fail(oldest, "no answer in 10 s", "", cause_of_silence(self, entry))
        self.count = number = self.count + 1
        node = self.next_entry()
        if node is None:
            self.record(RequestFailed(number, self.hop(), "there is no node to send it to", "", "", ""), ())
            return
        self.pending[number] = (self.world.now, node)
        self.send(f"{node}/{DATAPLANE}", Question(number, self.service, NOT_CHOSEN, self.way, node), ())
        if is_silent(self, node):
            self.after(CONNECT_TIMEOUT, self.connection_timed_out, (number, node), ())

    def hop(self) -> str:
        """Return the first hop of a request."""
        return f"{APP}>{self.service.rpartition('/')[2]}"

    def next_entry(self) -> str | None:
        """Return the next node in turn that passes the health checks, or any node if none does."""
        nodes = [node for node, failed in self.failed.items() if failed < CHECKS_FAILED_MAX] or list(
            self.failed
        )
        if not nodes:
            return None
        self.turn += 1
        return nodes[self.turn % len(nodes)]

    def answered(self, answer: Answer) -> None:
        """Handle an answer or an error."""
        if answer.failure is not None:
            hop, why, at_pod, by = answer.failure
            self.fail(answer.request, why, at_pod, self.world.because, hop, by)
            return
        pending = self.pending.pop(answer.request, None)
        if pending is not None:
            self.record(RequestAnswered(answer.request, answer.path, self.world.now - pending[0], pending[1]))

    def connection_timed_out(self, entry: tuple[int, str]) -> None:
        """Fail a request to a node that did not respond within one second."""
        number, node = entry
        self.world.traces.failed.append(Trace(self.now, "no_entry", node=node, service=self.service))
        self.fail(number, f"{node} did not answer in 1 s", "", cause_of_silence(self, node))

    def fail(self, number: int, why: str, at_pod: str, because: Causes, hop: str = "", by: str = "") -> None:
        """Record the failure of a request, once."""
        pending = self.pending.pop(number, None)
        if pending is not None:
            self.record(RequestFailed(number, hop or self.hop(), why, at_pod, by, pending[1]), because)

    # Health checks

    def check(self, _: None) -> None:
        """Evaluate the last health checks and start the next ones. A new node is not used until its first
        success."""
        self.arm("health checks", CHECK_PERIOD, self.check, then=THEN_CHECK)
        workers = [machine.name for machine in self.world.machines.values() if machine.role == "worker"]
        for name in [name for name in self.failed if name not in workers]:
            del self.failed[name], self.unanswered[name]
        for name in workers:
            if name not in self.failed:
                self.failed[name] = CHECKS_FAILED_MAX
            elif self.unanswered[name]:
                self.failed[name] += 1
                if self.failed[name] == CHECKS_FAILED_MAX:
                    fact = EntryLeft(name, "two health checks in a row failed")
                    self.removed[name] = self.record(fact, cause_of_silence(self, name))
            self.unanswered[name] = True
            self.send(f"{name}/{DATAPLANE}", HealthCheck(self.service), ())

    def checked(self, node: str, is_open: bool) -> None:
        """Handle the answer to a health check."""
        if is_open and node in self.failed:
            self.failed[node], self.unanswered[node] = 0, False
            removal = self.removed.pop(node, 0)
            if removal:
                because = merge(self.changed_since(removal, node), self.world.because, (removal,))
                self.record(EntryJoined(node), because)
