"""Follows the workloads of a cluster from change to change, so that even the shortest outage is measured.

A pod gets requests while the API says that it is ready. It answers them while its machine and its containers
run. A workload is down while no pod does both.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from k8sarch.cluster import (
    Change,
    Cluster,
    ContainerStarted,
    ContainerStopped,
    MachineWentDown,
    ObjectStored,
    PodScheduledTo,
    PodUnschedulable,
    RequestRefused,
    has_fact,
)
from k8sarch.cluster.api.document import Document, get, key_of
from k8sarch.cluster.api.pod_state import is_active, is_finished, is_ready
from k8sarch.cluster.kernel.clock import Duration, Instant, minutes, seconds
from k8sarch.explain import ClusterView
from k8sarch.explain.script import Execute, Observer, Runner

from .workloads import RESTARTABLE, Workload, find_workload_key, identify

STEP = seconds(1)
LONG_WAIT = seconds(20)  # for a node; a shorter wait is part of an ordinary start
REACTION_TIME = seconds(30)  # in which controllers and the scheduler have done what they can
LONGEST_TIMER = minutes(7)  # a disk is detached by force after six minutes, and a back-off ends after five
SETTLE_TIMEOUT = minutes(70)
POD_FACTS = (ContainerStarted, ContainerStopped, PodUnschedulable, PodScheduledTo)
PROBES = ("startupProbe", "readinessProbe")


class Period(NamedTuple):
    """A time span, and the number of the change that ended it, or 0."""

    length: Duration
    end: int


@dataclass(slots=True)
class Condition:
    """The periods in which something was the case. `since`: when the present one began, or None."""

    periods: list[Period] = field(default_factory=list)
    since: Instant | None = None

    def update(self, holds: bool, at: Instant, number: int) -> None:
        if holds and self.since is None:
            self.since = at
        elif not holds and self.since is not None:
            self.periods.append(Period(at - self.since, number))
            self.since = None

    @property
    def longest(self) -> Period:
        return max(self.periods, default=Period(0, 0))


@dataclass(slots=True)
class History:
    """What has happened to one workload. Pods are named by their keys.

    `down`: no pod answers. `failing`: some pods get requests and do not answer. `short`: fewer pods work than
    there should be. `unschedulable`: when each pod first found no node, and the last time. `writes`: the
    last change of each pod. `refusal`: the last eviction that was refused.
    """

    workload: Workload
    document: Document
    pods: dict[str, Document] = field(default_factory=dict)
    wanted: int = 0
    working: int = 0
    fewest: int = 0
    down: Condition = field(default_factory=Condition)
    failing: Condition = field(default_factory=Condition)
    short: Condition = field(default_factory=Condition)
    unschedulable: dict[str, tuple[Instant, Change[PodUnschedulable]]] = field(default_factory=dict)
    writes: dict[str, int] = field(default_factory=dict)
    refusal: int = 0
    blocks_drain: bool = False

    @property
    def is_rolling_out(self) -> bool:
        """Whether the controller has pods left to replace."""
        status, kind = self.document.get("status", {}), self.workload.kind
        if kind not in RESTARTABLE or not rolls_all_pods(self.document):
            return False
        updated = status.get("updatedNumberScheduled" if kind == "DaemonSet" else "updatedReplicas", 0)
        is_seen = status.get("observedGeneration") == self.document["metadata"].get("generation")
        return not is_seen or updated < max(self.wanted, status.get("replicas", 0))

    @property
    def is_whole(self) -> bool:
        """Whether all its pods work, and nothing is under way."""
        is_sound = self.short.since is None and self.failing.since is None and self.down.since is None
        return is_sound and not self.is_rolling_out


def rolls_all_pods(workload: Document) -> bool:
    """Whether the controller replaces all pods by itself when their template changes."""
    strategy = get(workload, "spec.updateStrategy", {})
    is_held = get(workload, "spec.paused") or get(strategy, "rollingUpdate.partition")
    return strategy.get("type") != "OnDelete" and not is_held


class Monitor:
    """Plays commands in a cluster, and keeps the `histories` of these workloads from now on, by their keys.

    `objects` has the stored objects, even after the control plane is lost. `lost` has the change with which
    each machine went down. `changes` has all changes since the `start`, by their numbers.
    """

    def __init__(self, cluster: Cluster, workloads: Iterable[Workload], *observers: Observer) -> None:
        self.cluster = cluster
        self.runner = Runner(cluster, self._observe, *observers)
        self.start = self._changed_at = cluster.now
        self.objects = ClusterView(cluster).by_reference()
        self.histories = {workload.key: History(workload, workload.document) for workload in workloads}
        self.changes: dict[int, Change] = {}
        world = cluster.world
        self.lost = {name: 0 for name, machine in world.machines.items() if not machine.power}
        self.lost |= dict.fromkeys(world.links.cuts, 0)
        self._owners: dict[str, History] = {}  # by the key of a pod
        self._stopped: set[tuple[str, str]] = set()  # the uid of a pod, and a container
        for reference, document in self.objects.items():
            if reference.startswith("pods/") and (history := self._find_owner(document)):
                history.pods[key_of(document)] = document
        for history in self.histories.values():
            history.fewest = history.workload.replicas
            self._measure(history, self.start, 0)

    @property
    def lines(self) -> tuple[tuple[Instant, str], ...]:
        """The commands so far, as lines of a tape."""
        return tuple((at, command.line()) for at, command in self.runner.executed)

    def execute(self, line: str) -> None:
        """Execute a line of a script, and wait for its end. Raises CommandError."""
        is_typed = not line.startswith("fault ")
        self.runner.play(Execute(line, is_awaited=is_typed, is_polled=is_typed))

    def wait(self, is_done: Callable[[], bool], timeout: Duration) -> None:
        """Let at least one STEP pass, and then more until something is done, or for `timeout`."""
        deadline = self.cluster.now + timeout
        while True:
            self.runner.run_until(self.cluster.now + STEP)
            if is_done() or self.cluster.now >= deadline:
                return

    def settle(self, is_done: Callable[[], bool], timeout: Duration = SETTLE_TIMEOUT) -> None:
        """Like `wait`, but give up as soon as nothing is under way that could still help."""
        self._changed_at = self.cluster.now
        self.wait(lambda: is_done() or self._is_quiet(), timeout)

    def are_whole(self) -> bool:
        return all(history.is_whole for history in self.histories.values() if history.workload.replicas)

    def _is_quiet(self) -> bool:
        silence = self.cluster.now - self._changed_at
        return silence >= REACTION_TIME and all(
            silence >= self._estimate_wait(history, pod)
            for history in self.histories.values()
            for pod in history.pods.values()
        )

    def _estimate_wait(self, history: History, pod: Document) -> Duration:
        """Return for how long a pod can stay as it is, and still change by itself."""
        node, spec = pod["spec"].get("nodeName"), pod["spec"]
        if node is None or is_finished(pod):
            return 0
        if node in self.lost:
            if not is_active(pod) or (history.is_whole and history.workload.kind == "DaemonSet"):
                return 0
            tolerations = [rule.get("tolerationSeconds", 0) for rule in spec.get("tolerations", ())]
            return LONGEST_TIMER + seconds(max(tolerations, default=0))
        if not is_active(pod):
            return REACTION_TIME + seconds(pod["metadata"].get("deletionGracePeriodSeconds", 0))
        if is_ready(pod):
            return (
                0
                if history.is_whole
                else REACTION_TIME + seconds(get(history.document, "spec.minReadySeconds", 0))
            )
        probes = (container.get(name, {}) for container in spec["containers"] for name in PROBES)
        return LONGEST_TIMER + seconds(max(probe.get("initialDelaySeconds", 0) for probe in probes))

    def _find_owner(self, pod: Document) -> History | None:
        history = self.histories.get(find_workload_key(pod, self.histories))
        if history is not None:
            self._owners[key_of(pod)] = history
        return history

    def _observe(self, change: Change) -> None:
        self.changes[change.number] = change
        fact = change.fact
        if isinstance(fact, ObjectStored):
            self._store(change)
        elif isinstance(fact, MachineWentDown):
            self.lost[fact.machine] = change.number
            for history in self.histories.values():
                self._measure(history, change.at, change.number)
        elif isinstance(fact, RequestRefused) and fact.resource == "pods/eviction":
            if owner := self._owners.get(f"{fact.namespace}/{fact.name}"):
                owner.refusal = change.number
        elif isinstance(fact, POD_FACTS) and fact.pod in self._owners:
            self._follow_pod(self._owners[fact.pod], change)

    def _follow_pod(self, history: History, change: Change) -> None:
        fact = change.fact
        if has_fact(change, PodUnschedulable):
            since, _last = history.unschedulable.get(change.fact.pod, (change.at, None))
            history.unschedulable[change.fact.pod] = since, change
        elif isinstance(fact, PodScheduledTo):
            since, _last = history.unschedulable.get(fact.pod, (change.at, None))
            if change.at - since < LONG_WAIT:
                history.unschedulable.pop(fact.pod, None)
        elif isinstance(fact, ContainerStarted):
            self._stopped.discard((fact.uid, fact.container))
        elif isinstance(fact, ContainerStopped):
            self._stopped.add((fact.uid, fact.container))
            self._measure(history, change.at, change.number)

    def _store(self, change: Change) -> None:
        write = change.fact
        assert isinstance(write, ObjectStored), "see _observe"
        reference, document = f"{write.resource}/{write.key}", write.document
        self.objects[reference] = document
        if write.verb == "deleted":
            del self.objects[reference]
        if write.resource != "pods":
            if history := self.histories.get(identify(document)):
                history.document = document
                self._measure(history, change.at, change.number)
        elif history := self._find_owner(document):
            self._changed_at = change.at
            history.pods[write.key] = document
            if write.verb == "deleted":
                del history.pods[write.key]
            history.writes[write.key] = change.number
            self._measure(history, change.at, change.number)

    def _measure(self, history: History, at: Instant, number: int) -> None:
        workload = history.workload
        ready = [pod for pod in history.pods.values() if is_ready(pod) and not is_finished(pod)]
        # kube-proxy uses pods that are being deleted only if there are no others.
        endpoints = list(filter(is_active, ready)) or ready
        answering = list(filter(self._answers, endpoints))
        history.wanted = get(history.document, "spec.replicas", workload.replicas)  # an autoscaler changes it
        history.wanted -= workload.unplaced
        if workload.kind == "DaemonSet":  # it needs no pod on a lost node
            history.wanted -= sum(node in self.lost for node in workload.nodes)
        history.working = sum(map(is_active, answering))
        history.fewest = min(history.fewest, history.working)
        history.down.update(not answering, at, number)
        history.failing.update(bool(workload.services) and len(answering) < len(endpoints), at, number)
        history.short.update(history.working < history.wanted, at, number)

    def _answers(self, pod: Document) -> bool:
        uid, spec = pod["metadata"]["uid"], pod["spec"]
        return spec["nodeName"] not in self.lost and not any(
            (uid, container["name"]) in self._stopped for container in spec["containers"]
        )
