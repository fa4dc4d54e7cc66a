"""The node authorizer: a kubelet may read only its own Node, its pods, and the objects that these refer to.

It allows writes broadly; the admission plugin NodeRestriction limits them, because it sees the object.
Source: k8s `plugin/pkg/auth/authorizer/node/node_authorizer.go` and `graph.go`.
"""

from ..api.document import get
from ..api.pod_references import references
from ..api.resources import Pod
from .admission.attempt import Objects
from .admission.node_restriction import LEASE_NAMESPACE
from .bootstrap_policy import RULES
from .rbac import Asked

READ = ("get", "list", "watch")
CHANGE = ("update", "patch")
SINGLE = ("get", "create", "update", "patch", "delete")
CLAIMS, VOLUMES = "persistentvolumeclaims", "persistentvolumes"
# resource → the verbs that every kubelet may use on it
UNRESTRICTED = {
    "nodes": ("create", *CHANGE),
    "nodes/status": CHANGE,
    "pods": ("create", "delete"),
    "pods/status": CHANGE,
    "pods/eviction": ("create",),
}


def node_refusal(node: str, asked: Asked, objects: Objects) -> str | None:
    """None if the kubelet of `node` may do this. Otherwise the reason, which can be empty."""
    verb, (resource, _, part) = asked.verb, asked.resource.partition("/")
    match asked.group, resource:
        case "coordination.k8s.io", "leases":
            if verb not in SINGLE:
                return "can only get, create, update, patch, or delete a node lease"
            if asked.namespace != LEASE_NAMESPACE:
                return f'can only access leases in the "{LEASE_NAMESPACE}" system namespace'
            return unless_own(node, asked, "node lease")
        case "", "nodes" | "pods" if verb in UNRESTRICTED.get(asked.resource, ()):
            return None
        case "", "nodes" | "pods" if part or verb not in READ:
            return ""
        case "", "nodes":
            what = f"'{asked.name}'" if asked.name else "all nodes"
            return (
                None if asked.name == node else f"node '{node}' cannot read {what}, only its own Node object"
            )
        case "", "pods":
            if verb != "get" and asked.node == node:
                return None
            if verb != "get" and not asked.name:
                return "can only list/watch pods with spec.nodeName field selector"
        case "", "secrets" | "configmaps":
            if verb not in READ:
                return "can only read resources of this type"
            if not asked.namespace:
                return "can only read namespaced object of this type"
        case "", "persistentvolumeclaims" if part == "status":
            if verb not in CHANGE:
                return "can only get/update/patch this type"
        case "", "serviceaccounts" if verb != "get" or part:
            if verb != "create" or not asked.name:
                return "can only create tokens for individual service accounts"
            if part != "token":
                return "can only create token subresource of serviceaccount"
        case ("", "persistentvolumeclaims" | "persistentvolumes" | "serviceaccounts") | (
            "storage.k8s.io",
            "volumeattachments",
        ):
            if verb != "get":
                return "can only get individual resources of this type"
            if part:
                return "cannot get subresource"
        case "storage.k8s.io", "csinodes":
            if verb not in SINGLE:
                return "can only get, create, update, patch, or delete a CSINode"
            return unless_own(node, asked, "CSINode")
        case _:
            return None if any(map(asked.is_in, RULES["system:node"])) else ""
    if not asked.name:
        return "No Object name found"
    if is_related(node, resource, asked.namespace, asked.name, objects):
        return None
    return f"no relationship found between node '{node}' and this object"


def unless_own(node: str, asked: Asked, noun: str) -> str | None:
    """Refuse an object that is named after another node. The name of a new one is not known yet."""
    is_own = asked.verb == "create" or asked.name == node
    return None if is_own else f"can only access {noun} with the same name as the requesting node"


def is_related(node: str, resource: str, namespace: str, name: str, objects: Objects) -> bool:
    """Whether the object is assigned to the node, or a pod on the node needs it."""
    if resource in ("pods", "volumeattachments"):
        found = objects.find(resource, f"{namespace}/{name}" if namespace else name)
        return get(found or {}, "spec.nodeName") == node
    if resource == VOLUMES:
        claim = get(objects.find(VOLUMES, name) or {}, "spec.claimRef") or {}
        resource, namespace, name = CLAIMS, claim.get("namespace", ""), claim.get("name", "")
    return any(
        name in references(pod, resource)
        for pod in objects.all("pods")
        if Pod.node_name.of(pod) == node and pod["metadata"]["namespace"] == namespace
    )
