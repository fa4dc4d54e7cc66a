"""Answers the reviews of `kubectl auth`: who the user is, and what they may do.

Source: k8s `pkg/registry/authorization/*/rest.go`, `pkg/registry/authentication/*/rest.go`.
"""

from collections.abc import Callable
from typing import Any

from ..api.document import Document, get
from ..api.errors import BadRequest, Invalid, invalid
from ..api.sizes import charge_document
from ..kernel.clock import Instant
from .admission.attempt import Objects
from .authentication import User, authenticated
from .authorization import decide
from .rbac import Asked, joined_errors, missing_roles, rules_for
from .tokens import ISSUER, LEGACY_PREFIX, InvalidToken, verified

NO_NODE_RULES = "node authorizer does not support user rule resolution"


def user_info(user: User) -> Document:
    """A user as a review shows them."""
    return {"username": user.name, "groups": list(user.groups)}


def refused(field: str, value: object, why: str) -> Invalid:
    return Invalid("", "", [invalid(field, value, why)])


def asked_in(review: Document) -> Asked:
    """The action that an access review asks about. Raises Invalid."""
    asked, path = get(review, "spec.resourceAttributes"), get(review, "spec.nonResourceAttributes")
    if asked is None and path is None:
        why = "exactly one of nonResourceAttributes or resourceAttributes must be specified"
        raise refused("spec.resourceAttributes", None, why)
    if asked is None:
        return Asked(path.get("verb", ""), "", "", path=path.get("path", ""))
    if path is not None:
        why = "cannot be specified in combination with resourceAttributes"
        raise refused("spec.nonResourceAttributes", path, why)
    resource = "/".join(filter(None, (asked.get("resource"), asked.get("subresource"))))
    verb, group, namespace, name = (asked.get(key, "") for key in ("verb", "group", "namespace", "name"))
    return Asked(verb, group, resource, namespace, name)


def access(review: Document, user: User, objects: Objects) -> Document:
    """The status of an access review for a user."""
    is_allowed, reason, grant = decide(user, asked_in(review), objects)
    reason = grant.reason(user) if grant else reason
    return {"allowed": is_allowed, **({"reason": reason} if reason else {})}


def own_access(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    return access(review, user, objects)


def other_access(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    user = User(get(review, "spec.user", ""), tuple(get(review, "spec.groups", ())))
    if not user.name and not user.groups:
        raise refused("spec.user", "", "at least one of user or group must be specified")
    return access(review, user, objects)


def local_access(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    """The status of a review that is limited to its namespace."""
    if path := get(review, "spec.nonResourceAttributes"):
        shown = {"Path": path.get("path", ""), "Verb": path.get("verb", "")}
        raise refused("spec.nonResourceAttributes", shown, "disallowed on this kind of request")
    namespace = asked_in(review).namespace
    if namespace != get(review, "metadata.namespace"):
        raise refused("spec.resourceAttributes.namespace", namespace, "must match metadata.namespace")
    return other_access(review, user, objects, now)


def own_rules(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    """The rules that apply to the user in a namespace."""
    namespace = get(review, "spec.namespace")
    if not namespace:
        raise BadRequest("no namespace on request")
    errors = joined_errors(
        [*([NO_NODE_RULES] if user.node else ()), *missing_roles(user, namespace, objects)]
    )
    rules = []
    for rule in rules_for(user, namespace, objects):
        charge_document(rule)
        rules.append(rule)
    return {
        "resourceRules": [rule for rule in rules if "resources" in rule],
        "nonResourceRules": [rule for rule in rules if "nonResourceURLs" in rule],
        "incomplete": bool(user.node),
        **({"evaluationError": errors} if errors else {}),
    }


def own_name(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    return {"userInfo": user_info(user)}


def token(review: Document, user: User, objects: Objects, now: Instant) -> Document:
    """The user of a token."""
    text, audiences = get(review, "spec.token"), get(review, "spec.audiences") or [ISSUER]
    if not text:
        raise BadRequest("token is required for TokenReview in authentication")
    try:
        claims = verified(text, objects, now, audiences)
    except InvalidToken as error:
        return {"user": {}, "error": error.why}
    private = claims.get("kubernetes.io", {})
    uid = get(private, "serviceaccount.uid") or claims.get(f"{LEGACY_PREFIX}service-account.uid")
    extra = {
        f"authentication.kubernetes.io/{kind}-{field}": [value]
        for kind in ("pod", "node")
        for field in ("name", "uid")
        if (value := get(private, (kind, field)))
    }
    return {
        "authenticated": True,
        "user": {
            **user_info(authenticated(claims["sub"])),
            "uid": uid if isinstance(uid, str) else "",  # anybody can sign a token with other claims
            **({"extra": extra} if extra else {}),
        },
        "audiences": [each for each in audiences if each in claims.get("aud", (ISSUER,))],
    }


Answer = Callable[[Document, User, Objects, Instant], Any]
ANSWERS: dict[str, Answer] = {
    "selfsubjectreviews": own_name,
    "tokenreviews": token,
    "selfsubjectaccessreviews": own_access,
    "localsubjectaccessreviews": local_access,
    "subjectaccessreviews": other_access,
    "selfsubjectrulesreviews": own_rules,
}
