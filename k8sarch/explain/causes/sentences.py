"""Describes a change of a chain in a sentence, with a second line of details. Uses only recorded facts.

`describe(records, change, plan, child)`: `plan` is the decision that the change carries out, if both are
shown in one line. `child` is the change that the chain came from, because the sentence for some changes
depends on their consequence.
"""

from collections.abc import Callable

from k8sarch.cluster.api.document import Document, get
from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused
from k8sarch.cluster.apiserver.transitions import (
    AttachmentChanged,
    Bound,
    ConditionChanged,
    CordonChanged,
    Created,
    MarkedForDeletion,
    ReadyChanged,
    Removed,
    Scaled,
    TaintChanged,
    TemplateChanged,
    Transition,
    VolumeUseChanged,
)
from k8sarch.cluster.client.facts import LeadershipAcquired, LeadershipLost
from k8sarch.cluster.controllers.facts import EvictionScheduled, NodeSilent, PlanMade
from k8sarch.cluster.etcd.facts import ElectionStarted, LeaderElected, LeaderFollowed, LeaderLost
from k8sarch.cluster.etcd.messages import ETCDCTL
from k8sarch.cluster.kernel.facts import (
    CableCut,
    ClusterRacked,
    CommandGiven,
    MachineWentDown,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
)
from k8sarch.cluster.kernel.journal import Change, has_fact
from k8sarch.cluster.outside.facts import EntryLeft, RequestFailed
from k8sarch.cluster.proxy.facts import RulesSynced
from k8sarch.cluster.runtime.facts import SandboxCreated
from k8sarch.cluster.scheduler.facts import PodScheduledTo, PodUnschedulable

from ..scope import CONTROL_PLANE
from .records import Records, Write
from .words import (
    author,
    author_of,
    capital,
    counted,
    listed,
    machine_names,
    program,
    seconds_of,
    short,
)

SILENCES = (NodeSilent, LeaderLost, LeadershipAcquired, LeadershipLost, EntryLeft, RequestFailed)
IMPLIED_TRANSITIONS = ((), (Created(),), (MarkedForDeletion(),), (Removed(),))
ADVANTAGE_BY_PLUGIN = {
    "NodeResourcesFit": "most room",
    "NodeResourcesBalancedAllocation": "the most even use of cpu and memory",
    "PodTopologySpread": "the best spread",
    "TaintToleration": "the fewest taints",
    "NodeAffinity": "the best match of its affinity",
}


def describe(
    records: Records, change: Change, plan: Change | None = None, child: Change | None = None
) -> str:
    """Describe what happened, in a sentence without a full stop."""
    if has_fact(change, ObjectStored):
        return describe_write(records, change, plan)
    if has_fact(change, RulesSynced):
        return describe_rules(records, change)
    match change.fact, child and child.fact:
        case NodeSilent(node=name, grace=grace), _:
            return f"{seconds_of(grace).replace('.0 s', ' s')} of grace ended with no news of {name}"
        case MachineWentDown(machine=name), NodeSilent():
            return f"The kubelet of {name} stopped: the machine lost its power"
        case MachineWentDown(machine=name), LeaderLost() | ElectionStarted():
            return f"etcd on {name} stopped: the machine lost its power"
        case CommandGiven() as command, _ if is_installation(command):
            return "The application was installed"
        case LeaderElected(member=member, votes=votes, members=members), _:
            if members == 1:
                return f"{program(member)} made itself the leader, as the only member"
            return f"{program(member)} was elected leader by {votes} of the {members} members"
        case LeaderFollowed(member=member, leader=leader), _:
            return f"{program(member)} accepted {leader.partition('/')[0]} as its leader"
        case ElectionStarted(member=member, pre=is_poll), _:
            step = "asked the others whether they would elect it" if is_poll else "stood for election"
            return f"{program(member)} {step}"
        case LeadershipAcquired(leader=leader, is_elected=True), _:
            return f"{capital(program(leader))} took the Lease, and became the leader"
        case LeadershipLost(leader=leader, why=why), _:
            return f"{capital(program(leader))} stopped leading: {why}"
        case ProcessStarted(machine=machine, process=process), _:
            return f"{capital(program(f'{machine}/{process}'))} started"
        case ProcessStopped(machine=machine, process=process) | ProcessFrozen(
            machine=machine, process=process
        ), _:
            outcome = change.fact.describe().removeprefix(f"{process} on {machine}")
            return f"{capital(program(f'{machine}/{process}'))}{outcome}"
        case ClusterRacked(), _:
            return "The machines of the cluster were switched on"
        case PodScheduledTo() as choice, _:
            return f"The scheduler chose {choice.node} for {choice.pod}: {explain_node_choice(choice)}"
    return change.fact.describe()


