"""Finds the turning points in a cluster's history: the few events after a command that are worth a stop.

`TurningPoints.rows` has a row for each, by the number of its change:

    at      the instant
    event   one of EVENTS
    of      a reference to the thing on the stage where it happened; empty for the visitors of the shop
    after   microseconds since the last command that changed the cluster
    message a sentence of at most 12 words
    line    that command, without its objects
    pod     the key of the pod, if it happened to one
    timeout the microseconds of the grace period or toleration that ran out, if one did

Pages get neither of the last two. In a lesson they get the `scene` and `focus`, and the `names` of the
things to mark.

An event counts once after each such command. The learner's commands have rows too, with the event COMMAND.
Commands that a colleague gave earlier have none, nor do those that failed at once and changed nothing, for
example because of a typo.
"""

from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from k8sarch.cluster import (
    AlarmDisarmed,
    AlarmRaised,
    BackendDown,
    BackendSilent,
    Change,
    ClusterSpec,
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
    condition_status,
    find_condition,
    in_short,
    machine_of,
    seconds,
    transitions,
    typed_in,
)
from k8sarch.explain import STATIC_PODS, component_of, without_header
from k8sarch.sandbox.limits import LINE_LETTERS_MAX
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.rows import Row, shortened

COMMAND = "command"
TIME = "time"
KEPT = 100  # rows of one cluster; a command has about ten
POD = "{pod}"  # in the sentence of a lesson, it stands for the pod of the event
TIMEOUT = "{timeout}"  # such as "50 s"; an event without a timeout keeps its usual sentence
OF = "{of}"  # in a focus or in names, it stands for the subject of the event
AT_ONCE = seconds(1)  # a command that fails later, for example after a time-out, is part of the story
SPOKEN = {"api-server": "The API server", "etcd": "etcd", "runtime": "containerd", "kube-proxy": "kube-proxy"}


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
        if row["event"] == COMMAND or (not named and row["event"] in USUAL):
            stops[number], unused = Named(row["event"]), list(named)
        elif stop := next((each for each in unused if _matches(row, each)), None):
            stops[number] = stop
            if stop.message:
                unused.remove(stop)
    return stops


def _matches(point: Row, named: Named) -> bool:
    return named.event == point["event"] and fnmatchcase(point["of"], named.of) and _is_after(point, named)


def _is_after(point: Row, named: Named) -> bool:
    """Whether the last command before a row, or the row itself, has the words that the lesson names."""
    return set(named.command.split()) <= set(point["line"].split())


def told(rows: dict[str, Row], named: tuple[Named, ...], until: int) -> dict[str, Row]:
    """Return the rows as pages get them: the commands, and the turning points at which the clock stops, up to
    the instant `until`."""
    return {number: _as_told(rows[number], stop) for number, stop in stops_in(rows, named).items()} | {
        number: row for number, row in timed(rows, named).items() if row["at"] <= until
    }


def _as_told(row: Row, stop: Named) -> Row:
    shown = row | ({"wait": stop.wait} if stop.wait else {})
    pod = shown.pop("pod", "")
    message = _with_timeout(stop.message, shown.pop("timeout", 0))
    message = message.replace(POD, short_name(pod)) or row["message"]
    return shown | {"message": message} | _picture_of(stop, row["of"], pod)


def _with_timeout(message: str, timeout: int) -> str:
    """Fill in TIMEOUT. Return "" if the message needs a timeout and there is none."""
    if TIMEOUT in message and not timeout:
        return ""
    whole = timeout // seconds(1)
    return message.replace(
        TIMEOUT, f"{whole // 60} minutes" if whole > 60 and whole % 60 == 0 else f"{whole} s"
    )


def _picture_of(stop: Named, of: str, pod: str = "") -> Row:
    """Return the `scene`, `focus` and `names` of a stop whose subject is `of`, with the key of its pod."""
    own = {OF: of, POD: f"pods/{pod}" if pod else ""}
    names = [name for each in stop.names.split() or [OF] if (name := own.get(each, each))]
    if not stop.scene:
        return {"names": names} if stop.names else {}
    return {"scene": stop.scene, "focus": own.get(stop.focus, stop.focus), "names": names}


