"""ssh and scp: run a command on a machine of the cluster, and copy admin.conf from the control plane.

A program of the control plane that is ended there starts again, because the kubelet restarts the containers
of static pods.
Source: kubernetes.io, "Certificate Management with kubeadm"; OpenSSH, ssh(1) and scp(1).
Simplified: each line of a session is a new connection. A machine of the control plane has kubeadm, and of its
files only the log of the API server. A worker has systemctl. A program always starts again after a second; a
real kubelet waits longer each time. ssh reports at once that a machine does not answer, not after seconds.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..apiserver.certificates import LOG
from ..kernel.clock import seconds
from ..kernel.cost import charge
from ..kernel.files import Files, Space, Volume
from ..kernel.machine import Machine
from ..runtime.shell.call import Call, Outcome, Pause, Program
from ..runtime.shell.code import Compiled
from ..runtime.shell.credit import SPEED
from ..runtime.shell.parser import parse
from ..runtime.shell.task import Pipe, Task
from ..runtime.shell.tasks import PATH, Tasks
from ..runtime.shell.words import SyntaxFault
from .host import Host, host_of
from .kubeadm import kubeadm
from .systemctl import systemctl

if TYPE_CHECKING:
    from .kubectl import Kubectl


FAILED = 255
RESTARTED_AFTER = seconds(1)
PROGRAMS = {  # program → component
    "etcd": "etcd",
    "kube-apiserver": "api-server",
    "kube-controller-manager": "controller-manager",
    "kube-scheduler": "scheduler",
}
# A line with one of these words changes the control plane, or the certificate of kubectl.
CHANGES = re.compile(r"\b(killall|pkill|renew|scp)\b")
ADMIN_CONF = re.compile(r"(?:\w+@)?(?P<host>[\w-]+):/etc/kubernetes/admin\.conf")
LOGS = "var/log/containers"
KUBECONFIG = ("/root/.kube", "/root/.kube/config")


def sudo(call: Call) -> Outcome:
    """sudo: the shell already runs as root"""
    return call.arguments or 0


def killall(call: Call) -> int:
    """killall and pkill: end programs of the control plane, which then start again"""
    machine = host_of(call).machine
    world, status = machine.world, 0
    because = world.because
    for name in [word for word in call.arguments if not word.startswith("-")]:
        process = PROGRAMS.get(name, "")
        if process not in machine.components:
            status = call.print_error(f"{name}: no process found")
            continue
        machine.terminate(process)
        world.because = because
    return status


class Node(Host):
    """A machine of the cluster."""

    def __init__(self, kubectl: Kubectl, machine: Machine) -> None:
        super().__init__(kubectl)
        self.machine = machine
        self.hostname = machine.name


class Worker(Node):
    """A worker."""

    own_programs: Mapping[str, Program] = {"systemctl": systemctl, "sudo": sudo}


class ControlPlane(Node):
    """A machine of the control plane."""

    own_programs: Mapping[str, Program] = {
        "kubeadm": kubeadm,
        **dict.fromkeys(("killall", "pkill"), killall),
        "sudo": sudo,
    }


HOSTS: dict[str, type[Node]] = {"control-plane": ControlPlane, "worker": Worker}


class Session:
    """A command on another machine."""

    def __init__(self, call: Call, machine: Machine, line: str) -> None:
        node = HOSTS[machine.role](host_of(call).kubectl, machine)
        self.tasks = Tasks(node, machine.files, call.tasks.credit)
        self.output, self.errors = Pipe(), Pipe()
        shell = Task(0, 0, 0, Compiled(()), [None, None, None])
        shell.name, shell.is_bash, shell.folder = "bash", True, "/root"
        shell.variables = {"PATH": PATH, "HOME": "/root", "HOSTNAME": machine.name, "USER": "root"}
        shell.exported = dict.fromkeys(shell.variables)
        self.root = self.tasks.start_shell(shell, parse(line), [None, self.output, self.errors])

    @property
    def size(self) -> int:
        """About how many bytes it holds."""
        return self.tasks.memory + self.tasks.files.space.used

    def go_on(self, call: Call) -> Outcome:
        """Run until the command ends or waits, or for one turn. It is a part of the caller's step."""
        tasks, now = self.tasks, call.tasks.now
        is_done = tasks.run_slice(now, SPEED) and not self.output.is_full
        for descriptor, pipe in ((1, self.output), (2, self.errors)):
            text, pipe.text = pipe.text, ""
            call.tasks.write(call.task, descriptor, text)
        if not tasks.tasks:
            return tasks.statuses.get(self.root.number, 0)
        wake = tasks.next_wake() if is_done else now
        return Pause(None if wake is None else wake - now, self)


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
        return Session(call, machine, " ".join(words[1:])).go_on(call)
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
    if machine is None or machine.role not in HOSTS:
        call.print_error(f"Could not resolve hostname {name}: Name or service not known")
    elif world.is_down(name):
        call.print_error(f"connect to host {name} port 22: No route to host")
    else:
        return machine
    return None


def files_of(machine: Machine) -> Files:
    """Return the files of a machine."""
    own = Volume()
    if machine.role == "worker":
        own.contents = {"root": None, "tmp": None}
        return Files(own, [], Space())
    lines = machine.disk.file(LOG).records()
    charge(len(lines))
    name = f"kube-apiserver-{machine.name}_kube-system_kube-apiserver.log"
    own.contents = {
        "root": None,
        "tmp": None,
        posixpath.join(LOGS, name): "".join(f"{each}\n" for each in lines),
    }
    return Files(own, [], Space())
