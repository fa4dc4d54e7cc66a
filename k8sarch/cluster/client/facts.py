"""Facts about clients of the API server."""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.journal import Fact, Notice


@dataclass(frozen=True, slots=True)
class LeadershipAcquired(Fact):
    """The process at the address `leader` got the Lease `lease` in kube-system and is now active."""

    lease: str
    leader: str
    lease_seconds: int = 15  # of the previous holder
    is_elected: bool = True

    def describe(self) -> str:
        if not self.is_elected:
            return f"{self.leader} acts without a lease: its leader election is off"
        return f"{self.leader} now leads: it holds the lease {self.lease}"


@dataclass(frozen=True, slots=True)
class LeadershipLost(Fact):
    """The process at the address `leader` is no longer active, because of `why`."""

    lease: str
    leader: str
    why: str

    def describe(self) -> str:
        return f"{self.leader} no longer leads {self.lease}: {self.why}"


@dataclass(frozen=True, slots=True)
class Relisted(Fact):
    """A client listed all objects of a kind again."""

    routine: ClassVar[bool] = True

    client: str
    resource: str
    why: str

    def describe(self) -> str:
        return f"{self.client} read all {self.resource} again: {self.why}"


@dataclass(frozen=True, slots=True)
class ConnectionLost(Fact):
    """A client lost its connection to an API server, and will reconnect."""

    routine: ClassVar[bool] = True

    client: str
    server: str
    why: str

    def describe(self) -> str:
        return f"{self.client} lost its connection to {self.server}: {self.why}"


@dataclass(frozen=True, slots=True)
class ConnectionFailed(Fact):
    """A client cannot use the server that its kubeconfig names."""

    client: str
    why: str

    def describe(self) -> str:
        return f"{self.client} cannot connect to an API server: {self.why}"


@dataclass(frozen=True, slots=True)
class CandidacyBegan(Notice):
    """The process competes for a lease."""

    lease: str


@dataclass(frozen=True, slots=True)
class RequestFailed(Notice):
    """`why`: the message of the server if `is_answered`, or else what happened to the connection."""

    why: str
    is_answered: bool
    verb: str
    resource: str
    namespace: str | None = None
    name: str | None = None
    subresource: str | None = None


@dataclass(frozen=True, slots=True)
class WarningReported(Notice):
    """An Event of the type Warning. `pod`: the key of its object, which is usually a pod."""

    pod: str
    uid: str
    reason: str
    message: str