def clock_start(rows: dict[str, Row], spec: ClusterSpec) -> int:
    """Return the instant from which a lesson counts all times: that of the first command. An incident has
    begun earlier, so it counts from the learner's arrival. `clockStart` in `state/page.js` agrees."""
    commands = (row["at"] for row in rows.values() if row["event"] == COMMAND)
    return spec.arrival if spec.hidden else next(commands, spec.arrival)


def timed(rows: dict[str, Row], named: tuple[Named, ...]) -> dict[str, Row]:
    """Return the turning points in time after each command. Some may be in the future. Repairing something
    cancels those to come, because then nothing lasts any more."""
    commands = {number: row for number, row in rows.items() if row["event"] == COMMAND}
    repairs = [row["at"] for row in commands.values() if row["line"].startswith("heal ")]
    return {
        f"{number}.{each.seconds}": {
            "at": at,
            "event": TIME,
            "of": each.of,
            "after": each.seconds * 1_000_000,
            "message": each.message,
            **_picture_of(each, each.of),
        }
        for number, row in commands.items()
        for each in named
        if each.event == TIME and _is_after(row, each)
        for at in (row["at"] + each.seconds * 1_000_000,)
        if not any(row["at"] < repair <= at for repair in repairs)
    }


def stops_after(since: int, shown: dict[str, Row]) -> list[Row]:
    """Return the turning points after the instant `since`. Where several happen at the same instant, the
    clock stops once."""
    stops: dict[int, Row] = {}
    for row in sorted(shown.values(), key=lambda row: row["at"]):
        if row["event"] != COMMAND and row["at"] > since:
            stops.setdefault(row["at"], row)
    return list(stops.values())


class Found(NamedTuple):
    """An event, where it happened, and the sentence about it. An event counts once after a command, or with
    `once` as often as that differs. `pod`: the key of its pod, unless `of` refers to it."""

    event: str
    of: str
    message: str
    once: str = ""
    pod: str = ""
    timeout: int = 0


