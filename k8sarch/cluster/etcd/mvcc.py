"""The key-value store: the current keys, and the history that watches and reads of past revisions need.

Each write transaction creates one revision. The result depends only on the applied entries, so all members
have the same content. Values are shared with the sender and never modified.
Source: etcd `server/storage/mvcc`; revisions start at 1.

The database is a file that never shrinks by itself: compaction frees pages in it, new revisions use them, and
only defragmentation makes the file smaller (bbolt; `server/storage/backend`).

Simplified: history is a list of revisions beside the current keys, and a past state is found by undoing them;
etcd keeps a tree of revisions on disk. Only the last HISTORY_MAX revisions are kept, so that a sandbox stays
small, as if the API server compacted regularly. That begins with a write, so it stops while there is an
alarm. Sizes are counted in bytes instead of pages, and values as JSON, which is longer than the protobuf of a
real API server.
"""

from bisect import bisect_left
from collections.abc import Callable
from typing import Any

import orjson

from ..kernel.journal import Causes
from ..kernel.structs import struct
from .messages import (
    COMPACTED,
    DELETE,
    DUPLICATE_KEY,
    ETCDCTL,
    FUTURE_REVISION,
    PUT,
    SANDBOX_FULL,
    TOO_LARGE,
    TOO_MANY_KEYS,
    Compare,
    Delete,
    Event,
    Get,
    KeyValue,
    Put,
    Range,
    Txn,
)

REQUEST_BYTES_MAX = 1_572_864  # --max-request-bytes: 1.5 MiB
RECORD_BYTES = 256  # kvOverhead: etcd's estimate for the metadata of a key
SPACE_MAX = 16 * 1024 * 1024  # our own limit, for the memory of the server
LARGE = 64 * 1024  # bytes; SPACE_MAX applies only to larger writes, so that the cluster keeps working
TEXTS_MAX = 500  # our own limit for the keys that etcdctl puts
# Revisions kept for watches and old reads; our own limit, see Simplified. In a quiet cluster that is six
# minutes. Upstream keeps five to ten.
HISTORY_MAX = 500
HISTORY_CUT = 100  # how many are removed at a time

COMPARED = {"mod": "mod_revision", "create": "create_revision", "version": "version"}  # target → field


@struct
class Revision:
    """The changes of one write transaction, and the causes of its proposal. `adds`: how many bytes it adds to
    the database. `frees`: how many of them, and of earlier ones, its compaction frees."""

    number: int
    because: Causes
    events: tuple[Event, ...]
    adds: int
    frees: int


class StoreError(Exception):
    """The store cannot serve a request. `reason` is one of the keys of `messages.WHY`."""

    def __init__(self, reason: str, compact_revision: int = 0) -> None:
        super().__init__(reason)
        self.reason = reason
        self.compact_revision = compact_revision


@struct
class Applied:
    """A transaction that only put keys, with its results and its revision."""

    request: Txn
    results: tuple[tuple[KeyValue, ...], ...]
    revision: Revision


APPLIED_MAX = 256
# All members apply the same transactions, so they share the results to save memory. This cache is global and
# not part of a cluster's state, and never changes a result.
APPLIED: dict[int, Applied] = {}
MEASURED_MAX = 256
# A cache of the same kind for the sizes of values, which are needed when one is proposed, written and
# replaced. It keeps the value, so that no other object gets its identity.
MEASURED: dict[int, tuple[int, Any]] = {}


@struct
class Found:
    """Keys in order, up to the limit, and their number without it."""

    key_values: tuple[KeyValue, ...]
    count: int


# Revision, compacted revision, size and bytes in use; the live keys; the history; the alarms.
Content = tuple[tuple[int, int, int, int], dict[str, KeyValue], tuple[Revision, ...], tuple[str, ...]]


