"""The data behind an answer: the record and the current state. Also the answer itself."""

from bisect import bisect_left
from dataclasses import dataclass, field
from functools import cached_property

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.apiserver.storage import FOLDERS
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.journal import Change, Journal

from ..replies import AbsentProcess, EvidenceTable, RunningTimer
from ..timers import Timer, list_timers
from ..view import ClusterView
from .records import Records


class UnknownReference(LookupError):
    """Nothing in this cluster has that name. The text is for the user."""


@dataclass(slots=True)
class Answer:
    """The answer to one question. `number`: the change at the start of the chain, or 0. `message`: the answer
    in a sentence or two. `missing`: why there is no chain."""

    title: str
    number: int = 0
    message: str = ""
    tables: list[EvidenceTable] = field(default_factory=list)
    waits: list[RunningTimer] = field(default_factory=list)
    absent: list[AbsentProcess] = field(default_factory=list)
    missing: str = ""


# The records of the last journal, because a page asks many times between two changes. This cache belongs to
# the process and does not influence answers.
RECORDS_CACHE: list[tuple[tuple[object, ...], Records]] = []


def records_of(journal: Journal, hides: bool = False, arrival: int = 0) -> Records:
    """Return the changes that a journal has now."""
    cache_key = journal.digest, journal.count, len(journal.kept), next(iter(journal.kept), 0), hides, arrival
    for cached_key, records in RECORDS_CACHE:
        if cached_key == cache_key:
            return records
    records = Records(dict(journal.kept), journal.count, hides, arrival)
    RECORDS_CACHE[:] = [(cache_key, records)]
    return records


class Context:
    """One cluster at one instant, for one question. If its records hide something, answers must not read the
    state of machines and processes either."""

    def __init__(self, cluster: Cluster, records: Records | None = None) -> None:
        self.cluster = cluster
        self.world = cluster.world
        self.view = ClusterView(cluster)
        self.records = records or records_of(cluster.world.journal)

    @cached_property
    def stored(self) -> dict[str, dict[str, Document]]:
        """Map plural → key → document, from the etcd member that has applied the most."""
        stored = self.view.stored()
        keys = list(stored)  # sorted, so those of one kind follow each other
        by_plural: dict[str, dict[str, Document]] = {}
        for plural, kind in BY_PLURAL.items():
            folder = FOLDERS[plural]
            by_plural[plural] = documents = {}
            for key in keys[bisect_left(keys, folder) : bisect_left(keys, f"{folder}\U0010ffff")]:
                metadata = stored[key]["metadata"]
                name = f"{metadata['namespace']}/{metadata['name']}" if kind.namespaced else metadata["name"]
                documents[name] = stored[key]
        return by_plural

    @cached_property
    def timers(self) -> list[Timer]:
        return list_timers(self.cluster)

    def object(self, resource: str, key: str) -> Document | None:
        return self.stored.get(resource, {}).get(key)

    def change(self, change: Change | None) -> int:
        """Return the number of a change; 0 for None."""
        return 0 if change is None else change.number

    def is_running(self, address: str) -> bool:
        """Whether the process runs and is not frozen, and its machine's cable is not cut."""
        component = self.world.process(address)
        return (
            component is not None
            and component.alive == 1
            and address.partition("/")[0] not in self.world.links.cuts
        )
