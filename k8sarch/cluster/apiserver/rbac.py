"""Role-based access control: what Role, ClusterRole and their bindings allow.

Source: k8s `plugin/pkg/auth/authorizer/rbac/rbac.go`, `pkg/registry/rbac/validation/rule.go`.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ..api.document import Document
from ..api.role_validation import RBAC
from ..kernel.cost import charge
from .admission.attempt import Objects
from .authentication import ACCOUNT_PREFIX, User

ANY = "*"


class Asked(NamedTuple):
    """What a user wants to do. `resource` includes the subresource: "pods/log". A request outside the
    resources has a `path` instead. `node`: the node whose pods a list or a watch selects."""

    verb: str
    group: str
    resource: str
    namespace: str = ""
    name: str = ""
    path: str = ""
    node: str = ""

    def is_in(self, rule: Document) -> bool:
        """Whether a rule of a role allows the action."""
        charge(1 + sum(map(len, rule.values())) // 20 + len(self.resource) // 100)
        verbs = rule.get("verbs") or ()
        if self.verb not in verbs and ANY not in verbs:
            return False
        if self.path:
            return any(
                self.path == url or (url.endswith(ANY) and self.path.startswith(url.rstrip(ANY)))
                for url in rule.get("nonResourceURLs") or ()
            )
        groups, names = rule.get("apiGroups") or (), rule.get("resourceNames")
        if (self.group not in groups and ANY not in groups) or (names and self.name not in names):
            return False
        resources = rule.get("resources") or ()
        if self.resource in resources or ANY in resources:
            return True
        return "/" in self.resource and f"*/{self.resource.partition('/')[2]}" in resources


class Grant(NamedTuple):
    """A rule that applies to a user, and the binding by which it does."""

    rule: Document
    binding: Document

    def reason(self, user: User) -> str:
        """The reason that an access review reports."""
        metadata, role = self.binding["metadata"], self.binding["roleRef"]
        name = "/".join(metadata[key] for key in ("name", "namespace") if key in metadata)
        return (
            f'RBAC: allowed by {self.binding["kind"]} "{name}" of {role["kind"]} "{role["name"]}" '
            f"to {subject_of(self.binding, user)}"
        )


def subject_of(binding: Document, user: User) -> str | None:
    """The subject of a binding that matches the user, in the words of upstream; None if there is none."""
    place = binding["metadata"].get("namespace", "")
    subjects = binding.get("subjects") or ()
    charge(len(subjects) * (1 + len(user.groups) // 20))
    for subject in subjects:
        kind, name = subject.get("kind"), subject.get("name", "")
        namespace = subject.get("namespace") or place
        if kind == "ServiceAccount" and user.name == f"{ACCOUNT_PREFIX}{namespace}:{name}":
            return f'ServiceAccount "{name}/{namespace}"'
        if (kind == "User" and user.name == name) or (kind == "Group" and name in user.groups):
            return f'{kind} "{name}"'
    return None


def bindings_for(user: User, namespace: str, objects: Objects) -> Iterator[Document]:
    """Yield the bindings that apply to a user in a namespace ("" for the whole cluster), each once."""
    seen = set()
    for scope in ("", namespace) if namespace else ("",):
        for place, name in enumerate((user.name, *user.groups)):
            for binding in objects.bindings(scope, "Group" if place else "User", name):
                if id(binding) not in seen:
                    seen.add(id(binding))
                    yield binding


def role_of(binding: Document, objects: Objects) -> Document | None:
    """The role that a binding refers to, if it exists."""
    role = binding["roleRef"]
    if role["kind"] == "Role":
        return objects.find("roles", f"{binding['metadata'].get('namespace')}/{role['name']}")
    return objects.find("clusterroles", role["name"])


def rules_for(user: User, namespace: str, objects: Objects) -> Iterator[Document]:
    """Yield the rules that apply to a user in a namespace."""
    for binding in bindings_for(user, namespace, objects):
        yield from (role_of(binding, objects) or {}).get("rules") or ()


def grant_for(user: User, asked: Asked, objects: Objects) -> Grant | None:
    """The first rule that allows the action, or None."""
    for binding in bindings_for(user, asked.namespace, objects):
        for rule in (role_of(binding, objects) or {}).get("rules") or ():
            if asked.is_in(rule):
                return Grant(rule, binding)
    return None


def missing_roles(user: User, namespace: str, objects: Objects) -> list[str]:
    """An error for each role that is bound to the user and does not exist."""
    bindings = bindings_for(user, namespace, objects)
    roles = (binding["roleRef"] for binding in bindings if role_of(binding, objects) is None)
    return [f'{role["kind"].lower()}.{RBAC} "{role["name"]}" not found' for role in roles]


def joined_errors(errors: Iterable[str]) -> str:
    """Several errors as one, as Go's Aggregate prints them."""
    unique = list(dict.fromkeys(errors))
    return f"[{', '.join(unique)}]" if len(unique) > 1 else "".join(unique)
