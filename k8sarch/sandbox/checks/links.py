"""The links that a lesson can name for its causal chain.

Each function searches the recorded causes of a later link, and returns the newest link of its kind with a
sentence about it, or None. A link can also be something that did not happen because a program was down. Its
change is the one that stopped the program.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from k8sarch.cluster import (
    CableCut,
    CableJoined,
    CertificatesExpired,
    Change,
    CommandGiven,
    ContainerStarted,
    ElectionStarted,
    EvictionScheduled,
    LeaderElected,
    LeaderLost,
    MachineCameUp,
    MachineWentDown,
    NodeSilent,
    ObjectStored,
    PlanMade,
    PodScheduledTo,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
    RequestFailed,
    SandboxCreated,
    SandboxRemoved,
    has_fact,
    machine_of,
    transitions,
)
from k8sarch.explain import events
from k8sarch.explain.events import Event
from k8sarch.sandbox.checks.evidence import Evidence, F
from k8sarch.sandbox.checks.history import StateChange, app_of, is_colleagues, join_names, plural

CAUSES_MAX = 5_000  # changes to check for one link; a whole lesson has fewer
STOP_FACTS: tuple[type[StateChange], ...] = (ProcessStopped, ProcessFrozen, MachineWentDown, CableCut)
START_FACTS: tuple[type[StateChange], ...] = (ProcessStarted, ProcessThawed, MachineCameUp, CableJoined)
FAULTS = ("fault ", "heal ")
FIELD = re.compile(r"\{(\w+)\}")
DURATION_FIELDS = ("delay", "grace", "took", "wait")  # fields in microseconds


class Link(NamedTuple):
    """One step of a chain: its sentence, the instant to look at, and its change.

    `is_fixed`: no other step can change places with it. This is so for the start and the end of an outage,
    and for what did not happen because of it. In another order, something else would have followed."""

    message: str
    at: int
    change: Change
    is_fixed: bool = False


Find = Callable[[int], Change | None]


class Causes:
    """A change and its recorded causes, newest first. Causes from before the learner's arrival are included
    only if a chain may begin with one of them; see `_is_beginning`."""

    def __init__(self, find: Find, evidence: Evidence, change: Change) -> None:
        self.find = find
        self.evidence = evidence
        self.change = change
        by_number = {change.number: change}
        queue = [change]
        starts = (
            start.at for start in evidence.of(CommandGiven, CertificatesExpired) if _is_beginning(start)
        )
        oldest = min(starts, default=evidence.arrival)
        for effect in queue:
            for number in effect.because:
                parent = find(number)
                if parent is not None and parent.at >= oldest and len(by_number) < CAUSES_MAX:
                    if number not in by_number:
                        queue.append(parent)
                    by_number[number] = parent
        if not any(map(_is_beginning, by_number.values())):
            by_number = {number: cause for number, cause in by_number.items() if cause.at >= evidence.arrival}
        self.by_number = by_number
        self.changes = [by_number[number] for number in sorted(by_number, reverse=True)]

    def last(self, *kinds: type[F], **fields: Any) -> Change[F] | None:
        """Return the newest change whose fact has one of these classes and these values."""
        for change in self.changes:
            if has_fact(change, *kinds) and all(
                getattr(change.fact, name, None) == value for name, value in fields.items()
            ):
                return change
        return None

    def last_event(self, *wanted: Event[F]) -> Change[F] | None:
        """Return the newest change of one of these events."""
        for change in self.changes:
            for event in wanted:
                if event.matches(change):
                    return change
        return None

    def parent(self, change: Change, kind: type[F]) -> Change[F] | None:
        """Return the direct cause of `change` whose fact has that class."""
        parents = (self.by_number.get(number) for number in change.because)
        return next((parent for parent in parents if parent is not None and has_fact(parent, kind)), None)


def _is_beginning(change: Change) -> bool:
    """Whether a chain may begin with this change although it happened before the learner's arrival."""
    return is_colleagues(change) or isinstance(change.fact, CertificatesExpired)


def _link_at(change: Change, message: str) -> Link:
    """Return a link at the instant of its change."""
    return Link(f"{message}.", change.at, change)


FindLink = Callable[[Causes], Link | None]


