"""Suggests a patch for the weaknesses of a workload, and applies it to a cluster."""

import shlex
from collections.abc import Collection
from dataclasses import dataclass, field

import orjson
import yaml

from k8sarch.cluster import Cluster
from k8sarch.cluster.api.document import Document, get, merged, thawed
from k8sarch.cluster.api.quantity import quantity_text, thousandths
from k8sarch.cluster.apiserver.first_objects import NETWORK_STORAGE
from k8sarch.cluster.kernel.clock import Instant
from k8sarch.cluster.scheduler.plugins.pod_topology_spread import HOSTNAME
from k8sarch.cluster.scheduler.snapshot import ZONE

from .causes import Cause
from .monitor import Monitor
from .workloads import PREFERRED, REQUIRED, Workload, is_zone_label, list_workloads

PATCHABLE = ("Deployment", "StatefulSet", "ReplicaSet")


@dataclass(slots=True)
class Repair:
    """Strategic merge patches for a workload and for its budgets (by name), and new `objects`. `changes` says
    what they do, in sentences."""

    workload: Workload
    changes: list[str] = field(default_factory=list)
    patch: Document = field(default_factory=dict)
    budget_patches: dict[str, Document] = field(default_factory=dict)
    objects: list[Document] = field(default_factory=list)

    @property
    def commands(self) -> list[str]:
        """The lines for a shell that make the changes."""
        workload = self.workload
        patches = {f"pdb/{name}": patch for name, patch in self.budget_patches.items()}
        if self.patch:
            patches[f"{workload.kind.lower()}/{workload.name}"] = self.patch
        return [
            *(f"echo {_quote(document)} | kubectl apply -f -" for document in self.objects),
            *(
                f"kubectl patch {name} -n {workload.namespace} -p {_quote(patch)}"
                for name, patch in patches.items()
            ),
        ]

    @property
    def text(self) -> str:
        """The patches and the new objects as YAML."""
        parts = [
            *([(f"Patch of {self.workload.kind} {self.workload.name}", self.patch)] if self.patch else []),
            *((f"Patch of PodDisruptionBudget {name}", patch) for name, patch in self.budget_patches.items()),
            *((f"New {document['kind']}", document) for document in self.objects),
        ]
        return "---\n".join(
            f"# {title}\n{yaml.safe_dump(thawed(part), sort_keys=False)}" for title, part in parts
        )


def suggest_repair(workload: Workload, causes: Collection[Cause], *, has_zones: bool) -> Repair | None:
    """Return a patch against these causes, or None if no patch of this workload is likely to help."""
    if workload.kind not in PATCHABLE:
        return None
    writer = _PatchWriter(workload, has_zones)
    # Each pod of a StatefulSet has its own volume. The pods of other workloads would have to share one.
    has_own_disk = workload.has_exclusive_claim
    can_double = workload.kind == "StatefulSet" or not has_own_disk
    is_crowded = Cause.SAME_NODE in causes or Cause.SAME_ZONE in causes
    adds_replica = Cause.ONE_REPLICA in causes and can_double
    if adds_replica:
        writer.add_replica()
    if Cause.PINNED in causes or is_crowded:
        writer.unpin()
    if Cause.ANTI_AFFINITY in causes or is_crowded:
        writer.soften_affinity("podAffinity")
    if Cause.ANTI_AFFINITY in causes:
        writer.soften_affinity("podAntiAffinity")
    if Cause.HARD_SPREAD in causes:
        writer.soften_spread()
    if adds_replica or (is_crowded and not has_own_disk):
        writer.spread()
    if Cause.NO_CAPACITY in causes:
        writer.halve_requests()
    if (Cause.VOLUME in causes or Cause.ATTACHED in causes) and workload.kind != "StatefulSet":
        writer.replace_claims()
    if Cause.STRATEGY in causes and workload.kind == "Deployment" and can_double:
        writer.roll_gradually()
    if (
        Cause.BUDGET in causes
        or Cause.NO_BUDGET in causes
        or adds_replica
        or (is_crowded and not has_own_disk)
    ):
        writer.allow_one_eviction(is_needed=Cause.BUDGET in causes or Cause.NO_BUDGET in causes)
    return writer.repair if writer.repair.changes else None


