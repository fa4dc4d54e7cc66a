"""Runs the lifecycle hooks of containers: postStart after the start, preStop before SIGTERM.

A preStop hook uses up the grace period of its pod. If it takes longer, the container still gets two seconds.

Source: pkg/kubelet/lifecycle/handlers.go, pkg/kubelet/kuberuntime/kuberuntime_container.go.

Simplified: a container counts as started while its postStart hook still runs. HTTP hooks always succeed.
Once the hooks of a node have needed about 50 ms of computing at one instant, further ones fail.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from ..kernel.clock import Duration, seconds
from ..kernel.cost import EVENT_COST_MAX, meter
from ..runtime.container_states import RUNNING
from ..runtime.containers import containers_of
from .pod_actions import ContainerWorker, PodWorker

if TYPE_CHECKING:
    from .kubelet import Kubelet


POST_START, PRE_STOP = "postStart", "preStop"


class HookResult(NamedTuple):
    """How long a hook took, and whether it succeeded."""

    took: Duration = 0
    is_ok: bool = True


def run_hook(kubelet: Kubelet, worker: PodWorker, container: ContainerWorker, name: str) -> HookResult:
    """Run the hook `name` of a running container, if it has one."""
    hook = (container.spec.get("lifecycle") or {}).get(name) or {}
    if "sleep" in hook:
        return HookResult(seconds(hook["sleep"]["seconds"]))
    if "exec" in hook:
        containers = containers_of(kubelet)
        _, process = containers.find(worker.uid, container.name)
        if process is not None and process.state == RUNNING:
            command = tuple(hook["exec"].get("command") or ())
            instant, spent = kubelet.hook_work
            spent = spent if instant == kubelet.now else 0
            if spent > EVENT_COST_MAX // 2:
                return HookResult(is_ok=False)
            begun = meter.spent
            output = containers.exec(worker.uid, container.name, command)
            kubelet.hook_work = kubelet.now, spent + meter.spent - begun
            return HookResult(output.took, output.exit_code == 0)
    return HookResult()
