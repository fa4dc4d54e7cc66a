"""The files in /var/log/pods and /var/log/containers. They are made when a program looks at them.

Source: kubernetes.io, "Logging Architecture"; pkg/kubelet/kuberuntime/legacy.go.

Simplified: the log files of containers are read-only, all their lines are marked stdout, and a pod that
mounts /var/log does not see them.
"""

from ...api.times import micro_timestamp
from ...kernel.cost import charge
from ...kernel.files import Files, MountedVolume, Volume
from ...kernel.machine import Machine
from .containers import containers_on

PODS, CONTAINERS = "/var/log/pods", "/var/log/containers"


class FilesWithLogs(Files):
    """The files of a machine, with the logs of its containers."""

    __slots__ = ("machine",)

    def __init__(self, machine: Machine) -> None:
        mounts = [MountedVolume(path, Volume(), is_read_only=True) for path in (PODS, CONTAINERS)]
        super().__init__(machine.root, mounts, machine.files.space)
        self.machine = machine

    def find(self, path: str) -> tuple[MountedVolume, str]:
        """Return the mount of a path. Of the logs, only the one at this path has its content."""
        mount, name = super().find(path)
        if not mount.path:
            return mount, name
        volume = Volume()
        for container in containers_on(self.machine):
            link = f"{container.pod}_{container.namespace}_{container.process.container}-{container.id}.log"
            file = container.log_path if mount.path == PODS else link
            lines = container.lines(self.machine) if file == name else ()
            charge(2 * len(lines))
            volume.contents[file] = "".join(f"{micro_timestamp(at)} stdout F {text}\n" for at, text in lines)
        return mount._replace(volume=volume), name
