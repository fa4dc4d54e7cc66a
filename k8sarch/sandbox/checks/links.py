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
    LeadershipAcquired,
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
from k8sarch.explain.events import find_fact_class
from k8sarch.sandbox.checks.evidence import Evidence, F, Write
from k8sarch.sandbox.checks.general import matching
from k8sarch.sandbox.checks.history import StateChange, app_of, is_colleagues, key_of, listed, plural

CAUSES_MAX = 5_000  # changes to check for one link; a whole lesson has fewer
ENDED: tuple[type[StateChange], ...] = (ProcessStopped, ProcessFrozen, MachineWentDown, CableCut)
BEGAN: tuple[type[StateChange], ...] = (ProcessStarted, ProcessThawed, MachineCameUp, CableJoined)
FAULTS = ("fault ", "heal ")
FIELD = re.compile(r"\{(\w+)\}")
SPANS = ("delay", "grace", "took", "wait")  # fields in microseconds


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
    only if a chain may begin with one of them; see `is_beginning`."""

    def __init__(self, find: Find, evidence: Evidence, change: Change) -> None:
        self.find = find
        self.evidence = evidence
        self.change = change
        found = {change.number: change}
        waiting = [change]
        given = (each.at for each in evidence.of(CommandGiven, CertificatesExpired) if _is_beginning(each))
        oldest = min(given, default=evidence.arrival)
        for here in waiting:
            for number in here.because:
                parent = find(number)
                if parent is not None and parent.at >= oldest and len(found) < CAUSES_MAX:
                    if number not in found:
                        waiting.append(parent)
                    found[number] = parent
        if not any(map(_is_beginning, found.values())):
            found = {number: each for number, each in found.items() if each.at >= evidence.arrival}
        self.found = found
        self.changes = [found[number] for number in sorted(found, reverse=True)]

    def last(self, *kinds: type[F], **fields: Any) -> Change[F] | None:
        """Return the newest change whose fact has one of these classes and these values."""
        for change in self.changes:
            if has_fact(change, *kinds) and all(
                getattr(change.fact, name, None) == value for name, value in fields.items()
            ):
                return change
        return None

    def write(self, resource: str, condition: Callable[[ObjectStored], object]) -> Write | None:
        """Return the newest write of an object of `resource` that meets the condition."""
        for change in self.changes:
            if has_fact(change, ObjectStored) and change.fact.resource == resource and condition(change.fact):
                return change
        return None

    def parent(self, change: Change, kind: type[F]) -> Change[F] | None:
        """Return the direct cause of `change` whose fact has that class."""
        parents = (self.found.get(number) for number in change.because)
        return next((parent for parent in parents if parent is not None and has_fact(parent, kind)), None)


def _has(*kinds: type[transitions.Transition]) -> Callable[[ObjectStored], bool]:
    return lambda fact: any(map(fact.find, kinds))


def _is_beginning(change: Change) -> bool:
    """Whether a chain may begin with this change although it happened before the learner's arrival."""
    return is_colleagues(change) or isinstance(change.fact, CertificatesExpired)


def _link_at(change: Change, message: str) -> Link:
    """Return a link at the instant of its change."""
    return Link(f"{message}.", change.at, change)


# What the learner did


def command(causes: Causes) -> Link | None:
    """The last command to the cluster that is not a fault."""
    commands = (each for each in causes.changes if has_fact(each, CommandGiven))
    asked = (each for each in commands if not each.fact.line.removeprefix("instructor ").startswith(FAULTS))
    return next((_link_at(each, each.fact.describe()) for each in asked), None)


def fault(causes: Causes) -> Link | None:
    """The command that stopped a process, or cut a machine's power or cable. For a process that was
    restarted, it is the command that had stopped it."""
    ended: Change | None = causes.last(*ENDED)
    if ended is None and (over := _outage(causes)):
        ended = over[0]
    return None if ended is None else _act_behind(causes, ended)


