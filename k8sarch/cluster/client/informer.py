"""Informers: a local cache of the objects of a kind that follows the API server and calls handlers for every
change.

`cache` can lag behind the store, but is never ahead of it. Events can be combined while the connection is
lost: after a new list, one event leads from the last known version to the current one. That is why
controllers are level-triggered. Handlers are called with `world.because` set to the causes of that object's
change.
Source: client-go, tools/cache/reflector.go and shared_informer.go. The first list accepts what the server has
in its cache (resourceVersion 0); later lists are not older than what was seen. After a lost connection the
watch resumes at its last version. 410 Gone leads to a new list. The back-off starts at 800 ms and doubles up
to 30 s, plus a random delay of up to the same length.
An informer for a rarely used kind starts when the watch of another reports the first object of that kind.
For kinds that only the garbage collector needs, it is the first that has an owner or is being deleted.

Simplified: components watch a rarely used kind only after its first object was created. So you see fewer
watches than in a real cluster.
"""

from collections.abc import Callable, Iterable
from typing import Any

from ..api.document import Document, key_of
from ..api.resources import BY_KIND, BY_PLURAL
from ..apiserver.messages import WatchEvent
from ..kernel.clock import ms, seconds
from ..kernel.component import Part
from ..kernel.cost import meter
from ..kernel.journal import Causes
from ..kernel.rng import Rng
from ..kernel.structs import struct
from .cache import Index
from .client import Client, Reply
from .facts import Relisted

ADDED, MODIFIED, DELETED = "ADDED", "MODIFIED", "DELETED"
BACK_OFF_FIRST = ms(800)
BACK_OFF_MAX = seconds(30)
GONE = 410
HANDLERS_COST_MAX = 50_000  # after this much work in one event, the remaining changes have to wait
# Resources whose status changes often, so that only the last change of the spec explains what a controller
# does: a heartbeat does not explain a taint of the node, nor the last Job of a CronJob the next one.
EXPLAINED_BY_SPEC = ("nodes", "cronjobs", "horizontalpodautoscalers")
WATCH_SECONDS = 300  # minWatchTimeout; a watch lasts between one and two times as long


@struct
class Event:
    """A change of one object. `old` is None for a new object, `new` for a deleted one. `because` are its
    causes."""

    type: str
    key: str
    old: Document | None
    new: Document | None
    because: Causes

    @property
    def document(self) -> Document:
        """The new version of the object, or the last one if it was deleted."""
        return self.new or self.old or {}


