"""Sandboxes and containers that the runtimes start and stop, whatever etcd stores about their pods."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, ContainerStarted, ContainerStopped, Fact, SandboxCreated, SandboxRemoved
from k8sarch.sandbox.projection.rows import Fold
from k8sarch.sandbox.projection.sandboxes import PodLook, PodSandbox, copy_look
from k8sarch.sandbox.protocol.rows import PodRow

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

UNKNOWN_HUE = 8  # of a static pod that has no mirror pod yet


def is_stopped(pod: PodRow, *, has_power: bool, is_running: bool) -> bool:
    """Whether no container of a pod runs, and not only because the pod is still starting."""
    return bool(pod["node"]) and not is_running and (pod["phase"] != "Pending" or not has_power)


def update_pod(projection: Projection, key: str) -> None:
    """Compare a stored pod with the sandboxes on its node: set its `stopped`, and give them its look."""
    pod = projection.tables["pods"].get(key)
    if pod is None or projection.hides:
        return
    sandboxes = projection.sandboxes.get(pod["node"], key)
    own_sandboxes = [sandbox for sandbox in sandboxes if _belongs_to(sandbox.uid, pod)]
    for sandbox in own_sandboxes:
        if sandbox.look["born"] != pod["born"]:  # a mirror pod, or one from a snapshot of etcd
            sandbox.look = copy_look(pod)
            _set_rows(projection, pod["node"], key)
    has_power = projection.tables["machines"].get(pod["node"], {"power": True})["power"]
    is_running = any(sandbox.running for sandbox in own_sandboxes)
    projection.set("pods", key, stopped=is_stopped(pod, has_power=has_power, is_running=is_running))


def stop_containers(projection: Projection, machine: str) -> None:
    """A machine lost its power. Its rows stay."""
    for key in projection.sandboxes.list_pods(machine):
        for sandbox in projection.sandboxes.get(machine, key):
            sandbox.running.clear()
        _set_rows(projection, machine, key)
    _update_pods_on(projection, machine)


def remove_containers(projection: Projection, machine: str) -> None:
    """A machine starts, or is removed."""
    for key in projection.sandboxes.list_pods(machine):
        _replace_sandboxes(projection, machine, key, [])
    _update_pods_on(projection, machine)


def _update_pods_on(projection: Projection, machine: str) -> None:
    for key, pod in projection.tables["pods"].items():
        if pod["node"] == machine:
            update_pod(projection, key)


def _belongs_to(uid: str, pod: PodRow) -> bool:
    """Whether a sandbox with the key of a stored pod is that pod's. A mirror pod has a uid of its own."""
    return uid == pod["uid"] or pod["owner"].startswith("Node ")


def _key_rows(projection: Projection, machine: str, pod: str) -> dict[str, PodSandbox]:
    """Return the sandboxes for one key of a pod, by the keys of their rows."""
    sandboxes = projection.sandboxes.get(machine, pod)
    key = f"{machine}/{pod}"
    return {key if sandbox is sandboxes[-1] else f"{key}/{sandbox.number}": sandbox for sandbox in sandboxes}


def _set_rows(projection: Projection, machine: str, pod: str) -> None:
    for key, sandbox in _key_rows(projection, machine, pod).items():
        running = len(sandbox.running)
        projection.set(
            "containers", key, node=machine, pod=pod, **sandbox.look, running=running, has_run=sandbox.has_run
        )


def _replace_sandboxes(projection: Projection, machine: str, pod: str, sandboxes: list[PodSandbox]) -> None:
    for key in _key_rows(projection, machine, pod):
        projection.remove("containers", key)
    if sandboxes:
        projection.sandboxes.by_place[machine, pod] = sandboxes
    else:
        projection.sandboxes.by_place.pop((machine, pod), None)
    _set_rows(projection, machine, pod)


def _find_look(projection: Projection, machine: str, key: str, uid: str) -> PodLook:
    """Return the look of a pod that is stored, was deleted, or is static."""
    pod = projection.tables["pods"].get(key)
    if pod is not None and _belongs_to(uid, pod):
        return copy_look(pod)
    app = key.partition("/")[2].removesuffix(f"-{machine}")
    unknown: PodLook = {"app": app, "version": "", "hue": UNKNOWN_HUE, "born": projection.number}
    return projection.sandboxes.gone.get(uid, unknown)


def _sandbox_created(projection: Projection, change: Change, fact: SandboxCreated) -> None:
    stored_uid = projection.tables["pods"].get(fact.pod, {}).get("uid", "")
    uid = projection.sandboxes.accepted.pop((fact.node, fact.pod), stored_uid)
    earlier = projection.sandboxes.get(fact.node, fact.pod)
    for sandbox in earlier:
        if sandbox.uid == uid:  # the guess was wrong, because a pod has only one sandbox
            sandbox.uid = ""
    sandbox = PodSandbox(change.number, fact.ip, uid, _find_look(projection, fact.node, fact.pod, uid))
    _replace_sandboxes(projection, fact.node, fact.pod, [*earlier, sandbox])


def _sandbox_removed(projection: Projection, change: Change, fact: SandboxRemoved) -> None:
    """Its containers have stopped before. Pods with `hostNetwork` share their address."""
    sandboxes = projection.sandboxes.get(fact.node, fact.pod)
    removed = next((sandbox for sandbox in sandboxes if sandbox.ip == fact.ip and not sandbox.running), None)
    others = [sandbox for sandbox in sandboxes if sandbox is not removed]
    _replace_sandboxes(projection, fact.node, fact.pod, others)


def _container_changed(
    projection: Projection, change: Change, fact: ContainerStarted | ContainerStopped
) -> None:
    has_stopped = isinstance(fact, ContainerStopped)
    projection.add_event(change, "event", f"pods/{fact.pod}", warning=has_stopped)
    sandbox = projection.sandboxes.find(fact.node, fact.pod, fact.uid)
    if sandbox is None:
        return
    if sandbox.uid != fact.uid:
        sandbox.uid = fact.uid
        sandbox.look = _find_look(projection, fact.node, fact.pod, fact.uid)
    sandbox.has_run = True
    sandbox.running = [name for name in sandbox.running if name != fact.container]
    if not has_stopped:
        sandbox.running.append(fact.container)
    _set_rows(projection, fact.node, fact.pod)
    update_pod(projection, fact.pod)


FOLDS: dict[type[Fact], Fold] = {
    SandboxCreated: _sandbox_created,
    SandboxRemoved: _sandbox_removed,
    ContainerStarted: _container_changed,
    ContainerStopped: _container_changed,
}
