"""Defaults and validation of roles and their bindings.

Source: `pkg/apis/rbac/validation/validation.go`.
"""

from collections.abc import Iterator

from .document import Document
from .errors import Problem, invalid, required, unsupported
from .resource import Resource

SUBJECTS = ("ServiceAccount", "User", "Group")
RBAC = "rbac.authorization.k8s.io"


def defaulted_binding(_: type[Resource], binding: Document) -> Document:
    """Return the binding with the default `apiGroup` in its `roleRef` and subjects."""
    filled = {**binding, "roleRef": {"apiGroup": RBAC, "name": "", **binding.get("roleRef", {})}}
    if binding.get("subjects"):
        filled["subjects"] = [
            {"apiGroup": RBAC, **each} if each["kind"] in ("User", "Group") else each
            for each in binding["subjects"]
        ]
    return binding if filled == binding else filled


def role_problems(role: Resource) -> Iterator[Problem]:
    """Validate a Role or a ClusterRole."""
    for place, rule in enumerate(role.document.get("rules") or ()):
        path = f"rules[{place}]"
        if not rule.get("verbs"):
            yield required(f"{path}.verbs", "verbs must contain at least one value")
        if urls := rule.get("nonResourceURLs"):
            if role.namespaced:
                why = "namespaced rules cannot apply to non-resource URLs"
                yield invalid(f"{path}.nonResourceURLs", urls, why)
            if any(rule.get(field) for field in ("apiGroups", "resources", "resourceNames")):
                why = "rules cannot apply to both regular resources and non-resource URLs"
                yield invalid(f"{path}.nonResourceURLs", urls, why)
            continue
        if not rule.get("apiGroups"):
            yield required(f"{path}.apiGroups", "resource rules must supply at least one api group")
        if not rule.get("resources"):
            yield required(f"{path}.resources", "resource rules must supply at least one resource")


def binding_problems(binding: Resource) -> Iterator[Problem]:
    """Validate a RoleBinding or a ClusterRoleBinding."""
    kind, _ = role_of(binding)
    kinds = ("Role", "ClusterRole") if binding.namespaced else ("ClusterRole",)
    if kind not in kinds:
        yield unsupported("roleRef.kind", kind, kinds)
    for place, subject in enumerate(binding.document.get("subjects") or ()):
        if subject.get("kind") not in SUBJECTS:
            yield unsupported(f"subjects[{place}].kind", subject.get("kind", ""), SUBJECTS)
        elif subject["kind"] == "ServiceAccount" and not binding.namespaced and not subject.get("namespace"):
            yield required(f"subjects[{place}].namespace")


def binding_update_problems(binding: Resource, old: Resource) -> Iterator[Problem]:
    """A binding keeps its role."""
    if role_of(binding) != role_of(old):
        yield invalid("roleRef", binding.document.get("roleRef"), "cannot change roleRef")


def role_of(binding: Resource) -> tuple[str, str]:
    """The kind and the name of the role that a binding gives."""
    role = binding.document.get("roleRef") or {}
    return role.get("kind", ""), role.get("name", "")
