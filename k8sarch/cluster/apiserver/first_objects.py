"""The objects of every new cluster. etcd contains them before the first API server starts; upstream, the
components create them in the first second. restoration.py restores those that belong to the API server.

All clusters share these documents.
"""

from dataclasses import replace
from functools import cache

from ..api.document import Document, merged
from ..api.resources import BY_KIND
from ..api.resources.endpointslice import SERVICE_NAME
from ..api.resources.priorityclass import SYSTEM_CLASSES
from ..api.resources.service import API_ADDRESS, API_PORT, api_server_address
from ..api.resources.serviceaccount import root_certificate, service_account
from ..api.resources.storageclass import WAIT
from ..api.times import timestamp
from ..api.volumes import IS_DEFAULT, LOCAL_PATH, NETWORK_DISK
from ..api.x509 import CERTIFICATE
from ..etcd.messages import KeyValue
from ..kernel.rng import Rng
from .authentication import APISERVER
from .bootstrap_policy import CONTROLLER_ACCOUNTS, SYSTEM, policy_objects
from .etcd_reflector import SYSTEM_NAMESPACES
from .flow_control.configuration import default_objects
from .shared_objects import FIRST_REVISION, share
from .storage import decode, encode, etcd_key

DEFAULT_STORAGE = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "standard", "annotations": {IS_DEFAULT: "true"}},
    "provisioner": LOCAL_PATH,
    "volumeBindingMode": WAIT,
}
NETWORK_STORAGE = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "network-disk"},
    "provisioner": NETWORK_DISK,
    "allowVolumeExpansion": True,
    "volumeBindingMode": WAIT,
}
API_SERVICE = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {
        "name": "kubernetes",
        "namespace": "default",
        "labels": {"component": "apiserver", "provider": "kubernetes"},
    },
    "spec": {
        "clusterIP": API_ADDRESS,
        "clusterIPs": [API_ADDRESS],
        "ports": [{"name": "https", "port": 443, "targetPort": API_PORT}],
    },
}
PRIORITY_DESCRIPTIONS = {
    "system-cluster-critical": "run in the cluster, but can be moved to another node if necessary.",
    "system-node-critical": "not be moved from their current node.",
}


def priority_class(name: str, value: int) -> Document:
    """A built-in priority class."""
    return {
        "apiVersion": "scheduling.k8s.io/v1",
        "kind": "PriorityClass",
        "metadata": {"name": name},
        "value": value,
        "description": f"Used for system critical pods that must {PRIORITY_DESCRIPTIONS[name]}",
    }


def api_slice(control_planes: int) -> Document:
    """The EndpointSlice of the Service `kubernetes`."""
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"name": "kubernetes", "namespace": "default", "labels": {SERVICE_NAME: "kubernetes"}},
        "addressType": "IPv4",
        "endpoints": [
            {"addresses": [api_server_address(number)], "conditions": {"ready": True}}
            for number in range(1, control_planes + 1)
        ],
        "ports": [{"name": "https", "port": API_PORT, "protocol": "TCP"}],
    }


def api_endpoints(control_planes: int) -> Document:
    """The Endpoints of the Service `kubernetes`."""
    labels = {"endpointslice.kubernetes.io/skip-mirror": "true"}
    addresses = [{"ip": api_server_address(number)} for number in range(1, control_planes + 1)]
    return {
        "apiVersion": "v1",
        "kind": "Endpoints",
        "metadata": {"name": "kubernetes", "namespace": "default", "labels": labels},
        "subsets": [{"addresses": addresses, "ports": [{"name": "https", "port": API_PORT}]}],
    }


def config_map(name: str, data: dict[str, str]) -> Document:
    metadata = {"name": name, "namespace": SYSTEM}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}


def namespace_objects(namespace: str) -> list[Document]:
    return [service_account(namespace), root_certificate(namespace)]


@cache
def first_objects(namespaces: tuple[str, ...], control_planes: int = 1) -> tuple[KeyValue, ...]:
    """The entries in etcd. `namespaces`: those that exist from the start, besides the system's."""
    documents = [API_SERVICE, api_slice(control_planes), api_endpoints(control_planes)]
    documents += [document for namespace in namespaces for document in namespace_objects(namespace)]
    return (*POLICY, *SYSTEM_OBJECTS, *map(make_entry, documents))


def make_entry(document: Document) -> KeyValue:
    """The entry in etcd for an object."""
    kind, metadata = BY_KIND[document["kind"]], document["metadata"]
    key = etcd_key(kind, metadata.get("namespace"), metadata["name"])
    full_metadata = {**metadata, "uid": Rng(0, key).uuid(), "creationTimestamp": timestamp(0)}
    document = {**document, "metadata": full_metadata}
    if "selector" in document.get("spec", ()) or kind.kind == "Pod":  # these get a status from a controller
        full_metadata |= {"generation": 1} if kind.counts_generation else {}
        document = merged(kind.prepare_for_create(document), {"status": document.get("status", {})})
    value = encode(kind.defaulted(document), APISERVER)
    return KeyValue(key, value, FIRST_REVISION, FIRST_REVISION, 1)


def make_shared_entry(document: Document) -> KeyValue:
    """The entry in etcd for an object that is the same in all clusters."""
    entry = make_entry(document)
    return replace(entry, value=share(entry.key, entry.value, decode(entry)))


POLICY = tuple(map(make_shared_entry, policy_objects()))
SYSTEM_OBJECTS = tuple(
    make_shared_entry(document)
    for document in (
        *(priority_class(name, value) for name, value in SYSTEM_CLASSES.items()),
        *default_objects(),
        DEFAULT_STORAGE,
        NETWORK_STORAGE,
        config_map("extension-apiserver-authentication", {"client-ca-file": CERTIFICATE}),
        config_map("kube-apiserver-legacy-service-account-token-tracking", {"since": timestamp(0)[:10]}),
        *(service_account(SYSTEM, name) for name in CONTROLLER_ACCOUNTS),
        *(item for namespace in SYSTEM_NAMESPACES for item in namespace_objects(namespace)),
    )
)