def _end_before(evidence: Evidence, began: Change[StateChange]) -> Change | None:
    """Return the change that had stopped the process or machine that started again."""
    ends = [each for each in evidence.of(*ENDED) if _place_of(each) == _place_of(began)]
    ends += matching(evidence.of(MachineWentDown), {"machine": began.fact.machine})
    earlier = (each for each in ends if each.number < began.number)
    return max(earlier, key=lambda each: each.number, default=None)


def _place_of(change: Change[StateChange]) -> tuple[str, str]:
    """Return the machine and the process whose state changed; no process for the machine itself."""
    fact = change.fact
    return fact.machine, getattr(fact, "process", "")


def _act_behind(causes: Causes, change: Change) -> Link | None:
    """Return the command that caused a change of state."""
    act = Causes(causes.find, causes.evidence, change).last(CommandGiven)
    return None if act is None else _link_at(change, act.fact.describe())._replace(is_fixed=True)


def _outage(causes: Causes) -> tuple[Change, Change] | None:
    """Return the changes that stopped a program and started it again."""
    began = causes.last(*BEGAN) or _thawed_scheduler(causes)
    ended = None if began is None else _end_before(causes.evidence, began)
    return None if began is None or ended is None else (ended, began)


def _thawed_scheduler(causes: Causes) -> Change[ProcessThawed] | None:
    """Return the change that resumed the scheduler between the creation of a pod and its binding. It is not
    a recorded cause, because the scheduler then reads messages that were sent while it was frozen."""
    created, chosen = causes.write("pods", _has(transitions.Created)), causes.last(PodScheduledTo)
    if created is None or chosen is None:
        return None
    thawed = matching(causes.evidence.of(ProcessThawed), {"process": "scheduler"})
    return next((each for each in thawed if created.number < each.number < chosen.number), None)


# Workloads


def replicaset_scaled(causes: Causes) -> Link | None:
    """The Deployment controller set the number of pods of a ReplicaSet."""
    written = causes.write("replicasets", _has(transitions.Created, transitions.Scaled))
    plan = None if written is None else causes.parent(written, PlanMade)
    if written is None or plan is None:
        return None
    app = app_of(plan.fact.key)
    scaled = written.fact.find(transitions.Scaled)
    if scaled is None:
        pods = plural(written.fact.document["spec"]["replicas"], "pod")
        return _link_at(
            written, f"The Deployment controller created a ReplicaSet for {app}, which asks for {pods}"
        )
    return _link_at(
        written,
        f"The Deployment controller scaled the ReplicaSet of {app} from {scaled.before} to {scaled.after}",
    )


def pod_created(causes: Causes) -> Link | None:
    """The ReplicaSet controller counted its pods and created one."""
    created = causes.write("pods", _has(transitions.Created))
    plan = None if created is None else causes.parent(created, PlanMade)
    if created is None or plan is None:
        return None
    _, wanted, counted = plan.fact.compared[0]
    message = f"The ReplicaSet controller counted {counted} of {wanted} pods and created {key_of(created)}"
    return _link_at(created, message)


def pod_bound(causes: Causes) -> Link | None:
    """The scheduler assigned a node to a pod."""
    bound = causes.write("pods", _has(transitions.Bound))
    if bound is None:
        return None
    return _link_at(
        bound, f"The scheduler bound {key_of(bound)} to {bound.fact.document['spec']['nodeName']}"
    )


def sandbox_created(causes: Causes) -> Link | None:
    """A kubelet found a pod for its node and prepared it."""
    created = causes.last(SandboxCreated)
    if created is None:
        return None
    node, pod = created.fact.node, created.fact.pod
    return _link_at(created, f"The kubelet of {node} saw the name of its node in {pod} and prepared the pod")


def container_started(causes: Causes) -> Link | None:
    """A runtime started a container."""
    started = causes.last(ContainerStarted)
    if started is None:
        return None
    node, pod = started.fact.node, started.fact.pod
    return _link_at(started, f"The runtime of {node} started the container of {pod}")


def pod_marked(causes: Causes) -> Link | None:
    """A pod was marked for deletion."""
    marked = causes.write("pods", _has(transitions.MarkedForDeletion, transitions.Removed))
    if marked is None:
        return None
    if marked.fact.verb == "deleted":
        return _link_at(marked, f"The API server removed {key_of(marked)} at once")
    return _link_at(marked, f"The API server marked {key_of(marked)} for deletion")


