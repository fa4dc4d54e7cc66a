"""Reconciles the pods of the API with the containers of the runtime after the kubelet or the runtime was
restarted.

Running containers of known pods are adopted. Containers of unknown pods are stopped. A restarted kubelet has
no state except what the API and the runtime report.

Source: pkg/kubelet/kubelet_pods.go (HandlePodCleanups).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..kernel.journal import merge
from ..runtime.container_states import RUNNING as SEEN_RUNNING
from ..runtime.messages import ContainerSeen, PodList, SandboxSeen
from .admission import pod_requests
from .pod_actions import (
    CREATING,
    NO_SANDBOX,
    PULLING,
    READY,
    REMOVING,
    RUNNING,
    STARTING,
    STOPPING,
    ContainerWorker,
    PodWorker,
)
from .pod_status import UNKNOWN_CODE, UNKNOWN_REASON, statuses_in

if TYPE_CHECKING:
    from .kubelet import Kubelet


class Adoption:
    """The part of the kubelet that adopts and stops existing containers."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.pods = kubelet.pods

    def process_list(self, message: PodList) -> None:
        """Process the runtime's list: adopt the containers of known pods, and stop the others."""
        self.pods.is_listed = True
        self.pods.found = {sandbox.uid: sandbox for sandbox in message.sandboxes}
        for worker in list(self.pods.workers.values()):
            sandbox = self.pods.found.pop(worker.uid, None)
            if sandbox is not None:
                self.adopt(worker, sandbox)
            else:
                self.mark_lost(worker)
            self.kubelet.status.write(worker)
            self.pods.sync(worker)
        self.kubelet.static_pods.scan()
        if self.pods.is_open:
            self.stop_orphans()
        else:
            self.pods.start(None)

    def adopt(self, worker: PodWorker, seen: SandboxSeen) -> None:
        """Adopt the sandbox and the containers of a pod."""
        worker.sandbox, worker.ip = READY, seen.ip
        for observed in seen.containers:
            container = worker.containers.get(observed.container)
            if container is not None:
                self.adopt_container(worker, container, observed)

    def adopt_container(self, worker: PodWorker, container: ContainerWorker, found: ContainerSeen) -> None:
        """Adopt one container in its current state."""
        because = (found.change,)
        if found.state == SEEN_RUNNING:
            if container.allows("found running"):
                container.apply("found running")
                container.attempt = found.attempt
                if found.attempt == 0:
                    container.previous = None
                self.kubelet.runtime_events.set_running(
                    worker, container, found.id, found.started_at, because
                )
                self.kubelet.prober.begin(worker, container, was_ready(worker, container))
        elif container.id != found.id or container.has_process:
            if not container.allows("exited") and not container.allows("found exited"):
                return
            container.apply("exited" if container.allows("exited") else "found exited")
            container.attempt, container.id, container.started_at = found.attempt, found.id, found.started_at
            container.termination_message = found.message
            self.kubelet.runtime_events.set_exited(
                worker, container, found.exit_code, found.finished_at, found.reason, because
            )

    def mark_lost(self, worker: PodWorker) -> None:
        """Handle a pod of which the runtime has nothing."""
        worker.sandbox, worker.ip = NO_SANDBOX, ""
        for container in worker.containers.values():
            if container.has_process:
                container.apply("lost")
                self.kubelet.runtime_events.set_exited(
                    worker, container, UNKNOWN_CODE, self.kubelet.now, UNKNOWN_REASON, ()
                )

    def runtime_lost(self) -> None:
        """Reset all pending requests to the runtime after its connection was lost."""
        for worker in self.pods.workers.values():
            if worker.sandbox == CREATING:
                worker.sandbox = NO_SANDBOX
            elif worker.sandbox == REMOVING:
                worker.sandbox = READY
            for container in worker.containers.values():
                if container.stage in (PULLING, STARTING):
                    container.apply("lost")
                elif container.stage == STOPPING:
                    container.apply("stop failed")
                    self.kubelet.hooks.cancel(worker, container)
                    if container.is_starting_up:
                        self.kubelet.hooks.after_start(worker, container)

    def stop_orphans(self) -> None:
        """Stop all pods of the runtime that the API does not have."""
        orphans, self.pods.found = self.pods.found, {}
        for uid, sandbox in orphans.items():
            namespace, _, name = sandbox.pod.partition("/")
            document = {
                "apiVersion": "v1",
                "kind": "Pod",
                "metadata": {"name": name, "namespace": namespace, "uid": uid},
                "spec": {"containers": [{"name": observed.container} for observed in sandbox.containers]},
            }
            containers = {
                observed.container: ContainerWorker(observed.container, {}) for observed in sandbox.containers
            }
            worker = self.pods.workers[uid] = PodWorker(
                sandbox.pod, uid, document, (), self.kubelet.world.now, containers
            )
            self.pods.reserve(worker, pod_requests(document))
            worker.is_gone = True
            self.adopt(worker, sandbox)
            self.pods.end(
                worker,
                "the API no longer has it",
                merge((sandbox.change,), self.kubelet.heartbeat.because),
                None,
            )
            self.pods.sync(worker)

    def running_count(self) -> int:
        """Return the number of running containers."""
        return sum(
            container.stage == RUNNING
            for worker in self.pods.workers.values()
            for container in worker.containers.values()
        )


def was_ready(worker: PodWorker, container: ContainerWorker) -> bool:
    """Return whether a container is ready in the last status of its pod."""
    return any(
        status["name"] == container.name and status.get("ready")
        for status in statuses_in(worker.status or {})
    )
