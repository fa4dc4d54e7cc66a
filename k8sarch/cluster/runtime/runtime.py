"""The container runtime of a node. It manages sandboxes, images and containers for the kubelet.

It keeps only pending operations in memory. Containers continue to run without it (see `containers.py`), and
images are on disk; a restarted runtime finds both. While it is dead or frozen, nothing can be started,
stopped or listed on its node.

Source: cri-api, runtime.v1; containerd with one shim for each pod.
"""

from ..cni.configuration import PLUGIN_FOLDER, read_plugins
from ..cni.dataplane import dataplane_of
from ..kernel.clock import Duration, ms
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.files import is_within
from ..kernel.journal import Causes
from ..kernel.machine import Machine
from .container_states import RUNNING
from .containers import containers_of, exit_message
from .image_store import ImageStore
from .messages import (
    START_ERROR,
    ContainerExited,
    ContainerRunning,
    ImageLayers,
    ImagePresent,
    ImageRefused,
    ListPods,
    PodList,
    PullImage,
    Ready,
    RemovePodSandbox,
    RunPodSandbox,
    SandboxGone,
    SandboxRunning,
    StartContainer,
    Status,
    StopContainer,
)

REGISTRY = "registry/images"
SOCKET = "/run/containerd/containerd.sock"
SANDBOX_LATENCY = ms(300)  # typical time for the pause container and CNI
START_LATENCY = ms(150)  # snapshot, create and start


class Runtime(Component):
    """Executes the kubelet's requests."""

    def __init__(
        self,
        machine: Machine,
        name: str,
        registry: str = REGISTRY,
        cni_folder: str = "",
        socket: str = SOCKET,
        has_cri: bool = True,
        cgroup_driver: str = "systemd",
    ) -> None:
        """Without a `cni_folder`, the pod network needs no configuration."""
        super().__init__(machine, name)
        self.images = ImageStore(self, registry)
        self.listener = ""  # address of the kubelet that last sent ListPods; it receives all exits
        self.cni_folder = cni_folder
        self.socket = socket
        self.has_cri = has_cri
        self.cgroup_driver = cgroup_driver
        self.plugins: tuple[str, ...] = ()  # that the configuration of the pod network names
        self.last_status: Ready | None = None
        self.status_because: Causes = ()

    def file_changed(self, path: str) -> None:
        if self.cni_folder and (is_within(path, self.cni_folder) or is_within(self.cni_folder, path)):
            self.last_status, self.status_because = None, self.world.because

    @property
    def status(self) -> Ready:
        if self.last_status is None:
            self.plugins = read_plugins(self.machine.files, self.cni_folder) if self.cni_folder else ()
            self.last_status = Ready(not self.cni_folder or bool(self.plugins))
        return self.last_status

    def find_missing_plugin(self) -> str:
        """Return the first plugin of the pod network whose program is missing, or ""."""
        files = self.machine.files
        return next((name for name in self.plugins if not files.is_file(f"{PLUGIN_FOLDER}/{name}")), "")

    def delay(self, latency: Duration, uid: str, pod: str = "") -> Duration:
        """Return how long an operation on a pod takes; see `World.prepared_until`."""
        if self.world.now >= self.world.prepared_until:
            return latency
        sandbox = containers_of(self).sandboxes.get(uid)
        return 0 if (sandbox.pod if sandbox else pod).startswith("kube-system/") else latency

    def receive(self, message: object, sender: str) -> None:
        match message:
            case RunPodSandbox():
                self.after(
                    self.delay(SANDBOX_LATENCY, message.uid, message.pod), self.run_sandbox, (message, sender)
                )
            case PullImage():
                self.images.pull(message, sender)
            case ImageLayers():
                self.images.receive_layers(message)
            case StartContainer():
                self.after(self.delay(START_LATENCY, message.uid), self.start_container, (message, sender))
            case StopContainer():
                self.stop_container(message, sender)
            case ImagePresent() | ImageRefused():
                pass  # the end of `crictl pull`
            case ContainerExited() | SandboxGone():
                if self.listener:
                    self.send(self.listener, message)
            case RemovePodSandbox():
                change = containers_of(self).remove_sandbox(message.uid)
                self.send(sender, SandboxGone(message.uid), (change,) if change else None)
            case Status():
                self.send(sender, self.status, self.status_because)
            case ListPods():
                self.listener = sender
                self.send(sender, PodList(containers_of(self).list_sandboxes()), ())
            case ConnectionRefused() | ConnectionClosed():
                pass  # a dead registry causes a time-out; a restarted kubelet lists the pods again
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    def run_sandbox(self, entry: tuple[RunPodSandbox, str]) -> None:
        """Create the sandbox of a pod."""
        message, sender = entry
        sandbox = containers_of(self).make_sandbox(message.uid, message.pod, message.has_host_network)
        sandbox.labels = message.labels
        if message.has_host_network:
            sandbox.host_ports = tuple(port for _, port, _ in message.host_ports)
        else:
            dataplane_of(self).map_ports(sandbox.ip, message.host_ports)
        self.send(sender, SandboxRunning(message.uid, sandbox.ip), (sandbox.change,))

    def start_container(self, entry: tuple[StartContainer, str]) -> None:
        """Start a container, unless it is running or its pod is gone."""
        message, sender = entry
        containers = containers_of(self)
        sandbox, process = containers.find(message.uid, message.container)
        if sandbox is None:
            return
        if message.image not in self.images.sizes:
            why = "the image is not on the node"
            self.send(sender, ImageRefused(message.uid, message.container, message.image, why))
            return
        if process is None or process.state != RUNNING:
            process = containers.run(
                message.uid, message.container, message.image, message.attempt, message.config
            )
        if process.reason == START_ERROR:
            return  # its exit is reported
        running = ContainerRunning(message.uid, message.container, process.id, process.started_at)
        self.send(sender, running, (process.change,))

    def stop_container(self, message: StopContainer, sender: str) -> None:
        """Stop a container. If it has already exited, report this."""
        process = containers_of(self).stop(message.uid, message.container, message.grace, message.why)
        if process is not None and process.state != RUNNING:
            self.send(sender, exit_message(message.uid, process), (process.change,))


def cri_error(machine: Machine, endpoint: str) -> str:
    """Return why a client cannot use the runtime at `endpoint`, or ""."""
    runtime, path = machine.components.get("runtime"), endpoint.removeprefix("unix://")
    # /var/run is a link to /run
    if not isinstance(runtime, Runtime) or path.removeprefix("/var") != runtime.socket.removeprefix("/var"):
        why = (
            'Unavailable desc = connection error: desc = "transport: Error while dialing: '
            f'dial unix {path}: connect: no such file or directory"'
        )
    elif not runtime.has_cri:
        why = "Unimplemented desc = unknown service runtime.v1.RuntimeService"
    else:
        return ""
    what = f'validate service connection: validate CRI v1 runtime API for endpoint "{endpoint}"'
    return f"{what}: rpc error: code = {why}"
