"""The processes of machines, and the files that decide whether they run.

A component that does not run has a `why`, unless it has crashed, is switched off, or has never started:

    stopped   it was asked to end            gone      its manifest was moved or deleted
    starting  it is about to start           invalid   its manifest is not a valid pod
    failed    it exits with an `error`       image     its image cannot be pulled
    exited    it has given up by itself      unhealthy it has failed its probes
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import (
    KILLED,
    Change,
    Fact,
    FileChanged,
    ImagePullFailed,
    ManifestRejected,
    PodAccepted,
    PodKilled,
    ProbeFailed,
    ProcessFailed,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
)
from k8sarch.explain import NODE_PROGRAMS, STATIC_PODS, component_of, component_with_manifest, without_header
from k8sarch.sandbox.projection.folds.availability import update_writable
from k8sarch.sandbox.projection.rows import Fold, truncate
from k8sarch.sandbox.protocol.rows import ComponentRow, ComponentStatus, StopReason

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

STATUS_AFTER_START: dict[str, ComponentStatus] = {
    "scheduler": "stands by",
    "controller-manager": "stands by",
    "kubelet": "starting",
    "runtime": "running",
    "kube-proxy": "in step",
    "api-server": "serving",
    "etcd": "starting",
}


def add_component(projection: Projection, machine: str, program: str, *, running: bool = False) -> None:
    projection.set(
        "components",
        f"{machine}/{program}",
        machine=machine,
        program=program,
        running=running,
        frozen=False,
        leads=False,
        term=None,
        word="",
        change=projection.number,
    )


def _get_or_add_row(projection: Projection, machine: str, program: str) -> ComponentRow | None:
    """Return the row of a component. A kubelet of the control plane gets one only when it has trouble."""
    rows, key = projection.tables["components"], f"{machine}/{program}"
    if key not in rows and program in NODE_PROGRAMS:
        add_component(projection, machine, program)
    return rows.get(key)


def _set_why(projection: Projection, key: str, why: StopReason, error: str = "") -> bool:
    """Say why a component does not run. Returns whether that is news."""
    row = projection.tables["components"].get(key)
    if row is None or (row.get("why", ""), row.get("error", "")) == (why, truncate(error)):
        return False
    projection.set("components", key, why=why, error=error, change=projection.number)
    return True


def _process_started(projection: Projection, change: Change, fact: ProcessStarted | ProcessThawed) -> None:
    key = f"{fact.machine}/{fact.process}"
    row = projection.tables["components"].get(key)
    if row["word"] if row else not projection.scope.omits_process(key):  # a first start is no event
        projection.add_event(change, "event", f"components/{key}")
    if row is not None:
        # A thawed leader acts until it exits, even if its lease has expired.
        status: ComponentStatus = (
            "leads" if row["leads"] and fact.process != "etcd" else STATUS_AFTER_START[fact.process]
        )
        projection.set("components", key, running=True, frozen=False, word=status, change=change.number)
        _set_why(projection, key, "")
        update_writable(projection, change)


def _process_stopped(projection: Projection, change: Change, fact: ProcessStopped) -> None:
    key = f"{fact.machine}/{fact.process}"
    if row := _get_or_add_row(projection, fact.machine, fact.process):
        status: ComponentStatus = "off" if fact.process in projection.tables["switches"] else "stopped"
        projection.set(
            "components",
            key,
            running=False,
            frozen=False,
            leads=False,
            word=status,
            change=change.number,
        )
        is_stopped = fact.is_held or not fact.exit_code
        if status != "off" and not row.get("why") and (is_stopped or fact.exit_code != KILLED):
            _set_why(projection, key, "stopped" if is_stopped else "exited")
    projection.add_event(change, "event", f"components/{key}", warning=True)
    update_writable(projection, change)


def _process_frozen(projection: Projection, change: Change, fact: ProcessFrozen) -> None:
    key = f"{fact.machine}/{fact.process}"
    if _get_or_add_row(projection, fact.machine, fact.process):
        projection.set("components", key, running=True, frozen=True, word="frozen", change=change.number)
    projection.add_event(change, "event", f"components/{key}", warning=True)
    update_writable(projection, change)


def _process_failed(projection: Projection, change: Change, fact: ProcessFailed) -> None:
    """A crash loop repeats its error, which is listed only once."""
    key = f"{fact.machine}/{fact.process}"
    row = _get_or_add_row(projection, fact.machine, fact.process)
    if row is None or _set_why(projection, key, "failed", without_header(fact.message)):
        projection.add_event(change, "event", f"components/{key}", warning=True)


def _probe_failed(projection: Projection, change: Change, fact: ProbeFailed) -> None:
    """List the first and the last of the failures that end a component."""
    key = component_of(fact.pod)
    if key and fact.probe != "readiness" and fact.failures in (1, fact.threshold):
        projection.add_event(change, "event", f"components/{key}", warning=True)
    if fact.ends_container:
        _set_why(projection, key, "unhealthy")


def _file_changed(projection: Projection, change: Change, fact: FileChanged) -> None:
    if change.at:
        projection.add_event(change, "event", f"machines/{fact.machine}")
    key = component_with_manifest(fact.machine, fact.path)
    if not fact.exists and projection.tables["components"].get(key, {}).get("why") == "invalid":
        _set_why(projection, key, "gone")  # it has no pod that the kubelet could stop


def _manifest_rejected(projection: Projection, change: Change, fact: ManifestRejected) -> None:
    key = component_with_manifest(fact.node, fact.path)
    _set_why(projection, key, "invalid", fact.error.removeprefix(f"{fact.path}: "))
    projection.add_event(change, "event", f"machines/{fact.node}", warning=True)


def _pod_accepted(projection: Projection, change: Change, fact: PodAccepted) -> None:
    projection.sandboxes.remember_accepted(fact.node, fact.pod, fact.uid)
    key = component_of(fact.pod)
    row = projection.tables["components"].get(key)
    if row and not row["running"] and change.at:
        _set_why(projection, key, "starting")


def _pod_killed(projection: Projection, change: Change, fact: PodKilled) -> None:
    key = component_of(fact.pod)
    if fact.is_manifest_gone:
        _set_why(projection, key, "gone")
    elif projection.tables["components"].get(key, {}).get("why") != "invalid":
        _set_why(projection, key, "starting")


def _image_pull_failed(projection: Projection, change: Change, fact: ImagePullFailed) -> None:
    for program, name in STATIC_PODS.items():
        key = f"{fact.node}/{program}"
        if name in fact.image and projection.tables["components"].get(key, {}).get("why") == "starting":
            _set_why(projection, key, "image", fact.image)
    projection.add_event(change, "event", f"nodes/{fact.node}", warning=True)


FOLDS: dict[type[Fact], Fold] = {
    FileChanged: _file_changed,
    ImagePullFailed: _image_pull_failed,
    ManifestRejected: _manifest_rejected,
    PodAccepted: _pod_accepted,
    PodKilled: _pod_killed,
    ProbeFailed: _probe_failed,
    ProcessFailed: _process_failed,
    ProcessFrozen: _process_frozen,
    ProcessStarted: _process_started,
    ProcessStopped: _process_stopped,
    ProcessThawed: _process_started,
}
