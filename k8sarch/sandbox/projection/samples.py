"""What a page shows beyond the projection: timers, scenes and stored objects. These are read from the cluster
itself, a few times a second."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

import orjson

from k8sarch.cluster import Cluster, cost
from k8sarch.explain import SavedObjects
from k8sarch.explain.scenes import LISTING_SCENES, SCENES, Tables
from k8sarch.explain.scenes.role import build_role_tables
from k8sarch.sandbox.limits import ANSWER_COST_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.system import system_tables
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import ShowScene

Guard = Callable[[Callable[[], None]], None]  # calls a function, and only logs a bug in it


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


class Sampler:
    """Takes samples of these `scenes`. It continues from `timers` that were read in the same history."""

    def __init__(self, scenes: tuple[ShowScene, ...], timers: Timers, guard: Guard, *, hides: bool) -> None:
        self._guard = guard
        self._scenes, self._timers, self._hides = scenes, Timers.copy_of(timers), hides

    def continue_from(self, sample: Sample) -> None:
        """Go back to an earlier sample."""
        self._timers.show(sample.timers)

    def take(self, cluster: Cluster, projection: Projection) -> Sample:
        """Take a sample. A scene that is too large, or has a bug, is left out from here on."""
        self._timers.look(cluster, projection, self._hides)
        self._timers.detach()
        scenes: dict[ShowScene, Tables] = {}
        self._guard(partial(self._read_scenes, cluster, projection, scenes))
        self._scenes = tuple(scenes)
        return Sample(cluster.now, self._hides, Timers.copy_of(self._timers), scenes, SavedObjects(cluster))

    def _read_scenes(self, cluster: Cluster, projection: Projection, scenes: dict[ShowScene, Tables]) -> None:
        with suppress(cost.TooExpensive), cost.budget(ANSWER_COST_MAX):
            for request in self._scenes:
                scenes[request] = scene_tables(cluster, projection, request, self._hides)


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
