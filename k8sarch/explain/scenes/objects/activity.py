"""What recently happened to the objects: changed counts, the plans of controllers, and refusals."""

import re
from itertools import islice

from k8sarch.cluster.api.conditions import find_condition
from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused
from k8sarch.cluster.apiserver.storage import FOLDERS
from k8sarch.cluster.apiserver.transitions import Scaled
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.facts import PlanMade
from k8sarch.cluster.etcd.messages import KeyValue
from k8sarch.cluster.etcd.mvcc import Store
from k8sarch.explain.scope import Scope

from .documents import ITEMS_MAX, Stored, reference_of, shorten
from .rows import ObjectRow, PlanRow

DECISIONS_READ = 400  # newest first
PLANS_MAX = 40
MESSAGE_MAX = 240  # characters
POD_NAME = re.compile(r'pods "([^"]+)-[^"-]*"')  # captures the name of the ReplicaSet
# Workloads that report a refusal only in an event → the field of the status that counts their pods
POD_COUNT_FIELDS = {"statefulsets": "replicas", "daemonsets": "currentNumberScheduled", "jobs": "active"}


def add_recent(
    objects: dict[str, ObjectRow], cluster: Cluster, scope: Scope, *, hides: bool
) -> dict[str, PlanRow]:
    """Add `was` to what was scaled, and `evictions` to budgets.
    Returns the last plan of each controller for each key."""
    journal = cluster.world.journal
    plans: dict[str, PlanRow] = {}
    for number in islice(reversed(journal.decisions), DECISIONS_READ):
        change = journal.kept[number]
        if hides and change.at < cluster.spec.arrival:
            break
        fact = change.fact
        if isinstance(fact, ObjectStored):
            if scaled := fact.find(Scaled):
                row = objects.get(reference_of(fact.resource, f"{fact.namespace}/{fact.name}"))
                if row is not None and change.at >= (row["created"] or 0):
                    row.setdefault("was", (scaled.before, change.at))
        elif hides or scope.omits(fact):
            continue
        elif isinstance(fact, PlanMade) and fact.steps and len(plans) < PLANS_MAX:
            steps = [step[:3] for step in fact.steps[:ITEMS_MAX]]
            plan: PlanRow = {"controller": fact.controller, "key": fact.key, "at": change.at, "steps": steps}
            plans.setdefault(f"{fact.controller} {fact.key}", plan)
        elif isinstance(fact, RequestRefused) and fact.resource == "pods" and change.at == cluster.now:
            # The controller does not know yet, so the condition of its ReplicaSet is still to be written.
            match = POD_NAME.match(fact.message)
            if match and (row := objects.get(reference_of("replicasets", f"{fact.namespace}/{match[1]}"))):
                row["refusal"] = strip_preamble(fact.message)
        elif isinstance(fact, RequestRefused) and fact.resource == "pods/eviction" and fact.code == 429:
            row = objects.get(find_budget(objects, fact))
            if row is not None:
                refused = row.setdefault("evictions", {"pod": fact.name, "at": change.at, "count": 0})
                refused["count"] += refused["pod"] == fact.name
    return plans


def find_budget(objects: dict[str, ObjectRow], refusal: RequestRefused) -> str:
    """Return the reference of the budget for the workload of a pod. The refusal does not name it."""
    for reference, row in objects.items():
        if row["kind"] == "PodDisruptionBudget" and row["namespace"] == refusal.namespace:
            names = [target.rpartition("/")[2] for target in row.get("targets", ())]
            if any(f"{refusal.name}-".startswith(f"{name}-") for name in names):
                return reference
    return ""


def add_refusals(objects: dict[str, ObjectRow], stored: Stored, store: Store) -> None:
    """Add `refusal` to the workloads whose pods the API server does not accept."""
    for resource in ("replicasets", "replicationcontrollers"):
        for key, document in stored[resource].items():
            if failure := find_condition(document, "ReplicaFailure"):
                objects[reference_of(resource, key)]["refusal"] = strip_preamble(failure.get("message", ""))
    short_of_pods = {}  # uid → row
    for resource, field in POD_COUNT_FIELDS.items():
        for key, document in stored[resource].items():
            row = objects[reference_of(resource, key)]
            if not row.get("outcome") and (document.get("status") or {}).get(field, 0) < row["wants"]:
                short_of_pods[document["metadata"]["uid"]] = row
    if not short_of_pods:
        return
    newest_events: dict[str, KeyValue] = {}  # uid → its newest event about a creation
    for key, entry in store.live.items():
        if key.startswith(FOLDERS["events"]) and entry.value.get("reason") in (
            "FailedCreate",
            "SuccessfulCreate",
        ):
            uid = (entry.value.get("involvedObject") or {}).get("uid", "")
            if uid in short_of_pods and (
                uid not in newest_events or newest_events[uid].mod_revision < entry.mod_revision
            ):
                newest_events[uid] = entry
    for uid, entry in newest_events.items():
        if entry.value["reason"] == "FailedCreate":
            short_of_pods[uid]["refusal"] = strip_preamble(entry.value.get("message", ""))


def strip_preamble(message: str) -> str:
    """Return a refusal without its preamble, which contains the name of a pod that never existed."""
    for preamble in ("Error creating: ", "is forbidden: ", "Internal error occurred: "):
        message = message.split(preamble, 1)[-1]
    return shorten(message, MESSAGE_MAX)
