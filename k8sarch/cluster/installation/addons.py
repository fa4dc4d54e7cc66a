"""The objects of the add-ons: CoreDNS and kube-proxy, which kubeadm installs, and the network plugin.

Source: `kubeadm init --dry-run` of v1.34.3; kindnet, the network plugin of kind.
"""

from typing import Any

from ..api.document import Document
from ..api.resources import BY_KIND
from ..api.resources.serviceaccount import TOKEN_PATH, service_account
from ..cni.address_plan import DNS_SERVER
from ..cni.configuration import CNI_FOLDER
from .configuration import CONTROL_PLANE_TAINT, SYSTEM, ClusterConfiguration, dump_yaml

NETWORK_PLUGIN_IMAGE = "docker.io/kindest/kindnetd:v20250512-df8de77b"
PROXY_FOLDER = "/var/lib/kube-proxy"
LINUX = {"kubernetes.io/os": "linux"}
DNS_PORTS = (("dns", 53, "UDP"), ("dns-tcp", 53, "TCP"), ("metrics", 9153, "TCP"))
COREFILE = """\
.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
"""


def system_object(kind: str, name: str, labels: dict[str, str] | None = None, **fields: Any) -> Document:
    """Return an object in kube-system, or one of the whole cluster."""
    metadata: Document = {"name": name, **({"labels": labels} if labels else {})}
    if BY_KIND[kind].namespaced:
        metadata["namespace"] = SYSTEM
    return {"apiVersion": BY_KIND[kind].api_version, "kind": kind, "metadata": metadata, **fields}


def account_with_role(account: str, binding: str, role: str) -> list[Document]:
    """Return a service account, and its binding to a ClusterRole."""
    reference = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": role}
    subjects = [{"kind": "ServiceAccount", "name": account, "namespace": SYSTEM}]
    return [
        service_account(SYSTEM, account),
        system_object("ClusterRoleBinding", binding, roleRef=reference, subjects=subjects),
    ]


def watcher_role(name: str, resources: dict[str, list[str]]) -> Document:
    """Return a ClusterRole that may list and watch `resources`, which are given by API group."""
    rules = [
        {"apiGroups": [group], "resources": names, "verbs": ["list", "watch"]}
        for group, names in resources.items()
    ]
    return system_object("ClusterRole", name, rules=rules)


def workload(kind: str, name: str, app: str, pod: Document, **settings: Any) -> Document:
    labels = {"k8s-app": app}
    pod = {**pod, "nodeSelector": LINUX, "serviceAccountName": name}
    template = {"metadata": {"labels": labels}, "spec": pod}
    spec = {"selector": {"matchLabels": labels}, "template": template, **settings}
    return system_object(kind, name, labels, spec=spec)


def node_agent(name: str, container: Document, volume: Document, path: str) -> Document:
    """Return a DaemonSet that runs in the network of every node, with `volume` at `path`."""
    pod = {
        "containers": [{**container, "volumeMounts": [{"mountPath": path, "name": volume["name"]}]}],
        "hostNetwork": True,
        "priorityClassName": "system-node-critical",
        "tolerations": [{"operator": "Exists"}],
        "volumes": [volume],
    }
    return workload("DaemonSet", name, name, pod)


