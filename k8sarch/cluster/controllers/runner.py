"""Runs one controller: enqueues the keys that changes affect, calls `reconcile`, and executes the resulting
steps.

A key is reconciled only when the informers have seen everything that its last plan wrote ("expectations"), or
after five minutes. The steps of one key run in order; different keys run in parallel. If a step is refused,
the rest of its plan is dropped and the key is retried after a back-off that doubles each time.

Source: pkg/controller/controller_utils.go (ControllerExpectations, slowStartBatch). Upstream's expectations
count creations and deletions. These store the resourceVersion of what was written, with the same effect.

Simplified: a controller gives up on an object that needs more than about 0.1 s of computing at once. It
writes the event FailedSync, and tries again later.
"""

from dataclasses import dataclass, field

from ..api.document import Document, key_of, split_key
from ..api.resources import BY_PLURAL
from ..client.client import Client, Reply
from ..client.event_recorder import EventRecorder
from ..client.informer import Event
from ..client.work_queue import WorkQueue
from ..kernel.clock import Instant, minutes, seconds
from ..kernel.component import Component
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget, charge
from ..kernel.journal import Causes, merge
from .accounts import only_updates
from .controller import Cache, Controller, Watch
from .facts import PlanMade, PlanRefused
from .plan import (
    Create,
    Delete,
    Empty,
    InParallel,
    Patch,
    Read,
    Record,
    RequestStep,
    Requeue,
    StartTimer,
    Step,
    StopTimer,
    Update,
    VerifyCurrent,
    VerifyGone,
    Why,
    WriteEvent,
    is_denial,
)

EXPECTATIONS_TIMEOUT = minutes(5)
EMPTY_TIMEOUT = minutes(1)
KEPT_PAUSE = seconds(8)  # upstream: half of the estimated 15 s, plus 1 s
STEP_COST = 10
STEPS_SHOWN = 12  # maximum number of steps that are recorded in PlanMade


@dataclass(slots=True)
class Plan:
    """A plan that is being executed. `because`: the causes of the next step. `base`: the causes of the
    whole plan."""

    key: str
    steps: tuple[Step, ...]
    base: Causes
    because: Causes
    place: int = 0
    batch: int = 1  # for InParallel: the number of parallel steps
    sent: int = 0  # for InParallel: the number of steps already sent
    answers_due: int = 0
    has_effect: bool = False  # whether a request did more than to write what was stored already
    seen: dict[str, int] = field(default_factory=dict)  # resource → its informer's version before the writes
    refusal: str = ""
    denial: tuple[Step, str] | None = None  # the step that was denied, and the message
    is_moot: bool = False  # its namespace is being deleted, so the rest is skipped
    # (resource, document) of the objects that the plan deleted and that finalizers keep
    kept: list[tuple[str, Document]] = field(default_factory=list)


@dataclass(slots=True)
class Expectation:
    """What the informers must have seen before a key is reconciled again."""

    until: Instant
    versions: dict[str, int] = field(default_factory=dict)  # resource → resourceVersion
    gone: list[tuple[str, str, str]] = field(default_factory=list)  # (resource, key, uid)


