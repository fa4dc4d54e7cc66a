"""Why the sandbox of a pod cannot be created on a machine.

Source: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go; containerd, internal/cri/server/sandbox_run.go.

Simplified: the kubelet knows these errors without asking the runtime, and tries again every 12 s. A pod can
be deleted even if a plugin of the network is missing.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..cni.configuration import PLUGIN_FOLDER
from ..installation.node_files import CONTAINERD_CONFIG
from ..kernel.clock import seconds
from ..runtime.containers import container_id
from ..runtime.runtime import Runtime

if TYPE_CHECKING:
    from .kubelet import Kubelet
    from .pod_actions import PodWorker

SANDBOX_RETRY_PERIOD = seconds(12)
RPC_ERROR = "rpc error: code = Unknown desc = "


def find_sandbox_error(kubelet: Kubelet, worker: PodWorker) -> tuple[str, str] | None:
    """Return the error, and the path of the file that causes it. Returns None if there is none."""
    settings, runtime = kubelet.settings, kubelet.world.process_as(kubelet.runtime, Runtime)
    if runtime is None or not runtime.cni_folder:
        return None
    if (path := settings.resolv_conf) and not kubelet.machine.files.is_file(path):
        return f"open {path}: no such file or directory", path
    if not worker.pod["spec"].get("hostNetwork") and (plugin := runtime.find_missing_plugin()):
        return (
            f'{RPC_ERROR}failed to setup network for sandbox "{container_id(worker.uid, "", 0)}": plugin '
            f'type="{plugin}" failed (add): failed to find plugin "{plugin}" in path [{PLUGIN_FOLDER}]'
        ), f"{PLUGIN_FOLDER}/{plugin}"
    if (settings.cgroup_driver, runtime.cgroup_driver) == ("cgroupfs", "systemd"):
        return (
            f"{RPC_ERROR}failed to create containerd task: failed to create shim task: OCI runtime create "
            'failed: runc create failed: expected cgroupsPath to be of format "slice:prefix:name" for '
            f'systemd cgroups, got "/kubepods/pod{worker.uid}" instead'
        ), CONTAINERD_CONFIG
    return None
