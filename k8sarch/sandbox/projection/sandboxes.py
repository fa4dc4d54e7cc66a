"""What the runtimes have on their machines, as their facts tell it. The table `containers` shows it."""

from dataclasses import dataclass, field
from typing import TypedDict

from k8sarch.sandbox.protocol.rows import PodRow

ACCEPTED_PODS_KEPT = 200  # some never get a sandbox
GONE_PODS_KEPT = 100  # a kubelet that has not heard of a deletion can still make a sandbox for the pod


class PodLook(TypedDict):
    """The fields that the containers of a pod share with its row."""

    app: str
    version: str
    hue: int
    born: int


def copy_look(pod: PodRow) -> PodLook:
    return {"app": pod["app"], "version": pod["version"], "hue": pod["hue"], "born": pod["born"]}


@dataclass(slots=True)
class PodSandbox:
    """The facts of a sandbox do not name the uid of its pod. So `uid` is a guess until `has_run`."""

    number: int  # of the change that created it
    ip: str
    uid: str
    look: PodLook
    running: list[str] = field(default_factory=list)  # the names of containers
    has_run: bool = False


class Sandboxes:
    """The sandboxes of all machines. A machine can have several for one key of a pod: a StatefulSet replaces
    a pod that was deleted by force while its containers are still stopping."""

    def __init__(self) -> None:
        self.by_place: dict[tuple[str, str], list[PodSandbox]] = {}  # by machine and key, oldest first
        self.accepted: dict[tuple[str, str], str] = {}  # → the uid of a pod that still needs its sandbox
        self.gone: dict[str, PodLook] = {}  # of the pods that were deleted last, by uid

    def get(self, machine: str, pod: str) -> list[PodSandbox]:
        return self.by_place.get((machine, pod), [])

    def find(self, machine: str, pod: str, uid: str) -> PodSandbox | None:
        """Return the sandbox in which a container of the pod with this uid starts or stops."""
        sandboxes = self.get(machine, pod)
        for sandbox in sandboxes:
            if sandbox.uid == uid:
                return sandbox
        return next((sandbox for sandbox in reversed(sandboxes) if not sandbox.has_run), None)

    def list_pods(self, machine: str) -> list[str]:
        """Return the keys of the pods that have a sandbox on a machine."""
        return [pod for name, pod in self.by_place if name == machine]

    def remember_accepted(self, machine: str, pod: str, uid: str) -> None:
        self.accepted[machine, pod] = uid
        if len(self.accepted) > ACCEPTED_PODS_KEPT:
            del self.accepted[next(iter(self.accepted))]

    def remember_gone(self, pod: PodRow) -> None:
        self.gone[pod["uid"]] = copy_look(pod)
        if len(self.gone) > GONE_PODS_KEPT:
            del self.gone[next(iter(self.gone))]