class Runner:
    """Runs one controller on the shared informers."""

    def __init__(
        self,
        component: Component,
        client: Client,
        events: EventRecorder,
        cache: Cache,
        controller: Controller,
    ) -> None:
        self.component = component
        self.client = client
        self.events = events
        self.cache = cache
        self.controller = controller
        self.queue = WorkQueue(component, controller.name, self.work, controller.workers)
        self.expected: dict[str, Expectation] = {}
        self.deferred: dict[str, Causes] = {}  # key → causes of a `reconcile` that had to wait
        self.timers: dict[str, bool] = {}
        self.is_open = False  # whether all informers have synced
        self.began: Causes = ()  # the change that made this process the leader
        self.needed: list[str] = []  # the built-in resources that it follows
        for watch in controller.watches:
            self.follow(watch)

    def follow(self, watch: Watch | None) -> None:
        """Enqueue the keys that later changes of a resource affect."""
        if watch is not None:
            if watch.resource in BY_PLURAL:  # a custom one may never be served
                self.needed.append(watch.resource)
            self.cache.informers[watch.resource].add_handler(Handler(self, watch).changed)

    def open(self, began: Causes = ()) -> None:
        """Start to reconcile, after all informers have synced.

        Objects that were deleted while there was no leader leave no event. The first decisions therefore also
        get `began` as a cause: the change that made this process the leader. If a pod was deleted after the
        last change of its owner, that deletion becomes the main cause for the owner.
        """
        held, self.deferred = self.deferred, {}
        for key, because in held.items():
            self.queue.add(key, because)
        if self.is_open:
            # A rarely used kind is listed later. Its objects can lack causes after an API server restart.
            self.queue.add_cause(began, only_if_none=True)
            return
        self.is_open, self.began = True, began
        for pod, because in self.cache.informers["pods"].removals.items():
            self.queue.add_newer_cause(pod.rpartition("-")[0], because)  # the key of its owner
        self.queue.add_cause(began)
        if self.controller.tick:
            self.component.after(0, self.tick, None, ())

    def tick(self, _: None) -> None:
        """Enqueue the keys that the controller returns from `due_keys`."""
        self.component.arm(
            f"tick: {self.controller.name}",
            self.controller.tick,
            self.tick,
            then=f"Then the {self.controller.name} controller checks all its objects.",
        )
        for key in self.controller.due_keys(self.cache):
            self.queue.add(key, ())

    # Reconciling a key

    def work(self, key: str) -> None:
        """Reconcile a key and start to execute the plan."""
        world = self.component.world
        because = world.because
        if not self.is_open or not self.has_synced() or not self.is_up_to_date(key):
            self.deferred[key] = merge(self.deferred.get(key, ()), because)
            self.queue.done(key)
            return
        held = self.deferred.pop(key, ())
        if held:
            because = merge(held, because)
        try:
            with budget(EVENT_COST_MAX):
                steps = tuple(map(charged, self.controller.reconcile(key, self.cache)))
        except TooExpensive:
            self.give_up(Plan(key, (), because, because, refusal="TooExpensive"))
            return
        if not steps:
            self.queue.forget(key)
            self.queue.done(key)
            return
        self.advance(Plan(key, steps, because, because))

    def give_up(self, plan: Plan) -> None:
        """Report that a key needs more work than one event may cost, and retry it later."""
        resource = self.controller.watches[0].resource if self.controller.watches else ""
        document = self.cache.find(resource, plan.key)
        if document is not None:
            message = f"The {self.controller.name} controller gave up: this object is too large to simulate"
            self.events.record(document, "Warning", "FailedSync", message, plan.because)
        self.retry_later(plan)

    def has_synced(self) -> bool:
        """Return whether no informer of this controller waits for its first list."""
        informers = self.cache.informers
        return all(informers[resource].synced for resource in self.needed)

    def is_up_to_date(self, key: str) -> bool:
        """Return whether the informers have seen what was last written for the key."""
        expected = self.expected.get(key)
        if expected is None:
            return True
        if expected.until > self.component.world.now:
            for resource, version in expected.versions.items():
                informer = self.cache.informers.get(resource)  # None if its definition was deleted
                if informer is not None and int(informer.version or 0) < version:
                    return False
            for resource, object_key, uid in expected.gone:
                found = self.cache.find(resource, object_key)
                metadata = {} if found is None else found["metadata"]
                if metadata.get("uid") == uid and "deletionTimestamp" not in metadata:
                    return False
        del self.expected[key]
        return True

    def expect(self, key: str, resource: str, reply: Reply, step: Step) -> None:
        """Remember what a successful step wrote, until the informers have seen it."""
        if resource not in self.cache.informers:
            return
        expected = self.expected.get(key)
        if expected is None:
            until = self.component.world.now + EXPECTATIONS_TIMEOUT
            expected = self.expected[key] = Expectation(until)
            self.queue.add_after(key, EXPECTATIONS_TIMEOUT)
        if isinstance(step, Delete):
            expected.gone.append((resource, key_of(step.document), step.document["metadata"]["uid"]))
        else:
            expected.versions[resource] = max(expected.versions.get(resource, 0), version_in(reply))

    # Executing a plan

    def advance(self, plan: Plan) -> None:
        """Execute steps until one needs a reply from the API server."""
        while plan.place < len(plan.steps):
            step = plan.steps[plan.place]
            if isinstance(step, InParallel):
                if plan.sent < len(step.steps):
                    self.send_batch(plan, step)
                    return
                plan.batch, plan.sent = 1, 0
            elif isinstance(step, Update | Requeue) and plan.kept:
                report = self.controller.on_kept(plan.key, plan.kept, self.cache)
                if report is not None:
                    self.send_status(report, plan.because)
                self.queue.add_after(plan.key, KEPT_PAUSE, merge(plan.because, plan.base))
                self.queue.done(plan.key)
                return
            elif isinstance(step, RequestStep):
                plan.answers_due = 1
                self.send(plan, step)
                return
            else:
                self.execute_locally(plan, step)
            plan.place += 1
        self.queue.forget(plan.key)
        self.queue.done(plan.key)
        if plan.key in self.deferred:
            self.queue.add(plan.key, self.deferred.pop(plan.key))

    def execute_locally(self, plan: Plan, step: Step) -> None:
        """Execute a step that needs no request."""
        component = self.component
        match step:
            case Why(message, because, compared):
                fact = PlanMade(
                    self.controller.name,
                    plan.key,
                    message,
                    component.address,
                    compared,
                    requested_steps(plan),
                )
                # The causes of an object are lost when all API servers restart.
                causes = plan.base if because is None else because or plan.base or self.began
                plan.because = (component.record(fact, causes),)
            case Record(fact, because):
                plan.because = plan.base = (
                    component.record(fact, plan.base if because is None else because),
                )
            case WriteEvent(about, type_, reason, message):
                self.events.record(about, type_, reason, message, plan.because)
            case StartTimer(timer, delay, then, fact, because, key):
                causes = plan.base if because is None else because
                if fact is not None:
                    causes = merge((component.record(fact, causes),), causes)
                self.timers[timer] = True
                component.arm(timer, delay, self.timer_ended, (timer, key or plan.key), causes, then)
            case StopTimer(timer, fact):
                if self.timers.pop(timer, False):
                    component.disarm(timer)
                if fact is not None:
                    component.record(fact, plan.base)
            case Requeue(delay, keeps_causes):
                # If neither time nor a request changes anything, the same plan would follow without end.
                if delay > 0 or plan.has_effect:
                    self.queue.add_after(plan.key, delay, plan.base if keeps_causes else ())

    def timer_ended(self, entry: tuple[str, str]) -> None:
        """Enqueue the key of a timer that has ended."""
        timer, key = entry
        self.timers.pop(timer, None)
        self.queue.add(key, self.component.world.because, timer)

    def send_batch(self, plan: Plan, together: InParallel) -> None:
        """Send the next batch of parallel steps."""
        batch = together.steps[plan.sent : plan.sent + plan.batch]
        plan.sent += len(batch)
        plan.answers_due = len(batch)
        plan.batch *= 2
        for step in batch:
            self.send(plan, step)

    def send(self, plan: Plan, step: Step) -> None:
        """Send the request for one step."""
        client, because, argument = self.client, plan.because, (plan, step)
        if isinstance(step, Update | Patch) and step.resource in self.cache.informers:
            plan.seen.setdefault(step.resource, int(self.cache.informers[step.resource].version or 0))
        client.agent = self.controller.name
        match step:
            case Create(resource, document):
                client.create(resource, document, then=self.handle_reply, argument=argument, because=because)
            case Delete(resource, document, options):
                metadata = document["metadata"]
                client.delete(
                    resource,
                    metadata["name"],
                    metadata.get("namespace"),
                    {"preconditions": {"uid": metadata["uid"]}, **options},
                    then=self.handle_reply,
                    argument=argument,
                    because=because,
                )
            case Update(resource, document, subresource):
                client.update(
                    resource,
                    document,
                    subresource,
                    then=self.handle_reply,
                    argument=argument,
                    because=because,
                )
            case Patch(resource, key, changes, subresource):
                namespace, name = split_key(key)
                client.patch(
                    resource,
                    name,
                    namespace,
                    changes,
                    subresource,
                    options={"isUpdate": only_updates(self.controller.name, resource, subresource)},
                    then=self.handle_reply,
                    argument=argument,
                    because=because,
                )
            case Empty(resource, namespace):
                client.call(
                    "deletecollection",
                    resource,
                    namespace,
                    None,
                    None,
                    None,
                    None,
                    self.handle_reply,
                    argument,
                    because,
                    EMPTY_TIMEOUT,
                )
            case Read(resource, _, namespace, selector):
                client.list(
                    resource,
                    namespace,
                    {"labelSelector": selector},
                    then=self.handle_reply,
                    argument=argument,
                    because=because,
                )
            case VerifyGone(resource, _) | VerifyCurrent(resource, _):
                namespace, name = split_key(
                    step.key if isinstance(step, VerifyGone) else key_of(step.document)
                )
                client.get(
                    resource, name, namespace, then=self.handle_reply, argument=argument, because=because
                )
        client.agent = ""

    def handle_reply(self, reply: Reply, argument: tuple[Plan, RequestStep]) -> None:
        """Handle the reply to one step."""
        plan, step = argument
        plan.answers_due -= 1
        plan.has_effect = plan.has_effect or not changed_nothing(plan, step, reply)
        if reply.ok and contradicts_cache(step, reply.body):
            # The cache is outdated. Its next event will enqueue the key again.
            plan.place = len(plan.steps)
            self.advance(plan)
            return
        if isinstance(step, Read):
            self.controller.on_read(step, reply.body["items"] if reply.ok else [])
        elif isinstance(step, Create) and is_of_ending_namespace(reply):
            plan.is_moot = True
        elif not self.can_continue(reply, step):
            plan.refusal = plan.refusal or reply.reason or "Unknown"  # an error of etcd has no reason
            if is_denial(reply.message):
                plan.denial = step, reply.message
            notes = self.controller.on_refusal(step, reply.message, self.cache)
            for each in [notes] if isinstance(notes, WriteEvent) else notes or ():
                self.events.record(each.about, each.type, each.reason, each.message, plan.because)
        elif reply.ok and isinstance(step, Empty):
            plan.kept += [
                (step.resource, each) for each in reply.body["items"] if each["metadata"].get("finalizers")
            ]
        elif reply.ok and not isinstance(step, VerifyGone | VerifyCurrent | InParallel):
            self.expect(plan.key, step.resource, reply, step)
            note = self.controller.on_success(step, reply.body, self.cache)
            if note is not None:
                self.events.record(note.about, note.type, note.reason, note.message, plan.because)
        if plan.answers_due:
            return
        if plan.refusal:
            if plan.denial and isinstance(step, Create | Delete | Patch):
                self.write_status(plan, *plan.denial)
            self.retry_later(plan)
            return
        if plan.is_moot:
            plan.place = len(plan.steps)
            self.advance(plan)
            return
        if not isinstance(plan.steps[plan.place], InParallel):
            plan.place += 1
        self.advance(plan)

    def can_continue(self, reply: Reply, step: Step) -> bool:
        """Return whether the plan can continue after this reply."""
        if isinstance(step, VerifyGone | VerifyCurrent):
            return reply.ok or reply.reason == "NotFound"
        return (
            reply.ok
            or (reply.reason == "NotFound" and isinstance(step, Delete | Patch | Empty))
            or (reply.reason == "Conflict" and isinstance(step, Delete))
        )

    def write_status(self, plan: Plan, denied: Step, message: str) -> None:
        """Write the status that the rest of a dropped plan would have written. A quota or a webhook can
        refuse pods for hours, and the status must be up to date meanwhile."""
        for step in plan.steps[plan.place + 1 :]:
            if isinstance(step, Update) and step.subresource == "status":
                update = self.controller.status_after_denial(step, denied, message, self.cache)
                self.send_status(update, plan.because)

    def send_status(self, step: Update, because: Causes) -> None:
        """Write a status without waiting for the reply."""
        with self.client.acting_for(self.controller.name):
            self.client.update(step.resource, step.document, "status", because=because)

    def retry_later(self, plan: Plan) -> None:
        """Drop the rest of the plan after a refusal, and retry the key with the same causes."""
        self.component.record(PlanRefused(self.controller.name, plan.key, plan.refusal), plan.because)
        self.queue.retry(plan.key, merge(plan.because, plan.base))
        self.queue.done(plan.key)


