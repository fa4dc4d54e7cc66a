"""The recorded changes by number, with their causes and consequences."""

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.kernel.clock import Instant
from k8sarch.cluster.kernel.facts import CommandGiven
from k8sarch.cluster.kernel.journal import Change, F, Fact, has_fact

from ..knowledge import find_hidden

Write = Change[ObjectStored]


class Records:
    """Changes by number, in the order of their numbers. With `hides`, only those that somebody in the cluster
    can know since the learner's `arrival`; see explain/knowledge.py.

    Results are cached, so create new Records when there are new changes.
    """

    def __init__(
        self, changes: Mapping[int, Change], count: int = 0, hides: bool = False, arrival: Instant = 0
    ) -> None:
        self.hides = hides
        self.hidden = find_hidden(changes, arrival) if hides else set()
        self.changes = (
            {number: change for number, change in changes.items() if number not in self.hidden}
            if hides
            else changes
        )
        self.count = count  # all changes so far, kept or not
        self.leading: dict[int, bool] = {}
        self.children: dict[int, list[int]] | None = None
        self.by_class: dict[type[Fact], list[Change[Any]]] | None = None
        self.answers: dict[tuple[object, ...], Any] = {}  # cache of repeated questions about the same changes

    def find(self, number: int) -> Change | None:
        """Return the change with that number; None if it does not exist or is no longer kept."""
        return self.changes.get(number)

    def is_forgotten(self, number: int) -> bool:
        """Whether the change existed and is no longer kept."""
        return 0 < number <= self.count and number not in self.changes and number not in self.hidden

    def kept_from(self) -> Instant | None:
        """Return the instant from which decisions are kept without a gap; None if all are."""
        first = next(iter(self.changes.values()), None)
        if first is None or first.number == 1 or 1 in self.hidden:
            return None
        decisions = (change.at for change in self.changes.values() if not change.fact.routine)
        return next(decisions, None)

    def of_fact(self, kind: type[F]) -> list[Change[F]]:
        """Return every kept change whose fact has exactly that class, oldest first."""
        if self.by_class is None:
            self.by_class = {}
            for change in self.changes.values():
                self.by_class.setdefault(type(change.fact), []).append(change)
        return self.by_class.get(kind, [])

    def last(self, *kinds: type[F], before: int | None = None, **fields: Any) -> Change[F] | None:
        """Return the last change whose fact has one of these classes and these values, and whose number is
        below `before`; or None."""
        newest: Change[F] | None = None
        for kind in kinds:
            for change in reversed(self.of_fact(kind)):
                if newest is not None and change.number < newest.number:
                    break
                if (before is None or change.number < before) and all(
                    getattr(change.fact, field, None) == value for field, value in fields.items()
                ):
                    newest = change
                    break
        return newest

    # Versions of objects

    @cached_property
    def versions(self) -> dict[tuple[str, str], list[Write]]:
        """Map the resource and key of each object to its kept revisions, oldest first."""
        versions: dict[tuple[str, str], list[Write]] = {}
        for change in self.changes.values():
            if has_fact(change, ObjectStored):
                versions.setdefault((change.fact.resource, change.fact.key), []).append(change)
        return versions

    def versions_of(self, resource: str, key: str) -> list[Write]:
        """Return every kept revision of an object, oldest first."""
        return self.versions.get((resource, key), [])

    def version_before(self, change: Write) -> Write | None:
        """Return the previous revision of the same object, if it is kept and the object was not recreated in
        between."""
        fact = change.fact
        before = None
        for version in self.versions_of(fact.resource, fact.key):
            if version.number >= change.number:
                break
            before = version
        if before is None or before.fact.verb == "deleted":
            return None
        return before

    # Causes

    def parents(self, change: Change) -> list[Change]:
        """Return the causes that are kept, in order of importance."""
        return [parent for parent in map(self.find, change.because) if parent is not None]

    def followed(self, change: Change) -> Change | None:
        """Return the cause that a chain follows: the first that leads back to a command, else the first."""
        parents = self.parents(change)
        return next(filter(self.leads_to_command, parents), parents[0] if parents else None)

    def leads_to_command(self, change: Change) -> bool:
        """Whether a command is among the direct and indirect causes of `change`."""
        cache = self.leading
        stack = [change]
        while stack:
            current = stack[-1]
            if current.number not in cache:
                if has_fact(current, CommandGiven):
                    cache[current.number] = True
                else:
                    parents = self.parents(current)
                    unknown = [parent for parent in parents if parent.number not in cache]
                    if unknown and not any(cache.get(parent.number) for parent in parents):
                        # causes are older than their consequences, so there are no cycles
                        stack.append(unknown[0])
                        continue
                    cache[current.number] = any(cache.get(parent.number) for parent in parents)
            stack.pop()
        return cache[change.number]

    def consequences(self) -> dict[int, list[int]]:
        """Map the number of each change to the changes whose chain follows it (see `followed`)."""
        if self.children is None:
            self.children = {}
            for change in self.changes.values():
                parent = self.followed(change)
                if parent is not None:
                    self.children.setdefault(parent.number, []).append(change.number)
        return self.children
