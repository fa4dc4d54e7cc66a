"""Handles writes: compute the new object from the cached one, and let etcd compare versions. If another write
came first, compute it again from the newest object.

Source: apiserver `pkg/storage/etcd3/store.go` (GuaranteedUpdate), `pkg/registry/generic/registry/store.go`.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from itertools import chain
from typing import TYPE_CHECKING, Any

from ..api.document import Document, frozen, get, key_of, replaced
from ..api.errors import AlreadyExists, BadRequest, Conflict, MethodNotAllowed, NotFound, StatusError, Timeout
from ..api.resource import Resource
from ..api.resources import Pod
from ..api.resources.reviews import Binding
from ..api.sizes import size_of
from ..api.times import timestamp
from ..etcd.messages import Compare, Delete, Get, Put, Range, RangeReply, Txn, TxnReply
from ..kernel.clock import Duration, Instant, minutes, ms, seconds
from ..kernel.component import Part
from ..kernel.cost import EVENT_COST_MAX, budget, charge, units_left
from ..kernel.journal import Causes
from . import admission, storage
from .admission.attempt import NotYet
from .authentication import APISERVER, User
from .authorization import decide
from .connections import CONNECTIONS, connection_outcome
from .creation import creation_outcome, decode_body, subresource_body
from .deletion import deletion_outcome
from .escalation import PROTECTED, check_escalation
from .limits import check_values, is_user_client
from .messages import Request, Response
from .names import can_depend_on_name, series_of
from .operation import Operation
from .outcome import Context, Keep, Outcome, Remove, Reserve, Write, response_of
from .rbac import Asked
from .reads import list_document, selection_of
from .reviews import ANSWERS
from .tokens import issued
from .update import binding_outcome, update_outcome

if TYPE_CHECKING:
    from .server import APIServer


EVENT_TTL = minutes(60)  # --event-ttl
NOT_YET_PAUSE, NOT_YET_TIMEOUT = ms(150), ms(1500)  # for NotYet: ten attempts
ATTEMPTS_MAX = 5  # attempts of an update: MaxRetryWhenPatchConflicts
RESERVE_PAUSE, RESERVE_TIMEOUT = ms(20), seconds(10)
NAME_ATTEMPTS_MAX = 8
MUTATORS = ("mutatingadmissionpolicybindings", "mutatingwebhookconfigurations")
EXPIRY_COST = 50  # of deleting one event


class Writes(Part):
    """The write requests of one API server."""

    __slots__ = ("server", "committed", "objects")

    def __init__(self, server: APIServer) -> None:
        self.server = server
        # revision → operations that are answered when the cache has reached it
        self.committed: dict[int, list[Operation]] = {}
        self.objects = Lookup(self)

    def write(self, operation: Operation) -> None:
        """Start a write, based on the cached object."""
        request, kind = operation.request, operation.kind
        if kind.plural in ANSWERS:
            self.answer_review(operation)
            return
        if kind is Binding:  # the older path of pods/NAME/binding
            name = get(request.body, "metadata.name") if isinstance(request.body, dict) else None
            if not isinstance(name, str | None):
                raise BadRequest("the name of a Binding must be a string")
            request = replace(request, resource=Pod.plural, name=name, subresource="binding")
            operation.request, operation.kind = request, Pod
        if request.verb != "create" or request.subresource:
            if not request.name:
                raise MethodNotAllowed(kind.qualified(), request.verb)
            self.locate(operation)
        self.attempt(operation)

    def connect(self, operation: Operation) -> None:
        """Start a request for a command or a port of a pod. It stores nothing, but passes admission."""
        operation.is_fresh = True
        self.attempt(operation)

    def answer_review(self, operation: Operation) -> None:
        """Answer a review, which is not stored."""
        request, kind = operation.request, operation.kind
        review, warnings = decode_body(request, kind, request.body)
        if kind.namespaced:
            review = replaced(review, "metadata.namespace", request.namespace)
        operation.outcome = Keep(review, warnings)
        status = ANSWERS[kind.plural](review, operation.user, self.objects, self.server.clock)
        self.server.reply(operation, 201, {**review, "status": status}, operation.because)

    def locate(self, operation: Operation) -> None:
        """Set the operation's key, and its current object from the cache."""
        request, kind = operation.request, operation.kind
        operation.key = storage.etcd_key(kind, request.namespace, request.name or "")
        key = f"{request.namespace}/{request.name}" if kind.namespaced else request.name or ""
        operation.cached = cached = self.server.cache.of_kind(kind.plural).get(key)
        operation.current = None if cached is None else to_served_version(kind, cached.document)

    def attempt(self, operation: Operation, answers: dict[str, str] | None = None) -> None:
        """Compute the outcome and send the transaction. If it fails because the cached object may be old,
        read the newest one and try again. `answers`: those of the webhooks."""
        request, world = operation.request, self.server.world
        series = series_of(request)
        rng = self.server.rng if series is None else world.series.current(series)
        is_from_outside = is_user_client(operation.client)
        context = Context(
            self.server.clock, rng, self.objects, operation.user, operation.taken, is_from_outside
        )
        objects = self.objects
        objects.answers, objects.waited, objects.changes = answers or {}, 0, []
        try:
            outcome = compute_outcome(operation, context)
            if operation.kind.plural in PROTECTED and request.verb != "delete":
                check_escalation(request, operation.user, outcome.document, operation.current, objects)
        except StatusError as error:
            if series is not None and can_depend_on_name(error) and not request.options.get("dryRun"):
                world.series.advance(series)
            if isinstance(error, NotYet) and world.now - operation.asked < NOT_YET_TIMEOUT:
                self.server.after(NOT_YET_PAUSE, self.decide_again, (operation, objects.answers))
            elif objects.waited:
                self.server.after(objects.waited, self.fail_after_webhooks, (operation, error))
            elif operation.is_fresh or not self.read_newest(operation):
                raise
            return
        finally:
            self.server.audit.admitted(request, operation.client, objects.changes, objects.answers)
            objects.changes = []
        if objects.waited:  # then decide again, because other objects may have changed meanwhile
            self.server.after(objects.waited, self.decide_again, (operation, objects.answers))
            return
        if isinstance(outcome, Reserve):
            self.reserve(operation, outcome)
            return
        if request.subresource in CONNECTIONS:
            self.server.kubelets.begin(operation)
            return
        if isinstance(outcome, Keep) and not operation.is_fresh:
            self.read_newest(operation)
            return
        if operation.current is None and not request.subresource:
            self.check_quota(operation, outcome.document)
        if isinstance(outcome, Write) and not request.verb.startswith("delete"):
            self.check_size(operation, outcome.document, is_from_outside)
        if series is not None and not request.options.get("dryRun"):
            world.series.advance(series)
        operation.outcome = outcome
        self.carry_out(operation, outcome)

    def reserve(self, operation: Operation, reservation: Reserve) -> None:
        """Store the status of the other object, if it is unchanged since it was read."""
        request, metadata = operation.request, reservation.document["metadata"]
        operation.outcome = reservation.then
        if request.options.get("dryRun"):
            self.carry_out(operation, reservation.then)
            return
        key = storage.etcd_key(reservation.kind, metadata["namespace"], metadata["name"])
        compare = Compare(key, "mod", int(metadata["resourceVersion"]))
        put = self.make_put(key, storage.encode(reservation.document, request.user))
        message = Txn(self.server.next_id(), (compare,), (put,), (), self.make_journal_note(operation))
        self.server.ask_etcd(operation, message, self.on_reserve_reply)

    def on_reserve_reply(self, operation: Operation, reply: TxnReply) -> None:
        """Carry out the write, or decide again when the cache has the newer status."""
        assert operation.outcome is not None, "it was decided before the reservation"
        if reply.succeeded:
            self.carry_out(operation, operation.outcome)
        elif self.server.world.now < operation.asked + RESERVE_TIMEOUT:
            self.server.after(RESERVE_PAUSE, self.decide_again, (operation, {}))
        else:
            raise Timeout("couldn't update PodDisruptionBudget due to conflicts", 10)

    def make_put(self, key: str, value: Document) -> Put:
        """Return the operation of a transaction that stores `value`."""
        return Put(key, frozen(value) if self.server.reflector.is_guarded else value)

    def make_journal_note(self, operation: Operation) -> tuple[Any, ...]:
        """Return who asked for a transaction: client, server, verb, resource, instant, agent and user."""
        request = operation.request
        resource_path = (
            f"{request.resource}/{request.subresource}" if request.subresource else request.resource
        )
        return (
            operation.client,
            self.server.address,
            request.verb,
            resource_path,
            operation.asked,
            request.agent,
            request.user,
        )

    def decide_again(self, entry: tuple[Operation, dict[str, str]]) -> None:
        """Decide after a wait, with the answers of the webhooks."""
        operation, answers = entry
        self.server.proceed(operation, self.attempt, answers)

    def fail_after_webhooks(self, entry: tuple[Operation, StatusError]) -> None:
        """Respond with an error that had to wait for webhooks."""
        self.server.fail(*entry)

    def check_quota(self, operation: Operation, new: Document) -> None:
        """Raise Forbidden when the cluster is full. Objects that are being created count as existing."""
        if operation.kind.plural == "events" and not is_user_client(operation.client):
            return
        being_created = [
            other.outcome.document
            for other in self.operations_in_flight()
            if other.request.verb == "create" and isinstance(other.outcome, Write)
        ]
        self.server.quota.check(operation.kind, new, self.server.cache, being_created)

    def check_size(self, operation: Operation, new: Document, is_from_outside: bool) -> None:
        """Raise RequestEntityTooLarge or Forbidden if an object is too large to store. What a component
        writes counts only as far as a policy or a webhook may have made it grow."""
        request, server = operation.request, self.server
        if not is_from_outside and not any(map(server.cache.of_kind, MUTATORS)):
            return
        size = size_of(new)
        charge(size.cost // 2)
        if is_from_outside:
            check_values(operation.kind, new, size)
        sent, before = size_of(request.body).cost, size_of(operation.current).cost
        # A small patch of a large object is a small write.
        if is_from_outside:
            written = max(min(sent, size.cost), size.cost - before)
        else:
            written = size.cost - max(sent, before)
        is_duplicate = operation.current is None and server.cache.find(operation.kind.plural, key_of(new))
        if not request.options.get("dryRun") and not is_duplicate:
            server.quota.count_written(operation.kind, new, written, server.world)

    def operations_in_flight(self) -> Iterable[Operation]:
        """The operations whose result is not in the cache yet."""
        return chain(self.server.pending.values(), *self.committed.values())

    def read_newest(self, operation: Operation) -> bool:
        """Read the object again, or for a creation its namespace. Returns False when that would not help."""
        request, kind = operation.request, operation.kind
        if operation.key:
            self.server.ask_etcd(operation, Range(self.server.next_id(), operation.key), self.on_newest_read)
            return True
        if kind.namespaced and self.server.cache.find("namespaces", request.namespace or "") is None:
            key = storage.FOLDERS["namespaces"] + (request.namespace or "")
            self.server.ask_etcd(operation, Range(self.server.next_id(), key), self.on_namespace_read)
            return True
        return False

    def on_newest_read(self, operation: Operation, reply: RangeReply) -> None:
        """The newest version of the object has arrived."""
        newest = storage.decode(reply.key_values[0]) if reply.key_values else None
        operation.current = to_served_version(operation.kind, newest)
        operation.is_fresh = True
        self.attempt(operation)

    def on_namespace_read(self, operation: Operation, reply: RangeReply) -> None:
        """The cache has caught up, so it is certain now whether the namespace exists."""
        operation.is_fresh = True
        self.attempt(operation)

    def carry_out(self, operation: Operation, outcome: Outcome) -> None:
        """Send the outcome to etcd, unless there is nothing to store."""
        request, kind = operation.request, operation.kind
        document = outcome.document
        if isinstance(outcome, Keep) or request.options.get("dryRun"):
            is_new = operation.current is None
            if is_new and self.server.cache.find(kind.plural, key_of(document)) is not None:
                raise self.already_exists_error(kind, document)
            self.server.reply(operation, *response_of(request, kind, outcome, document), operation.because)
            return
        self.server.ask_etcd(operation, self.make_transaction(operation, outcome), self.on_txn_reply)

    def make_transaction(self, operation: Operation, outcome: Write | Remove) -> Txn:
        """Return a transaction that stores the outcome if the object is unchanged and its claims are free.
        Otherwise it reads them."""
        kind, current = operation.kind, operation.current
        metadata = outcome.document["metadata"]
        key = operation.key or storage.etcd_key(kind, metadata.get("namespace"), metadata["name"])
        version = 0 if current is None else int(current["metadata"]["resourceVersion"])
        compares = [Compare(key, "mod", version)]
        reads = [Get(key)]
        writes: list[Put | Delete]
        if isinstance(outcome, Remove):
            writes = [Delete(key), *map(Delete, outcome.claims)]
        else:
            value = storage.encode(kind.stored(outcome.document), operation.request.user, operation.cached)
            writes = [self.make_put(key, value)]
            for claim in outcome.claims:
                compares.append(Compare(claim, "mod", 0))
                writes.append(Put(claim, key))
                reads.append(Get(claim))
            writes += map(Delete, outcome.freed)
        note = self.make_journal_note(operation)
        return Txn(self.server.next_id(), tuple(compares), tuple(writes), tuple(reads), note)

    def on_txn_reply(self, operation: Operation, reply: TxnReply) -> None:
        """The transaction was committed, or another write came first."""
        if reply.succeeded:
            if isinstance(operation.outcome, Write):
                operation.current = to_served_version(operation.kind, storage.decode(reply.results[0][0]))
            if self.server.cache.revision >= reply.revision or not self.server.reflector.is_following:
                self.finish(operation, operation.because)
            else:
                self.committed.setdefault(reply.revision, []).append(operation)
            return
        operation.attempts += 1
        operation.is_fresh = True
        existing, *claims = reply.results
        operation.taken |= frozenset(key_value.key for claim in claims for key_value in claim)
        if operation.request.verb == "create" and not operation.key:
            self.retry_create(operation, is_taken=bool(existing))
            return
        if operation.attempts >= ATTEMPTS_MAX:
            raise Conflict(operation.kind.qualified(), operation.request.name or "")
        operation.current = to_served_version(
            operation.kind, storage.decode(existing[0]) if existing else None
        )
        self.attempt(operation)

    def retry_create(self, operation: Operation, is_taken: bool) -> None:
        """Retry a creation that etcd refused. If the name is taken, another is generated, unless the client
        chose it."""
        assert operation.outcome is not None, "a creation was decided before it was sent"
        requested_name = operation.request.body.get("metadata", {}).get("name") or operation.request.name
        if is_taken and (requested_name or operation.attempts >= NAME_ATTEMPTS_MAX):
            raise self.already_exists_error(operation.kind, operation.outcome.document)
        self.attempt(operation)

    def already_exists_error(self, kind: type[Resource], new: Document) -> AlreadyExists:
        """The error for a new object whose name is taken."""
        error = AlreadyExists(kind.qualified(), new["metadata"]["name"])
        if get(self.server.cache.find(kind.plural, key_of(new)) or {}, "metadata.deletionTimestamp"):
            error.message = f"object is being deleted: {error.message}"
        return error

    def finish(self, operation: Operation, because: Causes) -> None:
        """Send the response for a write that is stored."""
        outcome = operation.outcome
        assert outcome is not None, "what is stored was decided"
        stored = operation.current if isinstance(outcome, Write) else outcome.document
        assert stored is not None, "what was written is there"
        self.server.reply(
            operation, *response_of(operation.request, operation.kind, outcome, stored), because
        )
        self.server.definitions.written(operation.kind, stored)
        self.server.availability.written(operation.kind)

    def expire_events(self) -> None:
        """Delete the events that were not updated for an hour. Upstream's events share a lease of etcd for a
        minute, so they too stay up to a minute longer."""
        if self.server.clock < EVENT_TTL:
            return
        world = self.server.world
        oldest = timestamp(self.server.clock - EVENT_TTL)
        because, world.because = world.because, ()
        with budget(EVENT_COST_MAX):
            for cached in list(self.server.cache.of_kind("events").values()):
                metadata = cached.document["metadata"]
                if units_left() < EVENT_COST_MAX // 4:
                    break  # the others are deleted next time
                if (cached.document.get("lastTimestamp") or metadata["creationTimestamp"]) < oldest:
                    charge(EXPIRY_COST)
                    request = Request(
                        0, "delete", "events", metadata["namespace"], metadata["name"], user=APISERVER
                    )
                    self.server.handle(request, client="")
        world.because = because

    def delete_collection(self, operation: Operation) -> None:
        """Delete the selected objects one by one, and return their list."""
        request, kind = operation.request, operation.kind
        selected = self.server.cache.selected(kind.plural, selection_of(request, kind))
        operation.left = len(selected)
        if not selected:
            empty_list = list_document(kind, [], self.server.cache.revision)
            self.server.answer(operation.client, Response(request.id, 200, empty_list), operation.because)
        children = []
        for _, cached in selected:
            metadata = cached.document["metadata"]
            deletion = replace(
                request, verb="delete", name=metadata["name"], namespace=metadata.get("namespace")
            )
            child = Operation(
                deletion, operation.client, kind, operation.user, operation.because, operation.asked
            )
            child.parent = operation
            children.append(child)
        self.server.proceed_with_all((children, self.delete_part))

    def delete_part(self, operation: Operation) -> None:
        """Delete one object of a deletecollection."""
        self.locate(operation)
        self.attempt(operation)

    def on_object_deleted(self, parent: Operation, body: Document | None, because: Causes) -> None:
        """One object of a deletecollection was deleted, or did not exist any more."""
        if parent.left <= 0:
            return
        parent.left -= 1
        if body is not None and body.get("kind") == parent.kind.kind:
            parent.items.append(body)
        if parent.left == 0:
            deleted = list_document(parent.kind, parent.items, self.server.cache.revision)
            self.server.answer(parent.client, Response(parent.request.id, 200, deleted), because)


def to_served_version(kind: type[Resource], document: Document | None) -> Document | None:
    """A stored object in the version of the request."""
    return kind.served(document) if kind.converts and document is not None else document


class Lookup:
    """Looks up objects for the checks of a request; see Objects (admission/attempt.py)."""

    __slots__ = ("writes", "settings", "waited", "answers", "changes")

    def __init__(self, writes: Writes) -> None:
        self.writes = writes
        self.settings = writes.server.settings
        self.waited: Duration = 0
        self.answers: dict[str, str] = {}
        self.changes: list[tuple[str, Document, Document]] = []

    @property
    def now(self) -> Instant:
        return self.writes.server.clock

    def find(self, plural: str, key: str) -> Document | None:
        """The object of that key, or None."""
        return self.writes.server.cache.find(plural, key)

    def all(self, plural: str) -> list[Document]:
        """All objects of a kind. Raises TooExpensive."""
        documents = self.writes.server.cache.all(plural)
        if documents:
            if plural in self.writes.server.world.ignored_resources:
                return []
            charge(len(documents) // 2)
        return documents

    def allows(self, user: User, verb: str, group: str, resource: str, name: str) -> bool:
        """Whether a user has a right in the whole cluster."""
        return decide(user, Asked(verb, group, resource, name=name), self).is_allowed

    def bindings(self, namespace: str, kind: str, name: str) -> list[Document]:
        """The bindings of a subject. Raises TooExpensive."""
        cache = self.writes.server.cache
        keys = cache.bindings.keys.get((namespace, kind, name), ())
        charge(1 + len(keys))
        cached_bindings = cache.of_kind("rolebindings" if namespace else "clusterrolebindings")
        return [cached_bindings[key].document for key in keys]

    def newest(self, plural: str) -> list[Document]:
        """All objects of a kind, including the writes of this server that are not committed yet."""
        documents = {key_of(document): document for document in self.all(plural)}
        for operation in self.writes.operations_in_flight():
            if operation.kind.plural == plural and isinstance(operation.outcome, Write):
                documents[key_of(operation.outcome.document)] = operation.outcome.document
        return list(documents.values())

    def new_uid(self) -> str:
        """A new unique ID."""
        return self.writes.server.rng.uuid()

    def choose(self, count: int) -> int:
        """A random number below `count`."""
        return self.writes.server.rng.below(count)

    def post(self, pod: Document, port: int, path: str, content: str, timeout: Duration) -> Any:
        """Send a request to a program in a pod. Returns its `Reply`, or None after the timeout."""
        server = self.writes.server
        machine = server.world.machines.get(get(pod, "spec.nodeName"))
        reply = None
        if machine and machine.power and server.world.links.is_open(server.machine.name, machine.name):
            programs = machine.components["containers"].programs  # type: ignore[attr-defined]  # a higher layer
            reply = programs.respond(get(pod, "status.podIP"), port, server.machine.name, path, "", content)
        took = timeout if reply is None else reply.took
        self.waited += min(took, timeout)
        return None if took >= timeout else reply


def compute_outcome(operation: Operation, context: Context) -> Outcome | Reserve:
    """Compute the outcome of a write."""
    request, kind, current = operation.request, operation.kind, operation.current
    if request.subresource in CONNECTIONS:
        return connection_outcome(request, kind, context)
    if request.subresource == "token":
        if current is None:
            raise NotFound(kind.qualified(), request.name or "")
        token_request = subresource_body(request, "authentication.k8s.io/v1", "TokenRequest")
        admission.review(context.attempt("create", request, kind, token_request, current), context.objects)
        return Keep(issued(current, request.body, context.objects, context.now))
    if request.subresource == "binding":
        return binding_outcome(request, kind, current, context)
    if request.subresource == "eviction" or request.verb == "delete":
        return deletion_outcome(request, kind, current, context)
    if request.verb == "create":
        return creation_outcome(request, kind, context)
    return update_outcome(request, kind, current, context)
