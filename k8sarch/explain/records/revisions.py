"""The revisions of one object: who wrote each, when, and which fields changed.

Revisions come from etcd's history and, if etcd has compacted them, from the recorded changes.
"""

from typing import Any, NamedTuple

import orjson

from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.apiserver.storage import decode, writer_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.mvcc import Store

from ..replies import AbsentView, RevisionEntry, RevisionsRecord
from ..view import ClusterView
from .differences import differences
from .reference import Place, place_named

WINDOW = 20  # revisions in one view
FIELDS_MAX = 40  # changed fields to show for one revision
LETTERS_MAX = 400  # of one value


class ObjectRevision(NamedTuple):
    """One revision. `at` and `change` are None if the change is no longer kept."""

    revision: int
    verb: str
    by: str
    document: Any
    at: int | None
    change: int | None


def view(cluster: Cluster, of: str, before: int = 0, *, hides: bool = False) -> RevisionsRecord | AbsentView:
    """Return the revisions of an object before the revision `before`. With `hides`, the first is the object
    as the learner found it."""
    place = place_named(cluster, of)
    if not isinstance(place, Place):
        return {"title": of, "absent": place}
    store = ClusterView(cluster).store()
    by_number = {
        **read_journal_revisions(cluster, place),
        **({} if store is None else read_etcd_revisions(cluster, place, store)),
    }
    if hides:
        by_number = drop_hidden_revisions(cluster, by_number)
    numbers = sorted(by_number)
    if not numbers:
        return {"title": place.title, "absent": f"No revision of {place.title} is kept at this instant."}
    shown = [number for number in numbers if not before or number < before][-WINDOW:]
    compacted = 0 if store is None else store.compacted
    rows = []
    for number in reversed(shown):
        position = numbers.index(number)
        earlier = by_number[numbers[position - 1]] if position else None
        rows.append(row(by_number[number], earlier, number >= compacted))
    return {
        "title": place.title,
        "note": place.note,
        "revisions": rows,
        "count": len(numbers),
        "more": bool(shown) and shown[0] != numbers[0],
        "compacted": compacted,
    }


def drop_hidden_revisions(
    cluster: Cluster, revisions: dict[int, ObjectRevision]
) -> dict[int, ObjectRevision]:
    """Replace the revisions from before the learner's arrival by the last of them, without its origin."""
    world = cluster.world
    hidden = [
        number
        for number, written in sorted(revisions.items())
        if (number <= world.first_revision if written.at is None else written.at < world.hidden_until)
    ]
    shown = {number: revisions[number] for number in revisions.keys() - hidden}
    if hidden and (last := revisions[hidden[-1]]).verb != "deleted":
        shown[last.revision] = last._replace(verb="updated", by="", at=None, change=None)
    return shown


def read_journal_revisions(cluster: Cluster, place: Place) -> dict[int, ObjectRevision]:
    """Return the recorded revisions by number."""
    revisions: dict[int, ObjectRevision] = {}
    plural, namespace, name = place.kind.plural, place.namespace, place.name
    for change in cluster.world.journal.recent():
        fact = change.fact
        if (
            isinstance(fact, ObjectStored)
            and fact.name == name
            and fact.resource == plural
            and fact.namespace == namespace
        ):
            while revisions and next(reversed(revisions)) >= fact.revision:  # a restore has undone it
                revisions.popitem()
            revisions[fact.revision] = ObjectRevision(
                fact.revision, fact.verb, fact.by, fact.document, change.at, change.number
            )
    return revisions


def read_etcd_revisions(cluster: Cluster, place: Place, store: Store) -> dict[int, ObjectRevision]:
    """Return the revisions that only etcd still has, by number."""
    recorded = read_journal_revisions(cluster, place)
    revisions = {}
    for revision in store.history:
        for event in revision.events:
            if event.key_value.key == place.key and revision.number not in recorded:
                verb = (
                    "deleted" if event.key_value.value is None else "updated" if event.previous else "created"
                )
                key_value = (
                    event.previous if event.key_value.value is None and event.previous else event.key_value
                )
                revisions[revision.number] = ObjectRevision(
                    revision.number,
                    verb,
                    "" if event.key_value.value is None else writer_of(event.key_value.value),
                    decode(key_value, revision.number),
                    None,
                    None,
                )
    return revisions


def row(written: ObjectRevision, earlier: ObjectRevision | None, is_kept: bool) -> RevisionEntry:
    """Return one revision as a row."""
    old = {} if earlier is None or earlier.verb == "deleted" else earlier.document
    changed_fields = [] if written.verb == "deleted" else list(differences(old, written.document))
    # Nearly every write changes managedFields, so they are shown only if nothing else has changed.
    changed_fields = [
        field for field in changed_fields if not field[0].startswith("metadata.managedFields")
    ] or changed_fields
    return {
        "revision": written.revision,
        "verb": written.verb,
        "by": written.by,
        "at": written.at,
        "change": written.change,
        "kept": is_kept,
        "whole": earlier is None and written.verb != "created",
        "fields": [
            (path, format_value(old_value), format_value(new_value))
            for path, old_value, new_value in changed_fields[:FIELDS_MAX]
        ],
        "more": max(len(changed_fields) - FIELDS_MAX, 0),
    }


def format_value(value: Any) -> str | None:
    """Format a value in one line; None if it does not exist."""
    if value is None:
        return None
    text = value if isinstance(value, str) else orjson.dumps(value, default=list).decode()
    return text if len(text) <= LETTERS_MAX else f"{text[:LETTERS_MAX]}…"
