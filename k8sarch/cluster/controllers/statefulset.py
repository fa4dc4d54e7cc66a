"""Keeps the pods of each StatefulSet running, with their names and their storage.

Unless the policy is Parallel, one pod at a time is created, deleted or updated, and only while all others are
ready. A pod that never becomes ready therefore blocks the set until somebody deletes it. With maxUnavailable,
an update replaces several pods at once.

Source: pkg/controller/statefulset (stateful_set_control.go, stateful_set_utils.go, stateful_pod_control.go),
v1.34; for updates and events v1.37.
"""

from collections.abc import Iterator
from itertools import islice

from ..api.document import Document, get, key_of
from ..api.pod_state import is_finished, is_ready
from ..api.resource import Resource, owner_reference
from ..api.resources import Pod, StatefulSet
from ..api.resources.deployment import resolve_int_or_percent
from ..api.resources.statefulset import DELETE, ON_DELETE, PARALLEL, ROLLING
from ..kernel.clock import Instant, seconds
from ..kernel.cost import charge
from .annotations import whole_number
from .controller import Cache, Controller, Watch, own_key
from .facts import counted_in_words
from .ownership import OwnerOf, claims, controlled, is_selected, new_pod, owner_of_step
from .plan import AGAIN, Create, Delete, InParallel, Patch, Requeue, Step, Update, Why, WriteEvent
from .replicaset import count_available, is_available
from .revisions import REVISION_HASH, REVISIONS, NewestRevision, checked_template, delete_old_revisions

POD_NAME, POD_INDEX = "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"
BURST_MAX = 500
CLAIM_COST = 5


def ordinal_of(view: StatefulSet, pod: Document) -> int:
    """Return the number at the end of a pod's name, or -1 if it is not a name of this set."""
    parent, _, number = pod["metadata"]["name"].rpartition("-")
    return whole_number(number, -1) if parent == view.name else -1


def is_running(pod: Document) -> bool:
    """Return whether the pod runs and is ready."""
    return Pod.phase.of(pod) == "Running" and is_ready(pod)


def is_terminating(pod: Document) -> bool:
    return "deletionTimestamp" in pod["metadata"]


def revision_of(pod: Document) -> str:
    """Return the name of the revision from which a pod was made."""
    return (pod["metadata"].get("labels") or {}).get(REVISION_HASH, "")