def link_to(*wanted: Event[F]) -> Callable[[Callable[[F], str]], FindLink]:
    """Turn a function that puts a fact into words into one that finds the link of the newest such event."""

    def decorate(describe: Callable[[F], str]) -> FindLink:
        def find_link(causes: Causes) -> Link | None:
            change = causes.last_event(*wanted)
            return None if change is None else _link_at(change, describe(change.fact))

        find_link.__name__, find_link.__doc__ = describe.__name__, describe.__doc__
        return find_link

    return decorate


# What the learner did


def command(causes: Causes) -> Link | None:
    """The last command to the cluster that is not a fault."""
    for cause in causes.changes:
        fact = cause.fact
        if isinstance(fact, CommandGiven) and not fact.line.removeprefix("instructor ").startswith(FAULTS):
            return _link_at(cause, fact.describe())
    return None


def fault(causes: Causes) -> Link | None:
    """The command that stopped a process, or cut a machine's power or cable. For a process that was
    restarted, it is the command that had stopped it."""
    ended: Change | None = causes.last(*STOP_FACTS)
    if ended is None and (outage := _outage(causes)):
        ended = outage[0]
    return None if ended is None else _command_link(causes, ended)


def _end_before(evidence: Evidence, began: Change[StateChange]) -> Change | None:
    """Return the change that had stopped the process or machine that started again."""
    ends = [end for end in evidence.of(*STOP_FACTS) if _affected_program(end) == _affected_program(began)]
    ends += [cut for cut in evidence.of(MachineWentDown) if cut.fact.machine == began.fact.machine]
    earlier = (end for end in ends if end.number < began.number)
    return max(earlier, key=lambda end: end.number, default=None)


def _affected_program(change: Change[StateChange]) -> tuple[str, str]:
    """Return the machine and the process whose state changed; no process for the machine itself."""
    fact = change.fact
    return fact.machine, getattr(fact, "process", "")


def _command_link(causes: Causes, change: Change) -> Link | None:
    """Return the command that caused a change of state."""
    cause = Causes(causes.find, causes.evidence, change).last(CommandGiven)
    return None if cause is None else _link_at(change, cause.fact.describe())._replace(is_fixed=True)


def _outage(causes: Causes) -> tuple[Change, Change] | None:
    """Return the changes that stopped a program and started it again."""
    began = causes.last(*START_FACTS) or _thawed_scheduler(causes)
    ended = None if began is None else _end_before(causes.evidence, began)
    return None if began is None or ended is None else (ended, began)


def _thawed_scheduler(causes: Causes) -> Change[ProcessThawed] | None:
    """Return the change that resumed the scheduler between the creation of a pod and its binding. It is not
    a recorded cause, because the scheduler then reads messages that were sent while it was frozen."""
    created, chosen = causes.last_event(events.POD_CREATED), causes.last(PodScheduledTo)
    if created is None or chosen is None:
        return None
    thawed = (thaw for thaw in causes.evidence.of(ProcessThawed) if thaw.fact.process == "scheduler")
    return next((thaw for thaw in thawed if created.number < thaw.number < chosen.number), None)


# Workloads


def replicaset_scaled(causes: Causes) -> Link | None:
    """The Deployment controller set the number of pods of a ReplicaSet."""
    written = causes.last_event(events.REPLICASET_SCALED)
    plan = None if written is None else causes.parent(written, PlanMade)
    if written is None or plan is None:
        return None
    app = app_of(plan.fact.key)
    scaled = written.fact.find(transitions.Scaled)
    if scaled is None:
        pods = plural(written.fact.document["spec"]["replicas"], "pod")
        action = f"created a ReplicaSet for {app}, which asks for {pods}"
    else:
        action = f"scaled the ReplicaSet of {app} from {scaled.before} to {scaled.after}"
    return _link_at(written, f"The Deployment controller {action}")


def pod_created(causes: Causes) -> Link | None:
    """The ReplicaSet controller counted its pods and created one."""
    created = causes.last_event(events.POD_CREATED)
    plan = None if created is None else causes.parent(created, PlanMade)
    if created is None or plan is None:
        return None
    _, wanted, counted = plan.fact.compared[0]
    message = f"The ReplicaSet controller counted {counted} of {wanted} pods and created {created.fact.key}"
    return _link_at(created, message)


