"""Answers a program in a container that reads the API with curl or wget.

Simplified: the API servers that are ready answer programs in containers in turn, from their cache. These
cannot write or watch, and do not notice if their server ends before it answers.
"""

from collections.abc import Callable
from dataclasses import dataclass
from urllib.parse import parse_qs

import orjson

from ..api.document import Document
from ..api.errors import MethodNotAllowed, NoSuchPath, NotFound, StatusError
from ..api.sizes import charge_document
from ..kernel.clock import Duration
from ..kernel.component import RUNNING
from ..kernel.cost import Cost, charge_bytes, meter
from ..kernel.world import World
from . import routes
from .authentication import ANONYMOUS, User
from .authorization import authorize, demand
from .discovery import discovery_document, served_version
from .flow_control.dispatcher import REJECTION, REQUEST_TIMEOUT
from .flow_control.levels import Ticket
from .flow_control.reports import REPORTS, report
from .flow_control.work import CONTAINER
from .health import answer_health, is_health_path
from .limits import request_budget
from .messages import Request
from .rbac import Asked
from .reads import list_document, selection_of
from .server import APIServer

Answer = tuple[int, str]  # status and body
REQUEST_COUNT_KEY = "requests of containers"


@dataclass(eq=False, slots=True)
class DirectRead:
    """One request. `then(answer, cost)` gets an answer that flow control has delayed."""

    server: APIServer
    target: str
    then: Callable[[Answer, Cost], None]

    def send(self, token: str, method: str, timeout: Duration) -> Answer | None:
        """Return the answer, or None if it comes later. `token`: the bearer token, or "". A client without
        `timeout` cannot wait, and bypasses flow control."""
        server = self.server
        number = server.world.milestones.get(REQUEST_COUNT_KEY, 0)
        try:
            user = server.identify_bearer(token) if token else server.identify(ANONYMOUS)
            try:
                request = routes.parse(number, method, self.target, None, user=user.name)
            except NoSuchPath:  # not the path of a kind
                request = Request(number, "get", "", options={"forPath": (self.target.partition("?")[0],)})
        except StatusError as error:
            return error.code, format_json(error.status())
        if not timeout or server.flow_control.admit(request, CONTAINER, user, self.on_delayed):
            return self.answer(request, user)
        if timeout < REQUEST_TIMEOUT:
            server.after(timeout, server.flow_control.cancel, (CONTAINER, number))
        return None

    def on_delayed(self, ticket: Ticket, error: StatusError | None) -> None:
        before = meter.spent
        if error is None:
            answer = self.answer(ticket.request, ticket.user)
        else:
            self.server.flow_control.release((CONTAINER, ticket.request.id))
            answer = error.code, f"{REJECTION}\n" if error.code == 429 else format_json(error.status())
        self.then(answer, meter.spent - before)

    def answer(self, request: Request, user: User) -> Answer:
        server, (path, _, query) = self.server, self.target.partition("?")
        server.flow_control.release((CONTAINER, request.id))
        try:
            with request_budget(request):
                if request.resource:
                    return 200, format_json(read_objects(server, request, user, query))
                demand(user, Asked("get", "", "", path=path), server.writes.objects)
                if path == "/version":
                    return 200, format_json(served_version(server.world, server.address))
                if path in REPORTS:
                    return 200, report(server.flow_control, path)
            if is_health_path(path):
                return answer_health(server, self.target)
            return 200, format_json(discovery_document(path))
        except StatusError as error:
            return error.code, format_json(error.status())


def next_server(world: World, client: str) -> APIServer | None:
    """Choose the server for a request from the process at the address `client`."""
    servers = [world.process_as(f"{machine}/api-server", APIServer) for machine in world.machines]
    ready = [
        server
        for server in servers
        if server
        and server.alive == RUNNING
        and server.is_ready
        and world.reaches(client, server.address, None)
    ]
    count = world.milestones[REQUEST_COUNT_KEY] = world.milestones.get(REQUEST_COUNT_KEY, 0) + 1
    return ready[count % len(ready)] if ready else None


def format_json(document: Document) -> str:
    """A document as programs get it that people read."""
    return orjson.dumps(document, option=orjson.OPT_INDENT_2).decode()


def read_objects(server: APIServer, request: Request, user: User, query: str) -> Document:
    """Return the object or the list that a request reads. Raises StatusError, TooExpensive."""
    authorize(user, request, server.writes.objects)
    kind = routes.kind_of(request, server.cache)
    if request.subresource or request.verb not in ("get", "list") or parse_qs(query).get("watch"):
        raise MethodNotAllowed(kind.qualified(), request.verb)
    documents = [
        cached.document for _, cached in server.cache.selected(kind.plural, selection_of(request, kind))
    ]
    for document in documents:
        charge_bytes(charge_document(document).bytes)
    if request.verb == "list":
        return list_document(kind, documents, server.cache.revision)
    if not documents:
        raise NotFound(kind.qualified(), request.name or "")
    return documents[0]
