"""Facts about the cluster as seen from outside."""

from dataclasses import dataclass
from typing import Any, ClassVar

from ..api.document import Document
from ..kernel.clock import Duration, ms
from ..kernel.journal import Fact

SLOW = ms(100)  # an answer of the shop usually takes 12 ms


@dataclass(frozen=True, slots=True)
class RequestAnswered(Fact):
    """A request of a user was answered.

    `path`: the keys of the pods that handled it, in order. `latency`: in microseconds. `entry`: the node
    whose port received it.
    """

    request: int
    path: tuple[str, ...]
    latency: int
    entry: str

    @property
    def routine(self) -> bool:
        """Slow answers are kept longer, because somebody may ask for their causes."""
        return self.latency < SLOW

    def describe(self) -> str:
        return (
            f"Request {self.request} was answered in {self.latency / 1000:.1f} ms by {', '.join(self.path)}"
        )


@dataclass(frozen=True, slots=True)
class RequestFailed(Fact):
    """A request of a user failed.

    `hop`: the failed hop, such as "web>api". `at_pod`: the key of the intended pod, or empty. `by`: the
    machine whose rules chose the pod; empty if the request reached no node. `entry`: the node that the load
    balancer sent the request to, or empty.
    """

    request: int
    hop: str
    why: str
    at_pod: str
    by: str
    entry: str

    def describe(self) -> str:
        source, _, target = self.hop.partition(">")
        meant = f" (pod {self.at_pod})" if self.at_pod else ""
        return f"Request {self.request} failed between {source} and {target}{meant}: {self.why}"


@dataclass(frozen=True, slots=True)
class VisitorsSent(Fact):
    """The users now call `service`. `previous` is empty if there were none. `is_shop`: it is the entrance of
    the sample application."""

    service: str
    previous: str
    is_shop: bool

    def describe(self) -> str:
        return f"The external load balancer sends the visitors to the Service {self.service}"


@dataclass(frozen=True, slots=True)
class EntryLeft(Fact):
    """The external load balancer no longer sends requests to this node."""

    machine: str
    why: str

    def describe(self) -> str:
        return f"The external load balancer no longer uses {self.machine}: {self.why}"


@dataclass(frozen=True, slots=True)
class EntryJoined(Fact):
    """The external load balancer sends requests to this node."""

    machine: str

    def describe(self) -> str:
        return f"The external load balancer sends requests to {self.machine} again"


@dataclass(frozen=True, slots=True)
class BackendDown(Fact):
    """The load balancer no longer sends new connections to this API server."""

    backend: str
    why: str

    def describe(self) -> str:
        machine = self.backend.partition("/")[0]
        return f"The load balancer no longer uses the API server on {machine}: {self.why}"


@dataclass(frozen=True, slots=True)
class BackendSilent(Fact):
    """An API server does not answer a new connection from the component at the address `client`.

    `waited`: how long the load balancer waited before it gave up, or 0 if it is still waiting.
    """

    backend: str
    client: str
    waited: Duration

    def describe(self) -> str:
        server = f"the API server on {self.backend.partition('/')[0]}"
        if self.waited:
            return (
                f"The load balancer gave up on {server} after {self.waited // 1_000_000} s: it tries another"
            )
        return f"The load balancer sent {self.client} to {server}, which does not answer"


@dataclass(frozen=True, slots=True)
class BackendUp(Fact):
    """The load balancer sends new connections to this API server again."""

    backend: str

    def describe(self) -> str:
        return f"The load balancer uses the API server on {self.backend.partition('/')[0]} again"


@dataclass(frozen=True, slots=True)
class ApiAnswered(Fact):
    """A client outside the simulation got its response. `body` is an object or a Status. `warnings` are
    sentences for the person who sent the request."""

    routine: ClassVar[bool] = True

    call: int
    code: int
    body: dict[str, Any]
    warnings: tuple[str, ...] = ()

    def describe(self) -> str:
        return f"Call {self.call} from outside was answered with {self.code}"


@dataclass(frozen=True, slots=True)
class ApiStreamed(Fact):
    """A watch from outside received an event."""

    routine: ClassVar[bool] = True

    call: int
    type: str
    document: Document

    def describe(self) -> str:
        return f"Watch {self.call} from outside received {self.type}"


@dataclass(frozen=True, slots=True)
class ApiStreamEnded(Fact):
    """A watch from outside has ended."""

    routine: ClassVar[bool] = True

    call: int

    def describe(self) -> str:
        return f"Watch {self.call} from outside ended"