def is_installation(command: CommandGiven) -> bool:
    """Whether a command stands for the application with which a cluster begins. No user gave it."""
    return command.line.startswith("open ")


def detail(records: Records, change: Change, plan: Change | None = None, child: Change | None = None) -> str:
    """Return the second line: the details behind the sentence."""
    fact = change.fact
    if isinstance(fact, ObjectStored):
        parts = [f"rev {fact.revision}"]
        if plan is not None and has_fact(plan, PodScheduledTo):
            parts.append(explain_node_choice(plan.fact))
        elif writer := author_of(fact):
            parts.append(writer)
        return ", ".join(parts)
    match fact:
        case NodeSilent():
            return f"the last heartbeat was {fact.heard}"
        case PlanMade():
            return program(fact.by)
        case PodScheduledTo():
            return f"{explain_node_choice(fact)}; attempt {fact.attempt}"
        case PodUnschedulable():
            return f"{program(fact.by)}, attempt {fact.attempt}"
        case RulesSynced() if has_fact(change, RulesSynced):
            service = fact.service.rpartition("/")[2]
            count = len(set(fact.endpoints))
            whose = "their" if find_sibling_rules(records, change)[1:] else "its"
            return f"{whose} rules name {counted(count, service + ' pod')} now"
        case LeaderElected():
            voters = machine_names(voter.partition("/")[0] for voter in fact.voters)
            return f"term {fact.term}, votes of {voters}"
        case RequestRefused():
            return f"{fact.code} {fact.reason or 'InternalError'} at {fact.stage}, asked by {author_of(fact)}"
        case MachineWentDown() | CableCut() | ProcessStopped() | ProcessFrozen() if child is not None:
            return last_sign_of_life(records, change, child)
    return ""


# Objects


def describe_write(records: Records, change: Write, plan: Change | None) -> str:
    """Describe a write by its effect on the object."""
    fact = change.fact
    if fact.by == ETCDCTL and not fact.request:
        return f"etcdctl deleted {fact.document['kind']} {fact.key} in etcd, without the API server"
    describer = WRITE_DESCRIBERS.get(fact.resource)
    if describer is not None:
        text = describer(records, change, fact, plan)
        if text:
            return text
    kind = fact.document["kind"]
    verb = {"created": "created", "deleted": "removed"}.get(fact.verb, "changed")
    if fact.verb == "updated" and fact.find(MarkedForDeletion):
        verb = "deleted"
    about = "" if fact.transitions in IMPLIED_TRANSITIONS else f": {fact.what}"
    return f"{capital(author_of(fact).partition(' on ')[0] or 'somebody')} {verb} {kind} {fact.key}{about}"


def describe_pod_write(records: Records, change: Write, fact: ObjectStored, plan: Change | None) -> str:
    """Describe a write of a pod."""
    key, writer = fact.key, capital(author_of(fact).partition(" on ")[0])
    decision = plan.fact if plan and isinstance(plan.fact, PlanMade) else None
    pod_counts = next((row for row in decision.compared if row[0] == "pods"), None) if decision else None
    if fact.verb == "created":
        reason = f", because it had {pod_counts[2]} of {pod_counts[1]}" if pod_counts else ""
        return f"{writer} created {key}{reason}"
    if fact.verb == "deleted":
        return f"{capital(author_of(fact)) or 'Somebody'} removed pod {key} for good"
    if fact.find(MarkedForDeletion):
        if decision and decision.controller == "taint-eviction":
            eviction = records.last(EvictionScheduled, pod=key)
            reason = (
                f"{eviction.fact.wait // 1_000_000} s of toleration ended"
                if eviction
                else "it does not tolerate the taint"
            )
            return f"Taint eviction deleted {key}: {reason}"
        reason = f", because it had {pod_counts[2]} and wants {pod_counts[1]}" if pod_counts else ""
        return f"{writer} deleted {key}{reason}"
    is_by_kubelet, reporter = fact.by.startswith("system:node:"), capital(author(fact.by))
    match fact.transitions:
        case [Bound(node_name)]:
            return f"{writer} bound {key} to {node_name}"
        case [ReadyChanged()] if is_by_kubelet:
            return f"{reporter} reported {key} {fact.what}"
        case [ReadyChanged(is_ready)]:
            return f"{writer} marked {key} as {'ready' if is_ready else 'not ready'}"
    return f"{reporter} reported {key}: {fact.what}" if is_by_kubelet else ""


