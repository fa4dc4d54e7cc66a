"""Creates one ReplicaSet for each template of a Deployment, and gradually moves the pods from the old ones to
the newest.

Source: pkg/controller/deployment (sync.go, rolling.go, recreate.go, progress.go, util/deployment_util.go),
v1.34.

Simplified: the hashes in the names of ReplicaSets and their pods differ from those of a real cluster.
"""

from collections.abc import Iterable, Iterator
from typing import Any

import orjson

from ..api.conditions import find_condition
from ..api.document import Document, get, key_of, replaced, without
from ..api.pod_state import is_finished
from ..api.resource import owner_reference
from ..api.resources import Deployment, ReplicaSet
from ..api.resources.deployment import RECREATE, REVISION
from ..api.times import instant_of, timestamp
from ..client.informer import Event
from ..kernel.clock import Instant, seconds
from .annotations import annotated_number
from .controller import Cache, Controller, Watch, controller_of, own_key, transition_time
from .facts import counted_in_words
from .ownership import OwnerOf, claims, controlled, is_selected
from .plan import AGAIN, Create, Delete, Patch, Requeue, Step, Update, Why, WriteEvent
from .rolling_update import Size, new_size, old_sizes, proportional_sizes, resolved_limits

HASH_LABEL = "pod-template-hash"
REVISION_HISTORY = "deployment.kubernetes.io/revision-history"
DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas"
MAX_REPLICAS = "deployment.kubernetes.io/max-replicas"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
ROLLBACK_TO = "deprecated.deployment.rollback.to"
NOT_COPIED = (LAST_APPLIED, REVISION, REVISION_HISTORY, DESIRED_REPLICAS, MAX_REPLICAS, ROLLBACK_TO)
ALPHABET = "bcdfghjklmnpqrstvwxz2456789"
NO_DEADLINE = 2**31 - 1  # as progressDeadlineSeconds


def keys_for_pod_event(event: Event, cache: Cache) -> Iterable[str]:
    """Return the Deployment of a pod that has ended if its strategy is Recreate: it waits for the last old
    pod."""
    if event.old is None or (event.new is not None and not is_finished(event.new)):
        return ()
    replica_set_key = controller_of(event.old, "ReplicaSet")
    replica_set = cache.find("replicasets", replica_set_key) if replica_set_key else None
    key = controller_of(replica_set, "Deployment") if replica_set is not None else None
    deployment = cache.find("deployments", key) if key else None
    return (key,) if key and deployment is not None and Deployment(deployment).strategy == RECREATE else ()


def template_hash(template: Document, collisions: int) -> str:
    """Return the FNV-1a hash of a template. Its alphabet has no vowels, so that it spells no words."""
    metadata = {"creationTimestamp": None, **template["metadata"]}  # Go's dump has the empty fields, too
    content = orjson.dumps({**template, "metadata": metadata}, option=orjson.OPT_SORT_KEYS)
    if collisions:
        content += str(collisions).encode()
    number = 2166136261
    for byte in content:
        number = ((number ^ byte) * 16777619) & 0xFFFFFFFF
    return "".join(ALPHABET[ord(digit) % len(ALPHABET)] for digit in str(number))


def is_of_template(replica_set: Document, template: Document) -> bool:
    """Return whether a ReplicaSet has this template, ignoring the hash label."""
    hash_path = ("metadata", "labels", HASH_LABEL)
    return without(replica_set["spec"]["template"], hash_path) == without(template, hash_path)


def revision_of(document: Document) -> int:
    """Return the revision number, or 0 if there is none."""
    return annotated_number(document, REVISION, 0)


def size_of(replica_set: Document) -> Size:
    """Return the numbers of a ReplicaSet that `rolling_update` needs."""
    view = ReplicaSet(replica_set)
    return Size(
        view.name,
        view.replicas,
        view.available_replicas,
        view.created,
        annotated_number(replica_set, MAX_REPLICAS, None),
    )


