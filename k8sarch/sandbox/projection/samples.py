"""What a page shows beyond the projection: timers, scenes and stored objects. These are read from the cluster
itself, a few times a second."""

from dataclasses import dataclass

import orjson

from k8sarch.cluster import Cluster
from k8sarch.explain import SavedObjects
from k8sarch.explain.scenes import LISTING_SCENES, SCENES, Tables
from k8sarch.explain.scenes.role import build_role_tables
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.system import system_tables
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import ShowScene


@dataclass(frozen=True, slots=True)
class Sample:
    """All of these at the instant `at`, so that they can be shown without the cluster. `scenes` has those
    that were open. `hides`: it has only what the cluster can know."""

    at: int
    hides: bool
    timers: Timers
    scenes: dict[ShowScene, Tables]
    objects: SavedObjects

    @property
    def size(self) -> int:
        """Roughly its bytes in memory, without what it shares with the cluster."""
        return 4 * len(orjson.dumps(list(self.scenes.values())))

    def fits(self, scenes: tuple[ShowScene, ...], hides: bool) -> bool:
        """Whether it has what pages with these scenes show."""
        return hides == self.hides and all(scene in self.scenes for scene in scenes)


def scene_tables(cluster: Cluster, projection: Projection, request: ShowScene, hides: bool) -> Tables:
    """Return the rows of a scene as they are sent to a page. They share nothing with the running cluster.
    `hides`: only what the cluster can know."""
    options = {"system": request.system} if request.name in LISTING_SCENES else {}
    tables = dict(SCENES[request.name](cluster, request.focus, hides=hides, **options))
    shown = projection.get_visible(hides)
    scope, subject = shown.scope, tables["subject"]["node"] if request.name == "node" else None
    is_needed = subject and (scope.omits_node(subject["machine"]) or scope.omits_object(subject["pod"]))
    if request.system or is_needed or scope.system_pods == "all":
        tables |= system_tables(cluster, shown)
    if not hides:
        tables |= build_role_tables(cluster)
    copied: Tables = orjson.loads(encode(tables))
    return copied
