"""ServiceAccount: the identity of the processes in a pod."""

from collections.abc import Iterator

from ..document import Document
from ..resource import AGE, NAME, Resource
from ..x509 import CERTIFICATE

DEFAULT_ACCOUNT = "default"
ROOT_CERTIFICATE = "kube-root-ca.crt"
TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"  # where pods find the token of their account
TOKEN_SECONDS = 3607  # the lifetime that pods request for it; the API server extends it
ENFORCE_MOUNTABLE = "kubernetes.io/enforce-mountable-secrets"
DESCRIPTION = "kubernetes.io/description"
ROOT_ANNOTATIONS = {
    DESCRIPTION: "Contains a CA bundle that can be used to verify the kube-apiserver when using internal "
    "endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed "
    "across distributions of Kubernetes clusters."
}


class ServiceAccount(Resource):
    """The identity of the processes in a pod."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "v1",
        "ServiceAccount",
        "serviceaccounts",
        "serviceaccount",
        ("sa",),
    )

    subresources = ("token",)
    returns_deleted = True

    columns = (NAME, AGE)

    def warnings(self) -> Iterator[str]:
        if ENFORCE_MOUNTABLE in self.annotations:
            advice = "prefer separate namespaces to isolate access to mounted secrets"
            yield f"metadata.annotations[{ENFORCE_MOUNTABLE}]: deprecated in v1.32+; {advice}"


def service_account(namespace: str, name: str = DEFAULT_ACCOUNT) -> Document:
    return {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": namespace}}


def root_certificate(namespace: str) -> Document:
    """The ConfigMap with the CA certificate, with which pods verify the API server."""
    metadata = {"name": ROOT_CERTIFICATE, "namespace": namespace, "annotations": ROOT_ANNOTATIONS}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"ca.crt": CERTIFICATE}}
