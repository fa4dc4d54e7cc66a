"""The rows of the map beyond the projection: what the last command caused, tolerations and Leases."""

from collections.abc import Iterator
from itertools import islice
from typing import TypedDict

from k8sarch.cluster.api.schema import RELEASE
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.apiserver.transitions import ConditionChanged, Scaled, TaintChanged
from k8sarch.cluster.client.facts import LeadershipAcquired, LeadershipLost
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.facts import CommandGiven, FileChanged, ProcessStopped
from k8sarch.cluster.kernel.journal import Change, Fact
from k8sarch.cluster.kubelet.facts import PodAccepted, PodKilled
from k8sarch.cluster.runtime.facts import ContainerStarted
from k8sarch.explain.knowledge import is_known
from k8sarch.explain.scenes import api_server, caches
from k8sarch.explain.view import ClusterView

CHANGES_MAX = 1_500  # older commands have no steps
NAME_MAX = 40
TAINTS_MAX = 20
LEASES = {"scheduler": "kube-scheduler", "controller-manager": "kube-controller-manager"}
VERSIONED = ("api-server", "controller-manager", "scheduler", "kubelet", "kube-proxy")
WORKLOADS = ("deployments", "replicasets", "statefulsets", "daemonsets", "jobs", "pods")
PAST_TENSES = {"create": "created", "delete": "deleted", "scale": "scaled"}
ELECTIONS = {
    LeadershipAcquired: ("take the Lease", "took the Lease"),
    LeadershipLost: ("renewal fails", "lost the Lease"),
}
FAULTS = ("fault ", "heal ")

Step = tuple[str, str, str, str]  # key, address, request, result


class StepRow(TypedDict):
    """What one part of the cluster has done because of the learner's last command."""

    number: int  # 1 for the part that acted first
    address: str
    request: str  # a few words for its arrow
    result: str  # a few words for its tile
    change: int


class TolerationRow(TypedDict):
    seconds: int  # the shortest time for which a pod tolerates the node's taint


class LeaseRow(TypedDict):
    holder: str  # the machine that the Lease names as the leader


class VersionRow(TypedDict):
    version: str


class ClusterTables(TypedDict, total=False):
    steps: dict[str, StepRow]  # by "kubectl", "etcd", "controller-manager", "scheduler" or "kubelet"
    tolerations: dict[str, TolerationRow]  # by node with a NoExecute taint
    leases: dict[str, LeaseRow]  # by program
    versions: dict[str, VersionRow]  # by address; only in a cluster that began with an older version


def build_tables(
    cluster: Cluster, focus: str, *, hides: bool
) -> ClusterTables | api_server.ApiServerTables | caches.CacheTables:
    if focus.partition("/")[0] == api_server.FOCUS:
        return api_server.build_tables(cluster, focus, hides=hides)
    if focus == caches.FOCUS:
        return caches.build_tables(cluster, hides=hides)
    view = ClusterView(cluster)
    effects = _find_effects_of_last_command(cluster, hides=hides)
    return ClusterTables(
        steps=_build_step_rows([change for change in effects if not view.scope.omits(change.fact)]),
        tolerations=_build_toleration_rows(view),
        leases=_build_lease_rows(view),
        versions={} if hides or cluster.spec.version == RELEASE else _build_version_rows(cluster),
    )


def _build_lease_rows(view: ClusterView) -> dict[str, LeaseRow]:
    holders = {program: view.holder(lease) for program, lease in LEASES.items()}
    return {program: {"holder": holder.partition("/")[0]} for program, holder in holders.items() if holder}


def _build_version_rows(cluster: Cluster) -> dict[str, VersionRow]:
    return {
        f"{name}/{program}": {"version": invocation.version[:NAME_MAX]}
        for name, machine in cluster.world.machines.items()
        for program, invocation in machine.invocations.items()
        if program in VERSIONED
    }


def _build_toleration_rows(view: ClusterView) -> dict[str, TolerationRow]:
    """Read the tolerations from the pods, because the controller starts its timers only later."""
    taints = {
        node["metadata"]["name"]: taint
        for node in view.objects("nodes")
        for taint in node["spec"].get("taints", ())[:TAINTS_MAX]
        if taint["effect"] == "NoExecute"
    }
    shortest: dict[str, int] = {}
    for pod in view.shown("pods") if taints else ():
        node = pod["spec"].get("nodeName", "")
        if node not in taints or "deletionTimestamp" in pod["metadata"]:
            continue
        for toleration in pod["spec"].get("tolerations", ())[:TAINTS_MAX]:
            if toleration.get("key") == taints[node]["key"] and "tolerationSeconds" in toleration:
                seconds = toleration["tolerationSeconds"]
                shortest[node] = min(seconds, shortest.get(node, seconds))
    return {node: {"seconds": seconds} for node, seconds in shortest.items()}


