"""What Deployments, DaemonSets and StatefulSets promise about their own decisions.

A controller decides from its cache. So a decision is not judged while the control plane has trouble, nor just
after the workload has lost a ready pod for another reason.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from k8sarch.cluster.api.document import get
from k8sarch.cluster.api.pod_state import is_finished
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.controllers.facts import PlanMade
from k8sarch.cluster.kernel.clock import Instant
from k8sarch.cluster.kernel.journal import Change

from .workloads import DELAY, Violations, before, in_namespace, is_healthy, owner_of, place_of

if TYPE_CHECKING:
    from .cluster import Known

DESIRED = ("metadata", "annotations", "deployment.kubernetes.io/desired-replicas")


class Rollouts:
    """What these invariants remember."""

    def __init__(self) -> None:
        self.lost_at: dict[str, Instant] = {}  # uid of a workload → when it last lost a ready pod to others
        self.planned: set[str] = set()  # the keys of the pods that their controller is about to delete


def notes_losses(known: "Known", change: Change) -> Violations:
    """Remember when a workload lost a ready pod without asking for it."""
    fact, memory = change.fact, known.rollouts
    old = before(known, fact) if isinstance(fact, ObjectStored) else None
    if old is None:
        return ()
    uid = ""
    if fact.resource == "replicasets":
        uid = owner_of(old, "Deployment") if available(fact.document) < kept(old, fact.document) else ""
    elif fact.resource == "pods":
        is_lost = is_healthy(old) and (fact.verb == "deleted" or not is_healthy(fact.document))
        if is_lost and place_of(fact) not in memory.planned:
            uid = owner_of(old, "DaemonSet") or owner_of(old, "StatefulSet")
        if fact.verb == "deleted":
            memory.planned.discard(place_of(fact))
    if uid:
        memory.lost_at[uid] = change.at
    return ()


def is_informed(known: "Known", workload: dict) -> bool:
    """Whether the controller of a workload must know its present state."""
    lost_at = known.rollouts.lost_at.get(workload["metadata"]["uid"], 0)
    has_seen_spec = get(workload, "status.observedGeneration") == workload["metadata"]["generation"]
    return has_seen_spec and lost_at + DELAY < known.now and known.is_quiet(known.now)


def number(limit: int | str, total: int, rounds_up: bool) -> int:
    """A limit such as 2 or "25%" as a number of pods."""
    if isinstance(limit, int):
        return limit
    return (int(limit[:-1]) * total + (99 if rounds_up else 0)) // 100


def available(replica_set: dict) -> int:
    return get(replica_set, "status.availableReplicas", 0)


def kept(replica_set: dict, sized: dict | None = None) -> int:
    """How many available pods a ReplicaSet keeps, with its own size or with that of `sized`."""
    return min(available(replica_set), (sized or replica_set)["spec"]["replicas"])


def deployments_keep_their_limits(known: "Known", change: Change) -> Violations:
    """A rolling update asks for no more pods than maxSurge allows, and gives up no more available ones than
    maxUnavailable allows. A change of the replicas is distributed in proportion, whatever is available."""
    fact = change.fact
    if not isinstance(fact, ObjectStored) or fact.resource != "replicasets" or fact.verb == "deleted":
        return
    new, old, uid = fact.document, before(known, fact), owner_of(fact.document, "Deployment")
    growth = new["spec"]["replicas"] - get(old or {}, "spec.replicas", 0)
    deployments = in_namespace(known, "deployments", fact.namespace or "") if growth else ()
    deployment = next((each for each in deployments if each["metadata"]["uid"] == uid), {})
    limits, replicas = get(deployment, "spec.strategy.rollingUpdate"), get(deployment, "spec.replicas")
    versions = [each for each in (old, new) if each]
    if not limits or any(get(each, DESIRED) != str(replicas) for each in versions):
        return
    others = [
        each
        for each in in_namespace(known, "replicasets", fact.namespace or "")
        if owner_of(each, "Deployment") == uid and each["metadata"]["uid"] != fact.uid
    ]
    surge = number(limits["maxSurge"], replicas, True)
    least = replicas - (number(limits["maxUnavailable"], replicas, False) or int(not surge))
    total, left = (sum(map(count, (new, *others))) for count in (lambda each: each["spec"]["replicas"], kept))
    if growth > 0 and total > replicas + surge and known.is_quiet(known.now):
        yield f"replicaset {place_of(fact)} grew: its Deployment has {total} pods of {replicas} + {surge}"
    if old and kept(new) < kept(old) and left < least and is_informed(known, deployment):
        yield f"replicaset {place_of(fact)} shrank: its Deployment keeps {left} available pods of {least}"


def decision(
    known: "Known", change: Change, kind: str
) -> tuple[dict, list[dict], list[str], list[str]] | None:
    """If the change is a plan for a workload of this kind: the workload, its pods, and the names of the pods
    that are created and deleted."""
    fact = change.fact
    if not isinstance(fact, PlanMade) or fact.controller != kind.lower():
        return None
    namespace = fact.key.partition("/")[0]
    created, deleted = (
        [name for _, verb, resource, name in fact.steps if (verb, resource) == (wanted, "pods")]
        for wanted in ("create", "delete")
    )
    known.rollouts.planned.update(f"{namespace}/{name}" for name in deleted)
    workload = known.objects[f"{fact.controller}s"].get(fact.key)
    if workload is None or not is_informed(known, workload):
        return None
    uid = workload["metadata"]["uid"]
    pods = [pod for pod in in_namespace(known, "pods", namespace) if owner_of(pod, kind) == uid]
    return workload, pods, created, deleted


def healthy_names(pods: Iterable[dict]) -> set[str]:
    return {pod["metadata"]["name"] for pod in pods if is_healthy(pod)}


def daemon_sets_keep_their_limits(known: "Known", change: Change) -> Violations:
    """An update leaves no more nodes without a ready pod than maxUnavailable allows."""
    if (found := decision(known, change, "DaemonSet")) is None:
        return
    daemon_set, pods, _, deleted = found
    limits = get(daemon_set, "spec.updateStrategy.rollingUpdate")
    if not limits or "replaces" not in change.fact.sentence:
        return
    desired = get(daemon_set, "status.desiredNumberScheduled", 0)
    served, left = (
        {pod["spec"]["nodeName"] for pod in pods if is_healthy(pod) and pod["metadata"]["name"] not in gone}
        for gone in ((), deleted)
    )
    if left != served and desired - len(left) > number(limits["maxUnavailable"], desired, True):
        yield f"daemonset {change.fact.key} deletes {deleted}, and serves {len(left)} of {desired} nodes"


def stateful_sets_keep_their_order(known: "Known", change: Change) -> Violations:
    """An update leaves no more pods unavailable than maxUnavailable allows. With the policy OrderedReady, a
    pod is created only when all before it are ready, and removed only when all after it are gone."""
    if (found := decision(known, change, "StatefulSet")) is None:
        return
    stateful_set, pods, created, deleted = found
    key, spec, healthy = change.fact.key, stateful_set["spec"], healthy_names(pods)
    start = get(spec, "ordinals.start", 0)
    names = [f"{stateful_set['metadata']['name']}-{start + place}" for place in range(spec["replicas"])]
    limit = number(get(spec, "updateStrategy.rollingUpdate.maxUnavailable", 1), len(names), False) or 1
    left = healthy.intersection(names).difference(deleted)
    if healthy.intersection(names, deleted) and len(names) - len(left) > limit:
        yield f"statefulset {key} deletes {deleted}, and keeps {len(left)} of {len(names)} pods"
    if spec["podManagementPolicy"] != "OrderedReady":
        return
    for name in created:
        if name in names and not healthy.issuperset(names[: names.index(name)]):
            yield f"statefulset {key} creates {name}, and only {sorted(healthy)} are ready"
    last = max((ordinal(pod["metadata"]["name"]) for pod in pods if not is_finished(pod)), default=0)
    for name in deleted:
        if name not in names and ordinal(name) < last:
            yield f"statefulset {key} removes {name} before its pod number {last}"


def ordinal(name: str) -> int:
    return int(name.rpartition("-")[2])


AFTER_CHANGE = (
    notes_losses,
    deployments_keep_their_limits,
    daemon_sets_keep_their_limits,
    stateful_sets_keep_their_order,
)
