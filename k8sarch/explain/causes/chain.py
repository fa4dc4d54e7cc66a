"""The chain of recorded changes from a thing back to the command that caused it.

Each link is a change of the journal with its causes. If a change has several, the chain follows the first
that leads back to a command (they are in order of importance); the others are shown beside it. A decision
and the write that carries it out are one link. It has the number of the write, and the decision is its
evidence.
"""

from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused
from k8sarch.cluster.apiserver.transitions import (
    Bound,
    Created,
    MarkedForDeletion,
    ReadyChanged,
    Scaled,
    TaintChanged,
)
from k8sarch.cluster.client import facts as client
from k8sarch.cluster.controllers.facts import EvictionCancelled, EvictionScheduled, NodeSilent, PlanMade
from k8sarch.cluster.etcd import facts as etcd
from k8sarch.cluster.etcd.facts import LeaderLost
from k8sarch.cluster.kernel import facts as kernel
from k8sarch.cluster.kernel.facts import CommandGiven
from k8sarch.cluster.kernel.journal import Change, has_fact
from k8sarch.cluster.kubelet import facts as kubelet
from k8sarch.cluster.kubelet.facts import ContainerBackedOff
from k8sarch.cluster.outside import facts as outside
from k8sarch.cluster.outside.facts import RequestFailed
from k8sarch.cluster.proxy import facts as proxy
from k8sarch.cluster.runtime import facts as runtime
from k8sarch.cluster.scheduler.facts import PodScheduledTo, PodsPreempted, PodUnschedulable

from ..replies import ChainLink, ChangeSummary
from .actors import find_actor
from .evidence import collect_evidence
from .records import Records
from .sentences import describe, detail, is_installation

LINKS_MAX = 60
DECIDING_MAX = 5
DECISIONS = (PlanMade, PodScheduledTo)
MACHINE_FACTS = (
    client.LeadershipAcquired,
    client.LeadershipLost,
    etcd.ElectionRepeated,
    etcd.ElectionStarted,
    etcd.LeaderElected,
    etcd.LeaderFollowed,
    etcd.LeaderSteppedDown,
    etcd.LeaderTransferStarted,
    kernel.CableCut,
    kernel.CableJoined,
    kernel.FileChanged,
    kernel.LinkRestored,
    kernel.LinkSlowed,
    kernel.MachineAdded,
    kernel.MachineCameUp,
    kernel.MachineImpaired,
    kernel.MachineRemoved,
    kernel.MachineRepaired,
    kernel.MachineWentDown,
    kernel.ProcessFailed,
    kernel.ProcessFrozen,
    kernel.ProcessStarted,
    kernel.ProcessStopped,
    kernel.ProcessThawed,
    kubelet.ManifestRejected,
    outside.BackendDown,
    outside.BackendSilent,
    outside.BackendUp,
    proxy.RulesRemoved,
    proxy.RulesSynced,
    runtime.ContainerStarted,
    runtime.ContainerStopped,
    runtime.ContainerThrottled,
    runtime.ImagePullFailed,
    runtime.ImagePulled,
    runtime.ImageRemoved,
    runtime.SandboxCreated,
    runtime.SandboxRemoved,
)
CLOCK_FACTS = (NodeSilent, EvictionScheduled, EvictionCancelled, ContainerBackedOff, LeaderLost)
# A wait ran out, or something failed or was refused.
TURNING_FACTS = (
    NodeSilent,
    LeaderLost,
    PodsPreempted,
    PodUnschedulable,
    RequestRefused,
    client.ConnectionFailed,
    client.LeadershipAcquired,
    client.LeadershipLost,
    etcd.AlarmRaised,
    etcd.LeaderSteppedDown,
    kernel.ProcessFailed,
    kubelet.DiskRanShort,
    kubelet.ManifestRejected,
    kubelet.MemoryRanShort,
    kubelet.ProbeFailed,
    runtime.ContainerStopped,
    runtime.ContainerThrottled,
    runtime.ImagePullFailed,
)


