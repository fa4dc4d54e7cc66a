"""The kubelet: the agent on each node. It runs the pods that are bound to its node, and reports their status
and that of the node.

It gets pods from the API server and from files, and runs them through the container runtime. Without the API
server, the known pods continue to run. Without the runtime, nothing is started or stopped, and after 30 s the
node is reported as not ready.

Source: pkg/kubelet; updateRuntimeUp every 5 s.

Simplified: about the sample application (images shop/…), the kubelet writes only warnings to
the API, and no normal events such as Pulled and Started. About its own start, it writes no events.
"""

from ..apiserver.kubelet_messages import EndRequest, ForwardPort, Measure, ReadLog, RunCommand
from ..client.client import Client
from ..client.event_recorder import EventRecorder
from ..client.informer import Informer
from ..cni.configuration import NOT_READY
from ..kernel.clock import Instant, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.journal import Causes
from ..kernel.machine import Machine
from ..runtime.messages import (
    ContainerExited,
    ContainerRunning,
    HookEnded,
    ImagePresent,
    ImageRefused,
    ListPods,
    PodList,
    ProbeResult,
    Ready,
    SandboxGone,
    SandboxRunning,
    ServingChanged,
    Status,
)
from ..runtime.runtime import Runtime, cri_error
from .adoption import Adoption
from .disks import Disks
from .eviction import Eviction
from .facts import (
    ManifestRejected,
    NetworkMissed,
    RuntimeAnswered,
    RuntimeCheckFailed,
    RuntimeFellSilent,
    StartFailed,
)
from .hooks import Hooks
from .node_heartbeat import NodeHeartbeat
from .pod_actions import ContainerWorker, PodWorker
from .pod_workers import PodWorkers
from .prober import Prober
from .runtime_events import RuntimeEvents
from .server import Server
from .settings import DEFAULTS, KubeletSettings
from .sources import Sources, is_sample
from .static_pods import StaticPods
from .status_writer import StatusWriter
from .tls_bootstrap import TLSBootstrap
from .volumes import Volumes

RUNTIME_CHECK_PERIOD = seconds(5)


