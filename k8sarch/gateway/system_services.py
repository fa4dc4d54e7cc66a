"""The DNS server that every real cluster has, with its Service and its pods.

Source: kubeadm, app/phases/addons/dns.
"""

from typing import Any

PORTS = [
    {"name": "dns", "port": 53, "targetPort": 53, "protocol": "UDP"},
    {"name": "dns-tcp", "port": 53, "targetPort": 53, "protocol": "TCP"},
]
DNS_POD = {
    "priorityClassName": "system-cluster-critical",
    "containers": [
        {
            "name": "coredns",
            "image": "registry.k8s.io/coredns/coredns:v1.14.6",
            "args": ["-conf", "/etc/coredns/Corefile"],
            "resources": {"limits": {"memory": "170Mi"}, "requests": {"cpu": "100m", "memory": "70Mi"}},
            "ports": [
                {"name": "dns", "containerPort": 53, "protocol": "UDP"},
                {"name": "dns-tcp", "containerPort": 53, "protocol": "TCP"},
                {"name": "metrics", "containerPort": 9153, "protocol": "TCP"},
            ],
            "livenessProbe": {"httpGet": {"path": "/health", "port": 8080}, "initialDelaySeconds": 60},
            "readinessProbe": {"httpGet": {"path": "/ready", "port": 8181}},
        }
    ],
    "tolerations": [
        {"key": "CriticalAddonsOnly", "operator": "Exists"},
        {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"},
    ],
}


def system_services() -> list[dict[str, Any]]:
    """Return the Service and the Deployment of the DNS server."""
    dns = {
        "k8s-app": "kube-dns",
        "kubernetes.io/cluster-service": "true",
        "kubernetes.io/name": "CoreDNS",
    }
    selector = {"k8s-app": "kube-dns"}
    return [
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": "kube-dns", "namespace": "kube-system", "labels": dns},
            "spec": {"clusterIP": "10.96.0.10", "ports": PORTS, "selector": selector},
        },
        {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": "coredns", "namespace": "kube-system", "labels": selector},
            "spec": {
                "replicas": 2,
                "selector": {"matchLabels": selector},
                "strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1}},
                "template": {"metadata": {"labels": selector}, "spec": DNS_POD},
            },
        },
    ]