class Rollout:
    """A Deployment with its ReplicaSets and the resolved limits of its strategy, during one `reconcile`."""

    __slots__ = ("deployment", "view", "replica_sets", "newest", "old", "surge", "unavailable")

    def __init__(self, deployment: Document, replica_sets: list[Document]) -> None:
        self.deployment = deployment
        self.view = Deployment(deployment)
        self.replica_sets = sorted(replica_sets, key=creation_order)
        matching = [
            replica_set
            for replica_set in self.replica_sets
            if is_of_template(replica_set, self.view.template)
        ]
        self.newest: Document | None = matching[0] if matching else None
        self.old = [replica_set for replica_set in self.replica_sets if replica_set is not self.newest]
        self.surge, self.unavailable = 0, 0
        if self.view.strategy != RECREATE:
            self.surge, self.unavailable = resolved_limits(
                self.view.replicas, self.view.max_surge, self.view.max_unavailable
            )

    def total_replicas(self) -> int:
        """Return the sum of the replicas in the specs of all ReplicaSets."""
        return sum(ReplicaSet(replica_set).replicas for replica_set in self.replica_sets)


def creation_order(replica_set: Document) -> tuple[str, str]:
    """Sort key: oldest first."""
    return replica_set["metadata"].get("creationTimestamp", ""), replica_set["metadata"]["name"]