def pod_stopped(causes: Causes) -> Link | None:
    """A pod was stopped on its machine, and its address is gone."""
    removed = causes.last(SandboxRemoved)
    if removed is None:
        return None
    message = f"The kubelet of {removed.fact.node} stopped {removed.fact.pod}, and its address was gone"
    return _link_at(removed, message)


# A worker that is not heard from


def node_silent(causes: Causes) -> Link | None:
    """The node controller received no sign of life from a node during its grace period."""
    silent = causes.last(NodeSilent)
    if silent is None:
        return None
    wait = silent.fact.grace // 1_000_000
    return _link_at(silent, f"The node controller heard nothing from {silent.fact.node} for {wait} s")


def node_unknown(causes: Causes) -> Link | None:
    """The node controller marked a node as Unknown."""
    unknown = causes.write(
        "nodes", lambda fact: transitions.ConditionChanged("Ready", "Unknown") in fact.transitions
    )
    return (
        None
        if unknown is None
        else _link_at(unknown, f"The node controller marked {unknown.fact.name} as Unknown")
    )


def node_tainted(causes: Causes) -> Link | None:
    """The node controller tainted a node, so that its pods leave."""
    tainted = causes.write("nodes", lambda fact: any(map(transitions.is_eviction_taint, fact.transitions)))
    if tainted is None:
        return None
    message = f"The node controller gave {tainted.fact.name} a taint that asks its pods to leave"
    return _link_at(tainted, message)


def pod_evicted(causes: Causes) -> Link | None:
    """A pod was deleted when its toleration ended."""
    marked, timer = (
        causes.write("pods", _has(transitions.MarkedForDeletion)),
        causes.last(EvictionScheduled),
    )
    if marked is None or timer is None:
        return None
    wait = timer.fact.wait // 1_000_000
    node = marked.fact.document["spec"]["nodeName"]
    message = f"The taint eviction controller waited {wait} s and deleted the pod on {node}"
    return _link_at(marked, message)


# The path of a request


def endpoint_removed(causes: Causes) -> Link | None:
    """The EndpointSlice controller had removed the pod of a failed request, because it was deleted."""
    failed, marked = (
        causes.last(RequestFailed),
        causes.write("pods", _has(transitions.MarkedForDeletion, transitions.Removed)),
    )
    if failed is None or marked is None:
        return None
    message = f"The EndpointSlice controller no longer listed {failed.fact.at_pod} as ready"
    for slice_ in causes.evidence.stored("endpointslices"):
        if marked.number < slice_.number < failed.number:
            behind = Causes(causes.find, causes.evidence, slice_)
            if marked.number in behind.found:
                return _link_at(slice_, message)
    return None


def rules_kept(causes: Causes) -> Link | None:
    """kube-proxy did not update the rules of its node when the EndpointSlice changed."""
    failed, ended = causes.last(RequestFailed), causes.last(*ENDED, process="kube-proxy")
    removed = endpoint_removed(causes)
    if failed is None or ended is None or removed is None:
        return None
    message = (
        f"kube-proxy on {failed.fact.by} did not read the new list and kept its rule for {failed.fact.at_pod}"
    )
    return Link(f"{message}.", removed.at + 1, removed.change)


def request_failed(causes: Causes) -> Link | None:
    """A request followed a rule to a pod that was gone."""
    failed = causes.last(RequestFailed)
    if failed is None:
        return None
    return _link_at(
        failed, f"A request followed the rules of {failed.fact.by} to {failed.fact.at_pod} and failed"
    )


# Leaders


def leader_missed(causes: Causes) -> Link | None:
    """A member of etcd missed its leader's heartbeats."""
    lost = causes.last(LeaderLost)
    return None if lost is None else _link_at(lost, lost.fact.describe())


def votes_asked(causes: Causes) -> Link | None:
    """A member of etcd asked the others whether it would win an election."""
    asked = causes.last(ElectionStarted, pre=True)
    if asked is None:
        return None
    member, term = machine_of(asked.fact.member), asked.fact.term
    return _link_at(asked, f"etcd on {member} asked the others whether they would vote for it in term {term}")


