"""Creates and deletes pods so that each ReplicaSet has the number of replicas in its spec.

Source: pkg/controller/replicaset/replica_set.go, pkg/controller/controller_utils.go (ActivePodsWithRanks),
v1.34.

Simplified: ReplicaSets and Deployments do not count their terminating pods in `status.terminatingReplicas`.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, cast

from ..api.conditions import find_condition
from ..api.document import Document, key_of
from ..api.pod_state import is_active
from ..api.resources import BY_KIND, Pod
from ..api.resources.replicaset import ReplicaSet
from ..api.selectors import selector_of, selects
from ..api.times import instant_of, timestamp
from ..client.informer import Event
from ..kernel.clock import Duration, Instant, seconds
from .annotations import annotated_number
from .controller import Cache, Controller, Watch, controller_uid, own_key
from .facts import counted_in_words
from .ownership import (
    OwnerOf,
    adoptions,
    controlled,
    is_selected,
    new_pod,
    owner_of_step,
    pod_event,
    refused_pod_event,
    releases,
)
from .plan import AGAIN, Create, Delete, InParallel, Requeue, Step, Update, Why, WriteEvent, is_denial

BURST_MAX = 500
PHASE_RANK = {"Pending": 0, "Unknown": 1, "Running": 2}
DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"


def view_of(replica_set: Document) -> ReplicaSet:
    """Return the view of a ReplicaSet or a ReplicationController. They have the same fields."""
    return cast(ReplicaSet, BY_KIND[replica_set["kind"]](replica_set))


def ready_since(pod: Document) -> Instant | None:
    """Return when the pod became ready, or None if it is not ready."""
    ready = find_condition(pod, "Ready")
    if ready is None or ready["status"] != "True":
        return None
    return instant_of(ready.get("lastTransitionTime")) or 0


def is_available(pod: Document, min_ready: Duration, now: Instant) -> bool:
    """Return whether the pod has been ready for `min_ready`. Source: pkg/api/v1/pod (IsPodAvailable)."""
    since = ready_since(pod)
    return since is not None and (not min_ready or since + min_ready <= now)


def age_bucket(age: int) -> int:
    """Return the age, in powers of two of nanoseconds. As upstream, small differences do not count."""
    return max(age * 1000, 0).bit_length()


def deletion_rank(
    pod: Document, now: Instant, neighbours: int = 0
) -> tuple[bool, int, bool, int, int, int, int, int, str]:
    """Sort key: the first pod is deleted first. `neighbours`: the number of related pods on its node."""
    view = Pod(pod)
    since = ready_since(pod)
    return (
        bool(view.node_name),
        PHASE_RANK.get(view.phase, 1),
        since is not None,
        annotated_number(pod, DELETION_COST, 0),
        -neighbours,
        0 if since is None else age_bucket(now - since),
        -max((status.get("restartCount", 0) for status in view.container_statuses), default=0),
        age_bucket(now - view.created),
        view.uid,
    )


def active_pods(replica_set: Document, cache: Cache) -> list[Document]:
    """Return the active pods that belong to the ReplicaSet and match its selector."""
    return [
        pod
        for pod in controlled("pods", replica_set["metadata"]["uid"], cache)
        if is_active(pod) and is_selected(replica_set, pod)
    ]


def related_pods_by_node(resource: str, replica_set: Document, cache: Cache) -> Counter[str]:
    """Count the active pods of all ReplicaSets with the same controller, such as those of a Deployment."""
    return Counter(
        pod["spec"].get("nodeName", "")
        for uid in controller_uid(replica_set)
        for sibling in controlled(resource, uid, cache)
        for pod in active_pods(sibling, cache)
    )


def count_available(
    pods: Iterable[Document], min_ready: Duration, now: Instant
) -> tuple[int, Duration | None]:
    """Return the number of available pods, and when the next one becomes available (None if all are).

    `min_ready`: how long a pod must have been ready to be available.
    """
    available, recheck_after = 0, None
    for pod in pods:
        since = ready_since(pod)
        if since is not None:
            time_left = since + min_ready - now
            if time_left <= 0 or not min_ready:
                available += 1
            elif recheck_after is None or time_left < recheck_after:
                recheck_after = time_left
    return available, recheck_after


class Counts:
    """The numbers of a ReplicaSet's active pods, from the tally."""

    __slots__ = ("active", "ready", "labelled", "has_mismatched")

    def __init__(self, replica_set: Document, cache: Cache) -> None:
        view = view_of(replica_set)
        selector = selector_of(replica_set)
        template_labels = ((view.template.get("metadata") or {}).get("labels") or {}).items()
        self.active = self.ready = self.labelled = 0
        self.has_mismatched = False  # whether it owns pods that its selector does not match
        for labels, (active, ready) in cache.tally(view.uid).items():
            pod_labels = dict(labels)
            if selects(selector, pod_labels):
                self.active += active
                self.ready += ready
                if pod_labels.items() >= template_labels:
                    self.labelled += active
            else:
                self.has_mismatched = True


