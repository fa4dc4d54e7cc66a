"""Role-based access control: what Role, ClusterRole and their bindings allow.

Source: k8s `plugin/pkg/auth/authorizer/rbac/rbac.go`, `pkg/registry/rbac/validation/rule.go`,
`pkg/controller/clusterroleaggregation`.
Simplified: users who may write roles can grant rights that they do not have. The API server updates
aggregated cluster roles itself; upstream, a controller does.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

import orjson

from ..api.document import Document
from ..api.resource import Resource
from ..api.selectors import from_label_selector, selects
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget, charge, meter
from .admission.attempt import Objects
from .authentication import ACCOUNT_PREFIX, APISERVER, User
from .messages import Request

if TYPE_CHECKING:
    from .server import APIServer


ANY = "*"
ROLES = "clusterroles"
BINDINGS = (("clusterrolebindings", "ClusterRoleBinding"), ("rolebindings", "RoleBinding"))


class Asked(NamedTuple):
    """What a user wants to do. `resource` includes the subresource: "pods/log"."""

    verb: str
    group: str
    resource: str
    namespace: str = ""
    name: str = ""

    def is_in(self, rule: Document) -> bool:
        """Whether a rule of a role allows the action."""
        charge(1 + sum(map(len, rule.values())) // 20 + len(self.resource) // 100)
        verbs, groups = rule.get("verbs") or (), rule.get("apiGroups") or ()
        if not (self.verb in verbs or ANY in verbs) or not (self.group in groups or ANY in groups):
            return False
        names, resources = rule.get("resourceNames") or (), rule.get("resources") or ()
        if names and self.name not in names:
            return False
        part = self.resource.partition("/")[2]
        return self.resource in resources or ANY in resources or (bool(part) and f"*/{part}" in resources)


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


def rules_for(user: User, namespace: str, objects: Objects) -> Iterator[tuple[Document, str]]:
    """Yield the rules that apply to a user in a namespace ("" for the whole cluster), each with the
    reason."""
    for plural, kind in BINDINGS if namespace else BINDINGS[:1]:
        for binding in objects.all(plural):
            metadata, role = binding["metadata"], binding.get("roleRef") or {}
            if metadata.get("namespace", namespace) != namespace:
                continue
            subject = subject_of(binding, user)
            if subject is None:
                continue
            if role.get("kind") == "Role":
                found = objects.find("roles", f"{namespace}/{role.get('name')}")
            else:
                found = objects.find(ROLES, role.get("name", ""))
            name = f"{metadata['name']}/{namespace}" if kind == "RoleBinding" else metadata["name"]
            why = f'RBAC: allowed by {kind} "{name}" of {role.get("kind")} "{role.get("name")}" to {subject}'
            for rule in (found or {}).get("rules") or ():
                yield rule, why


def allowed_by(user: User, asked: Asked, objects: Objects) -> str:
    """The reason why a role allows the action; empty if none does."""
    return next((why for rule, why in rules_for(user, asked.namespace, objects) if asked.is_in(rule)), "")


class Aggregation:
    """Keeps the rules of aggregated cluster roles up to date."""

    def __init__(self, server: APIServer) -> None:
        self.server = server

    def written(self, kind: type[Resource]) -> None:
        """Update the aggregated roles after this server has written or deleted a cluster role."""
        if kind.plural != ROLES:
            return
        roles = sorted(self.server.cache.all(ROLES), key=lambda role: role["metadata"]["name"])
        limit = meter.spent + EVENT_COST_MAX // 2
        for role in roles:
            if not role.get("aggregationRule"):
                continue
            try:
                with budget(max(0, limit - meter.spent)):
                    rules = gathered(role, roles)
            except TooExpensive:
                return  # the remaining roles keep their rules
            if rules != (role.get("rules") or []):
                request = Request(0, "update", ROLES, None, role["metadata"]["name"], user=APISERVER)
                self.server.handle(replace(request, body={**role, "rules": rules}), "")
                return  # the next one follows when this is stored


def gathered(role: Document, roles: list[Document]) -> list[Document]:
    """The rules of all roles that an aggregated role selects, without duplicates. Raises TooExpensive."""
    rules: dict[bytes, Document] = {}
    for selector in role["aggregationRule"].get("clusterRoleSelectors") or ():
        wanted = from_label_selector(selector)
        charge(len(roles))
        for other in roles:
            if other is not role and selects(wanted, other["metadata"].get("labels")):
                for rule in other.get("rules") or ():
                    text = orjson.dumps(rule, option=orjson.OPT_SORT_KEYS)
                    charge(1 + len(text) // 50)
                    rules.setdefault(text, rule)
    return list(rules.values())