def election_started(causes: Causes) -> Link | None:
    """A member of etcd started an election."""
    stood = causes.last(ElectionStarted, pre=False)
    if stood is None:
        return None
    member, term = machine_of(stood.fact.member), stood.fact.term
    return _link_at(stood, f"etcd on {member} stood for election in term {term} and voted for itself")


def votes_given(causes: Causes) -> Link | None:
    """Other members of etcd voted for the one that won."""
    elected = causes.last(LeaderElected)
    if elected is None:
        return None
    fact = elected.fact
    others = listed(machine_of(voter) for voter in fact.voters if voter != fact.member)
    return _link_at(elected, f"etcd on {others} voted for {machine_of(fact.member)}")


def leader_elected(causes: Causes) -> Link | None:
    """A member of etcd got a majority."""
    elected = causes.last(LeaderElected)
    if elected is None:
        return None
    fact = elected.fact
    message = (
        f"etcd on {machine_of(fact.member)} had {fact.votes} of {fact.members} votes and became the leader"
    )
    return _link_at(elected, message)


def lease_unrenewed(causes: Causes) -> Link | None:
    """The former leader did not renew its Lease, and the others waited until it ran out."""
    taken, ended = causes.last(LeadershipAcquired), causes.last(*ENDED)
    if taken is None or ended is None:
        return None
    program = taken.fact.leader.rpartition("/")[2]
    message = (
        f"The {program} on {ended.fact.machine} did not renew its Lease for {taken.fact.lease_seconds} s."
    )
    return Link(message, taken.at - 1, ended)


def lease_taken(causes: Causes) -> Link | None:
    """A process took the Lease: the one in question, or the one that made a later plan."""
    taken, plan = causes.last(LeadershipAcquired), causes.last(PlanMade)
    if taken is None and plan is not None:
        terms = causes.evidence.of(LeadershipAcquired)
        mine = [each for each in terms if each.fact.leader == plan.fact.by and each.number < plan.number]
        taken = mine[-1] if mine else None
    if taken is None:
        return None
    machine, _, program = taken.fact.leader.partition("/")
    return _link_at(taken, f"The {program} on {machine} took the Lease")


# Links that a lesson defines


@dataclass(frozen=True, slots=True)
class RecordedLink:
    """A link that a lesson defines: the newest cause whose fact has this class and matches. `where`: a
    pattern for each field. `message`: a sentence with fields of the fact in braces, or "" for the fact's
    own. `is_condition`: it only has to be earlier, such as a rule that allowed what came next. The journal
    does not record such conditions as causes."""

    fact: str
    where: tuple[tuple[str, str], ...] = ()
    message: str = ""
    is_condition: bool = False

    def __call__(self, causes: Causes) -> Link | None:
        kind = find_fact_class(self.fact)
        changes = (change for change in causes.changes if type(change.fact) is kind)
        if self.is_condition:
            evidence, later = causes.evidence, causes.change.number
            earlier = (each for each in reversed(evidence.of(kind)) if each.number < later)
            changes = (each for each in earlier if each.at >= evidence.arrival)
        found = next(matching(changes, self.where), None)
        return None if found is None else _link_at(found, self._sentence(found).removesuffix("."))

    def effects(self, evidence: Evidence) -> Iterator[Change]:
        """The recorded changes of this kind, oldest first."""
        return matching(evidence.of(find_fact_class(self.fact)), self.where)

    def _sentence(self, change: Change) -> str:
        return FIELD.sub(lambda field: _in_words(change, field[1]), self.message) or change.fact.describe()


def _in_words(change: Change, name: str) -> str:
    """Return the text of a fact's field for a sentence. `key` is the namespace/name of a stored object."""
    if name == "key" and has_fact(change, ObjectStored):
        return key_of(change)
    value: Any = getattr(change.fact, name, "")
    return f"{value // 1_000_000} s" if name in SPANS else str(value)


LINKS: dict[str, Callable[[Causes], Link | None]] = {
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
