"""Finds the kinds that CustomResourceDefinitions add to an API server, and deletes their objects with them.

Source: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`,
`pkg/controller/finalizer/crd_finalizer.go`.
All API servers are alike, so the one that stored a change continues the work. If it fails, another one does
so within a minute.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from ..api.accepted_names import with_accepted_names
from ..api.custom_kinds import CustomResource, custom_kind
from ..api.document import Document
from ..api.resource import Resource
from ..api.resources.customresourcedefinition import CLEANUP, CustomResourceDefinition
from ..api.times import timestamp
from ..kernel.cost import EVENT_COST_MAX, budget
from ..kernel.world import World
from .authentication import APISERVER
from .messages import Request
from .watch_cache import DEFINITIONS, WatchCache

if TYPE_CHECKING:
    from .server import APIServer


def find_custom_kind(request: Request, cache: WatchCache) -> type[Resource] | None:
    """The custom kind of a request, or None if it is not defined."""
    definition = cache.find(DEFINITIONS, request.resource)
    if definition is None or not is_established(definition):
        return None
    return custom_kind(definition, request.options.get("apiVersion", ""))


def is_established(definition: Document) -> bool:
    """Whether the kind of a definition is served."""
    return CustomResourceDefinition(definition).is_true("Established")


def custom_kinds(cache: WatchCache) -> tuple[type[CustomResource], ...]:
    """All custom kinds, in every version that is served."""
    kinds = [
        custom_kind(definition, version["name"])
        for definition in filter(is_established, cache.all(DEFINITIONS))
        for version in definition["spec"]["versions"]
    ]
    return tuple(kind for kind in kinds if kind is not None)


def kinds_defined_in(world: World) -> tuple[type[CustomResource], ...]:
    """The custom kinds of a world, from the first API server that has read etcd. For discovery."""
    for machine in world.machines.values():
        server = cast("APIServer | None", machine.components.get("api-server"))
        if server is not None and server.cache.is_filled:
            return custom_kinds(server.cache)
    return ()


class Definitions:
    """Deletes the objects of a deleted definition, and then removes its finalizer."""

    def __init__(self, server: APIServer) -> None:
        self.server = server

    def written(self, kind: type[Resource], document: Document) -> None:
        """Continue the deletion after this server has written a definition or a custom object."""
        if kind is not CustomResourceDefinition and not issubclass(kind, CustomResource):
            return
        self.clean_up(document["metadata"]["name"] if kind is CustomResourceDefinition else kind.plural)
        if kind is CustomResourceDefinition:
            self.accept_names()

    def accept_names(self) -> None:
        """Give the definitions that wait for a name another try. Every write decides about the names."""
        definitions = self.server.cache.all(DEFINITIONS)
        for definition in map(CustomResourceDefinition, definitions):
            if definition.is_true("NamesAccepted"):
                continue
            now = timestamp(self.server.clock)
            if with_accepted_names(definition.document, definitions, now) is not definition.document:
                self.patch(definition.name, {})

    def patch(self, name: str, body: Document) -> None:
        """Change a definition."""
        options = {"patchType": "merge"}
        self.ask(Request(0, "patch", DEFINITIONS, None, name, body=body, options=options, user=APISERVER))

    def resume(self) -> None:
        """Continue all deletions, in case a failure has interrupted one."""
        with budget(EVENT_COST_MAX):  # for all requests together; those that fail are repeated next time
            for name, cached in list(self.server.cache.of_kind(DEFINITIONS).items()):
                if "deletionTimestamp" in cached.document["metadata"]:
                    self.server.world.because = cached.because
                    self.clean_up(name)

    def clean_up(self, name: str) -> None:
        """Take the next step if this definition is being deleted."""
        definition = self.server.cache.find(DEFINITIONS, name)
        if definition is None or not CustomResourceDefinition(definition).is_being_deleted:
            return
        if any(
            operation.parent and operation.kind.plural == name
            for operation in self.server.writes.operations_in_flight()
        ):
            return  # or each deleted object would start another deletion of all the others
        remaining = [
            document
            for document in self.server.cache.all(name)
            if "deletionTimestamp" not in document["metadata"]
        ]
        if remaining and is_established(definition):
            self.ask(Request(0, "deletecollection", name, user=APISERVER))
        elif not self.server.cache.of_kind(name) or not is_established(definition):
            finalizers = CustomResourceDefinition.finalizers.of(definition)
            if CLEANUP in finalizers:
                others = [finalizer for finalizer in finalizers if finalizer != CLEANUP]
                self.patch(name, {"metadata": {"finalizers": others or None}})

    def ask(self, request: Request) -> None:
        """Have the server handle a request of its own."""
        self.server.handle(request, "")
