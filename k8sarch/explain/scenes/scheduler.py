"""The rows of the Scheduler scene: what the nodes offer, what the pods request, and the last decisions."""

from fnmatch import fnmatchcase
from itertools import islice
from typing import NotRequired, TypedDict

from k8sarch.cluster.api.document import Document, get, key_of
from k8sarch.cluster.api.pod_state import is_finished
from k8sarch.cluster.api.taints import Taint, tolerates
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.journal import Change, Journal
from k8sarch.cluster.roles.scheduler import SchedulerRole
from k8sarch.cluster.scheduler.facts import PodScheduledTo, PodUnschedulable
from k8sarch.cluster.scheduler.pod_terms import REQUIRED
from k8sarch.cluster.scheduler.snapshot import NodeInfo, pod_request
from k8sarch.explain.view import ClusterView

PODS_MAX = 600
DECISIONS_MAX = 6  # of waiting pods, and as many of placed ones
CHANGES_SCANNED = 2_000
LISTED_MAX = 3  # taints and labels of a node, and rules of each kind
TOLERATIONS_MAX = 50
TEXT_MAX = 100
AMOUNT_MAX = 2**52  # a quantity can be too large for JSON


class ResourcesRow(TypedDict):
    cpu: int  # in thousandths of a core
    memory: int  # in bytes


class CapacityRow(ResourcesRow):
    """What is allocatable on a node, less the requests of the system pods that are not shown."""

    taints: list[str]
    labels: list[str]  # without those that Kubernetes gives every node


class NodeScore(TypedDict):
    total: int
    parts: list[tuple[str, int]]  # the weighted points of each plugin that tells the nodes apart


class DecisionRow(TypedDict):
    """The last decision about a pod. Its reasons are left out if the cluster hides them."""

    at: int | None  # None if there was none lately
    node: str
    unschedulable: bool
    nominated: str
    rules: NotRequired[list[str]]  # the pod's scheduling constraints
    is_spread: NotRequired[bool]  # whether one of them is a topology spread constraint
    tolerates: NotRequired[list[str]]  # taints of the nodes
    refusals: NotRequired[dict[str, tuple[str, str]]]  # by node: the plugin and its reason
    scores: NotRequired[dict[str, NodeScore]]  # by node


class SchedulerTables(TypedDict, total=False):
    nodes: dict[str, CapacityRow]  # by name
    requests: dict[str, ResourcesRow]  # by "namespace/name" of each pod that has not finished
    decisions: dict[str, DecisionRow]  # for a few pods that wait or were placed last


def build_tables(cluster: Cluster, focus: str, *, hides: bool, system: bool = False) -> SchedulerTables:
    view = ClusterView(cluster, system=system)
    pods = {key_of(pod): pod for pod in view.shown("pods")[:PODS_MAX] if not is_finished(pod)}
    used_nodes = {
        pod["spec"].get("nodeName")
        for pod in pods.values()
        if system or pod["metadata"]["namespace"] != "kube-system"
    }
    nodes = []
    for document in view.objects("nodes"):
        name = document["metadata"]["name"]
        if name in used_nodes or not (view.scope.omits_node(name) and document["spec"].get("taints")):
            nodes.append(NodeInfo(name))
            nodes[-1].update(document)
    # Only * is special in a reference.
    pattern = focus.removeprefix("pods/").replace("[", "?")
    matching = {key: pod for key, pod in pods.items() if fnmatchcase(key, pattern)} or pods
    last_decisions = find_last_decisions(cluster.world.journal, matching)
    role = cluster.rounds.role if cluster.rounds else None
    if isinstance(role, SchedulerRole) and cluster.rounds and cluster.rounds.turn():
        last_decisions.pop(role.first_key(), None)  # it is tried again
    if isinstance(role, SchedulerRole) and role.decision and role.key in pods:
        last_decisions = {role.key: role.decision} | {
            key: change for key, change in last_decisions.items() if key != role.key
        }
    waiting = [key for key, pod in matching.items() if not pod["spec"].get("nodeName")]
    placed = [key for key in last_decisions if pods[key]["spec"].get("nodeName")]
    omitted_specs = [pod["spec"] for pod in view.omitted("pods")[:PODS_MAX] if not is_finished(pod)]
    decisions = {}
    for key in (*waiting[:DECISIONS_MAX], *placed[:DECISIONS_MAX]):
        decisions[key] = build_decision_row(pods[key], last_decisions.get(key))
        if not hides:
            add_reasons(decisions[key], pods[key], last_decisions.get(key), nodes)
    return {
        "nodes": {node.name: build_capacity_row(node, omitted_specs) for node in nodes},
        "requests": {key: build_requests_row(pod) for key, pod in pods.items()},
        "decisions": decisions,
    }


