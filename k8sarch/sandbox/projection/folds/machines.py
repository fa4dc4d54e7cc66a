"""Machines, their cables and their processes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import (
    CableCut,
    CableJoined,
    Change,
    LinkRestored,
    LinkSlowed,
    MachineAdded,
    MachineCameUp,
    MachineImpaired,
    MachineRemoved,
    MachineRepaired,
    MachineWentDown,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
    Switched,
)
from k8sarch.explain import NODE_PROGRAMS, STATIC_PODS
from k8sarch.sandbox.projection.folds.availability import update_writable
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

PROGRAMS = {"control-plane": (*STATIC_PODS, *NODE_PROGRAMS), "worker": NODE_PROGRAMS}
STARTING_WORDS = {
    "scheduler": "stands by",
    "controller-manager": "stands by",
    "kubelet": "starting",
    "runtime": "running",
    "kube-proxy": "in step",
    "api-server": "serving",
    "etcd": "starting",
}


def _machine_added(projection: Projection, change: Change, fact: MachineAdded) -> None:
    projection.set(
        "machines",
        fact.machine,
        role=fact.role,
        zone=fact.zone,
        power=False,
        cable=True,
        slow=False,
        since=change.at,
        change=change.number,
    )
    for program in PROGRAMS.get(fact.role, ()):
        if projection.scope.omits_process(f"{fact.machine}/{program}"):
            continue
        projection.set(
            "components",
            f"{fact.machine}/{program}",
            machine=fact.machine,
            program=program,
            running=False,
            frozen=False,
            leads=False,
            term=None,
            word="",
            change=change.number,
        )


def _machine_removed(projection: Projection, change: Change, fact: MachineRemoved) -> None:
    projection.remove("machines", fact.machine)
    for key in [
        key for key, row in projection.tables["components"].items() if row["machine"] == fact.machine
    ]:
        projection.remove("components", key)
    projection.remove("proxies", fact.machine)
    projection.add_event(change, "event", f"machines/{fact.machine}")


def _machine_went_down(projection: Projection, change: Change, fact: MachineWentDown) -> None:
    projection.set("machines", fact.machine, power=False, since=change.at, change=change.number)
    for key, row in projection.tables["components"].items():
        if row["machine"] == fact.machine:
            projection.set(
                "components",
                key,
                running=False,
                frozen=False,
                leads=False,
                word="stopped",
                change=change.number,
            )
    for key, pod in projection.tables["pods"].items():
        if pod["node"] == fact.machine:
            projection.set("pods", key, stopped=True)
    projection.add_event(change, "event", f"machines/{fact.machine}", warning=True)
    update_writable(projection, change)


def _machine_came_up(projection: Projection, change: Change, fact: MachineCameUp) -> None:
    projection.set("machines", fact.machine, power=True, since=change.at, change=change.number)
    for key, row in projection.tables["components"].items():
        if row["machine"] == fact.machine and row["program"] in fact.without:
            projection.set("components", key, word="off", change=change.number)
    if change.at:
        projection.add_event(change, "event", f"machines/{fact.machine}")
    update_writable(projection, change)


def _cable_changed(projection: Projection, change: Change, fact: CableCut | CableJoined) -> None:
    cut = type(fact).__name__ == "CableCut"
    projection.set("machines", fact.machine, cable=not cut, since=change.at, change=change.number)
    projection.add_event(change, "event", f"machines/{fact.machine}", warning=cut)
    update_writable(projection, change)


def _link_changed(projection: Projection, change: Change, fact: LinkSlowed | LinkRestored) -> None:
    projection.set("machines", fact.machine, slow=type(fact).__name__ == "LinkSlowed", change=change.number)
    projection.add_event(change, "event", f"machines/{fact.machine}")


def _impairment_changed(
    projection: Projection, change: Change, fact: MachineImpaired | MachineRepaired
) -> None:
    before = projection.tables["machines"][fact.machine].get("impairments", [])
    begins = isinstance(fact, MachineImpaired)
    now = [*before, fact.impairment] if begins else [each for each in before if each != fact.impairment]
    projection.set("machines", fact.machine, impairments=now, change=change.number)
    projection.add_event(change, "event", f"machines/{fact.machine}", warning=begins)


def _process_changed(
    projection: Projection,
    change: Change,
    fact: ProcessStarted | ProcessStopped | ProcessFrozen | ProcessThawed,
) -> None:
    key, what = f"{fact.machine}/{fact.process}", type(fact).__name__
    row = projection.tables["components"].get(key)
    is_first = what == "ProcessStarted" and row is not None and not row["word"]
    if row is not None:
        running = what != "ProcessStopped"
        projection.set(
            "components", key, running=running, frozen=what == "ProcessFrozen", change=change.number
        )
        program = projection.tables["components"][key]["program"]
        if not running:
            is_off = program in projection.tables["switches"]
            projection.set("components", key, leads=False, word="off" if is_off else "stopped")
        elif what == "ProcessFrozen":
            projection.set("components", key, word="frozen")
        elif what == "ProcessThawed" and projection.tables["components"][key]["leads"] and program != "etcd":
            projection.set("components", key, word="leads")  # if its lease has expired, it will notice soon
        else:
            projection.set("components", key, word=STARTING_WORDS.get(program, ""))
    if not is_first:
        is_warning = what in ("ProcessStopped", "ProcessFrozen")
        projection.add_event(change, "event", f"components/{key}", warning=is_warning)
    update_writable(projection, change)


def _switched(projection: Projection, change: Change, fact: Switched) -> None:
    """A program or one of its controllers was switched off or on."""
    key = f"{fact.process}/{fact.part}" if fact.part else fact.process
    if fact.is_on:
        projection.remove("switches", key)
    else:
        projection.set("switches", key, process=fact.process, part=fact.part, change=change.number)


FOLDS: dict[str, Fold] = {
    "MachineAdded": _machine_added,
    "MachineRemoved": _machine_removed,
    "MachineWentDown": _machine_went_down,
    "MachineCameUp": _machine_came_up,
    "CableCut": _cable_changed,
    "CableJoined": _cable_changed,
    "LinkSlowed": _link_changed,
    "LinkRestored": _link_changed,
    "MachineImpaired": _impairment_changed,
    "MachineRepaired": _impairment_changed,
    "Switched": _switched,
    "ProcessStarted": _process_changed,
    "ProcessStopped": _process_changed,
    "ProcessFrozen": _process_changed,
    "ProcessThawed": _process_changed,
}
