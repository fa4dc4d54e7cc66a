"""The configuration of a cluster, from which kubeadm makes its files and add-ons.

Source: kubernetes.io, "kubeadm Configuration (v1beta4)".
"""

from typing import Any, NamedTuple

import yaml

from ..api.schema import RELEASE

KUBERNETES = "/etc/kubernetes"
MANIFESTS, PKI = f"{KUBERNETES}/manifests", f"{KUBERNETES}/pki"
SYSTEM = "kube-system"
CONTROL_PLANE = "node-role.kubernetes.io/control-plane"
CONTROL_PLANE_LABELS = {CONTROL_PLANE: "", "node.kubernetes.io/exclude-from-external-load-balancers": ""}
CONTROL_PLANE_TAINT = {"key": CONTROL_PLANE, "effect": "NoSchedule"}
OTHER_IMAGES = {"etcd": "etcd:3.6.5-0", "coredns": "coredns/coredns:v1.14.6", "pause": "pause:3.10.1"}


class ClusterConfiguration(NamedTuple):
    """`extra_args`: further flags, each as program, name and value."""

    version: str = RELEASE
    endpoint: str = "load-balancer:6443"
    pod_subnet: str = "10.244.0.0/16"
    service_subnet: str = "10.96.0.0/12"
    extra_args: tuple[tuple[str, str, str], ...] = ()
    extra_names: tuple[str, ...] = ()  # in the certificate of the API server

    def image(self, program: str) -> str:
        return f"registry.k8s.io/{OTHER_IMAGES.get(program, f'{program}:{self.version}')}"


class Dumper(yaml.CSafeDumper):
    def ignore_aliases(self, data: Any) -> bool:
        return True


def dump_yaml(value: Any) -> str:
    """Format a file as kubeadm does."""
    return yaml.dump(value, Dumper=Dumper, width=1_000)
