"""Runs the lifecycle hooks of containers: postStart after the start, preStop before SIGTERM.

Until its postStart hook has ended, a container is reported as waiting, and the later containers of its pod do
not start. A preStop hook uses up the grace period of its pod. If it takes longer, the container still gets
two seconds. An HTTP hook fails only if there is no response; the status code is ignored.

Source: pkg/kubelet/lifecycle/handlers.go, pkg/kubelet/kuberuntime/kuberuntime_container.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document, get
from ..kernel.clock import Duration, seconds
from ..kernel.journal import Causes, merge
from ..runtime.container_states import RUNNING
from ..runtime.containers import containers_of
from ..runtime.messages import HookEnded, StopContainer
from .pod_actions import GRACE_MIN, POST_START, PRE_STOP, ContainerWorker, Hook, PodWorker
from .probes import port_number

if TYPE_CHECKING:
    from .kubelet import Kubelet


class Hooks:
    """The part of the kubelet that runs hooks."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet

    def after_start(self, worker: PodWorker, container: ContainerWorker) -> None:
        """Run the postStart hook of a new container, if it has one, and then start its probes."""
        self.run(worker, container, Hook(POST_START, container.because))

    def before_stop(
        self, worker: PodWorker, container: ContainerWorker, grace: Duration, why: str, because: Causes
    ) -> None:
        """Run the preStop hook of a container, if it has one, and then ask the runtime to stop it."""
        self.run(worker, container, Hook(PRE_STOP, because, self.kubelet.now + grace, why))

    def run(self, worker: PodWorker, container: ContainerWorker, hook: Hook) -> None:
        """Start a hook. It takes the place of one that still runs."""
        self.cancel(worker, container)
        container.hook = hook
        handler = get(container.spec, ("lifecycle", hook.name))
        if not handler:
            self.finish(worker, container, True)
            return
        took, is_ok = self.start_handler(worker, container, hook.name, handler)
        if hook.deadline is not None:
            left = max(hook.deadline - self.kubelet.now, 0)
            if took is None or took > left:
                took, is_ok = left, False
        if took == 0:
            self.finish(worker, container, is_ok)
        elif took is not None:
            then = f"Then the {hook.name} hook of {container.name} of {worker.key} has ended."
            result = HookEnded(worker.uid, container.name, container.id, hook.name, is_ok)
            self.kubelet.arm(timer_of(worker, container), took, self.ended, result, hook.because, then)

    def start_handler(
        self, worker: PodWorker, container: ContainerWorker, name: str, handler: Document
    ) -> tuple[Duration | None, bool]:
        """Return how long a handler takes, and whether it succeeds. A command reports its end by itself, so
        its duration is None."""
        if "sleep" in handler:
            return seconds(handler["sleep"]["seconds"]), True
        containers = containers_of(self.kubelet)
        sandbox, process = containers.find(worker.uid, container.name)
        if sandbox is None or process is None or process.state != RUNNING:
            return 0, True  # its exit is about to be reported
        if "exec" in handler:
            command = tuple(handler["exec"].get("command") or ())
            containers.programs.start_hook(sandbox, process, name, command, self.kubelet.address)
            return None, True
        request = handler.get("httpGet") or {}
        port = port_number(container.spec, request.get("port", 0))
        if not port:
            return 0, False  # also a tcpSocket, which the API accepts only for compatibility
        reply = containers.programs.respond(
            sandbox.ip, port, sandbox.gateway, request.get("path") or "/", own=sandbox
        )
        return reply.took, not reply.error or not process.image.is_known

    def ended(self, message: HookEnded) -> None:
        """Handle the end of a hook, unless its container has ended meanwhile."""
        kubelet = self.kubelet
        worker, container = kubelet.pods.find(message.uid, message.container)
        if worker is None or container is None or container.hook is None:
            return
        if (container.id, container.hook.name) == (message.id, message.hook):
            self.finish(worker, container, message.is_ok)
            if message.hook == POST_START:
                kubelet.status.write(worker)
                kubelet.pods.sync(worker)

    def finish(self, worker: PodWorker, container: ContainerWorker, is_ok: bool) -> None:
        """Continue with what waited for the hook."""
        kubelet, hook = self.kubelet, container.hook
        assert hook is not None, "a hook ends only once"
        self.cancel(worker, container)
        if hook.deadline is not None:
            if not is_ok:
                text = "PreStopHook failed"
                kubelet.events.record(worker.pod, "Warning", "FailedPreStopHook", text, hook.because)
            grace = max(hook.deadline - kubelet.now, GRACE_MIN)
            kubelet.pods.send_request(
                StopContainer(worker.uid, container.name, grace, hook.why), hook.because
            )
        elif is_ok:
            container.is_starting_up = False
            worker.status_causes = merge(hook.because, worker.status_causes)
            kubelet.prober.begin(worker, container)
        else:
            kubelet.record_event(worker, container, "FailedPostStartHook", "PostStartHook failed", "Warning")
            kubelet.record_event(worker, container, "Killing", "FailedPostStartHook")
            kubelet.pods.stop(worker, container, "its postStart hook failed", hook.because)

    def cancel(self, worker: PodWorker, container: ContainerWorker) -> None:
        """Stop waiting for the hook of a container."""
        if container.hook is not None:
            container.hook = None
            self.kubelet.disarm(timer_of(worker, container))


def timer_of(worker: PodWorker, container: ContainerWorker) -> str:
    """Return the name of the timer that ends a hook."""
    return f"{worker.uid} {container.name}: hook"