def charged(step: Step) -> Step:
    """Pay for a step, and return it. Raises TooExpensive."""
    charge(STEP_COST * (len(step.steps) if isinstance(step, InParallel) else 1))
    return step


def requested_steps(plan: Plan) -> tuple[tuple[int, str, str, str], ...]:
    """Return the requests of a plan from its current step up to the next Why: (count, verb, resource, name
    or "")."""
    found: dict[tuple[str, str, str], int] = {}
    for step in plan.steps[plan.place + 1 :]:
        if isinstance(step, Why):
            break
        for each in step.steps if isinstance(step, InParallel) else (step,):
            match each:
                case Create(resource, document) | Delete(resource, document) | Update(resource, document):
                    name = document["metadata"].get("name", "")
                case Patch(resource, key):
                    name = key.rpartition("/")[2]
                case Empty(resource, _):
                    name = ""
                case _:
                    continue
            subresource = getattr(each, "subresource", None)
            what = f"{resource}/{subresource}" if subresource else resource
            asked = type(each).__name__.lower(), what, name
            found[asked] = found.get(asked, 0) + 1
    return tuple((count, *asked) for asked, count in list(found.items())[:STEPS_SHOWN])


def version_in(reply: Reply) -> int:
    """Return the resourceVersion of the object in a reply, or 0."""
    return int((reply.body.get("metadata") or {}).get("resourceVersion") or 0)