NODE_PHRASES: dict[Transition, str] = {  # how a sentence about the node goes on
    CordonChanged(is_cordoned=True): "was cordoned",
    CordonChanged(is_cordoned=False): "was uncordoned",
    AttachmentChanged(is_attached=True): "got a volume",
    AttachmentChanged(is_attached=False): "lost a volume",
    VolumeUseChanged(is_in_use=True): "announced that it uses a volume",
    VolumeUseChanged(is_in_use=False): "released a volume",
}


def describe_node_write(records: Records, change: Write, fact: ObjectStored, plan: Change | None) -> str:
    """Describe a write of a node: another condition, taint or use."""
    if ready := new_readiness(fact):
        return f"Node {fact.name} became Ready={ready}"
    phrases = []
    for is_added, verb in ((True, "was tainted"), (False, "lost the taint")):
        taints = [
            short(f"{transition.taint}:{transition.effect}")
            for transition in fact.transitions
            if isinstance(transition, TaintChanged) and transition.is_added == is_added
        ]
        if taints:
            phrases.append(f"{verb} {listed(taints)}")
    phrases += [NODE_PHRASES[transition] for transition in fact.transitions if transition in NODE_PHRASES]
    return f"Node {fact.name} {' and '.join(phrases)}" if phrases else ""


def new_readiness(fact: ObjectStored) -> str:
    """Return the status to which a write changed the Ready condition of a node, or ""."""
    for transition in fact.transitions:
        if isinstance(transition, ConditionChanged) and transition.type == "Ready":
            return transition.status
    return ""


def endpoints_of(document: Document) -> dict[str, bool]:
    """Map the key of each pod in a slice to its readiness."""
    readiness = {}
    for endpoint in document.get("endpoints") or ():
        target = endpoint.get("targetRef") or {}
        readiness[f"{target.get('namespace')}/{target.get('name')}"] = bool(
            (endpoint.get("conditions") or {}).get("ready")
        )
    return readiness


def describe_slice_write(records: Records, change: Write, fact: ObjectStored, plan: Change | None) -> str:
    """Describe what a new version of a slice says differently about its pods."""
    service = (fact.document["metadata"].get("labels") or {}).get("kubernetes.io/service-name", fact.name)
    if fact.verb == "deleted":
        return f"The EndpointSlice of Service {service} was removed"
    before = records.version_before(change)
    current, previous = endpoints_of(fact.document), endpoints_of(before.fact.document) if before else {}
    if fact.verb == "updated" and before is None:
        return f"The EndpointSlice of Service {service} says: {fact.what}"
    parts = []
    for ready, word in ((True, "ready"), (False, "not ready")):
        pods = [key for key, value in current.items() if value is ready and previous.get(key) is not ready]
        if pods:
            parts.append(f"lists {listed(pods)} as {word}")
    removed = [key for key in previous if key not in current]
    if removed:
        parts.append(f"no longer lists {listed(removed)}")
    return (
        f"The EndpointSlice of Service {service} {', and '.join(parts)}"
        if parts
        else (f"The EndpointSlice of Service {service} says: {fact.what}")
    )


def describe_workload_write(records: Records, change: Write, fact: ObjectStored, plan: Change | None) -> str:
    """Describe a write of a Deployment or ReplicaSet."""
    kind, writer = fact.document["kind"], capital(author_of(fact).partition(" on ")[0])
    if fact.verb == "created":
        return f"{writer} created {kind} {fact.key}"
    if scaled := fact.find(Scaled):
        return f"{writer} scaled {kind} {fact.key} from {scaled.before} to {scaled.after}"
    if fact.find(TemplateChanged):
        return f"{writer} gave {kind} {fact.key} a new template"
    before, ready = records.version_before(change), get(fact.document, "status.readyReplicas", 0)
    if before is not None and get(before.fact.document, "status.readyReplicas", 0) != ready:
        return f"{writer} counted {counted(ready, 'ready pod')} of {kind} {fact.key}"
    return ""


