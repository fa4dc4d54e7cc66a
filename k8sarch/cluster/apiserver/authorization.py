"""Authorization: the group system:masters may do everything. For all others, the node authorizer
(node_authorizer.py) or RBAC (rbac.py) must allow a request, unless --authorization-mode names others.

Source: k8s `pkg/kubeapiserver/authorizer/reload.go`; apiserver `pkg/endpoints/filters/authorization.go` and
`impersonation.go`, `pkg/endpoints/request/requestinfo.go`.
"""

from contextlib import suppress
from typing import NamedTuple

from ..api.errors import BadRequest, Forbidden, StatusError
from ..api.resources import BY_PLURAL
from ..api.selectors import parse_fields
from .admission.attempt import Objects
from .authentication import (
    ACCOUNT_PREFIX,
    ANONYMOUS,
    AUTHENTICATED,
    MASTERS,
    UNAUTHENTICATED,
    User,
    authenticated,
)
from .messages import Request
from .node_authorizer import node_refusal
from .rbac import Asked, Grant, grant_for, joined_errors, missing_roles

STREAMS = ("exec", "attach", "portforward")
GROUPS = {plural: kind.group() for plural, kind in BY_PLURAL.items()}


class ForbiddenPath(StatusError):
    """403 for a path that belongs to no kind."""

    code, reason = 403, "Forbidden"


class Decision(NamedTuple):
    """`reason` explains a refusal, and can be empty. `grant`: the rule that allows it, if RBAC decided."""

    is_allowed: bool
    reason: str = ""
    grant: Grant | None = None


ALLOWED = Decision(True)


def decide(user: User, asked: Asked, objects: Objects) -> Decision:
    """Ask the authorizers in turn, until one allows the action."""
    modes = objects.settings.authorization_modes
    if MASTERS in user.groups or "AlwaysAllow" in modes:
        return ALLOWED
    refusal = node_refusal(user.node, asked, objects) if user.node and "Node" in modes else ""
    if refusal is None:
        return ALLOWED
    if "RBAC" not in modes:
        return Decision(False, "Everything is forbidden." if "AlwaysDeny" in modes else refusal)
    if grant := grant_for(user, asked, objects):
        return Decision(True, "", grant)
    missing = joined_errors(missing_roles(user, asked.namespace, objects))
    return Decision(False, "\n".join(filter(None, (refusal, missing and f"RBAC: {missing}"))))


def asked_by(request: Request) -> Asked:
    """What the authorizers see of a request. They do not see its body, and so not the name of a new
    object."""
    verb, options = request.verb, request.options
    if isinstance(options.get("forPath"), tuple):
        return Asked("get", "", "", path=options["forPath"][0])
    plural, _, group = request.resource.partition(".")
    name, node = request.name or "", ""
    if verb == "create" and not request.subresource:
        name = ""
    elif request.subresource in STREAMS:
        verb = "create"  # also for the GET of a WebSocket, since 1.35
    elif verb == "patch" and options.get("isUpdate") is True:
        verb = "update"
    elif verb in ("list", "watch") and options.get("fieldSelector"):
        with suppress(BadRequest):  # reported after authorization
            selected = {path: value for path, value, equal in parse_fields(options["fieldSelector"]) if equal}
            name, node = name or selected.get("metadata.name", ""), selected.get("spec.nodeName", "")
    # A RoleBinding can give rights to its own namespace.
    namespace = (request.name or "") if plural == "namespaces" and name == request.name else request.namespace
    resource = f"{plural}/{request.subresource}" if request.subresource else plural
    return Asked(verb, GROUPS.get(request.resource, group), resource, namespace or "", name, "", node)


def authorize(user: User, request: Request, objects: Objects) -> None:
    """Raise Forbidden unless the user may send the request. Does not check whether the resource exists."""
    if MASTERS not in user.groups:
        demand(user, asked_by(request), objects)


def demand(user: User, asked: Asked, objects: Objects) -> None:
    """Raise Forbidden unless the user may do this."""
    is_allowed, reason, _ = decide(user, asked, objects)
    if is_allowed:
        return
    if asked.path:
        raise ForbiddenPath(f'forbidden: User "{user.name}" cannot {asked.verb} path "{asked.path}"')
    plural = asked.resource.partition("/")[0]
    where = f'in the namespace "{asked.namespace}"' if asked.namespace else "at the cluster scope"
    raise Forbidden(
        f"{plural}.{asked.group}" if asked.group else plural,
        asked.name,
        f'User "{user.name}" cannot {asked.verb} resource "{asked.resource}" in API group "{asked.group}" '
        f"{where}{reason and ': '}{reason}",
    )


def impersonated(user: User, request: Request, objects: Objects) -> User:
    """The user that a request impersonates, or its sender. Raises Forbidden if the sender may not do that."""
    name = str(request.options.get("impersonateUser") or "")
    if not name:
        return user
    groups = given = tuple(filter(None, str(request.options.get("impersonateGroups") or "").split(",")))
    namespace, colon, account = name.removeprefix(ACCOUNT_PREFIX).partition(":")
    if name.startswith(ACCOUNT_PREFIX) and colon:
        demand(user, Asked("impersonate", "", "serviceaccounts", namespace, account), objects)
        groups = given or authenticated(name).groups
    else:
        demand(user, Asked("impersonate", "", "users", name=name), objects)
    for group in given:
        demand(user, Asked("impersonate", "", "groups", name=group), objects)
    everybody = UNAUTHENTICATED if name == ANONYMOUS or UNAUTHENTICATED in groups else AUTHENTICATED
    return User(name, tuple(dict.fromkeys((*groups, everybody))))
