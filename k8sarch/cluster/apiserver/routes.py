"""Converts an HTTP method and path to a Request.

Source: apiserver `pkg/endpoints/request/requestinfo.go`.
"""

from typing import Any
from urllib.parse import parse_qs, unquote, urlsplit

from ..api.custom_kinds import CustomResource
from ..api.errors import BadRequest, MethodNotAllowed, NoSuchPath, NotFound, UnsupportedMediaType
from ..api.resource import Resource
from ..api.resources import BY_PLURAL, RESOURCES
from ..api.times import SECONDS_MAX
from .definitions import find_custom_kind
from .flow_control.reports import REPORTS
from .health import is_health_path
from .log_options import is_true
from .messages import Request
from .options import with_checked_options
from .watch_cache import WatchCache

PATCH_TYPES = {
    "application/json-patch+json": "json",
    "application/merge-patch+json": "merge",
    "application/strategic-merge-patch+json": "strategic",
    "application/apply-patch+yaml": "apply",
}
FLAGS = ("watch", "allowWatchBookmarks", "sendInitialEvents")
LISTS = ("command",)
NUMBERS = ("gracePeriodSeconds", "timeoutSeconds")
FIELDS_MAX = 64  # parameters of a query; a client sends ten at most
GROUPS = frozenset(kind.group() for kind in RESOURCES)
READS_OF_PART = ("get", "update", "patch")
PARTS: dict[str, tuple[str, ...]] = {  # subresource → its verbs
    "status": READS_OF_PART,
    "scale": READS_OF_PART,
    "ephemeralcontainers": READS_OF_PART,
    "resize": READS_OF_PART,
    "finalize": ("update",),
    "binding": ("create",),
    "eviction": ("create",),
    "log": ("get",),
    "exec": ("get", "create"),
    "attach": ("get", "create"),
    "portforward": ("get", "create"),
    "proxy": ("get", "create", "update", "patch", "delete"),
    "token": ("create",),
    "approval": READS_OF_PART,
}


def kind_of(request: Request, cache: WatchCache | None = None) -> type[Resource]:
    """The kind of a request. Custom kinds are looked up in `cache`. Raises NoSuchPath, MethodNotAllowed or
    BadRequest for an impossible request."""
    kind = BY_PLURAL.get(request.resource) or (find_custom_kind(request, cache) if cache else None)
    if kind is None or (request.namespace and not kind.namespaced):
        raise NoSuchPath()
    part = request.subresource
    if part:
        if part not in kind.subresources and issubclass(kind, CustomResource):
            raise NotFound(kind.qualified(), request.name or "")
        if part not in kind.subresources:
            raise NoSuchPath()
        if request.verb not in PARTS[part]:
            raise MethodNotAllowed(kind.qualified(), request.verb)
    elif request.verb not in kind.verbs:
        raise MethodNotAllowed(kind.qualified(), request.verb)
    if (
        kind.namespaced
        and not request.namespace
        and request.verb not in ("list", "watch", "deletecollection")
    ):
        raise BadRequest(
            "the server could not find the requested resource: an empty namespace may not be set during "
            "creation"
        )
    return kind


def parse(
    number: int,
    method: str,
    target: str,
    body: Any = None,
    content_type: str = "application/json",
    user: str = "kubernetes-admin",
) -> Request:
    """Parse an HTTP method and target ("/apis/apps/v1/namespaces/shop/deployments/web?…"). Raises
    StatusError."""
    try:
        split = urlsplit(target, allow_fragments=False)  # a "#" must not hide the token that follows
    except ValueError as error:  # "//[" has an invalid host
        raise NoSuchPath() from error
    if method == "GET" and (is_health_path(split.path) or split.path in REPORTS):
        options = {**options_of(split.query), "forPath": (split.path, split.query)}
        return Request(number, "get", "", options=options, user=user)
    parts = [unquote(part) for part in split.path.split("/") if part]
    group_version, rest = group_of(parts)
    namespace = None
    if (
        len(rest) >= 3
        and rest[0] == "namespaces"
        and not (len(rest) == 3 and rest[2] in BY_PLURAL["namespaces"].subresources)
    ):
        namespace, rest = rest[1], rest[2:]
    if not rest or len(rest) > 3:
        raise NoSuchPath()
    resource, options = rest[0], options_of(split.query)
    kind = BY_PLURAL.get(resource)
    if kind is None or kind.api_version != group_version:
        group, _, version = group_version.rpartition("/")
        if "." not in group or group in GROUPS:
            raise NoSuchPath()
        kind, resource = None, f"{resource}.{group}"  # the server knows whether it is defined
        options["apiVersion"] = version
    name = rest[1] if len(rest) > 1 else None
    part = rest[2] if len(rest) > 2 else None
    verb = verb_of(method, name, options.pop("watch", False), kind.qualified() if kind else resource)
    if verb == "patch":
        media = content_type.partition(";")[0].strip()
        if media not in PATCH_TYPES:
            raise UnsupportedMediaType(
                "the body of the request was in an unknown format - accepted media types include: "
                + ", ".join(PATCH_TYPES)
            )
        options["patchType"] = PATCH_TYPES[media]
    if verb in ("create", "update", "patch"):
        options["tracksFields"] = True
    request = Request(number, verb, resource, namespace, name, part, body, options, user)
    if kind is not None:
        kind_of(request)
        if verb == "deletecollection" and kind.namespaced and not namespace:
            raise MethodNotAllowed(kind.qualified(), verb)
    return with_checked_options(request, kind)


def group_of(parts: list[str]) -> tuple[str, list[str]]:
    """Split a path into its group and version, and the rest."""
    match parts:
        case ["api", "v1", *rest]:
            return "v1", rest
        case ["apis", group, version, *rest]:
            return f"{group}/{version}", rest
    raise NoSuchPath()


def verb_of(method: str, name: str | None, watches: bool, resource: str) -> str:
    """The verb of an HTTP method for this path."""
    match method:
        case "GET" | "HEAD":
            return "watch" if watches else "get" if name else "list"
        case "POST":
            return "create"
        case "PUT" if name:
            return "update"
        case "PATCH" if name:
            return "patch"
        case "DELETE":
            return "delete" if name else "deletecollection"
    raise MethodNotAllowed(resource, method.lower())


def options_of(query: str) -> dict[str, Any]:
    """Parse a query: flags as bools, seconds as numbers, everything else as text."""
    try:
        fields = parse_qs(query, keep_blank_values=True, max_num_fields=FIELDS_MAX)
    except ValueError as error:
        raise BadRequest(f"the query has more than {FIELDS_MAX} fields") from error
    options: dict[str, Any] = {}
    for key, values in fields.items():
        value = values[-1]
        if key in FLAGS:
            options[key] = is_true(value)
        elif key in NUMBERS:
            if not value.isascii() or not value.removeprefix("-").isdigit() or len(value) > 18:
                raise BadRequest(f'strconv.ParseInt: parsing "{value[:40]}": invalid syntax')
            if abs(int(value)) > SECONDS_MAX:
                raise BadRequest(f'strconv.ParseInt: parsing "{value}": value out of range')
            options[key] = int(value)
        elif key in LISTS:
            options[key] = values
        else:
            options[key] = value
    return options
