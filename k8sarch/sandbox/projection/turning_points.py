"""Finds the turning points in a cluster's history: the few events after a command that are worth a stop.

`TurningPoints.rows` has a row for each, by the number of its change:

    at      the instant
    event   one of EVENTS; see `turning_point`
    of      a reference to the thing on the stage where it happened; empty for the visitors
    after   microseconds since the last command that changed the cluster
    message a sentence of at most 12 words
    line    that command, without its objects
    sender  who gave the command, only in its own row
    pod     the key of the pod, if it happened to one
    timeout the microseconds of the grace period or toleration that ran out, if one did
    ending  the card of the event ENDING

Pages get neither `pod` nor `timeout`. In a lesson they get the `scene` and `focus`, and the `names` of the
things to mark.

An event counts once after each such command. The learner's commands have rows too, with the event COMMAND.
Commands that a colleague gave earlier have none, nor do those that failed at once and changed nothing, for
example because of a typo.
"""

from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import Any, NamedTuple, TypeVar

from k8sarch.cluster import (
    AlarmDisarmed,
    AlarmRaised,
    BackendDown,
    BackendSilent,
    Change,
    CommandGiven,
    ContainerBackedOff,
    ContainerStarted,
    ContainerStopped,
    DiskRanShort,
    EntryLeft,
    EvictionCancelled,
    EvictionScheduled,
    Fact,
    FileChanged,
    ImagePullFailed,
    LeaderElected,
    LeaderLost,
    LeadershipAcquired,
    LeadershipLost,
    ManifestRejected,
    MemoryRanShort,
    NameLookedUp,
    NodeSilent,
    ObjectStored,
    OverloadBegan,
    OverloadEnded,
    PlanRefused,
    PodUnschedulable,
    ProbeFailed,
    ProcessFailed,
    ProcessStarted,
    ProcessStopped,
    RequestAnswered,
    RequestFailed,
    RequestRefused,
    RequestsRejected,
    RouteChanged,
    RulesSynced,
    TerminalPrinted,
    abbreviate_line,
    condition_status,
    extract_typed_text,
    machine_of,
    seconds,
)
from k8sarch.explain import STATIC_PODS, component_of, events, without_header
from k8sarch.explain.events import Event
from k8sarch.sandbox.limits import LINE_LENGTH_MAX
from k8sarch.sandbox.projection.application import get_own_service, is_in_application
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.rows import Row, truncate
from k8sarch.sandbox.protocol.rows import StopPicture, Tables, TurningPointRow

F = TypeVar("F", bound=Fact)

COMMAND = "command"
TIME = "time"
ENDING = "ending"  # see the package `endings`; no lesson can name it
SHOP_COMPLETE = "shop_complete"  # any fact can complete the shop, so it has no rule
ROWS_MAX = 100  # rows of one cluster; a command has about ten
POD = "{pod}"  # in the sentence of a lesson, it stands for the pod of the event
TIMEOUT = "{timeout}"  # such as "50 s"; an event without a timeout keeps its usual sentence
OF = "{of}"  # in a focus or in names, it stands for the subject of the event
NEW = "{new}"  # in names, the page replaces it by the pods that were created since the last command
QUICK_FAILURE_MAX = seconds(1)  # a command that fails later, as after a time-out, is part of the story
DISPLAY_NAMES = {
    "api-server": "The API server",
    "etcd": "etcd",
    "runtime": "containerd",
    "kube-proxy": "kube-proxy",
}


class Named(NamedTuple):
    """A turning point that a lesson names: an event, a pattern for the thing where it happens, and a sentence
    that replaces the usual one, or "". That sentence is told once after a command. If the turning point ends
    a wait, `wait` says what was waited for: "to be sure".

    It counts only after a command with the words of `command`. With the event TIME it is the instant
    `seconds` after such a command, for tasks in which something has to last. Then `of` is a reference.

    The page shows `scene` with `focus`, and marks the things in `names`, which are patterns with spaces
    between them. POD and OF stand for references there.
    """

    event: str
    of: str = "*"
    message: str = ""
    seconds: int = 0
    command: str = ""
    wait: str = ""
    scene: str = ""
    focus: str = ""
    names: str = ""


