"""Deletes objects whose owners are gone, and carries out foreground and orphaning deletions.

An object is deleted when all its owners are gone. If some owners still exist, only the references to the
missing ones are removed.

The dependency graph consists of the informer caches of the controller manager. An owner of an unknown kind is
assumed to exist, as upstream, which keeps trying to find it.

Source: pkg/controller/garbagecollector/garbagecollector.go, graph_builder.go, v1.34.
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document, get
from ..api.resources import BY_KIND, BY_PLURAL
from ..client.informer import Event
from ..kernel.clock import seconds
from ..kernel.cost import charge
from .controller import DEFINITIONS, Cache, Controller, Watch
from .facts import counted_in_words
from .plan import Delete, InParallel, Patch, Requeue, Step, VerifyGone, Why, WriteEvent

# the built-in resources in the graph; upstream ignores events, too
COLLECTED = tuple(
    plural
    for plural, kind in BY_PLURAL.items()
    if {"watch", "delete"} <= {*kind.verbs} and plural != "events"
)
FOREGROUND = "foregroundDeletion"
ORPHAN = "orphan"
WATCHED_FIELDS = ("deletionTimestamp", "finalizers", "ownerReferences")
# A new leader starts some informers only after its first lists. It waits this long for them, because it
# does not know all dependents before.
SETTLING = seconds(2)


class AffectedKeys:
    """Returns the keys (`resource key`) that are affected by a change of one kind."""

    __slots__ = ("resource",)

    def __init__(self, resource: str) -> None:
        self.resource = resource

    def __call__(self, event: Event, cache: Cache) -> Iterable[str]:
        old, new = event.old, event.new
        if new is None:
            assert old is not None, "an event has at least one version"
            return [*dependents(old, cache), *waiting_owners(old, cache)]
        metadata = new["metadata"]
        references = metadata.get("ownerReferences")
        is_deleted = "deletionTimestamp" in metadata
        before = {} if old is None else old["metadata"]
        if before and all(before.get(name) == metadata.get(name) for name in WATCHED_FIELDS):
            return ()
        for reference in references or ():
            if (place := owner_key(reference, new, cache)) is not None:
                cache.require(place[0])
        states = [owner_state(reference, new, cache) for reference in references or ()]
        is_concerned = is_deleted or any(state != "lives" for state in states) or bool(namespaced_owners(new))
        keys = [f"{self.resource} {event.key}"] if is_concerned else []
        if is_deleted or (before and before.get("ownerReferences") != references):
            keys.extend(waiting_owners(old or new, cache))
        if old is None and self.resource == DEFINITIONS:
            keys.extend(owned_by_kind(new["spec"]["names"]["kind"], cache))
        return keys


def owner_key(reference: Document, document: Document, cache: Cache) -> tuple[str, str] | None:
    """Return resource and key of an owner, or None if it is not in the graph. An object without a namespace
    cannot have an owner in one, and is never collected for that."""
    kind = BY_KIND.get(reference["kind"])
    namespace, name = document["metadata"].get("namespace"), reference["name"]
    if kind is not None and kind.group() == reference.get("apiVersion", kind.api_version).rpartition("/")[0]:
        if kind.plural not in COLLECTED or (kind.namespaced and not namespace):
            return None
        return kind.plural, f"{namespace}/{name}" if kind.namespaced else name
    charge(1 + len(cache.all(DEFINITIONS)) // 2)
    for resource in defined(cache):
        spec = cache.all(DEFINITIONS)[resource]["spec"]
        known = (spec["group"], spec["names"]["kind"])
        if known == (reference["apiVersion"].partition("/")[0], reference["kind"]):
            if spec["scope"] != "Namespaced":
                return resource, name
            return (resource, f"{namespace}/{name}") if namespace else None
    return None


def owner_state(reference: Document, document: Document, cache: Cache) -> str:
    """Return whether an owner `lives`, `waits` for its dependents to be deleted, or is `gone`, according
    to the cache."""
    place = owner_key(reference, document, cache)
    if place is None:
        return "lives"
    owner = cache.find(*place)
    if owner is None or owner["metadata"]["uid"] != reference["uid"]:
        return "gone"
    finalizers = owner["metadata"].get("finalizers") or ()
    return "waits" if "deletionTimestamp" in owner["metadata"] and FOREGROUND in finalizers else "lives"


def namespaced_owners(document: Document) -> list[Document]:
    """Return the references of an object without a namespace to kinds that have one."""
    metadata = document["metadata"]
    references = () if "namespace" in metadata else metadata.get("ownerReferences") or ()
    return [each for each in references if getattr(BY_KIND.get(each["kind"]), "namespaced", False)]


def is_elsewhere(resource: str, uid: str, cache: Cache) -> bool:
    """Return whether an owner that is missing from the namespace of its dependent exists in another."""
    objects = cache.all(resource) if resource in cache.informers else {}
    charge(len(objects) // 10)
    return any(each["metadata"]["uid"] == uid for each in objects.values())


def invalid_namespace_event(document: Document, reference: Document) -> WriteEvent:
    namespace = document["metadata"].get("namespace", "")
    owner = (
        f"{reference['apiVersion']}/{reference['kind']}, namespace: {namespace}, name: {reference['name']}, "
        f"uid: {reference['uid']}"
    )
    message = f'ownerRef [{owner}] does not exist in namespace "{namespace}"'
    return WriteEvent(document, "Warning", "OwnerRefInvalidNamespace", message)


def defined(cache: Cache) -> list[str]:
    """Return the resources that the users of the cluster defined."""
    return [resource for resource in cache.all(DEFINITIONS) if resource in cache.informers]


def dependents(owner: Document, cache: Cache) -> Iterator[str]:
    """Yield the keys of all objects that have `owner` as an owner."""
    for resource in cache.informers:
        for key in cache.group(resource, "owners", owner["metadata"]["uid"]):
            yield f"{resource} {key}"


def owned_by_kind(kind: str, cache: Cache) -> Iterator[str]:
    """Yield the keys of all objects with an owner of this kind. While the kind was unknown, their owners were
    assumed to exist."""
    for resource in cache.informers:
        for key, document in cache.all(resource).items():
            references = document["metadata"].get("ownerReferences") or ()
            charge(1 + len(references) // 10)
            if any(each["kind"] == kind for each in references):
                yield f"{resource} {key}"


def waiting_owners(document: Document, cache: Cache) -> Iterator[str]:
    """Yield the keys of the owners that wait for `document` to be deleted."""
    for reference in document["metadata"].get("ownerReferences") or ():
        if owner_state(reference, document, cache) == "waits":
            place = owner_key(reference, document, cache)
            assert place is not None, "an owner that waits is in the graph"
            yield f"{place[0]} {place[1]}"


def without_finalizer(document: Document, finalizer: str) -> Document:
    """Return the patch that removes a finalizer."""
    left = [each for each in document["metadata"].get("finalizers") or () if each != finalizer]
    return {"metadata": {"uid": document["metadata"]["uid"], "finalizers": left or None}}


class GarbageCollector(Controller):
    """The keys have the form `resource key`."""

    name = "garbage-collector"
    source = "garbage-collector-controller"
    workers = 20

    def watch_of(self, resource: str) -> Watch:
        return Watch(resource, AffectedKeys(resource))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        resource, _, object_key = key.partition(" ")
        document = cache.find(resource, object_key)
        if document is None:
            return
        if "deletionTimestamp" in document["metadata"]:
            finalizers = document["metadata"].get("finalizers") or ()
            unsettled = cache.since + SETTLING - cache.monotonic
            if unsettled > 0 and (ORPHAN in finalizers or FOREGROUND in finalizers):
                yield Requeue(unsettled, keeps_causes=True)
            elif ORPHAN in finalizers:
                yield from self.orphan_dependents(resource, object_key, document, cache)
            elif FOREGROUND in finalizers:
                yield from self.delete_dependents(resource, object_key, document, cache)
            return
        yield from self.collect(resource, object_key, document, cache)

    def orphan_dependents(self, resource: str, key: str, owner: Document, cache: Cache) -> Iterator[Step]:
        """Remove the owner from the references of its dependents, then remove its finalizer."""
        uid = owner["metadata"]["uid"]
        patches = []
        for dependent in dependents(owner, cache):
            kind, _, dependent_key = dependent.partition(" ")
            found = cache.find(kind, dependent_key)
            assert found is not None, "an index holds only what the cache holds"
            patches.append(Patch(kind, dependent_key, without_owners(found, (uid,))))
        if patches:
            yield Why(
                f"{key} is deleted and leaves what it owns: "
                f"{counted_in_words(len(patches), 'object')} without an owner"
            )
            yield InParallel(tuple(patches))
        else:
            yield Why(f"{key} has no dependents, so it can be deleted")
        yield Patch(resource, key, without_finalizer(owner, ORPHAN))

    def delete_dependents(self, resource: str, key: str, owner: Document, cache: Cache) -> Iterator[Step]:
        """Delete the dependents, or detach those that have another owner. Remove the owner's finalizer when
        none is left that blocks its deletion."""
        uid = owner["metadata"]["uid"]
        steps: list[Delete | Patch] = []
        is_blocked = False
        for dependent in dependents(owner, cache):
            kind, _, dependent_key = dependent.partition(" ")
            found = cache.find(kind, dependent_key)
            assert found is not None, "an index holds only what the cache holds"
            references = found["metadata"]["ownerReferences"]
            is_blocked |= any(each["uid"] == uid and each.get("blockOwnerDeletion") for each in references)
            if "deletionTimestamp" in found["metadata"]:
                continue
            if any(owner_state(each, found, cache) == "lives" for each in references):
                steps.append(Patch(kind, dependent_key, without_owners(found, (uid,))))
            else:
                steps.append(Delete(kind, found, deletion_options(found, True, cache)))
        if steps:
            yield Why(
                f"{key} waits until its dependents are deleted: {counted_in_words(len(steps), 'object')}"
            )
            yield InParallel(tuple(steps))
        if not is_blocked:
            yield Why(f"All dependents of {key} are gone, so it can be deleted")
            yield Patch(resource, key, without_finalizer(owner, FOREGROUND))

    def collect(self, resource: str, key: str, document: Document, cache: Cache) -> Iterator[Step]:
        """Delete an object without owners, or remove references to owners that are gone."""
        references = document["metadata"].get("ownerReferences") or ()
        states = [owner_state(reference, document, cache) for reference in references]
        for reference in namespaced_owners(document):
            yield invalid_namespace_event(document, reference)
        if all(state == "lives" for state in states):
            return
        for reference, state in zip(references, states, strict=True):
            if state == "gone":
                place = owner_key(reference, document, cache)
                assert place is not None, "only owners in the graph can be gone"
                yield VerifyGone(*place, reference["uid"])
                if is_elsewhere(place[0], reference["uid"], cache):
                    yield invalid_namespace_event(document, reference)
        if "lives" in states:
            lost = tuple(
                reference["uid"]
                for reference, state in zip(references, states, strict=True)
                if state != "lives"
            )
            yield Why(f"Some owners of {key} are gone, so the references to them are removed")
            yield Patch(resource, key, without_owners(document, lost))
            return
        kind = BY_PLURAL[resource].kind if resource in BY_PLURAL else resource
        yield Why(f"The owner of {kind} {key} is gone, so the garbage collector deletes it")
        yield Delete(resource, document, deletion_options(document, "waits" in states, cache))


def without_owners(document: Document, uids: tuple[str, ...]) -> Document:
    """Return the patch that removes owner references."""
    left = [each for each in get(document, "metadata.ownerReferences", ()) if each["uid"] not in uids]
    return {"metadata": {"uid": document["metadata"]["uid"], "ownerReferences": left or None}}


def deletion_options(document: Document, is_awaited: bool, cache: Cache) -> dict[str, str]:
    """Return the policy for a dependent. Its own finalizers can ask for one.

    If an owner waits for it, its dependents are deleted in the foreground, so that the last in the chain goes
    first. But if one of them already waits for its own dependents, the chain may be a cycle that never ends.
    """
    if is_awaited and (keys := list(dependents(document, cache))):
        owned = [cache.find(*dependent.split(" ", 1)) or {} for dependent in keys]
        may_be_cycle = any(FOREGROUND in get(each, "metadata.finalizers", ()) for each in owned)
        return {"propagationPolicy": "Background" if may_be_cycle else "Foreground"}
    finalizers = get(document, "metadata.finalizers", ())
    policy = "Orphan" if ORPHAN in finalizers else "Foreground" if FOREGROUND in finalizers else "Background"
    return {"propagationPolicy": policy}
