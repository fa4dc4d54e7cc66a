"""Limits the number of objects in a cluster, with the error messages of upstream's admission plugin
ResourceQuota.

Without a limit, one command such as `kubectl scale deploy web --replicas=1000000000` would create endless
work.
Source: apiserver `pkg/admission/plugin/resourcequota/controller.go` (checkQuotas).
Simplified: in addition to ResourceQuota objects, a fixed quota applies to the whole cluster. It also limits
the total size of the large objects that were ever written to a sandbox.
"""

from collections.abc import Iterable
from typing import NamedTuple

from ..api.document import Document
from ..api.errors import Forbidden
from ..api.resource import Resource
from ..kernel.world import World
from .watch_cache import DEFINITIONS, WatchCache

PODS_A_WORKER = 110  # a kubelet's --max-pods: more could not run
CONTAINERS_A_WORKER = 220
OBJECTS_A_WORKER = 250
# Large objects count against a total that deleting them does not free, because the history of a cluster keeps
# them. The unit is that of `Size.cost`: a value, or 400 bytes. The definitions of Argo CD take 35,000.
WRITTEN_MAX = 400_000
WRITTEN_FREE = 200  # of each write: an ordinary object
WRITTEN = "size of large writes"


class Quota(NamedTuple):
    """The limits of a cluster. `objects` includes pods, but neither events nor the objects that every
    cluster has. People may also create events until there are that many."""

    pods: int
    containers: int
    objects: int
    definitions: int = 50  # of custom kinds
    written: int = WRITTEN_MAX

    @staticmethod
    def for_workers(count: int) -> "Quota":
        """The quota of a cluster that can have `count` workers."""
        return Quota(count * PODS_A_WORKER, count * CONTAINERS_A_WORKER, count * OBJECTS_A_WORKER)

    def check(self, kind: type[Resource], new: Document, there: WatchCache, coming: list[Document]) -> None:
        """Raise Forbidden when `new` exceeds the quota, given the existing objects and those that are being
        created."""
        if kind.plural == "events":
            self.demand(kind, new, "objects", 1, len(there.of_kind("events")))
            return
        if kind.plural == DEFINITIONS:
            self.demand(kind, new, "definitions", 1, len(there.of_kind(DEFINITIONS)))
        if kind.plural == "pods":
            pods = [each for each in coming if each["kind"] == "Pod"]
            self.demand(kind, new, "pods", 1, len(there.of_kind("pods")) + len(pods))
            asked = containers_of([new])
            if asked > CONTAINERS_A_WORKER // PODS_A_WORKER:  # pods with few containers cannot exceed it
                used = containers_of(there.all("pods")) + containers_of(pods)
                self.demand(kind, new, "containers", asked, used)
        objects = there.count() - there.originals - len(there.of_kind("events"))
        self.demand(kind, new, "objects", 1, objects + sum(each["kind"] != "Event" for each in coming))

    def count_written(self, kind: type[Resource], new: Document, size: int, world: World) -> None:
        """Count a write of this size. Raises Forbidden if it is large, and too much was written."""
        if size > WRITTEN_FREE:
            used = world.milestones.get(WRITTEN, 0)
            self.demand(kind, new, "written", size - WRITTEN_FREE, used)
            world.milestones[WRITTEN] = used + size - WRITTEN_FREE

    def demand(self, kind: type[Resource], new: Document, what: str, asked: int, used: int) -> None:
        """Raise Forbidden unless `asked` more fit into the quota."""
        most = getattr(self, what)
        if used + asked > most:
            error = Forbidden(
                kind.qualified(),
                new["metadata"]["name"],
                f"exceeded quota: cluster, requested: {what}={asked}, used: {what}={used}, "
                f"limited: {what}={most}",
            )
            error.stage = "admission: ResourceQuota"
            raise error


def containers_of(pods: Iterable[Document]) -> int:
    """The number of containers in these pods."""
    return sum(len(pod["spec"]["containers"]) + len(pod["spec"].get("initContainers") or ()) for pod in pods)
