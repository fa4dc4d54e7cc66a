"""The pods of workloads: creation from a template, selectors, adoption and release.

Source: pkg/controller/controller_ref_manager.go, v1.34.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from ..api.document import Document
from ..api.pod_state import is_active
from ..api.resource import Resource, owner_reference
from ..api.resources import BY_PLURAL
from ..api.selectors import document_selects, has_labels
from ..client.informer import Event
from .controller import Cache, controller_of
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


def adopt_pods(
    owner: Document, view: Resource, cache: Cache, may_adopt: Callable[[Document], bool] = is_active
) -> Iterator[Step]:
    """Adopt matching pods that have no controller."""
    for key, pod in cache.group("pods", "orphans", view.namespace or "").items():
        if is_active(pod) and is_selected(owner, pod) and may_adopt(pod):
            references = [*(pod["metadata"].get("ownerReferences") or ()), owner_reference(view)]
            yield Why(f"{key} has no controller and matches {view.name}, which adopts it")
            yield Patch(
                "pods", key, {"metadata": {"uid": pod["metadata"]["uid"], "ownerReferences": references}}
            )


def release_pods(owner: Document, view: Resource, cache: Cache) -> Iterator[Step]:
    """Release own pods that no longer match."""
    for key, pod in cache.group("pods", "owners", view.uid).items():
        if "deletionTimestamp" not in pod["metadata"] and not is_selected(owner, pod):
            references = [each for each in pod["metadata"]["ownerReferences"] if each["uid"] != view.uid]
            yield Why(f"{key} no longer matches {view.name}, which releases it")
            yield Patch(
                "pods",
                key,
                {"metadata": {"uid": pod["metadata"]["uid"], "ownerReferences": references or None}},
            )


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
