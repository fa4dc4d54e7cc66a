"""What checks know: the tables now, and the changes that have led there."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any, Final, TypeVar

from k8sarch.cluster import Change, Cluster, Document, Fact, ObjectStored
from k8sarch.explain import ClusterView, Scope, StoredObjects
from k8sarch.explain.events import Event, Patterns
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.protocol import messages
from k8sarch.sandbox.protocol.rows import Tables

CHANGES_KEPT = 20_000
# the same as DECISIONS_SIZE_MAX of the journal, which has the same changes
CHANGES_SIZE_MAX = 8 * 1024 * 1024


F = TypeVar("F", bound=Fact)
Write = Change[ObjectStored]

TO_DO: Final = "todo"
WORKING: Final = "working"
DONE: Final = "done"
MISSED: Final = "missed"


@dataclass(frozen=True, slots=True)
class PartState:
    """Where a part of a task stands, and a sentence about it.

    `name`: TO_DO, WORKING (the cluster is on its way), DONE, or MISSED (the learner has to go back). `at`:
    the instant at which it was done, or else the one to go back to before (microseconds). `is_restart`: that
    is the start of the part, not a command. `is_wrong`: the learner gave a wrong answer, and may try again.
    """

    name: messages.Progress
    message: str = ""
    at: int | None = None
    is_restart: bool = False
    is_wrong: bool = False

    def plain(self) -> messages.PartState:
        return {
            "state": self.name,
            "message": self.message,
            "at": self.at,
            "restart": self.is_restart,
            "wrong": self.is_wrong,
        }


def todo(message: str) -> PartState:
    return PartState(TO_DO, message)


def working(message: str) -> PartState:
    return PartState(WORKING, message)


def done(at: int, message: str) -> PartState:
    return PartState(DONE, message, at)


def missed(at: int, message: str) -> PartState:
    return PartState(MISSED, message, at)


@dataclass(frozen=True, slots=True)
class Measured:
    """The measured result for a prediction.

    `value`: seconds, or the reference of a machine or component, or whether the lesson's right choice is what
    happened. `begun` and `at`: the instants between which it was decided (microseconds). `change`: the number
    of the change that decided it. `message`: the result as a sentence.
    """

    value: float | str | bool
    begun: int
    at: int
    change: int
    message: str

    def plain(self) -> messages.Measurement:
        return {"value": self.value, "begun": self.begun, "at": self.at, "message": self.message}


@dataclass(frozen=True, slots=True)
class Begun:
    """The measured time starts at `at` (microseconds) and has not ended yet."""

    at: int


@dataclass(slots=True)
class Evidence:
    """What a check may look at. The learner's time begins at `arrival` (microseconds)."""

    arrival: int
    changes: list[Change] = field(default_factory=list)
    # class of a fact, or the resource of a stored object → its changes
    kinds: dict[type[Fact] | str, list[Change[Any]]] = field(default_factory=dict)
    now: Tables = field(default_factory=Tables)
    turning_points: dict[str, dict[str, Any]] = field(default_factory=dict)  # all, by number of the change
    # numbers of commands that failed at once and changed nothing
    failed: set[int] = field(default_factory=set)
    at: int = 0
    size: int = 0  # of all changes together
    view: StoredObjects | None = None
    scope: Scope = Scope()

    @classmethod
    def opening(cls, cluster: Cluster, projection: Projection) -> "Evidence":
        """Start collecting evidence. Decisions that are still in the journal count, too."""
        evidence = cls(cluster.spec.arrival, scope=projection.scope)
        evidence.begin_again(cluster.world.journal.recent())
        evidence.look(cluster, projection)
        return evidence

    @property
    def is_full(self) -> bool:
        """Whether old changes are dropped for the next one."""
        return len(self.changes) >= CHANGES_KEPT or self.size > CHANGES_SIZE_MAX

    def take(self, change: Change) -> None:
        """Add a change, unless it is routine or outside the scope."""
        fact = change.fact
        if fact.routine or self.scope.omits(fact):
            return
        if self.is_full:
            self.make_room()
        self.changes.append(change)
        self.size += change.size
        self.kinds.setdefault(type(fact), []).append(change)
        if isinstance(fact, ObjectStored):
            self.kinds.setdefault(fact.resource, []).append(change)

    def make_room(self) -> None:
        """Drop the older half of the kind of changes that uses most memory, or is most frequent. So hours of
        failed requests replace each other, and not the fault that caused them."""
        largest = max(self.kinds.values(), key=lambda kind: (sum(change.size for change in kind), len(kind)))
        dropped = {change.number for change in largest[: len(largest) // 2 + 1]}
        self.begin_again([change for change in self.changes if change.number not in dropped])

    def begin_again(self, changes: Iterable[Change]) -> None:
        """Replace all changes."""
        self.changes, self.kinds, self.size = [], {}, 0
        for change in changes:
            self.take(change)

    def look(self, cluster: Cluster, projection: Projection) -> None:
        """Update the current tables."""
        self.update(cluster.now, ClusterView(cluster), projection)

    def update(self, at: int, objects: StoredObjects, projection: Projection) -> None:
        """Like `look`, without a cluster."""
        self.now, self.at, self.view = projection.tables, at, objects
        self.turning_points = projection.turning_points.rows
        self.failed = projection.turning_points.failed

    def of(self, *kinds: type[F]) -> list[Change[F]]:
        """The changes whose facts have one of these classes, oldest first."""
        return self._merge(kinds)

    def find(self, event: Event[F], where: Patterns = ()) -> list[Change[F]]:
        """The changes of an event whose fields match the patterns, oldest first."""
        return list(event.select(self.kinds.get(event.kind, ()), where))

    def stored(self, *resources: str) -> list[Write]:
        """The writes of objects of these resources, oldest first."""
        return self._merge(resources)

    def _merge(self, kinds: Sequence[type[Fact] | str]) -> list[Change[Any]]:
        changes = [change for kind in kinds for change in self.kinds.get(kind, ())]
        return changes if len(kinds) == 1 else sorted(changes, key=lambda change: change.number)

    def objects(self, resource: str, pattern: str) -> list[Document] | None:
        """The objects in etcd now whose namespace/name matches the pattern; None if no member runs."""
        if self.view is None or self.view.entries() is None:
            return None
        return [
            document
            for document in self.view.shown(resource)
            if fnmatchcase(_key(document["metadata"]), pattern)
        ]


def _key(metadata: Document) -> str:
    return f"{metadata['namespace']}/{metadata['name']}" if metadata.get("namespace") else metadata["name"]
