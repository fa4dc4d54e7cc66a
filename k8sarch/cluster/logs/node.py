"""The lines of the kubelet, containerd, kube-proxy and kindnet.

Source: pkg/kubelet, cmd/kube-proxy, pkg/proxy/config; containerd `internal/cri/server`; kind `kindnetd`.

Simplified: the kubelet always logs failed probes and rejected pods, for which a real one needs `--v=2`.
"""

from ..client.facts import RequestFailed, WarningReported
from ..kernel.facts import ProcessStarted, TerminationRequested
from ..kubelet import facts
from ..proxy.facts import CachesSynced
from ..runtime.facts import ContainerStarted, ImagePulled, ImagePullFailed, ImageRemoved, SandboxCreated
from .clients import GO_SETTINGS, REFLECTOR, Table


def sync_error(error: str) -> str:
    return f'E pod_workers.go:1324 "Error syncing pod, skipping" err="{error}" pod="{{pod}}" '


'podUID="{uid}"'


def start_error(reason: str, message: str) -> str:
    return sync_error(rf"failed to \"StartContainer\" for \"{{container}}\" with {reason}: \"{message}\"")


NO_LEASE = ('E controller.go:145 "Failed to ensure lease exists, will retry" err="{request_error}"',)

KUBELET: Table = {
    ProcessStarted: (
        'I server.go:529 "Kubelet version" kubeletVersion="{version}"',
        f"I server.go:531 {GO_SETTINGS}",
        'I server.go:1262 "Started kubelet"',
        'I kubelet.go:2427 "Starting kubelet main sync loop"',
    ),
    facts.NodeRegistered: ('I kubelet_node_status.go:78 "Successfully registered node" node="{node}"',),
    facts.ManifestRejected: ('E file.go:187 "Could not process manifest file" err="{error}" path="{path}"',),
    facts.RuntimeCheckFailed: ('E kubelet.go:2996 "Container runtime sanity check failed" err="{error}"',),
    facts.NetworkMissed: ('E kubelet.go:3011 "Container runtime network not ready" networkReady="{status}"',),
    facts.NodeReadinessReported: {
        True: ('E kubelet.go:2451 "Skipping pod synchronization" err="{message}"',)
    },
    facts.PodRejected: (
        'I kubelet.go:2400 "Pod admission denied" podUID="{uid}" pod="{pod}" reason="{reason}" '
        'message="{message}"',
    ),
    facts.ProbeFailed: (
        'I prober.go:120 "Probe failed" probeType="{probe:title}" pod="{pod}" podUID="{uid}" '
        'containerName="{container}" probeResult="failure" output="{why}"',
    ),
    facts.StartFailed: (start_error("{reason}", "{message:nested}"),),
    facts.ContainerBackedOff: (
        start_error(
            "CrashLoopBackOff",
            "back-off {delay:duration} restarting failed container={container} "
            "pod={pod:name}_{pod:namespace}({uid})",
        ),
    ),
    WarningReported: {
        "NetworkNotReady": (sync_error("{message}"),),
        "FailedCreatePodSandBox": (sync_error("{message}"),),
        "FailedMount": (sync_error("{message}"),),
        "EvictionThresholdMet": (
            'I eviction_manager.go:381 "Eviction manager: attempting to reclaim" '
            'resourceName="{message:word}"',
        ),
        "Evicted": ('I eviction_manager.go:629 "Eviction manager: pod is evicted successfully" pod="{pod}"',),
    },
    RequestFailed: REFLECTOR
    | {
        "create nodes": (
            'E kubelet_node_status.go:107 "Unable to register node with API server" err="{request_error}" '
            'node="{host}"',
        ),
        "patch nodes": (
            'E kubelet_node_status.go:486 "Error updating node status, will retry" err="{request_error}"',
        ),
        "get leases": NO_LEASE,
        "create leases": NO_LEASE,
        "update leases": ('E controller.go:195 "Failed to update lease" err="{request_error}"',),
        "create pods": ('E kubelet.go:3221 "Failed creating a mirror pod" err="{request_error}"',),
        "patch pods": (
            'I status_manager.go:1041 "Failed to update status for pod" pod="{namespace}/{name}" '
            'err="{request_error}"',
        ),
    },
}

CONTAINERD: Table = {
    ProcessStarted: (
        'info "starting containerd" version={version}',
        'info "containerd successfully booted in 0.031250s"',
    ),
    SandboxCreated: (
        'info "RunPodSandbox for &PodSandboxMetadata{{Name:{pod:name},Namespace:{pod:namespace},}}"',
    ),
    ContainerStarted: (r'info "StartContainer for \"{container_id}\""',),
    ImagePulled: (r'info "Pulled image \"{image}\", size \"{size}\" in {took:seconds}"',),
    ImagePullFailed: (r'error "PullImage \"{image}\" failed" error="{pull_error}"',),
    ImageRemoved: (r'info "RemoveImage \"{image}\" returns successfully"',),
    TerminationRequested: ('info "Stop CRI service"',),
}

KUBE_PROXY: Table = {
    ProcessStarted: (
        'I server_linux.go:53 "Using iptables proxy"',
        'I server.go:527 "Version info" version="{version}"',
        'I config.go:200 "Starting service config controller"',
        'I config.go:106 "Starting endpoint slice config controller"',
    ),
    CachesSynced: (
        'I shared_informer.go:356 "Caches are synced" controller="service config"',
        'I shared_informer.go:356 "Caches are synced" controller="endpoint slice config"',
    ),
    RequestFailed: REFLECTOR,
}

KINDNET: Table = {
    ProcessStarted: (
        "I main.go:148 setting mtu 1500 for CNI",
        'I main.go:178 kindnetd IP family: "ipv4"',
        "I main.go:297 Handling node with IPs: map[{host:ip}:{{}}]",
        "I main.go:301 handling current node",
    ),
    RequestFailed: REFLECTOR,
}