def apply_repair(cluster: Cluster, repair: Repair) -> tuple[tuple[Instant, str], ...]:
    """Apply a repair, wait until the workload is ready, and return the commands as lines of a tape.

    The old pods are stopped first, as if the workload had always had the patch. Their rules and their
    requests could otherwise block the rollout. Raises CommandError.
    """
    workload = repair.workload
    replicas = get(repair.patch, "spec.replicas", workload.replicas)
    restarts = bool(get(repair.patch, "spec.template"))
    monitor = Monitor(cluster, [workload])
    if restarts:
        monitor.execute(f"kubectl scale {workload.argument} --replicas=0")
        monitor.settle(lambda: not monitor.histories[workload.key].pods)
    for command in repair.commands:
        monitor.execute(command)
    if restarts:
        monitor.execute(f"kubectl scale {workload.argument} --replicas={replicas}")
    watcher = Monitor(cluster, list_workloads(monitor.objects))
    watcher.settle(watcher.are_whole)
    return monitor.lines


class _PatchWriter:
    """Adds changes to a repair. A method does nothing if the workload lacks what it would change."""

    def __init__(self, workload: Workload, has_zones: bool) -> None:
        self.workload, self.spec = workload, workload.pod_spec
        self.keys = (ZONE, HOSTNAME) if has_zones else (HOSTNAME,)
        self.repair = Repair(workload)

    def change(self, sentence: str, spec: Document) -> None:
        self.repair.changes.append(sentence)
        self.repair.patch = _combine(self.repair.patch, {"spec": spec})

    def change_pods(self, sentence: str, pod_spec: Document) -> None:
        self.change(sentence, {"template": {"spec": pod_spec}})

    def add_replica(self) -> None:
        sentence = (
            "Run two replicas, if the program can run twice. With an autoscaler, raise its minReplicas."
        )
        if self.workload.kind == "StatefulSet":
            sentence = (
                "Run two replicas, but only if the program replicates its data: each gets its own volumes."
            )
        self.change(sentence, {"replicas": 2})

    def spread(self) -> None:
        constraints = {rule["topologyKey"]: rule for rule in self.spec.get("topologySpreadConstraints", ())}
        rule = {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", "nodeTaintsPolicy": "Honor"}
        rule["labelSelector"] = self.workload.document["spec"]["selector"]
        if self.workload.kind == "Deployment":  # otherwise the pods of the last revision would count
            rule["matchLabelKeys"] = ["pod-template-hash"]
        rules = [
            {"topologyKey": key} | rule | ({"minDomains": None} if key in constraints else {})
            for key in self.keys
        ]
        places = "zones and nodes" if ZONE in self.keys else "nodes"
        self.change_pods(
            f"Spread the pods over the {places} that work.", {"topologySpreadConstraints": rules}
        )

    def unpin(self) -> None:
        def is_place(key: str) -> bool:
            return key == HOSTNAME or is_zone_label(key)

        patch: Document = {}
        if keys := list(filter(is_place, self.spec.get("nodeSelector", ()))):
            patch["nodeSelector"] = dict.fromkeys(keys)
        terms = get(self.spec, ("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"), [])
        expressions = [term.get("matchExpressions", []) for term in terms]
        rest = [[rule for rule in rules if not is_place(rule["key"])] for rules in expressions]
        if rest != expressions:
            required = {"nodeSelectorTerms": [{"matchExpressions": rules} for rules in rest]}
            patch["affinity"] = {"nodeAffinity": {REQUIRED: required if all(rest) else None}}
        if "nodeName" in self.spec or HOSTNAME in keys:  # an import turns a nodeName into this selector
            patch["nodeName"] = None
        if patch:
            self.change_pods("Do not tie the pods to certain zones or nodes.", patch)

    def soften_affinity(self, kind: str) -> None:
        affinity = get(self.spec, ("affinity", kind), {})
        if terms := affinity.get(REQUIRED):
            preferences = [
                *affinity.get(PREFERRED, ()),
                *({"weight": 100, "podAffinityTerm": term} for term in terms),
            ]
            patch = {"affinity": {kind: {REQUIRED: None, PREFERRED: preferences}}}
            self.change_pods(f"Make the {kind} a preference.", patch)

    def soften_spread(self) -> None:
        hard = [
            rule
            for rule in self.spec.get("topologySpreadConstraints", ())
            if rule["whenUnsatisfiable"] == "DoNotSchedule"
        ]
        if all(rule.get("nodeTaintsPolicy") == "Honor" and "minDomains" not in rule for rule in hard):
            sentence, fields = "Make the spread a preference.", {"whenUnsatisfiable": "ScheduleAnyway"}
        else:
            sentence, fields = (
                "Let the spread count only nodes that take pods.",
                {"nodeTaintsPolicy": "Honor"},
            )
        rules = [{"topologyKey": rule["topologyKey"], **fields, "minDomains": None} for rule in hard]
        if rules:
            self.change_pods(sentence, {"topologySpreadConstraints": rules})

    def halve_requests(self) -> None:
        containers = []
        for container in self.spec["containers"]:
            amounts = get(container, "resources.limits", {}) | get(container, "resources.requests", {})
            halves = {
                name: quantity_text(
                    thousandths(amounts[name]) // 2 // unit * unit, is_binary=name == "memory"
                )
                for name, unit in (("cpu", 1), ("memory", 1000))
                if name in amounts
            }
            if halves:
                containers.append({"name": container["name"], "resources": {"requests": halves}})
        if containers:
            self.change_pods(
                "Request half as much, if the program needs no more.", {"containers": containers}
            )

    def replace_claims(self) -> None:
        claims = {claim["metadata"]["name"]: claim["spec"] for claim in self.workload.claims}
        volumes = []
        for volume in self.spec.get("volumes", ()):
            if (name := get(volume, "persistentVolumeClaim.claimName")) in claims:
                spec = {"accessModes": ["ReadWriteMany"], "resources": claims[name]["resources"]}
                spec["storageClassName"] = get(NETWORK_STORAGE, "metadata.name")
                self.create("v1", "PersistentVolumeClaim", f"{name}-shared", spec)
                volumes.append(
                    {"name": volume["name"], "persistentVolumeClaim": {"claimName": f"{name}-shared"}}
                )
        if volumes:
            sentence = (
                "Use shared file storage, if the program allows it. Name your own class, and copy the data."
            )
            self.change_pods(sentence, {"volumes": volumes})

    def roll_gradually(self) -> None:
        strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0, "maxSurge": 1}}
        self.change("Start a new pod before an old one stops.", {"strategy": strategy})

    def allow_one_eviction(self, *, is_needed: bool) -> None:
        """Add a budget, or change the present one if that `is_needed`."""
        workload = self.workload
        if not workload.budgets:
            spec = {"maxUnavailable": 1, "selector": workload.document["spec"]["selector"]}
            self.create("policy/v1", "PodDisruptionBudget", f"{workload.name}-one-at-a-time", spec)
        elif is_needed:
            patch = {"spec": {"minAvailable": None, "maxUnavailable": 1}}
            budgets = (budget for budget in workload.budgets if merged(budget, patch) != budget)
            self.repair.budget_patches = {budget["metadata"]["name"]: patch for budget in budgets}
        if not workload.budgets or self.repair.budget_patches:
            self.repair.changes.append("Let a drain evict one pod at a time.")

    def create(self, version: str, kind: str, name: str, spec: Document) -> None:
        metadata = {"name": name, "namespace": self.workload.namespace}
        self.repair.objects.append({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec})


def _quote(document: Document) -> str:
    return shlex.quote(orjson.dumps(document).decode())


def _combine(first: Document, second: Document) -> Document:
    """Return one patch that does what both do. Unlike `merged`, it keeps the nulls that delete fields."""
    nested = {
        key: _combine(first[key], value)
        for key, value in second.items()
        if isinstance(value, dict) and isinstance(first.get(key), dict)
    }
    return first | second | nested