class Members:
    """A StatefulSet with its pods, during one `reconcile`."""

    __slots__ = ("document", "view", "now", "pods", "revision", "newest", "current", "templates", "claims")

    def __init__(self, document: Document, cache: Cache) -> None:
        self.document = document
        self.view = view = StatefulSet(document)
        self.now: Instant = cache.now
        self.claims = cache.all("persistentvolumeclaims")
        # ordinal → pod, in order
        owned = controlled("pods", view.uid, cache)
        found = {ordinal_of(view, pod): pod for pod in owned if is_selected(document, pod)}
        self.pods = {ordinal: found[ordinal] for ordinal in sorted(found) if ordinal >= 0}
        self.revision = NewestRevision(view, cache)
        self.newest = self.revision.name
        self.templates = {self.newest: view.template}
        for each in self.revision.known if view.current_revision != self.newest else ():
            if each["metadata"]["name"] == view.current_revision and (template := checked_template(each)):
                self.templates[view.current_revision] = template
        self.current = view.current_revision if view.current_revision in self.templates else self.newest

    @property
    def ordinals(self) -> range:
        """The ordinals that the set should have."""
        return range(self.view.first_ordinal, self.view.first_ordinal + self.view.replicas)

    def is_available(self, pod: Document) -> bool:
        """Return whether the pod runs, and has been ready for long enough."""
        return is_running(pod) and is_available(pod, seconds(self.view.min_ready_seconds), self.now)

    def is_healthy(self, pod: Document) -> bool:
        return self.is_available(pod) and not is_terminating(pod)

    def revision_for(self, ordinal: int) -> str:
        """Return the revision of a new pod: below the partition, pods keep the current one."""
        view = self.view
        keeps = view.strategy == ROLLING and ordinal < view.first_ordinal + view.partition
        return self.current if keeps else self.newest

    def claims_of(self, ordinal: int) -> dict[str, Document]:
        """Return the claims of a pod by the names of its volumes."""
        view, found = self.view, {}
        charge(CLAIM_COST * len(view.claim_templates))
        for template in view.claim_templates:
            metadata = template["metadata"]
            labels = {**(metadata.get("labels") or {}), **((view.selector or {}).get("matchLabels") or {})}
            charge(len(labels) // 3)
            name = f"{metadata['name']}-{view.name}-{ordinal}"
            found[metadata["name"]] = {
                "apiVersion": "v1",
                "kind": "PersistentVolumeClaim",
                "metadata": {
                    **({"annotations": metadata["annotations"]} if metadata.get("annotations") else {}),
                    "name": name,
                    "namespace": view.namespace,
                    "labels": labels,
                    **(
                        {"ownerReferences": [owner_reference(view)]}
                        if view.claims_when_deleted == DELETE
                        else {}
                    ),
                },
                "spec": template["spec"],
            }
        return found

    def pod(self, ordinal: int) -> Document:
        """Return a new pod with its name and its volumes."""
        view, revision = self.view, self.revision_for(ordinal)
        template, name = self.templates[revision], f"{view.name}-{ordinal}"
        spec = dict(template["spec"])
        claims = self.claims_of(ordinal)
        volumes = [
            {"name": volume, "persistentVolumeClaim": {"claimName": claim["metadata"]["name"]}}
            for volume, claim in claims.items()
        ]
        volumes += [volume for volume in spec.get("volumes") or () if volume["name"] not in claims]
        spec["hostname"] = name
        if view.service_name:
            spec["subdomain"] = view.service_name
        if volumes:
            spec["volumes"] = volumes
        labels = {
            **get(template, "metadata.labels", {}),
            REVISION_HASH: revision,
            POD_NAME: name,
            POD_INDEX: str(ordinal),
        }
        return new_pod(view, template, spec, name=name, labels=labels)


class StatefulSetController(Controller):
    """Creates and deletes the pods of StatefulSets, and creates their claims."""

    name = "statefulset"
    source = "statefulset-controller"
    watches = (
        Watch("statefulsets", own_key),
        Watch("pods", OwnerOf("statefulsets")),
        Watch("controllerrevisions", OwnerOf("statefulsets")),
        Watch("persistentvolumeclaims", OwnerOf("statefulsets")),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("statefulsets", key)
        if document is None:
            return
        members = Members(document, cache)
        view = members.view
        if view.is_being_deleted:
            yield from self.write_status(members)
            return
        claimed = claims(REVISIONS, view, cache)
        claimed += claims("pods", view, cache, lambda pod: ordinal_of(view, pod) >= 0)
        if claimed:
            yield from (*claimed, AGAIN)
            return
        yield from members.revision.keep("controller.kubernetes.io/hash")
        yield from restore_identities(members)
        yield from keep_claims(members)
        yield from restore_claims(members)
        if view.management == PARALLEL:
            yield from self.change_all(members)
        else:
            yield from self.change_next(members)
        yield from self.write_status(members)
        used = {revision_of(pod): True for pod in members.pods.values()}
        used |= {members.newest: True, members.current: True}
        yield from delete_old_revisions(view, used, view.revision_history_limit, cache)

    def change_next(self, members: Members) -> Iterator[Step]:
        """Create, delete or replace one pod, if all others are ready."""
        for ordinal in members.ordinals:
            pod = members.pods.get(ordinal)
            if pod is None:
                yield from self.create(members, [ordinal])
                return
            if is_finished(pod) and not is_terminating(pod):
                yield from self.delete(members, [pod], "to start anew")
                return
            if not members.is_healthy(pod):
                return
        surplus = [pod for ordinal, pod in members.pods.items() if ordinal not in members.ordinals]
        if not surplus:
            yield from self.update_next(members)
            return
        unhealthy = next((pod for pod in surplus if not members.is_healthy(pod)), None)
        last = surplus[-1]
        if not is_terminating(last) and (members.is_available(last) or last is unhealthy):
            yield from self.delete(members, [last], "because the set is smaller now")

    def change_all(self, members: Members) -> Iterator[Step]:
        """Create all missing pods and delete all surplus ones."""
        missing = list(islice((each for each in members.ordinals if each not in members.pods), BURST_MAX))
        if missing:
            yield from self.create(members, missing)
        alive = {ordinal: pod for ordinal, pod in members.pods.items() if not is_terminating(pod)}
        ended = [pod for ordinal, pod in alive.items() if ordinal in members.ordinals and is_finished(pod)]
        if ended:
            yield from self.delete(members, ended, "to start anew")
        surplus = [pod for ordinal, pod in alive.items() if ordinal not in members.ordinals]
        if surplus:
            yield from self.delete(members, surplus[::-1][:BURST_MAX], "because the set is smaller now")
        if not missing and not ended:
            yield from self.update_next(members)

    def update_next(self, members: Members) -> Iterator[Step]:
        """Delete the last pods with an old template, as far as maxUnavailable allows. With the policy
        Parallel, first delete the old pods that are unavailable."""
        view = members.view
        if view.strategy == ON_DELETE:
            return
        pods = [members.pods[ordinal] for ordinal in members.ordinals]
        allowed = resolve_int_or_percent(view.max_unavailable, view.replicas) or 1
        allowed -= sum(not members.is_healthy(pod) for pod in pods)
        old = [pod for pod in reversed(pods[view.partition :]) if is_outdated(members, pod)]
        chosen = [pod for pod in old if not members.is_healthy(pod)] if view.management == PARALLEL else []
        chosen += [pod for pod in old if members.is_healthy(pod)][: max(allowed, 0)]
        if chosen:
            them = "it" if len(chosen) == 1 else "them"
            yield from self.delete(members, chosen[:BURST_MAX], f"to update {them} to {members.newest}")

    def create(self, members: Members, ordinals: list[int]) -> Iterator[Step]:
        """Create pods, and before them the claims that they lack."""
        view = members.view
        names = ", ".join(f"{view.name}-{ordinal}" for ordinal in ordinals[:3])
        more = f" and {len(ordinals) - 3} more" if len(ordinals) > 3 else ""
        yield Why(
            f"StatefulSet {view.key} lacks {names}{more}: its controller creates "
            f"{counted_in_words(len(ordinals), 'pod')}",
            compared=(("pods", str(view.replicas), str(len(members.pods))),),
        )
        missing = [
            (ordinal, claim)
            for ordinal in ordinals
            for claim in members.claims_of(ordinal).values()
            if f"{view.namespace}/{claim['metadata']['name']}" not in members.claims
        ]
        if missing:
            yield InParallel(tuple(Create("persistentvolumeclaims", claim) for _, claim in missing))
            for ordinal, claim in missing:
                yield WriteEvent(
                    members.document,
                    "Normal",
                    "SuccessfulCreate",
                    f"Create Claim {claim['metadata']['name']} Pod {view.name}-{ordinal} in StatefulSet "
                    f"{view.name} success",
                )
        yield InParallel(tuple(Create("pods", members.pod(ordinal)) for ordinal in ordinals))

    def delete(self, members: Members, pods: list[Document], why: str) -> Iterator[Step]:
        view = members.view
        names = ", ".join(pod["metadata"]["name"] for pod in pods[:3])
        more = f" and {len(pods) - 3} more" if len(pods) > 3 else ""
        yield Why(f"StatefulSet {view.key}: its controller deletes {names}{more} {why}")
        yield InParallel(tuple(Delete("pods", pod) for pod in pods))

    def write_status(self, members: Members) -> Iterator[Step]:
        """Write the status if it changed. When all pods have the newest template, it becomes the current
        one."""
        view, pods = members.view, list(members.pods.values())
        alive = [pod for pod in pods if not is_terminating(pod)]
        ready = sum(map(is_running, pods))
        current = sum(revision_of(pod) == members.current for pod in alive)
        updated = sum(revision_of(pod) == members.newest for pod in alive)
        current_revision = members.current
        if updated == len(pods) == ready == view.replicas:
            current, current_revision = updated, members.newest
        available = sum(map(members.is_available, pods))
        status: Document = {
            "observedGeneration": view.generation,
            "replicas": len(pods),
            "availableReplicas": available,
            "currentRevision": current_revision,
            "updateRevision": members.newest,
            "collisionCount": members.revision.collisions,
        }
        for field, count in (
            ("readyReplicas", ready),
            ("currentReplicas", current),
            ("updatedReplicas", updated),
        ):
            if count:
                status[field] = count
        if members.document.get("status") != status:
            yield Update("statefulsets", {**members.document, "status": status}, "status")
        _, recheck_after = count_available(pods, seconds(view.min_ready_seconds), members.now)
        if recheck_after is not None:
            yield Requeue(recheck_after, keeps_causes=True)

    def on_success(self, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
        return event_of(step, cache, "Successful", "successful")

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | list[WriteEvent] | None:
        if isinstance(step, Create) and step.resource == "persistentvolumeclaims":
            return events_of_refused_claim(step.document, message, cache)
        return event_of(step, cache, "Failed", f"failed error: {message}")


def is_outdated(members: Members, pod: Document) -> bool:
    """Return whether an update has to replace the pod."""
    return revision_of(pod) != members.newest and not is_terminating(pod)


def restore_identities(members: Members) -> Iterator[Step]:
    """Restore the label with a pod's name. A Service for a single pod selects it."""
    for ordinal, pod in members.pods.items():
        name = pod["metadata"]["name"]
        is_lost = (pod["metadata"].get("labels") or {}).get(POD_NAME) != name
        if is_lost and ordinal in members.ordinals and not is_terminating(pod):
            yield Why(f"{name} lacks the label with its name: its StatefulSet's controller adds it")
            labels = {POD_NAME: name, POD_INDEX: str(ordinal)}
            yield Patch("pods", key_of(pod), {"metadata": {"uid": pod["metadata"]["uid"], "labels": labels}})
            message = f"Update Pod {name} in StatefulSet {members.view.name} successful"
            yield WriteEvent(members.document, "Normal", "SuccessfulUpdate", message)


def keep_claims(members: Members) -> Iterator[Step]:
    """Give each claim the owner with which the retention policy deletes it: a surplus pod, the set, or
    none."""
    view = members.view
    for ordinal, pod in members.pods.items():
        owner: Resource | None = view if view.claims_when_deleted == DELETE else None
        if ordinal not in members.ordinals and view.claims_when_scaled == DELETE:
            owner = Pod(pod)
        for claim in members.claims_of(ordinal).values():
            key = key_of(claim)
            if key not in members.claims:
                continue
            present = members.claims[key]["metadata"].get("ownerReferences") or []
            wanted = [each for each in present if each["uid"] not in (view.uid, pod["metadata"]["uid"])]
            if owner is not None and not any(each.get("controller") for each in wanted):
                wanted.append(owner_reference(owner))
            if {each["uid"] for each in wanted} != {each["uid"] for each in present}:
                yield Why(
                    f"Claim {key} is {'deleted' if owner else 'kept'} when "
                    f"{(owner or view).kind} {(owner or view).key} is deleted"
                )
                yield Patch("persistentvolumeclaims", key, {"metadata": {"ownerReferences": wanted or None}})


def restore_claims(members: Members) -> Iterator[Step]:
    """Create the missing claims of pending pods. A claim that is deleted can outlast the pod that used it,
    and disappear only when the next pod exists."""
    for ordinal, pod in members.pods.items():
        if ordinal in members.ordinals and Pod.phase.of(pod) == "Pending" and not is_terminating(pod):
            for claim in members.claims_of(ordinal).values():
                key = f"{members.view.namespace}/{claim['metadata']['name']}"
                if key not in members.claims:
                    yield Why(f"StatefulSet {members.view.key} lacks claim {key}: its controller creates it")
                    yield Create("persistentvolumeclaims", claim)


def events_of_refused_claim(claim: Document, message: str, cache: Cache) -> list[WriteEvent]:
    """Return the events about a claim that was refused, and about the pod that is therefore not created."""
    name = claim["metadata"]["name"]
    prefix, _, ordinal = name.rpartition("-")
    for document in cache.group("statefulsets", "namespace", claim["metadata"]["namespace"]).values():
        view = StatefulSet(document)
        charge(1 + len(view.claim_templates))
        if any(prefix == f"{each['metadata']['name']}-{view.name}" for each in view.claim_templates):
            failure = f"Pod {view.name}-{ordinal} in StatefulSet {view.name} failed error"
            texts = (
                f"Create Claim {name} for {failure}: {message}",
                f"Create {failure}: failed to create PVC {name}: {message}",
            )
            return [WriteEvent(document, "Warning", "FailedCreate", text) for text in texts]
    return []


def event_of(step: Step, cache: Cache, reason: str, outcome: str) -> WriteEvent | None:
    """Return the event about the creation or deletion of a pod, or about its refusal."""
    owner = owner_of_step("statefulsets", step, cache)
    if owner is None or not isinstance(step, Create | Delete):
        return None
    verb = "Create" if isinstance(step, Create) else "Delete"
    return WriteEvent(
        owner,
        "Normal" if reason == "Successful" else "Warning",
        f"{reason}{verb}",
        f"{verb} Pod {step.document['metadata']['name']} in StatefulSet {owner['metadata']['name']} "
        f"{outcome}",
    )
