"""The programs of the machines, one module for each tool. `runtime/shell/commands` says what they return.

`host_of(call).machine` is the machine on which a program runs, and `call.files` are its files. A program that
waits for an event returns `Pause(None, memory)`, and is called again after `host_of(call).wake(call.task)`.
"""

from ...runtime.shell.call import Program
from .apt import apt, apt_mark, gpg
from .ipmitool import ipmitool
from .kernel_settings import nothing_to_do, sysctl
from .kubeadm import kubeadm
from .kubectl import run_kubectl
from .processes import killall
from .ssh import scp, ssh
from .sudo import sudo
from .systemctl import systemctl

EVERYWHERE: dict[str, Program] = {
    **dict.fromkeys(("kubectl", "k"), run_kubectl),
    "ipmitool": ipmitool,
    "scp": scp,
    "ssh": ssh,
    "sudo": sudo,
}
ON_MACHINES: dict[str, Program] = {
    **EVERYWHERE,
    **dict.fromkeys(("apt", "apt-get", "apt-cache"), apt),
    **dict.fromkeys(("modprobe", "swapoff"), nothing_to_do),
    "apt-mark": apt_mark,
    "gpg": gpg,
    "sysctl": sysctl,
    **dict.fromkeys(("killall", "pkill"), killall),
    "kubeadm": kubeadm,
    "systemctl": systemctl,
}
# A machine has these only while their files are in /usr/bin.
PACKAGED: tuple[str, ...] = ()