class ReplicaSetController(Controller):
    """Creates, deletes, adopts and releases pods, and writes the status."""

    name = "replicaset"
    source = "replicaset-controller"
    resource = "replicasets"
    watches = Watch("replicasets", own_key), Watch("pods", OwnerOf("replicasets"))

    def __init__(self) -> None:
        self.refusals: dict[str, str] = {}  # key → why the API server refused its last pod
        self.is_manual = False  # a learner decides about the pods; see roles/

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        replica_set = cache.find(self.resource, key)
        if replica_set is None:
            self.refusals.pop(key, None)
            return
        view = view_of(replica_set)
        counts = Counts(replica_set, cache)
        if self.is_manual:
            yield from self.write_status(replica_set, counts, cache)
            return
        claim_steps = list(adoptions("pods", view, cache, is_active))
        if counts.has_mismatched:
            claim_steps += releases("pods", view, filter(is_active, controlled("pods", view.uid, cache)))
        if claim_steps:
            yield from (*claim_steps, AGAIN)
            return
        if not view.is_being_deleted:
            yield from self.scale(replica_set, counts, cache)
        yield from self.write_status(replica_set, counts, cache)

    def is_important(self, event: Event) -> bool:
        """Ignore changes of the status, and pods that this controller created."""
        old, new = event.old, event.new
        if "replicas" in (new or old or {})["spec"]:
            return old is None or new is None or old["spec"] != new["spec"]
        return new is None or not is_active(new) or (old is not None and not is_active(old))

    def scale(self, replica_set: Document, counts: Counts, cache: Cache) -> Iterator[Step]:
        """Create missing pods or delete surplus ones."""
        view, now = view_of(replica_set), cache.now
        missing = view.replicas - counts.active
        if missing > 0:
            count = min(missing, BURST_MAX)
            yield Why(
                f"{view.kind} {view.key} has {counts.active} of "
                f"{counted_in_words(view.replicas, 'pod')}: its controller creates {count}",
                compared=(("pods", str(view.replicas), str(counts.active)),),
            )
            yield InParallel((Create("pods", new_pod(view, view.template)),) * count)
        elif missing < 0:
            pods = active_pods(replica_set, cache)
            related = related_pods_by_node(self.resource, replica_set, cache)
            pods.sort(key=lambda pod: deletion_rank(pod, now, related[pod["spec"].get("nodeName", "")]))
            chosen = pods[: min(-missing, BURST_MAX)]
            yield Why(
                f"{view.kind} {view.key} has {counted_in_words(len(pods), 'pod')} "
                f"and wants {view.replicas}: its controller deletes {len(chosen)}",
                compared=(("pods", str(view.replicas), str(len(pods))),),
            )
            yield InParallel(tuple(Delete("pods", pod) for pod in chosen))

    def write_status(self, replica_set: Document, counts: Counts, cache: Cache) -> Iterator[Step]:
        """Write the status if it changed."""
        view = view_of(replica_set)
        available, recheck_after = counts.ready, None
        if view.min_ready_seconds:
            available, recheck_after = count_available(
                active_pods(replica_set, cache), seconds(view.min_ready_seconds), cache.now
            )
        status: dict[str, Any] = {"replicas": counts.active}
        for field, count in (
            ("fullyLabeledReplicas", counts.labelled),
            ("readyReplicas", counts.ready),
            ("availableReplicas", available),
        ):
            if count:
                status[field] = count
        status["observedGeneration"] = view.generation
        refusal = self.refusals.get(view.key)
        if refusal is not None and view.replicas > counts.active:
            existing = find_condition(replica_set, "ReplicaFailure") or {}
            condition = {
                "type": "ReplicaFailure",
                "status": "True",
                "reason": "FailedCreate",
                "message": existing.get("message", refusal),
                "lastTransitionTime": existing.get("lastTransitionTime", timestamp(cache.now)),
            }
            status["conditions"] = [condition]
        if replica_set.get("status") != status:
            yield Update(self.resource, {**replica_set, "status": status}, "status")
        if recheck_after is not None:
            yield Requeue(recheck_after, keeps_causes=True)

    def on_success(self, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
        return pod_event(self.resource, step, document, cache)

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | None:
        owner = owner_of_step(self.resource, step, cache) if isinstance(step, Create) else None
        if owner is None:
            return None
        if is_denial(message):
            self.refusals[key_of(owner)] = message
        return refused_pod_event(self.resource, step, message, cache)


class ReplicationControllerController(ReplicaSetController):
    """Does the same for ReplicationControllers."""

    name = "replicationcontroller"
    source = "replication-controller"
    resource = "replicationcontrollers"
    watches = Watch(resource, own_key), Watch("pods", OwnerOf(resource))
