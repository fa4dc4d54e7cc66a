"""The facts that kubelets record."""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.journal import Fact, Notice

MANIFEST_GONE = "its manifest is gone"  # why a static pod is stopped


@dataclass(frozen=True, slots=True)
class NodeRegistered(Fact):
    """The kubelet created the Node object of its machine."""

    node: str

    def describe(self) -> str:
        return f"The kubelet of {self.node} registered the node"


@dataclass(frozen=True, slots=True)
class NodeReadinessReported(Fact):
    """The kubelet determined whether its node is ready, before it writes this to the API. `ready`: "True"
    or "False"."""

    node: str
    ready: str
    reason: str
    message: str

    def describe(self) -> str:
        state = "ready" if self.ready == "True" else "not ready"
        return f"The kubelet of {self.node} says that the node is {state}: {self.message}"


@dataclass(frozen=True, slots=True)
class MemoryRanShort(Fact):
    """The kubelet found too little free memory on its node. `free`: in MiB."""

    node: str
    free: int

    def describe(self) -> str:
        return f"{self.node} has only {self.free} MiB of free memory, so its kubelet evicts pods"


@dataclass(frozen=True, slots=True)
class DiskRanShort(Fact):
    """The kubelet found too little free disk space on its node. `free`: in MiB."""

    node: str
    free: int

    def describe(self) -> str:
        return (
            f"{self.node} has only {self.free / 1024:.1f} GiB of free disk space, so its kubelet makes room"
        )


@dataclass(frozen=True, slots=True)
class RuntimeFellSilent(Fact):
    """The connection to the container runtime was lost, or a status check had no answer."""

    node: str

    def describe(self) -> str:
        return f"The container runtime of {self.node} does not answer its kubelet"


@dataclass(frozen=True, slots=True)
class RuntimeAnswered(Fact):
    """The container runtime responds again. `adopted`: the number of running containers."""

    node: str
    adopted: int

    def describe(self) -> str:
        return f"The container runtime of {self.node} answers its kubelet; {self.adopted} containers run"


@dataclass(frozen=True, slots=True)
class PodAccepted(Fact):
    """The kubelet accepted a pod that was bound to its node."""

    routine: ClassVar[bool] = True

    node: str
    pod: str
    uid: str

    def describe(self) -> str:
        return f"The kubelet of {self.node} accepted pod {self.pod}"


@dataclass(frozen=True, slots=True)
class PodRejected(Fact):
    """The kubelet rejected a pod that does not fit on its node."""

    node: str
    pod: str
    uid: str
    reason: str
    message: str

    def describe(self) -> str:
        return f"The kubelet of {self.node} rejected pod {self.pod}: {self.reason}"


@dataclass(frozen=True, slots=True)
class ReadinessChanged(Fact):
    """The result of a container's readiness probe changed."""

    node: str
    pod: str
    uid: str
    container: str
    ready: bool

    def describe(self) -> str:
        verb = "answers" if self.ready else "no longer answers"
        return f"Container {self.container} of pod {self.pod} on {self.node} {verb} its readiness probe"


@dataclass(frozen=True, slots=True)
class ProbeFailed(Fact):
    """A probe failed. `probe`: readiness, liveness or startup."""

    routine: ClassVar[bool] = True

    node: str
    pod: str
    uid: str
    container: str
    probe: str
    why: str
    failures: int = 1  # in a row
    threshold: int = 3

    @property
    def ends_container(self) -> bool:
        return self.probe != "readiness" and self.failures == self.threshold

    def describe(self) -> str:
        return (
            f"The {self.probe} probe of {self.container} of pod {self.pod} on {self.node} failed: {self.why}"
        )


@dataclass(frozen=True, slots=True)
class ContainerBackedOff(Fact):
    """An exited container is restarted after `delay` microseconds."""

    node: str
    pod: str
    uid: str
    container: str
    delay: int

    def describe(self) -> str:
        subject = f"{self.container} of pod {self.pod}"
        return (
            f"The kubelet of {self.node} waits {self.delay // 1_000_000} s before it starts {subject} again"
        )


@dataclass(frozen=True, slots=True)
class PodKilled(Fact):
    """The kubelet started to stop the containers of a pod. `grace`: in microseconds."""

    node: str
    pod: str
    uid: str
    why: str
    grace: int

    @property
    def is_manifest_gone(self) -> bool:
        return self.why == MANIFEST_GONE

    def describe(self) -> str:
        return f"The kubelet of {self.node} stops pod {self.pod}: {self.why}"


@dataclass(frozen=True, slots=True)
class ManifestRejected(Fact):
    """A file in the folder of the static pods is no valid pod."""

    node: str
    path: str
    error: str

    def describe(self) -> str:
        return (
            f"The kubelet on {self.node} cannot use {self.path}: {self.error.removeprefix(self.path + ': ')}"
        )


@dataclass(frozen=True, slots=True)
class RuntimeCheckFailed(Notice):
    """The container runtime did not report its status."""

    error: str


@dataclass(frozen=True, slots=True)
class NetworkMissed(Notice):
    """The container runtime has no configuration for the pod network."""

    status: str


@dataclass(frozen=True, slots=True)
class StartFailed(Notice):
    """A container has to wait. `reason` and `message`: as in its status."""

    pod: str
    uid: str
    container: str
    reason: str
    message: str
