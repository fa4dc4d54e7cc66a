"""The state in which kubeadm leaves a cluster: the files and images of its machines, and its first objects.

A cluster starts from this state, so that nobody has to wait for an installation. All clusters share it.
"""

from functools import lru_cache

from .api.document import Document, merged
from .api.x509 import CERTIFICATE
from .apiserver.first_objects import make_entry, make_shared_entry
from .client.dialing import FIRST_MACHINE
from .cni.configuration import CNI_FILE, cni_configuration
from .etcd.data_directory import prepared_directory
from .etcd.messages import KeyValue
from .installation import addons, kubeadm_objects
from .installation.configuration import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT, ClusterConfiguration
from .installation.manifests import ETCD_DATA, manifests
from .installation.node_files import KUBELET_CONFIG, Tree, kubelet_files, package_files, system_files
from .installation.packages import BARE_FILES, repository_files
from .installation.pki import prepared_files, server_url
from .kernel.clock import Instant
from .kernel.cost import unmetered
from .kernel.machine import Machine
from .kubelet.node_status import node_document, readiness
from .prepared_pods import daemon_pods, dns_pods, mirror_pods
from .runtime.image_store import FILE as IMAGES
from .runtime.images import image_named

CONTROL_PLANE_IMAGES = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "coredns")


def addon_objects(config: ClusterConfiguration) -> list[Document]:
    endpoint = server_url(config, FIRST_MACHINE).removeprefix("https://")
    return [
        *addons.coredns(config),
        *addons.kube_proxy(config._replace(endpoint=endpoint)),
        *addons.network_plugin(),
        *kubeadm_objects.kubeadm_config(config),
        *kubeadm_objects.kubelet_config(kubelet_files()[KUBELET_CONFIG] or ""),
        *kubeadm_objects.cluster_info(endpoint, CERTIFICATE),
        *kubeadm_objects.bootstrap_rights(),
        kubeadm_objects.admin_binding(),
    ]


SHARED = tuple(map(make_shared_entry, addon_objects(ClusterConfiguration())))


def prepare_bare_machine(machine: Machine) -> None:
    """Fill the disk of a machine that has only a container runtime."""
    machine.install(system_files(machine.name) | BARE_FILES)


def prepare_machine(
    machine: Machine, config: ClusterConfiguration, members: tuple[str, ...], made: Instant = 0
) -> None:
    """Fill the disk of a new machine. `members`: the machines of the control plane. `made`: when their
    certificates were made."""
    machine.install(
        {
            **machine_files(machine.name, config, members),
            **prepared_files(config, machine.name, members, made),
        }
    )
    programs = ("pause", "kube-proxy", *(CONTROL_PLANE_IMAGES if machine.name in members else ()))
    images = (*map(config.image, programs), addons.NETWORK_PLUGIN_IMAGE)
    machine.disk.file(IMAGES).replace([(image, image_named(image).size) for image in images])


@lru_cache(maxsize=256)
def machine_files(name: str, config: ClusterConfiguration, members: tuple[str, ...]) -> Tree:
    files = system_files(name) | kubelet_files() | {CNI_FILE: cni_configuration(name)}
    files |= repository_files(config.version.rpartition(".")[0])
    for package in ("kubelet", "kubeadm", "kubectl"):
        files |= package_files(package, config.version)
    if name in members:
        files |= {**manifests(config, name, members), **prepared_directory(name, ETCD_DATA)}
    return files


@lru_cache(maxsize=64)
@unmetered()
def prepared_objects(
    config: ClusterConfiguration, zones: tuple[tuple[str, str], ...], workers: tuple[str, ...]
) -> tuple[KeyValue, ...]:
    """Return the entries in etcd. `zones`: the machines of the control plane, each with its zone."""
    documents = addon_objects(config)
    members = tuple(name for name, _ in zones)
    for document in list(documents):
        if document["kind"] == "Deployment":
            documents += dns_pods(document, members)
        elif document["kind"] == "DaemonSet":
            documents += daemon_pods(document, (*members, *workers))
    marks = {"metadata": {"labels": CONTROL_PLANE_LABELS}, "spec": {"taints": [CONTROL_PLANE_TAINT]}}
    for name, zone in zones:
        node = merged(node_document(name, zone, readiness(0, 0), 0, config.version), marks)
        documents += [node, *mirror_pods(node, manifests(config, name, members))]
    return tuple(
        SHARED[SHARED.index(entry)] if entry in SHARED else entry for entry in map(make_entry, documents)
    )