def stops_in(rows: dict[str, Row], named: tuple[Named, ...]) -> dict[str, Named]:
    """Return what is told of each row at which the clock stops, by its number. It stops at the turning points
    in `named`, or at the usual ones if there are none. Commands are always told."""
    stops: dict[str, Named] = {}
    unused = list(named)
    for number, row in rows.items():
        if row["event"] == COMMAND or (not named and row["event"] in USUAL_EVENTS):
            stops[number], unused = Named(row["event"]), list(named)
        elif stop := next((candidate for candidate in unused if _matches(row, candidate)), None):
            stops[number] = stop
            if stop.message:
                unused.remove(stop)
    return stops


def _matches(point: Row, stop: Named) -> bool:
    return stop.event == point["event"] and fnmatchcase(point["of"], stop.of) and _is_after(point, stop)


def _is_after(point: Row, stop: Named) -> bool:
    """Whether the last command before a row, or the row itself, has the words that the lesson names."""
    return set(stop.command.split()) <= set(point["line"].split())


def visible_stops(rows: dict[str, Row], named: tuple[Named, ...], until: int) -> dict[str, TurningPointRow]:
    """Return the rows as pages get them: the commands, and the turning points at which the clock stops, up to
    the instant `until`."""
    shown = {}
    for number, stop in stops_in(rows, named).items():
        shown[number] = _to_page_row(rows[number], stop)
        if stop in named:
            shown[number]["stop"] = named.index(stop)
    return shown | {number: row for number, row in timed_stops(rows, named).items() if row["at"] <= until}


def _to_page_row(row: Row, stop: Named) -> TurningPointRow:
    pod = row.get("pod", "")
    message = _with_timeout(stop.message, row.get("timeout", 0)).replace(POD, short_name(pod))
    shown: TurningPointRow = {
        "at": row["at"],
        "event": row["event"],
        "of": row["of"],
        "after": row["after"],
        "message": message or row["message"],
        **_picture_of(stop, row["of"], pod),
    }
    if "line" in row:
        shown["line"] = row["line"]
    if "sender" in row:
        shown["sender"] = row["sender"]
    if "ending" in row:
        shown["ending"] = row["ending"]
    if stop.wait:
        shown["wait"] = stop.wait
    return shown


def _with_timeout(message: str, timeout: int) -> str:
    """Fill in TIMEOUT. Return "" if the message needs a timeout and there is none."""
    if TIMEOUT in message and not timeout:
        return ""
    whole_seconds = timeout // seconds(1)
    return message.replace(
        TIMEOUT,
        f"{whole_seconds // 60} minutes"
        if whole_seconds > 60 and whole_seconds % 60 == 0
        else f"{whole_seconds} s",
    )


def _picture_of(stop: Named, of: str, pod: str = "") -> StopPicture:
    """Return the `scene`, `focus` and `names` of a stop whose subject is `of`, with the key of its pod."""
    placeholders = {OF: of, POD: f"pods/{pod}" if pod else ""}
    names = [name for word in stop.names.split() or [OF] if (name := placeholders.get(word, word))]
    if not stop.scene:
        return {"names": names} if stop.names else {}
    return {"scene": stop.scene, "focus": placeholders.get(stop.focus, stop.focus), "names": names}


def timed_stops(rows: dict[str, Row], named: tuple[Named, ...]) -> dict[str, TurningPointRow]:
    """Return the turning points in time after each command. Some may be in the future. Repairing something
    cancels those to come, because then nothing lasts any more."""
    commands = {number: row for number, row in rows.items() if row["event"] == COMMAND}
    repairs = [row["at"] for row in commands.values() if row["line"].startswith("heal ")]
    points: dict[str, TurningPointRow] = {}
    for number, row in commands.items():
        for position, stop in enumerate(named):
            if stop.event != TIME or not _is_after(row, stop):
                continue
            after = stop.seconds * 1_000_000
            at = row["at"] + after
            if not any(row["at"] < repair <= at for repair in repairs):
                points[f"{number}.{stop.seconds}"] = {
                    "at": at,
                    "event": TIME,
                    "of": stop.of,
                    "after": after,
                    "message": stop.message,
                    "stop": position,
                    **_picture_of(stop, stop.of),
                }
    return points


