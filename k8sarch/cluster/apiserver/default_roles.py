"""The roles and bindings that every cluster has.

Source: k8s `plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go` and `namespace_policy.go`.
Simplified: the roles of the scheduler, the controllers and the kubelets are missing; a fixed table has their
rights (authorization.py).
"""

from ..api.document import Document
from ..api.role_validation import RBAC

READ, WRITE = ("get", "list", "watch"), ("create", "delete", "deletecollection", "patch", "update")
AGGREGATE = f"{RBAC}/aggregate-to-"
DEFAULT = {"kubernetes.io/bootstrapping": "rbac-defaults"}
UPDATED = {f"{RBAC}/autoupdate": "true"}
EXEC = "pods/attach pods/exec pods/portforward pods/proxy"
WORKLOADS = (
    "daemonsets deployments deployments/scale replicasets replicasets/scale statefulsets statefulsets/scale"
)
DISCOVERY = "/api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/"
HEALTH = "/flagz /healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/* /statusz"
ISSUER = (
    "/.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/"
)
CERTIFICATES = "certificates.k8s.io"


def rule(verbs: tuple[str, ...], group: str, resources: str) -> Document:
    """A rule for resources of one API group."""
    return {"apiGroups": [group], "resources": resources.split(), "verbs": list(verbs)}


VIEW = (
    rule(
        READ,
        "",
        "configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods "
        "replicationcontrollers replicationcontrollers/scale serviceaccounts services services/status",
    ),
    rule(
        READ,
        "",
        "bindings events limitranges namespaces/status pods/log pods/status replicationcontrollers/status "
        "resourcequotas resourcequotas/status",
    ),
    rule(READ, "", "namespaces"),
    rule(READ, "events.k8s.io", "events"),
    rule(READ, "discovery.k8s.io", "endpointslices"),
    rule(
        READ,
        "apps",
        f"controllerrevisions daemonsets/status deployments/status replicasets/status statefulsets/status "
        f"{WORKLOADS}",
    ),
    rule(READ, "autoscaling", "horizontalpodautoscalers horizontalpodautoscalers/status"),
    rule(READ, "batch", "cronjobs cronjobs/status jobs jobs/status"),
    rule(READ, "policy", "poddisruptionbudgets poddisruptionbudgets/status"),
    rule(READ, "networking.k8s.io", "ingresses ingresses/status networkpolicies"),
    rule(READ, "resource.k8s.io", "resourceclaims resourceclaims/status resourceclaimtemplates"),
)
EDIT = (
    rule(READ, "", f"{EXEC} secrets services/proxy"),
    rule(("impersonate",), "", "serviceaccounts"),
    rule(WRITE, "", f"pods {EXEC}"),
    rule(("create",), "", "pods/eviction"),
    rule(
        WRITE,
        "",
        "configmaps events persistentvolumeclaims replicationcontrollers replicationcontrollers/scale "
        "secrets serviceaccounts services services/proxy",
    ),
    rule(("create",), "", "serviceaccounts/token"),
    rule(WRITE, "apps", WORKLOADS),
    rule(WRITE, "autoscaling", "horizontalpodautoscalers"),
    rule(WRITE, "batch", "cronjobs jobs"),
    rule(WRITE, "policy", "poddisruptionbudgets"),
    rule(WRITE, "networking.k8s.io", "ingresses networkpolicies"),
    rule(WRITE, "events.k8s.io", "events"),
    rule((*READ, *WRITE), "coordination.k8s.io", "leases"),
    rule(WRITE, "resource.k8s.io", "resourceclaims resourceclaimtemplates"),
)
ADMIN = (
    rule(("create",), "authorization.k8s.io", "localsubjectaccessreviews"),
    rule((*READ, *WRITE), RBAC, "rolebindings roles"),
)
BASIC = (
    rule(("create",), "authorization.k8s.io", "selfsubjectaccessreviews selfsubjectrulesreviews"),
    rule(("create",), "authentication.k8s.io", "selfsubjectreviews"),
)
EVENTS = {
    "apiGroups": ["", "events.k8s.io"],
    "resources": ["events"],
    "verbs": ["create", "patch", "update"],
}
EVERYTHING = (
    {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]},
    {"nonResourceURLs": ["*"], "verbs": ["*"]},
)


def reads(paths: str) -> Document:
    """A rule for reading paths outside the resources, such as /healthz."""
    return {"nonResourceURLs": paths.split(), "verbs": ["get"]}


