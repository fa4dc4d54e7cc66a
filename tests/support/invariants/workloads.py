"""Invariants of workloads, volumes, quotas and namespaces. `cluster.py` checks them with its own."""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from k8sarch.cluster.api.document import get
from k8sarch.cluster.api.pod_state import is_active, is_finished, is_ready
from k8sarch.cluster.api.quantity import thousandths
from k8sarch.cluster.api.quota_usage import is_past_grace
from k8sarch.cluster.api.selectors import from_label_selector, selects
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.kernel.clock import Instant, seconds
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.runtime.container_states import RUNNING
from k8sarch.cluster.runtime.facts import ContainerStarted
from k8sarch.cluster.scheduler.snapshot import requests_of

if TYPE_CHECKING:
    from .cluster import Known

Violations = Iterable[str]

DELAY = seconds(5)  # the disruption controller knows within this time that a pod is not ready
TRACKING = "batch.kubernetes.io/job-tracking"
INDEX = "batch.kubernetes.io/job-completion-index"


class Workloads:
    """What these invariants remember."""

    def __init__(self) -> None:
        self.succeeded: dict[str, dict[str, bool]] = {}  # uid of a Job → its pods that succeeded
        self.lost: list[tuple[Instant, dict]] = []  # ready pods that were lost without an eviction
        self.counted_at: dict[str, Instant] = {}  # PodDisruptionBudget → when its status was last written


def owner_of(document: dict, kind: str) -> str:
    """The uid of the controller of an object, if it is of this kind."""
    for owner in document["metadata"].get("ownerReferences") or ():
        if owner.get("controller") and owner["kind"] == kind:
            return owner["uid"]
    return ""


def in_namespace(known: "Known", plural: str, namespace: str) -> list[dict]:
    """The objects of a kind in a namespace."""
    return [each for each in known.objects[plural].values() if each["metadata"]["namespace"] == namespace]


def place_of(fact: ObjectStored) -> str:
    """ "shop/web-1", or the name alone."""
    return f"{fact.namespace}/{fact.name}" if fact.namespace else fact.name


def before(known: "Known", fact: ObjectStored) -> dict | None:
    """The object before the change."""
    return known.objects[fact.resource].get(place_of(fact))


def tolerates(spec: dict, key: str, effect: str) -> bool:
    """Whether a pod with this spec tolerates a taint."""
    return any(
        each.get("key") in (key, None) and each.get("effect") in (effect, None, "")
        for each in spec.get("tolerations") or ()
    )


def nodes_for(known: "Known", spec: dict) -> dict[str, dict]:
    """The nodes whose taints a pod with this spec tolerates, by name."""
    return {
        name: node
        for name, node in known.objects["nodes"].items()
        if all(tolerates(spec, each["key"], each["effect"]) for each in get(node, "spec.taints", ()))
    }


# After each change


def pods_run_once(known: "Known", change: Change) -> Violations:
    """Containers of two pods of one name never run at the same time: a StatefulSet has one pod of each
    ordinal."""
    fact = change.fact
    if isinstance(fact, ContainerStarted):
        for machine in known.world.machines.values():
            containers = machine.components.get("containers")
            for uid, sandbox in containers.sandboxes.items() if containers is not None else ():
                if uid != fact.uid and sandbox.pod == fact.pod and runs(sandbox):
                    yield f"{fact.pod} started on {fact.node}, and another of its name runs on {machine.name}"


def runs(sandbox: Any) -> bool:
    """Whether a container of the sandbox runs."""
    return any(process.state == RUNNING for process in sandbox.processes.values())


def removed_pods_have_stopped(known: "Known", change: Change) -> Violations:
    """A pod is removed from the API only when its containers have stopped."""
    fact = change.fact
    if isinstance(fact, ObjectStored) and fact.resource == "pods" and fact.verb == "deleted":
        machine = known.world.machines.get(fact.document["spec"].get("nodeName", ""))
        containers = machine.components.get("containers") if machine is not None else None
        sandbox = containers.sandboxes.get(fact.uid) if containers is not None else None
        if sandbox is not None and runs(sandbox):
            yield f"pod {place_of(fact)} was removed, and still runs on {machine.name}"


