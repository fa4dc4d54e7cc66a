"""The watch cache: a copy of all objects in etcd, their recent history, and the watchers.

It only keeps data; `server.py` sends the messages. A watch gets its events in the order of revisions, each
once. Documents are shared by all.
Source: apiserver `pkg/storage/cacher` (cacher.go, watch_cache.go).
Simplified: the history of a kind grows to HISTORY_MAX events at most instead of 102,400, and one watch of
etcd serves all kinds.
"""

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from ..api.document import Document, key_of
from ..api.errors import Expired
from ..api.resource import Resource
from ..api.resources import BY_PLURAL, Pod
from ..api.selectors import FieldSelector, Selector, selects, selects_fields
from ..kernel.clock import Instant, seconds
from ..kernel.cost import charge
from ..kernel.journal import Causes, merge
from ..kernel.structs import struct
from .binding_index import BINDINGS, BindingIndex
from .change_descriptions import is_routine
from .shared_objects import is_original

HISTORY_MIN = 100  # events of a kind: defaultLowerBoundCapacity
EVENT_FRESH = seconds(75)  # the history grows to keep younger events: DefaultEventFreshDuration
HISTORY_MAX = 256
NEVER = 2**63  # a revision that no store reaches
DEFINITIONS = "customresourcedefinitions"
NODE_NAME = "spec.nodeName"
NOTHING: Mapping[str, Any] = MappingProxyType({})

ADDED, MODIFIED, DELETED, BOOKMARK = "ADDED", "MODIFIED", "DELETED", "BOOKMARK"


@struct
class Cached:
    """An object and the change that stored it. `value`: the object as etcd has it, if that is known."""

    document: Document
    because: Causes
    value: Document | None = None


@struct
class CachedEvent:
    """A change of one object, kept for later watchers. For a deletion, `document` is the last state with the
    new revision."""

    revision: int
    type: str
    document: Document
    old: Document | None
    because: Causes
    at: Instant


class Selection(NamedTuple):
    """The filter of a list or watch. `namespace` None means all namespaces."""

    namespace: str | None = None
    labels: Selector = ()
    fields: FieldSelector = ()

    def takes(self, document: Document) -> bool:
        """Whether the object matches."""
        metadata = document["metadata"]
        if self.namespace is not None and metadata.get("namespace") != self.namespace:
            return False
        if self.labels and not selects(self.labels, metadata.get("labels")):
            return False
        return not self.fields or selects_fields(self.fields, document)

    @property
    def takes_all(self) -> bool:
        """Whether every object matches."""
        return self.namespace is None and not self.labels and not self.fields


class Watcher:
    """A client's watch."""

    __slots__ = (
        "client",
        "id",
        "kind",
        "selection",
        "takes_all",
        "node",
        "since",
        "bookmarks",
        "until",
        "options",
    )

    def __init__(
        self,
        client: str,
        id: int,
        kind: type[Resource],
        selection: Selection,
        since: int,
        bookmarks: bool,
        until: Instant,
        options: dict[str, Any],
    ) -> None:
        self.client = client
        self.id = id
        self.kind = kind
        self.selection = selection
        self.takes_all = selection.takes_all
        # the node whose pods it watches, if it is a kubelet's
        self.node = next(
            (value for path, value, equal in selection.fields if equal and path == NODE_NAME), ""
        )
        self.since = since  # it has received everything up to this revision
        self.bookmarks = bookmarks
        self.until = until
        self.options = options  # of the request; they say in which form it gets its events

    def event_for(self, cached_event: CachedEvent) -> tuple[str, Document, Causes] | None:
        """The event for this watcher, or None. Its selection can turn a change into ADDED or DELETED."""
        if cached_event.revision <= self.since:
            return None
        type_, document, old, because = (
            cached_event.type,
            cached_event.document,
            cached_event.old,
            cached_event.because,
        )
        if self.takes_all:
            return type_, document, because
        takes = self.selection.takes
        is_in = type_ != DELETED and takes(document)
        was_in = old is not None and takes(old)
        if is_in:
            return (MODIFIED if was_in else ADDED), document, because
        if not was_in:
            return None
        assert old is not None, "what was selected was there"
        if type_ != DELETED:
            metadata = {**old["metadata"], "resourceVersion": document["metadata"]["resourceVersion"]}
            return DELETED, {**old, "metadata": metadata}, because
        return DELETED, document, because


