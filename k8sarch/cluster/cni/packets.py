"""The messages between pods. A request and its answer carry the path back to the sender.

Simplified: a TCP connection and its HTTP request are one message in each direction, without a handshake. The
sample application gives up on an unreachable machine after one second.
"""

from typing import NamedTuple


class Endpoint(NamedTuple):
    """One pod behind a Service. `pod` is its key, for display only: the rules need only the address."""

    ip: str
    pod: str


class Stop(NamedTuple):
    """A component on the path that waits for the answer.

    `address`: the address of the component. `app`: "users", or the app of the pod. `pod` and `ip`: the key
    and address of the pod; empty outside the cluster.
    """

    address: str
    app: str
    pod: str = ""
    ip: str = ""


NOT_CHOSEN = Endpoint("", "")


class Question(NamedTuple):
    """A request to a Service. The endpoint is NOT_CHOSEN until the rules of a node have chosen one."""

    request: int
    service: str
    endpoint: Endpoint
    way: tuple[Stop, ...]
    entry: str = ""  # the machine whose node port received it; empty if it started inside the cluster
    by: str = ""  # the machine whose rules chose the endpoint; empty until then
    rule: int = 0  # the change that installed that rule; 0 until then

    def hop(self) -> str:
        """Return the hop of this request, such as "web>api"."""
        return f"{self.way[-1].app}>{self.service.rpartition('/')[2]}"


class Failure(NamedTuple):
    """Why a request failed: the hop, the reason, the intended pod (empty if none), and the machine whose
    rules chose it."""

    hop: str
    why: str
    at_pod: str
    by: str = ""


class Answer(NamedTuple):
    """An answer on its way back. `way`: the remaining stops; the last one receives it next. `path`: the
    pods that handled the request."""

    request: int
    way: tuple[Stop, ...]
    path: tuple[str, ...]
    failure: Failure | None
    entry: str  # as in the request


class HealthCheck(NamedTuple):
    """The external load balancer asks whether a node's port accepts connections for this Service."""

    service: str


class HealthAnswer(NamedTuple):
    """Whether the port is open."""

    is_open: bool