def build_requests_row(pod: Document) -> ResourcesRow:
    return {
        "cpu": min(pod_request(pod["spec"], "cpu", 0), AMOUNT_MAX),
        "memory": min(pod_request(pod["spec"], "memory", 0), AMOUNT_MAX),
    }


def build_capacity_row(node: NodeInfo, omitted_specs: list[Document]) -> CapacityRow:
    on_node = [spec for spec in omitted_specs if spec.get("nodeName") == node.name]
    cpu, memory = (sum(pod_request(spec, name, 0) for spec in on_node) for name in ("cpu", "memory"))
    labels = [f"{key}={value}" for key, value in node.labels.items() if "kubernetes.io/" not in key]
    return {
        "cpu": min(max(node.cpu - cpu, 0), AMOUNT_MAX),
        "memory": min(max(node.memory - memory, 0), AMOUNT_MAX),
        "taints": [format_taint(taint) for taint in node.taints[:LISTED_MAX]],
        "labels": [label[:TEXT_MAX] for label in labels[:LISTED_MAX]],
    }


def format_taint(taint: Taint) -> str:
    """Return a taint as kubectl writes it, without the prefix of the built-in ones."""
    key = taint.key.removeprefix("node.kubernetes.io/")
    return f"{f'{key}={taint.value}' if taint.value else key:.{TEXT_MAX}}:{taint.effect}"


def find_last_decisions(journal: Journal, pods: dict[str, Document]) -> dict[str, Change]:
    """Return the last decision about each of these pods found in the recent changes, newest first."""
    decisions = {}
    remaining = set(pods)
    for number in islice(reversed(journal.decisions), CHANGES_SCANNED):
        change = journal.kept[number]
        fact = change.fact
        if isinstance(fact, PodScheduledTo | PodUnschedulable) and fact.pod in remaining:
            decisions[fact.pod] = change
            remaining.remove(fact.pod)
        elif type(fact) is ObjectStored and fact.verb == "created" and fact.resource == "pods":
            # Earlier decisions are about another pod of the same name.
            remaining.discard(f"{fact.namespace}/{fact.name}")
        if not remaining:
            break
    return decisions


def build_decision_row(pod: Document, change: Change | None) -> DecisionRow:
    fact = change.fact if change else None
    return {
        "at": change.at if change else None,
        "node": getattr(fact, "node", ""),
        "unschedulable": isinstance(fact, PodUnschedulable),
        "nominated": get(pod, "status.nominatedNodeName") or "",
    }


def add_reasons(row: DecisionRow, pod: Document, change: Change | None, nodes: list[NodeInfo]) -> None:
    fact = change.fact if change else None
    names = {node.name for node in nodes}
    scores = getattr(fact, "scores", ())
    tolerations = (pod["spec"].get("tolerations") or [])[:TOLERATIONS_MAX]
    taints = dict.fromkeys(taint for node in nodes for taint in node.taints[:LISTED_MAX])
    row |= {
        "rules": [rule[:TEXT_MAX] for rule in list_constraints(pod["spec"])],
        "is_spread": bool(pod["spec"].get("topologySpreadConstraints")),
        "tolerates": [
            format_taint(taint)
            for taint in taints
            if any(tolerates(toleration, taint) for toleration in tolerations)
        ],
        "refusals": {
            node: (plugin, why[:TEXT_MAX])
            for node, plugin, why in getattr(fact, "refusals", ())
            if node in names
        },
        "scores": {
            node: {
                "total": total,
                "parts": [
                    (plugin, score * weight)
                    for index, (plugin, score, weight) in enumerate(parts)
                    if any(other[index][1] != score for _, _, other in scores)
                ],
            }
            for node, total, parts in scores
        },
    }


def list_constraints(spec: Document) -> list[str]:
    """Return the scheduling constraints of a pod, as written in its manifest."""
    selector = islice((spec.get("nodeSelector") or {}).items(), LISTED_MAX)
    spread = (spec.get("topologySpreadConstraints") or [])[:LISTED_MAX]
    return [
        *(f"nodeSelector {key}={value}" for key, value in selector),
        *(
            f"maxSkew {constraint['maxSkew']} by {constraint['topologyKey'].rpartition('/')[2]}"
            for constraint in spread
        ),
        *(kind for kind, terms in (spec.get("affinity") or {}).items() if terms and terms.get(REQUIRED)),
        *(["schedulingGates"] if spec.get("schedulingGates") else []),
        *(
            [f"schedulerName {spec['schedulerName']}"]
            if spec.get("schedulerName", "default-scheduler") != "default-scheduler"
            else []
        ),
    ]
