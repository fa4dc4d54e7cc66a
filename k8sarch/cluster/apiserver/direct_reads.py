"""Answers a program in a container that reads the API with curl or wget.

Simplified: the first API server that is ready answers programs in containers at once, from its cache. They
cannot write or watch.
"""

from urllib.parse import parse_qs

import orjson

from ..api.document import Document
from ..api.errors import MethodNotAllowed, NoSuchPath, NotFound, StatusError
from ..api.sizes import charge_document
from ..kernel.cost import charge_bytes
from ..kernel.world import World
from . import routes
from .authentication import ANONYMOUS, User, authenticated
from .authorization import authorize, demand
from .discovery import discovered
from .health import HEALTH
from .limits import request_budget
from .messages import Request
from .rbac import Asked
from .reads import list_document, selection_of
from .server import APIServer


def read_api(world: World, target: str, token: str, method: str = "GET") -> tuple[int, str] | None:
    """Return status and body of a request; None if no API server is ready. `token`: the bearer token, or
    ""."""
    servers = [world.process_as(f"{machine}/api-server", APIServer) for machine in world.machines]
    server = next((each for each in servers if each is not None and each.is_ready), None)
    if server is None:
        return None
    try:
        user = server.bearer(token) if token else authenticated(ANONYMOUS)
        document = answer_of(server, target, user, method)
    except StatusError as error:
        return error.code, indented(error.status())
    return 200, document if isinstance(document, str) else indented(document)


def indented(document: Document) -> str:
    """A document as programs get it that people read."""
    return orjson.dumps(document, option=orjson.OPT_INDENT_2).decode()


def answer_of(server: APIServer, target: str, user: User, method: str) -> Document | str:
    """Return what the user reads at a path. Raises StatusError."""
    path, _, query = target.partition("?")
    try:
        request = routes.parse(0, method, target, None, user=user.name)
    except NoSuchPath:  # not the path of a kind
        with request_budget(Request(0, "get", "")):
            demand(user, Asked("get", "", "", path=path), server.writes.objects)
        return "ok" if path in HEALTH else discovered(path)
    with request_budget(request):
        return objects_for(server, request, user, query)


def objects_for(server: APIServer, request: Request, user: User, query: str) -> Document:
    """Return the object or the list that a request reads. Raises StatusError, TooExpensive."""
    authorize(user, request, server.writes.objects)
    kind = routes.kind_of(request, server.cache)
    if request.subresource or request.verb not in ("get", "list") or parse_qs(query).get("watch"):
        raise MethodNotAllowed(kind.qualified(), request.verb)
    found = [cached.document for _, cached in server.cache.selected(kind.plural, selection_of(request, kind))]
    for document in found:
        charge_bytes(charge_document(document).bytes)
    if request.verb == "list":
        return list_document(kind, found, server.cache.revision)
    if not found:
        raise NotFound(kind.qualified(), request.name or "")
    return found[0]
