"""The base class of the controllers, and the cache that they read.

`reconcile` handles one key. It compares the desired and the actual state in the cache, never the event that
triggered it, and yields steps (see `plan`). It neither sends requests nor waits. State that a controller
needs between two calls is held in a dataclass and is lost with the process.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple, Protocol

from ..api.document import Document
from ..api.times import timestamp
from ..api.volumes import claim_names
from ..client.cache import Index
from ..client.client import Client
from ..client.informer import Event, Informer
from ..kernel.clock import Duration, Instant
from ..kernel.impairments import SILENCING
from ..kernel.journal import Causes, merge
from ..kernel.world import World
from .plan import Read, Step, Update, WriteEvent

Labels = tuple[tuple[str, str], ...]  # of a pod, as a key

DEFINITIONS = "customresourcedefinitions"
# namespaced resources that can have owners, besides pods and Leases
OWNED_RESOURCES = (
    "services",
    "endpointslices",
    "deployments",
    "replicasets",
    "daemonsets",
    "statefulsets",
    "controllerrevisions",
    "persistentvolumeclaims",
    "jobs",
    "cronjobs",
    "horizontalpodautoscalers",
    "replicationcontrollers",
)


class Manager(Protocol):
    """What the caches need of the controller manager."""

    world: World
    client: Client

    @property
    def now(self) -> Instant: ...
    @property
    def clock(self) -> Instant: ...
    def silence_causes(self, seen: int, of: str) -> Causes: ...
    def watch_kind(self, resource: str, /) -> None: ...


class Cache:
    """Read access to the caches of the shared informers."""

    __slots__ = ("informers", "component", "since")

    def __init__(self, component: Manager, informers: dict[str, Informer]) -> None:
        self.component = component
        self.informers = informers
        self.since: Instant = component.now  # when the first informers started

    @property
    def now(self) -> Instant:
        """The current time, by the clock of the controller manager's machine."""
        return self.component.clock

    @property
    def monotonic(self) -> Instant:
        """The time for durations that a controller measures in its memory. It never jumps."""
        return self.component.now

    def silence_causes(self, seen: int, of: str) -> Causes:
        """Return the causes of a decision based on a node's silence; see Component.silence_causes. If nothing
        has happened to the node, its heartbeats were lost in the control plane."""
        world, client = self.component.world, self.component.client
        is_healthy = world.last_state_change(of) < seen and not (
            world.is_down(of) or world.is_down(f"{of}/kubelet") or world.machine(of).impaired_by(*SILENCING)
        )
        if is_healthy and (path_causes := client.path_failure() or client.path_change(seen)):
            return merge((seen,), path_causes)
        return self.component.silence_causes(seen, of)

    def find(self, resource: str, key: str) -> Document | None:
        """Return the object, or None if the object or its kind does not exist."""
        informer = self.informers.get(resource)
        return None if informer is None else informer.cache.get(key)

    def require(self, resource: str) -> None:
        """Make sure that a built-in resource is watched. Controllers that follow it wait for its list."""
        self.component.watch_kind(resource)

    def all(self, resource: str) -> dict[str, Document]:
        """Return all objects of a kind by key, oldest entry first. Do not modify the result."""
        return self.informers[resource].cache

    def because(self, resource: str, key: str) -> Causes:
        """Return the causes of the newest known version of an object."""
        return self.informers[resource].because.get(key, ())

    def because_of_spec(self, resource: str, key: str) -> Causes:
        """Return the causes of the newest known version that changed the spec."""
        return self.informers[resource].because_of_spec.get(key, ())

    def group(self, resource: str, index: str, value: str) -> dict[str, Document]:
        """Return the objects that have `value` in an index (see INDICES), by key. Do not modify the
        result."""
        resource_index: Index = self.informers[resource].indices[index]
        return resource_index.get(value)

    def tally(self, owner: str) -> dict[Labels, list[int]]:
        """Return labels → [active pods, ready pods] for the controller with the uid `owner`; see PodTally."""
        pod_tally: Any = self.informers["pods"].indices["tally"]
        return pod_tally.get(owner)


