"""The rows of the Cluster scene.

- `steps`: what each part has done because of the learner's last command. The key is "kubectl", "etcd",
  "controller-manager", "scheduler" or "kubelet". A row has `number` (who acted first), `address`, `request`
  (a few words for its arrow), `result` (a few for its tile), and `change`.
- `tolerations`: by node with a NoExecute taint, the shortest time for which a pod tolerates it (`seconds`).
- `leases`: by program, the machine that the Lease names as the leader (`holder`).
- `versions`: by address, the `version` of each running component, in a cluster that began with an older one.
"""

from collections.abc import Iterator
from itertools import islice

from k8sarch.cluster.api.schema import RELEASE
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.apiserver.transitions import Scaled
from k8sarch.cluster.client.facts import LeadershipAcquired, LeadershipLost
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.facts import CommandGiven, FileChanged, ProcessStopped
from k8sarch.cluster.kernel.journal import Change, Fact
from k8sarch.cluster.kubelet.facts import PodAccepted, PodKilled
from k8sarch.cluster.runtime.facts import ContainerStarted
from k8sarch.explain.knowledge import is_known
from k8sarch.explain.scenes import api_server, caches
from k8sarch.explain.scenes.rows import Row, Tables
from k8sarch.explain.view import ClusterView

CHANGES_MAX = 1_500  # older commands have no steps
NAME_MAX = 40
TAINTS_MAX = 20
LEASES = {"scheduler": "kube-scheduler", "controller-manager": "kube-controller-manager"}
VERSIONED = ("api-server", "controller-manager", "scheduler", "kubelet", "kube-proxy")
WORKLOADS = ("deployments", "replicasets", "statefulsets", "daemonsets", "jobs", "pods")
PAST = {"create": "created", "delete": "deleted", "scale": "scaled", "taint": "tainted"}
ELECTIONS = {
    LeadershipAcquired: ("take the Lease", "took the Lease"),
    LeadershipLost: ("renew the Lease", "lost the Lease"),
}
FAULTS = ("fault ", "heal ")

Step = tuple[str, str, str, str]  # key, address, request, result


def tables(cluster: Cluster, focus: str, *, hides: bool) -> Tables:
    """Return the `steps`, `tolerations`, `leases` and `versions` tables."""
    if focus.partition("/")[0] == api_server.FOCUS:
        return api_server.tables(cluster, focus, hides=hides)
    if focus == caches.FOCUS:
        return caches.tables(cluster, hides=hides)
    view = ClusterView(cluster)
    effects = _effects_of_last_command(cluster, hides)
    holders = {program: view.holder(lease) for program, lease in LEASES.items()}
    return {
        "steps": _steps([each for each in effects if not view.scope.omits(each.fact)]),
        "tolerations": _tolerations(view),
        "leases": {program: {"holder": each.partition("/")[0]} for program, each in holders.items() if each},
        "versions": {} if hides or cluster.spec.version == RELEASE else _versions(cluster),
    }


def _versions(cluster: Cluster) -> dict[str, Row]:
    return {
        f"{name}/{program}": {"version": invocation.version[:NAME_MAX]}
        for name, machine in cluster.world.machines.items()
        for program, invocation in machine.invocations.items()
        if program in VERSIONED
    }


def _tolerations(view: ClusterView) -> dict[str, Row]:
    """These are known as soon as the taint is stored, before the controller starts its timers."""
    taints = {
        node["metadata"]["name"]: taint
        for node in view.objects("nodes")
        for taint in node["spec"].get("taints", ())[:TAINTS_MAX]
        if taint["effect"] == "NoExecute"
    }
    found: dict[str, Row] = {}
    for pod in view.shown("pods") if taints else ():
        node = pod["spec"].get("nodeName", "")
        if node not in taints or "deletionTimestamp" in pod["metadata"]:
            continue
        for toleration in pod["spec"].get("tolerations", ())[:TAINTS_MAX]:
            if toleration.get("key") == taints[node]["key"] and "tolerationSeconds" in toleration:
                own = toleration["tolerationSeconds"]
                found[node] = {"seconds": min(own, found.get(node, {}).get("seconds", own))}
    return found


