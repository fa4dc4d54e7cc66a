"""Keeps the table `copies`; see projection/copies.py. Other folds call these functions."""

from __future__ import annotations

from itertools import islice
from typing import TYPE_CHECKING

from k8sarch.cluster import Change, ObjectStored
from k8sarch.sandbox.projection.copies import Copy
from k8sarch.sandbox.protocol.rows import StoredPod

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

PODS_SHOWN = 200  # of one member


def get_copy(projection: Projection, member: str) -> Copy:
    return projection.copies.members.setdefault(member, Copy())


def update_copies(projection: Projection) -> None:
    """Find out which members are current, and set the rows of all."""
    if projection.hides:
        return
    copies, components = projection.copies, projection.tables["components"]
    for member, row in components.items():
        if row["program"] == "etcd" and row["running"]:
            get_copy(projection, member)
    record = _list_stored_pods(projection)
    for member, copy in list(copies.members.items()):
        if member not in components:
            del copies.members[member]
            projection.remove("copies", member)
            continue
        if not components[member]["running"]:
            copy.leader = ""
        if _is_current(projection, member, copy):
            copy.pods = None
        elif copy.pods is None:
            copy.pods = record
        if copy.pods is None or copy.pods == record:
            projection.set("copies", member, pods=None)
        else:
            projection.set("copies", member, pods=dict(islice(copy.pods.items(), PODS_SHOWN)))
    copies.are_current = all(copy.pods is None for copy in copies.members.values())


def follow_history(projection: Projection, change: Change, fact: ObjectStored) -> None:
    """Before a write is applied: the record may now come from members with other data than before."""
    copies = projection.copies
    history = copies.history
    if leader := _find_leader(projection, fact):
        history = leader.history
    elif fact.by == "etcd" and not fact.request:  # an API server has found other data
        history = change.because[0]
    if history != copies.history:
        copies.history = history
        update_copies(projection)


def note_pod_write(projection: Projection, fact: ObjectStored) -> None:
    """After a write of a pod. Its leader has it in any case: an only member needs no cable."""
    if leader := _find_leader(projection, fact):
        leader.pods = None
    update_copies(projection)


def _is_current(projection: Projection, member: str, copy: Copy) -> bool:
    if not copy.leader or copy.history != projection.copies.history or not projection.responds(member):
        return False
    if copy.pods is None:
        return True
    # A thawed member reads old messages, and may follow a leader from which it cannot catch up.
    leader = projection.tables["components"].get(copy.leader)
    return leader is not None and leader["leads"] and projection.responds(copy.leader)


def _find_leader(projection: Projection, fact: ObjectStored) -> Copy | None:
    """Return the copy of the member that committed a write, if that is known."""
    return projection.copies.members.get(fact.round[2]) if fact.round else None


def _list_stored_pods(projection: Projection) -> dict[str, StoredPod]:
    return {
        key: {
            "app": pod["app"],
            "hue": pod["hue"],
            "node": pod["node"],
            "is_deleting": pod["deleting"] is not None,
        }
        for key, pod in projection.tables["pods"].items()
    }