@link_to(events.POD_BOUND)
def pod_bound(fact: ObjectStored) -> str:
    """The scheduler assigned a node to a pod."""
    return f"The scheduler bound {fact.key} to {fact.node_name}"


@link_to(events.SANDBOX_CREATED)
def sandbox_created(fact: SandboxCreated) -> str:
    """A kubelet found a pod for its node and prepared it."""
    return f"The kubelet of {fact.node} saw the name of its node in {fact.pod} and prepared the pod"


@link_to(events.CONTAINER_STARTED)
def container_started(fact: ContainerStarted) -> str:
    """A runtime started a container."""
    return f"The runtime of {fact.node} started the container of {fact.pod}"


@link_to(events.POD_MARKED, events.POD_REMOVED)
def pod_marked(fact: ObjectStored) -> str:
    """A pod was marked for deletion."""
    if fact.verb == "deleted":
        return f"The API server removed {fact.key} at once"
    return f"The API server marked {fact.key} for deletion"


@link_to(events.POD_STOPPED)
def pod_stopped(fact: SandboxRemoved) -> str:
    """A pod was stopped on its machine, and its address is gone."""
    return f"The kubelet of {fact.node} stopped {fact.pod}, and its address was gone"


# A worker that is not heard from


@link_to(events.NODE_SILENT)
def node_silent(fact: NodeSilent) -> str:
    """The node controller received no sign of life from a node during its grace period."""
    return f"The node controller heard nothing from {fact.node} for {fact.grace // 1_000_000} s"


@link_to(events.NODE_UNKNOWN)
def node_unknown(fact: ObjectStored) -> str:
    """The node controller marked a node as Unknown."""
    return f"The node controller marked {fact.name} as Unknown"


@link_to(events.NODE_TAINTED)
def node_tainted(fact: ObjectStored) -> str:
    """The node controller tainted a node, so that its pods leave."""
    return f"The node controller gave {fact.name} a taint that asks its pods to leave"


def pod_evicted(causes: Causes) -> Link | None:
    """A pod was deleted when its toleration ended."""
    marked, timer = causes.last_event(events.POD_MARKED), causes.last(EvictionScheduled)
    if marked is None or timer is None:
        return None
    wait = timer.fact.wait // 1_000_000
    message = f"The taint eviction controller waited {wait} s and deleted the pod on {marked.fact.node_name}"
    return _link_at(marked, message)


# The path of a request


def endpoint_removed(causes: Causes) -> Link | None:
    """The EndpointSlice controller had removed the pod of a failed request, because it was deleted."""
    failed, marked = (
        causes.last_event(events.REQUEST_FAILED),
        causes.last_event(events.POD_MARKED, events.POD_REMOVED),
    )
    if failed is None or marked is None:
        return None
    message = f"The EndpointSlice controller no longer listed {failed.fact.at_pod} as ready"
    for slice_ in causes.evidence.stored("endpointslices"):
        if marked.number < slice_.number < failed.number:
            slice_causes = Causes(causes.find, causes.evidence, slice_)
            if marked.number in slice_causes.by_number:
                return _link_at(slice_, message)
    return None


def rules_kept(causes: Causes) -> Link | None:
    """kube-proxy did not update the rules of its node when the EndpointSlice changed."""
    failed, ended = causes.last_event(events.REQUEST_FAILED), causes.last(*STOP_FACTS, process="kube-proxy")
    removed = endpoint_removed(causes)
    if failed is None or ended is None or removed is None:
        return None
    message = (
        f"kube-proxy on {failed.fact.by} did not read the new list and kept its rule for {failed.fact.at_pod}"
    )
    return Link(f"{message}.", removed.at + 1, removed.change)


@link_to(events.REQUEST_FAILED)
def request_failed(fact: RequestFailed) -> str:
    """A request followed a rule to a pod that was gone."""
    return f"A request followed the rules of {fact.by} to {fact.at_pod} and failed"


# Leaders


@link_to(events.LEADER_LOST)
def leader_missed(fact: LeaderLost) -> str:
    """A member of etcd missed its leader's heartbeats."""
    return fact.describe()


@link_to(events.VOTES_ASKED)
def votes_asked(fact: ElectionStarted) -> str:
    """A member of etcd asked the others whether it would win an election."""
    member = machine_of(fact.member)
    return f"etcd on {member} asked the others whether they would vote for it in term {fact.term}"