class Store:
    """The keys and their revisions. `size`: of the database file, in bytes. `in_use`: without its free
    pages. `alarms`: the members that have no space."""

    __slots__ = ("revision", "compacted", "live", "history", "keys", "newcomers", "size", "in_use", "alarms")

    def __init__(self, content: tuple[KeyValue, ...] = ()) -> None:
        self.revision = 1
        self.compacted = 0  # history before this revision was removed
        self.live: dict[str, KeyValue] = {found.key: found for found in content}
        self.history: list[Revision] = []  # without gaps, up to `revision`
        self.keys: list[str] = sorted(self.live)  # sorted; may contain deleted keys
        self.newcomers: list[str] = []  # created since `keys` was last sorted
        self.size = self.in_use = sum(size_of(found.key, found.value) for found in content)
        self.alarms: tuple[str, ...] = ()

    # Reading

    def get(self, key: str) -> KeyValue | None:
        """The current state of a key."""
        return self.live.get(key)

    def range(self, request: Range) -> Found:
        """The keys in [key, end) as of the request's revision, in key order.

        Raises StoreError when that revision is compacted or does not exist yet.
        """
        if request.revision > self.revision:
            raise StoreError(FUTURE_REVISION)
        if request.revision and request.revision < self.compacted:
            raise StoreError(COMPACTED, self.compacted)
        if request.revision and request.revision < self.revision:
            return limit_keys(self.past(request.key, request.end, request.revision), request.limit)
        if not request.end:
            found = self.live.get(request.key)
            return Found((), 0) if found is None else Found((found,), 1)
        return limit_keys(
            [self.live[key] for key in self.keys_between(request.key, request.end)], request.limit
        )

    def keys_between(self, key: str, end: str) -> list[str]:
        """The existing keys in [key, end), in order."""
        if self.newcomers:
            self.keys = sorted(dict.fromkeys(self.keys + self.newcomers))
            self.newcomers = []
        keys = self.keys
        live = self.live
        return [key for key in keys[bisect_left(keys, key) : bisect_left(keys, end)] if key in live]

    def past(self, key: str, end: str, revision: int) -> list[KeyValue]:
        """The keys in [key, end) as of `revision`, which must be in the history."""
        if end:
            then = {live: self.live[live] for live in self.keys_between(key, end)}
        else:
            then = {key: self.live[key]} if key in self.live else {}
        for later in reversed(self.since(revision + 1)):
            for event in reversed(later.events):
                changed = event.key_value.key
                if changed == key or (end and key <= changed < end):
                    if event.previous is None:
                        del then[changed]
                    else:
                        then[changed] = event.previous
        return [then[key] for key in sorted(then)]

    def since(self, revision: int) -> list[Revision]:
        """All revisions from `revision` on, oldest first. Raises StoreError when some of them are
        compacted."""
        if revision > self.revision:
            return []
        if revision < self.compacted:
            raise StoreError(COMPACTED, self.compacted)
        first = self.revision - len(self.history) + 1
        return self.history[max(revision - first, 0) :]

    # Writing

    def txn(
        self, request: Txn, because: Causes
    ) -> tuple[bool, tuple[tuple[KeyValue, ...], ...], Revision | None]:
        """Execute a transaction. Returns whether its compares held, the result of each operation, and the new
        revision, if any."""
        succeeded = True
        for compare in request.compares:
            if not self.is_true(compare):
                succeeded = False
                break
        number = self.revision + 1
        known = APPLIED.get(id(request)) if succeeded else None
        if known is not None and known.request is request and self.is_next(known.revision, because):
            results, revision = known.results, known.revision
            for event in revision.events:
                now = event.key_value
                self.live[now.key] = now
                if event.previous is None:
                    self.newcomers.append(now.key)
        else:
            events: list[Event] = []
            operations = request.success if succeeded else request.failure
            results = tuple(
                [OPERATIONS[type(operation)](self, operation, number, events) for operation in operations]
            )
            if not events:
                return succeeded, results, None
            revision = new_revision(number, because, tuple(events))
            if succeeded and all(type(operation) is Put for operation in operations):
                if len(APPLIED) >= APPLIED_MAX:
                    APPLIED.clear()
                APPLIED[id(request)] = Applied(request, results, revision)
        self.revision = number
        self.history.append(revision)
        self.in_use += revision.adds
        self.size = max(self.size, self.in_use)
        if len(self.history) >= HISTORY_MAX + HISTORY_CUT and not self.alarms:
            self.compact(number - HISTORY_MAX + 1)
        return succeeded, results, revision

    def is_next(self, revision: Revision, because: Causes) -> bool:
        """Whether the same transaction would give this revision here. Compares values, because a member that
        read its log again has other objects."""
        for event in revision.events:
            found = self.live.get(event.key_value.key)
            if found is not event.previous and found != event.previous:
                return False
        return revision.number == self.revision + 1 and revision.because == because

    def is_true(self, compare: Compare) -> bool:
        found = self.live.get(compare.key)
        return compare.value == (0 if found is None else getattr(found, COMPARED[compare.target]))

    def put(self, operation: Put, revision: int, events: list[Event]) -> tuple[KeyValue, ...]:
        """Write a key. Returns its new state."""
        key, value = operation.key, operation.value
        previous = self.live.get(key)
        if previous is None:
            now = KeyValue(key, value, revision, revision, 1)
            self.newcomers.append(key)
        else:
            now = KeyValue(key, value, previous.create_revision, revision, previous.version + 1)
        self.live[key] = now
        events.append(Event(PUT, now, previous))
        return (now,)

    def delete(self, operation: Delete, revision: int, events: list[Event]) -> tuple[KeyValue, ...]:
        """Delete keys. Returns their last state."""
        key, end = operation.key, operation.end
        gone = []
        for name in self.keys_between(key, end) if end else [key] if key in self.live else []:
            previous = self.live.pop(name)
            gone.append(previous)
            events.append(Event(DELETE, KeyValue(name, None, 0, revision, 0), previous))
        return tuple(gone)

    def find(self, operation: Get, revision: int, events: list[Event]) -> tuple[KeyValue, ...]:
        """Read keys, including the effects of earlier operations of the same transaction."""
        key, end = operation.key, operation.end
        if end:
            return tuple([self.live[name] for name in self.keys_between(key, end)])
        return (self.live[key],) if key in self.live else ()

    def compact(self, revision: int) -> None:
        """Remove the history before `revision`. Raises StoreError when it is already compacted or does not
        exist yet."""
        if revision <= self.compacted:
            raise StoreError(COMPACTED, self.compacted)
        if revision > self.revision:
            raise StoreError(FUTURE_REVISION)
        first = self.revision - len(self.history) + 1
        ended = self.history[: max(revision - first + 1, 0)]
        self.in_use -= sum(each.frees for each in ended if each.number > self.compacted)
        del self.history[: max(revision - first, 0)]
        self.compacted = revision
        self.keys = sorted(self.live)
        self.newcomers = []

    def skip_to(self, revision: int) -> None:
        """Continue with a revision that is not before ours, and remove all history."""
        if self.compacted < self.revision:
            self.compact(self.revision)
        self.revision = self.compacted = revision
        self.history = []

    def defragment(self) -> None:
        """Rewrite the database file without its free pages."""
        self.size = self.in_use

    # Snapshots

    def frozen(self) -> Content:
        """The whole content, as a value that later writes do not change."""
        numbers = self.revision, self.compacted, self.size, self.in_use
        return numbers, self.live.copy(), tuple(self.history), self.alarms

    def thaw(self, content: Content) -> None:
        """Replace the content by what `frozen` returned."""
        numbers, live, history, self.alarms = content
        self.revision, self.compacted, self.size, self.in_use = numbers
        self.live, self.history = live.copy(), list(history)
        self.keys, self.newcomers = sorted(self.live), []