def changed_nothing(plan: Plan, step: Step, reply: Reply) -> bool:
    """Return whether a write left an object as the cache already had it. A mutating admission policy or
    webhook can undo the change that a controller asks for."""
    if not reply.ok or not isinstance(step, Update | Patch):
        return False
    return 0 < version_in(reply) <= plan.seen.get(step.resource, 0)


def contradicts_cache(step: Step, stored: Document) -> bool:
    """Return whether a step that verifies the cache has found it outdated."""
    match step:
        case VerifyGone(uid=uid):
            return uid in ("", stored["metadata"]["uid"])
        case VerifyCurrent(document=document):
            return stored["metadata"]["resourceVersion"] != document["metadata"]["resourceVersion"]
    return False


def is_of_ending_namespace(reply: Reply) -> bool:
    """Return whether a creation was refused because its namespace is being deleted. It is not retried."""
    causes = (reply.body.get("details") or {}).get("causes") or ()
    return not reply.ok and any(cause.get("reason") == "NamespaceTerminating" for cause in causes)


class Handler:
    """Receives the events of one informer for a runner."""

    __slots__ = ("runner", "watch")

    def __init__(self, runner: Runner, watch: Watch) -> None:
        self.runner = runner
        self.watch = watch

    def changed(self, event: Event) -> None:
        """Enqueue the keys that the event affects."""
        runner = self.runner
        for key in self.watch.keys(event, runner.cache):
            charge(1)
            is_important = runner.controller.is_important(event)
            runner.queue.add(key, event.because, event.key, is_important, self.watch.delay)