class TurningPoints:
    """The turning points of one cluster. Call `take` with each change after the `tables` of the projection
    were updated."""

    def __init__(self, tables: dict[str, dict[str, Row]]) -> None:
        self.tables = tables
        self.rows: dict[str, Row] = {}
        self.seen: set[tuple[str, str]] = set()  # events since the last command
        self.begun: int | None = None  # the instant of that command
        self.line = ""  # that command
        self.now = 0  # the instant of the change that is taken
        self.is_failing = False  # requests fail, and rules still lead to pods that are gone
        self.is_short = False  # pods of the shop are missing
        self.silences: dict[str, int] = {}  # node → microseconds without a heartbeat
        self.evictions: dict[str, Any] = {}  # pod → the fact that says when a taint will evict it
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
                self.line = shortened(in_short(typed_in(fact.line) or fact.line)[0], LINE_LETTERS_MAX)
                self.add(change, Found(COMMAND, "", f"{fact.describes}."))
            return
        self.now = change.at
        if self.command in change.because:
            self._follow_command(change)
        finder = FINDERS.get(type(fact))
        found = (finder and finder(self, fact)) or self._shop_complete()
        if self.begun is not None and found is not None and (found.event, found.once) not in self.seen:
            self.seen.add((found.event, found.once))
            self.add(change, found)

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
            and change.at - self.begun <= AT_ONCE
        ):
            for number in [number for number in self.rows if int(number) >= self.command]:
                del self.rows[number]
            self.failed.add(self.command)
            self.command = 0
            for name, value in self.before.items():
                setattr(self, name, value)

    def add(self, change: Change, found: Found) -> None:
        assert self.begun is not None, "there are no turning points before the first command"
        pod = found.of.removeprefix("pods/") if found.of.startswith("pods/") else found.pod
        self.rows[str(change.number)] = {
            "at": change.at,
            "event": found.event,
            "of": found.of,
            "after": change.at - self.begun,
            "message": shortened(found.message),
            "line": self.line,
        } | {name: value for name, value in (("pod", pod), ("timeout", found.timeout)) if value}
        if len(self.rows) > KEPT:
            first = next((number for number, row in self.rows.items() if row["event"] == COMMAND), None)
            del self.rows[next(number for number in self.rows if number != first)]  # see clock_start

    def _leading(self, program: str) -> str:
        """Return a reference to the scheduler or controller-manager that leads, or ""."""
        for key, row in self.tables["components"].items():
            if row["program"] == program and row["leads"]:
                return f"components/{key}"
        return ""

    # The visitors of the shop

    def _request_failed(self, fact: RequestFailed) -> Found:
        self.is_failing = True
        of = f"pods/{fact.at_pod}" if fact.at_pod else ""
        if fact.entry and not fact.by:  # the request reached no node
            of = f"machines/{fact.entry}"
        return Found("request_failed", of, "A request gets no answer.")

    def _request_answered(self, fact: RequestAnswered) -> Found | None:
        if fact.routine:
            return None
        return Found("request_slow", "", f"A visitor waited {fact.latency // 1_000} ms for a page.")

    def _errors_over(self, fact: Fact) -> Found | None:
        """The rules of a node have changed, and no longer lead to pods that cannot answer."""
        if not self.is_failing or self._has_stale_rules():
            return None
        self.is_failing = False
        return Found("errors_over", "", "Requests go only to living pods again.")

    def _has_stale_rules(self) -> bool:
        """Whether the rules of a node that can be reached lead nowhere, or to a pod that cannot answer."""
        machines, pods, proxies = (self.tables[name] for name in ("machines", "pods", "proxies"))
        reached = {name for name, row in machines.items() if row["power"] and row["cable"]}
        answering = {row["ip"] for row in pods.values() if row["node"] in reached and not row["stopped"]}
        rules = [
            set(addresses)
            for node, proxy in proxies.items()
            if node in reached
            for service, addresses in proxy["rules"].items()
            if service.startswith("shop/")
        ]
        return any(not addresses or not addresses <= answering for addresses in rules)

    def _shop_complete(self) -> Found | None:
        """All pods of the shop are ready, and some were not before this change."""
        was_short, run = self.is_short, self.tables["tally"].get("run")
        self.is_short = run is not None and run["below_since"] is not None
        if self.is_short or not was_short:
            return None
        pods = self.tables["pods"].items()
        newest = max(
            ((row["born"], f"pods/{key}") for key, row in pods if key.startswith("shop/")), default=("", "")
        )
        return Found("shop_complete", newest[1], "All pods of the shop are ready.")

    def _entry_left(self, fact: EntryLeft) -> Found:
        message = f"The load balancer sends no more visitors to {fact.machine}."
        return Found("entry_left", f"machines/{fact.machine}", message, fact.machine)

    # Objects in the API server

    def _stored(self, fact: ObjectStored) -> Found | None:
        finder = STORED.get(fact.resource)
        return None if finder is None else finder(self, fact)

    def _node_silent(self, fact: NodeSilent) -> None:
        """The node controller marks the node as Unknown next."""
        self.silences[fact.node] = fact.grace

    def _node_stored(self, fact: ObjectStored) -> Found | None:
        node = fact.name
        if fact.verb == "created":
            return Found("node_registered", f"machines/{node}", f"{node} is registered as a node.", node)
        if transitions.ConditionChanged("Ready", "Unknown") in fact.transitions:
            message = f"{node} is now Unknown."
            if node in self.silences:  # otherwise a user has written that status
                message = f"No sign of life for {self.silences[node] // 1_000_000} s: {message}"
            return Found(
                "node_unknown", f"machines/{node}", message, node, timeout=self.silences.get(node, 0)
            )
        if transitions.ConditionChanged("Ready", "True") in fact.transitions:
            return Found("node_ready", f"machines/{node}", f"{node} is Ready again.", node)
        if any(map(transitions.is_eviction_taint, fact.transitions)):
            return Found(
                "node_tainted", f"machines/{node}", f"A taint asks the pods of {node} to leave.", node
            )
        return None

    def _eviction_scheduled(self, fact: EvictionScheduled) -> None:
        self.evictions[fact.pod] = fact

    def _eviction_cancelled(self, fact: EvictionCancelled) -> None:
        self.evictions.pop(fact.pod, None)

    def _pod_stored(self, fact: ObjectStored) -> Found | None:
        key = f"{fact.namespace}/{fact.name}"
        node, pod = fact.document.get("spec", {}).get("nodeName", ""), short_name(key)
        if fact.verb == "created":
            message = f"A new pod is created: {pod}."
            return Found("pod_created", self._leading("controller-manager"), message, pod=key)
        if fact.verb == "deleted":
            return Found("pod_removed", f"machines/{node}" if node else "", "The old pod leaves the list.")
        if fact.find(transitions.MarkedForDeletion):
            eviction = self.evictions.pop(key, None)
            if eviction is None or eviction.due > self.now:
                return Found("pod_marked", f"pods/{key}", f"{pod} is marked for deletion.")
            message = f"{eviction.wait // 1_000_000} s are over: the pods of {node} are deleted."
            return Found("pod_evicted", f"machines/{node}", message, timeout=eviction.wait)
        if transitions.ReadyChanged(is_ready=True) in fact.transitions:
            return Found("pod_ready", f"pods/{key}", f"{pod} is ready.", key)
        if transitions.ReadyChanged(is_ready=False) in fact.transitions:
            return Found("pod_not_ready", f"pods/{key}", f"{pod} is no longer ready.", key)
        if fact.find(transitions.Bound):
            return Found("pod_bound", f"pods/{key}", f"The scheduler chooses {node} for {pod}.")
        return None

    def _replicaset_stored(self, fact: ObjectStored) -> Found | None:
        if fact.verb != "created" and not fact.find(transitions.Scaled):
            return None
        message = "The ReplicaSet asks for another number of pods."
        return Found("replicaset_scaled", self._leading("controller-manager"), message)

    def _deployment_stored(self, fact: ObjectStored) -> Found | None:
        progress = find_condition(fact.document, "Progressing")
        if progress is None or progress.get("reason") != "ProgressDeadlineExceeded":
            return None
        message = f"The rollout of {fact.name} has made no progress for too long."
        return Found("rollout_stuck", self._leading("controller-manager"), message, fact.name)

    def _autoscaler_stored(self, fact: ObjectStored) -> Found | None:
        status, key = fact.document.get("status") or {}, f"{fact.namespace}/{fact.name}"
        wanted = status.get("desiredReplicas")
        if fact.verb != "updated" or not wanted or wanted == status.get("currentReplicas"):
            return None
        message = f"The autoscaler {fact.name} sets the number of pods to {wanted}."
        return Found("autoscaled", f"object/{fact.resource}/{key}", message, f"{key} {wanted}")

    def _job_stored(self, fact: ObjectStored) -> Found | None:
        for condition, message in (("Complete", "has done its work"), ("Failed", "has failed for good")):
            if fact.verb != "deleted" and condition_status(fact.document, condition) == "True":
                message = f"The Job {fact.name} {message}."
                return Found("job_finished", self._leading("controller-manager"), message, fact.name)
        return None

    def _namespace_stored(self, fact: ObjectStored) -> Found | None:
        if fact.verb != "deleted":
            return None
        message = f"The namespace {fact.name} is empty and gone."
        return Found("namespace_removed", self._leading("controller-manager"), message, fact.name)

    def _request_refused(self, fact: RequestRefused) -> Found:
        message = f"The API server refuses a request with code {fact.code}."
        return Found("request_refused", f"components/{fact.server}", message, str(fact.code))

    def _of_load(self, event: str, server: str, words: str) -> Found | None:
        message = f"The API server on {machine_of(server)} {words}."
        return None if self.hides else Found(event, f"components/{server}", message)

    def _overload_began(self, fact: OverloadBegan) -> Found | None:
        return self._of_load("overload_began", fact.server, "is overloaded")

    def _requests_rejected(self, fact: RequestsRejected) -> Found | None:
        return self._of_load("requests_rejected", fact.server, "rejects requests with code 429")

    def _overload_ended(self, fact: OverloadEnded) -> Found | None:
        return self._of_load("overload_ended", fact.server, "is no longer overloaded")

    def _attachment_stored(self, fact: ObjectStored) -> Found | None:
        node = fact.document["spec"]["nodeName"]
        if fact.verb == "deleted":
            return Found("disk_detached", f"machines/{node}", f"A disk is detached from {node}.", node)
        if fact.find(transitions.Attached):
            return Found("disk_attached", f"machines/{node}", f"A disk is attached to {node}.", node)
        return None

    # Files and programs

    def _of_process(self, event: str, machine: str, process: str, words: str) -> Found | None:
        key = f"{machine}/{process}"
        if self.hides or key not in self.tables["components"]:
            return None
        # A compact control plane does not draw its kubelets.
        is_drawn = process in STATIC_PODS or self.tables["machines"][machine]["role"] == "worker"
        message = f"{SPOKEN.get(process, f'The {process}')} on {machine} {words}."
        return Found(event, f"components/{key}" if is_drawn else f"machines/{machine}", message, key)

    def _process_stopped(self, fact: ProcessStopped) -> Found | None:
        key = f"{fact.machine}/{fact.process}"
        why = self.tables["components"].get(key, {}).get("why")
        if why == "failed":
            return None
        self.broken[key] = why or "crashed"
        words = {"gone": "stops: its manifest is gone", "stopped": "is stopped"}.get(why or "")
        if words is None or fact.is_held:  # the command of a fault has said so
            return None
        return self._of_process("process_stopped", fact.machine, fact.process, words)

    def _probe_failed(self, fact: ProbeFailed) -> Found | None:
        machine, _, process = component_of(fact.pod).partition("/")
        if not fact.ends_container or not process:
            return None
        words = f"has failed {fact.failures} probes: its kubelet ends it"
        return self._of_process("process_unhealthy", machine, process, words)

    def _process_failed(self, fact: ProcessFailed) -> Found | None:
        key, error = f"{fact.machine}/{fact.process}", without_header(fact.message)
        if self.broken.get(key) == error:
            return None
        self.broken[key] = error
        return self._of_process("process_failed", fact.machine, fact.process, "exits with an error")

    def _process_started(self, fact: ProcessStarted) -> Found | None:
        why = self.broken.pop(f"{fact.machine}/{fact.process}", None)
        if why is None:
            return None
        supervisor = "systemd" if fact.process in ("kubelet", "runtime") else "its kubelet"
        words = f"is restarted by {supervisor}" if why in ("crashed", "exited", "unhealthy") else "starts"
        return self._of_process("process_started", fact.machine, fact.process, words)

    def _manifest_rejected(self, fact: ManifestRejected) -> Found | None:
        message = f"The kubelet on {fact.node} rejects {fact.path.rpartition('/')[2]}: it is invalid."
        return None if self.hides else Found("manifest_rejected", f"machines/{fact.node}", message, fact.node)

    def _file_changed(self, fact: FileChanged) -> Found | None:
        return (
            None if self.hides else Found("file_changed", f"machines/{fact.machine}", f"{fact.describe()}.")
        )

    # Leaders

    def _leader_lost(self, fact: LeaderLost) -> Found:
        message = f"etcd on {machine_of(fact.member)} hears nothing from its leader."
        return Found("leader_lost", f"components/{fact.member}", message)

    def _leader_elected(self, fact: LeaderElected) -> Found:
        leader = machine_of(fact.member)
        message = f"{leader} is the new leader of etcd."
        return Found("leader_elected", f"components/{fact.member}", message, leader)

    def _alarm_raised(self, fact: AlarmRaised) -> Found:
        message = "etcd's database is full: it refuses every write except deletions."
        return Found("alarm_raised", f"components/{fact.member}", message)

    def _alarm_disarmed(self, fact: AlarmDisarmed) -> Found:
        return Found("alarm_disarmed", f"components/{fact.members[0]}", "etcd accepts writes again.")

    def _lease_taken(self, fact: LeadershipAcquired) -> Found:
        machine, _, program = fact.leader.partition("/")
        message = f"The {program} on {machine} takes over."
        return Found("lease_taken", f"components/{fact.leader}", message, program)

    def _lease_lost(self, fact: LeadershipLost) -> Found:
        machine, _, program = fact.leader.partition("/")
        message = f"The {program} on {machine} cannot renew its Lease, and exits."
        return Found("lease_lost", f"components/{fact.leader}", message, program)

    def _backend_down(self, fact: BackendDown) -> Found:
        machine = machine_of(fact.backend)
        message = f"Clients are no longer sent to the API server on {machine}."
        return Found("backend_down", f"components/{fact.backend}", message, machine)

    def _backend_silent(self, fact: BackendSilent) -> Found | None:
        if not fact.waited:
            return None
        machine = machine_of(fact.backend)
        message = f"The API server on {machine} has not answered. Another one is tried."
        return Found("backend_silent", f"components/{fact.backend}", message, fact.client)

    # Scheduler and nodes

    def _memory_short(self, fact: MemoryRanShort) -> Found:
        message = f"{fact.node} has too little free memory: its kubelet evicts pods."
        return Found("memory_short", f"machines/{fact.node}", message, fact.node)

    def _disk_short(self, fact: DiskRanShort) -> Found:
        message = f"{fact.node} has too little free disk space: its kubelet makes room."
        return Found("disk_short", f"machines/{fact.node}", message, fact.node)

    def _pod_unschedulable(self, fact: PodUnschedulable) -> Found:
        message = f"No node fits {short_name(fact.pod)}: it waits."
        return Found("pod_unschedulable", self._leading("scheduler"), message)

    def _container_started(self, fact: ContainerStarted) -> Found:
        return Found(
            "container_started", f"pods/{fact.pod}", f"The container of {short_name(fact.pod)} runs."
        )

    def _container_stopped(self, fact: ContainerStopped) -> Found:
        message = f"The container of {short_name(fact.pod)} ended with code {fact.exit_code}."
        return Found("container_stopped", f"pods/{fact.pod}", message, f"{fact.pod} {fact.exit_code}")

    def _container_backed_off(self, fact: ContainerBackedOff) -> Found:
        wait = fact.delay // 1_000_000
        message = f"The container of {short_name(fact.pod)} stopped again: its kubelet waits {wait} s."
        return Found("container_backed_off", f"pods/{fact.pod}", message, str(wait))

    def _route_changed(self, fact: RouteChanged) -> Found | None:
        found = Found("route_added", f"machines/{fact.node}", f"{fact.describe()}.", fact.node)
        return None if self.hides or fact.verb != "added" else found

    def _name_looked_up(self, fact: NameLookedUp) -> Found:
        message = (
            f"{fact.name} leads to {fact.address}." if fact.address else f"DNS has no answer for {fact.name}."
        )
        return Found("name_looked_up", f"pods/{fact.pod}", message, f"{fact.name} {fact.address}")

    def _image_pull_failed(self, fact: ImagePullFailed) -> Found:
        return Found("image_pull_failed", f"machines/{fact.node}", f"{fact.node} cannot get the image.")