def finalizers_hold(known: "Known", change: Change) -> Violations:
    """A DELETE removes no object that has finalizers. Only the removal of the last one does."""
    fact = change.fact
    if isinstance(fact, ObjectStored) and fact.verb == "deleted" and fact.request:
        old = before(known, fact)
        finalizers = old["metadata"].get("finalizers") if old is not None else None
        if finalizers and fact.request[2].startswith("delete"):
            yield f"{fact.resource} {place_of(fact)} was deleted in spite of its finalizers {finalizers}"


def jobs_count_once(known: "Known", change: Change) -> Violations:
    """A Job runs no more pods than its parallelism, counts each pod and each index once, and forgets none."""
    fact = change.fact
    if not isinstance(fact, ObjectStored) or fact.verb == "deleted":
        return
    if fact.resource == "pods":
        uid = owner_of(fact.document, "Job")
        if uid and get(fact.document, "status.phase") == "Succeeded":
            known.workloads.succeeded.setdefault(uid, {})[fact.uid] = True
        if uid and fact.verb == "created":
            yield from another_pod(known, fact, uid)
    elif fact.resource == "jobs":
        old = (before(known, fact) or {}).get("status") or {}
        new = fact.document.get("status") or {}
        for part in ("succeeded", "failed"):
            if new.get(part, 0) < old.get(part, 0):
                yield f"job {place_of(fact)} had {old[part]} pods {part}, and now {new.get(part, 0)}"
        if fact.document["spec"].get("completionMode") == "Indexed":
            were, are = (indexes(each.get("completedIndexes", "")) for each in (old, new))
            if were - are or len(are) != new.get("succeeded", 0):
                yield (
                    f"job {place_of(fact)} had completed {sorted(were)}, and now {sorted(are)}; it counts "
                    f"{new.get('succeeded', 0)}"
                )
        else:
            counted = new.get("succeeded", 0) + len(get(new, "uncountedTerminatedPods.succeeded", ()))
            truth = len(known.workloads.succeeded.get(fact.uid, ()))
            if counted > truth:
                yield f"job {place_of(fact)} counts {counted} succeeded pods, and there were {truth}"


def another_pod(known: "Known", fact: ObjectStored, uid: str) -> Violations:
    """What is wrong with a new pod of a Job."""
    job = next((each for each in known.objects["jobs"].values() if each["metadata"]["uid"] == uid), None)
    if job is None or not known.is_quiet(known.now):
        return
    others = [
        pod
        for pod in in_namespace(known, "pods", fact.namespace or "")
        if pod["metadata"]["uid"] != fact.uid and is_active(pod) and owner_of(pod, "Job") == uid
    ]
    most = job["spec"].get("parallelism", 1)
    if len(others) + 1 > most:
        yield f"job {place_of(fact)} is the active pod number {len(others) + 1}, and the Job allows {most}"
    index = (fact.document["metadata"].get("annotations") or {}).get(INDEX)
    if index is not None and int(index) in indexes(get(job, "status.completedIndexes", "")):
        yield f"pod {place_of(fact)} was created for an index that is complete"


def indexes(text: str) -> set[int]:
    """The numbers in a text such as "0-2,4"."""
    found: set[int] = set()
    for part in filter(None, text.split(",")):
        first, _, last = part.partition("-")
        found |= set(range(int(first), int(last or first) + 1))
    return found