def role(name: str, rules: tuple[Document, ...], feeds: str = "", gathers: str = "") -> Document:
    """A cluster role. `feeds`: the aggregated role that includes its rules. `gathers`: the suffix of the
    label by which an aggregated role selects others."""
    labels = {**DEFAULT, **({f"{AGGREGATE}{feeds}": "true"} if feeds else {})}
    document: Document = {"metadata": {"name": name, "labels": labels, "annotations": UPDATED}}
    if gathers:
        selector = {"matchLabels": {f"{AGGREGATE}{gathers}": "true"}}
        document["aggregationRule"] = {"clusterRoleSelectors": [selector]}
    return {"apiVersion": f"{RBAC}/v1", "kind": "ClusterRole", **document, "rules": list(rules)}


def binding(name: str, *subjects: str) -> Document:
    """The binding of a cluster role to groups and users, as "Group system:masters"."""
    pairs = [subject.split() for subject in subjects]
    return {
        "apiVersion": f"{RBAC}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": name, "labels": DEFAULT, "annotations": UPDATED},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": name},
        "subjects": [{"apiGroup": RBAC, "kind": kind, "name": subject} for kind, subject in pairs],
    }


# For extension API servers, such as metrics-server
AUTHENTICATION_READER = {
    "apiVersion": f"{RBAC}/v1",
    "kind": "Role",
    "metadata": {
        "name": "extension-apiserver-authentication-reader",
        "namespace": "kube-system",
        "labels": DEFAULT,
        "annotations": UPDATED,
    },
    "rules": [{**rule(READ, "", "configmaps"), "resourceNames": ["extension-apiserver-authentication"]}],
}

DEFAULT_ROLES = (
    role("cluster-admin", EVERYTHING),
    role("admin", (*ADMIN, *EDIT, *VIEW), gathers="admin"),
    role("edit", (*EDIT, *VIEW), feeds="admin", gathers="edit"),
    role("view", VIEW, feeds="edit", gathers="view"),
    role("system:aggregate-to-admin", ADMIN, feeds="admin"),
    role("system:aggregate-to-edit", EDIT, feeds="edit"),
    role("system:aggregate-to-view", VIEW, feeds="view"),
    role("system:basic-user", BASIC),
    role("system:discovery", (reads(DISCOVERY),)),
    role("system:public-info-viewer", (reads("/healthz /livez /readyz /version /version/"),)),
    role("system:monitoring", (reads(HEALTH), rule(("get",), "", "nodes/metrics"))),
    role("system:service-account-issuer-discovery", (reads(ISSUER),)),
    role(
        "system:auth-delegator",
        (
            rule(("create",), "authentication.k8s.io", "tokenreviews"),
            rule(("create",), "authorization.k8s.io", "subjectaccessreviews"),
        ),
    ),
    role("system:kube-aggregator", (rule(READ, "", "endpoints services"),)),
    role("system:kube-dns", (rule(("list", "watch"), "", "endpoints services"),)),
    role(
        "system:kubelet-api-admin",
        (
            rule(READ, "", "nodes"),
            rule(("proxy",), "", "nodes"),
            rule(("*",), "", "nodes/log nodes/metrics nodes/proxy nodes/stats"),
            rule(("*",), "", "nodes/configz nodes/healthz nodes/pods"),
        ),
    ),
    role(
        "system:node-bootstrapper",
        (rule(("create", *READ), CERTIFICATES, "certificatesigningrequests"),),
    ),
    role(
        "system:node-problem-detector",
        (rule(("get",), "", "nodes"), rule(("patch",), "", "nodes/status"), EVENTS),
    ),
    role(
        "system:node-proxier",
        (
            rule(("list", "watch"), "", "endpoints services"),
            rule(READ, "", "nodes"),
            EVENTS,
            rule(("list", "watch"), "networking.k8s.io", "servicecidrs"),
            rule(("list", "watch"), "discovery.k8s.io", "endpointslices"),
        ),
    ),
    role(
        "system:persistent-volume-provisioner",
        (
            rule((*READ, "create", "delete"), "", "persistentvolumes"),
            rule((*READ, "update"), "", "persistentvolumeclaims"),
            rule(READ, "storage.k8s.io", "storageclasses"),
            rule(("watch",), "", "events"),
            EVENTS,
        ),
    ),
    AUTHENTICATION_READER,
    binding("cluster-admin", "Group system:masters"),
    binding("system:basic-user", "Group system:authenticated"),
    binding("system:discovery", "Group system:authenticated"),
    binding("system:public-info-viewer", "Group system:authenticated", "Group system:unauthenticated"),
    binding("system:monitoring", "Group system:monitoring"),
    binding("system:service-account-issuer-discovery", "Group system:serviceaccounts"),
    binding("system:node-proxier", "User system:kube-proxy"),
)
