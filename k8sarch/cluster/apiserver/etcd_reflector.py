"""Follows etcd with one watch of all keys.

Each event updates the cache, is recorded in the journal, and continues the requests that wait for it.

After a restore without --bump-revision, a server that keeps running watches from a revision that etcd has not
reached. It misses all changes up to there, and its cache stays wrong until it is restarted (measured with
v1.34.3). The journal follows the data from which a server has last filled its cache.

Simplified: while etcd has no leader, an API server keeps its watches open. A real one ends them after about
35 s, and then serves nothing from its cache until etcd is back.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document, are_guarded, frozen
from ..api.resource import Resource
from ..etcd.messages import (
    DELETE,
    Event,
    Range,
    RangeReply,
    Watch,
    WatchCancelled,
    WatchCreated,
    WatchResponse,
)
from ..kernel.clock import minutes
from ..kernel.component import Part
from ..kernel.journal import Causes
from . import storage
from .authentication import APISERVER, User
from .change_descriptions import find_transitions, is_routine
from .facts import CacheFilled, ObjectStored, RoutineStored
from .flow_control.configuration import DEFAULTS as FLOW_KINDS
from .limits import is_user_client
from .messages import Request
from .operation import Operation
from .transitions import Remark, Removed, Transitions, describe_transitions
from .watch_cache import Cached

if TYPE_CHECKING:
    from .server import APIServer


WATCH_ID = 1
CHANGES_REMEMBERED = 1_000  # numbers of the latest changes, kept for servers that see the revisions later
SYSTEM_NAMESPACES = ("default", "kube-node-lease", "kube-public", "kube-system")
HOUSEKEEPING_PERIOD = minutes(1)
NOBODY = User("", ())

Objects = list[tuple[str, str, Document, Causes]]  # each with the plural of its kind and its key


def is_deletion_of_several(events: tuple[Event, ...]) -> bool:
    """Whether a revision concerns several objects. The API server writes one at a time, with its claims."""
    return len(events) > 1 and sum(bool(storage.parse_key(event.key_value.key)) for event in events) > 1


class EtcdReflector(Part):
    """The connection of one API server to the changes in etcd."""

    __slots__ = ("server", "is_following", "filled_by", "era", "is_guarded")

    def __init__(self, server: APIServer) -> None:
        self.server = server
        self.is_following = False  # whether the watch of etcd is active
        self.filled_by: Causes = ()  # the change that recorded the filled cache
        self.era = 0  # of etcd, when the cache was filled
        self.is_guarded = are_guarded(server.world)

    @property
    def is_recording(self) -> bool:
        """Whether the revisions that this server gets belong into the journal."""
        return self.era == self.server.world.recorded_era

    def refill(self, _: None) -> None:
        """Watch etcd from the last known revision, or read everything if there is none."""
        if not self.server.etcd_client.choose_member():
            self.server.refill_later()
            return
        self.server.open_connection(self.server.etcd)
        if self.server.cache.is_filled:
            self.follow_from(self.server.cache.revision + 1)
            return
        operation = Operation(Request(0, "list", ""), "", Resource, NOBODY, (), self.server.world.now)
        self.server.ask_etcd(
            operation, Range(self.server.next_id(), storage.ROOT, storage.END), self.on_range_reply
        )

    def on_range_reply(self, operation: Operation, reply: RangeReply) -> None:
        """etcd returned all objects: fill the cache and start to watch."""
        world, self.era = self.server.world, reply.era
        objects: Objects = []
        for key_value in reply.key_values:
            location = storage.parse_key(key_value.key)
            if location is not None:
                number = self.find_change_number(key_value.mod_revision)
                objects.append(
                    (
                        *location,
                        self.freeze_if_guarded(storage.decode(key_value)),
                        (number,) if number else (),
                    )
                )
        if self.era != world.recorded_era and world.recorded_cache is not None:
            self.record_replacement(reply.revision, objects)
        world.recorded_era = self.era
        self.fill_cache(reply.revision, objects)
        server = self.server
        because = server.changed_since(0, server.machine.name, server.address, server.etcd)
        fact = CacheFilled(self.server.address, len(objects), reply.revision)
        self.filled_by = (self.server.record(fact, because),)
        server.flow_control.configure()
        # Also watch the revisions that no server has recorded yet, so that a time without any server leaves
        # no gap in the journal.
        self.follow_from(min(self.server.world.milestones.get("revision", 0), reply.revision) + 1)

    def fill_cache(self, revision: int, objects: Objects) -> None:
        """Fill the cache. What a replacement of etcd's data has changed gets that as its cause."""
        world, cache = self.server.world, self.server.cache
        cache.fill(revision, objects)
        for plural, key, document, causes in world.replaced_objects:
            cached = cache.objects.get(plural, {}).get(key)
            if cached is None:
                cache.removed(plural, key, revision, document, causes, world.now)
            elif cached.document == document:
                cache.objects[plural][key] = Cached(cached.document, causes)

    def record_replacement(self, revision: int, objects: Objects) -> None:
        """etcd has other data than before: record the differences."""
        world = self.server.world
        world.replaced_objects, world.revisions, world.commit_details = [], {}, {}
        because = (self.era or world.milestones["data replaced"],)
        before = {
            (plural, key): cached.document
            for plural, cached_by_key in world.recorded_cache.objects.items()
            for key, cached in cached_by_key.items()
        }

        def record(verb: str, plural: str, key: str, document: Document, remark: str) -> None:
            metadata = document["metadata"]
            names = metadata.get("namespace"), metadata["name"], metadata.get("uid", "")
            fact_class = RoutineStored if plural in ("events", "leases") else ObjectStored
            stored = fact_class(
                verb, plural, *names, revision, document, "etcd", remark, (), (), (), (Remark(remark),)
            )
            world.replaced_objects.append((plural, key, document, (self.server.record(stored, because),)))

        uids = {(plural, key): document["metadata"].get("uid") for plural, key, document, _ in objects}
        for location, document in list(before.items()):
            if uids.get(location, "") != document["metadata"].get("uid"):
                record("deleted", *location, before.pop(location), "not in the new data of etcd")
        for plural, key, document, _ in objects:
            old = before.get((plural, key))
            if old != document:
                record("updated" if old else "created", plural, key, document, "from the new data of etcd")
        world.milestones["revision"] = revision
        world.recorded_cache = self.server.cache

    def follow_from(self, revision: int) -> None:
        """Watch all keys in etcd from a revision on."""
        watch = Watch(WATCH_ID, storage.ROOT, storage.END, revision, wants_progress=True)
        self.server.send(self.server.etcd, watch, ())

    def on_watch_created(self, message: WatchCreated) -> None:
        """The watch has started. The next read shows whether etcd answers."""
        self.is_following = True
        self.server.on_etcd_connected()
        self.do_housekeeping(None)
        self.server.restoration.start()

    def do_housekeeping(self, _: None) -> None:
        """Run the controllers that are part of the API server. This repeats every minute."""
        self.server.arm(
            "housekeeping",
            HOUSEKEEPING_PERIOD,
            self.do_housekeeping,
            then="Then it checks the system namespaces, and continues interrupted deletions of definitions.",
        )
        self.keep_system_namespaces()
        self.server.definitions.resume()
        self.server.availability.update()
        self.server.writes.expire_events()

    def keep_system_namespaces(self) -> None:
        """Create the namespaces that every cluster has, if they are missing. If several servers do so at
        once, all but one get AlreadyExists."""
        for name in SYSTEM_NAMESPACES:
            if self.server.cache.is_filled and self.server.cache.find("namespaces", name) is None:
                body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
                self.server.world.because = self.filled_by
                self.server.handle(
                    Request(0, "create", "namespaces", None, name, body=body, user=APISERVER), ""
                )

    def follow(self, message: WatchResponse) -> None:
        """Handle a new revision: record it if no server did, update the cache, notify the watchers, and
        answer the requests that wait for it."""
        server = self.server
        world, cache, revision = server.world, server.cache, message.revision
        is_new = self.is_recording and world.is_new_milestone("revision", revision)
        because = world.because
        number = self.find_change_number(revision)
        # it is already in the cache and only needs to be recorded
        is_cached = revision <= cache.revision
        if not is_new and is_deletion_of_several(message.events):
            number = 0  # etcdctl deleted several objects, and the recorded change names only one
        for event in message.events:
            location = storage.parse_key(event.key_value.key)
            if location is None:
                continue
            plural, key = location
            document = self.decode_event(event)
            if is_new:
                number = self.record_revision(plural, revision, event, document, because)
            if is_cached:
                continue
            causes = (number,) if number else because
            if event.kind == DELETE:
                cached_event = cache.removed(plural, key, revision, document, causes, world.now)
            else:
                value = event.key_value.value
                cached_event = cache.stored(plural, key, revision, document, causes, value, world.now)
            server.watches.notify(plural, cached_event)
            if plural in FLOW_KINDS:
                server.flow_control.changed(causes)
            elif plural in ("clusterroles", "clusterrolebindings"):  # its probes need a right
                server.machine.health_changed(server.name)
        if is_new:
            world.commit_details.pop(revision, None)
        if not is_cached:
            cache.revision = revision
        for operation in server.writes.committed.pop(revision, ()):
            server.writes.finish(operation, (number,) if number else because)
        if server.reads.waiting:
            server.reads.resume_waiting()

    def decode_event(self, event: Event) -> Document:
        """The object of an event. For a deletion: its last state, with the revision of the deletion."""
        if event.kind == DELETE:
            assert event.previous is not None, "only what was there can be deleted"
            return self.freeze_if_guarded(storage.decode(event.previous, event.key_value.mod_revision))
        return self.freeze_if_guarded(storage.decode(event.key_value))

    def freeze_if_guarded(self, document: Document) -> Document:
        """The document, frozen if this world guards its documents."""
        return frozen(document) if self.is_guarded else document

    def record_revision(
        self,
        plural: str,
        revision: int,
        event: Event | None,
        document: Document,
        because: Causes,
    ) -> int:
        """Record what a revision stored, and keep the number of that change for the other servers."""
        old = None if event is None or event.previous is None else event.previous.value
        transitions: Transitions
        if event is not None and event.kind == DELETE:
            verb, transitions = "deleted", (Removed(),)
        else:
            verb = "created" if old is None else "updated"
            transitions = find_transitions(plural, old, document)
        journal_note, round_ = self.server.world.commit_details.get(revision, ((), ()))
        *request, user = journal_note or ("",)
        is_typed_status = bool(request) and request[3] == "nodes/status" and is_user_client(request[0])
        fact_class = (
            RoutineStored if is_routine(plural, old, document) and not is_typed_status else ObjectStored
        )
        if plural == "nodes" and fact_class is ObjectStored and not because:
            # A routine status report has no causes. If it changes the node, a fault has delayed it.
            because = (self.server.world.newest_state_change,)
        metadata = document["metadata"]
        handler = self.server.world.process_as(request[1], type(self.server)) if request else None
        writer = storage.writer_of(event.key_value.value) if event is not None else ""
        number = self.server.record(
            fact_class(
                verb,
                plural,
                metadata.get("namespace"),
                metadata["name"],
                metadata.get("uid", ""),
                revision,
                document,
                writer or user,
                describe_transitions(transitions),
                tuple(request),
                round_,
                (handler or self.server).settings.plugins_off,
                transitions,
            ),
            because,
        )
        self.server.world.recorded_cache = self.server.cache
        revisions = self.server.world.revisions
        revisions[revision] = number
        revisions.pop(revision - CHANGES_REMEMBERED, None)
        return number

    def find_change_number(self, revision: int) -> int:
        """The number of the change that recorded a revision, or 0 when it is no longer kept."""
        return self.server.world.revisions.get(revision, 0) if self.is_recording else 0

    def on_watch_cancelled(self, message: WatchCancelled) -> None:
        """The watch ended. If revisions that we have not seen are compacted, read everything again and end
        all watches of our clients."""
        self.lose_etcd()
        if message.compact_revision:
            if self.is_recording:  # compacted revisions can no longer be recorded
                self.server.world.is_new_milestone("revision", message.compact_revision - 1)
            self.server.cache.is_filled = False
            for watcher in self.server.cache.all_watchers():
                self.server.watches.end_watch((watcher.client, watcher.id))
        self.refill(None)

    def lose_etcd(self) -> None:
        """The connection to etcd is lost. Answer the writes that wait for their revision, because they are
        stored."""
        self.is_following = False
        self.server.machine.health_changed(self.server.name)
        committed, self.server.writes.committed = self.server.writes.committed, {}
        for operations in committed.values():
            for operation in operations:
                self.server.writes.finish(operation, operation.because)
