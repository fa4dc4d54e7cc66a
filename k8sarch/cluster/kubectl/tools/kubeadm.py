"""The commands of kubeadm."""

from ...runtime.shell.call import Call
from ..kubeadm_certs import certs, kubeconfig_user


def kubeadm(call: Call) -> int:
    """kubeadm"""
    return kubeconfig_user(call) if call.arguments[:2] == ["kubeconfig", "user"] else certs(call)
