"""The programs of the machines, one module for each tool. `shell/commands` says what they return.

`host_of(call).machine` is the machine on which a program runs, and `call.files` are its files. A program that
waits for an event returns `Pause(None, memory)`, and is called again after `host_of(call).wake(call.task)`.
"""

from ...etcdctl import ETCD_TOOLS
from ...shell.call import Program
from ...shell.commands.text import cat
from ..kubeadm import kubeadm
from .apt import apt, apt_mark, gpg, print_system
from .calls import no_editor
from .containerd import containerd
from .crictl import crictl
from .diff import diff
from .ipmitool import ipmitool
from .iptables import iptables, iptables_save
from .journalctl import journalctl
from .kernel_settings import change_mode, hostname, mkswap, modprobe, mount, swapoff, swapon, sysctl
from .kubectl import run_kubectl
from .kubelet import kubelet
from .network import ip, sockets
from .openssl import openssl
from .processes import free, kill, pgrep, ps, reboot, uptime
from .ssh import scp, ssh
from .sudo import su, sudo
from .systemctl import service, systemctl

EVERYWHERE: dict[str, Program] = {
    **ETCD_TOOLS,
    **dict.fromkeys(("kubectl", "k"), run_kubectl),
    **dict.fromkeys(("less", "more", "pager"), cat),
    **dict.fromkeys(("vi", "vim", "nano", "code"), no_editor),
    "diff": diff,
    "ipmitool": ipmitool,
    "openssl": openssl,
    "scp": scp,
    "ssh": ssh,
    "sudo": sudo,
}
ON_MACHINES: dict[str, Program] = {
    **EVERYWHERE,
    **dict.fromkeys(("apt", "apt-get", "apt-cache"), apt),
    **dict.fromkeys(("hostname", "hostnamectl"), hostname),
    "chmod": change_mode,
    "mkswap": mkswap,
    "modprobe": modprobe,
    "mount": mount,
    "swapoff": swapoff,
    "swapon": swapon,
    "apt-mark": apt_mark,
    **dict.fromkeys(("dpkg", "lsb_release"), print_system),
    "gpg": gpg,
    "sysctl": sysctl,
    **dict.fromkeys(("kill", "killall", "pkill"), kill),
    **dict.fromkeys(("pgrep", "pidof"), pgrep),
    **dict.fromkeys(("reboot", "poweroff", "shutdown"), reboot),
    **dict.fromkeys(("ss", "netstat"), sockets),
    "containerd": containerd,
    "crictl": crictl,
    "free": free,
    "ip": ip,
    "iptables": iptables,
    "iptables-save": iptables_save,
    "journalctl": journalctl,
    "ps": ps,
    "service": service,
    "su": su,
    "uptime": uptime,
    "kubeadm": kubeadm,
    "kubelet": kubelet,
    "systemctl": systemctl,
}
# A machine has these only while their files are in /usr/bin.
PACKAGED: tuple[str, ...] = ("containerd", "kubeadm", "kubectl", "kubelet")