def coredns(config: ClusterConfiguration) -> list[Document]:
    ports = (*DNS_PORTS, ("liveness-probe", 8080, "TCP"), ("readiness-probe", 8181, "TCP"))
    container = {
        "name": "coredns",
        "image": config.image("coredns"),
        "args": ["-conf", "/etc/coredns/Corefile"],
        "ports": [{"name": name, "containerPort": port, "protocol": kind} for name, port, kind in ports],
        "livenessProbe": {
            "httpGet": {"path": "/health", "port": "liveness-probe"},
            "failureThreshold": 5,
            "initialDelaySeconds": 60,
            "timeoutSeconds": 5,
        },
        "readinessProbe": {"httpGet": {"path": "/ready", "port": "readiness-probe"}},
        "resources": {"limits": {"memory": "170Mi"}, "requests": {"cpu": "100m", "memory": "70Mi"}},
        "securityContext": {
            "allowPrivilegeEscalation": False,
            "capabilities": {"add": ["NET_BIND_SERVICE"], "drop": ["ALL"]},
            "readOnlyRootFilesystem": True,
        },
        "volumeMounts": [{"mountPath": "/etc/coredns", "name": "config-volume", "readOnly": True}],
    }
    others = {"matchExpressions": [{"key": "k8s-app", "operator": "In", "values": ["kube-dns"]}]}
    term = {"labelSelector": others, "topologyKey": "kubernetes.io/hostname"}
    apart = {"preferredDuringSchedulingIgnoredDuringExecution": [{"podAffinityTerm": term, "weight": 100}]}
    corefile = {"name": "coredns", "items": [{"key": "Corefile", "path": "Corefile"}]}
    pod = {
        "affinity": {"podAntiAffinity": apart},
        "containers": [container],
        "dnsPolicy": "Default",
        "priorityClassName": "system-cluster-critical",
        "tolerations": [{"key": "CriticalAddonsOnly", "operator": "Exists"}, CONTROL_PLANE_TAINT],
        "volumes": [{"name": "config-volume", "configMap": corefile}],
    }
    service = {
        "clusterIP": DNS_SERVER,
        "clusterIPs": [DNS_SERVER],
        "ports": [{"name": name, "port": port, "protocol": kind} for name, port, kind in DNS_PORTS],
        "selector": {"k8s-app": "kube-dns"},
    }
    labels = {"k8s-app": "kube-dns", "kubernetes.io/cluster-service": "true", "kubernetes.io/name": "CoreDNS"}
    watched = {"": ["endpoints", "services", "pods", "namespaces"], "discovery.k8s.io": ["endpointslices"]}
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1}}
    return [
        system_object("ConfigMap", "coredns", data={"Corefile": COREFILE}),
        watcher_role("system:coredns", watched),
        *account_with_role("coredns", "system:coredns", "system:coredns"),
        workload("Deployment", "coredns", "kube-dns", pod, replicas=2, strategy=strategy),
        system_object("Service", "kube-dns", labels, spec=service),
    ]


def kube_proxy(config: ClusterConfiguration) -> list[Document]:
    settings = {
        "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
        "kind": "KubeProxyConfiguration",
        "clientConnection": {"kubeconfig": f"{PROXY_FOLDER}/kubeconfig.conf"},
        "clusterCIDR": config.pod_subnet,
        "iptables": {"masqueradeAll": False, "minSyncPeriod": "0s", "syncPeriod": "0s"},
        "mode": "",
    }
    server = {"certificate-authority": f"{TOKEN_PATH}/ca.crt", "server": f"https://{config.endpoint}"}
    kubeconfig = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "default", "cluster": server}],
        "contexts": [{"name": "default", "context": {"cluster": "default", "user": "default"}}],
        "current-context": "default",
        "users": [{"name": "default", "user": {"tokenFile": f"{TOKEN_PATH}/token"}}],
    }
    container = {
        "name": "kube-proxy",
        "image": config.image("kube-proxy"),
        "command": [
            "/usr/local/bin/kube-proxy",
            f"--config={PROXY_FOLDER}/config.conf",
            "--hostname-override=$(NODE_NAME)",
        ],
        "env": [{"name": "NODE_NAME", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}}],
        "securityContext": {"privileged": True},
    }
    data = {"config.conf": dump_yaml(settings), "kubeconfig.conf": dump_yaml(kubeconfig)}
    volume = {"name": "kube-proxy", "configMap": {"name": "kube-proxy"}}
    return [
        system_object("ConfigMap", "kube-proxy", {"app": "kube-proxy"}, data=data),
        *account_with_role("kube-proxy", "kubeadm:node-proxier", "system:node-proxier"),
        node_agent("kube-proxy", container, volume, PROXY_FOLDER),
    ]


def network_plugin() -> list[Document]:
    container = {
        "name": "kindnet-cni",
        "image": NETWORK_PLUGIN_IMAGE,
        "securityContext": {"capabilities": {"add": ["NET_RAW", "NET_ADMIN"]}},
    }
    watched = {"": ["nodes", "pods", "namespaces"], "networking.k8s.io": ["networkpolicies"]}
    return [
        watcher_role("kindnet", watched),
        *account_with_role("kindnet", "kindnet", "kindnet"),
        node_agent("kindnet", container, {"name": "cni-cfg", "hostPath": {"path": CNI_FOLDER}}, CNI_FOLDER),
    ]
