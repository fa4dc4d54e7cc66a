"""What workloads own: the creation of pods from a template, selectors, adoption and release.

Source: pkg/controller/controller_ref_manager.go, v1.34.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from ..api.document import Document, key_of
from ..api.resource import Resource, owner_reference
from ..api.resources import BY_PLURAL
from ..api.selectors import document_selects, has_labels
from ..client.informer import Event
from .controller import Cache, controller_of, controller_uid
from .plan import Create, Delete, Patch, Step, Why, WriteEvent


def is_selected(owner: Document, document: Document) -> bool:
    """Return whether the selector of a workload matches the object."""
    selector, labels = owner["spec"].get("selector"), document["metadata"].get("labels")
    if owner.get("kind") == "ReplicationController":
        return bool(selector) and has_labels(labels, selector)
    return document_selects(selector, labels)


def new_pod(owner: Resource, template: Document, spec: Document | None = None, **metadata: Any) -> Document:
    """Return a new pod of a workload. `spec` and `metadata` replace fields of the template."""
    inherited = template.get("metadata") or {}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            **{
                field: inherited[field]
                for field in ("labels", "annotations", "finalizers")
                if field in inherited
            },
            "generateName": f"{owner.name}-",
            "namespace": owner.namespace,
            "ownerReferences": [owner_reference(owner)],
            **metadata,
        },
        "spec": template["spec"] if spec is None else spec,
    }


class OwnerOf:
    """Returns the key of the workload of one kind that owns or owned a changed object, or else the keys of
    those that could adopt it."""

    __slots__ = ("resource", "kind")

    def __init__(self, resource: str) -> None:
        self.resource = resource
        self.kind = BY_PLURAL[resource].kind

    def __call__(self, event: Event, cache: Cache) -> Iterable[str]:
        keys: dict[str, bool] = {}
        for document in (event.old, event.new):
            known = controller_of(document, self.kind) if document is not None else None
            if known is not None:
                keys[known] = True
            elif document is not None and document is event.new:
                owners = cache.group(self.resource, "namespace", document["metadata"]["namespace"])
                keys |= {key: True for key, owner in owners.items() if is_selected(owner, document)}
        return keys


def controlled(resource: str, uid: str, cache: Cache) -> list[Document]:
    """Return the objects whose controller has this uid. Other owners do not manage an object."""
    return [each for each in cache.group(resource, "owners", uid).values() if uid in controller_uid(each)]


def is_anything(document: Document) -> bool:
    return True


def claims(
    resource: str,
    owner: Resource,
    cache: Cache,
    is_member: Callable[[Document], bool] = is_anything,
    finalizer: str = "",
) -> list[Step]:
    """Return the steps that adopt matching objects and release those that no longer match.

    If there are any, a controller does nothing else, because all its decisions depend on what it owns.
    `is_member`: a condition besides the selector. `finalizer`: is added and removed with the ownership.
    """
    return [
        *adoptions(resource, owner, cache, is_member, finalizer),
        *releases(resource, owner, controlled(resource, owner.uid, cache), is_member, finalizer),
    ]


def adoptions(
    resource: str, owner: Resource, cache: Cache, is_member: Callable[[Document], bool], finalizer: str = ""
) -> Iterator[Step]:
    """Adopt matching objects that have no controller."""
    if owner.is_being_deleted:
        return
    for key, orphan in cache.group(resource, "orphans", owner.namespace or "").items():
        is_deleted = "deletionTimestamp" in orphan["metadata"]
        if not is_deleted and is_selected(owner.document, orphan) and is_member(orphan):
            yield Why(f"{key} has no controller and matches {owner.name}, which adopts it")
            yield ownership_patch(resource, orphan, owner, True, finalizer)


def releases(
    resource: str,
    owner: Resource,
    owned: Iterable[Document],
    is_member: Callable[[Document], bool] = is_anything,
    finalizer: str = "",
) -> Iterator[Step]:
    """Release those of the `owned` objects that no longer match."""
    if owner.is_being_deleted:
        return
    for document in owned:
        if not (is_selected(owner.document, document) and is_member(document)):
            yield Why(f"{key_of(document)} no longer matches {owner.name}, which releases it")
            yield ownership_patch(resource, document, owner, False, finalizer)


def ownership_patch(
    resource: str, document: Document, owner: Resource, is_owned: bool, finalizer: str
) -> Patch:
    """Return the step that makes `owner` the controller of an object, or removes it as an owner."""
    metadata = document["metadata"]
    references = [each for each in metadata.get("ownerReferences") or () if each["uid"] != owner.uid]
    finalizers = [each for each in metadata.get("finalizers") or () if each != finalizer]
    if is_owned:
        references.append(owner_reference(owner))
        finalizers.append(finalizer)
    changes = {"uid": metadata["uid"], "ownerReferences": references or None}
    if finalizer:
        changes["finalizers"] = finalizers or None
    return Patch(resource, key_of(document), {"metadata": changes})


def owner_of_step(resource: str, step: Step, cache: Cache) -> Document | None:
    """Return the workload of this kind whose pod a step creates or deletes."""
    if isinstance(step, Create | Delete) and step.resource == "pods":
        return cache.find(resource, controller_of(step.document, BY_PLURAL[resource].kind) or "")
    return None


def pod_event(resource: str, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
    """Return the event after a workload's controller created or deleted a pod."""
    owner = owner_of_step(resource, step, cache)
    if owner is None or not isinstance(step, Create | Delete):
        return None
    verb, name = ("Created", document) if isinstance(step, Create) else ("Deleted", step.document)
    reason = "SuccessfulCreate" if isinstance(step, Create) else "SuccessfulDelete"
    return WriteEvent(owner, "Normal", reason, f"{verb} pod: {name['metadata']['name']}")


def refused_pod_event(resource: str, step: Step, message: str, cache: Cache) -> WriteEvent | None:
    """Return the event after the API server refused to create or delete a pod."""
    owner = owner_of_step(resource, step, cache)
    if owner is None:
        return None
    verb = "Create" if isinstance(step, Create) else "Delete"
    return WriteEvent(owner, "Warning", f"Failed{verb}", f"Error {verb[:-1].lower()}ing: {message}")