class Kubelet(Component):
    """The agent of one node."""

    def __init__(self, machine: Machine, name: str, settings: KubeletSettings = DEFAULTS) -> None:
        super().__init__(machine, name)
        self.settings = settings
        self.runtime = f"{machine.name}/runtime"
        self.client = Client(self, user=f"system:node:{machine.name}")
        self.events = EventRecorder(self.client, "kubelet", instance=machine.name)
        self.heartbeat = NodeHeartbeat(self)
        self.status = StatusWriter(self)
        self.eviction = Eviction(self)
        self.prober = Prober(self)
        self.sources = Sources(self)
        self.disks = Disks(self)
        self.volumes = Volumes(self)
        self.last_environment: tuple[tuple[str, str], ...] = ()  # of the container that started last
        self.hooks = Hooks(self)
        self.pods = PodWorkers(self)
        self.static_pods = StaticPods(self, settings.static_pod_path)
        self.runtime_events = RuntimeEvents(self)
        self.adoption = Adoption(self)
        self.server = Server(self)
        node_selector = f"spec.nodeName={machine.name}"
        self.pod_informer = Informer(
            self.client,
            "pods",
            field_selector=node_selector,
            then=self.pods.pod_changed,
            then_synced=self.pods.start,
        )
        self.node_informer = Informer(
            self.client,
            "nodes",
            field_selector=f"metadata.name={machine.name}",
            then=self.heartbeat.node_changed,
        )
        if settings.other_name:  # it may not read the objects of that node
            self.client.informers.clear()
        self.was_restarted = False
        self.runtime_answers = False
        self.runtime_heard: Instant | None = None  # time of the runtime's last answer
        self.runtime_because: Causes = ()  # the last known change of the runtime's state
        self.is_check_answered = True
        self.has_network = True

    def start(self) -> None:
        self.heartbeat.because = self.world.because
        if self.settings.missing_kubeconfig and self.client.endpoint:
            TLSBootstrap(self, self.client.endpoint, self.settings.missing_kubeconfig).start()
        elif not self.settings.is_standalone:
            self.client.start()
            self.heartbeat.start()
        self.check_runtime(None)

    def file_changed(self, path: str) -> None:
        self.static_pods.file_changed(path)

    def receive(self, message: object, sender: str) -> None:
        if self.client.handle(message, sender):
            return
        match message:
            case SandboxRunning():
                self.runtime_events.on_sandbox_running(message)
            case ImagePresent():
                self.runtime_events.on_image_present(message)
            case ContainerRunning():
                self.runtime_events.on_container_running(message)
            case ContainerExited():
                self.runtime_events.on_container_exited(message)
            case HookEnded():
                self.hooks.ended(message)
            case ProbeResult():
                self.prober.result(message)
            case ServingChanged():
                self.prober.resume(message)
            case SandboxGone():
                self.runtime_events.on_sandbox_gone(message)
            case ImageRefused():
                self.runtime_events.on_image_refused(message)
            case Ready():
                self.on_runtime_ready(message)
            case PodList():
                self.on_pod_list(message)
            case ReadLog() | RunCommand() | ForwardPort() | Measure() | EndRequest():
                self.server.receive(message, sender)
            case ConnectionClosed() | ConnectionRefused():
                if sender == self.runtime:
                    self.on_runtime_silent()
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    def has_image(self, reference: str) -> bool:
        """Return whether the runtime has an image. Simulated without a request."""
        runtime = self.world.process_as(self.runtime, Runtime)
        return runtime is not None and reference in runtime.images.sizes

    def record_event(
        self, worker: PodWorker, container: ContainerWorker, reason: str, message: str, type_: str = "Normal"
    ) -> None:
        """Write an event about a container, unless it is one of the sample application."""
        if not is_sample(container.spec):
            self.events.record(worker.pod, type_, reason, message, container.because or worker.because)

    def log_waiting(self, worker: PodWorker, container: ContainerWorker) -> None:
        """Log why a container cannot be started."""
        self.note(StartFailed(worker.key, worker.uid, container.name, container.reason, container.message))

    # Runtime health

    @property
    def runtime_error(self) -> str:
        """Why a call to the runtime fails at once, or "" if the runtime answers or is frozen."""
        return cri_error(self.machine, self.settings.runtime_endpoint).partition('": ')[2]

    def check_runtime(self, _: None) -> None:
        """Ask the runtime for its status. No answer before the next check counts as a failure."""
        if not self.is_check_answered:
            self.on_runtime_silent(is_frozen=True)
        self.log_problems()
        self.is_check_answered = False
        self.arm(
            "runtime check",
            RUNTIME_CHECK_PERIOD,
            self.check_runtime,
            then="Then it checks its container runtime.",
        )
        self.send(self.runtime, Status(), ())
        if self.runtime_answers:
            self.eviction.check()

    def log_problems(self) -> None:
        """Repeat the errors that persist, so that they are among the last lines of the log."""
        if not self.is_check_answered:
            self.note(RuntimeCheckFailed(self.runtime_error or "context deadline exceeded"))
        elif not self.has_network:
            self.note(NetworkMissed(NOT_READY.partition(": ")[2]))
        for path, error in self.static_pods.errors.items():
            self.note(ManifestRejected(self.machine.name, path, error))

    def on_runtime_ready(self, status: Ready) -> None:
        """Handle a status answer. If the runtime did not respond before, list its pods first."""
        if not self.runtime_answers and cri_error(self.machine, self.settings.runtime_endpoint):
            return
        self.is_check_answered, self.runtime_heard = True, self.world.now
        if status.has_network != self.has_network:
            self.has_network = status.has_network
            if self.runtime_answers:
                self.runtime_because = self.world.because
            for worker in list(self.pods.workers.values()):
                self.pods.sync(worker)
        if not self.runtime_answers:
            if self.runtime not in self.connections:
                self.open_connection(self.runtime)
            self.send(self.runtime, ListPods(), ())

    def on_pod_list(self, message: PodList) -> None:
        """Process the list of the runtime's pods, and resume normal operation."""
        was_silent = not self.runtime_answers and bool(self.runtime_because)
        self.runtime_answers = True
        self.was_restarted = self.machine.runs[self.name] > 1 or was_silent
        self.adoption.process_list(message)
        if was_silent:
            because = self.silence_causes(0, of=self.runtime)
            self.runtime_because = (
                self.record(RuntimeAnswered(self.machine.name, self.adoption.running_count()), because),
            )
            self.heartbeat.update_status(None)

    def on_runtime_silent(self, is_frozen: bool = False) -> None:
        """Handle a runtime that does not respond. If it is only frozen, pending answers may still arrive."""
        if self.runtime_answers:
            self.runtime_answers = False
            self.runtime_because = (
                self.record(RuntimeFellSilent(self.machine.name), self.silence_causes(0, of=self.runtime)),
            )
        if not is_frozen:
            self.adoption.runtime_lost()