def find_stop_deadline(rows: dict[str, Row], named: tuple[Named, ...], now: int, wait: int) -> int | None:
    """Return the instant `wait` microseconds after the last command, if a turning point that the lesson names
    for that command may come between `now` and then."""
    command = next((row for row in reversed(rows.values()) if row["event"] == COMMAND), None)
    if command is None or now >= (deadline := command["at"] + wait):
        return None
    seen = {row.get("stop") for row in visible_stops(rows, named, now).values() if row["at"] > command["at"]}
    for position, stop in enumerate(named):
        if (
            stop.command
            and _is_after(command, stop)
            and position not in seen
            and seconds(stop.seconds) <= wait
        ):
            return int(deadline)
    return None


class Point(NamedTuple):
    """Where a turning point happened, and the sentence about it. It counts once after a command, or with
    `once` as often as that differs. `pod`: the key of its pod, unless `of` refers to it."""

    of: str
    message: str
    once: str = ""
    pod: str = ""
    timeout: int = 0


Describe = Callable[["TurningPoints", F], Point | None]


class Rule(NamedTuple):
    """How an event becomes a turning point; see `turning_point`."""

    name: str
    event: Event[Any]
    describe: Describe[Any]
    is_usual: bool
    has_pod: bool


RULES: dict[type[Fact], list[Rule]] = {}  # in the order of their definition; the first that applies counts


def turning_point(
    event: Event[F], *, name: str = "", is_usual: bool = False, has_pod: bool = False
) -> Callable[[Describe[F]], Describe[F]]:
    """Register a method that describes an event, or returns None if this time it is not worth a stop.

    `name`: for a turning point that means more than the event, because it depends on earlier facts.
    `is_usual`: the clock stops there if a lesson names no stops. `has_pod`: a lesson can use POD.
    """

    def register(describe: Describe[F]) -> Describe[F]:
        RULES.setdefault(event.kind, []).append(Rule(name or event.name, event, describe, is_usual, has_pod))
        return describe

    return register