Finder = Callable[[TurningPoints, Any], Found | None]
STORED: dict[str, Finder] = {
    "nodes": TurningPoints._node_stored,
    "pods": TurningPoints._pod_stored,
    "replicasets": TurningPoints._replicaset_stored,
    "deployments": TurningPoints._deployment_stored,
    "horizontalpodautoscalers": TurningPoints._autoscaler_stored,
    "jobs": TurningPoints._job_stored,
    "namespaces": TurningPoints._namespace_stored,
    "volumeattachments": TurningPoints._attachment_stored,
}
FINDERS: dict[type[Fact], Finder] = {
    RequestFailed: TurningPoints._request_failed,
    RequestAnswered: TurningPoints._request_answered,
    RulesSynced: TurningPoints._errors_over,
    EntryLeft: TurningPoints._entry_left,
    ObjectStored: TurningPoints._stored,
    NodeSilent: TurningPoints._node_silent,
    EvictionScheduled: TurningPoints._eviction_scheduled,
    EvictionCancelled: TurningPoints._eviction_cancelled,
    FileChanged: TurningPoints._file_changed,
    ManifestRejected: TurningPoints._manifest_rejected,
    ProbeFailed: TurningPoints._probe_failed,
    ProcessFailed: TurningPoints._process_failed,
    ProcessStarted: TurningPoints._process_started,
    ProcessStopped: TurningPoints._process_stopped,
    LeaderLost: TurningPoints._leader_lost,
    LeaderElected: TurningPoints._leader_elected,
    AlarmRaised: TurningPoints._alarm_raised,
    AlarmDisarmed: TurningPoints._alarm_disarmed,
    LeadershipAcquired: TurningPoints._lease_taken,
    LeadershipLost: TurningPoints._lease_lost,
    BackendDown: TurningPoints._backend_down,
    BackendSilent: TurningPoints._backend_silent,
    PodUnschedulable: TurningPoints._pod_unschedulable,
    ContainerStarted: TurningPoints._container_started,
    ContainerStopped: TurningPoints._container_stopped,
    ContainerBackedOff: TurningPoints._container_backed_off,
    ImagePullFailed: TurningPoints._image_pull_failed,
    DiskRanShort: TurningPoints._disk_short,
    MemoryRanShort: TurningPoints._memory_short,
    OverloadBegan: TurningPoints._overload_began,
    OverloadEnded: TurningPoints._overload_ended,
    RequestsRejected: TurningPoints._requests_rejected,
    RouteChanged: TurningPoints._route_changed,
    NameLookedUp: TurningPoints._name_looked_up,
    RequestRefused: TurningPoints._request_refused,
}
USUAL = frozenset(
    {
        "alarm_raised",
        "container_backed_off",
        "disk_short",
        "errors_over",
        "image_pull_failed",
        "leader_elected",
        "lease_lost",
        "lease_taken",
        "manifest_rejected",
        "memory_short",
        "node_ready",
        "node_tainted",
        "node_unknown",
        "pod_evicted",
        "pod_unschedulable",
        "process_failed",
        "process_started",
        "process_stopped",
        "process_unhealthy",
        "request_failed",
        "shop_complete",
    }
)
# The events whose sentence can contain POD
POD_EVENTS = frozenset(
    {
        "container_backed_off",
        "container_started",
        "container_stopped",
        "pod_bound",
        "pod_created",
        "pod_marked",
        "pod_not_ready",
        "pod_ready",
    }
)
EVENTS = USUAL | {
    "alarm_disarmed",
    "autoscaled",
    "backend_down",
    "backend_silent",
    "container_started",
    "container_stopped",
    "disk_attached",
    "disk_detached",
    "entry_left",
    "file_changed",
    "job_finished",
    "leader_lost",
    "name_looked_up",
    "namespace_removed",
    "node_registered",
    "overload_began",
    "overload_ended",
    "pod_bound",
    "pod_created",
    "pod_marked",
    "pod_not_ready",
    "pod_ready",
    "pod_removed",
    "replicaset_scaled",
    "request_refused",
    "request_slow",
    "requests_rejected",
    "rollout_stuck",
    "route_added",
}
