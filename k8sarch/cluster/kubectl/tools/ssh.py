"""ssh and scp: run a command on a machine of the cluster, and copy admin.conf from the control plane.

A program of the control plane that is ended there starts again, because the kubelet restarts the containers
of static pods.
Source: kubernetes.io, "Certificate Management with kubeadm"; OpenSSH, ssh(1) and scp(1).
Simplified: each line of a session is a new connection. A machine of the control plane has kubeadm, and of its
files only the log of the API server. A worker has systemctl. A program always starts again after a second; a
real kubelet waits longer each time. ssh reports at once that a machine does not answer, not after seconds.
"""

from __future__ import annotations

import re

from ...kernel.machine import Machine
from ...runtime.shell.call import Call, Outcome
from ...runtime.shell.words import SyntaxFault
from ..host import host_of

FAILED = 255
# A line with one of these words changes the control plane, or the certificate of kubectl.
CHANGES = re.compile(r"\b(killall|pkill|renew|scp)\b")
ADMIN_CONF = re.compile(r"(?:\w+@)?(?P<host>[\w-]+):/etc/kubernetes/admin\.conf")
LOGS = "var/log/containers"
KUBECONFIG = ("/root/.kube", "/root/.kube/config")


def ssh(call: Call) -> Outcome:
    """ssh"""
    if call.memory is not None:
        return call.memory.go_on(call)
    _, words = call.options("ilopF", until_operand=True)
    if len(words) < 2:
        return call.print_error(
            'a command is needed, such as: ssh cp-1 "kubeadm certs check-expiration"', FAILED
        )
    machine = reached(call, words[0].rpartition("@")[2])
    if machine is None:
        return FAILED
    try:
        return host_of(call).script.connect(call, machine, " ".join(words[1:])).go_on(call)
    except SyntaxFault as fault:
        return call.print_error(f"bash: {fault}", 2)


def scp(call: Call) -> int:
    """scp"""
    _, words = call.options("iloPF")
    source = ADMIN_CONF.fullmatch(words[0]) if len(words) == 2 else None
    if source is None or call.path(words[1]) not in KUBECONFIG:
        return call.print_error("only this is possible: scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config")
    machine = reached(call, source["host"])
    if machine is None:
        return FAILED
    if machine.role != "control-plane":
        return call.print_error("/etc/kubernetes/admin.conf: No such file or directory")
    host_of(call).kubectl.machine.certify(machine.certificates)
    call.print("admin.conf                                    100% 5654     5.5MB/s   00:00\n")
    return 0


def reached(call: Call, name: str) -> Machine | None:
    """Return the machine with this name, or report why there is no connection."""
    world = host_of(call).kubectl.world
    machine: Machine | None = world.machines.get(name)
    if machine is None or machine.role == "outside":
        call.print_error(f"Could not resolve hostname {name}: Name or service not known")
    elif world.is_down(name):
        call.print_error(f"connect to host {name} port 22: No route to host")
    else:
        return machine
    return None
