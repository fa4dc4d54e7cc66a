"""ControllerRevisions: the earlier templates of a DaemonSet or a StatefulSet, for `kubectl rollout undo`.

Source: pkg/controller/history/controller_history.go, pkg/controller/daemon/update.go, v1.34.

Simplified: a revision's hash is computed from the template's JSON, as for a ReplicaSet. Hash collisions are
not handled.
"""

from collections.abc import Iterator

from ..api.document import Document
from ..api.resource import Resource, owner_reference
from .controller import Cache
from .deployment import template_hash
from .facts import counted_in_words
from .ownership import is_selected
from .plan import Create, Delete, Patch, Step, Why

REVISION_HASH = "controller-revision-hash"


def revisions_of(owner: Resource, cache: Cache) -> list[Document]:
    """Return the revisions of a workload, oldest first."""
    found = cache.group("controllerrevisions", "owners", owner.uid).values()
    return sorted(found, key=lambda each: (each["revision"], each["metadata"]["name"]))


def adopt_revisions(owner: Resource, cache: Cache) -> Iterator[Step]:
    """Adopt matching revisions that have no controller. `--cascade=orphan` leaves them."""
    for key, revision in cache.group("controllerrevisions", "orphans", owner.namespace or "").items():
        metadata = revision["metadata"]
        if "deletionTimestamp" not in metadata and is_selected(owner.document, revision):
            references = [*(metadata.get("ownerReferences") or ()), owner_reference(owner)]
            changes = {"metadata": {"uid": metadata["uid"], "ownerReferences": references}}
            yield Why(f"{key} has no controller and matches {owner.name}, which adopts it")
            yield Patch("controllerrevisions", key, changes)


def name_of_revision(owner: Resource, template: Document) -> str:
    """Return the name of the revision that holds this template."""
    return f"{owner.name}-{template_hash(template, 0)}"


def keep_revision(owner: Resource, template: Document, hash_label: str, cache: Cache) -> Iterator[Step]:
    """Store the template as the newest revision. An old revision with this template gets a new number.

    `hash_label`: the label of a revision that holds the hash of the template.
    """
    name, known = name_of_revision(owner, template), revisions_of(owner, cache)
    number = max((each["revision"] for each in known), default=0) + 1
    current = next((each for each in known if each["metadata"]["name"] == name), None)
    if current is None:
        yield Why(f"{owner.kind} {owner.key} has a new template, which its controller keeps as {name}")
        yield Create(
            "controllerrevisions",
            {
                "apiVersion": "apps/v1",
                "kind": "ControllerRevision",
                "metadata": {
                    "name": name,
                    "namespace": owner.namespace,
                    "labels": {
                        **((template.get("metadata") or {}).get("labels") or {}),
                        hash_label: template_hash(template, 0),
                    },
                    **({"annotations": owner.annotations} if owner.annotations else {}),
                    "ownerReferences": [owner_reference(owner)],
                },
                "data": {"spec": {"template": {**template, "$patch": "replace"}}},
                "revision": number,
            },
        )
    elif current["revision"] != number - 1:
        yield Why(f"{owner.kind} {owner.key} goes back to {name}, which becomes revision {number}")
        yield Patch("controllerrevisions", f"{owner.namespace}/{name}", {"revision": number})


def delete_old_revisions(owner: Resource, used: dict[str, bool], limit: int, cache: Cache) -> Iterator[Step]:
    """Delete the oldest revisions beyond the history limit. `used`: hashes or names that pods still have."""
    old = [
        each
        for each in revisions_of(owner, cache)
        if each["metadata"]["name"] not in used
        and (each["metadata"].get("labels") or {}).get(REVISION_HASH) not in used
    ]
    for revision in old[: max(len(old) - limit, 0)]:
        kept = counted_in_words(limit, "old revision")
        yield Why(f"{owner.key} keeps {kept}, so {revision['metadata']['name']} is deleted")
        yield Delete("controllerrevisions", revision)
