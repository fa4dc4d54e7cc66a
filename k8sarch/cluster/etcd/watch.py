"""The watches on one member's store.

Every watcher gets each change of its keys once, in order, and all changes of one revision together. This
module only returns the messages; `member.py` sends them, each with the causes of its revision.
Source: etcd `server/storage/mvcc/watchable_store.go`.

A watcher that is behind catches up at once; etcd synchronizes such watchers every 100 ms, up to
512 at a time. The watch of an API server does not end when its member loses the leader.
"""

from ..kernel.journal import Causes
from ..kernel.structs import struct
from .messages import COMPACTED, WHY, Event, Watch, WatchCancelled, WatchCreated, WatchResponse
from .mvcc import Revision, Store, StoreError


@struct
class Envelope:
    """A message to a client, with its causes."""

    to: str
    message: object
    because: Causes = ()


class Watcher:
    """One watch of one client."""

    __slots__ = ("client", "watch_id", "key", "end", "next_revision", "wants_progress")

    def __init__(self, client: str, request: Watch, next_revision: int) -> None:
        self.client = client
        self.watch_id = request.watch_id
        self.key = request.key
        self.end = request.end
        self.next_revision = next_revision  # all changes before it were sent or not requested
        self.wants_progress = request.wants_progress

    def wanted(self, events: tuple[Event, ...]) -> tuple[Event, ...]:
        """The events that concern the watched keys."""
        key, end = self.key, self.end
        if len(events) == 1:
            changed = events[0].key_value.key
            return events if changed == key or key <= changed < end else ()
        return tuple(
            [event for event in events if event.key_value.key == key or key <= event.key_value.key < end]
        )


class Watchers:
    """All watches of a member."""

    __slots__ = ("watchers",)

    def __init__(self) -> None:
        self.watchers: dict[tuple[str, int], Watcher] = {}

    def create(self, request: Watch, client: str, store: Store) -> list[Envelope]:
        """Create a watch. Returns the acknowledgement and the events since its start revision."""
        created = Envelope(client, WatchCreated(request.watch_id, store.revision))
        if (client, request.watch_id) in self.watchers:
            return [created]  # the client repeated its request after a time-out; it misses nothing
        start = request.start_revision or store.revision + 1
        watcher = Watcher(client, request, start)
        self.watchers[client, request.watch_id] = watcher
        return [created, *self.catch_up(watcher, store)]

    def catch_up(self, watcher: Watcher, store: Store) -> list[Envelope]:
        """The events that a watcher has missed, or its cancellation when they are compacted."""
        try:
            missed = store.since(watcher.next_revision)
        except StoreError:
            del self.watchers[watcher.client, watcher.watch_id]
            return [
                Envelope(watcher.client, WatchCancelled(watcher.watch_id, store.compacted, WHY[COMPACTED]))
            ]
        envelopes = []
        for revision in missed:
            events = watcher.wanted(revision.events)
            if events or watcher.wants_progress:
                envelopes.append(
                    Envelope(
                        watcher.client,
                        WatchResponse(watcher.watch_id, revision.number, events),
                        revision.because,
                    )
                )
        watcher.next_revision = max(watcher.next_revision, store.revision + 1)
        return envelopes

    def catch_all_up(self, store: Store) -> list[Envelope]:
        """The events that all watchers missed because the store was restored from a snapshot."""
        return [
            envelope for watcher in list(self.watchers.values()) for envelope in self.catch_up(watcher, store)
        ]

    def notify(self, revision: Revision) -> list[Envelope]:
        """The messages about a new revision."""
        envelopes = []
        number = revision.number
        for watcher in self.watchers.values():
            if watcher.next_revision <= number:
                watcher.next_revision = number + 1
                events = watcher.wanted(revision.events)
                if events or watcher.wants_progress:
                    envelopes.append(
                        Envelope(
                            watcher.client, WatchResponse(watcher.watch_id, number, events), revision.because
                        )
                    )
        return envelopes

    def progress(self, client: str, watch_id: int, store: Store) -> list[Envelope]:
        """The revision that a watch has reached. Empty when there is no such watch."""
        if (client, watch_id) not in self.watchers:
            return []
        return [Envelope(client, WatchResponse(watch_id, store.revision, ()))]

    def cancel(self, client: str, watch_id: int) -> list[Envelope]:
        """End a watch at its client's request. Empty when there is no such watch."""
        if self.watchers.pop((client, watch_id), None) is None:
            return []
        return [Envelope(client, WatchCancelled(watch_id, 0, ""))]

    def forget(self, client: str) -> None:
        """Remove the watches of a client that is gone."""
        for key in [key for key in self.watchers if key[0] == client]:
            del self.watchers[key]
