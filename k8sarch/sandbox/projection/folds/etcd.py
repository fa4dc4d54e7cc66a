"""Elections, alarms and replaced data of etcd."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import (
    AlarmDisarmed,
    AlarmRaised,
    Change,
    DataReplaced,
    Fact,
    LeaderElected,
    LeaderFollowed,
    LeaderLost,
    LeaderSteppedDown,
)
from k8sarch.sandbox.projection.folds.availability import update_writable
from k8sarch.sandbox.projection.folds.copies import get_copy, update_copies
from k8sarch.sandbox.projection.folds.events import subject_of
from k8sarch.sandbox.projection.rows import Fold
from k8sarch.sandbox.protocol.rows import EtcdRole

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

EMPTY_DIRECTORY = "an empty data directory"  # a `source` of DataReplaced


def _set_role(
    projection: Projection,
    change: Change,
    fact: LeaderElected | LeaderFollowed | LeaderSteppedDown | LeaderLost,
    role: EtcdRole,
) -> None:
    """Set the role and the term of an etcd member."""
    get_copy(projection, fact.member).leader = fact.member if role == "leader" else ""
    projection.set(
        "components",
        fact.member,
        leads=role == "leader",
        term=fact.term,
        word=role,
        change=change.number,
    )


def _leader_elected(projection: Projection, change: Change, fact: LeaderElected) -> None:
    """A member of etcd became leader. An earlier leader that has not heard of it still shows that it
    leads."""
    _set_role(projection, change, fact, "leader")
    projection.add_event(change, "leader", f"components/{fact.member}")
    update_writable(projection, change)


def _leader_followed(projection: Projection, change: Change, fact: LeaderFollowed) -> None:
    """A member of etcd follows the leader of this term."""
    _set_role(projection, change, fact, "follower")
    copy = get_copy(projection, fact.member)
    copy.leader = fact.leader
    copy.history = get_copy(projection, fact.leader).history
    update_writable(projection, change)


def _leader_stepped_down(projection: Projection, change: Change, fact: LeaderSteppedDown) -> None:
    """A leader of etcd stepped down, because it had no majority or there is a later term."""
    _set_role(projection, change, fact, "no leader")
    projection.add_event(change, "leader", f"components/{fact.member}", warning=True)
    update_writable(projection, change)


def _leader_lost(projection: Projection, change: Change, fact: LeaderLost) -> None:
    """A member of etcd has heard nothing from its leader for its whole election timeout."""
    _set_role(projection, change, fact, "no leader")
    projection.add_event(change, "event", f"components/{fact.member}", warning=True)
    update_writable(projection, change)


def _alarm_changed(projection: Projection, change: Change, fact: AlarmRaised | AlarmDisarmed) -> None:
    """etcd has no space for writes, or again allows them."""
    is_full = isinstance(fact, AlarmRaised)
    projection.set("metrics", "shop", full=is_full)
    projection.add_event(change, "event", subject_of(change), warning=is_full)
    update_writable(projection, change)


def _data_replaced(projection: Projection, change: Change, fact: DataReplaced) -> None:
    """A member of etcd starts from other data than those of its last run."""
    copy = get_copy(projection, fact.member)
    copy.history = change.number
    if fact.source == EMPTY_DIRECTORY:
        copy.pods = {}
    update_copies(projection)
    projection.add_event(change, "event", subject_of(change))


FOLDS: dict[type[Fact], Fold] = {
    DataReplaced: _data_replaced,
    LeaderElected: _leader_elected,
    LeaderFollowed: _leader_followed,
    LeaderSteppedDown: _leader_stepped_down,
    LeaderLost: _leader_lost,
    AlarmRaised: _alarm_changed,
    AlarmDisarmed: _alarm_changed,
}
