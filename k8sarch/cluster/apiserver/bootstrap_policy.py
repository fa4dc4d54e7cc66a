"""The roles and bindings that every cluster has, and the service accounts of the controllers.

Source: k8s `plugin/pkg/auth/authorizer/rbac/bootstrappolicy`.
"""

from collections.abc import Iterator

from ..api.document import Document, split_key
from ..api.role_validation import RBAC
from . import bootstrap_rules

SYSTEM = "kube-system"
AGGREGATE = f"{RBAC}/aggregate-to-"
AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate"
CONTROLLER_PREFIX = "system:controller:"
VERBS = {
    "read": ("get", "list", "watch"),
    "write": ("create", "delete", "deletecollection", "patch", "update"),
}
EVENTS = "create patch update | core events.k8s.io | events"
# aggregated role → the roles whose rules it contains
AGGREGATED = {
    "view": ("system:aggregate-to-view",),
    "edit": ("system:aggregate-to-edit", "view"),
    "admin": ("edit", "system:aggregate-to-admin"),
}
# These controllers do not run without a cloud provider or a flag, so their accounts do not exist.
DISABLED = ("route-controller", "selinux-warning-controller", "service-controller")


def lines_of(table: str) -> list[str]:
    return table.replace("\n      ", " ").splitlines()


def parse_rule(line: str) -> Document:
    words, *parts = (part.split() for part in (EVENTS if line.strip() == "events" else line).split("|"))
    verbs = sorted(verb for word in words for verb in VERBS.get(word, (word,)))
    if len(parts) == 1:
        return {"nonResourceURLs": parts[0], "verbs": verbs}
    groups = ["" if group == "core" else group for group in parts[0]]
    names = {"resourceNames": parts[2]} if len(parts) > 2 else {}
    return {"apiGroups": groups, **names, "resources": parts[1], "verbs": verbs}


def parse_roles() -> dict[str, list[Document]]:
    """Return the rules of each role by its key."""
    roles: dict[str, list[Document]] = {}
    for line in lines_of(bootstrap_rules.ROLES):
        if line.startswith(" "):
            roles[next(reversed(roles))].append(parse_rule(line))
        else:
            roles[line] = []
    for name, parts in AGGREGATED.items():
        roles[name] = [rule for part in parts for rule in roles[part]]
    return roles


RULES = parse_roles()
CONTROLLERS = tuple(key.removeprefix(CONTROLLER_PREFIX) for key in RULES if key.startswith(CONTROLLER_PREFIX))
CONTROLLER_ACCOUNTS = tuple(name for name in CONTROLLERS if name not in DISABLED)


def head(kind: str, key: str) -> Document:
    """The beginning of a Role or a RoleBinding, or of its cluster-wide form if the key has no namespace."""
    namespace, name = split_key(key)
    labels = {f"{AGGREGATE}{role}": "true" for role, parts in AGGREGATED.items() if key in parts}
    metadata = {
        "name": name,
        **({"namespace": namespace} if namespace else {}),
        "labels": {"kubernetes.io/bootstrapping": "rbac-defaults", **labels},
        "annotations": {AUTOUPDATE: "true"},
    }
    return {"apiVersion": f"{RBAC}/v1", "kind": kind if namespace else f"Cluster{kind}", "metadata": metadata}


def role(key: str) -> Document:
    selectors = [{"matchLabels": {f"{AGGREGATE}{key}": "true"}}]
    aggregation = {"aggregationRule": {"clusterRoleSelectors": selectors}} if key in AGGREGATED else {}
    return {**head("Role", key), **aggregation, "rules": RULES[key]}


def binding(line: str) -> Document:
    key, role_name, names = (part.strip() for part in line.split("|"))
    document = head("RoleBinding", key)
    subjects = [
        {"kind": kind, "name": name, "namespace": SYSTEM}
        if kind == "ServiceAccount"
        else {"apiGroup": RBAC, "kind": kind, "name": name}
        for kind, name in map(str.split, filter(None, names.split(",")))
    ]
    reference = {
        "apiGroup": RBAC,
        "kind": document["kind"].removesuffix("Binding"),
        "name": document["metadata"]["name"] if role_name == "=" else role_name,
    }
    return {**document, "roleRef": reference, **({"subjects": subjects} if subjects else {})}


def policy_objects() -> Iterator[Document]:
    """Yield all default roles and bindings."""
    yield from map(role, RULES)
    yield from map(binding, lines_of(bootstrap_rules.BINDINGS))
    yield from (binding(f"{CONTROLLER_PREFIX}{name} | = | ServiceAccount {name}") for name in CONTROLLERS)
