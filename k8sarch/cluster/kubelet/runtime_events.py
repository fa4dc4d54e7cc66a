"""Handles the messages of the container runtime about pods, and continues their plans.

Messages that do not match the current stage of a container are outdated or redundant, and are ignored.

Simplified: the kubelet learns at once that a container has ended. A real one asks its runtime every second.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..kernel.clock import seconds
from ..kernel.journal import Causes, merge
from ..runtime.images import pull_error
from ..runtime.messages import (
    START_ERROR,
    ContainerExited,
    ContainerRunning,
    ImagePresent,
    ImageRefused,
    RemovePodSandbox,
    SandboxGone,
    SandboxRunning,
)
from .facts import ContainerBackedOff, StartFailed
from .pod_actions import (
    CREATING,
    EXITED,
    MAIN,
    NO_SANDBOX,
    PULLING,
    READY,
    REMOVING,
    STARTING,
    WAITING,
    ContainerWorker,
    PodWorker,
)
from .pod_status import display_name, duration_text, image_present_message

if TYPE_CHECKING:
    from .kubelet import Kubelet


ERR_IMAGE_PULL_SHOWN_FOR = seconds(2)  # our own value; then ErrImagePull becomes ImagePullBackOff
EXIT_SHOWN_FOR = seconds(
    10
)  # until the next sync reports CrashLoopBackOff; 10 to 15 s on a real node of 1.34


class RuntimeEvents:
    """The part of the kubelet that handles messages of the runtime."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet

    def on_sandbox_running(self, message: SandboxRunning) -> None:
        """The sandbox of a pod was created."""
        worker = self.kubelet.pods.workers.get(message.uid)
        if worker is None:
            self.kubelet.pods.send_request(RemovePodSandbox(message.uid), self.kubelet.world.because)
        elif worker.sandbox == CREATING:
            worker.sandbox, worker.ip = READY, message.ip
            because = self.kubelet.world.because
            worker.status_causes = merge(because, worker.status_causes)
            for container in worker.containers.values():
                container.because = merge(container.because, because)
            self.kubelet.pods.sync(worker)

    def on_sandbox_gone(self, message: SandboxGone) -> None:
        """The sandbox of a pod was removed."""
        worker = self.kubelet.pods.workers.get(message.uid)
        if worker is not None and worker.sandbox == READY and not message.was_asked:
            for container in worker.containers.values():
                if container.stage in (PULLING, STARTING):
                    container.apply("lost")
            self.kubelet.adoption.mark_lost(worker)
            worker.because = merge(self.kubelet.world.because, worker.because)
            text = "Pod sandbox changed, it will be killed and re-created."
            self.kubelet.events.record(worker.pod, "Normal", "SandboxChanged", text, worker.because)
            self.kubelet.pods.sync(worker)
        elif worker is not None and worker.sandbox == REMOVING:
            worker.sandbox, worker.ip = NO_SANDBOX, ""
            worker.status_causes = merge(self.kubelet.world.because, worker.status_causes)
            self.kubelet.pods.sync(worker)

    def on_image_present(self, message: ImagePresent) -> None:
        """An image is available on the node."""
        worker, container = self.kubelet.pods.find(message.uid, message.container)
        if worker is None or container is None or container.stage != PULLING:
            return
        container.apply("pulled")
        container.has_image, container.reason, container.message = True, "", ""
        event_message = image_present_message(message.image)
        if message.took:
            container.because = merge(self.kubelet.world.because, container.because)
            took = duration_text(message.took)
            event_message = (
                f'Successfully pulled image "{message.image}" in {took} ({took} including waiting). '
                f"Image size: {message.size} bytes."
            )
        self.kubelet.record_event(worker, container, "Pulled", event_message)
        self.kubelet.pods.sync(worker)

    def on_image_refused(self, message: ImageRefused) -> None:
        """An image could not be pulled."""
        worker, container = self.kubelet.pods.find(message.uid, message.container)
        if worker is None or container is None or container.stage not in (PULLING, STARTING):
            return
        now, because = self.kubelet.now, self.kubelet.world.because
        container.apply("pull failed" if container.stage == PULLING else "lost")
        container.has_image = False
        container.pull_back_off.attempt(now, now)
        container.retry_at = container.pull_back_off.allowed_at(now)
        container.because = because
        container.reason = "ErrImagePull"
        container.message = pull_error(message.image, message.why)
        self.kubelet.log_waiting(worker, container)
        worker.status_causes = merge(because, worker.status_causes)
        self.kubelet.events.record(
            worker.pod,
            "Warning",
            "Failed",
            f'Failed to pull image "{message.image}": {container.message}',
            because,
        )
        self.kubelet.record_event(worker, container, "Failed", "Error: ErrImagePull", "Warning")
        self.kubelet.status.write(worker)
        self.kubelet.arm(
            f"{worker.uid} {container.name}: pull",
            ERR_IMAGE_PULL_SHOWN_FOR,
            self.enter_pull_back_off,
            (worker, container),
            because,
            f"Then the status of {worker.key} becomes ImagePullBackOff.",
        )
        self.kubelet.pods.sync(worker)

    def enter_pull_back_off(self, entry: tuple[PodWorker, ContainerWorker]) -> None:
        """Change the reason from ErrImagePull to ImagePullBackOff."""
        worker, container = entry
        if (
            container.stage == WAITING
            and container.reason == "ErrImagePull"
            and worker.uid in self.kubelet.pods.workers
        ):
            container.reason = "ImagePullBackOff"
            event_message = f'Back-off pulling image "{container.spec["image"]}"'
            container.message = f"{event_message}: ErrImagePull: {container.message}"
            self.kubelet.log_waiting(worker, container)
            self.kubelet.record_event(worker, container, "BackOff", event_message)
            self.kubelet.record_event(worker, container, "Failed", "Error: ImagePullBackOff", "Warning")
            worker.status_causes = merge(container.because, worker.status_causes)
            self.kubelet.status.write(worker)

    def on_container_running(self, message: ContainerRunning) -> None:
        """A container was started."""
        worker, container = self.kubelet.pods.find(message.uid, message.container)
        if worker is None:
            self.kubelet.pods.send_request(RemovePodSandbox(message.uid), self.kubelet.world.because)
        elif container is not None and container.stage == STARTING:
            container.apply("started")
            container.attempt += 1
            self.set_running(worker, container, message.id, message.started_at, self.kubelet.world.because)
            self.kubelet.record_event(worker, container, "Started", "Container started")
            container.is_starting_up = True
            self.kubelet.hooks.after_start(worker, container)
            self.kubelet.status.write(worker)
            self.kubelet.pods.sync(worker)

    def set_running(
        self,
        worker: PodWorker,
        container: ContainerWorker,
        id_: str,
        started_at: int,
        because: Causes,
    ) -> None:
        """Update the state of a container that runs."""
        container.id, container.started_at = id_, started_at
        container.clock_skew = self.kubelet.machine.clock_skew
        worker.is_initialized = worker.is_initialized or container.role == MAIN
        container.reason = container.message = ""
        container.has_image = True
        container.because = because
        worker.status_causes = merge(because, worker.status_causes)

    def on_container_exited(self, message: ContainerExited) -> None:
        """A container exited."""
        worker, container = self.kubelet.pods.find(message.uid, message.container)
        if worker is None or container is None:
            return
        because = self.kubelet.world.because
        if container.stage == STARTING and message.reason == START_ERROR:
            container.id, container.started_at = message.id, message.finished_at
            container.attempt += 1
            self.kubelet.events.record(worker.pod, "Warning", "Failed", f"Error: {message.message}", because)
            self.kubelet.note(
                StartFailed(worker.key, worker.uid, container.name, "RunContainerError", message.message)
            )
        if container.id == message.id and container.allows("exited"):
            container.apply("exited")
            container.termination_message = message.message
            self.set_exited(
                worker, container, message.exit_code, message.finished_at, message.reason, because
            )
            self.kubelet.status.write(worker)
            self.kubelet.pods.sync(worker)

    def set_exited(
        self,
        worker: PodWorker,
        container: ContainerWorker,
        exit_code: int,
        finished_at: int,
        reason: str,
        because: Causes,
    ) -> None:
        """Update the state of a container that exited. Record the back-off, if it must wait before its
        restart."""
        kubelet = self.kubelet
        container.exit_code, container.finished_at, container.reason = exit_code, finished_at, reason
        container.because = because
        worker.status_causes = merge(because, worker.status_causes)
        container.is_starting_up = container.shows_back_off = worker.is_prepared = False
        kubelet.hooks.cancel(worker, container)
        kubelet.prober.end(worker, container)
        delay = container.restarts_at - finished_at
        if worker.should_restart(container) and delay > 0:
            fact = ContainerBackedOff(kubelet.machine.name, worker.key, worker.uid, container.name, delay)
            container.because = (kubelet.record(fact, because),)
            worker.status_causes = merge(container.because, worker.status_causes)
            message = f"Back-off restarting failed container {container.name} in pod {display_name(worker)}"
            kubelet.events.record(worker.pod, "Warning", "BackOff", message, container.because)
            remaining = 0 if container.must_restart else max(finished_at + EXIT_SHOWN_FOR - kubelet.now, 0)
            kubelet.after(remaining, self.show_back_off, (worker, container, container.id), container.because)

    def show_back_off(self, entry: tuple[PodWorker, ContainerWorker, str]) -> None:
        """Report CrashLoopBackOff for the instance with this ID, if it still waits."""
        worker, container, id_ = entry
        if container.id == id_ and container.stage == EXITED and worker.should_restart(container):
            container.shows_back_off = True
            worker.status_causes = merge(container.because, worker.status_causes)
            self.kubelet.status.write(worker)
