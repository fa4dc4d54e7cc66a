"""Facts that appear only in the list of events."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import (
    BindingFailed,
    Change,
    ContainerBackedOff,
    DatabaseDefragmented,
    ElectionStarted,
    EntryDropped,
    EntryJoined,
    EntryLeft,
    EvictionsHalted,
    Fact,
    LeaderTransferStarted,
    MemberCaughtUp,
    MembershipChanged,
    NodeHeardAgain,
    NodeRegistered,
    NodeSilent,
    OverloadBegan,
    OverloadEnded,
    PlanRefused,
    PodRejected,
    PodScheduledTo,
    PodsPreempted,
    PodUnschedulable,
    ReadinessChanged,
    RequestRefused,
    RequestsRejected,
    RouteChanged,
    RuntimeAnswered,
    RuntimeFellSilent,
    SnapshotInstalled,
    StoreLost,
    ZoneStateChanged,
)
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def _normal_event(projection: Projection, change: Change, fact: Fact) -> None:
    projection.add_event(change, "event", subject_of(change))


def _warning_event(projection: Projection, change: Change, fact: Fact) -> None:
    projection.add_event(change, "event", subject_of(change), warning=True)


def subject_of(change: Change) -> str:
    """Return the reference of the thing that a fact is about."""
    fact = change.fact
    for name, table in (
        ("pod", "pods"),
        ("node", "nodes"),
        ("machine", "machines"),
        ("member", "components"),
    ):
        if getattr(fact, name, ""):
            return f"{table}/{getattr(fact, name)}"
    return f"change/{change.number}"


FOLDS: dict[type[Fact], Fold] = {
    **dict.fromkeys(
        (
            ElectionStarted,
            LeaderTransferStarted,
            NodeRegistered,
            NodeHeardAgain,
            ZoneStateChanged,
            EntryJoined,
            RuntimeAnswered,
            PodScheduledTo,
            MemberCaughtUp,
            OverloadEnded,
            SnapshotInstalled,
            DatabaseDefragmented,
            MembershipChanged,
            ReadinessChanged,
        ),
        _normal_event,
    ),
    **dict.fromkeys(
        (
            NodeSilent,
            EvictionsHalted,
            EntryLeft,
            EntryDropped,
            StoreLost,
            RouteChanged,
            OverloadBegan,
            RequestsRejected,
            RuntimeFellSilent,
            PodUnschedulable,
            PodsPreempted,
            PodRejected,
            ContainerBackedOff,
            RequestRefused,
            BindingFailed,
            PlanRefused,
        ),
        _warning_event,
    ),
}
