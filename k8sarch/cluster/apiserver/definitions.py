"""Finds the kinds that CustomResourceDefinitions add to an API server, and deletes their objects with them.

Source: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`,
`pkg/controller/finalizer/crd_finalizer.go`.
Simplified: the server that handled the deletion cleans up. If it fails, another one does so within a minute.
Simplified: if you remove the finalizer of a definition by hand, its remaining objects stay in etcd. They are
not listed when the kind is defined again, until the API server restarts.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from ..api.custom_kinds import CustomResource, custom_kind
from ..api.document import Document
from ..api.resource import Resource
from ..api.resources.customresourcedefinition import CLEANUP, CustomResourceDefinition
from ..kernel.cost import EVENT_COST_MAX, budget
from ..kernel.world import World
from .authentication import APISERVER
from .messages import Request
from .watch_cache import DEFINITIONS, WatchCache

if TYPE_CHECKING:
    from .server import APIServer


def defined_kind(request: Request, cache: WatchCache) -> type[Resource] | None:
    """The custom kind of a request, or None if it is not defined."""
    definition = cache.find(DEFINITIONS, request.resource)
    return None if definition is None else custom_kind(definition, request.options.get("apiVersion", ""))


def custom_kinds(cache: WatchCache) -> tuple[type[CustomResource], ...]:
    """All custom kinds, in every version that is served."""
    kinds = [
        custom_kind(definition, version["name"])
        for definition in cache.all(DEFINITIONS)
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
        if any(each.parent and each.kind.plural == name for each in self.server.writes.under_way()):
            return  # or each deleted object would start another deletion of all the others
        left = [each for each in self.server.cache.all(name) if "deletionTimestamp" not in each["metadata"]]
        if left:
            self.ask(Request(0, "deletecollection", name, user=APISERVER))
        elif not self.server.cache.of_kind(name):
            finalizers = CustomResourceDefinition.finalizers.of(definition)
            if CLEANUP in finalizers:
                others = [each for each in finalizers if each != CLEANUP]
                body = {"metadata": {"finalizers": others or None}}
                options = {"patchType": "merge"}
                self.ask(
                    Request(0, "patch", DEFINITIONS, None, name, body=body, options=options, user=APISERVER)
                )

    def ask(self, request: Request) -> None:
        """Have the server handle a request of its own."""
        self.server.handle(request, "")