def budgets_hold(known: "Known", change: Change) -> Violations:
    """An eviction leaves as many healthy pods as a PodDisruptionBudget requires. Pods that were lost a moment
    before may still count."""
    fact, memory = change.fact, known.workloads
    if not isinstance(fact, ObjectStored):
        return
    if fact.resource == "poddisruptionbudgets":
        memory.counted_at[place_of(fact)] = change.at
        return
    old = before(known, fact) if fact.resource == "pods" else None
    if old is None or not is_healthy(old) or (fact.verb != "deleted" and is_healthy(fact.document)):
        return
    if fact.verb == "deleted" or not is_evicted(fact.document):
        memory.lost = [(at, pod) for at, pod in memory.lost if at > change.at - seconds(600)]
        memory.lost.append((change.at, old))
        return
    labels = old["metadata"].get("labels")
    for document in in_namespace(known, "poddisruptionbudgets", fact.namespace or ""):
        selector = from_label_selector(document["spec"].get("selector"))
        if not selects(selector, labels):
            continue
        needed = get(document, "status.desiredHealthy", 0)
        name = f"{fact.namespace}/{document['metadata']['name']}"
        pods = in_namespace(known, "pods", fact.namespace or "")
        left = [
            pod
            for pod in pods
            if pod["metadata"]["uid"] != fact.uid
            and is_healthy(pod)
            and selects(selector, pod["metadata"].get("labels"))
        ]
        unknown = [
            pod
            for at, pod in memory.lost
            if at > memory.counted_at.get(name, 0) - DELAY
            and selects(selector, pod["metadata"].get("labels"))
        ]
        if len(left) + len(unknown) < needed:
            yield f"pod {place_of(fact)} was evicted: {name} needs {needed} pods, and {len(left)} are left"


def is_healthy(pod: dict) -> bool:
    """Whether a disruption budget counts the pod."""
    return is_active(pod) and is_ready(pod)


def is_evicted(pod: dict) -> bool:
    """Whether the eviction API ended the pod."""
    return any(each.get("reason") == "EvictionByEvictionAPI" for each in get(pod, "status.conditions", ()))


def claims_have_one_volume(known: "Known", change: Change) -> Violations:
    """A bound claim keeps its volume, and no other claim has it."""
    fact = change.fact
    if not isinstance(fact, ObjectStored) or fact.verb == "deleted":
        return
    old = before(known, fact)
    if fact.resource == "persistentvolumeclaims":
        volume, was = (get(each or {}, "spec.volumeName", "") for each in (fact.document, old))
        if was and volume != was:
            yield f"claim {place_of(fact)} had the volume {was}, and now {volume or 'none'}"
        for key, other in known.objects["persistentvolumeclaims"].items() if volume else ():
            if key != place_of(fact) and get(other, "spec.volumeName") == volume:
                yield f"claims {key} and {place_of(fact)} both have the volume {volume}"
    elif fact.resource == "persistentvolumes" and old is not None:
        was, uid = (get(each, "spec.claimRef.uid") for each in (old, fact.document))
        if was and uid != was:
            for key, claim in known.objects["persistentvolumeclaims"].items():
                if claim["metadata"]["uid"] == was and get(claim, "spec.volumeName") == fact.name:
                    yield f"volume {fact.name} was taken from claim {key}"


def quotas_hold(known: "Known", change: Change) -> Violations:
    """No pod is created that exceeds the quota of its namespace. Pods that are overdue for deletion do not
    count."""
    fact = change.fact
    if isinstance(fact, ObjectStored) and fact.resource == "pods" and fact.verb == "created":
        for quota in in_namespace(known, "resourcequotas", fact.namespace or ""):
            hard = get(quota, "status.hard.pods")
            pods = [
                pod
                for pod in in_namespace(known, "pods", fact.namespace or "")
                if not is_finished(pod) and not is_past_grace(pod, known.world.now)
            ]
            if hard is not None and len(pods) + 1 > int(hard):
                yield f"pod {place_of(fact)} is number {len(pods) + 1}, and the quota allows {hard}"


# At rest


def waits(pod: dict) -> bool:
    """Whether the pod has no node yet."""
    return is_active(pod) and not pod["spec"].get("nodeName")


