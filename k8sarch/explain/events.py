"""The events that a lesson can name. Turning points, links of a chain, checks and `until` all use these.

An event is a class of facts, and often a condition on the fact. Each class is also an event under its own
name, such as "PodScheduledTo".
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any, Generic, TypeGuard

from k8sarch.cluster.api.conditions import condition_status, find_condition
from k8sarch.cluster.api.jsonpath import value_at
from k8sarch.cluster.apiserver import facts as apiserver
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.apiserver.transitions import (
    Attached,
    Bound,
    ConditionChanged,
    MarkedForDeletion,
    PhaseChanged,
    ReadyChanged,
    Scaled,
    TaintChanged,
    Transition,
)
from k8sarch.cluster.client import facts as client
from k8sarch.cluster.cni import facts as cni
from k8sarch.cluster.controllers import facts as controllers
from k8sarch.cluster.etcd import facts as etcd
from k8sarch.cluster.kernel import facts as kernel
from k8sarch.cluster.kernel.journal import Change, F, Fact
from k8sarch.cluster.kubelet import facts as kubelet
from k8sarch.cluster.outside import facts as outside
from k8sarch.cluster.proxy import facts as proxy
from k8sarch.cluster.runtime import facts as runtime
from k8sarch.cluster.scheduler import facts as scheduler

from .scope import component_of

Patterns = Mapping[str, object] | Iterable[tuple[str, object]]
"""A pattern with * and ? for each field. See `read_field` for their names."""


@dataclass(frozen=True, slots=True)
class Event(Generic[F]):
    """The facts of exactly the class `kind` that meet the `condition`."""

    name: str
    kind: type[F]
    condition: Callable[[F], object] | None = None

    def matches(self, change: Change[Any]) -> TypeGuard[Change[F]]:
        return type(change.fact) is self.kind and (
            self.condition is None or bool(self.condition(change.fact))
        )

    def select(self, changes: Iterable[Change], where: Patterns = ()) -> Iterator[Change[F]]:
        """Yield the changes of this event whose fields match the patterns."""
        patterns = dict(where).items()
        for change in changes:
            if self.matches(change) and all(
                fnmatchcase(read_field(change.fact, name), str(pattern)) for name, pattern in patterns
            ):
                yield change


def read_field(fact: Fact, name: str) -> str:
    """Return a field of a fact as text, or "". A name like .spec.nodeName is a JSONPath into the stored
    object."""
    if name.startswith("."):
        return value_at(name, getattr(fact, "document", {}))
    return str(getattr(fact, name, ""))


def find_event(name: str) -> Event[Any]:
    """Return the event with that name. An unknown name gives an event that never happens."""
    return EVENTS_BY_NAME.get(name) or Event(name, Fact)


def _list_subclasses(base: type[Fact]) -> Iterator[type[Fact]]:
    for subclass in base.__subclasses__():
        yield subclass
        yield from _list_subclasses(subclass)


EVENTS_BY_NAME: dict[str, Event[Any]] = {
    kind.__name__: Event(kind.__name__, kind) for kind in _list_subclasses(Fact)
}


def _define(name: str, kind: type[F], condition: Callable[[F], object] | None = None) -> Event[F]:
    EVENTS_BY_NAME[name] = event = Event(name, kind, condition)
    return event


def _define_write(
    name: str, resource: str, condition: Callable[[ObjectStored], object]
) -> Event[ObjectStored]:
    return _define(name, ObjectStored, lambda fact: fact.resource == resource and condition(fact))


# Conditions on a write


def _has(transition: Transition) -> Callable[[ObjectStored], bool]:
    return lambda fact: transition in fact.transitions


def _is_creation(fact: ObjectStored) -> bool:
    return fact.verb == "created"


def _is_removal(fact: ObjectStored) -> bool:
    return fact.verb == "deleted"


def _adds_eviction_taint(fact: ObjectStored) -> bool:
    taints = (transition for transition in fact.transitions if isinstance(transition, TaintChanged))
    return any(taint.is_added and taint.effect == "NoExecute" for taint in taints)


def _is_past_deadline(fact: ObjectStored) -> bool:
    progress = find_condition(fact.document, "Progressing")
    return progress is not None and progress.get("reason") == "ProgressDeadlineExceeded"


def _wants_other_replicas(fact: ObjectStored) -> bool:
    status = fact.document.get("status") or {}
    desired = status.get("desiredReplicas")
    return fact.verb == "updated" and bool(desired) and desired != status.get("currentReplicas")


def _is_finished(fact: ObjectStored) -> bool:
    statuses = [condition_status(fact.document, outcome) for outcome in ("Complete", "Failed")]
    return fact.verb != "deleted" and "True" in statuses


# Objects

NODE_REGISTERED = _define_write("node_registered", "nodes", _is_creation)
NODE_UNKNOWN = _define_write("node_unknown", "nodes", _has(ConditionChanged("Ready", "Unknown")))
NODE_READY = _define_write("node_ready", "nodes", _has(ConditionChanged("Ready", "True")))
NODE_TAINTED = _define_write("node_tainted", "nodes", _adds_eviction_taint)
POD_CREATED = _define_write("pod_created", "pods", _is_creation)
POD_BOUND = _define_write("pod_bound", "pods", lambda fact: fact.find(Bound))
POD_RUNNING = _define_write("pod_running", "pods", _has(PhaseChanged("Running")))
POD_READY = _define_write("pod_ready", "pods", _has(ReadyChanged(is_ready=True)))
POD_NOT_READY = _define_write("pod_not_ready", "pods", _has(ReadyChanged(is_ready=False)))
POD_MARKED = _define_write("pod_marked", "pods", lambda fact: fact.find(MarkedForDeletion))
POD_REMOVED = _define_write("pod_removed", "pods", _is_removal)
DEPLOYMENT_SCALED = _define_write("deployment_scaled", "deployments", lambda fact: fact.find(Scaled))
REPLICASET_SCALED = _define_write(
    "replicaset_scaled", "replicasets", lambda fact: _is_creation(fact) or fact.find(Scaled)
)
ROLLOUT_STUCK = _define_write("rollout_stuck", "deployments", _is_past_deadline)
AUTOSCALED = _define_write("autoscaled", "horizontalpodautoscalers", _wants_other_replicas)
JOB_FINISHED = _define_write("job_finished", "jobs", _is_finished)
NAMESPACE_REMOVED = _define_write("namespace_removed", "namespaces", _is_removal)
DISK_ATTACHED = _define_write("disk_attached", "volumeattachments", _has(Attached()))
DISK_DETACHED = _define_write("disk_detached", "volumeattachments", _is_removal)

# The visitors of the shop, and the clients of the API server

REQUEST_FAILED = _define("request_failed", outside.RequestFailed)
REQUEST_SLOW = _define("request_slow", outside.RequestAnswered, lambda fact: not fact.routine)
ENTRY_LEFT = _define("entry_left", outside.EntryLeft)
BACKEND_DOWN = _define("backend_down", outside.BackendDown)
BACKEND_SILENT = _define("backend_silent", outside.BackendSilent, lambda fact: fact.waited)
REQUEST_REFUSED = _define("request_refused", apiserver.RequestRefused)
REQUESTS_REJECTED = _define("requests_rejected", apiserver.RequestsRejected)
OVERLOAD_BEGAN = _define("overload_began", apiserver.OverloadBegan)
OVERLOAD_ENDED = _define("overload_ended", apiserver.OverloadEnded)

# Files and programs

COMMAND_ENDED = _define("command_ended", kernel.TerminalPrinted)
FILE_CHANGED = _define("file_changed", kernel.FileChanged)
MANIFEST_REJECTED = _define("manifest_rejected", kubelet.ManifestRejected)
PROCESS_STARTED = _define("process_started", kernel.ProcessStarted)
PROCESS_STOPPED = _define("process_stopped", kernel.ProcessStopped)
PROCESS_FAILED = _define("process_failed", kernel.ProcessFailed)
PROCESS_UNHEALTHY = _define(
    "process_unhealthy", kubelet.ProbeFailed, lambda fact: fact.ends_container and component_of(fact.pod)
)

# Leaders

LEADER_LOST = _define("leader_lost", etcd.LeaderLost)
VOTES_ASKED = _define("votes_asked", etcd.ElectionStarted, lambda fact: fact.pre)
ELECTION_STARTED = _define("election_started", etcd.ElectionStarted, lambda fact: not fact.pre)
LEADER_ELECTED = _define("leader_elected", etcd.LeaderElected)
ALARM_RAISED = _define("alarm_raised", etcd.AlarmRaised)
ALARM_DISARMED = _define("alarm_disarmed", etcd.AlarmDisarmed)
LEASE_TAKEN = _define("lease_taken", client.LeadershipAcquired)
LEASE_LOST = _define("lease_lost", client.LeadershipLost)

# Scheduler and nodes

POD_UNSCHEDULABLE = _define("pod_unschedulable", scheduler.PodUnschedulable)
NODE_SILENT = _define("node_silent", controllers.NodeSilent)
MEMORY_SHORT = _define("memory_short", kubelet.MemoryRanShort)
DISK_SHORT = _define("disk_short", kubelet.DiskRanShort)
IMAGE_PULL_FAILED = _define("image_pull_failed", runtime.ImagePullFailed)
SANDBOX_CREATED = _define("sandbox_created", runtime.SandboxCreated)
CONTAINER_STARTED = _define("container_started", runtime.ContainerStarted)
CONTAINER_STOPPED = _define("container_stopped", runtime.ContainerStopped)
CONTAINER_BACKED_OFF = _define("container_backed_off", kubelet.ContainerBackedOff)
POD_STOPPED = _define("pod_stopped", runtime.SandboxRemoved)
RULES_SYNCED = _define("rules_synced", proxy.RulesSynced)
ROUTE_ADDED = _define("route_added", cni.RouteChanged, lambda fact: fact.verb == "added")
NAME_LOOKED_UP = _define("name_looked_up", runtime.NameLookedUp)
