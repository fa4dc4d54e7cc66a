"""The rows of the Scheduler scene. CPU is in thousandths of a core, memory in bytes.

- `nodes`, by name: {cpu, memory, taints, labels}, with what is allocatable, less the requests of the system
  pods that are not shown.
- `requests`, by "namespace/name" of each pod that has not finished: {cpu, memory}.
- `decisions`, for a few pods that wait or were placed last: {at, node, unschedulable, nominated}. Without
  `hides`, also the pod's `rules`, the taints that it `tolerates`, and the scheduler's `refusals` and
  `scores` by node. They would reveal the cause of an incident.
"""

from fnmatch import fnmatchcase
from itertools import islice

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
from k8sarch.explain.scenes.rows import Row, Tables
from k8sarch.explain.view import ClusterView

PODS_MAX = 600
DECISIONS_MAX = 6  # of waiting pods, and as many of placed ones
CHANGES_SOUGHT = 2_000
LISTED_MAX = 3  # taints and labels of a node, and rules of each kind
TOLERATIONS_MAX = 50
TEXT_MAX = 100
AMOUNT_MAX = 2**52  # a quantity can be too large for JSON


def tables(cluster: Cluster, focus: str, *, hides: bool, system: bool = False) -> Tables:
    view = ClusterView(cluster, system=system)
    pods = {key_of(pod): pod for pod in view.shown("pods")[:PODS_MAX] if not is_finished(pod)}
    used = {
        pod["spec"].get("nodeName")
        for pod in pods.values()
        if system or pod["metadata"]["namespace"] != "kube-system"
    }
    nodes = []
    for document in view.objects("nodes"):
        name = document["metadata"]["name"]
        if name in used or not (view.scope.omits_node(name) and document["spec"].get("taints")):
            nodes.append(NodeInfo(name))
            nodes[-1].update(document)
    # Only * is special in a reference.
    pattern = focus.removeprefix("pods/").replace("[", "?")
    matching = {key: pod for key, pod in pods.items() if fnmatchcase(key, pattern)} or pods
    decided = last_decisions(cluster.world.journal, matching)
    role = cluster.rounds.role if cluster.rounds else None
    if isinstance(role, SchedulerRole) and cluster.rounds and cluster.rounds.turn():
        decided.pop(role.first_key(), None)  # it is tried again
    if isinstance(role, SchedulerRole) and role.decision and role.key in pods:
        decided = {role.key: role.decision} | {key: each for key, each in decided.items() if key != role.key}
    waiting = [key for key, pod in matching.items() if not pod["spec"].get("nodeName")]
    placed = [key for key in decided if pods[key]["spec"].get("nodeName")]
    unseen = [pod["spec"] for pod in view.omitted("pods")[:PODS_MAX] if not is_finished(pod)]
    decisions = {}
    for key in (*waiting[:DECISIONS_MAX], *placed[:DECISIONS_MAX]):
        decisions[key] = outcome(pods[key], decided.get(key))
        if not hides:
            decisions[key] |= reasons(pods[key], decided.get(key), nodes)
    return {
        "nodes": {node.name: node_row(node, unseen) for node in nodes},
        "requests": {
            key: {name: min(pod_request(pod["spec"], name, 0), AMOUNT_MAX) for name in ("cpu", "memory")}
            for key, pod in pods.items()
        },
        "decisions": decisions,
    }


def node_row(node: NodeInfo, unseen: list[Document]) -> Row:
    """The labels that Kubernetes gives every node are left out."""
    here = [spec for spec in unseen if spec.get("nodeName") == node.name]
    cpu, memory = (sum(pod_request(spec, name, 0) for spec in here) for name in ("cpu", "memory"))
    own = [f"{key}={value}" for key, value in node.labels.items() if "kubernetes.io/" not in key]
    return {
        "cpu": min(max(node.cpu - cpu, 0), AMOUNT_MAX),
        "memory": min(max(node.memory - memory, 0), AMOUNT_MAX),
        "taints": [taint_text(taint) for taint in node.taints[:LISTED_MAX]],
        "labels": [label[:TEXT_MAX] for label in own[:LISTED_MAX]],
    }


def taint_text(taint: Taint) -> str:
    """Return a taint as kubectl writes it, without the prefix of the built-in ones."""
    key = taint.key.removeprefix("node.kubernetes.io/")
    return f"{f'{key}={taint.value}' if taint.value else key:.{TEXT_MAX}}:{taint.effect}"


def last_decisions(journal: Journal, pods: dict[str, Document]) -> dict[str, Change]:
    """Return the last decision about each of these pods found in the recent changes, newest first."""
    found = {}
    sought = set(pods)
    for number in islice(reversed(journal.decisions), CHANGES_SOUGHT):
        change = journal.kept[number]
        fact = change.fact
        if isinstance(fact, PodScheduledTo | PodUnschedulable) and fact.pod in sought:
            found[fact.pod] = change
            sought.remove(fact.pod)
        elif type(fact) is ObjectStored and fact.verb == "created" and fact.resource == "pods":
            # Earlier decisions are about another pod of the same name.
            sought.discard(f"{fact.namespace}/{fact.name}")
        if not sought:
            break
    return found


def outcome(pod: Document, change: Change | None) -> Row:
    fact = change.fact if change else None
    return {
        "at": change.at if change else None,
        "node": getattr(fact, "node", ""),
        "unschedulable": isinstance(fact, PodUnschedulable),
        "nominated": get(pod, "status.nominatedNodeName") or "",
    }


def reasons(pod: Document, change: Change | None, nodes: list[NodeInfo]) -> Row:
    """A refusal is [plugin, reason]. A score is {total, parts}, with the weighted points of each plugin that
    tells the nodes apart."""
    fact = change.fact if change else None
    names = {node.name for node in nodes}
    scores = getattr(fact, "scores", ())
    tolerations = (pod["spec"].get("tolerations") or [])[:TOLERATIONS_MAX]
    taints = dict.fromkeys(taint for node in nodes for taint in node.taints[:LISTED_MAX])
    return {
        "rules": [rule[:TEXT_MAX] for rule in rules_of(pod["spec"])],
        "tolerates": [
            taint_text(taint) for taint in taints if any(tolerates(each, taint) for each in tolerations)
        ],
        "refusals": {
            node: [plugin, why[:TEXT_MAX]]
            for node, plugin, why in getattr(fact, "refusals", ())
            if node in names
        },
        "scores": {
            node: {
                "total": total,
                "parts": [
                    [plugin, score * weight]
                    for place, (plugin, score, weight) in enumerate(parts)
                    if any(other[place][1] != score for _, _, other in scores)
                ],
            }
            for node, total, parts in scores
        },
    }


def rules_of(spec: Document) -> list[str]:
    """Return the scheduling constraints of a pod, as written in its manifest."""
    selector = islice((spec.get("nodeSelector") or {}).items(), LISTED_MAX)
    spread = (spec.get("topologySpreadConstraints") or [])[:LISTED_MAX]
    return [
        *(f"nodeSelector {key}={value}" for key, value in selector),
        *(f"maxSkew {each['maxSkew']} by {each['topologyKey'].rpartition('/')[2]}" for each in spread),
        *(kind for kind, terms in (spec.get("affinity") or {}).items() if terms and terms.get(REQUIRED)),
        *(["schedulingGates"] if spec.get("schedulingGates") else []),
        *(
            [f"schedulerName {spec['schedulerName']}"]
            if spec.get("schedulerName", "default-scheduler") != "default-scheduler"
            else []
        ),
    ]