def owner_uids(document: Document) -> Iterable[str]:
    """Return the uids of all owners."""
    return tuple(reference["uid"] for reference in document["metadata"].get("ownerReferences") or ())


def controller_uid(document: Document) -> Iterable[str]:
    """Return the uid of the owner that is the controller, if there is one."""
    for reference in document["metadata"].get("ownerReferences") or ():
        if reference.get("controller"):
            return (reference["uid"],)
    return ()


def controller_of(document: Document, kind: str) -> str | None:
    """Return the key of the controlling owner of this kind, or None."""
    for reference in document["metadata"].get("ownerReferences") or ():
        if reference.get("controller") and reference["kind"] == kind:
            return f"{document['metadata']['namespace']}/{reference['name']}"
    return None


def orphan_namespace(document: Document) -> Iterable[str]:
    """Return the namespace of an object that has no controller."""
    return () if controller_uid(document) else (document["metadata"].get("namespace", ""),)


def namespace_of(document: Document) -> Iterable[str]:
    return (document["metadata"].get("namespace", ""),)


def node_of(document: Document) -> Iterable[str]:
    """Return the node of a pod, if it has one."""
    name = document["spec"].get("nodeName")
    return (name,) if name else ()


def claims_of(document: Document) -> Iterable[str]:
    """Return the keys of the claims that a pod uses."""
    return [f"{document['metadata']['namespace']}/{name}" for name in claim_names(document)]


def service_of(document: Document) -> Iterable[str]:
    """Return the key of the Service to which an EndpointSlice belongs."""
    name = (document["metadata"].get("labels") or {}).get("kubernetes.io/service-name")
    return (f"{document['metadata']['namespace']}/{name}",) if name else ()


def transition_time(old: Document, status: str, now: Instant) -> str:
    """Return the lastTransitionTime of a condition that was `old` (or empty) and has `status` now."""
    previous_time: str | None = old.get("lastTransitionTime") if old.get("status") == status else None
    return previous_time or timestamp(now)


class Watch(NamedTuple):
    """Changes of `resource` enqueue the keys that `keys(event, cache)` returns. `keys` must be a
    module-level function or a picklable object. `delay`: for how long changes are collected first."""

    resource: str
    keys: Callable[[Event, Cache], Iterable[str]]
    delay: Duration = 0


def own_key(event: Event, cache: Cache) -> Iterable[str]:
    """Return the key of the changed object."""
    return (event.key,)


class Controller:
    """Base class of the controllers. Derived classes define `watches` and `reconcile`."""

    name: str
    workers = 5
    watches: tuple[Watch, ...] = ()
    source = "controller-manager"  # the source component of this controller's events
    tick: Duration = 0  # how often `due_keys` is called; 0 for never

    def watch_of(self, resource: str) -> Watch | None:
        """Return an additional watch for `resource`, or None. For controllers that follow every kind."""
        return None

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        """Yield the steps that bring `key` closer to its desired state."""
        raise NotImplementedError

    def due_keys(self, cache: Cache) -> Iterable[str]:
        """Return the keys to enqueue on a tick."""
        return ()

    def is_important(self, event: Event) -> bool:
        """Return whether the change can be a main cause of a decision. Other changes are listed after it."""
        return True

    def on_read(self, step: Read, items: list[Document]) -> None:
        """Called with the objects that a Read step asked for."""

    def on_success(self, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
        """Return an event to write after a step created, changed or deleted `document`, or None."""
        return None

    def on_kept(self, key: str, kept: list[tuple[str, Document]], cache: Cache) -> Update | None:
        """Return an update of a status after finalizers have kept objects that a plan deleted, or None.
        `kept`: pairs of resource and object."""
        return None

    def status_after_denial(self, planned: Update, step: Step, message: str, cache: Cache) -> Update:
        """Return the status to write in place of `planned`, which expected that `step` would succeed."""
        return planned

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | list[WriteEvent] | None:
        """Return the event or the events to write after the API server refused a step, or None."""
        return None


__all__ = [
    "Cache",
    "Controller",
    "Watch",
    "claims_of",
    "controller_of",
    "controller_uid",
    "own_key",
    "namespace_of",
    "node_of",
    "orphan_namespace",
    "owner_uids",
    "service_of",
    "transition_time",
]
