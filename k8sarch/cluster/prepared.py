"""The state in which kubeadm leaves a cluster: the files and images of its machines, and its first objects.

A cluster starts from this state, so that nobody has to wait for an installation. All clusters share it.
"""

from functools import lru_cache

from .api.document import Document, merged
from .api.resources import BY_KIND
from .api.resources.priorityclass import SYSTEM_CLASSES
from .apiserver.admission.default_tolerations import DEFAULTS
from .apiserver.admission.service_account import with_token
from .apiserver.first_objects import shared, stored
from .apiserver.names import generated_name
from .apiserver.storage import decoded
from .cni.configuration import CNI_FILE, cni_configuration
from .controllers.deployment import DESIRED, HASH_LABEL, MAX, REVISION, template_hash
from .controllers.ownership import owner_reference
from .etcd.messages import KeyValue
from .installation import addons
from .installation.configuration import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT, ClusterConfiguration
from .installation.manifests import ETCD_DATA, manifests
from .installation.node_files import Tree, kubelet_files, package_files, system_files
from .kernel.cost import unmetered
from .kernel.machine import Machine
from .kernel.rng import Rng
from .kubelet.node_status import node_document, readiness
from .runtime.image_store import FILE as IMAGES
from .runtime.images import image_named

CONTROL_PLANE_IMAGES = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "coredns")


def addon_objects(config: ClusterConfiguration) -> list[Document]:
    return [*addons.coredns(config), *addons.kube_proxy(config), *addons.network_plugin()]


SHARED = tuple(map(shared, addon_objects(ClusterConfiguration())))


def prepare_machine(machine: Machine, config: ClusterConfiguration, members: tuple[str, ...]) -> None:
    """Fill the disk of a new machine. `members`: the machines of the control plane."""
    machine.install(machine_files(machine.name, config, members))
    programs = ("pause", "kube-proxy", *(CONTROL_PLANE_IMAGES if machine.name in members else ()))
    images = (*map(config.image, programs), addons.NETWORK_PLUGIN_IMAGE)
    machine.disk.file(IMAGES).replace([(image, image_named(image).size) for image in images])


@lru_cache(maxsize=256)
def machine_files(name: str, config: ClusterConfiguration, members: tuple[str, ...]) -> Tree:
    files = system_files(name) | kubelet_files() | {CNI_FILE: cni_configuration(name)}
    for package in ("kubelet", "kubeadm", "kubectl"):
        files |= package_files(package, config.version)
    if name in members:
        files |= {**manifests(config, name, members), ETCD_DATA: None}
    return files


@lru_cache(maxsize=64)
@unmetered()
def prepared_objects(
    config: ClusterConfiguration, zones: tuple[tuple[str, str], ...]
) -> tuple[KeyValue, ...]:
    """Return the entries in etcd. `zones`: the machines of the control plane, each with its zone."""
    documents = addon_objects(config)
    deployment = next(each for each in documents if each["kind"] == "Deployment")
    documents += dns_pods(decoded(stored(deployment)), [name for name, _ in zones])
    marks = {"metadata": {"labels": CONTROL_PLANE_LABELS}, "spec": {"taints": [CONTROL_PLANE_TAINT]}}
    documents += [merged(node_document(name, zone, readiness(0, 0), 0), marks) for name, zone in zones]
    return tuple(
        SHARED[SHARED.index(entry)] if entry in SHARED else entry for entry in map(stored, documents)
    )


def dns_pods(deployment: Document, nodes: list[str]) -> list[Document]:
    """Return the ReplicaSet and the pods of CoreDNS. They are on the control plane, because they were
    scheduled before a worker had joined."""
    template = deployment["spec"]["template"]
    suffix, rng = template_hash(template, 0), Rng(0, "coredns")
    name, labels = f"coredns-{suffix}", {**template["metadata"]["labels"], HASH_LABEL: suffix}
    template = merged(template, {"metadata": {"labels": labels}})
    spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": template}
    replica_set = owned_by(deployment, addons.system_object("ReplicaSet", name, labels, spec=spec))
    replica_set["metadata"]["annotations"] = {REVISION: "1", DESIRED: "2", MAX: "3"}
    found, admitted = [replica_set], with_token(template["spec"], rng)
    for node in (nodes * 2)[:2]:
        spec = {
            **admitted,
            "nodeName": node,
            "priority": SYSTEM_CLASSES[admitted["priorityClassName"]],
            "preemptionPolicy": "PreemptLowerPriority",
            "tolerations": [*admitted["tolerations"], *DEFAULTS],
        }
        pod = addons.system_object("Pod", generated_name(f"{name}-", rng), labels, spec=spec)
        pod["metadata"]["generateName"] = f"{name}-"
        found.append(owned_by(decoded(stored(replica_set)), pod))
    return found


def owned_by(owner: Document, document: Document) -> Document:
    reference = owner_reference(BY_KIND[owner["kind"]](owner))
    return merged(document, {"metadata": {"ownerReferences": [reference]}})
