"""The start of kube-proxy.

Source: cmd/kube-proxy/app/options.go, pkg/proxy/apis/config/validation.

Simplified: kube-proxy writes the rules of iptables in every mode.
"""

from typing import Any

from ..installation.configuration import ClusterConfiguration
from ..kernel.binary import Invocation, StartError
from ..kernel.machine import Machine
from ..proxy.kube_proxy import SYNC_PERIOD_MIN
from .config_file import ConfigFile
from .credentials import use_kubeconfig
from .known_flags import KUBE_PROXY
from .startup import Startup

USUAL = {"clusterCIDR": ClusterConfiguration().pod_subnet, "iptables.masqueradeAll": False}


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    with Startup(machine, invocation) as start:
        flags = start.parse(KUBE_PROXY)
        start.usual = (f"--hostname-override={machine.name}",)
        if path := flags.get("config"):  # then the flags are ignored
            file = ConfigFile("KubeProxyConfiguration", "failed complete: failed to decode: ")
            file.load(start.read(path, "failed complete: {error}"), "kubeproxy.config.k8s.io/v1alpha1")
            mode, kubeconfig = file.get("mode", "string"), file.get("clientConnection.kubeconfig", "string")
            period = file.get("iptables.minSyncPeriod", "duration")
            file.warn_unused(start, USUAL)
        else:
            mode, kubeconfig, period = map(
                flags.get, ("proxy-mode", "kubeconfig", "iptables-min-sync-period")
            )
        if mode in ("ipvs", "nftables"):
            start.warn(f"The mode {mode} is valid, but has no effect in this simulation.")
        elif mode and mode != "iptables":
            raise StartError(
                f'failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: "{mode}": must be '
                "iptables, ipvs, nftables or blank "
                "(blank means the best-available proxy [currently iptables])"
            )
        if kubeconfig:
            use_kubeconfig(invocation, kubeconfig)
        invocation.ports = (10256, 10249)
        return {"sync_period": start.bounded("minSyncPeriod", period or SYNC_PERIOD_MIN)}
