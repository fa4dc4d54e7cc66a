"""The objects that kubeadm keeps in a cluster: its configuration, and the rights of nodes that join.

Source: `kubeadm init --dry-run` of v1.34.3.
"""

from base64 import b64encode

from ..api.document import Document, merged
from .addons import system_object
from .configuration import PKI, SYSTEM, ClusterConfiguration, dump_yaml
from .manifests import ETCD_DATA

API_VERSION = "kubeadm.k8s.io/v1beta4"
RBAC = "rbac.authorization.k8s.io"
PUBLIC = "kube-public"
TOKEN_GROUP, NODES = "system:bootstrappers:kubeadm:default-node-token", "system:nodes"
APPROVAL = "system:certificates.k8s.io:certificatesigningrequests"
SECTIONS = {  # program → its place in a ClusterConfiguration
    "kube-apiserver": ("apiServer",),
    "kube-controller-manager": ("controllerManager",),
    "kube-scheduler": ("scheduler",),
    "etcd": ("etcd", "local"),
}


def binding(kind: str, name: str, role: str, *names: str) -> Document:
    """Return the binding of a Role or ClusterRole to groups, or to the anonymous user."""
    subjects = [
        {"apiGroup": RBAC, "kind": "User" if each == "system:anonymous" else "Group", "name": each}
        for each in names
    ]
    reference = {"apiGroup": RBAC, "kind": kind, "name": role}
    return system_object(f"{kind}Binding", name, roleRef=reference, subjects=subjects)


def readable(document: Document, role: str, *readers: str, namespace: str = SYSTEM) -> list[Document]:
    """Return a ConfigMap or a Secret, with the Role and the RoleBinding that let `readers` get it."""
    resources, names = [f"{document['kind'].lower()}s"], [document["metadata"]["name"]]
    rule = {"apiGroups": [""], "resourceNames": names, "resources": resources, "verbs": ["get"]}
    found = document, system_object("Role", role, rules=[rule]), binding("Role", role, role, *readers)
    return [merged(each, {"metadata": {"namespace": namespace}}) for each in found]


def configuration_document(config: ClusterConfiguration) -> Document:
    pods = {"podSubnet": config.pod_subnet} if config.pod_subnet else {}
    document: Document = {
        "apiVersion": API_VERSION,
        "kind": "ClusterConfiguration",
        **{name: {} for name in ("apiServer", "controllerManager", "dns", "proxy", "scheduler")},
        **({"controlPlaneEndpoint": config.endpoint} if config.endpoint else {}),
        "caCertificateValidityPeriod": "87600h0m0s",
        "certificateValidityPeriod": "8760h0m0s",
        "certificatesDir": PKI,
        "clusterName": "kubernetes",
        "encryptionAlgorithm": "RSA-2048",
        "etcd": {"local": {"dataDir": ETCD_DATA}},
        "imageRepository": "registry.k8s.io",
        "kubernetesVersion": config.version,
        "networking": {"dnsDomain": "cluster.local", **pods, "serviceSubnet": config.service_subnet},
    }
    if config.extra_names:
        document["apiServer"]["certSANs"] = list(config.extra_names)
    for program, name, value in config.extra_args:
        section = document
        for key in SECTIONS[program]:
            section = section[key]
        section.setdefault("extraArgs", []).append({"name": name, "value": value})
    return document


def kubeadm_config(config: ClusterConfiguration) -> list[Document]:
    document = configuration_document(config)
    stored = system_object("ConfigMap", "kubeadm-config", data={"ClusterConfiguration": dump_yaml(document)})
    return readable(stored, "kubeadm:nodes-kubeadm-config", TOKEN_GROUP, NODES)


def kubelet_config(text: str) -> list[Document]:
    stored = system_object("ConfigMap", "kubelet-config", data={"kubelet": text})
    return readable(stored, "kubeadm:kubelet-config", NODES, TOKEN_GROUP)


def cluster_info(endpoint: str, authority: str) -> list[Document]:
    """Return what a machine reads before it trusts the cluster. `authority`: the content of ca.crt."""
    data = b64encode(authority.encode()).decode()
    cluster = {"certificate-authority-data": data, "server": f"https://{endpoint}"}
    kubeconfig = {"apiVersion": "v1", "kind": "Config", "clusters": [{"cluster": cluster, "name": ""}]}
    stored = system_object("ConfigMap", "cluster-info", data={"kubeconfig": dump_yaml(kubeconfig)})
    return readable(stored, "kubeadm:bootstrap-signer-clusterinfo", "system:anonymous", namespace=PUBLIC)


def admin_binding() -> Document:
    """Return the binding that gives admin.conf its rights."""
    return binding("ClusterRole", "kubeadm:cluster-admins", "cluster-admin", "kubeadm:cluster-admins")


def bootstrap_rights() -> list[Document]:
    """Return what lets a kubelet exchange a bootstrap token for a certificate, and renew that."""
    bindings = (
        ("get-nodes", "kubeadm:get-nodes", TOKEN_GROUP),
        ("kubelet-bootstrap", "system:node-bootstrapper", TOKEN_GROUP),
        ("node-autoapprove-bootstrap", f"{APPROVAL}:nodeclient", TOKEN_GROUP),
        ("node-autoapprove-certificate-rotation", f"{APPROVAL}:selfnodeclient", NODES),
    )
    rule = {"apiGroups": [""], "resources": ["nodes"], "verbs": ["get"]}
    return [
        system_object("ClusterRole", "kubeadm:get-nodes", rules=[rule]),
        *(binding("ClusterRole", f"kubeadm:{name}", role, group) for name, role, group in bindings),
    ]
