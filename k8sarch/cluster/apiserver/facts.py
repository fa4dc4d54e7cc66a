"""Facts about API servers: stored objects and refused requests."""

from dataclasses import dataclass
from typing import TypeVar

from ..api.document import Document, get
from ..etcd.messages import ETCDCTL
from ..kernel.journal import Fact
from .transitions import Transition, Transitions

T = TypeVar("T", bound=Transition)


@dataclass(frozen=True, slots=True)
class ObjectStored(Fact):
    """An API server received a revision from etcd.

    `verb`: created, updated or deleted. `document`: the object, or its last state.
    `what`: the `transitions` in words, only for people. `by`: the user who wrote it.
    `request`: (address of the client, address of the API server that handled it, verb, resource, time of the
    request, agent), or empty when it is no longer known.
    `round`: (term, index of the log entry, address of the leader, addresses of the members that had it on
    disk when it was committed). The last two are empty if the leader ended before it could report them.
    """

    verb: str
    resource: str
    namespace: str | None
    name: str
    uid: str
    revision: int
    document: Document
    by: str
    what: str
    request: tuple[str, str, str, str, int, str] | tuple[()]
    round: tuple[int, int, str, tuple[str, ...]] | tuple[()]
    plugins_off: tuple[str, ...] = ()  # the admission plugins that the server did not run
    _transitions: Transitions = ()

    @property
    def key(self) -> str:
        """namespace/name, or only the name."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    @property
    def node_name(self) -> str:
        """The node of a pod or a VolumeAttachment, or ""."""
        return get(self.document, "spec.nodeName") or ""

    @property
    def transitions(self) -> Transitions:
        return self._transitions

    def find(self, kind: type[T]) -> T | None:
        """Return the first transition of that class, or None."""
        for transition in self._transitions:
            if isinstance(transition, kind):
                return transition
        return None

    def describe(self) -> str:
        subject = f"{self.document['kind'].lower()} {self.key}"
        if self.by == ETCDCTL and not self.request:
            return f"etcdctl deleted {subject} in etcd, rev {self.revision}"
        action = "removed" if self.verb == "deleted" else "stored"
        return f"The API server {action} {subject}: {self.what}, rev {self.revision}"


@dataclass(frozen=True, slots=True)
class RoutineStored(ObjectStored):
    """A renewed lease, an event, or a node's heartbeat that changes no condition."""

    routine = True


@dataclass(frozen=True, slots=True)
class RequestRefused(Fact):
    """A write that the API server refused. `name` and `namespace` are empty if there was none. `stage`: the
    stage that refused it, see STAGES in stages.py. `client` and `agent`: the sender. `asked`: the time of the
    request."""

    server: str
    user: str
    verb: str
    resource: str
    name: str
    code: int
    reason: str
    message: str
    namespace: str
    stage: str
    client: str
    agent: str
    asked: int

    def describe(self) -> str:
        machine = self.server.partition("/")[0]
        return (
            f"The API server on {machine} refused {self.user} to {self.verb} {self.resource}: {self.message}"
        )


@dataclass(frozen=True, slots=True)
class RoutineRefused(RequestRefused):
    """A Conflict or AlreadyExists, because another write came first and the client reads the object again; or
    a refused lease or event, which the client retries soon."""

    routine = True


@dataclass(frozen=True, slots=True)
class CacheFilled(Fact):
    """An API server has read everything from etcd and is ready to serve."""

    server: str
    objects: int
    revision: int

    def describe(self) -> str:
        machine = self.server.partition("/")[0]
        return (
            f"The API server on {machine} read {self.objects} objects from etcd (rev {self.revision}) "
            f"and is ready"
        )


@dataclass(frozen=True, slots=True)
class StoreLost(Fact):
    """An API server lost the connection to its etcd member, or could not connect."""

    server: str

    def describe(self) -> str:
        machine = self.server.partition("/")[0]
        return f"The API server on {machine} lost its etcd member and is not ready"


@dataclass(frozen=True, slots=True)
class OverloadBegan(Fact):
    """Requests are slow or rejected. Of the `requests` in progress, the `count` of `user` need most work."""

    server: str
    requests: int
    user: str
    count: int

    def describe(self) -> str:
        return (
            f"The API server on {self.server.partition('/')[0]} is overloaded: {self.user} sent {self.count} "
            f"of the {self.requests} requests in progress"
        )


@dataclass(frozen=True, slots=True)
class RequestsRejected(Fact):
    """The first 429 for a user at a priority level during an overload. `reason`: as in the metrics."""

    server: str
    level: str
    user: str
    reason: str

    def describe(self) -> str:
        why = {
            "time-out": f"a request waited 15 s for a seat of {self.level}",
            "queue-full": f"its queues of {self.level} are full",
        }.get(self.reason, f"all seats of {self.level} are taken")
        return f"The API server on {self.server.partition('/')[0]} answers {self.user} with 429: {why}"


@dataclass(frozen=True, slots=True)
class OverloadEnded(Fact):
    """No request has been slow or rejected for some time."""

    server: str
    rejected: int

    def describe(self) -> str:
        machine = self.server.partition("/")[0]
        return f"The API server on {machine} is no longer overloaded; rejected requests: {self.rejected}"
