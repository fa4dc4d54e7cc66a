"""Moves, exports and removes everything that belongs to one owner.

These functions are synchronous and change only the database. The caller unloads removed sandboxes (see
`api/owners.py`).
"""

from collections.abc import Iterable
from typing import Any
from uuid import UUID

from django.db import transaction

from k8sarch.cluster import SpecError, Tape, parse_spec
from k8sarch.sandbox.limits import EXPORTED_TAPES_LENGTH_MAX
from k8sarch.sandbox.models import BranchRecord, Moment, SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.projection.disclosure import disclosure_of
from k8sarch.sandbox.storage import moments, store


@transaction.atomic
def hand_over(source: str, target: str) -> list[UUID]:
    """Give the sandboxes and moments of `source` to `target`. Returns the IDs of deleted sandboxes.

    A person has only one sandbox for the home page and for each lesson. If both have one, one with
    commands stays rather than one without, else the one used last. The other becomes an ordinary sandbox, or
    is deleted if it never got a command.
    """
    Moment.objects.filter(owner=source).update(owner=target)
    deleted_ids = []
    for record in SandboxRecord.objects.filter(owner=source):
        other = None
        if record.kind not in SandboxRecord.MANY:
            other = SandboxRecord.objects.filter(owner=target, kind=record.kind, lesson=record.lesson).first()
        if other is not None:
            loser, winner = sorted((record, other), key=lambda row: (_has_commands(row), row.used_at))
            if _has_commands(loser):
                change(loser, owner=target, kind=SandboxRecord.OWN, lesson="")
            else:
                deleted_ids.append(loser.id)
                store.delete(loser.id)
            if winner is other:
                continue
        change(record, owner=target)
    return deleted_ids


def _has_commands(record: SandboxRecord) -> bool:
    """Whether any branch of any attempt of the sandbox has a command."""
    return TapeLine.objects.filter(branch__sandbox=record).exists()


def change(record: SandboxRecord, **fields: str) -> None:
    """Save fields without changing when the sandbox was last used."""
    SandboxRecord.objects.filter(id=record.id).update(**fields)


def export_data(owner: str) -> dict[str, Any]:
    """Return all stored data about the owner's sandboxes and moments as plain data. A branch is exported as a
    tape file, which `sandboxes/bring/` can import, until EXPORTED_TAPES_LENGTH_MAX is reached. Later
    branches list only their own commands. Anything that would reveal a hidden cause is left out."""
    sandboxes, room = [], EXPORTED_TAPES_LENGTH_MAX
    for record in SandboxRecord.objects.filter(owner=owner):
        if refusal := get_policy().export_refusal(record):
            sandboxes.append({"id": record.id, "created": record.created_at, "withheld": refusal})
            continue
        sandboxes.append(data := _sandbox_data(record, room))
        room -= sum(len(branch.get("tape", "")) for branch in data["branches"])
    return {
        "sandboxes": sandboxes,
        "moments": [
            {
                "name": moment.name,
                "branch": moment.branch,
                "at_microseconds": moment.at,
                "link": f"/moments/{moments.token_of(moment)}/",
                "created": moment.created_at,
                "lines": moment.lines,
            }
            for moment in moments.list_for_owner(owner)
        ],
    }


def _sandbox_data(record: SandboxRecord, room: int) -> dict[str, Any]:
    """Return the data of one sandbox, with every branch of every attempt. `room`: characters for tapes."""
    disclosure = disclosure_of(record.spec.get("hidden", ""), is_revealed=record.is_revealed)
    spec = disclosure.spec(record.spec)
    lines: dict[int, tuple[tuple[int, str], ...]] = {}
    exported = []
    for branch in BranchRecord.objects.filter(sandbox=record).defer("digests"):
        own = tuple(branch.lines.values_list("at", "line"))
        data: dict[str, Any] = {
            "id": branch.id,
            "attempt": branch.attempt,
            "letter": branch.letter,
            "dropped": branch.dropped,
        }
        if room > 0:
            shared = lines[branch.parent_id][: branch.shared] if branch.parent_id else ()
            lines[branch.id] = (*shared, *own)
            data["tape"] = _tape_text(spec, disclosure.commands(lines[branch.id]), record.release, branch.end)
            room -= len(data["tape"])
        else:
            data["continues"] = {"branch": branch.parent_id, "after_commands": branch.shared}
            data["own_commands"] = disclosure.commands(own)
        exported.append(data)
    return {
        "id": record.id,
        "kind": record.kind,
        "lesson": record.lesson,
        "name": record.name,
        "spec": spec,
        "position_microseconds": record.position,
        "created": record.created_at,
        "used": record.used_at,
        "branches": exported,
    }


def _tape_text(spec: dict[str, Any], lines: tuple[tuple[int, str], ...], release: str, end: int) -> str:
    """Return the tape as text, or only its commands if this release cannot build its machines."""
    try:
        return Tape(parse_spec(spec), lines, release, end).text()
    except SpecError:
        return "\n".join(f"@{at} {line}" for at, line in lines)


@transaction.atomic
def remove_all(owners: Iterable[str]) -> None:
    """Remove all sandboxes and moments of many owners at once."""
    Moment.objects.filter(owner__in=owners).delete()
    store.delete_all(list(SandboxRecord.objects.filter(owner__in=owners).values_list("id", flat=True)))


@transaction.atomic
def remove(owner: str) -> list[UUID]:
    """Remove all sandboxes and moments of the owner. Returns the IDs of the sandboxes."""
    Moment.objects.filter(owner=owner).delete()
    deleted_ids = list(SandboxRecord.objects.filter(owner=owner).values_list("id", flat=True))
    for sandbox_id in deleted_ids:
        store.delete(sandbox_id)
    return deleted_ids