def is_held_back(known: "Known", document: dict) -> bool:
    """Whether a workload cannot be complete: a pod of it waits for room, or the quota of its namespace is
    full. `waiting_pods_have_no_room` and `quotas_are_counted` check that this is true."""
    namespace = document["metadata"]["namespace"]
    selector = document["spec"].get("selector") or {}
    selector = selector if document["kind"] == "ReplicationController" else selector.get("matchLabels") or {}
    return any(
        waits(pod) and selector.items() <= (pod["metadata"].get("labels") or {}).items()
        for pod in in_namespace(known, "pods", namespace)
    ) or any(
        thousandths(get(quota, ("status", "used", name), "0")) >= thousandths(amount) * 0.9
        for quota in in_namespace(known, "resourcequotas", namespace)
        for name, amount in get(quota, "status.hard", {}).items()
    )


def workloads_are_complete(known: "Known") -> Violations:
    """StatefulSets, DaemonSets and ReplicationControllers have all their pods, in the newest version, and
    Jobs have ended."""
    for plural, fields in (
        ("statefulsets", ("replicas", "readyReplicas", "availableReplicas", "updatedReplicas")),
        ("replicationcontrollers", ("replicas", "readyReplicas", "availableReplicas")),
        (
            "daemonsets",
            ("desiredNumberScheduled", "numberReady", "numberAvailable", "updatedNumberScheduled"),
        ),
    ):
        for name, document in known.objects[plural].items():
            count = document["spec"].get("replicas", 1)
            if plural == "daemonsets":
                count = len(nodes_for(known, document["spec"]["template"]["spec"]))
            status = document.get("status") or {}
            actual = [status.get(field, 0) for field in fields]
            if actual != [count] * len(fields) and not is_held_back(known, document):
                yield f"{plural} {name} wants {count} pods and says {dict(zip(fields, actual, strict=True))}"
    for name, job in known.objects["jobs"].items():
        ended = [each["type"] for each in get(job, "status.conditions", ()) if each["status"] == "True"]
        if not {"Complete", "Failed"} & set(ended):
            yield f"job {name} has not ended: {job.get('status')}"
        elif "Complete" in ended and "Failed" in ended:
            yield f"job {name} is complete and failed"


def finished_pods_are_counted(known: "Known") -> Violations:
    """No finished pod still waits to be counted by its Job."""
    for name, pod in known.objects["pods"].items():
        if is_finished(pod) and TRACKING in (pod["metadata"].get("finalizers") or ()):
            yield f"pod {name} has ended, and its Job has not counted it"


def waiting_pods_have_no_room(known: "Known") -> Violations:
    """A pod without a node fits on none, even without the pods of lower priority (K7)."""
    for name, pod in known.objects["pods"].items():
        if not waits(pod) or pod["spec"].get("affinity"):
            continue
        asked, priority = requests_of(pod["spec"]), pod["spec"].get("priority", 0)
        for node, document in nodes_for(known, pod["spec"]).items():
            used = sum(
                requests_of(other["spec"]).cpu
                for other in known.objects["pods"].values()
                if other["spec"].get("nodeName") == node
                and not is_finished(other)
                and other["spec"].get("priority", 0) >= priority
            )
            if used + asked.cpu <= thousandths(get(document, "status.allocatable.cpu")):
                yield f"pod {name} waits, and {node} has room for it"
                break


def claims_are_bound(known: "Known") -> Violations:
    """Claims that pods use are bound to volumes that are bound to them."""
    for name, claim in known.objects["persistentvolumeclaims"].items():
        volume = known.objects["persistentvolumes"].get(get(claim, "spec.volumeName", ""))
        is_used = any(
            get(each, "persistentVolumeClaim.claimName") == claim["metadata"]["name"]
            for pod in in_namespace(known, "pods", claim["metadata"]["namespace"])
            if not waits(pod)
            for each in pod["spec"].get("volumes") or ()
        )
        if volume is not None and get(volume, "spec.claimRef.uid") != claim["metadata"]["uid"]:
            yield f"claim {name} has the volume {volume['metadata']['name']}, which belongs to another"
        elif is_used and (volume is None or get(claim, "status.phase") != "Bound"):
            yield f"claim {name} is used, and is {get(claim, 'status.phase')}"
    for name, volume in known.objects["persistentvolumes"].items():
        reference = get(volume, "spec.claimRef")
        living = {each["metadata"]["uid"] for each in known.objects["persistentvolumeclaims"].values()}
        is_deleted = get(volume, "spec.persistentVolumeReclaimPolicy") == "Delete"
        if reference and reference.get("uid") not in living and is_deleted:
            yield f"volume {name} outlived its claim {reference['name']}"


