"""The messages between kubelet and container runtime, and between runtime and image registry.

Every answer contains the pod's uid and the container's name, so that a restarted kubelet can use it.

Source: cri-api, runtime.v1 RuntimeService and ImageService; the OCI distribution specification for the
registry.
"""

from typing import NamedTuple

from ..kernel.clock import Duration, Instant
from .container_config import DEFAULT, ContainerConfig

START_ERROR = "StartError"  # the reason of a container whose command could not be started


class RunPodSandbox(NamedTuple):
    """Kubelet: create the pod's sandbox. Answer: SandboxRunning."""

    uid: str
    pod: str
    host_ports: tuple[tuple[str, int, int], ...] = ()  # protocol, port of the node, port of the pod
    has_host_network: bool = False
    labels: dict[str, str] | None = None


class SandboxRunning(NamedTuple):
    """The pod has a network with this address."""

    uid: str
    ip: str


class PullImage(NamedTuple):
    """Kubelet: make the image available. `always`: ask the registry even if it is present. Answer:
    ImagePresent or ImageRefused."""

    uid: str
    container: str
    image: str
    always: bool


class ImagePresent(NamedTuple):
    """The image is available. `took`: the duration of the pull, 0 if there was none."""

    uid: str
    container: str
    image: str
    took: Duration
    size: int


class ImageRefused(NamedTuple):
    """The image could not be pulled. `why`: the runtime's error message."""

    uid: str
    container: str
    image: str
    why: str


class StartContainer(NamedTuple):
    """Kubelet: create and start a container, which are two calls upstream. `attempt` counts from 0. Answer:
    ContainerRunning."""

    uid: str
    container: str
    image: str
    attempt: int
    config: ContainerConfig = DEFAULT


class ContainerRunning(NamedTuple):
    """The container is running with this id."""

    uid: str
    container: str
    id: str
    started_at: Instant


class StopContainer(NamedTuple):
    """Kubelet: send SIGTERM, and SIGKILL after `grace`. Answer: ContainerExited, after the exit."""

    uid: str
    container: str
    grace: Duration
    why: str


class ContainerExited(NamedTuple):
    """The container exited. Also sent without a request, when a container exits by itself.

    `reason`: OOMKilled or START_ERROR; empty if the exit code tells enough. `message`: the error, or what the
    container itself said about its end.
    """

    uid: str
    container: str
    id: str
    exit_code: int
    finished_at: Instant
    reason: str = ""
    message: str = ""


class RemovePodSandbox(NamedTuple):
    """Kubelet: remove the sandbox and kill its remaining processes. Answer: SandboxGone."""

    uid: str


class SandboxGone(NamedTuple):
    """The sandbox and the containers of the pod are gone. `was_asked`: by the kubelet."""

    uid: str
    was_asked: bool = True


class Status(NamedTuple):
    """Kubelet: health check. Answer: Ready."""


class Ready(NamedTuple):
    """The runtime is working. `has_network`: whether a network plugin is configured."""

    has_network: bool = True


class ListPods(NamedTuple):
    """Kubelet: list all pods. Answer: PodList. The sender then also receives all later exits."""


class ContainerSeen(NamedTuple):
    """A container in the list. `exit_code` and `finished_at` are valid only if its state is exited."""

    container: str
    id: str
    state: str
    attempt: int
    started_at: Instant
    finished_at: Instant
    exit_code: int
    change: int  # number of the change that led to this state
    reason: str = ""  # as in ContainerExited
    message: str = ""


class SandboxSeen(NamedTuple):
    """A pod in the list. `change`: the number of the change that created it."""

    uid: str
    pod: str
    ip: str
    containers: tuple[ContainerSeen, ...]
    change: int


class PodList(NamedTuple):
    """All pods of the runtime."""

    sandboxes: tuple[SandboxSeen, ...]


class Probe(NamedTuple):
    """Kubelet to a container's process: a GET request of `path`, a connection to `port`, or a `command` that
    must end without an error within `timeout`. Answer: ProbeResult.

    Afterwards the process reports with ServingChanged when its answer would change. The kubelet therefore
    need not send probes that would repeat the last result.
    """

    uid: str
    container: str
    probe: str  # readiness, liveness, startup
    command: tuple[str, ...] = ()
    timeout: Duration = 0
    port: int = 0
    path: str = ""
    protocol: str = "http"  # or https, grpc
    host: str = ""  # if not the address of the pod


class ProbeResult(NamedTuple):
    """The answer to a Probe. `is_ok`: None if it could not be carried out. `output`: the error message.
    `is_steady`: whether the process will report when its answer changes."""

    uid: str
    container: str
    probe: str
    is_ok: bool | None
    output: str
    is_steady: bool = True


class ServingChanged(NamedTuple):
    """A process that was probed before would now answer differently."""

    uid: str
    container: str


class HookEnded(NamedTuple):
    """The command of a lifecycle hook has ended in the container with this id."""

    uid: str
    container: str
    id: str
    hook: str  # postStart, preStop
    is_ok: bool


class FetchImage(NamedTuple):
    """Runtime to registry: request an image. `is_present`: the runtime already has its layers.

    Answer: ImageLayers with the same number.
    """

    number: int
    image: str
    is_present: bool


class ImageLayers(NamedTuple):
    """Registry to runtime, after the download. `why`: the error message, or empty."""

    number: int
    image: str
    size: int
    why: str
