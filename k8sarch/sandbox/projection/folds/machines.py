"""Applies the facts about machines, their cables and the switches of their programs to a projection."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from k8sarch.cluster import (
    CableCut,
    CableJoined,
    Change,
    Fact,
    LinkRestored,
    LinkSlowed,
    MachineAdded,
    MachineCameUp,
    MachineImpaired,
    MachineRemoved,
    MachineRepaired,
    MachineWentDown,
    Switched,
)
from k8sarch.explain import NODE_PROGRAMS, STATIC_PODS
from k8sarch.sandbox.projection.folds.availability import update_writable
from k8sarch.sandbox.projection.folds.copies import update_copies
from k8sarch.sandbox.projection.folds.processes import add_component
from k8sarch.sandbox.projection.folds.runtime import remove_containers, stop_containers
from k8sarch.sandbox.projection.rows import Fold
from k8sarch.sandbox.protocol.rows import ComponentRow, ComponentStatus, MachineRole

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

PROGRAMS_BY_ROLE = {"control-plane": (*STATIC_PODS, *NODE_PROGRAMS), "worker": NODE_PROGRAMS}


def _find_components(projection: Projection, machine: str) -> dict[str, ComponentRow]:
    """Return the rows of a machine's components, by key."""
    return {key: row for key, row in projection.tables["components"].items() if row["machine"] == machine}


def _machine_added(projection: Projection, change: Change, fact: MachineAdded) -> None:
    projection.set(
        "machines",
        fact.machine,
        role=cast(MachineRole, fact.role),
        zone=fact.zone,
        power=False,
        cable=True,
        slow=False,
        since=change.at,
        change=change.number,
    )
    for program in PROGRAMS_BY_ROLE.get(fact.role, ()):
        if not projection.scope.omits_process(f"{fact.machine}/{program}"):
            add_component(projection, fact.machine, program)


def _machine_removed(projection: Projection, change: Change, fact: MachineRemoved) -> None:
    projection.remove("machines", fact.machine)
    for key in _find_components(projection, fact.machine):
        projection.remove("components", key)
    projection.remove("proxies", fact.machine)
    remove_containers(projection, fact.machine)
    update_copies(projection)
    projection.add_event(change, "event", f"machines/{fact.machine}")


def _machine_went_down(projection: Projection, change: Change, fact: MachineWentDown) -> None:
    projection.set("machines", fact.machine, power=False, since=change.at, change=change.number)
    for key, component in _find_components(projection, fact.machine).items():
        status: ComponentStatus = "stopped" if component["word"] else ""  # empty if it never started
        projection.set(
            "components",
            key,
            running=False,
            frozen=False,
            leads=False,
            word=status,
            change=change.number,
        )
    stop_containers(projection, fact.machine)
    projection.add_event(change, "event", f"machines/{fact.machine}", warning=True)
    update_writable(projection, change)


def _machine_came_up(projection: Projection, change: Change, fact: MachineCameUp) -> None:
    projection.set("machines", fact.machine, power=True, since=change.at, change=change.number)
    for key, component in _find_components(projection, fact.machine).items():
        if component["program"] in fact.without:
            projection.set("components", key, word="off", change=change.number)
        elif component["word"] == "stopped" and not component.get("why"):
            projection.set("components", key, why="stopped")  # it has not crashed
    remove_containers(projection, fact.machine)
    if change.at:  # the start of the cluster is no event
        projection.add_event(change, "event", f"machines/{fact.machine}")
    update_writable(projection, change)


def _cable_changed(projection: Projection, change: Change, fact: CableCut | CableJoined) -> None:
    is_cut = isinstance(fact, CableCut)
    projection.set("machines", fact.machine, cable=not is_cut, since=change.at, change=change.number)
    projection.add_event(change, "event", f"machines/{fact.machine}", warning=is_cut)
    update_writable(projection, change)


def _link_changed(projection: Projection, change: Change, fact: LinkSlowed | LinkRestored) -> None:
    projection.set("machines", fact.machine, slow=isinstance(fact, LinkSlowed), change=change.number)
    projection.add_event(change, "event", f"machines/{fact.machine}")


def _impairment_changed(
    projection: Projection, change: Change, fact: MachineImpaired | MachineRepaired
) -> None:
    before = projection.tables["machines"][fact.machine].get("impairments", [])
    is_impaired = isinstance(fact, MachineImpaired)
    if is_impaired:
        impairments = [*before, fact.impairment]
    else:
        impairments = [impairment for impairment in before if impairment != fact.impairment]
    projection.set("machines", fact.machine, impairments=impairments, change=change.number)
    projection.add_event(change, "event", f"machines/{fact.machine}", warning=is_impaired)


def _switched(projection: Projection, change: Change, fact: Switched) -> None:
    """A program or one of its controllers was switched off or on."""
    key = f"{fact.process}/{fact.part}" if fact.part else fact.process
    if fact.is_on:
        projection.remove("switches", key)
    else:
        projection.set("switches", key, process=fact.process, part=fact.part, change=change.number)


FOLDS: dict[type[Fact], Fold] = {
    MachineAdded: _machine_added,
    MachineRemoved: _machine_removed,
    MachineWentDown: _machine_went_down,
    MachineCameUp: _machine_came_up,
    CableCut: _cable_changed,
    CableJoined: _cable_changed,
    LinkSlowed: _link_changed,
    LinkRestored: _link_changed,
    MachineImpaired: _impairment_changed,
    MachineRepaired: _impairment_changed,
    Switched: _switched,
}