def chain(records: Records, number: int, most: int = LINKS_MAX) -> list[ChainLink]:
    """Return the links from the change `number` back to its first cause."""
    links: list[ChainLink] = []
    change, child = records.find(number), None
    while change is not None and len(links) < most:
        plan = find_decision(records, change)
        last = plan or change
        cause = records.followed(last)
        others = [parent for parent in records.parents(last) if parent is not cause]
        if plan is not None:
            others += [
                parent for parent in records.parents(change) if parent is not plan and parent not in others
            ]
        links.append(link(records, change, plan, child, others, asked=not links))
        child, change = last, cause
    return links


def find_deciding_links(records: Records, links: list[ChainLink]) -> list[int]:
    """Return the indexes of the first link, the last one, and the most important ones between them. If a link
    repeats, as in a crash loop, only the newest counts."""
    if len(links) <= 3:
        return list(range(len(links)))
    weights, seen = {}, {links[0]["message"]}
    for index, entry in enumerate(links[1:-1], start=1):
        weight = weigh_change(records.changes[entry["number"]])
        if weight and entry["message"] not in seen:
            weights[index] = weight
        seen.add(entry["message"])
    middle = sorted(weights, key=lambda index: -weights[index])[: DECIDING_MAX - 2] or [1]
    return [0, *sorted(middle), len(links) - 1]


def weigh_change(change: Change) -> int:
    """Return how much a change explains: 0 if it only passes news on, up to 3."""
    fact = change.fact
    if isinstance(fact, etcd.ElectionStarted) and fact.pre:
        return 0
    if not isinstance(fact, ObjectStored):
        return 3 if isinstance(fact, TURNING_FACTS) else 1
    if fact.request and fact.request[0].startswith("workstation/"):
        return 0  # the command says the same
    if fact.find(MarkedForDeletion) or (fact.verb, fact.resource) == ("created", "pods"):
        return 3
    is_step = any(map(fact.find, (Bound, Created, ReadyChanged, Scaled, TaintChanged)))
    if is_step or fact.resource == "endpointslices":
        return 2
    return int(fact.resource in ("pods", "nodes"))


def find_decision(records: Records, change: Change) -> Change | None:
    """Return the decision that a write carries out, if the chain follows it."""
    if not has_fact(change, ObjectStored):
        return None
    cause = records.followed(change)
    return cause if cause is not None and isinstance(cause.fact, DECISIONS) else None


def link(
    records: Records,
    change: Change,
    plan: Change | None,
    child: Change | None,
    others: list[Change],
    asked: bool,
) -> ChainLink:
    """Return one link of the chain."""
    symbol = glyph(change)
    return {
        "number": change.number,
        "at": change.at,
        "message": describe(records, change, plan, child),
        "detail": detail(records, change, plan, child),
        "glyph": "asked" if asked and symbol != "you" else symbol,
        "component": find_actor(change.fact),
        "fact": type(change.fact).__name__,
        "decided": None if plan is None else {"number": plan.number, "at": plan.at},
        "beside": [summarize_change(records, other) for other in others],
        "evidence": collect_evidence(records, change, plan),
    }


def summarize_change(records: Records, change: Change) -> ChangeSummary:
    """Return a change as a short line, for changes beside a link and for nodes of a tree."""
    plan = find_decision(records, change)
    return {
        "number": change.number,
        "at": change.at,
        "message": describe(records, change, plan),
        "detail": detail(records, change, plan),
        "glyph": glyph(change),
        "component": find_actor(change.fact),
        "fact": type(change.fact).__name__,
    }


def glyph(change: Change) -> str:
    """Return the kind of change for the symbol before the line."""
    fact = change.fact
    if isinstance(fact, CommandGiven):
        return "machine" if is_installation(fact) else "you"
    if isinstance(fact, ObjectStored):
        is_end = fact.verb == "deleted" or fact.find(MarkedForDeletion)
        return "gone" if is_end else "object"
    if isinstance(fact, RequestFailed | RequestRefused):
        return "gone"
    if isinstance(fact, CLOCK_FACTS):
        return "clock"
    return "machine" if isinstance(fact, MACHINE_FACTS) else "object"