def budgets_are_counted(known: "Known") -> Violations:
    """The status of a PodDisruptionBudget is correct."""
    for name, budget in known.objects["poddisruptionbudgets"].items():
        selector = from_label_selector(budget["spec"].get("selector"))
        healthy = sum(
            is_healthy(pod) and selects(selector, pod["metadata"].get("labels"))
            for pod in in_namespace(known, "pods", budget["metadata"]["namespace"])
        )
        if get(budget, "status.currentHealthy") != healthy:
            yield f"budget {name} says {budget.get('status')}, and {healthy} pods are healthy"


def quotas_are_counted(known: "Known") -> Violations:
    """The usage in the status of a ResourceQuota is correct."""
    for name, quota in known.objects["resourcequotas"].items():
        namespace = quota["metadata"]["namespace"]
        pods = [pod for pod in in_namespace(known, "pods", namespace) if not is_finished(pod)]
        truth = {
            "pods": len(pods) * 1000,
            "count/deployments.apps": len(in_namespace(known, "deployments", namespace)) * 1000,
            "requests.cpu": sum(requests_of(pod["spec"]).cpu for pod in pods),
        }
        reported = {key: thousandths(amount) for key, amount in get(quota, "status.used", {}).items()}
        if reported != {key: truth[key] for key in quota["spec"]["hard"]}:
            yield f"quota {name} says {get(quota, 'status.used')}, and the truth is {truth}"


def autoscalers_rule(known: "Known") -> Violations:
    """A HorizontalPodAutoscaler keeps its workload within its limits."""
    for name, scaler in known.objects["horizontalpodautoscalers"].items():
        spec = scaler["spec"]
        target = known.objects["deployments"].get(
            f"{scaler['metadata']['namespace']}/{spec['scaleTargetRef']['name']}"
        )
        count = get(target or {}, "spec.replicas", 0)
        if count and not spec.get("minReplicas", 1) <= count <= spec["maxReplicas"]:
            yield f"autoscaler {name} leaves {count} replicas"


def namespaces_contain_everything(known: "Known") -> Violations:
    """Nothing remains of a deleted namespace, nor of the objects of a deleted custom kind."""
    for plural, objects in known.objects.items():
        if "." in plural and objects and plural not in known.objects["customresourcedefinitions"]:
            yield f"{', '.join(objects)} outlived the definition of {plural}"
        for name, document in objects.items():
            namespace = document["metadata"].get("namespace")
            if namespace and namespace not in known.objects["namespaces"]:
                yield f"{plural} {name} outlived its namespace"


def policies_are_known(known: "Known") -> Violations:
    """Every node applies the stored NetworkPolicies."""
    wanted = {
        name: policy["metadata"]["resourceVersion"]
        for name, policy in known.objects["networkpolicies"].items()
    }
    for machine in known.nodes:
        if "dataplane" in machine.components:
            policies = machine.components["dataplane"].policies
            there = {
                name: policy["metadata"]["resourceVersion"]
                for name, policy in (policies.policies.items() if policies is not None else ())
            }
            if there != wanted:
                yield f"{machine.name} applies the policies {there}, and there are {wanted}"


AFTER_CHANGE = (
    pods_run_once,
    removed_pods_have_stopped,
    finalizers_hold,
    jobs_count_once,
    budgets_hold,
    claims_have_one_volume,
    quotas_hold,
)
AT_REST = (
    workloads_are_complete,
    finished_pods_are_counted,
    waiting_pods_have_no_room,
    claims_are_bound,
    budgets_are_counted,
    quotas_are_counted,
    autoscalers_rule,
    namespaces_contain_everything,
    policies_are_known,
)