def _find_effects_of_last_command(cluster: Cluster, *, hides: bool) -> list[Change]:
    """Return the changes caused by the last command that changed an object or a machine."""
    spec = cluster.spec
    if not (
        cluster.command_count or spec.past or spec.rounds or spec.accidents
    ):  # nobody has given a command
        return []
    later_changes: list[Change] = []
    write_causes: set[int] = set()
    arrival = spec.arrival
    for change in islice(cluster.world.journal.backwards(), CHANGES_MAX):
        if change.at < arrival:
            break
        fact = change.fact
        is_write = type(fact) is ObjectStored and _client_of(fact).startswith("workstation/")
        if is_write or (isinstance(fact, FileChanged | ProcessStopped) and not hides):
            write_causes.update(change.because)
        if (
            isinstance(fact, CommandGiven)
            and is_known(change)
            and (change.number in write_causes or fact.line.startswith(FAULTS))
        ):
            effects = {change.number: change}
            for effect in reversed(later_changes):
                if not effects.keys().isdisjoint(effect.because) and (not hides or is_known(effect)):
                    effects[effect.number] = effect
            return list(effects.values())
        later_changes.append(change)
    return []


def _client_of(fact: ObjectStored) -> str:
    return fact.request[0] if fact.request else ""


def _build_step_rows(effects: list[Change]) -> dict[str, StepRow]:
    """Return the latest step of each part. Scheduler and kubelet are followed for the first pod only."""
    steps: dict[str, StepRow] = {}
    followed_pod = ""
    for change in effects:
        fact = change.fact
        if isinstance(fact, ObjectStored) and fact.request and fact.request[3] == "pods/binding":
            followed_pod = followed_pod or f"{fact.namespace}/{fact.name}"
        for key, address, request, result in _describe_steps(fact, followed_pod):
            if key == "kubelet" and key in steps and steps[key]["request"] != request:
                del steps[key]  # stopping the old pod does not count as starting its replacement
            steps[key] = {
                "number": 0,
                "address": address,
                "request": request,
                "result": result,
                "change": change.number,
            }
    for number, step in enumerate(steps.values(), 1):
        step["number"] = number
    return steps


def _describe_steps(fact: Fact, followed_pod: str) -> Iterator[Step]:
    if type(fact) is ObjectStored:  # not a routine one
        step = _describe_write(fact, followed_pod)
        if step is not None:
            yield step
            yield "etcd", "", "store", f"stored revision {fact.revision}"
    elif isinstance(fact, PodAccepted) and fact.pod == followed_pod:
        yield "kubelet", f"{fact.node}/kubelet", "a pod for this node", "accepted the new pod"
    elif isinstance(fact, ContainerStarted) and fact.pod == followed_pod:
        yield "kubelet", f"{fact.node}/kubelet", "a pod for this node", f"started {fact.container[:NAME_MAX]}"
    elif isinstance(fact, LeadershipAcquired | LeadershipLost) and fact.lease in LEASES.values():
        yield fact.leader.partition("/")[2], fact.leader, *ELECTIONS[type(fact)]
    elif isinstance(fact, PodKilled) and not followed_pod:
        yield "kubelet", f"{fact.node}/kubelet", "a pod to stop", "began to stop a pod"


def _describe_write(fact: ObjectStored, followed_pod: str) -> Step | None:
    """Return the step for a stored object, or None if it is only bookkeeping."""
    address = _client_of(fact)
    if not fact.request or not address:
        return None
    program, (verb, resource) = address.partition("/")[2], fact.request[2:4]
    kind = fact.document["kind"][:NAME_MAX]
    if address.startswith("workstation/"):
        return "kubectl", address, f"{'evict' if resource == 'pods/eviction' else verb} {kind}", ""
    if resource == "pods/binding" and f"{fact.namespace}/{fact.name}" == followed_pod:
        node = fact.document["spec"]["nodeName"][:NAME_MAX]
        return "scheduler", address, f"bind to {node}", f"chose {node}"
    if program != "controller-manager":
        return None
    node = fact.name[:NAME_MAX]
    if resource == "nodes/status" and fact.find(ConditionChanged):
        return program, address, f"mark {node} Unknown", f"marked {node} Unknown"
    if taint := fact.find(TaintChanged):
        if taint.is_added:
            return program, address, f"taint {node}", f"tainted {node}"
        return program, address, "remove the taint", "removed the taint"
    if resource in WORKLOADS and fact.find(Scaled):
        verb = "scale"
    elif resource not in WORKLOADS or verb not in ("create", "delete"):
        return None
    return program, address, f"{verb} {kind}", f"{PAST_TENSES[verb]} a {kind}"