class FirstWatcher(Watcher):
    """Sends the first object of its kind to the client of another watch, and nothing after it."""

    __slots__ = ()

    def event_for(self, cached_event: CachedEvent) -> tuple[str, Document, Causes] | None:
        event = super().event_for(cached_event)
        if event is not None:
            self.since = NEVER
        return event


class WatchCache:
    """All objects, the recent history of each kind, and the watchers."""

    __slots__ = (
        "revision",
        "objects",
        "watchers",
        "history",
        "filled_at",
        "horizon",
        "is_filled",
        "bindings",
        "originals",
    )

    def __init__(self) -> None:
        self.revision = 0  # the cache is complete up to this revision
        # Each by the plural of a kind. Most kinds have neither objects nor watchers, and so no entry.
        self.objects: dict[str, dict[str, Cached]] = {}
        self.watchers: dict[str, dict[tuple[str, int], Watcher]] = {}
        self.history: dict[str, list[CachedEvent]] = {}
        self.filled_at = 0  # the revision at which the history begins
        self.horizon: dict[str, int] = {}  # first revision, for kinds whose history begins later
        self.is_filled = False
        self.bindings = BindingIndex()
        self.originals = 0  # the number of objects for which `is_original` holds

    # Objects

    def of_kind(self, plural: str) -> Mapping[str, Cached]:
        """The objects of a kind by their keys."""
        return self.objects.get(plural, NOTHING)

    def find(self, plural: str, key: str) -> Document | None:
        """The object of that key, or None."""
        cached = self.objects.get(plural, NOTHING).get(key)
        return None if cached is None else cached.document

    def all(self, plural: str) -> list[Document]:
        """All objects of a kind."""
        return [cached.document for cached in self.of_kind(plural).values()]

    def causes_of(self, plural: str, key: str, version: str) -> Causes:
        """The causes of this version of the object, if they are known."""
        cached = self.of_kind(plural).get(key)
        return (
            cached.because
            if cached is not None and cached.document["metadata"]["resourceVersion"] == version
            else ()
        )

    def removals(self, plural: str) -> dict[str, Causes]:
        """Key → the causes of the object's deletion, as far as the history goes back. For clients that missed
        it and list again."""
        return {
            key_of(cached_event.document): cached_event.because
            for cached_event in self.history.get(plural, ())
            if cached_event.type == DELETED
        }

    def selected(self, plural: str, selection: Selection) -> list[tuple[str, Cached]]:
        """The matching objects with their keys, in key order. Raises TooExpensive."""
        objects = self.of_kind(plural)
        charge(len(objects))
        if selection.takes_all:
            return [(key, objects[key]) for key in sorted(objects)]
        takes = selection.takes
        return [(key, objects[key]) for key in sorted(objects) if takes(objects[key].document)]

    def count(self) -> int:
        """The number of objects."""
        return sum(map(len, self.objects.values()))

    # Updates from etcd

    def fill(self, revision: int, objects: list[tuple[str, str, Document, Causes]]) -> None:
        """Replace the content by all objects as of `revision`, each with the plural of its kind and its key.
        The history starts there."""
        self.revision = revision
        self.objects, self.history, self.horizon, self.filled_at = {}, {}, {}, revision
        self.bindings, self.originals = BindingIndex(), 0
        for plural, key, document, because in objects:
            self.originals += is_original(document)
            if plural in BINDINGS:
                self.bindings.replace(key, None, document)
            self.objects.setdefault(plural, {})[key] = Cached(document, because)
        self.is_filled = True

    def stored(
        self,
        plural: str,
        key: str,
        revision: int,
        document: Document,
        because: Causes,
        value: Document,
        now: Instant,
    ) -> CachedEvent:
        """Add an object that was created or changed."""
        if plural == DEFINITIONS:
            self.horizon.setdefault(key, self.revision)
        if plural not in self.objects:
            self.objects[plural] = {}
        objects = self.objects[plural]
        was = objects.get(key)
        old = None if was is None else was.document
        if was is not None and plural == "nodes" and is_routine("nodes", old, document):
            # A heartbeat has no news, so also keep the causes of the last change that had some.
            because = merge(because, was.because[1:] or was.because)
        objects[key] = Cached(document, because, value)
        self.replaced(plural, key, old, document)
        return self.remember(
            plural, CachedEvent(revision, ADDED if old is None else MODIFIED, document, old, because, now)
        )

    def removed(
        self, plural: str, key: str, revision: int, document: Document, because: Causes, now: Instant
    ) -> CachedEvent:
        """Remove a deleted object. `document` is its last state, at the revision of the deletion."""
        was = self.objects.get(plural, {}).pop(key, None)
        if plural == DEFINITIONS:
            self.history.pop(key, None)
            self.horizon.pop(key, None)
            if not self.objects.get(key):  # objects that stay in etcd return when the kind is defined again
                self.objects.pop(key, None)
        old = document if was is None else was.document
        self.replaced(plural, key, None if was is None else old, None)
        return self.remember(plural, CachedEvent(revision, DELETED, document, old, because, now))

    def replaced(self, plural: str, key: str, old: Document | None, new: Document | None) -> None:
        """Update what is derived from the objects."""
        if old is not None and is_original(old):
            self.originals -= 1
        if plural in BINDINGS:
            self.bindings.replace(key, old, new)

    def remember(self, plural: str, cached_event: CachedEvent) -> CachedEvent:
        """Add a change to the history, for later watchers."""
        self.revision = cached_event.revision
        history = self.history.setdefault(plural, [])
        history.append(cached_event)
        while len(history) > (HISTORY_MAX if cached_event.at - history[0].at < EVENT_FRESH else HISTORY_MIN):
            self.horizon[plural] = history.pop(0).revision
        return cached_event

    # Watchers

    def missed(self, plural: str, since: int) -> list[CachedEvent]:
        """The changes of a kind after the revision `since`. Raises Expired when they are no longer kept."""
        horizon = self.horizon.get(plural, self.filled_at)
        if since < horizon:
            raise Expired(f"too old resource version: {since} ({horizon})")
        return [
            cached_event for cached_event in self.history.get(plural, ()) if cached_event.revision > since
        ]

    def watch(self, watcher: Watcher) -> None:
        """Add a watcher."""
        self.watchers.setdefault(watcher.kind.plural, {})[watcher.client, watcher.id] = watcher

    def end_watch(self, client: str, id: int) -> bool:
        """Remove a watch. Returns whether it existed."""
        return any(watchers.pop((client, id), None) is not None for watchers in self.watchers.values())

    def forget(self, client: str) -> None:
        """Remove the watches of a client that is gone."""
        for watchers in self.watchers.values():
            for place in [place for place in watchers if place[0] == client]:
                del watchers[place]

    def all_watchers(self) -> list[Watcher]:
        """All watchers, by kind, oldest first."""
        kinds = dict.fromkeys((*BY_PLURAL, *self.watchers))
        return [watcher for plural in kinds for watcher in self.watchers_of(plural)]

    def watchers_of(self, plural: str) -> Iterable[Watcher]:
        """The watchers of a kind, oldest first."""
        return self.watchers.get(plural, {}).values()

    def concerned(self, plural: str, cached_event: CachedEvent) -> Iterable[Watcher]:
        """The watchers that a change may concern, oldest first. Skips the kubelets of other nodes without
        checking their selectors (upstream: indexedWatchers)."""
        if plural != "pods":
            return self.watchers_of(plural)
        nodes = ("", Pod.node_name.of(cached_event.document), Pod.node_name.of(cached_event.old or {}))
        return [watcher for watcher in self.watchers_of(plural) if watcher.node in nodes]
