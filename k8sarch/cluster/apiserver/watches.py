"""Handles watch requests and sends their events.

Source: apiserver `pkg/endpoints/handlers/watch.go`, `pkg/storage/cacher/cache_watcher.go`.
Simplified: clients outside the cluster can have 256 watches on an API server.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from ..api.document import Document
from ..api.errors import Expired, TooManyRequests
from ..api.resource import Resource
from ..api.resources import BY_PLURAL
from ..kernel.clock import minutes, seconds
from ..kernel.component import Part
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget, charge, meter
from ..kernel.journal import Causes
from . import pages
from .limits import is_user_client
from .messages import Response, WatchEnded, WatchEvent, WatchEvents
from .operation import Operation
from .reads import request_version, selection_of
from .shared_objects import is_original
from .tables import check_form, event_in_form
from .watch_cache import ADDED, BOOKMARK, CachedEvent, FirstWatcher, Selection, Watcher

if TYPE_CHECKING:
    from .server import APIServer


BOOKMARK_PERIOD = minutes(1)
THEN_BOOKMARKS = "Then it tells its watchers how far it is, and ends the watches whose time is up."
WATCHES_MAX = 256  # of clients outside the cluster
WATCH_LIFE = minutes(30)  # --min-request-timeout; a watch lasts between one and two times as long


def linked_kinds(watcher: Watcher) -> tuple[str, ...]:
    """The kinds whose first linked object a watcher waits for; see Informer. External clients cannot use
    this option, because their options are always strings."""
    kinds = watcher.options.get("firstLinkedOf")
    return kinds if isinstance(kinds, tuple) else ()


def is_linked(document: Document) -> bool:
    """Whether an object has owners, or is being deleted and may wait for its dependents."""
    metadata = document["metadata"]
    return bool(metadata.get("ownerReferences")) or "deletionTimestamp" in metadata


class Watches(Part):
    """The watches of one API server."""

    __slots__ = ("server",)

    def __init__(self, server: APIServer) -> None:
        self.server = server

    def open_watch(self, operation: Operation) -> None:
        """Start a watch, from now on or from a version."""
        if not self.server.cache.is_filled:
            raise TooManyRequests("storage is (re)initializing")
        if is_user_client(operation.client):
            watchers = self.server.cache.all_watchers()
            if sum(is_user_client(each.client) for each in watchers) >= WATCHES_MAX:
                raise TooManyRequests()
        selection_of(operation.request, operation.kind)
        check_form(operation.request.options)
        version = request_version(operation.request)
        if version is None:
            self.server.reads.when_fresh(operation, self.watch_from_all)
        elif version == 0 or operation.request.options.get("sendInitialEvents"):
            self.server.reads.when_reached(operation, version, self.watch_from_all)
        else:
            missed = self.server.cache.missed(operation.kind.plural, version)
            watcher = self.watcher_of(operation, version)
            world = self.server.world
            hidden = (event for event in missed if event.at < world.hidden_until <= world.now)
            if is_user_client(operation.client) and any(map(watcher.event_for, hidden)):
                raise Expired(f"too old resource version: {version} ({world.first_revision})")
            self.begin_watch(operation, watcher, [watcher.event_for(cached_event) for cached_event in missed])

    def watch_from_all(self, operation: Operation) -> None:
        """Start a watch with the current objects as ADDED events."""
        kind = operation.kind
        watcher = self.watcher_of(operation, self.server.cache.revision)
        events: list[WatchEvent] = [
            (ADDED, cached.document, cached.because)
            for _, cached in self.server.cache.selected(kind.plural, watcher.selection)
        ]
        if operation.request.options.get("sendInitialEvents"):
            bookmark = self.bookmark(kind)
            bookmark["metadata"]["annotations"] = {"k8s.io/initial-events-end": "true"}
            events.append((BOOKMARK, bookmark, ()))
        self.begin_watch(operation, watcher, events)

    def watcher_of(self, operation: Operation, since: int) -> Watcher:
        """Create the watcher for a request."""
        request, kind = operation.request, operation.kind
        options = request.options
        life = seconds(pages.parse_number(options.get("timeoutSeconds") or 0))
        until = self.server.world.now + (life or WATCH_LIFE + self.server.rng.below(WATCH_LIFE))
        if life:
            self.server.after(life, self.end_watch, (operation.client, request.id), ())
        return Watcher(
            operation.client,
            request.id,
            kind,
            selection_of(request, kind),
            since,
            bool(options.get("allowWatchBookmarks")),
            until,
            options,
        )

    def begin_watch(
        self, operation: Operation, watcher: Watcher, events: Iterable[WatchEvent | None]
    ) -> None:
        """Acknowledge a watch, and send its first events."""
        heard = self.in_form(watcher, tuple(event for event in events if event is not None))
        self.server.answer(
            watcher.client, Response(watcher.id, 200, {}, {}, watcher.kind.deprecations), operation.because
        )
        if heard:
            self.server.answer(watcher.client, WatchEvents(watcher.id, heard), operation.because)
        watcher.since = max(watcher.since, self.server.cache.revision)
        self.server.cache.watch(watcher)
        for plural in watcher.options.get("firstOf", ()):
            kind = BY_PLURAL.get(plural)
            if kind is not None:
                self.announce_first(watcher, kind)
        for plural in linked_kinds(watcher):
            for cached in self.server.cache.of_kind(plural).values():
                if is_linked(cached.document):
                    self.announce_linked(watcher, plural, cached.document, cached.because)
                    break

    def announce_first(self, watcher: Watcher, kind: type[Resource]) -> None:
        """Send the first object of another kind over this watch, as soon as one is written. The objects that
        every cluster has do not count."""
        cache = self.server.cache
        written = (each for each in cache.of_kind(kind.plural).values() if not is_original(each.document))
        first = next(written, None)
        if first is not None:
            self.send(watcher, ((ADDED, first.document, first.because),), ())
        else:
            cache.watch(
                FirstWatcher(
                    watcher.client, watcher.id, kind, Selection(), cache.revision, False, watcher.until, {}
                )
            )

    def announce_linked(self, watcher: Watcher, plural: str, document: Document, because: Causes) -> None:
        """Tell a watcher about the first linked object of a kind, so that it starts to watch that kind."""
        others = tuple(each for each in linked_kinds(watcher) if each != plural)
        watcher.options = {**watcher.options, "firstLinkedOf": others}
        self.send(watcher, ((ADDED, document, because),), because)

    def end_watch(self, place: tuple[str, int]) -> None:
        """End a watch whose time is up."""
        client, number = place
        if self.server.cache.end_watch(client, number):
            self.server.answer(client, WatchEnded(number), ())

    def send_bookmarks(self, _: None) -> None:
        """Every minute: send bookmarks to the watchers that requested them, and end watches whose
        time is up. Skip watchers that are ahead of this server, or their version would go back."""
        now, revision = self.server.world.now, self.server.cache.revision
        self.server.drop_half_open()
        for watcher in self.server.cache.all_watchers():
            if watcher.until <= now:
                self.end_watch((watcher.client, watcher.id))
            elif watcher.bookmarks and self.server.reflector.is_following and watcher.since <= revision:
                self.send(watcher, ((BOOKMARK, self.bookmark(watcher.kind), ()),), ())
        self.server.arm("bookmarks", BOOKMARK_PERIOD, self.send_bookmarks, then=THEN_BOOKMARKS)

    def bookmark(self, kind: type[Resource]) -> Document:
        """The document of a BOOKMARK event."""
        return {
            "kind": kind.kind,
            "apiVersion": kind.api_version,
            "metadata": {"resourceVersion": str(self.server.cache.revision)},
        }

    def notify(self, plural: str, cached_event: CachedEvent) -> None:
        """Send an event to all watchers of the kind that it matches."""
        slow, limit = [], meter.spent + EVENT_COST_MAX // 2
        for watcher in self.server.cache.concerned(plural, cached_event):
            if not is_user_client(watcher.client):
                self.deliver(watcher, cached_event)
                continue
            try:
                with budget(max(0, limit - meter.spent)):
                    charge(10)
                    self.deliver(watcher, cached_event)
            except TooExpensive:
                slow.append(watcher)
        for watcher in slow:  # upstream also ends the watchers that cannot keep up
            self.end_watch((watcher.client, watcher.id))
        if plural not in ("leases", "pods") and is_linked(cached_event.document):  # these are always watched
            for watcher in self.server.cache.watchers_of("namespaces"):
                if plural in linked_kinds(watcher):
                    self.announce_linked(watcher, plural, cached_event.document, cached_event.because)

    def deliver(self, watcher: Watcher, cached_event: CachedEvent) -> None:
        """Send an event to a watcher if it matches. Raises TooExpensive."""
        heard = watcher.event_for(cached_event)
        if heard is not None:
            self.send(watcher, (heard,), cached_event.because)

    def send(self, watcher: Watcher, events: tuple[WatchEvent, ...], because: Causes) -> None:
        """Send events to a watcher, in the form that it asked for."""
        self.server.answer(watcher.client, WatchEvents(watcher.id, self.in_form(watcher, events)), because)

    def in_form(self, watcher: Watcher, events: tuple[WatchEvent, ...]) -> tuple[WatchEvent, ...]:
        """The events in the form that a watcher asked for. Raises TooExpensive."""
        if not watcher.options.get("as") and not watcher.kind.converts:
            return events
        options, kind, now = watcher.options, watcher.kind, self.server.clock
        return tuple(
            (type_, event_in_form(options, kind, type_, document, now), causes)
            for type_, document, causes in events
        )
