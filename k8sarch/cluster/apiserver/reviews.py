"""Answers the reviews of `kubectl auth`: who the user is, and what they may do.

Source: k8s `pkg/registry/authorization/*/rest.go`, `pkg/registry/authentication/*/rest.go`.
"""

from collections.abc import Callable
from typing import Any

from ..api.document import Document, get
from ..api.errors import Invalid, Unauthorized, invalid
from ..api.sizes import charge_document
from ..kernel.clock import Instant
from .admission.attempt import Objects
from .authentication import User, authenticated
from .authorization import reason_for
from .rbac import Asked, rules_for
from .tokens import bearer

NO_PATHS = "this cluster has no rules for paths"


def user_info(user: User) -> Document:
    """A user as a review shows them."""
    return {"username": user.name, "groups": list(user.groups)}


def access(review: Document, user: User, objects: Objects) -> Document:
    """The status of an access review for a user."""
    asked = get(review, "spec.resourceAttributes")
    if asked is None:
        path = get(review, "spec.nonResourceAttributes")
        if path is None:
            problem = invalid(
                "spec.resourceAttributes",
                None,
                "exactly one of nonResourceAttributes or resourceAttributes must be specified",
            )
            raise Invalid(f"{review['kind']}.authorization.k8s.io", "", [problem])
        return {"allowed": path.get("verb") == "get", "reason": NO_PATHS}
    resource = asked.get("resource", "")
    part = asked.get("subresource")
    why = reason_for(
        user,
        Asked(
            asked.get("verb", ""),
            asked.get("group", ""),
            f"{resource}/{part}" if part else resource,
            asked.get("namespace", ""),
            asked.get("name", ""),
        ),
        objects,
    )
    return {"allowed": True, "reason": why} if why else {"allowed": False}


def own_access(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    return access(review, user, objects)


def other_access(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    spec = review.get("spec") or {}
    name = spec.get("user") or ""
    groups = tuple(spec.get("groups") or ())
    return access(review, User(name, groups or (authenticated(name).groups if name else ())), objects)


def own_rules(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    """The rules that apply to the user in a namespace."""
    rules = []
    for rule, _ in rules_for(user, get(review, "spec.namespace", ""), objects):
        charge_document(rule)
        rules.append(rule)
    return {
        "resourceRules": [rule for rule in rules if "resources" in rule],
        "nonResourceRules": [rule for rule in rules if "nonResourceURLs" in rule],
        "incomplete": False,
    }


def own_name(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    return {"userInfo": user_info(user)}


def token(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    """The user of a token."""
    try:
        return {
            "authenticated": True,
            "user": user_info(bearer(str(get(review, "spec.token", "")), objects, now)),
        }
    except Unauthorized:
        return {"error": "invalid bearer token"}


Answer = Callable[[Document, User, Objects, Instant], Any]
ANSWERS: dict[str, Answer] = {
    "selfsubjectreviews": own_name,
    "tokenreviews": token,
    "selfsubjectaccessreviews": own_access,
    "localsubjectaccessreviews": other_access,
    "subjectaccessreviews": other_access,
    "selfsubjectrulesreviews": own_rules,
}
