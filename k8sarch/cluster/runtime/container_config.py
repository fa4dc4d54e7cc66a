"""The configuration with which the kubelet starts a container.

Source: cri-api, runtime.v1 ContainerConfig.
"""

from typing import NamedTuple

from ..cni.names import Resolver


class Mount(NamedTuple):
    """A volume in the file system of a container.

    `volume` names what is mounted; containers that name the same volume share its files. `files` are pairs of
    relative path and content, for volumes whose content comes from the API (ConfigMap, Secret, projected).
    """

    path: str
    volume: str
    files: tuple[tuple[str, str], ...] = ()
    is_read_only: bool = False
    sub_path: str = ""
    is_executable: bool = True  # whether the mode of its files lets them run as programs


class User(NamedTuple):
    """Whom the processes of a container run as. `groups` are all groups; `owner` is the one that owns its
    volumes (fsGroup)."""

    id: int = 0
    group: int = 0
    groups: tuple[int, ...] = (0,)
    owner: int | None = None


class ContainerConfig(NamedTuple):
    """How to run the image. An empty `command` or `args` means the image's own. `env` has pairs of name and
    value, with all references resolved."""

    command: tuple[str, ...] = ()
    args: tuple[str, ...] = ()
    env: tuple[tuple[str, str], ...] = ()
    working_dir: str = ""
    hostname: str = ""
    mounts: tuple[Mount, ...] = ()
    memory_limit: int = 0  # bytes; 0 for none
    cpu_limit: int = 0  # millicores; 0 for none
    message_path: str = "/dev/termination-log"  # terminationMessagePath
    logs_as_message: bool = False  # terminationMessagePolicy is FallbackToLogsOnError
    oom_score: int = (
        1_000  # oom_score_adj, from -1000 to 1000: whom the kernel kills first if memory runs out
    )
    resolver: Resolver | None = None  # None for that of a usual pod
    has_stdin: bool = False  # the standard input stays open, so that a shell waits for commands
    user: User = User()
    has_fixed_root: bool = False  # readOnlyRootFilesystem
    has_host_network: bool = False
    shares_processes: bool = False  # hostPID or shareProcessNamespace
    runs_to_completion: bool = False  # its pod expects it to end; only matters for an unknown image


DEFAULT = ContainerConfig()