class Informer(Part):
    """Follows the objects of one kind, or those that a selector matches.

    `woken_by`: the informer whose watch reports the first object of this kind; this one starts then.
    `begins_with`: the informer with which this one starts.
    """

    __slots__ = (
        "client",
        "resource",
        "namespace",
        "selection",
        "handlers",
        "then_synced",
        "cache",
        "because",
        "because_of_spec",
        "removals",
        "indices",
        "synced",
        "version",
        "must_list",
        "relist_reason",
        "back_off",
        "attempt",
        "rng",
        "timer",
        "sleepers",
        "companions",
        "linked",
        "then_linked",
        "agent",
    )

    def __init__(
        self,
        client: Client,
        resource: str,
        namespace: str | None = None,
        field_selector: str | None = None,
        label_selector: str | None = None,
        then: Callable[[Event], None] | None = None,
        then_synced: Callable[["Informer"], None] | None = None,
        woken_by: "Informer | None" = None,
        begins_with: "Informer | None" = None,
        agent: str = "",
    ) -> None:
        self.client = client
        self.agent = agent  # see Client.users
        self.resource = resource
        self.namespace = namespace
        self.selection: dict[str, str] = {}
        if field_selector:
            self.selection["fieldSelector"] = field_selector
        if label_selector:
            self.selection["labelSelector"] = label_selector
        self.handlers: list[Callable[[Event], None]] = [then] if then is not None else []
        self.then_synced = then_synced
        self.cache: dict[str, Document] = {}
        self.because: dict[str, Causes] = {}  # key → causes of the newest known version
        # for EXPLAINED_BY_SPEC: causes of the last change of the spec
        self.because_of_spec: dict[str, Causes] = {}
        # key → causes of a deletion before the first list, as far as the server remembers
        self.removals: dict[str, Causes] = {}
        self.indices: dict[str, Any] = {}  # name → Index, or an object with the same interface
        self.synced = False
        # version of the last list or event; None before the first list
        self.version: str | None = None
        self.must_list = True
        self.relist_reason = "it had never seen any"
        self.back_off = BACK_OFF_FIRST
        # responses to earlier attempts are ignored
        self.attempt = 0
        component = client.component
        self.rng = Rng(component.world.seed, f"{component.address} watches {resource}")
        self.timer = f"informer: {resource} {namespace or ''} {field_selector or ''} {label_selector or ''}"
        # kind → the informer that starts when the first object of this kind is created
        self.sleepers: dict[str, Informer] = {}
        self.companions: list[Informer] = []  # informers that start together with this one
        self.linked: tuple[str, ...] = ()  # see `report_linked`
        self.then_linked: Callable[..., None] | None = None
        if woken_by is not None:
            woken_by.sleepers[BY_PLURAL[resource].kind] = self
            self.synced = True
        elif begins_with is not None:
            begins_with.companions.append(self)
            self.synced = True
        else:
            self.begin()

    def begin(self) -> None:
        """Start to list and watch."""
        self.synced = False
        for companion in self.companions:
            companion.wake()
        self.client.informers.append(self)
        if self.client.server is not None:
            self.on_connected()

    def wake(self) -> None:
        """Start the informer if it is not running."""
        if self not in self.client.informers:
            self.begin()

    def report_linked(self, resources: tuple[str, ...], then: Callable[[str], None]) -> None:
        """Call `then(resource)` when an object of one of `resources` has an owner or is being deleted.
        Each new watch reports it again. Only the informer of namespaces supports this."""
        self.linked, self.then_linked = resources, then

    def index(self, name: str, values_of: Callable[[Document], Iterable[str]]) -> Index:
        """The index `name`, created on first use. `values_of(document)` returns the values that a document is
        indexed by."""
        if name not in self.indices:
            self.indices[name] = index = Index(values_of)
            for key, document in self.cache.items():
                index.put(key, document)
        return self.indices[name]

    def add_handler(self, handler: Callable[[Event], None]) -> None:
        """Call `handler(event)` for every change from now on."""
        self.handlers.append(handler)

    def stop(self) -> None:
        """End the watch and clear the cache."""
        self.attempt += 1
        self.client.component.disarm(self.timer)
        self.client.close_watch(self)
        if self in self.client.informers:
            self.client.informers.remove(self)
        self.handlers, self.cache, self.because, self.because_of_spec, self.indices = [], {}, {}, {}, {}
        self.sleepers, self.companions, self.linked, self.then_linked = {}, [], (), None

    # Called by the client when its connection changes

    def on_connected(self) -> None:
        """A connection is open: resume where the informer stopped."""
        self.attempt += 1
        self.client.component.disarm(self.timer)
        self.resume(self.attempt)

    def on_disconnected(self) -> None:
        """The connection is lost, and with it the watch."""
        self.attempt += 1
        self.client.component.disarm(self.timer)

    def resume(self, attempt: int) -> None:
        """Send the next list or watch request."""
        if attempt != self.attempt or self.client.server is None:
            return
        with self.client.acting_for(self.agent):
            self.list_or_watch(attempt)

    def list_or_watch(self, attempt: int) -> None:
        """List the objects if the cache must be filled, or else watch from the last version."""
        if self.must_list:
            options = {**self.selection, "resourceVersion": "0" if self.version is None else self.version}
            if self.version == "":
                del options["resourceVersion"]
            self.client.list(
                self.resource, self.namespace, options, then=self.on_list_reply, argument=attempt, because=()
            )
        else:
            watch_options: dict[str, Any] = {
                **self.selection,
                "resourceVersion": self.version,
                "allowWatchBookmarks": True,
                "timeoutSeconds": str(WATCH_SECONDS + self.rng.below(WATCH_SECONDS)),
            }
            if self.sleepers:
                watch_options["firstOf"] = tuple(sleeper.resource for sleeper in self.sleepers.values())
            if self.linked:
                watch_options["firstLinkedOf"] = self.linked
            self.client.open_watch(self, watch_options)

    def retry_later(self) -> None:
        """Retry after the back-off."""
        component = self.client.component
        delay = self.back_off + component.rng.below(self.back_off)
        self.back_off = min(self.back_off * 2, BACK_OFF_MAX)
        self.attempt += 1
        action = "lists" if self.must_list else "watches"
        component.arm(
            self.timer, delay, self.resume, self.attempt, then=f"Then it {action} {self.resource} again."
        )

    def on_list_reply(self, reply: Reply, attempt: int) -> None:
        """Handle the result of a list request."""
        if attempt != self.attempt:
            return
        if not reply.ok:
            if self.version is not None:
                # the last known version is no longer available: request the newest
                self.version = ""
            self.retry_later()
            return
        component = self.client.component
        component.record(Relisted(component.address, self.resource, self.relist_reason), because=())
        self.back_off = BACK_OFF_FIRST
        self.apply_list((reply, attempt))

    def apply_list(self, entry: tuple[Reply, int]) -> None:
        """Take over a list, in several events if its handlers need much work. Then start to watch."""
        reply, attempt = entry
        if attempt != self.attempt:
            return
        component = self.client.component
        if not self.replace(reply):
            component.after(0, self.apply_list, entry, ())
            return
        self.must_list = False
        self.version = reply.body["metadata"]["resourceVersion"]
        if not self.synced:
            self.synced = True
            if self.then_synced is not None:
                component.world.because = ()
                self.then_synced(self)
        if attempt == self.attempt:
            self.resume(attempt)

    def replace(self, reply: Reply) -> bool:
        """Update the cache to match the list, and call the handlers for every difference. Returns False if it
        stopped early, because this event has done enough."""
        cost_limit = meter.spent + HANDLERS_COST_MAX
        documents = {key_of(document): document for document in reply.body["items"]}
        if not self.synced:
            self.removals = {key: because for key, because in reply.causes.items() if key not in documents}
        for key in [key for key in self.cache if key not in documents]:
            if meter.spent > cost_limit:
                return False
            # the deletion was missed: use its causes, or else the last known ones
            self.put(DELETED, key, self.cache[key], reply.causes.get(key) or self.because.get(key, ()))
        for key, document in documents.items():
            old = self.cache.get(key)
            if old is None or old["metadata"]["resourceVersion"] != document["metadata"]["resourceVersion"]:
                if meter.spent > cost_limit:
                    return False
                if old is not None and old["metadata"].get("uid") != document["metadata"].get("uid"):
                    self.put(DELETED, key, old, self.because.get(key, ()))
                    old = None
                self.put(ADDED if old is None else MODIFIED, key, document, reply.causes.get(key, ()))
        return True

    # Called by the client for events of the watch

    def on_events(self, events: tuple[WatchEvent, ...]) -> None:
        """Handle the events of the watch."""
        self.back_off = BACK_OFF_FIRST
        attempt, cost_limit = self.attempt, meter.spent + HANDLERS_COST_MAX
        for type_, document, because in events:
            if meter.spent > cost_limit:  # a new watch delivers the rest
                self.client.close_watch(self)
                self.on_ended("its handlers fell behind")
                return
            if self.sleepers and document["kind"] in self.sleepers:
                self.sleepers.pop(document["kind"]).begin()
                continue
            if self.then_linked and (resource := BY_KIND[document["kind"]].plural) != self.resource:
                self.then_linked(resource)
                continue
            self.version = document["metadata"]["resourceVersion"]
            if type_ != "BOOKMARK":
                self.put(type_, key_of(document), document, because)
                if attempt != self.attempt:
                    return  # a handler stopped this informer

    def on_refused(self, status: Document) -> None:
        """The server refused the watch. `status`: the Status document."""
        if status["code"] == GONE:
            self.must_list = True
            self.relist_reason = "the revision that it had reached is no longer kept"
            self.version = ""
        self.retry_later()

    def on_ended(self, why: str) -> None:
        """The watch ended normally. Start the next one at the last version."""
        self.attempt += 1
        self.resume(self.attempt)

    def put(self, type_: str, key: str, document: Document, because: Causes) -> None:
        """Update one object in the cache and call the handlers."""
        old = self.cache.get(key)
        if type_ == DELETED:
            self.cache.pop(key, None)
            self.because.pop(key, None)
            self.because_of_spec.pop(key, None)
            event = Event(DELETED, key, document, None, because)
            for index in self.indices.values():
                index.remove(key)
        else:
            self.cache[key] = document
            self.because[key] = because
            if self.resource in EXPLAINED_BY_SPEC and (old is None or old["spec"] != document["spec"]):
                self.because_of_spec[key] = because
            event = Event(ADDED if old is None else MODIFIED, key, old, document, because)
            for index in self.indices.values():
                index.put(key, document)
        world = self.client.component.world
        for handler in self.handlers:
            world.because = because
            handler(event)
