"""The configuration with which the kubelet starts a container.

Source: cri-api, runtime.v1 ContainerConfig.
"""

from typing import NamedTuple

from ..api.document import Document
from ..cni.names import Resolver
from ..shell.user import User

ROOTLESS = {  # part of an image's name → the user and the group of its USER
    "unprivileged": (101, 101),
    "nonroot": (65532, 65532),
    "rootless": (1000, 1000),
    "bitnami": (1001, 0),
    "prom/": (65534, 65534),
    "grafana/": (472, 0),
    "curlimages/": (100, 101),
    "http-echo": (65532, 65532),
}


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


def user_of(pod: Document, container: Document, image: str) -> User:
    """Return the user and groups that the securityContext of the pod and that of the container set, or else
    those of the image."""
    context = {**pod, **container}
    image_ids = next((ids for word, ids in ROOTLESS.items() if word in image), (0, 0))
    user, default_group = image_ids if context.get("runAsUser") is None else (context["runAsUser"], 0)
    group, owner = context.get("runAsGroup", default_group) or 0, pod.get("fsGroup")
    groups = {group, *(pod.get("supplementalGroups") or ()), *(() if owner is None else (owner,))}
    return User(user, group, tuple(sorted(groups)), owner)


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
