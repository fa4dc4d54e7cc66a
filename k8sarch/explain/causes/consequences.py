"""The tree of everything that a change has caused.

Each change appears once, below its main cause. The whole tree is counted, but only part of it is shown:
depth, number of nodes and children of a node are limited.
"""

from collections import Counter

from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused, RoutineRefused
from k8sarch.cluster.apiserver.transitions import (
    MarkedForDeletion,
)
from k8sarch.cluster.client.facts import LeadershipAcquired
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.facts import PlanMade
from k8sarch.cluster.etcd.facts import LeaderElected
from k8sarch.cluster.kernel.facts import TerminalPrinted
from k8sarch.cluster.kernel.journal import Change, Fact, has_fact
from k8sarch.cluster.outside.facts import RequestAnswered, RequestFailed
from k8sarch.cluster.proxy.facts import RulesRemoved, RulesSynced
from k8sarch.cluster.runtime.facts import ContainerStarted, ContainerStopped
from k8sarch.cluster.scheduler.facts import PodScheduledTo, PodUnschedulable

from ..replies import ConsequenceNode, Consequences
from ..scope import Scope
from .chain import DECISIONS, find_decision, summarize_change
from .context import records_of
from .records import Records
from .sentences import find_sibling_rules
from .words import counted

DEPTH_MAX = 14
NODES_MAX = 160
CHILDREN_MAX = 12
LEAVES_MAX = 3  # of one kind, before they become a group


def explain_consequences(cluster: Cluster, of: str, records: Records | None = None) -> Consequences:
    """Return what the change `of` ("change/N") has caused."""
    records = records or records_of(cluster.world.journal)
    text = of.removeprefix("change/")
    number = (
        int(text) if of.startswith("change/") and text.isascii() and text.isdigit() and len(text) < 16 else 0
    )
    root = records.find(number)
    if root is None:
        return {
            "kind": "caused",
            "of": of,
            "title": "What did this cause?",
            "message": "",
            "total": 0,
            "counts": [],
            "tree": None,
            "missing": "That change is too old and no longer in the record."
            if records.is_forgotten(number)
            else "There is no such change.",
        }
    below = descendants(records, root)
    sizes = count_descendants(records, below, root)
    total = len(below)
    return {
        "kind": "caused",
        "of": of,
        "title": "What did this cause?",
        "message": f"{counted(total, 'change')} so far." if total else "Nothing so far.",
        "total": total,
        "counts": count_by_kind(below),
        "tree": build_tree(records, Scope(cluster.spec.shown_system_pods), root, sizes, [NODES_MAX], 0),
        "missing": None,
    }


def descendants(records: Records, root: Change) -> list[Change]:
    """Return all consequences of a change, in the order of their numbers."""
    children = records.consequences()
    numbers, pending = [], list(children.get(root.number, ()))
    while pending:
        number = pending.pop()
        numbers.append(number)
        pending.extend(children.get(number, ()))
    return [records.changes[number] for number in sorted(numbers)]


def count_descendants(records: Records, below: list[Change], root: Change) -> dict[int, int]:
    """Map the number of each change to the count of its consequences. Causes always have lower numbers."""
    children = records.consequences()
    sizes: dict[int, int] = {}
    for change in [*reversed(below), root]:
        sizes[change.number] = sum(1 + sizes[child] for child in children.get(change.number, ()))
    return sizes


def kind_of(change: Change) -> str:
    """Return the kind of change, for the counts."""
    fact = change.fact
    if isinstance(fact, ObjectStored):
        if fact.routine:
            return "routine writes"
        verb = (
            "deleted"
            if fact.find(MarkedForDeletion)
            else {"updated": "changed", "deleted": "removed"}.get(fact.verb, fact.verb)
        )
        return f"{fact.resource} {verb}"
    return KINDS.get(type(fact), "other changes" if not fact.routine else "routine changes")


KINDS: dict[type[Fact], str] = {
    PlanMade: "decisions of controllers",
    PodScheduledTo: "decisions of the scheduler",
    PodUnschedulable: "decisions of the scheduler",
    RequestFailed: "requests failed",
    RequestAnswered: "requests answered",
    RequestRefused: "writes refused",
    RoutineRefused: "writes refused",
    RulesSynced: "rules written",
    RulesRemoved: "rules written",
    LeaderElected: "elections",
    LeadershipAcquired: "leases taken",
    ContainerStarted: "containers started",
    ContainerStopped: "containers ended",
    TerminalPrinted: "answers of kubectl",
}


def count_by_kind(below: list[Change]) -> list[tuple[str, int]]:
    """Return how many changes there are of each kind, the most frequent first."""
    return Counter(map(kind_of, below)).most_common()


def build_tree(
    records: Records, scope: Scope, change: Change, sizes: dict[int, int], room: list[int], depth: int
) -> ConsequenceNode:
    """Return a node with its consequences, as far as there is room. Many leaves of one kind become a group;
    routine ones always do."""
    node: ConsequenceNode = {**summarize_change(records, change), "children": [], "groups": [], "more": 0}
    children = shown_children(records, change)
    if depth and not scope.omits(change.fact):  # side effects on system pods are only counted
        shown = [child for child in children if sizes[child.number] or not scope.omits(child.fact)]
        node["more"] = len(children) - len(shown)
        children = sorted(shown, key=lambda child: scope.omits(child.fact))
    leaves: dict[str, list[Change]] = {}
    for child in children:
        if not sizes[child.number]:
            leaves.setdefault(kind_of(child), []).append(child)
    folded = {
        kind: group for kind, group in leaves.items() if len(group) > LEAVES_MAX or group[0].fact.routine
    }
    node["groups"] = [(kind, len(group), group[0].at, group[-1].at) for kind, group in folded.items()]
    for child in children:
        if not sizes[child.number] and kind_of(child) in folded:
            continue
        if depth >= DEPTH_MAX or room[0] <= 0 or len(node["children"]) >= CHILDREN_MAX:
            node["more"] += 1 + sizes[child.number]
        else:
            room[0] -= 1
            node["children"].append(build_tree(records, scope, child, sizes, room, depth + 1))
    return node


def shown_children(records: Records, change: Change) -> list[Change]:
    """Return the direct consequences as they are shown. A decision is replaced by the writes that carry it
    out, and the same new rule on several nodes appears once."""
    below = records.consequences()
    children: list[Change] = []
    covered_rules: set[int] = set()
    for number in below.get(change.number, ()):
        child = records.changes[number]
        writes = [records.changes[write_number] for write_number in below.get(number, ())]
        if (
            isinstance(child.fact, DECISIONS)
            and writes
            and all(find_decision(records, write) is child for write in writes)
        ):
            children += writes
        elif number not in covered_rules:
            children.append(child)
            if has_fact(child, RulesSynced):
                covered_rules.update(other.number for other in find_sibling_rules(records, child))
    return children
