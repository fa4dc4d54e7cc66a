"""Prevents privilege escalation: users can write a role or a binding only if they have all the rights that it
gives, or the verb `escalate` or `bind` on the role.

Source: k8s `pkg/registry/rbac/*/policybased/storage.go`, `pkg/registry/rbac/validation/rule.go` and
`policy_compact.go`; component-helpers `auth/rbac/validation/policy_comparator.go`.
"""

from collections.abc import Iterable, Iterator
from itertools import product

import orjson

from ..api.document import Document
from ..api.errors import Forbidden, NotFound
from ..api.role_validation import RBAC
from ..kernel.cost import charge
from .admission.attempt import Objects
from .authentication import MASTERS, User
from .authorization import asked_by, decide
from .bootstrap_policy import RULES
from .messages import Request
from .rbac import Asked, missing_roles, role_of, rules_for

PROTECTED = ("roles", "clusterroles", "rolebindings", "clusterrolebindings")
# The garbage collector may change these fields of any role.
FREE_METADATA = ("ownerReferences", "finalizers", "managedFields")


class Escalation(Forbidden):
    """403 from the storage of roles and bindings, after the request was authorized."""

    def __init__(self, resource: str, name: str, why: str) -> None:
        super().__init__(resource, name, why)
        self.stage = "validation"


def check_escalation(
    request: Request, user: User, new: Document, old: Document | None, objects: Objects
) -> None:
    """Raise Forbidden if writing this role or binding would give rights that the user does not have."""
    if MASTERS in user.groups or (old is not None and essence(old) == essence(new)):
        return
    asked, name = asked_by(request), new["metadata"]["name"]
    resource = f"{asked.resource}.{RBAC}"
    if "roleRef" in new:
        reference = new["roleRef"]
        bind = Asked("bind", RBAC, f"{reference['kind'].lower()}s", asked.namespace, reference["name"])
        if decide(user, bind, objects).is_allowed:
            return
        role = role_of(new, objects)
        if role is None:
            raise NotFound(resource, reference["name"])
    elif decide(user, asked._replace(verb="escalate"), objects).is_allowed:
        return
    else:
        role = new
    held = list(rules_for(user, asked.namespace, objects))
    charge(len(held) // 10)
    if lacking := uncovered(role.get("rules") or (), held):
        why = (
            f'user "{user.name}" (groups={quoted(user.groups)}) is attempting to grant RBAC permissions not '
            f"currently held:\n{described(lacking)}"
        )
        if errors := missing_roles(user, asked.namespace, objects):
            why += f"; resolution errors: [{' '.join(errors)}]"
        raise Escalation(resource, name, why)
    is_aggregated = any("aggregationRule" in each for each in (new, old or {}))
    if is_aggregated and uncovered(RULES["cluster-admin"], held):  # it could select any role
        raise Escalation(resource, name, "must have cluster-admin privileges to use the aggregationRule")


def essence(document: Document) -> Document:
    metadata = {key: value for key, value in document["metadata"].items() if key not in FREE_METADATA}
    return {**document, "metadata": metadata}


def actions_of(rule: Document) -> Iterator[Asked]:
    """Yield each single action that a rule allows."""
    verbs, names = rule.get("verbs") or (), rule.get("resourceNames") or ("",)
    for group, resource, verb, name in product(
        rule.get("apiGroups") or (), rule.get("resources") or (), verbs, names
    ):
        yield Asked(verb, group, resource, name=name)
    for path, verb in product(rule.get("nonResourceURLs") or (), verbs):
        yield Asked(verb, "", "", path=path)


def uncovered(rules: Iterable[Document], held: list[Document]) -> list[Asked]:
    """The actions of `rules` that no rule in `held` allows. Raises TooExpensive."""
    lacking = []
    for rule in rules:
        for action in actions_of(rule):
            charge(2)
            if not any(map(action.is_in, held)):
                lacking.append(action)
    return lacking


def described(actions: list[Asked]) -> str:
    """A line for each resource with its verbs, and for each path and verb. Raises TooExpensive."""
    verbs: dict[Asked, list[str]] = {}
    for action in actions:
        charge(2 + sum(map(len, action)) // 20)  # a long name can be repeated in every line
        verbs.setdefault(action if action.path else action._replace(verb=""), []).append(action.verb)
    lines = set()
    for action, found in verbs.items():
        if action.path:
            what = f"NonResourceURLs:{quoted([action.path])}"
        else:
            what = f"APIGroups:{quoted([action.group])}, Resources:{quoted([action.resource])}"
            what += f", ResourceNames:{quoted([action.name])}" if action.name else ""
        lines.add(f"{{{what}, Verbs:{quoted(found[:1] if action.path else found)}}}")
    return "\n".join(sorted(lines))


def quoted(words: Iterable[str]) -> str:
    """A list as Go's %q prints it: ["get" "list"]."""
    return f"[{' '.join(orjson.dumps(word).decode() for word in words)}]"