class TurningPoints:
    """The turning points of one cluster. Call `take` with each change after the `tables` of the projection
    were updated."""

    def __init__(self, tables: Tables) -> None:
        self.tables = tables
        self.rows: dict[str, Row] = {}
        self.seen: set[tuple[str, str]] = set()  # events since the last command
        self.begun: int | None = None  # the instant of that command
        self.line = ""  # that command
        self.now = 0  # the instant of the change that is taken
        self.is_failing = False  # requests fail, and rules still lead to pods that are gone
        self.is_short = False  # pods of the application are missing
        self.silences: dict[str, int] = {}  # node → microseconds without a heartbeat
        self.evictions: dict[str, EvictionScheduled] = {}  # by the key of the pod
        self.command = 0  # the number of the last command, until it has stored an object
        self.is_refused = False  # an API server has refused a request of that command
        self.before: dict[str, Any] = {}  # what was known before that command
        self.hides = False  # what happens to files and programs must not be told
        self.broken: dict[str, str] = {}  # component → the error or the stop that was last told of it
        self.failed: set[int] = set()  # the numbers of commands that failed at once and changed nothing

    def take(self, change: Change) -> None:
        """Add a row if the change is a turning point."""
        fact = change.fact
        if isinstance(fact, CommandGiven):
            if fact.sender == "colleague":  # see ClusterSpec.past
                self.begun = change.at  # its effects can be turning points
            elif not fact.line.startswith("open ") and not is_read_only(fact.line):
                self.command, self.is_refused = change.number, False
                self.before = {name: getattr(self, name) for name in ("seen", "begun", "is_failing", "line")}
                self.seen, self.begun, self.is_failing = set(), change.at, False
                self.line = truncate(
                    abbreviate_line(extract_typed_text(fact.line) or fact.line)[0], LINE_LENGTH_MAX
                )
                self.add(change, COMMAND, Point("", f"{fact.describes}."))
                self.rows[str(change.number)]["sender"] = fact.sender
            return
        self.now = change.at
        if self.command in change.because:
            self._follow_command(change)
        match fact:
            case NodeSilent():  # the node controller marks the node as Unknown next
                self.silences[fact.node] = fact.grace
            case EvictionScheduled():
                self.evictions[fact.pod] = fact
            case EvictionCancelled():
                self.evictions.pop(fact.pod, None)
        for rule in RULES.get(type(fact), ()):
            if rule.event.matches(change) and (point := rule.describe(self, fact)):
                self._add_once(change, rule.name, point)
                return
        if point := self._shop_complete():
            self._add_once(change, SHOP_COMPLETE, point)

    def _add_once(self, change: Change, name: str, point: Point) -> None:
        if self.begun is not None and (name, point.once) not in self.seen:
            self.seen.add((name, point.once))
            self.add(change, name, point)

    def _follow_command(self, change: Change) -> None:
        """Forget the last command if it failed at once and changed nothing. A command for a container may
        have changed something there, whatever its exit code."""
        fact = change.fact
        if type(fact) is ObjectStored:  # not a routine one
            self.command = 0
        elif isinstance(fact, RequestRefused | PlanRefused):
            self.is_refused = True
        elif (
            isinstance(fact, TerminalPrinted)
            and fact.exit_code
            and (self.is_refused or fact.text.startswith("error"))
            and self.begun is not None
            and change.at - self.begun <= QUICK_FAILURE_MAX
        ):
            for number in [number for number in self.rows if int(number) >= self.command]:
                del self.rows[number]
            self.failed.add(self.command)
            self.command = 0
            for name, value in self.before.items():
                setattr(self, name, value)

    def add(self, change: Change, name: str, point: Point) -> None:
        assert self.begun is not None, "there are no turning points before the first command"
        pod = point.of.removeprefix("pods/") if point.of.startswith("pods/") else point.pod
        self.rows[str(change.number)] = {
            "at": change.at,
            "event": name,
            "of": point.of,
            "after": change.at - self.begun,
            "message": truncate(point.message),
            "line": self.line,
        } | {field: value for field, value in (("pod", pod), ("timeout", point.timeout)) if value}
        if len(self.rows) > ROWS_MAX:  # the first command stays, because a lesson counts time from it
            first = next((number for number, row in self.rows.items() if row["event"] == COMMAND), None)
            del self.rows[next(number for number in self.rows if number != first)]

    def _find_leader(self, program: str) -> str:
        """Return a reference to the scheduler or controller-manager that leads, or ""."""
        for key, row in self.tables["components"].items():
            if row["program"] == program and row["leads"]:
                return f"components/{key}"
        return ""

    # The visitors

    @turning_point(events.REQUEST_FAILED, is_usual=True)
    def _request_failed(self, fact: RequestFailed) -> Point:
        self.is_failing = True
        of = f"pods/{fact.at_pod}" if fact.at_pod else ""
        if fact.entry and not fact.by:  # the request reached no node
            of = f"machines/{fact.entry}"
        return Point(of, "A request gets no answer.")

    @turning_point(events.REQUEST_SLOW)
    def _request_slow(self, fact: RequestAnswered) -> Point:
        return Point("", f"A visitor waited {fact.latency // 1_000} ms for a page.")

    @turning_point(events.RULES_SYNCED, name="errors_over", is_usual=True)
    def _errors_over(self, fact: RulesSynced) -> Point | None:
        """The rules of a node have changed, and no longer lead to pods that cannot answer."""
        if not self.is_failing or self._has_stale_rules():
            return None
        self.is_failing = False
        return Point("", "Requests go only to living pods again.")

    def _has_stale_rules(self) -> bool:
        """Whether the rules of a node that can be reached lead nowhere, or to a pod that cannot answer."""
        machines, pods, proxies = self.tables["machines"], self.tables["pods"], self.tables["proxies"]
        reached = {name for name, row in machines.items() if row["power"] and row["cable"]}
        answering = {row["ip"] for row in pods.values() if row["node"] in reached and not row["stopped"]}
        visited = get_own_service(self.tables)
        rules = [
            set(addresses)
            for node, proxy in proxies.items()
            if node in reached
            for service, addresses in proxy["rules"].items()
            if service == visited or (visited is None and service.startswith("shop/"))
        ]
        return any(not addresses or not addresses <= answering for addresses in rules)

    def _shop_complete(self) -> Point | None:
        """All pods of the application are ready, and some were not before this change."""
        was_short, run = self.is_short, self.tables["tally"].get("run")
        self.is_short = run is not None and run["below_since"] is not None
        if self.is_short or not was_short:
            return None
        pods = [(key, row) for key, row in self.tables["pods"].items() if is_in_application(self.tables, key)]
        newest = max(((row["born"], f"pods/{key}") for key, row in pods), default=("", ""))
        name = "shop" if get_own_service(self.tables) is None else "application"
        return Point(newest[1], f"All pods of the {name} are ready.")

    @turning_point(events.ENTRY_LEFT)
    def _entry_left(self, fact: EntryLeft) -> Point:
        message = f"The load balancer sends no more visitors to {fact.machine}."
        return Point(f"machines/{fact.machine}", message, fact.machine)

    # Objects in the API server

    @turning_point(events.NODE_REGISTERED)
    def _node_registered(self, fact: ObjectStored) -> Point:
        return Point(f"machines/{fact.name}", f"{fact.name} is registered as a node.", fact.name)

    @turning_point(events.NODE_UNKNOWN, is_usual=True)
    def _node_unknown(self, fact: ObjectStored) -> Point:
        node = fact.name
        message = f"{node} is now Unknown."
        if node in self.silences:  # otherwise a user has written that status
            message = f"No sign of life for {self.silences[node] // 1_000_000} s: {message}"
        return Point(f"machines/{node}", message, node, timeout=self.silences.get(node, 0))

    @turning_point(events.NODE_READY, is_usual=True)
    def _node_ready(self, fact: ObjectStored) -> Point:
        return Point(f"machines/{fact.name}", f"{fact.name} is Ready again.", fact.name)

    @turning_point(events.NODE_TAINTED, is_usual=True)
    def _node_tainted(self, fact: ObjectStored) -> Point:
        return Point(f"machines/{fact.name}", f"A taint asks the pods of {fact.name} to leave.", fact.name)

    @turning_point(events.POD_CREATED, has_pod=True)
    def _pod_created(self, fact: ObjectStored) -> Point:
        message = f"A new pod is created: {short_name(fact.key)}."
        return Point(self._find_leader("controller-manager"), message, pod=fact.key)

    @turning_point(events.POD_REMOVED)
    def _pod_removed(self, fact: ObjectStored) -> Point:
        return Point(f"machines/{fact.node_name}" if fact.node_name else "", "The old pod leaves the list.")

    @turning_point(events.POD_MARKED, name="pod_evicted", is_usual=True)
    def _pod_evicted(self, fact: ObjectStored) -> Point | None:
        eviction = self.evictions.pop(fact.key, None)
        if eviction is None or eviction.due > self.now:
            return None
        message = f"{eviction.wait // 1_000_000} s are over: the pods of {fact.node_name} are deleted."
        return Point(f"machines/{fact.node_name}", message, timeout=eviction.wait)

    @turning_point(events.POD_MARKED, has_pod=True)
    def _pod_marked(self, fact: ObjectStored) -> Point:
        return Point(f"pods/{fact.key}", f"{short_name(fact.key)} is marked for deletion.")

    @turning_point(events.POD_READY, has_pod=True)
    def _pod_ready(self, fact: ObjectStored) -> Point:
        return Point(f"pods/{fact.key}", f"{short_name(fact.key)} is ready.", fact.key)

    @turning_point(events.POD_NOT_READY, has_pod=True)
    def _pod_not_ready(self, fact: ObjectStored) -> Point:
        return Point(f"pods/{fact.key}", f"{short_name(fact.key)} is no longer ready.", fact.key)

    @turning_point(events.POD_BOUND, has_pod=True)
    def _pod_bound(self, fact: ObjectStored) -> Point:
        return Point(
            f"pods/{fact.key}", f"The scheduler chooses {fact.node_name} for {short_name(fact.key)}."
        )

    @turning_point(events.REPLICASET_SCALED)
    def _replicaset_scaled(self, fact: ObjectStored) -> Point:
        return Point(
            self._find_leader("controller-manager"), "The ReplicaSet asks for another number of pods."
        )

    @turning_point(events.ROLLOUT_STUCK)
    def _rollout_stuck(self, fact: ObjectStored) -> Point:
        message = f"The rollout of {fact.name} has made no progress for too long."
        return Point(self._find_leader("controller-manager"), message, fact.name)

    @turning_point(events.AUTOSCALED)
    def _autoscaled(self, fact: ObjectStored) -> Point:
        desired = fact.document["status"]["desiredReplicas"]
        message = f"The autoscaler {fact.name} sets the number of pods to {desired}."
        return Point(f"object/{fact.resource}/{fact.key}", message, f"{fact.key} {desired}")

    @turning_point(events.JOB_FINISHED)
    def _job_finished(self, fact: ObjectStored) -> Point:
        is_complete = condition_status(fact.document, "Complete") == "True"
        message = f"The Job {fact.name} {'has done its work' if is_complete else 'has failed for good'}."
        return Point(self._find_leader("controller-manager"), message, fact.name)

    @turning_point(events.NAMESPACE_REMOVED)
    def _namespace_removed(self, fact: ObjectStored) -> Point:
        message = f"The namespace {fact.name} is empty and gone."
        return Point(self._find_leader("controller-manager"), message, fact.name)

    @turning_point(events.DISK_ATTACHED)
    def _disk_attached(self, fact: ObjectStored) -> Point:
        return Point(f"machines/{fact.node_name}", f"A disk is attached to {fact.node_name}.", fact.node_name)

    @turning_point(events.DISK_DETACHED)
    def _disk_detached(self, fact: ObjectStored) -> Point:
        node = fact.node_name
        return Point(f"machines/{node}", f"A disk is detached from {node}.", node)

    @turning_point(events.REQUEST_REFUSED)
    def _request_refused(self, fact: RequestRefused) -> Point:
        message = f"The API server refuses a request with code {fact.code}."
        return Point(f"components/{fact.server}", message, str(fact.code))

    def _describe_load(self, server: str, words: str) -> Point | None:
        message = f"The API server on {machine_of(server)} {words}."
        return None if self.hides else Point(f"components/{server}", message)

    @turning_point(events.OVERLOAD_BEGAN)
    def _overload_began(self, fact: OverloadBegan) -> Point | None:
        return self._describe_load(fact.server, "is overloaded")

    @turning_point(events.REQUESTS_REJECTED)
    def _requests_rejected(self, fact: RequestsRejected) -> Point | None:
        return self._describe_load(fact.server, "rejects requests with code 429")

    @turning_point(events.OVERLOAD_ENDED)
    def _overload_ended(self, fact: OverloadEnded) -> Point | None:
        return self._describe_load(fact.server, "is no longer overloaded")

    # Files and programs

    def _describe_process(self, machine: str, process: str, words: str) -> Point | None:
        key = f"{machine}/{process}"
        if self.hides or key not in self.tables["components"]:
            return None
        # A compact control plane does not draw its kubelets.
        is_drawn = process in STATIC_PODS or self.tables["machines"][machine]["role"] == "worker"
        message = f"{DISPLAY_NAMES.get(process, f'The {process}')} on {machine} {words}."
        return Point(f"components/{key}" if is_drawn else f"machines/{machine}", message, key)

    @turning_point(events.PROCESS_STOPPED, is_usual=True)
    def _process_stopped(self, fact: ProcessStopped) -> Point | None:
        key = f"{fact.machine}/{fact.process}"
        why = self.tables["components"].get(key, {}).get("why")
        if why == "failed":
            return None
        self.broken[key] = why or "crashed"
        words = {"gone": "stops: its manifest is gone", "stopped": "is stopped"}.get(why or "")
        if words is None or fact.is_held:  # the command of a fault has said so
            return None
        return self._describe_process(fact.machine, fact.process, words)

    @turning_point(events.PROCESS_UNHEALTHY, is_usual=True)
    def _process_unhealthy(self, fact: ProbeFailed) -> Point | None:
        machine, _, process = component_of(fact.pod).partition("/")
        words = f"has failed {fact.failures} probes: its kubelet ends it"
        return self._describe_process(machine, process, words)

    @turning_point(events.PROCESS_FAILED, is_usual=True)
    def _process_failed(self, fact: ProcessFailed) -> Point | None:
        key, error = f"{fact.machine}/{fact.process}", without_header(fact.message)
        if self.broken.get(key) == error:
            return None
        self.broken[key] = error
        return self._describe_process(fact.machine, fact.process, "exits with an error")

    @turning_point(events.PROCESS_STARTED, is_usual=True)
    def _process_started(self, fact: ProcessStarted) -> Point | None:
        why = self.broken.pop(f"{fact.machine}/{fact.process}", None)
        if why is None:
            return None
        supervisor = "systemd" if fact.process in ("kubelet", "runtime") else "its kubelet"
        words = f"is restarted by {supervisor}" if why in ("crashed", "exited", "unhealthy") else "starts"
        return self._describe_process(fact.machine, fact.process, words)

    @turning_point(events.MANIFEST_REJECTED, is_usual=True)
    def _manifest_rejected(self, fact: ManifestRejected) -> Point | None:
        message = f"The kubelet on {fact.node} rejects {fact.path.rpartition('/')[2]}: it is invalid."
        return None if self.hides else Point(f"machines/{fact.node}", message, fact.node)

    @turning_point(events.FILE_CHANGED)
    def _file_changed(self, fact: FileChanged) -> Point | None:
        return None if self.hides else Point(f"machines/{fact.machine}", f"{fact.describe()}.")

    # Leaders

    @turning_point(events.LEADER_LOST)
    def _leader_lost(self, fact: LeaderLost) -> Point:
        message = f"etcd on {machine_of(fact.member)} hears nothing from its leader."
        return Point(f"components/{fact.member}", message)

    @turning_point(events.LEADER_ELECTED, is_usual=True)
    def _leader_elected(self, fact: LeaderElected) -> Point:
        leader = machine_of(fact.member)
        message = f"{leader} is the new leader of etcd."
        return Point(f"components/{fact.member}", message, leader)

    @turning_point(events.ALARM_RAISED, is_usual=True)
    def _alarm_raised(self, fact: AlarmRaised) -> Point:
        message = "etcd's database is full: it refuses every write except deletions."
        return Point(f"components/{fact.member}", message)

    @turning_point(events.ALARM_DISARMED)
    def _alarm_disarmed(self, fact: AlarmDisarmed) -> Point:
        return Point(f"components/{fact.members[0]}", "etcd accepts writes again.")

    @turning_point(events.LEASE_TAKEN, is_usual=True)
    def _lease_taken(self, fact: LeadershipAcquired) -> Point:
        machine, _, program = fact.leader.partition("/")
        message = f"The {program} on {machine} takes over."
        return Point(f"components/{fact.leader}", message, program)

    @turning_point(events.LEASE_LOST, is_usual=True)
    def _lease_lost(self, fact: LeadershipLost) -> Point:
        machine, _, program = fact.leader.partition("/")
        message = f"The {program} on {machine} cannot renew its Lease, and exits."
        return Point(f"components/{fact.leader}", message, program)

    @turning_point(events.BACKEND_DOWN)
    def _backend_down(self, fact: BackendDown) -> Point:
        machine = machine_of(fact.backend)
        message = f"Clients are no longer sent to the API server on {machine}."
        return Point(f"components/{fact.backend}", message, machine)

    @turning_point(events.BACKEND_SILENT)
    def _backend_silent(self, fact: BackendSilent) -> Point:
        machine = machine_of(fact.backend)
        message = f"The API server on {machine} has not answered. Another one is tried."
        return Point(f"components/{fact.backend}", message, fact.client)

    # Scheduler and nodes

    @turning_point(events.MEMORY_SHORT, is_usual=True)
    def _memory_short(self, fact: MemoryRanShort) -> Point:
        message = f"{fact.node} has too little free memory: its kubelet evicts pods."
        return Point(f"machines/{fact.node}", message, fact.node)

    @turning_point(events.DISK_SHORT, is_usual=True)
    def _disk_short(self, fact: DiskRanShort) -> Point:
        message = f"{fact.node} has too little free disk space: its kubelet makes room."
        return Point(f"machines/{fact.node}", message, fact.node)

    @turning_point(events.POD_UNSCHEDULABLE, is_usual=True)
    def _pod_unschedulable(self, fact: PodUnschedulable) -> Point:
        message = f"No node fits {short_name(fact.pod)}: it waits."
        return Point(self._find_leader("scheduler"), message)

    @turning_point(events.CONTAINER_STARTED, has_pod=True)
    def _container_started(self, fact: ContainerStarted) -> Point:
        return Point(f"pods/{fact.pod}", f"The container of {short_name(fact.pod)} runs.")

    @turning_point(events.CONTAINER_STOPPED, has_pod=True)
    def _container_stopped(self, fact: ContainerStopped) -> Point:
        message = f"The container of {short_name(fact.pod)} ended with code {fact.exit_code}."
        return Point(f"pods/{fact.pod}", message, f"{fact.pod} {fact.exit_code}")

    @turning_point(events.CONTAINER_BACKED_OFF, is_usual=True, has_pod=True)
    def _container_backed_off(self, fact: ContainerBackedOff) -> Point:
        wait = fact.delay // 1_000_000
        message = f"The container of {short_name(fact.pod)} stopped again: its kubelet waits {wait} s."
        return Point(f"pods/{fact.pod}", message, str(wait))

    @turning_point(events.ROUTE_ADDED)
    def _route_added(self, fact: RouteChanged) -> Point | None:
        return None if self.hides else Point(f"machines/{fact.node}", f"{fact.describe()}.", fact.node)

    @turning_point(events.NAME_LOOKED_UP)
    def _name_looked_up(self, fact: NameLookedUp) -> Point:
        message = (
            f"{fact.name} leads to {fact.address}." if fact.address else f"DNS has no answer for {fact.name}."
        )
        return Point(f"pods/{fact.pod}", message, f"{fact.name} {fact.address}")

    @turning_point(events.IMAGE_PULL_FAILED, is_usual=True)
    def _image_pull_failed(self, fact: ImagePullFailed) -> Point:
        return Point(f"machines/{fact.node}", f"{fact.node} cannot get the image.")


EVENTS = frozenset(rule.name for rules in RULES.values() for rule in rules) | {SHOP_COMPLETE}
USUAL_EVENTS = frozenset(rule.name for rules in RULES.values() for rule in rules if rule.is_usual) | {
    SHOP_COMPLETE
}
POD_EVENTS = frozenset(rule.name for rules in RULES.values() for rule in rules if rule.has_pod)