class DeploymentController(Controller):
    """Creates and scales ReplicaSets. The ReplicaSet controller creates the pods."""

    name = "deployment"
    source = "deployment-controller"
    watches = (
        Watch("deployments", own_key),
        Watch("replicasets", OwnerOf("deployments")),
        Watch("pods", keys_for_pod_event),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        deployment = cache.find("deployments", key)
        if deployment is None:
            return
        view = Deployment(deployment)
        if claim_steps := claims("replicasets", view, cache):
            yield from (*claim_steps, AGAIN)
            return
        owned = [
            replica_set
            for replica_set in controlled("replicasets", view.uid, cache)
            if is_selected(deployment, replica_set)
        ]
        rollout = Rollout(deployment, owned)
        if view.is_being_deleted:
            yield from self.write_status(rollout, cache.now, is_rolling=False)
            return
        if revision_steps := list(self.update_revision(rollout)):
            yield from (*revision_steps, AGAIN)
            return
        is_rolling = not view.paused and not any(
            is_resized(replica_set, view.replicas) for replica_set in rollout.replica_sets
        )
        if not is_rolling:
            yield from self.scale(rollout)
        elif view.strategy == RECREATE and has_pods(rollout.old, cache):
            yield from self.resize(rollout, {old["metadata"]["name"]: 0 for old in rollout.old})
        elif rollout.newest is None:
            yield from self.create_replica_set(rollout, cache)
            return
        else:
            yield from self.roll(rollout, rollout.newest)
        yield from self.write_status(rollout, cache.now, is_rolling)
        if view.paused or (is_rolling and is_complete(view)):
            yield from self.delete_old_revisions(rollout)

    # Revisions

    def create_replica_set(self, rollout: Rollout, cache: Cache) -> Iterator[Step]:
        """Create a ReplicaSet for the current template."""
        view, deployment = rollout.view, rollout.deployment
        collisions = get(deployment, "status.collisionCount", 0)
        suffix = template_hash(view.template, collisions)
        name = f"{view.name}-{suffix}"
        if cache.find("replicasets", f"{view.namespace}/{name}") is not None:
            yield Why(f"The name {name} is taken by another ReplicaSet, so {view.key} tries another name")
            yield Update(
                "deployments", replaced(deployment, "status.collisionCount", collisions + 1), "status"
            )
            return
        replicas = new_size(view.strategy, view.replicas, rollout.surge, rollout.total_replicas(), 0)
        revision = max((revision_of(old) for old in rollout.old), default=0) + 1
        labels = {**((view.template.get("metadata") or {}).get("labels") or {}), HASH_LABEL: suffix}
        template = replaced(view.template, "metadata.labels", labels)
        selector = replaced(
            view.selector or {},
            "matchLabels",
            {**((view.selector or {}).get("matchLabels") or {}), HASH_LABEL: suffix},
        )
        spec: dict[str, Any] = {"replicas": replicas, "selector": selector, "template": template}
        if view.min_ready_seconds:
            spec["minReadySeconds"] = view.min_ready_seconds
        yield Why(
            f"Deployment {view.key} has no ReplicaSet of its template: its controller creates {name} "
            f"with {counted_in_words(replicas, 'replica')}"
        )
        yield Create(
            "replicasets",
            {
                "apiVersion": "apps/v1",
                "kind": "ReplicaSet",
                "metadata": {
                    "name": name,
                    "namespace": view.namespace,
                    "labels": labels,
                    "ownerReferences": [owner_reference(view)],
                    "annotations": {
                        **copied_annotations(view),
                        REVISION: str(revision),
                        **size_annotations(rollout),
                    },
                },
                "spec": spec,
            },
        )
        if replicas:
            message = f"Scaled up replica set {name} from 0 to {replicas}"
            yield WriteEvent(deployment, "Normal", "ScalingReplicaSet", message)
        condition = progressing_condition("True", "NewReplicaSetCreated", f'Created new replica set "{name}"')
        if view.progress_deadline_seconds != NO_DEADLINE:
            conditions = merge_condition(deployment, condition, cache.now, renew_times=True)
            deployment = replaced(deployment, "status.conditions", conditions)
        yield Update("deployments", with_revision(deployment, revision), "status")

    def status_after_denial(self, planned: Update, step: Step, message: str, cache: Cache) -> Update:
        deployment = cache.find("deployments", key_of(planned.document))
        if deployment is None or not isinstance(step, Create):
            return planned
        condition = progressing_condition("False", "ReplicaSetCreateError", creation_error(step, message))
        conditions = merge_condition(deployment, condition, cache.now)
        return Update("deployments", replaced(deployment, "status.conditions", conditions), "status")

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | None:
        if not isinstance(step, Create):
            return None
        deployment = cache.find("deployments", controller_of(step.document, "Deployment") or "")
        if deployment is None:
            return None
        return WriteEvent(deployment, "Warning", "ReplicaSetCreateError", creation_error(step, message))

    def update_revision(self, rollout: Rollout) -> Iterator[Step]:
        """Give the newest ReplicaSet the highest revision, and write it to the Deployment. After a
        rollback, an old ReplicaSet becomes the newest and gets a new number."""
        view, newest = rollout.view, rollout.newest
        if newest is None:
            return
        newest_key = f"{view.namespace}/{newest['metadata']['name']}"
        current = revision_of(newest)
        highest = max((revision_of(old) for old in rollout.old), default=0)
        revision = max(current, highest + 1)
        existing = newest["metadata"].get("annotations") or {}
        changed = {key: text for key, text in copied_annotations(view).items() if existing.get(key) != text}
        if current == revision and changed:
            yield Why(f"{newest['metadata']['name']} gets the annotations of {view.key}, whose newest it is")
            yield Patch("replicasets", newest_key, {"metadata": {"annotations": changed}})
        elif current != revision:
            annotations = {**changed, REVISION: str(revision)}
            if current:
                history = existing.get(REVISION_HISTORY)
                annotations[REVISION_HISTORY] = f"{history},{current}" if history else str(current)
            yield Why(
                f"{view.key} goes back to {newest['metadata']['name']}, which becomes revision {revision}"
            )
            yield Patch("replicasets", newest_key, {"metadata": {"annotations": annotations}})
        if ReplicaSet(newest).min_ready_seconds != view.min_ready_seconds:
            yield Why(f"{newest['metadata']['name']} gets the minReadySeconds of {view.key}")
            changes = {"spec": {"minReadySeconds": view.min_ready_seconds or None}}
            yield Patch("replicasets", key_of(newest), changes)
        if revision_of(rollout.deployment) != revision:
            yield Update("deployments", with_revision(rollout.deployment, revision), "status")

    # Scaling

    def roll(self, rollout: Rollout, newest: Document) -> Iterator[Step]:
        """Do the next step of a rollout: first scale up the newest ReplicaSet, then scale down the old
        ones."""
        view, size = rollout.view, size_of(newest)
        if size.replicas > view.replicas:
            wanted = view.replicas
        else:
            wanted = new_size(
                view.strategy, view.replicas, rollout.surge, rollout.total_replicas(), size.replicas
            )
        if wanted != size.replicas:
            yield from self.resize(rollout, {size.name: wanted})
            return
        active = [size_of(old) for old in rollout.old if ReplicaSet(old).replicas]
        yield from self.resize(rollout, old_sizes(view.replicas, rollout.unavailable, size, active))

    def scale(self, rollout: Rollout) -> Iterator[Step]:
        """Apply a changed number of replicas. During a rollout, each ReplicaSet gets its share."""
        view = rollout.view
        active = [replica_set for replica_set in rollout.replica_sets if ReplicaSet(replica_set).replicas > 0]
        newest = rollout.newest
        if len(active) <= 1:
            target = (
                active[0]
                if active
                else newest or (rollout.replica_sets[-1] if rollout.replica_sets else None)
            )
            if target is not None:
                yield from self.resize(rollout, {target["metadata"]["name"]: view.replicas}, is_scaling=True)
            return
        if newest is not None and is_saturated(newest, view.replicas):
            sizes = {old["metadata"]["name"]: 0 for old in active if old is not newest}
            yield from self.resize(rollout, sizes, is_scaling=True)
            return
        if view.strategy != RECREATE:
            sizes = proportional_sizes(
                view.replicas, rollout.surge, [size_of(replica_set) for replica_set in active]
            )
            yield from self.resize(rollout, sizes, is_scaling=True)

    def resize(self, rollout: Rollout, sizes: dict[str, int], is_scaling: bool = False) -> Iterator[Step]:
        """Set the sizes of ReplicaSets. When scaling, also update the annotations of those that keep their
        size."""
        view = rollout.view
        for replica_set in rollout.replica_sets:
            name, before = replica_set["metadata"]["name"], ReplicaSet(replica_set).replicas
            after = sizes.get(name, before)
            annotations = {**(replica_set["metadata"].get("annotations") or {}), **size_annotations(rollout)}
            is_stale = is_scaling and before > 0 and annotations != replica_set["metadata"].get("annotations")
            if after == before and not is_stale:
                continue
            direction = "up" if after > before else "down"
            if after != before:
                yield Why(
                    f"Deployment {view.key} scales ReplicaSet {name} {direction} from {before} to {after}",
                    compared=(
                        ("replicas of all", str(view.replicas), str(rollout.total_replicas())),
                        (f"replicas of {name}", str(after), str(before)),
                    ),
                )
            yield Update(
                "replicasets",
                {
                    **replica_set,
                    "metadata": {**replica_set["metadata"], "annotations": annotations},
                    "spec": {**replica_set["spec"], "replicas": after},
                },
            )
            if after != before:
                message = f"Scaled {direction} replica set {name} from {before} to {after}"
                yield WriteEvent(rollout.deployment, "Normal", "ScalingReplicaSet", message)

    def delete_old_revisions(self, rollout: Rollout) -> Iterator[Step]:
        """Delete the oldest empty ReplicaSets beyond the revision history limit."""
        view = rollout.view
        candidates = [old for old in rollout.old if "deletionTimestamp" not in old["metadata"]]
        candidates.sort(key=revision_of)
        surplus = len(candidates) - view.revision_history_limit
        for replica_set in candidates[: max(surplus, 0)]:
            candidate = ReplicaSet(replica_set)
            is_empty = not candidate.replicas and not candidate.status_replicas
            if is_empty and candidate.generation <= candidate.observed_generation:
                limit_text = counted_in_words(view.revision_history_limit, "old revision")
                yield Why(f"{view.key} keeps {limit_text}, so {candidate.name} is deleted")
                yield Delete("replicasets", replica_set)

    # Status

    def write_status(self, rollout: Rollout, now: Instant, is_rolling: bool) -> Iterator[Step]:
        """Write the status if it changed. Check the Deployment again at the end of its progress deadline.

        `is_rolling`: false while it is paused, scaled or deleted. Its progress is not judged then.
        """
        view, deployment = rollout.view, rollout.deployment
        status = compute_status(rollout, now, is_rolling)
        if status != (deployment.get("status") or {}):
            yield Update("deployments", {**deployment, "status": status}, "status")
        for condition in status["conditions"]:
            if is_rolling and condition["type"] == "Progressing" and can_time_out(condition):
                since = instant_of(condition.get("lastUpdateTime")) or 0
                time_left = max(since + seconds(view.progress_deadline_seconds) - now, 0)
                yield Requeue(time_left + seconds(1), keeps_causes=True)


def is_resized(replica_set: Document, replicas: int) -> bool:
    """Return whether the Deployment had another number of replicas when it last scaled this ReplicaSet."""
    desired = (replica_set["metadata"].get("annotations") or {}).get(DESIRED_REPLICAS)
    return ReplicaSet(replica_set).replicas > 0 and desired is not None and desired != str(replicas)


def is_saturated(replica_set: Document, replicas: int) -> bool:
    """Return whether the ReplicaSet was scaled to all replicas of the Deployment, and all are available."""
    view = ReplicaSet(replica_set)
    desired = annotated_number(replica_set, DESIRED_REPLICAS, -1)
    return view.available_replicas == view.replicas == desired == replicas


def with_revision(deployment: Document, revision: int) -> Document:
    """Return the Deployment with the number of its newest revision. It is written with the status, because
    other changes of the annotations start a new generation."""
    return replaced(deployment, ("metadata", "annotations", REVISION), str(revision))


def creation_error(step: Create, message: str) -> str:
    return f'Failed to create new replica set "{step.document["metadata"]["name"]}": {message}'


def copied_annotations(deployment: Deployment) -> dict[str, str]:
    """Return the annotations that the newest ReplicaSet gets from its Deployment, such as the cause of a
    change."""
    return {key: text for key, text in deployment.annotations.items() if key not in NOT_COPIED}


def size_annotations(rollout: Rollout) -> dict[str, str]:
    """Return the annotations that record the size of the Deployment, to detect later that it was scaled."""
    replicas = rollout.view.replicas
    return {DESIRED_REPLICAS: str(replicas), MAX_REPLICAS: str(replicas + rollout.surge)}


def has_pods(replica_sets: list[Document], cache: Cache) -> bool:
    """Return whether these ReplicaSets want a pod, or have one that has not finished."""
    for replica_set in replica_sets:
        if ReplicaSet(replica_set).replicas or ReplicaSet(replica_set).status_replicas:
            return True
        for pod in controlled("pods", replica_set["metadata"]["uid"], cache):
            if not is_finished(pod):
                return True
    return False


def is_complete(view: Deployment) -> bool:
    """Return whether all pods have the newest template and are available."""
    return (
        view.updated_replicas == view.status_replicas == view.available_replicas == view.replicas
        and view.observed_generation >= view.generation
    )


def compute_status(rollout: Rollout, now: Instant, is_rolling: bool) -> Document:
    """Return the status that the Deployment should have."""
    view, old = rollout.view, rollout.deployment.get("status") or {}
    views = [ReplicaSet(replica_set) for replica_set in rollout.replica_sets]
    newest = None if rollout.newest is None else ReplicaSet(rollout.newest)
    available = sum(replica_set.available_replicas for replica_set in views)
    total = sum(replica_set.replicas for replica_set in views)
    counts = {
        "replicas": sum(replica_set.status_replicas for replica_set in views),
        "updatedReplicas": 0 if newest is None else newest.status_replicas,
        "readyReplicas": sum(replica_set.ready_replicas for replica_set in views),
        "availableReplicas": available,
        "unavailableReplicas": max(total - available, 0),
    }
    status: dict[str, Any] = {"observedGeneration": view.generation}
    status.update((name, count) for name, count in counts.items() if count)
    if "collisionCount" in old:
        status["collisionCount"] = old["collisionCount"]
    if available >= view.replicas - rollout.unavailable:
        availability = new_condition(
            "Available", "True", "MinimumReplicasAvailable", "Deployment has minimum availability."
        )
    else:
        availability = new_condition(
            "Available",
            "False",
            "MinimumReplicasUnavailable",
            "Deployment does not have minimum availability.",
        )
    document = {
        **rollout.deployment,
        "status": {**old, "conditions": merge_condition(rollout.deployment, availability, now)},
    }
    progress = compute_progress(rollout, counts, now, is_rolling)
    if progress is not None:
        condition, renew_times = progress
        document["status"]["conditions"] = merge_condition(document, condition, now, renew_times)
    newest_first = filter(None, (rollout.newest, *rollout.old))
    failures = [find_condition(replica_set, "ReplicaFailure") for replica_set in newest_first]
    failure = next((condition for condition in failures if condition is not None), None)
    if failure is not None:
        copied = {key: failure[key] for key in ("type", "status", "reason", "message")}
        document["status"]["conditions"] = merge_condition(document, copied, now)
    dropped = {
        "ReplicaFailure": failure is None,
        "Progressing": view.progress_deadline_seconds == NO_DEADLINE,
    }
    status["conditions"] = [
        condition for condition in document["status"]["conditions"] if not dropped.get(condition["type"])
    ]
    return status


def can_time_out(progressing: Document) -> bool:
    """Return whether the progress deadline runs while a Deployment has this condition."""
    return progressing.get("reason") not in ("NewReplicaSetAvailable", "ProgressDeadlineExceeded")


def compute_progress(
    rollout: Rollout, counts: dict[str, int], now: Instant, is_rolling: bool
) -> tuple[Document, bool] | None:
    """Return the Progressing condition, and whether its times must be renewed even if it is otherwise
    unchanged. Return None to keep the current condition."""
    view = rollout.view
    current = view.condition("Progressing")
    reason = (current or {}).get("reason")
    if view.paused and reason != "ProgressDeadlineExceeded":
        return progressing_condition("Unknown", "DeploymentPaused", "Deployment is paused"), False
    if reason == "DeploymentPaused":
        return progressing_condition("Unknown", "DeploymentResumed", "Deployment is resumed"), False
    name = rollout.newest["metadata"]["name"] if rollout.newest else ""
    subject = f'ReplicaSet "{name}"' if name else f'Deployment "{view.name}"'
    if reason == "NewReplicaSetAvailable" and counts["replicas"] == counts["updatedReplicas"]:
        return None  # the rollout has completed before; pods that fail afterwards do not start a new one
    if is_rolling:
        if counts["updatedReplicas"] == counts["replicas"] == counts["availableReplicas"] == view.replicas:
            message = f"{subject} has successfully progressed."
            return progressing_condition("True", "NewReplicaSetAvailable", message), False
        if (
            counts["updatedReplicas"] > view.updated_replicas
            or counts["replicas"] - counts["updatedReplicas"] < view.status_replicas - view.updated_replicas
            or counts["readyReplicas"] > view.ready_replicas
            or counts["availableReplicas"] > view.available_replicas
        ):
            return progressing_condition("True", "ReplicaSetUpdated", f"{subject} is progressing."), True
        if current is not None and can_time_out(current):
            updated_at = instant_of(current.get("lastUpdateTime")) or 0
            if updated_at + seconds(view.progress_deadline_seconds) < now:
                message = f"{subject} has timed out progressing."
                return progressing_condition("False", "ProgressDeadlineExceeded", message), False
    if current is None and name:
        return progressing_condition("True", "FoundNewReplicaSet", f'Found new replica set "{name}"'), False
    return None


def new_condition(type_: str, status: str, reason: str, message: str) -> Document:
    """Return a condition without its times."""
    return {"type": type_, "status": status, "reason": reason, "message": message}


def progressing_condition(status: str, reason: str, message: str) -> Document:
    """Return a Progressing condition without its times."""
    return new_condition("Progressing", status, reason, message)


def merge_condition(
    deployment: Document, condition: Document, now: Instant, renew_times: bool = False
) -> list[Document]:
    """Return the conditions with `condition` in place of the one of the same type.

    A condition with the same status and reason is kept, unless `renew_times` is true. lastTransitionTime
    changes only with the status, as upstream.
    """
    conditions = get(deployment, "status.conditions", [])
    current = next((other for other in conditions if other["type"] == condition["type"]), None)
    is_same = current is not None and all(
        current.get(name) == condition[name] for name in ("status", "reason")
    )
    if is_same and not renew_times:
        return conditions
    transition_at = transition_time(current or {}, condition["status"], now)
    complete = {**condition, "lastUpdateTime": timestamp(now), "lastTransitionTime": transition_at}
    return [*(other for other in conditions if other["type"] != condition["type"]), complete]
