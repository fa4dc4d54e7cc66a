"""ControllerRevisions: the earlier templates of a DaemonSet or a StatefulSet, for `kubectl rollout undo`.

Source: pkg/controller/history/controller_history.go, pkg/controller/daemon/update.go, v1.34.

Simplified: the hashes in the names of ControllerRevisions differ from those of a real cluster.
"""

from collections.abc import Iterator

from ..api.document import Document, get, without
from ..api.errors import StatusError
from ..api.resource import Resource, owner_reference
from ..api.schema import conformed
from ..api.sizes import charge_document, size_of
from ..kernel.cost import charge
from .controller import Cache
from .deployment import template_hash
from .facts import counted_in_words
from .ownership import controlled
from .plan import Create, Delete, Patch, Step, Why

REVISIONS = "controllerrevisions"
REVISION_HASH = "controller-revision-hash"


def revisions_of(owner: Resource, cache: Cache) -> list[Document]:
    """Return the revisions of a workload, oldest first."""
    found = controlled(REVISIONS, owner.uid, cache)
    return sorted(found, key=lambda each: (number_of(each), each["metadata"]["name"]))


def number_of(revision: Document) -> int:
    return revision.get("revision", 0)


def template_of(revision: Document) -> Document:
    """Return the template in a revision. Anybody can write one, and the API server does not check it."""
    template = get(revision, "data.spec.template")
    return without(template, "$patch") if isinstance(template, dict) else {}


def checked_template(revision: Document) -> Document | None:
    """Return the template in a revision, or None if no pod can be made from it."""
    try:
        charge_document(template := template_of(revision))
        checked = conformed("PodTemplate", {"template": template})[0].get("template", {})
    except StatusError:
        return None
    return checked if "spec" in checked else None


class NewestRevision:
    """The revision that holds the present template of a workload, or will hold it.

    If a revision of another template has its name, `collisions` grows, which changes the hash.
    """

    __slots__ = ("owner", "known", "stored", "collisions", "hash", "name")

    def __init__(self, owner: Resource, cache: Cache) -> None:
        self.owner = owner
        self.known = revisions_of(owner, cache)
        self.collisions: int = get(owner.document, "status.collisionCount", 0)
        template = owner.document["spec"]["template"]
        self.stored = next((each for each in reversed(self.known) if template_of(each) == template), None)
        self.name = self.stored["metadata"]["name"] if self.stored else ""
        while not self.name:
            name = f"{owner.name}-{template_hash(template, self.collisions)}"
            taken = cache.find(REVISIONS, f"{owner.namespace}/{name}")
            if taken is None or template_of(taken) == template:
                self.name, self.stored = name, taken
            else:
                charge(size_of(template).bytes // 5)  # for the next hash
                self.collisions += 1
        self.hash = self.name.rpartition("-")[2]

    def keep(self, hash_label: str) -> Iterator[Step]:
        """Store the revision. If it is an old one, it gets a new number.

        `hash_label`: the label of a revision that holds the hash of the template.
        """
        owner, name, template = self.owner, self.name, self.owner.document["spec"]["template"]
        number = max(map(number_of, self.known), default=0) + 1
        if self.stored is None:
            yield Why(f"{owner.kind} {owner.key} has a new template, which its controller keeps as {name}")
            yield Create(
                REVISIONS,
                {
                    "apiVersion": "apps/v1",
                    "kind": "ControllerRevision",
                    "metadata": {
                        "name": name,
                        "namespace": owner.namespace,
                        "labels": {**get(template, "metadata.labels", {}), hash_label: self.hash},
                        **({"annotations": owner.annotations} if owner.annotations else {}),
                        "ownerReferences": [owner_reference(owner)],
                    },
                    "data": {"spec": {"template": {**template, "$patch": "replace"}}},
                    "revision": number,
                },
            )
        elif self.stored in self.known and number_of(self.stored) != number - 1:
            yield Why(f"{owner.kind} {owner.key} goes back to {name}, which becomes revision {number}")
            yield Patch(REVISIONS, f"{owner.namespace}/{name}", {"revision": number})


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
        yield Delete(REVISIONS, revision)
