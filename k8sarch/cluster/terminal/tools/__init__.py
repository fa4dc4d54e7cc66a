"""The programs of the machines, one module for each tool. `shell/commands` says what they return.

`host_of(call).machine` is the machine on which a program runs, and `call.files` are its files. A program that
waits for an event returns `Pause(None, memory)`, and is called again after `host_of(call).wake(call.task)`.
"""

from ...etcdctl import ETCD_TOOLS
from ...shell.call import Program
from .. import kubeadm
from . import (
    apt,
    calls,
    containerd,
    crictl,
    diff,
    ipmitool,
    iptables,
    journalctl,
    kernel_settings,
    kubectl,
    kubelet,
    network,
    openssl,
    processes,
    ssh,
    sudo,
    systemctl,
)

EVERYWHERE: dict[str, Program] = {
    **ETCD_TOOLS,
    **calls.PROGRAMS,
    **diff.PROGRAMS,
    **ipmitool.PROGRAMS,
    **kubectl.PROGRAMS,
    **openssl.PROGRAMS,
    **ssh.PROGRAMS,
    **sudo.PROGRAMS,
}
ON_MACHINES: dict[str, Program] = {
    **EVERYWHERE,
    **apt.PROGRAMS,
    **containerd.PROGRAMS,
    **crictl.PROGRAMS,
    **iptables.PROGRAMS,
    **journalctl.PROGRAMS,
    **kernel_settings.PROGRAMS,
    **kubeadm.PROGRAMS,
    **kubelet.PROGRAMS,
    **network.PROGRAMS,
    **processes.PROGRAMS,
    **sudo.ON_MACHINES,
    **systemctl.PROGRAMS,
}
# A machine has these only while their files are in /usr/bin.
PACKAGED: tuple[str, ...] = ("containerd", "kubeadm", "kubectl", "kubelet")