OPERATIONS: dict[type, Callable[..., tuple[KeyValue, ...]]] = {
    Put: Store.put,
    Delete: Store.delete,
    Get: Store.find,
}


def new_revision(number: int, because: Causes, events: tuple[Event, ...]) -> Revision:
    """Return a revision with its sizes. Compacting it frees the earlier values of its keys, and the records
    of its deletions."""
    adds = frees = 0
    for event in events:
        now, previous = event.key_value, event.previous
        size = size_of(now.key, now.value)
        adds += size
        if event.kind == DELETE:
            frees += size
        if previous is not None:
            frees += size_of(previous.key, previous.value)
    return Revision(number, because, events, adds, frees)


def size_of(key: str, value: Any) -> int:
    """The estimated size of a key and its value in the database, in bytes."""
    if id(value) in MEASURED:
        size, _ = MEASURED[id(value)]
    else:
        size = len(orjson.dumps(value))
        if len(MEASURED) >= MEASURED_MAX:
            MEASURED.clear()
        if size < LARGE:
            MEASURED[id(value)] = size, value
    return RECORD_BYTES + len(key) + size


def limit_keys(key_values: list[KeyValue], limit: int) -> Found:
    """The first `limit` keys; 0 means all."""
    return Found(tuple(key_values[:limit] if limit else key_values), len(key_values))


def has_writes(request: Txn) -> bool:
    """Whether a transaction contains a write."""
    for operations in (request.success, request.failure):
        for operation in operations:
            if type(operation) is not Get:
                return True
    return False


def cost(request: Txn) -> int:
    """Return the maximum size of what a transaction writes, in bytes. Deletions cost nothing."""
    most = 0
    for operations in (request.success, request.failure):
        size = 0
        for operation in operations:
            if type(operation) is Put:
                size += size_of(operation.key, operation.value)
        most = max(most, size)
    return most


def check(request: Txn, needed: int, store: Store) -> None:
    """Raise StoreError when a branch of the transaction puts a key twice, or exceeds a limit. `needed`: its
    cost."""
    if needed > REQUEST_BYTES_MAX:
        raise StoreError(TOO_LARGE)
    if needed > LARGE and store.in_use + needed > SPACE_MAX:
        raise StoreError(SANDBOX_FULL)
    if needed and request.note == (ETCDCTL,) and request.success[0].key not in store.live:
        texts = sum(isinstance(found.value, str) for found in store.live.values())
        if texts >= TEXTS_MAX:
            raise StoreError(TOO_MANY_KEYS)
    for operations in (request.success, request.failure):
        if len(operations) > 1:
            keys = [operation.key for operation in operations if type(operation) is Put]
            if len(set(keys)) < len(keys):
                raise StoreError(DUPLICATE_KEY)
