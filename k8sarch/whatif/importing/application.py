"""Imports an application: from its files to a cluster in which it runs."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, zip_longest
from typing import NamedTuple

import orjson

from k8sarch.cluster import Change, Cluster, ClusterSpec, RequestRefused, SpecError, parse_spec
from k8sarch.cluster.api.document import Document, get, key_of, merged
from k8sarch.cluster.api.resources import BY_KIND
from k8sarch.cluster.api.taints import is_tolerated, taint_of
from k8sarch.cluster.installation.configuration import CONTROL_PLANE_TAINT
from k8sarch.cluster.kernel.clock import minutes, seconds
from k8sarch.cluster.scheduler.plugins.pod_topology_spread import HOSTNAME
from k8sarch.cluster.scheduler.snapshot import ZONE
from k8sarch.cluster.spec import WORKERS_HARD_MAX, WORKERS_MAX, ZONES_MAX
from k8sarch.explain import ClusterView
from k8sarch.explain.causes.words import counted
from k8sarch.explain.script import Observer, Runner

from ..monitor import Monitor
from ..plan import NOTES
from ..workloads import (
    RESTARTABLE,
    SYSTEM_NAMESPACES,
    find_pod_spec,
    find_services,
    has_cluster_ip,
    identify,
    list_workloads,
)
from . import cleaning
from .inventory import NO_EFFECT, SYSTEM, Inventory
from .machines import Machines, Size, copy_nodes, invent_nodes, is_control_plane
from .reading import File, InputError, read_objects
from .volumes import ZONAL_STORAGE, Storage, clean_volume

START_TIMEOUT = minutes(20)
WORKER_LABEL = {"k8sarch.io/role": "worker"}
FRONT_WORDS = re.compile(r"front|web|gateway|\bui\b|proxy|portal")
DISKS = ("awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder", "vsphereVolume")
NAMES_SHOWN = 6  # in one sentence
# Each kind is created after those that it needs. Quotas come last, because they may be exceeded already.
ORDER = (
    *("Namespace", "PriorityClass", "StorageClass", "PersistentVolume", "LimitRange", "ServiceAccount"),
    *("ConfigMap", "Secret", "PersistentVolumeClaim", "Service", "DaemonSet", "Pod", "StatefulSet"),
    *("Deployment", "ReplicaSet", "ReplicationController", "PodDisruptionBudget", "ResourceQuota"),
)


class Limits(NamedTuple):
    """The largest cluster that may be built. `size`: the bytes of its objects as JSON, after cleaning.
    `input_size`: the bytes of the files."""

    nodes: int
    pods: int
    size: int
    input_size: int


SANDBOX_LIMITS = Limits(WORKERS_MAX, pods=150, size=200_000, input_size=5 << 20)  # its tape can be shared
COMMAND_LIMITS = Limits(WORKERS_HARD_MAX, pods=5_000, size=20_000_000, input_size=100 << 20)


class TooLarge(InputError):
    """The cluster would exceed its limits. `namespaces` has the number of pods in each."""

    def __init__(self, message: str, namespaces: dict[str, int]) -> None:
        super().__init__(message, namespaces)
        self.namespaces = namespaces

    def __str__(self) -> str:
        return self.args[0]


@dataclass(frozen=True, slots=True)
class Application:
    """The spec of a cluster with an application, and what the import did, in sentences.

    `origins` has file and line of each object by its key, such as "Deployment/shop/web".
    """

    spec: ClusterSpec
    kept: list[str]
    dropped: list[str]
    assumed: list[str]
    origins: dict[str, str]


def import_application(
    files: Sequence[File], size: Size, limits: Limits, namespaces: Sequence[str] = ()
) -> Application:
    """Read the files, and keep the objects of `namespaces`, or of all but the system's. `size` counts only
    if there are no Nodes. Raises InputError."""
    inventory = Inventory(read_objects(files, limits.input_size), namespaces)
    return _Importer(inventory, size, limits, bool(namespaces)).build()


def start_application(application: Application, cluster: Cluster, *observers: Observer) -> None:
    """Run a new cluster of the application's spec until its workloads are ready, or cannot become so.
    Raises InputError if the API server refuses an object."""
    refusals: dict[str, str] = {}

    def note_refusal(change: Change) -> None:
        fact = change.fact
        if isinstance(fact, RequestRefused) and fact.client == "workstation/installer":
            refusals[f"{fact.resource}/{fact.namespace}/{fact.name}".replace("//", "/")] = fact.message

    runner = Runner(cluster, note_refusal, *observers)
    runner.run_until(cluster.spec.arrival)
    while cluster.workstation_process("installer").waiting and cluster.now < START_TIMEOUT:
        runner.run_until(cluster.now + seconds(1))
    objects = ClusterView(cluster).by_reference()
    for document in cluster.spec.objects:
        reference = f"{BY_KIND[document['kind']].plural}/{key_of(document)}"
        if reference not in objects:
            origin = application.origins.get(identify(document), "A stand-in")
            raise InputError(f"{origin}: {refusals.get(reference, f'{reference} could not be created.')}")
    monitor = Monitor(cluster, list_workloads(objects), *observers)
    monitor.settle(monitor.are_whole, START_TIMEOUT)


def list_first_names(names: Sequence[str]) -> str:
    rest = len(names) - NAMES_SHOWN
    return ", ".join(names[:NAMES_SHOWN]) + (f" and {rest} more" if rest > 0 else "")


def count_kinds(counts: Counter[str]) -> str:
    return ", ".join(f"{count} × {kind}" for kind, count in counts.most_common())


class _Importer:
    """One import. `objects` has the cleaned objects by their keys."""

    def __init__(self, inventory: Inventory, size: Size, limits: Limits, is_partial: bool) -> None:
        self.inventory = inventory
        self.limits = limits
        self.objects: dict[str, Document] = {}
        self.assumed = [
            "Your programs do not run. Each container is a stand-in that starts at once, passes its probes "
            "and stops when it is asked to. With real programs, outages usually last longer."
        ]
        if count := sum(inventory.dropped.get(SYSTEM, Counter())[kind] for kind in RESTARTABLE):
            self.assumed.append(f"The workloads in kube-system are not tested; the input has {count}.")
        self.workloads = self._apply_autoscalers()
        self.machines = self._build_machines(size, is_partial)
        has_zones = any(ZONE in node["metadata"]["labels"] for node in self.machines.workers)
        self.volumes = self._select_volumes()
        self.storage = Storage(
            inventory.of_kind("StorageClass"),
            self.volumes,
            inventory.of_kind("PersistentVolumeClaim"),
            has_zones=has_zones,
        )

    def build(self) -> Application:
        inventory, machines = self.inventory, self.machines
        self._check_size("nodes", len(machines.workers), self.limits.nodes)
        self._check_size("pods", sum(self._count_pods().values()), self.limits.pods)
        for key, document in inventory.objects.items():
            if key in self.workloads:
                self._keep(document, self._clean_workload(self.workloads[key]))
            elif (fields := self._clean_other(document)) is not None:
                self._keep(document, fields)
        kept = self._describe_kept()
        self._add_stand_ins()
        self.assumed += [
            f"A volume of {f'the class {name[:63]!a}' if name else 'the default class'} is {reach}."
            for name, reach in self.storage.assumed.items()
        ]
        self._add_notes()
        objects = sorted(self.objects.values(), key=lambda document: ORDER.index(document["kind"]))
        nodes = [*machines.workers, *(machines.control_planes or [{"metadata": {"name": "cp-1"}}])]
        self._check_size(
            "kB of objects", len(orjson.dumps([objects, nodes])) // 1000, self.limits.size // 1000
        )
        zones = {node["metadata"]["labels"].get(ZONE) for node in machines.workers}
        data = {
            "app": "none",
            "control_planes": len(machines.control_planes) or 1,
            "workers": len(machines.workers),
            "zones": min(len(zones), ZONES_MAX),
            "objects": objects,
            "nodes": nodes,
            "placements": list(self._list_placements()),
            "service": self._choose_service(),
        }
        try:
            spec = parse_spec(data, self.limits.nodes)
        except SpecError as error:
            raise InputError(str(error)) from None
        dropped = [f"{count_kinds(counts)}. {reason}." for reason, counts in inventory.dropped.items()]
        return Application(spec, kept, dropped, self.assumed, inventory.origins)

    # Size

    def _count_pods(self) -> dict[str, int]:
        """Return the number of pods in each namespace."""
        counts: Counter[str] = Counter()
        for workload in self.workloads.values():
            is_daemon = workload["kind"] == "DaemonSet"
            replicas = len(self.machines.workers) if is_daemon else get(workload, "spec.replicas", 1)
            counts[workload["metadata"]["namespace"]] += max(replicas, 0)
        return dict(sorted(counts.items()))

    def _check_size(self, unit: str, amount: int, limit: int) -> None:
        if amount > limit:
            raise TooLarge(f"This needs {amount} {unit}, and the limit is {limit}.", self._count_pods())

    # Machines

    def _build_machines(self, size: Size, is_partial: bool) -> Machines:
        inventory = self.inventory
        used = Counter(pod["spec"]["nodeName"] for pods in inventory.pods.values() for pod in pods)
        nodes = inventory.of_kind("Node")
        workers = [node for node in nodes if not is_control_plane(node)]
        if not workers:
            specs = list(map(find_pod_spec, self.workloads.values()))
            names = [*used, *(spec["nodeName"] for spec in specs if "nodeName" in spec)]
            machines = invent_nodes(size, names, specs, inventory.of_kind("PersistentVolume"))
            zones = {node["metadata"]["labels"][ZONE] for node in machines.workers}
            self.assumed.append(
                f"The input has no worker Nodes, so the cluster has {counted(len(machines.workers), 'node')} "
                f"in {counted(len(zones), 'zone')}. Each node has {counted(size.cpu, 'CPU')}, "
                f"{size.memory} GiB and the labels that the pods require."
            )
        else:
            if is_partial and len(workers) > self.limits.nodes:
                workers = self._select_nodes(workers)
            machines = copy_nodes(workers, list(filter(is_control_plane, nodes)), inventory.other_pods)
            if inventory.other_pods:
                self.assumed.append(
                    "The nodes are smaller by the requests of the pods that are not imported."
                )
        if not machines.control_planes:
            self.assumed.append(
                "The control plane runs apart from the nodes, and outlasts the loss of a zone."
            )
            for node in machines.workers:
                node["metadata"]["labels"] |= WORKER_LABEL
        return machines

    def _select_nodes(self, workers: list[Document]) -> list[Document]:
        """Return the nodes with pods of the application, and as many others as the limit allows."""
        pods = self.inventory.pods
        used = {
            pod["spec"]["nodeName"] for key in pods if not key.startswith("DaemonSet/") for pod in pods[key]
        }
        ranked = sorted(workers, key=lambda node: node["metadata"]["name"] not in used)
        selected = ranked[: max(self.limits.nodes, len(used))]
        self.assumed.append(
            f"Only {len(selected)} of the {len(workers)} nodes fit here, so your cluster has more spare room."
        )
        return selected

    def _list_placements(self) -> Iterator[tuple[str, str]]:
        names = self.machines.names
        for key, pods in self.inventory.pods.items():
            workload = self.workloads[key]
            pods = [pod for pod in pods if pod["spec"]["nodeName"] in names]
            if workload["kind"] in ("StatefulSet", "Pod"):
                yield from ((names[pod["spec"]["nodeName"]], key_of(pod)) for pod in pods)
            elif workload["kind"] != "DaemonSet":
                suffix = get(workload, ("metadata", "labels", "pod-template-hash"), "")
                nodes = self._interleave([names[pod["spec"]["nodeName"]] for pod in pods])
                for node in nodes[: get(workload, "spec.replicas", 1)]:
                    yield node, key_of(workload).removesuffix(f"-{suffix}")

    def _interleave(self, nodes: list[str]) -> list[str]:
        """Order the nodes by alternating zones, because a spread constraint may refuse another order."""
        zones = {
            get(node, "metadata.name"): node["metadata"]["labels"].get(ZONE) for node in self.machines.workers
        }
        by_zone: dict[str | None, list[str]] = {}
        for _turn, node in sorted((nodes[:index].count(node), node) for index, node in enumerate(nodes)):
            by_zone.setdefault(zones.get(node), []).append(node)
        return list(filter(None, chain.from_iterable(zip_longest(*by_zone.values()))))

    # Objects

    def _apply_autoscalers(self) -> dict[str, Document]:
        """Return the workloads. Those with an autoscaler have its minimum of replicas."""
        workloads, names = dict(self.inventory.workloads), []
        for autoscaler in (
            *self.inventory.scaled_objects,
            *self.inventory.of_kind("HorizontalPodAutoscaler"),
        ):
            kind, name = (get(autoscaler, ("spec", "scaleTargetRef", field)) for field in ("kind", "name"))
            key = f"{kind or 'Deployment'}/{get(autoscaler, 'metadata.namespace', 'default')}/{name}"
            replicas = get(autoscaler, "spec.minReplicas") or get(autoscaler, "spec.minReplicaCount") or 1
            if key in workloads and isinstance(replicas, int):
                workloads[key] = merged(workloads[key], {"spec": {"replicas": replicas}})
                names.append(f"{name} ({replicas})")
        if names:
            self.assumed.append(f"Autoscaled workloads stay at their minimum: {list_first_names(names)}.")
        return workloads

    def _select_volumes(self) -> list[Document]:
        """Return the PersistentVolumes that are free, or belong to a claim of the application."""
        volumes = []
        for volume in self.inventory.of_kind("PersistentVolume"):
            claim = get(volume, "spec.claimRef", {})
            key = f"PersistentVolumeClaim/{claim.get('namespace')}/{claim.get('name')}"
            if "uid" not in claim or key in self.inventory.objects:
                volumes.append(volume)
            else:
                self.inventory.drop(volume, "Their claims are not imported")
        return volumes

    def _keep(self, document: Document, fields: Document) -> None:
        metadata = cleaning.clean_metadata(document["metadata"])
        header = {"apiVersion": BY_KIND[document["kind"]].api_version, "kind": document["kind"]}
        if document["kind"] == "Namespace":  # Pod Security would judge the stand-ins
            metadata = cleaning.pick(metadata, "name") | {"labels": _without_pod_security(metadata)}
        self.objects[identify(document)] = header | {"metadata": metadata} | fields

    def _clean_workload(self, workload: Document) -> Document:
        pod_spec = self._clean_pod_spec(workload)
        if workload["kind"] == "Pod":
            return {"spec": pod_spec}
        spec = workload["spec"]
        metadata = cleaning.clean_metadata(get(spec, "template.metadata", {}))
        template = {"metadata": cleaning.pick(metadata, "labels", "annotations"), "spec": pod_spec}
        claims = [
            {
                "metadata": cleaning.pick(claim.get("metadata", {}), "name"),
                "spec": self._clean_claim(claim, spec.get("replicas", 1)),
            }
            for claim in spec.get("volumeClaimTemplates", ())
        ]
        spec = merged(spec, {"paused": None, "volumeClaimTemplates": claims or None})
        return {"spec": spec | {"template": template}}

    def _clean_pod_spec(self, workload: Document) -> Document:
        original = self._replace_disks(workload, self._add_sidecars(workload))
        spec = cleaning.clean_pod_spec(original)
        if original.get("schedulerName", "default-scheduler") != "default-scheduler":
            self.assumed.append(f"The default scheduler places {key_of(workload)}, instead of its own.")
        # A kubelet rejects a pod that does not fit, and its controller would create new ones without end.
        if (node := spec.pop("nodeName", None)) and workload["kind"] != "Pod":
            spec["nodeSelector"] = spec.get("nodeSelector", {}) | {HOSTNAME: node[:63].rstrip("-.")}
        tolerations = spec.get("tolerations", ())
        if not self.machines.control_planes and is_tolerated(tolerations, taint_of(CONTROL_PLANE_TAINT)):
            spec["nodeSelector"] = spec.get("nodeSelector", {}) | WORKER_LABEL
        for volume in spec.get("volumes", ()):
            if claim := get(volume, "ephemeral.volumeClaimTemplate"):
                volume["ephemeral"] = {"volumeClaimTemplate": {"spec": self._clean_claim(claim)}}
        return spec

    def _add_sidecars(self, workload: Document) -> Document:
        """Return the pod spec with the containers that a webhook has added to the running pods."""
        spec = find_pod_spec(workload)
        for pod in self.inventory.pods.get(identify(workload), [])[:1]:
            for field in ("containers", "initContainers"):
                names = [container.get("name") for container in spec.get(field, ())]
                sidecars = [
                    cleaning.pick(container, "name", "image", "resources", "restartPolicy")
                    for container in pod["spec"].get(field, ())
                    if container.get("name") not in names
                ]
                spec = spec | ({field: [*spec.get(field, ()), *sidecars]} if sidecars else {})
        return spec

    def _replace_disks(self, workload: Document, spec: Document) -> Document:
        """Return the pod spec with a claim for each disk that it names directly."""
        volumes = []
        for volume in spec.get("volumes", ()):
            claim = {
                "persistentVolumeClaim": {"claimName": f"{workload['metadata']['name']}-{volume.get('name')}"}
            }
            volumes.append(cleaning.pick(volume, "name") | claim if cleaning.pick(volume, *DISKS) else volume)
        if workload["kind"] != "DaemonSet" and any("hostPath" in volume for volume in volumes):
            self.assumed.append(
                f"{key_of(workload)} does not miss the files of its hostPath on another node."
            )
        return spec | ({"volumes": volumes} if volumes else {})

    def _clean_claim(self, claim: Document, count: int = 1) -> Document:
        return self.storage.clean_claim(claim.get("spec", {}), count)

    def _clean_other(self, document: Document) -> Document | None:
        """Return the fields of an object that is no workload, or None if it is not created."""
        spec = document.get("spec", {})
        match document["kind"]:
            case "Namespace" | "ServiceAccount":
                return {}
            case "ConfigMap" | "Secret":
                return cleaning.pick(document, "data", "stringData")
            case "PriorityClass":
                return cleaning.pick(document, "value", "globalDefault", "preemptionPolicy")
            case "PodDisruptionBudget" | "LimitRange" | "ResourceQuota":
                return {"spec": spec}
            case "Service":
                return {"spec": cleaning.clean_service(spec)}
            case "PersistentVolumeClaim":
                return {"spec": self._clean_claim(document)}
            case "PersistentVolume" if document["metadata"]["name"] in self.storage.volumes:
                return {"spec": clean_volume(document["metadata"]["name"], spec)}
            case "Ingress":
                self.inventory.drop(document, NO_EFFECT)
        return None

    def _add_stand_ins(self) -> None:
        """Add the objects and keys that the workloads need, and that the input lacks."""
        added: list[str] = []

        def ensure(kind: str, namespace: str | None, name: str, fields: Document) -> str:
            document = {"kind": kind, "metadata": merged({"name": name}, {"namespace": namespace})}
            if identify(document) not in self.objects:
                self._keep(document, fields)
                added.append(f"{kind} {name}")
            return identify(document)

        for key in self.workloads:
            workload = self.objects[key]
            spec, namespace = find_pod_spec(workload), workload["metadata"]["namespace"]
            for kind, name, keys in cleaning.list_references(spec):
                if name != "kube-root-ca.crt":
                    reference = ensure(kind, namespace, name, {})
                    self.objects[reference] = merged(self.objects[reference], cleaning.make_data(kind, keys))
            if spec.get("serviceAccountName", "") not in ("", "default"):
                ensure("ServiceAccount", namespace, spec["serviceAccountName"], {})
            if not (spec.get("priorityClassName") or "system-").startswith("system-"):
                ensure("PriorityClass", None, spec["priorityClassName"], {"value": 0})
            templates = [
                get(claim, "metadata.name") for claim in get(workload, "spec.volumeClaimTemplates", ())
            ]
            for volume in spec.get("volumes", ()):
                name = get(volume, "persistentVolumeClaim.claimName")
                key = f"PersistentVolumeClaim/{namespace}/{name}"
                if name and key not in self.objects and volume.get("name") not in templates:
                    is_shared = workload["kind"] == "DaemonSet" or get(workload, "spec.replicas", 1) > 1
                    modes = ["ReadWriteMany" if is_shared else "ReadWriteOnce"]
                    claim = {"spec": {"accessModes": modes, "resources": {"requests": {"storage": "1Gi"}}}}
                    ensure("PersistentVolumeClaim", namespace, name, {"spec": self._clean_claim(claim)})
        if added:
            self.assumed.append(f"Stand-ins replace what the input lacks: {list_first_names(added)}.")
        namespaces = {get(document, "metadata.namespace"): None for document in self.objects.values()}
        for namespace in namespaces:
            if namespace not in (None, "default", *SYSTEM_NAMESPACES):
                ensure("Namespace", None, namespace, {})
        self.objects[identify(ZONAL_STORAGE)] = ZONAL_STORAGE

    def _add_notes(self) -> None:
        """Store the assumptions and the untested workloads in a ConfigMap, where the report reads them."""
        namespace, name = NOTES.split("/")[1:]
        untested = "\n".join(f"{key} {reason}" for key, reason in self.inventory.untested.items())
        document = {"kind": "ConfigMap", "metadata": {"name": name, "namespace": namespace}}
        self._keep(document, {"data": {"assumed": "\n".join(self.assumed), "untested": untested}})

    def _describe_kept(self) -> list[str]:
        counts = Counter(document["kind"] for document in self.objects.values())
        sentences = [f"{count_kinds(counts)}."] if counts else []
        renamed = [f"{name} as {machine}" for name, machine in self.machines.names.items() if name != machine]
        if self.inventory.of_kind("Node"):
            sentences.append("The nodes, with their zones, labels, taints and sizes.")
        if renamed:
            sentences.append(f"The machines have new names: {list_first_names(renamed)}.")
        if self.inventory.pods:
            sentences.append("Each pod starts on the node where it ran, if it still fits there.")
        return sentences

    def _choose_service(self) -> str:
        """Return the Service that visitors most likely come to, or ""."""
        services = [document for document in self.objects.values() if document["kind"] == "Service"]
        ingresses = orjson.dumps([ingress.get("spec") for ingress in self.inventory.of_kind("Ingress")])
        candidates = [
            service
            for workload in self.workloads.values()
            for service in find_services(workload, services)
            if has_cluster_ip(service)
        ]

        def rank(service: Document) -> tuple[bool, ...]:
            name, type_ = service["metadata"]["name"], service["spec"].get("type")
            is_routed = orjson.dumps(name) in ingresses
            return type_ == "LoadBalancer", is_routed, bool(FRONT_WORDS.search(name)), type_ == "NodePort"

        return key_of(max(candidates, key=rank)) if candidates else ""


def _without_pod_security(metadata: Document) -> dict[str, str]:
    return {key: value for key, value in metadata.get("labels", {}).items() if "pod-security" not in key}