def _effects_of_last_command(cluster: Cluster, hides: bool) -> list[Change]:
    """Return the changes caused by the last command that changed an object or a machine."""
    spec = cluster.spec
    if not (cluster.given or spec.past or spec.rounds or spec.accidents):  # nobody has given a command
        return []
    later: list[Change] = []
    writers: set[int] = set()
    arrival = spec.arrival
    for change in islice(cluster.world.journal.backwards(), CHANGES_MAX):
        if change.at < arrival:
            break
        fact = change.fact
        is_write = type(fact) is ObjectStored and _client_of(fact).startswith("workstation/")
        if is_write or (isinstance(fact, FileChanged | ProcessStopped) and not hides):
            writers.update(change.because)
        if (
            isinstance(fact, CommandGiven)
            and is_known(change)
            and (change.number in writers or fact.line.startswith(FAULTS))
        ):
            effects = {change.number: change}
            for each in reversed(later):
                if not effects.keys().isdisjoint(each.because) and (not hides or is_known(each)):
                    effects[each.number] = each
            return list(effects.values())
        later.append(change)
    return []


def _client_of(fact: ObjectStored) -> str:
    return fact.request[0] if fact.request else ""


def _steps(effects: list[Change]) -> dict[str, Row]:
    """Return the latest step of each part. Scheduler and kubelet are followed for the first pod only."""
    steps: dict[str, Row] = {}
    followed = ""
    for change in effects:
        fact = change.fact
        if isinstance(fact, ObjectStored) and fact.request and fact.request[3] == "pods/binding":
            followed = followed or f"{fact.namespace}/{fact.name}"
        for key, address, request, result in _steps_of(fact, followed):
            number = steps[key]["number"] if key in steps else len(steps) + 1
            steps[key] = {
                "number": number,
                "address": address,
                "request": request,
                "result": result,
                "change": change.number,
            }
    return steps


def _steps_of(fact: Fact, followed: str) -> Iterator[Step]:
    if type(fact) is ObjectStored:  # not a routine one
        step = _write_of(fact, followed)
        if step is not None:
            yield step
            yield "etcd", "", "store", f"stored revision {fact.revision}"
    elif isinstance(fact, PodAccepted) and fact.pod == followed:
        yield "kubelet", f"{fact.node}/kubelet", "a pod for this node", "sets up the new pod"
    elif isinstance(fact, ContainerStarted) and fact.pod == followed:
        yield "kubelet", f"{fact.node}/kubelet", "a pod for this node", f"started {fact.container[:NAME_MAX]}"
    elif isinstance(fact, LeadershipAcquired | LeadershipLost) and fact.lease in LEASES.values():
        yield fact.leader.partition("/")[2], fact.leader, *ELECTIONS[type(fact)]
    elif isinstance(fact, PodKilled) and not followed:
        yield "kubelet", f"{fact.node}/kubelet", "a pod to stop", "stops the pod"


def _write_of(fact: ObjectStored, followed: str) -> Step | None:
    """Return the step for a stored object, or None if it is only bookkeeping."""
    address = _client_of(fact)
    if not fact.request or not address:
        return None
    program, (verb, resource) = address.partition("/")[2], fact.request[2:4]
    kind = fact.document["kind"][:NAME_MAX]
    if address.startswith("workstation/"):
        return "kubectl", address, f"{verb} {kind}", ""
    if resource == "pods/binding" and f"{fact.namespace}/{fact.name}" == followed:
        node = fact.document["spec"]["nodeName"][:NAME_MAX]
        return "scheduler", address, f"bind to {node}", f"chose {node}"
    if program != "controller-manager":
        return None
    node = fact.name[:NAME_MAX]
    if resource == "nodes/status":
        return program, address, f"mark {node} Unknown", f"marked {node} Unknown"
    if resource == "nodes" and fact.document["spec"].get("taints"):
        verb, kind = "taint", node
    elif resource in WORKLOADS and fact.find(Scaled):
        verb = "scale"
    elif resource not in WORKLOADS or verb not in ("create", "delete"):
        return None
    return program, address, f"{verb} {kind}", f"{PAST[verb]} {kind}"