@link_to(events.ELECTION_STARTED)
def election_started(fact: ElectionStarted) -> str:
    """A member of etcd started an election."""
    return f"etcd on {machine_of(fact.member)} stood for election in term {fact.term} and voted for itself"


@link_to(events.LEADER_ELECTED)
def votes_given(fact: LeaderElected) -> str:
    """Other members of etcd voted for the one that won."""
    others = join_names(machine_of(voter) for voter in fact.voters if voter != fact.member)
    return f"etcd on {others} voted for {machine_of(fact.member)}"


@link_to(events.LEADER_ELECTED)
def leader_elected(fact: LeaderElected) -> str:
    """A member of etcd got a majority."""
    return f"etcd on {machine_of(fact.member)} had {fact.votes} of {fact.members} votes and became the leader"


def lease_unrenewed(causes: Causes) -> Link | None:
    """The former leader did not renew its Lease, and the others waited until it ran out."""
    taken, ended = causes.last_event(events.LEASE_TAKEN), causes.last(*STOP_FACTS)
    if taken is None or ended is None:
        return None
    program = taken.fact.leader.rpartition("/")[2].replace("-", " ")
    message = (
        f"The {program} on {ended.fact.machine} did not renew its Lease for {taken.fact.lease_seconds} s."
    )
    return Link(message, taken.at - 1, ended)


def lease_taken(causes: Causes) -> Link | None:
    """A process took the Lease: the one in question, or the one that made a later plan."""
    taken, plan = causes.last_event(events.LEASE_TAKEN), causes.last(PlanMade)
    if taken is None and plan is not None:
        terms = causes.evidence.find(events.LEASE_TAKEN)
        own_terms = [term for term in terms if term.fact.leader == plan.fact.by and term.number < plan.number]
        taken = own_terms[-1] if own_terms else None
    if taken is None:
        return None
    machine, _, program = taken.fact.leader.partition("/")
    return _link_at(taken, f"The {program.replace('-', ' ')} on {machine} took the Lease")


# Links that a lesson defines


@dataclass(frozen=True, slots=True)
class RecordedLink:
    """A link that a lesson defines: the newest cause that is the event `fact` and matches. `where`: a
    pattern for each field. `message`: a sentence with fields of the fact in braces, or "" for the fact's
    own. `is_condition`: it only has to be earlier, such as a rule that allowed what came next. The journal
    does not record such conditions as causes."""

    fact: str
    where: tuple[tuple[str, str], ...] = ()
    message: str = ""
    is_condition: bool = False

    def __call__(self, causes: Causes) -> Link | None:
        candidates = causes.changes
        if self.is_condition:
            candidates = [
                change
                for change in reversed(causes.evidence.find(self.event))
                if change.number < causes.change.number and change.at >= causes.evidence.arrival
            ]
        newest = next(self.event.select(candidates, self.where), None)
        return None if newest is None else _link_at(newest, self._describe(newest).removesuffix("."))

    @property
    def event(self) -> Event[Any]:
        return events.find_event(self.fact)

    def effects(self, evidence: Evidence) -> Iterator[Change]:
        """The recorded changes of this kind, oldest first."""
        return iter(evidence.find(self.event, self.where))

    def _describe(self, change: Change) -> str:
        return (
            FIELD.sub(lambda field: _format_field(change, field[1]), self.message) or change.fact.describe()
        )


def _format_field(change: Change, name: str) -> str:
    """Return the text of a fact's field for a sentence."""
    value: Any = getattr(change.fact, name, "")
    return f"{value // 1_000_000} s" if name in DURATION_FIELDS else str(value)


LINKS: dict[str, FindLink] = {
    link.__name__: link
    for link in (
        command,
        fault,
        replicaset_scaled,
        pod_created,
        pod_bound,
        sandbox_created,
        container_started,
        pod_marked,
        pod_stopped,
        node_silent,
        node_unknown,
        node_tainted,
        pod_evicted,
        endpoint_removed,
        rules_kept,
        request_failed,
        leader_missed,
        votes_asked,
        election_started,
        votes_given,
        leader_elected,
        lease_unrenewed,
        lease_taken,
    )
}