def describe_lease_write(records: Records, change: Write, fact: ObjectStored, plan: Change | None) -> str:
    """Describe a write of a Lease."""
    if fact.verb == "deleted":
        return ""
    if fact.namespace == "kube-node-lease":
        return f"The kubelet of {fact.name} renewed its lease"
    return f"The lease {fact.name} was {fact.what}"


WRITE_DESCRIBERS: dict[str, Callable[..., str]] = {
    "pods": describe_pod_write,
    "nodes": describe_node_write,
    "endpointslices": describe_slice_write,
    "deployments": describe_workload_write,
    "replicasets": describe_workload_write,
    "leases": describe_lease_write,
}


# Other changes


def last_sign_of_life(records: Records, change: Change, child: Change) -> str:
    """Return the last renewal or heartbeat of a thing that went silent."""
    if not isinstance(child.fact, SILENCES):
        return ""
    for parent in records.parents(child):
        if parent.number != change.number and has_fact(parent, ObjectStored):
            fact = parent.fact
            what = "lease renewal" if fact.resource == "leases" else "status"
            return f"its last {what} was rev {fact.revision}"
    return ""


def explain_node_choice(fact: PodScheduledTo) -> str:
    """Explain why the chosen node won, from the table of scores."""
    if fact.is_placed:
        return "it ran there before the import"
    count = len(fact.scores)
    if count < 2:
        refused = len(fact.refusals)
        return f"the only node that passed, of {refused + 1}" if refused else "there is no other node"
    rows = {row[0]: row for row in fact.scores}
    chosen = rows.get(fact.node)
    others = [row for row in fact.scores if row[0] != fact.node]
    if chosen is None or not others:
        return f"one of {count} nodes that passed"
    if others[0][1] >= chosen[1]:
        equals = sum(row[1] == chosen[1] for row in fact.scores)
        same = (
            f"all {count} nodes that passed"
            if equals == count
            else f"{equals} of the {count} nodes that passed"
        )
        return f"chosen at random, because {same} have the same score"
    second = {name: score * weight for name, score, weight in others[0][2]}
    margins = [(score * weight - second.get(name, 0), name) for name, score, weight in chosen[2]]
    plugin = max(margins)[1] if margins else ""
    advantage = ADVANTAGE_BY_PLUGIN.get(plugin, f"the highest score of {plugin}")
    return f"{advantage} among the {count} nodes that passed"


def find_sibling_rules(records: Records, change: Change[RulesSynced]) -> list[Change[RulesSynced]]:
    """Return the same new rule on all nodes of that role that have it because of the same change, in the
    order of their numbers."""
    fact = change.fact
    reason = change.because[:1]
    return [
        other
        for other in records.of_fact(RulesSynced)
        if other.because[:1] == reason
        and other.fact.service == fact.service
        and other.fact.endpoints == fact.endpoints
        and other.fact.node.startswith(CONTROL_PLANE) == fact.node.startswith(CONTROL_PLANE)
    ]


def pod_at(records: Records, ip: str, number: int) -> str:
    """Return the pod that had an address before the change `number`; the address if unknown."""
    creation = records.last(SandboxCreated, before=number + 1, ip=ip)
    return ip if creation is None else creation.fact.pod


def describe_rules(records: Records, change: Change[RulesSynced]) -> str:
    """Describe new rules of kube-proxy: which pods were added and removed, on all nodes with the same
    change."""
    fact = change.fact
    earlier = records.last(RulesSynced, before=change.number, node=fact.node, service=fact.service)
    before: tuple[str, ...] | None = None if earlier is None else earlier.fact.endpoints
    nodes = machine_names(
        [sibling.fact.node for sibling in find_sibling_rules(records, change)]
        if change.because
        else [fact.node]
    )
    if before is None:
        return f"kube-proxy on {nodes} wrote rules for {fact.service}"
    words = []
    for verb, ips in (
        ("dropped", [ip for ip in before if ip not in fact.endpoints]),
        ("added", [ip for ip in fact.endpoints if ip not in before]),
    ):
        if ips:
            words.append(
                f"{verb} {listed([pod_at(records, ip, change.number) for ip in dict.fromkeys(ips)])}"
            )
    return f"kube-proxy on {nodes} {' and '.join(words) or 'wrote its rules anew'}"
