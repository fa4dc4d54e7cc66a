"""Writes the file with which kubectl finds a cluster."""

from base64 import b64encode

import yaml


def kubeconfig_for(address: str, token: str = "", certificate: bytes = b"") -> str:
    """Return a kubeconfig for the cluster at `address`, with a bearer token if it needs one.

    `certificate`: the server's certificate as PEM, if it is self-signed.
    """
    cluster = {"server": address}
    if certificate:
        cluster["certificate-authority-data"] = b64encode(certificate).decode()
    return yaml.safe_dump(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "k8sarch",
            "clusters": [{"name": "k8sarch", "cluster": cluster}],
            "contexts": [{"name": "k8sarch", "context": {"cluster": "k8sarch", "user": "kubernetes-admin"}}],
            "users": [{"name": "kubernetes-admin", "user": {"token": token} if token else {}}],
        }
    )
