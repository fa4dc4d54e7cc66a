"""NodeRestriction: a kubelet may write only what belongs to its own node, and cannot use that to attract pods
or to get at Secrets.

Source: `plugin/pkg/admission/noderestriction/admission.go`; kubelet `pkg/apis/well_known_labels.go`.
"""

from collections.abc import Callable
from contextlib import suppress

from ...api.document import Document, get
from ...api.errors import Forbidden, NotFound
from ...api.pod_references import references
from ...api.resources import Pod
from ...api.resources.certificatesigningrequest import (
    KUBELET_CLIENT,
    KUBELET_SERVING,
    CertificateSigningRequest,
)
from ...api.x509 import parse_request
from .attempt import Attempt, Objects

VERBS = ("create", "update", "delete")
LEASE_NAMESPACE = "kube-node-lease"
MIRROR = "kubernetes.io/config.mirror"
# Of the labels in the domains of Kubernetes, a kubelet may set only these, and those in KUBELET_DOMAINS.
KUBELET_LABELS = (
    "kubernetes.io/hostname",
    "kubernetes.io/arch",
    "kubernetes.io/os",
    "beta.kubernetes.io/arch",
    "beta.kubernetes.io/os",
    "beta.kubernetes.io/instance-type",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone",
)
KUBELET_DOMAINS = (".kubelet.kubernetes.io", ".node.kubernetes.io")


def admit(attempt: Attempt, objects: Objects) -> Document:
    node = attempt.user.node
    if node and (why := REFUSALS[attempt.kind.plural](node, attempt, objects)):
        raise Forbidden(attempt.kind.qualified(), attempt.name, why)
    return attempt.document


def is_restricted(label: str) -> bool:
    domain = f".{label.rpartition('/')[0]}"
    is_reserved = domain.endswith((".kubernetes.io", ".k8s.io"))
    return is_reserved and label not in KUBELET_LABELS and not domain.endswith(KUBELET_DOMAINS)


def is_field_changed(attempt: Attempt, path: str) -> bool:
    return (get(attempt.document, path) or None) != (get(attempt.old or {}, path) or None)


def node_refusal(node: str, attempt: Attempt, objects: Objects) -> str:
    if attempt.name != node:
        return f'node "{node}" is not allowed to modify node "{attempt.name}"'
    if attempt.verb == "update":
        for path in ("spec.taints", "metadata.ownerReferences"):
            if is_field_changed(attempt, path):
                return f'node "{node}" is not allowed to modify {path.partition(".")[2]}'
    new, old = (get(document or {}, "metadata.labels", {}) for document in (attempt.document, attempt.old))
    changed = [] if new is old else [label for label in {**old, **new} if old.get(label) != new.get(label)]
    if labels := ", ".join(sorted(filter(is_restricted, changed))):
        if attempt.verb == "create":
            return f'node "{node}" is not allowed to set the following labels: {labels}'
        return f"is not allowed to modify labels: {labels}"
    return ""


def lease_refusal(node: str, attempt: Attempt, objects: Objects) -> str:
    if attempt.namespace != LEASE_NAMESPACE:
        return f'can only access leases in the "{LEASE_NAMESPACE}" system namespace'
    return (
        "" if attempt.name == node else "can only access node lease with the same name as the requesting node"
    )


def csi_node_refusal(node: str, attempt: Attempt, objects: Objects) -> str:
    return "" if attempt.name == node else "can only access CSINode with the same name as the requesting node"


def pod_refusal(node: str, attempt: Attempt, objects: Objects) -> str:
    if attempt.verb == "create" and not attempt.subresource:
        return mirror_pod_refusal(node, Pod(attempt.document))
    pod = attempt.old or objects.find("pods", f"{attempt.namespace}/{attempt.name}") or {}
    if Pod.node_name.of(pod) != node:
        actions = {"status": "update pod status for", "eviction": "evict"}
        action = actions.get(attempt.subresource or "", "delete")
        return f'node "{node}" can only {action} pods with spec.nodeName set to itself'
    if attempt.subresource == "status" and is_field_changed(attempt, "metadata.labels"):
        return f'node "{node}" cannot update labels through pod status'
    return ""


def mirror_pod_refusal(node: str, pod: Pod) -> str:
    if MIRROR not in pod.annotations:
        return f'pod does not have "{MIRROR}" annotation, node "{node}" can only create mirror pods'
    if pod.node_name != node:
        return f'node "{node}" can only create pods with spec.nodeName set to itself'
    owners = [(owner["kind"], owner["name"]) for owner in pod.owner_references]
    if owners != [("Node", node)]:
        article = "a single" if len(owners) > 1 else "an"
        return f'node "{node}" can only create pods with {article} owner reference set to itself'
    for resource in ("serviceaccounts", "secrets", "configmaps", "persistentvolumeclaims"):
        if any(references(pod.document, resource)):
            return f'node "{node}" can not create pods that reference {resource}'
    return ""


def token_refusal(node: str, attempt: Attempt, objects: Objects) -> str:
    bound = get(attempt.document, "spec.boundObjectRef", {})
    if bound.get("kind") != "Pod" or not bound.get("name"):
        return "node requested token not bound to a pod"
    if not bound.get("uid"):
        return "node requested token with a pod binding without a uid"
    pod = objects.find("pods", f"{attempt.namespace}/{bound['name']}")
    if pod is None:
        raise NotFound("pod", bound["name"])
    if Pod.node_name.of(pod) != node:
        return "node requested token bound to a pod scheduled on a different node"
    return ""


def certificate_refusal(node: str, attempt: Attempt, objects: Objects) -> str:
    view = CertificateSigningRequest(attempt.document)
    if attempt.verb == "create" and view.signer in (KUBELET_CLIENT, KUBELET_SERVING):
        with suppress(ValueError):  # validation reports it
            if parse_request(view.request).common_name != attempt.user.name:
                return f"can only create a node CSR with CN={attempt.user.name}"
    return ""


# resource → the function that returns why a write is refused, or ""
REFUSALS: dict[str, Callable[[str, Attempt, Objects], str]] = {
    "nodes": node_refusal,
    "leases": lease_refusal,
    "csinodes": csi_node_refusal,
    "pods": pod_refusal,
    "serviceaccounts": token_refusal,
    "certificatesigningrequests": certificate_refusal,
}
RESOURCES = (
    *(resource for resource in REFUSALS if resource != "serviceaccounts"),
    "nodes/status",
    "pods/status",
    "pods/eviction",
    "serviceaccounts/token",
)
