"""The workloads of a cluster: what keeps pods running, with the objects that belong to it."""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass

from k8sarch.cluster.api.document import Document, get, key_of
from k8sarch.cluster.api.selectors import document_selects, has_labels
from k8sarch.cluster.api.volumes import claim_names

RESTARTABLE = ("Deployment", "StatefulSet", "DaemonSet")
CONTROLLERS = (*RESTARTABLE, "ReplicaSet", "ReplicationController")
BATCH = ("CronJob", "Job")
NOT_LASTING = "It runs to completion, and the report judges only what keeps running."
SYSTEM_NAMESPACES = ("kube-system", "kube-public", "kube-node-lease")
SHARED_MODES = ("ReadWriteMany", "ReadOnlyMany")
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"

Objects = Mapping[str, Document]
"""Stored objects by their reference, such as "pods/shop/web-1"."""


@dataclass(frozen=True, slots=True)
class Workload:
    """A controller of pods, or a pod without one, as it was when the report began.

    `key`: such as "Deployment/shop/web". `nodes`: the machine of each pod. `services`: the keys of the
    Services that lead to it. `budgets` and `claims`: its PodDisruptionBudgets, and the claims of its pods.
    `entrance`: one of its Services to which visitors can be sent, or "".
    `unplaced`: how many of its replicas find no node even without a failure.
    """

    key: str
    document: Document
    replicas: int
    nodes: tuple[str, ...]
    services: tuple[str, ...]
    budgets: tuple[Document, ...]
    claims: tuple[Document, ...]
    entrance: str
    unplaced: int = 0

    @property
    def kind(self) -> str:
        return self.document["kind"]

    @property
    def namespace(self) -> str:
        return self.document["metadata"]["namespace"]

    @property
    def name(self) -> str:
        return self.document["metadata"]["name"]

    @property
    def argument(self) -> str:
        """How kubectl names it: "deployment/web -n shop"."""
        return f"{self.kind.lower()}/{self.name} -n {self.namespace}"

    @property
    def has_exclusive_claim(self) -> bool:
        """Whether it has a volume that only one node can use at a time."""
        return any({*SHARED_MODES}.isdisjoint(claim["spec"]["accessModes"]) for claim in self.claims)

    @property
    def pod_spec(self) -> Document:
        return find_pod_spec(self.document)


def is_zone_label(key: str) -> bool:
    """Whether a label of nodes names their zone. Old releases and storage drivers have their own."""
    return key.rpartition("/")[2] == "zone"


def identify(document: Document) -> str:
    """Return the kind and the key of an object: "Deployment/shop/web"."""
    return f"{document['kind']}/{key_of(document)}"


def find_pod_spec(workload: Document) -> Document:
    return get(workload, "spec.template.spec") or workload.get("spec", {})


def find_pod_labels(workload: Document) -> dict[str, str]:
    return get(
        workload, "metadata.labels" if workload["kind"] == "Pod" else "spec.template.metadata.labels", {}
    )


def find_controller(document: Document) -> str:
    """Return the kind and the key of the object that controls this one, or ""."""
    for owner in get(document, "metadata.ownerReferences", ()):
        if owner.get("controller"):
            return f"{owner['kind']}/{document['metadata']['namespace']}/{owner['name']}"
    return ""


def find_workload_key(pod: Document, known_keys: Container[str]) -> str:
    """Return the key of the Deployment of a pod if that is known, else that of its controller, or its own."""
    owner = find_controller(pod)
    suffix = get(pod, ("metadata", "labels", "pod-template-hash"), "")
    deployment = owner.replace("ReplicaSet/", "Deployment/").removesuffix(f"-{suffix}")
    if suffix and deployment in known_keys:
        return deployment
    return owner or f"Pod/{key_of(pod)}"


def find_services(workload: Document, services: Iterable[Document]) -> list[Document]:
    """Return those of the Services that select the pods of a workload."""
    return [
        service
        for service in services
        if service["metadata"]["namespace"] == workload["metadata"]["namespace"]
        and (selector := get(service, "spec.selector"))
        and has_labels(find_pod_labels(workload), selector)
    ]


def has_cluster_ip(service: Document) -> bool:
    return bool(service["spec"].get("ports")) and service["spec"].get("clusterIP") != "None"


def list_spreading_rules(pod_spec: Document) -> list[Document]:
    """Return the spread constraints of a pod and the terms of its anti-affinity."""
    anti_affinity = get(pod_spec, "affinity.podAntiAffinity", {})
    rules = [
        *pod_spec.get("topologySpreadConstraints", ()),
        *anti_affinity.get(REQUIRED, ()),
        *(entry.get("podAffinityTerm", {}) for entry in anti_affinity.get(PREFERRED, ())),
    ]
    return [rule for rule in rules if rule.get("topologyKey")]


def select_kind(objects: Objects, *kinds: str) -> list[Document]:
    """Return the objects of these kinds that are outside the system's namespaces, in the order of keys."""
    documents = (document for document in objects.values() if document.get("kind") in kinds)
    return sorted(
        (document for document in documents if get(document, "metadata.namespace") not in SYSTEM_NAMESPACES),
        key=key_of,
    )


def list_workloads(objects: Objects) -> list[Workload]:
    """Return the workloads that are meant to keep running."""
    documents = {
        identify(document): document
        for document in select_kind(objects, *CONTROLLERS, "Pod")
        if document["kind"] not in ("ReplicaSet", "Pod") or not find_controller(document)
    }
    pods: dict[str, list[Document]] = {}
    for pod in select_kind(objects, "Pod"):
        pods.setdefault(find_workload_key(pod, documents), []).append(pod)
    services, budgets = select_kind(objects, "Service"), select_kind(objects, "PodDisruptionBudget")
    workloads = []
    for key, document in documents.items():
        namespace, own_pods = document["metadata"]["namespace"], pods.get(key, [])
        references = {
            f"persistentvolumeclaims/{namespace}/{name}" for pod in own_pods for name in claim_names(pod)
        }
        own_services = find_services(document, services)
        is_daemon = document["kind"] == "DaemonSet"
        workloads.append(
            Workload(
                key,
                document,
                replicas=get(document, "status.desiredNumberScheduled" if is_daemon else "spec.replicas", 1),
                nodes=tuple(filter(None, (pod["spec"].get("nodeName") for pod in own_pods))),
                services=tuple(map(key_of, own_services)),
                entrance=next((key_of(service) for service in own_services if has_cluster_ip(service)), ""),
                budgets=tuple(
                    budget
                    for budget in budgets
                    if budget["metadata"]["namespace"] == namespace
                    and document_selects(get(budget, "spec.selector"), find_pod_labels(document))
                ),
                claims=tuple(objects[reference] for reference in sorted(references & objects.keys())),
            )
        )
    return workloads
