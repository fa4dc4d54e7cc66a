"""Seals the copy of a cluster in which checks run, so that nothing a learner left there can see or fool them.

The repair itself stays: objects, the files of the machines and of the workstation, and the programs of pods.
None of this is on a tape, so never seal a cluster that somebody uses.
"""

from collections.abc import Collection, Iterable
from contextlib import suppress
from enum import StrEnum

from .cluster import Cluster
from .commands import CommandError, EndFault, StartFault, parse_command
from .faults import Fault
from .faults.power_off import PowerOff
from .installation.pki import ADMIN_CONF, SUPER_ADMIN_CONF, VALID_FOR, admin_kubeconfig
from .kernel.binary import KILLED
from .kernel.clock import Instant
from .kernel.files import Files, MountedVolume, Space, Volume
from .kubelet.volumes import HOSTS_PATH
from .outside.api_client import ApiClient
from .runtime.containers import Containers, Process, Sandbox
from .runtime.root_files import files_of_image
from .terminal.script import Shell
from .terminal.terminal import Terminal

CHECK_FOLDER = "/run/check"
ADMISSION_RESOURCES = (
    "mutatingadmissionpolicybindings",
    "mutatingwebhookconfigurations",
    "validatingadmissionpolicybindings",
    "validatingwebhookconfigurations",
)


class Automation(StrEnum):
    """What acts on the API by itself. A sealed cluster switches it off, unless the exercise is about it."""

    ADMISSION = "admission policies and webhooks"
    PODS = "kubectl in pods"


def seal(cluster: Cluster, commands: Iterable[str], allowed: Collection[Automation]) -> None:
    """End what the learner has left running. `commands`: the lines that they gave. Raises CommandError."""
    world, arrival = cluster.world, cluster.spec.arrival
    world.pods_may_write = Automation.PODS in allowed
    world.ignored_resources = () if Automation.ADMISSION in allowed else ADMISSION_RESOURCES
    _end_faults(cluster, commands)
    _end_lines(cluster.workstation_process("kubectl"), arrival)
    api_client: ApiClient = cluster.workstation_process("api-client")
    for call in list(api_client.streams):
        api_client.disconnect(call)
    for name in world.machines:
        if containers := world.process_as(f"{name}/containers", Containers):
            _clean_containers(containers, arrival)


def open_check_shell(cluster: Cluster) -> None:
    """Give the terminal a new shell with the learner's files, and with a new folder of its own. That has the
    administrator's kubeconfig. Raises CommandError."""
    names = cluster.spec.control_plane_names()
    private = Volume()
    if cluster.spec.is_bare:
        private.contents["config"] = cluster.world.machines[names[0]].files.content(ADMIN_CONF) or ""
    else:
        made = -VALID_FOR // 2
        private.contents["config"] = admin_kubeconfig(cluster.configuration, names, made, SUPER_ADMIN_CONF)
    terminal: Terminal = cluster.workstation_process("kubectl")
    shell = Shell()
    shell.files = Files(terminal.files.mounts[-1].volume, [MountedVolume(CHECK_FOLDER, private)], Space())
    shell.processes = terminal.shell.processes
    shell.task.variables["KUBECONFIG"] = f"{CHECK_FOLDER}/config"
    shell.task.exported["KUBECONFIG"] = None
    terminal.shell = shell


def _end_faults(cluster: Cluster, commands: Iterable[str]) -> None:
    """A wrong clock or a frozen controller would falsify what checks see. A machine may be off by design."""
    faults: dict[Fault, None] = {}
    for line in commands:
        command = parse_command(line) if line.startswith((StartFault.verb, EndFault.verb)) else None
        if isinstance(command, StartFault) and not isinstance(command.fault, PowerOff):
            faults[command.fault] = None
        elif isinstance(command, EndFault):
            faults.pop(command.fault, None)
    for fault in faults:
        with suppress(CommandError):  # its machine was removed
            cluster.execute(EndFault(fault))


def _end_lines(terminal: Terminal, arrival: Instant) -> None:
    """A script of the setup keeps running, because it can be the cause that the learner has to find."""
    for script in [script for script in terminal.scripts if script.began >= arrival]:
        script.interrupt()
    for verb in [verb for verb in terminal.running if verb.run is None]:
        terminal.interrupt(verb.arguments.line)


def _clean_containers(containers: Containers, arrival: Instant) -> None:
    """End the processes that `kubectl exec` has left behind, and undo changes of /etc/hosts."""
    for sandbox in list(containers.sandboxes.values()):
        for process in list(sandbox.processes.values()):
            _restore_hosts(sandbox, process)
            if (tasks := process.tasks) is None:
                continue
            own_roots = (1, process.hook_root)
            leftovers = [
                task for task in tasks.tasks.values() if task.root not in own_roots and task.began >= arrival
            ]
            for task in leftovers:
                tasks.end(task, KILLED)
            if leftovers:
                containers.programs.run_tasks(sandbox, process)


def _restore_hosts(sandbox: Sandbox, process: Process) -> None:
    if process.files is None:
        return
    mounted = [dict(mount.files) for mount in process.config.mounts if mount.path == HOSTS_PATH]
    originals = (
        mounted[0] if mounted else files_of_image(process.image, process.config, sandbox.pod, sandbox.ip)
    )
    mount, name = process.files.find(HOSTS_PATH)
    if name in originals:
        mount.volume.contents[name] = originals[name]
