"""Records which stage each notable request reached, for the detailed view of the API server.

Requests by people, refused writes and the creation of pods are notable. The entries are in
`world.traces.api`. Making them is not metered, so they do not change what a cluster does.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from ..api.document import Document, get
from ..api.errors import StatusError
from ..api.resources import BY_PLURAL
from ..kernel.clock import Instant
from ..kernel.cost import TooExpensive, budget, unmetered
from ..kernel.world import World
from .admission.attempt import Objects
from .authentication import User
from .authorization import asked_by, decide
from .messages import Request
from .node_authorizer import READ
from .rbac import Asked
from .stages import stage_of

KUBECTL = "workstation/kubectl"
PEOPLE = (KUBECTL, "workstation/api-client")
TEXT_MAX, MESSAGE_MAX = 100, 400  # characters
CHANGES_MAX = 4
SEARCH_COST_MAX = 5_000
OPEN_MAX = 100


@dataclass(slots=True)
class Entry:
    """One request. `code` is 0 while it is in progress, or if it reached no server."""

    at: Instant
    command: int  # the change of the command that sent it; 0 for the request of a component
    client: str
    server: str
    agent: str
    verb: str
    resource: str  # with its subresource
    namespace: str
    name: str
    credential: str  # "certificate" or "token"
    impersonates: bool
    user: str
    groups: tuple[str, ...] = ()
    grant: str = ""  # the reason that RBAC gives, or "built in" for system:masters and nodes
    rule: Document | None = None  # of the role that allows it
    changes: tuple[tuple[str, str], ...] = ()  # admission plugin, and a field that it changed
    webhooks: tuple[str, ...] = ()
    code: int = 0
    reason: str = ""
    message: str = ""
    stage: str = ""  # that refused it (stages.py), "flow control" or "connection"
    revision: str = ""  # under which etcd stored it

    @property
    def asked(self) -> Asked:
        kind = BY_PLURAL.get(self.resource.partition("/")[0])
        plural, slash, part = self.resource.partition("/")
        plural, _, group = plural.partition(".")
        group = kind.group() if kind else group
        return Asked(self.verb, group, plural + slash + part, self.namespace, self.name)


class Audit:
    """The notable requests that one API server is working on."""

    __slots__ = ("world", "server", "open")

    def __init__(self, world: World, server: str) -> None:
        self.world = world
        self.server = server
        self.open: dict[tuple[str, int], Entry] = {}  # by client and number of the request

    def identified(self, request: Request, client: str, user: User, objects: Objects) -> None:
        """A request has passed authentication."""
        is_new_pod = request.verb == "create" and request.resource == "pods" and not request.subresource
        if (self.world.traces.command and client in PEOPLE) or (is_new_pod and request.agent):
            entry = self.open[client, request.id] = entry_for(self.world, request, client, self.server)
            authorize(entry, request, user, objects)
            if len(self.open) > OPEN_MAX:
                del self.open[next(iter(self.open))]
            if entry.verb not in READ:
                keep(self.world, entry)

    def admitted(self, request: Request, client: str, changes: list[Any], webhooks: dict[str, str]) -> None:
        """Admission has run. `changes`: plugin, the document before it, and the one after it."""
        if entry := self.open.get((client, request.id)):
            found = [
                (plugin, min(differences(old, new), key=len, default="")) for plugin, old, new in changes
            ]
            entry.changes = tuple((plugin, path[:TEXT_MAX]) for plugin, path in found if path)[:CHANGES_MAX]
            entry.webhooks = tuple(key.rpartition("/")[2] for key in webhooks)[:CHANGES_MAX]

    def answered(self, client: str, number: int, code: int, body: Any) -> None:
        """A request has succeeded."""
        if entry := self.open.pop((client, number), None):
            entry.code = code
            if entry.verb not in READ:
                entry.name = entry.name or get(body, "metadata.name") or ""
                entry.revision = get(body, "metadata.resourceVersion") or ""
            keep(self.world, entry)

    def refused(self, request: Request, client: str, error: StatusError, is_routine: bool) -> None:
        entry = self.open.pop((client, request.id), None)
        if entry is None:
            is_wanted = self.world.traces.command if client in PEOPLE else error.code == 401 or not is_routine
            if not is_wanted:
                return
            entry = entry_for(self.world, request, client, self.server)
        entry.code, entry.reason, entry.stage = error.code, error.reason, stage_of(error)
        entry.message = error.message[:MESSAGE_MAX]
        keep(self.world, entry)


def note_unanswered(world: World, request: Request, client: str, why: str) -> None:
    """Record a person's request that no API server answered."""
    if client in PEOPLE and world.traces.command:
        entry = entry_for(world, request, client, "")
        entry.stage, entry.message = "connection", why[:MESSAGE_MAX]
        keep(world, entry)


def entry_for(world: World, request: Request, client: str, server: str) -> Entry:
    resource = f"{request.resource}/{request.subresource}" if request.subresource else request.resource
    resource = resource or asked_by(request).path
    texts = (request.agent, request.verb, resource, request.namespace, request.name)
    agent, verb, resource, namespace, name = (str(text or "")[:TEXT_MAX] for text in texts)
    credential = "token" if request.options.get("token") else "certificate"
    impersonates = "impersonateUser" in request.options
    command = world.traces.command if client in PEOPLE else 0
    what = verb, resource, namespace, name
    return Entry(
        world.now, command, client, server, agent, *what, credential, impersonates, request.user[:TEXT_MAX]
    )


def authorize(entry: Entry, request: Request, user: User, objects: Objects) -> None:
    """Record who sent a request, and what allows it."""
    entry.user, entry.groups = user.name[:TEXT_MAX], user.groups[:CHANGES_MAX]
    with unmetered(), suppress(TooExpensive), budget(SEARCH_COST_MAX):
        is_allowed, _, grant = decide(user, asked_by(request), objects)
        if grant is not None:
            entry.rule, entry.grant = grant.rule, grant.reason(user)
        elif is_allowed:
            entry.grant = "built in"


def keep(world: World, entry: Entry) -> None:
    """Add an entry, and drop those that it supersedes. Of the reads of one command, the first is
    kept until a write or a refusal follows. Of a component's repeated requests, the last is kept."""
    entries = world.traces.api
    if any(each is entry for each in entries):
        others = [each for each in entries if each is not entry and not each.command and is_like(each, entry)]
    elif entry.command:
        others = [each for each in entries if each.command == entry.command]
        if others and entry.verb in READ and entry.code not in (0, 401, 403):
            return
        others = [each for each in others if each.verb in READ]
    else:
        others = [each for each in entries if not each.command and is_like(each, entry)]
    kept = [each for each in entries if all(each is not other for other in others)]
    entries.clear()
    entries.extend(kept if any(each is entry for each in kept) else [*kept, entry])


def is_like(one: Entry, other: Entry) -> bool:
    return all(
        getattr(one, name) == getattr(other, name) for name in ("user", "resource", "namespace", "code")
    )


def differences(old: Document, new: Document, depth: int = 3) -> Iterator[str]:
    """Yield the paths of the fields that are new or different."""
    for key, value in new.items():
        before = old.get(key)
        if value is before:
            continue
        if depth and isinstance(value, dict) and isinstance(before, dict):
            yield from (f"{key}.{path}" for path in differences(before, value, depth - 1))
        elif value != before:
            yield key
